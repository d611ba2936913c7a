//! The `outcome` lines at a script's end. The first whose condition holds gives the run its last stop.

use super::guide::{Guide, Stop};
use super::markup::Caption;
use super::report::{Parsed, ScriptError};
use super::statement::Parser;
use super::text::{Text, first_quoted, quoted};
use super::what_if::Mood;
use super::words::{Line, Words};
use crate::condition::Condition;
use crate::lang::Lang;
use crate::plan::{Machine, Party};
use crate::say;
use crate::sim::Address;

const OUTCOMES_MAX: usize = 12;
const SEEDS_MAX: u64 = 1_000;
pub(super) const LABEL_CHARS_MAX: usize = 32;
pub(super) const TITLE_CHARS_MAX: usize = 64;

/// The ways in which a script may end.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Outcomes {
    pub all: Vec<ScriptOutcome>,
    /// The position of the one that the run has.
    pub reached: Option<usize>,
    pub histogram: Option<Histogram>,
    /// The stop of each `say` below the outcomes, with the machines that it highlights.
    stops: Vec<(Stop, Vec<Party>)>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptOutcome {
    pub label: Text,
    pub mood: Mood,
    /// Without one, it always holds.
    condition: Option<Condition>,
    /// The position of the next `say`, which adjacent outcomes share.
    stop: usize,
    line: u32,
}

/// A `histogram` line: a figure counts the outcomes of the seeds from 1 to `seeds`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Histogram {
    pub seeds: u64,
    pub title: Text,
}

impl Outcomes {
    /// The label of the one that the run has.
    pub fn label(&self, lang: Lang) -> Option<&str> {
        Some(self.all.get(self.reached?)?.label.get(lang))
    }

    /// The caption of an outcome, before the facts that it quotes are filled in.
    pub fn caption(&self, outcome: &ScriptOutcome, lang: Lang) -> Option<Caption> {
        self.stops.get(outcome.stop).map(|(stop, _)| stop.caption(lang))
    }

    /// Notes a `say` below the outcomes.
    pub(super) fn add_stop(&mut self, highlighted: Vec<Party>) {
        self.stops.push((Stop::default(), highlighted));
    }

    /// Takes its stops from the end of the script's, once all of their lines are read.
    pub(super) fn take_stops(&mut self, stops: &mut Vec<Stop>, lang: Lang) -> Parsed<()> {
        let own = stops.split_off(stops.len().saturating_sub(self.stops.len()));
        self.stops.iter_mut().zip(own).for_each(|((place, _), stop)| *place = stop);
        let Some(silent) = self.all.iter().find(|outcome| outcome.stop >= self.stops.len()) else {
            return Ok(());
        };
        Err(Line::new(silent.line, "").words(lang).error(
            say!(lang, "No `say` follows this `outcome`.", "这条 `outcome` 之后没有 `say`。"),
            say!(lang, "Add one that explains it.", "请添加一条来解释它。"),
        ))
    }

    /// Finds the outcome of a run that has ended, and returns its stop with the machines that it highlights.
    pub(super) fn decide(
        &mut self,
        machine: &mut dyn Machine,
        lang: Lang,
    ) -> Parsed<Option<(Stop, Vec<Address>)>> {
        let Some(last) = self.all.last() else { return Ok(None) };
        let now_us = machine.position().now_us;
        let holds = |outcome: &ScriptOutcome| {
            outcome.condition.clone().is_none_or(|mut condition| {
                condition.refer_to_latest_commands(machine.clients());
                machine.holds(&condition, now_us)
            })
        };
        let reached = self.all.iter().position(holds);
        let Some((stop, parties)) = reached.and_then(|at| self.stops.get(self.all.get(at)?.stop)) else {
            let cause = say!(
                lang,
                "No `outcome` holds at the end of the run.",
                "运行结束时，没有一条 `outcome` 成立。"
            );
            let remedy =
                say!(lang, "End with one that has no condition.", "请在最后添加一条不带条件的 `outcome`。");
            return Err(ScriptError::new(last.line, 1, cause, remedy, lang));
        };
        self.reached = reached;
        Ok(Some((stop.clone(), parties.iter().filter_map(|party| party.address(machine, &[])).collect())))
    }
}

impl<'t> Parser<'_, 't> {
    /// Reads an `outcome` or a `histogram` line, and returns whether one comes next. Such a word may also be a machine's name.
    pub(super) fn outcome(&self, words: &mut Words<'t>, guide: &mut Guide) -> Parsed<bool> {
        let (start, lang) = (*words, words.lang);
        if self.is_party(start) {
            return Ok(false);
        }
        if words.takes("histogram") {
            words.example = r#"histogram 200 "terms until a leader is elected""#;
            let (at, seeds) = (*words, words.number()?);
            if !(1..=SEEDS_MAX).contains(&seeds) {
                return Err(at.expected(&say!(lang, "1 to {SEEDS_MAX} seeds", "1 到 {SEEDS_MAX} 个种子")));
            }
            guide.add_histogram(Histogram { seeds, title: Text::new(quoted(words, TITLE_CHARS_MAX)?) });
            return Ok(true);
        }
        if !words.takes("outcome") {
            return Ok(false);
        }
        words.example = r#"outcome good "committed" c1 was answered"#;
        if guide.outcomes.all.len() == OUTCOMES_MAX {
            let wanted = say!(lang, "at most {OUTCOMES_MAX} outcomes", "最多 {OUTCOMES_MAX} 种结果");
            return Err(start.expected(&wanted));
        }
        let mood = Mood::take(words);
        let label = Text::new(first_quoted(words, LABEL_CHARS_MAX)?);
        // The plan has ended when it is checked, and its labels with it.
        let unlabeled = Parser::new(self.machine, self.vocabulary);
        let condition = (!words.rest.is_empty()).then(|| unlabeled.condition(words)).transpose()?;
        let stop = guide.outcomes.stops.len();
        guide.add_outcome(ScriptOutcome { label, mood, condition, stop, line: start.line() });
        words.end().map(|()| true)
    }
}
