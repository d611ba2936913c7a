//! Tells how a run came to a failure or to a step (`docs/guides/STORIES.md`).
//!
//! `log` records the steps, `select` and `topic` choose those that matter, `narrate` words them, and `passages` groups them around
//! the turning points from `plot`. Nothing here knows a protocol.

mod log;
mod narrate;
mod passages;
mod plot;
mod restored;
mod select;
mod setup;
mod topic;

pub use lamplight_draw::story::*;
use serde::{Deserialize, Serialize};

use self::log::Log;
use self::narrate::Narrator;
use self::passages::Turn;
use self::plot::Failures;
use self::restored::Intact;
use self::select::{Goals, Selection};
use self::setup::Setup;
use crate::names::{Names, Roles};
use crate::protocol::RuleName;
use crate::scenario::Scenario;
use crate::sim::{Address, Recording};
use crate::telling::listed;
use crate::verdict::verdicts;
use crate::{Lang, Portray, say, word};

/// How far beyond the recorded steps a failure is looked for, if they have none.
const STEPS_AHEAD: u32 = 10_000;

/// What to tell.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StoryRequest {
    /// The step to explain, counted from 1. Without one, the run's failure.
    pub step: Option<u32>,
    /// Whether the diagram also has the messages that do not matter.
    pub shows_all: bool,
}

/// `None` if the run has no such step, or no failure.
pub(crate) fn tell<P: Portray>(
    scenario: &Scenario<P>,
    recording: &Recording<P>,
    request: StoryRequest,
    lang: Lang,
) -> Option<Story> {
    let mut recording = recording.fork(recording.steps());
    // At a limit the run ends, and the steps up to there are still told.
    let extend = |recording: &mut Recording<P>, steps| drop(recording.record_until(u64::MAX, steps));
    let failures_in = |recording: &Recording<P>, steps| Failures::of(&verdicts(recording, steps, lang));
    let failures = match request.step {
        Some(step) => {
            let missing = step.saturating_sub(recording.steps());
            extend(&mut recording, missing);
            recording.info(step.checked_sub(1)?)?;
            failures_in(&recording, step).filter(|failures| failures.last.step == step)
        }
        None => Some(failures_in(&recording, recording.steps()).or_else(|| {
            extend(&mut recording, STEPS_AHEAD);
            failures_in(&recording, recording.steps())
        })?),
    };
    let goals = match &failures {
        Some(failures) => failures.goals(),
        None => Goals { end: request.step?.checked_sub(1)?, ..Goals::default() },
    };
    Some(compose(scenario, &recording, failures.as_ref(), &goals, request.shows_all, lang))
}

fn compose<P: Portray>(
    scenario: &Scenario<P>,
    recording: &Recording<P>,
    failures: Option<&Failures>,
    goals: &Goals,
    shows_all: bool,
    lang: Lang,
) -> Story {
    let (setup, step) = (Setup::of(&scenario.setup, lang), goals.end + 1);
    let log = Log::of(recording, step, setup.broken_set());
    let topic = failures.map(|it| topic::steps(recording, &log, &it.text(), lang)).unwrap_or_default();
    let selection = select::select(&log, goals, &topic, shows_all);
    let start = recording.at(selection.picks.iter().next().map_or(0, |(index, _)| *index));
    let mut narrator = Narrator::new(recording, &log, lang);
    let in_flight: Vec<_> =
        selection.rule_steps.iter().flat_map(|index| narrator.in_flight(*index)).collect();
    let parties = parties(&log, &selection, &in_flight);
    let opening = narrator.opening(&start, &parties.iter().filter_map(|it| it.node()).collect::<Vec<_>>());
    let beats = narrator.beats(&selection, start);

    let rule_text = |rule: &RuleName| P::rule_text(rule.name, lang).unwrap_or(rule.meaning).trim();
    let mut turns = rule_turns(&log, &selection, &setup, &rule_text, lang);
    let intact = failures.and_then(|_| Intact::of(scenario, recording, &setup, step));
    let names = Roles::in_cluster(&scenario.setup, lang);
    match failures {
        Some(failures) => failures.add_turns(&mut turns, &P::properties(&scenario.setup, lang), lang),
        None if turns.iter().any(|turn| turn.index == goals.end) => {}
        None => turns.push(Turn {
            index: goals.end,
            kind: PassageKind::Subject,
            label: word!(lang, "This step.", "这一步。"),
            before: String::new(),
            after: String::new(),
            warning: None,
        }),
    }
    // This comes last, or a violation in the same step would seem to belong to the intact run.
    for turn in turns.iter_mut().filter(|turn| turn.kind == PassageKind::Rule) {
        let instead = intact.as_ref().and_then(|it| it.instead(recording, turn.index, lang));
        turn.after = passages::join([turn.after.as_str(), &instead.unwrap_or_default()], lang);
    }
    let introduction = passages::join([P::summary(lang), &setup.many_options(lang)], lang);
    let passages = passages::passages(beats, &turns, &introduction, opening, lang);
    Story {
        headline: headline(failures, &setup, step, lang),
        summary: say!(lang, "{}: {}", "{}：{}", P::title(lang), setup.summary(&log, lang)),
        lanes: parties.iter().map(|&address| lane(address, &passages, &names)).collect(),
        passages,
        footer: footer(
            failures,
            selection.messages() + in_flight.len(),
            log.messages() + in_flight.len(),
            lang,
        ),
        step,
        ends_in_harm: failures.is_some_and(|failures| failures.last.is_harm),
        omits_messages: !shows_all && selection.messages() < log.messages(),
        restored: intact.map(|intact| intact.told(recording, lang)),
    }
}

/// The parties of the selected steps and messages, clients first.
fn parties(log: &Log, selection: &Selection, in_flight: &[StoryMessage]) -> Vec<Address> {
    let mut parties: Vec<Address> = selection.losses.iter().flat_map(|(_, it)| [it.from, it.to]).collect();
    parties.extend(in_flight.iter().map(|message| message.to));
    for (record, pick) in selection.picks.iter().filter_map(|(index, pick)| Some((log.get(*index)?, pick))) {
        let sender = record.cause.filter(|_| pick.has_arrow).and_then(|cause| log.get(cause)?.party);
        parties.extend(record.party.into_iter().chain(sender));
    }
    parties.sort_by_key(|party| (party.node().is_some(), *party));
    parties.dedup();
    parties
}

/// A lane has its address too if the text uses that, as commands and some violations do.
fn lane(address: Address, passages: &[Passage], names: &dyn Names) -> Lane {
    let (name, plain) = (names.party(address), address.to_string());
    let mut words = passages.iter().flat_map(|it| it.text.split(|c: char| !c.is_ascii_alphanumeric()));
    let needs_address = address.node().is_some() && name != plain && words.any(|word| word == plain);
    Lane { address, name: if needs_address { format!("{name} ({plain})") } else { name } }
}

fn rule_turns(
    log: &Log,
    selection: &Selection,
    setup: &Setup,
    rule_text: &dyn Fn(&RuleName) -> &'static str,
    lang: Lang,
) -> Vec<Turn> {
    let turn = |index: &u32| {
        let acting = log.get(*index)?.broken;
        let rules = setup.broken.iter().filter(|rule| acting.iter().any(|index| index == rule.index));
        let rules = passages::join(rules.map(|rule| rule_text(rule)), lang);
        Some(Turn {
            index: *index,
            kind: PassageKind::Rule,
            label: word!(lang, "The broken rule acts.", "被破坏的规则起作用。"),
            before: say!(lang, "The bug: {rules}", "缺陷：{rules}"),
            after: String::new(),
            warning: Some(word!(lang, "the broken rule acts", "被破坏的规则起作用").into()),
        })
    };
    selection.rule_steps.iter().filter_map(turn).collect()
}

fn headline(failures: Option<&Failures>, setup: &Setup, step: u32, lang: Lang) -> String {
    let Some(Failures { last, .. }) = failures else {
        return say!(lang, "How the run came to step {step}", "运行如何到达第 {step} 步");
    };
    let (property, rules) = (&last.property, setup.broken.iter().map(|rule| rule.name.to_owned()));
    match listed(&rules.collect::<Vec<_>>(), lang) {
        rules if rules.is_empty() => say!(lang, "How “{property}” is violated", "“{property}”是如何被违反的"),
        rules => say!(
            lang,
            "With {rules} switched on, “{property}” is violated.",
            "开启 {rules} 后，“{property}”被违反。"
        ),
    }
}

fn footer(failures: Option<&Failures>, shown: usize, total: usize, lang: Lang) -> String {
    let count = say!(lang, "{shown} of {total} messages shown", "显示 {total} 条消息中的 {shown} 条");
    let Some(failures) = failures else { return count };
    let properties = listed(&failures.properties().map(str::to_owned).collect::<Vec<_>>(), lang);
    say!(lang, "Violates {properties} · {count}", "违反：{properties} · {count}")
}
