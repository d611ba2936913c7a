//! Finds the step behind a sentence, and what would happen without the rule that decided it.

use std::ops::Range;

use super::judge;
use crate::broken_rules::{BREAK_RULES, broken_rules};
use crate::detail::Detail;
use crate::names::RunNames;
use crate::open_run::OpenRun;
use crate::playback::words;
use crate::protocol::{RuleName, RuleSet};
use crate::referee::{Demonstration, JudgedMove, Subject};
use crate::scenario::{Scenario, json};
use crate::settings::{Setting, SettingValue, changed_setup};
use crate::sim::cluster::kind_code;
use crate::sim::{Address, Cluster, Recording, Step, Watcher};
use crate::story::repeat;
use crate::{Lang, Portray, say, telling};

/// How many of a leg's last steps are searched for its subject.
const SEARCHED_MAX: u32 = 400;
/// How far a chain of causes is followed.
const CAUSES_MAX: usize = 4;
/// The default of [`Portray::reason_weight`]. Lighter reasons are bookkeeping.
const WEIGHT_USUAL: u8 = 5;
/// How many steps a run with a broken rule gets beyond the original's end.
const MARGIN_STEPS: u32 = 1_000;
/// A longer run is not repeated, because the reader is waiting.
const REPEATED_MAX: u32 = 20_000;
/// How many steps lead up to a harm that comes before the explained step.
const LEAD_STEPS: u32 = 30;

pub(super) fn subject<P: Portray>(
    recording: &Recording<P>,
    steps: Range<u32>,
    parties: &[Address],
    names: &RunNames,
) -> Option<Subject> {
    let indexes = Vec::from_iter(steps.start.max(steps.end.saturating_sub(SEARCHED_MAX))..steps.end);
    let details = Detail::of_all(recording, &indexes);
    let weight =
        |detail: &Detail<P>| telling::leading_effect(&detail.effects).map(|it| P::reason_weight(&it.why));
    let nodes = Vec::from_iter(parties.iter().filter(|party| party.node().is_some()));
    let is_meant = |detail: &&Detail<P>| {
        weight(detail).is_some() && (nodes.is_empty() || detail.party.is_some_and(|it| nodes.contains(&&it)))
    };
    // A script stops at the step that makes its claim true.
    let last = details.last()?.index;
    let decisive = Detail::of(recording, last)
        .filter(|it| weight(it) > Some(WEIGHT_USUAL) || steps.len() == 1 && weight(it).is_some());
    let decisive = decisive.or_else(|| Detail::of(recording, origin(recording, last)));
    let decisive =
        decisive.as_ref().filter(|it| is_meant(it) && (steps.len() == 1 || weight(it) >= Some(WEIGHT_USUAL)));
    let detail = decisive.or_else(|| details.iter().filter(is_meant).max_by_key(|detail| weight(detail)))?;
    let sentence = match detail.happening {
        crate::sim::Happening::Input { .. } => {
            telling::whole_sentence(detail, &crate::names::WithArticles(&names.for_picture()))
        }
        _ => words::caption(recording, detail, names),
    };
    Some(Subject {
        step: detail.index + 1,
        narration: sentence.text,
        cause: cause(recording, detail.index).map(|cause| words::caption(recording, &cause, names).text),
        citation: sentence.source.map(|source| source.to_string()),
        party: detail.party,
    })
}

/// A response or the end of an fsync only completes an earlier step. Returns the index of that one, or else this index.
fn origin<P: Portray>(recording: &Recording<P>, index: u32) -> u32 {
    let info =
        recording.info(index).filter(|info| matches!(info.kind, kind_code::ANSWER | kind_code::SYNCED));
    info.and_then(|info| info.cause).unwrap_or(index)
}

/// The nearest cause of a step at which a node decided something. The step that set a timer does not explain its expiry.
fn cause<P: Portray>(recording: &Recording<P>, index: u32) -> Option<Detail<P>> {
    let timers = kind_code::TIMER..kind_code::SYNCED;
    let earlier = |index: &u32| recording.info(*index).filter(|info| !timers.contains(&info.kind))?.cause;
    let causes = std::iter::successors(Some(index), earlier);
    let mut details = causes.skip(1).take(CAUSES_MAX).filter_map(|index| Detail::of(recording, index));
    details.find(|detail| telling::leading_effect(&detail.effects).is_some())
}

/// The rules that have decided something in the steps so far.
struct Deciding(RuleSet);

impl<P: Portray> Watcher<P> for Deciding {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        step.rules.iter().for_each(|rule| self.0.insert(rule));
    }
}

pub(super) fn without_rule<P: Portray>(
    run: &OpenRun<P>,
    subject: u32,
    from: u32,
    lang: Lang,
) -> Option<Demonstration> {
    let original = run.history.recording().filter(|it| it.steps() <= REPEATED_MAX)?;
    let is_intact = broken_rules(P::RULES, &json::value_of(&original.head().setup().options)).is_empty();
    let mut deciding = Deciding(RuleSet::default());
    let index = subject.checked_sub(1)?;
    for index in [origin(original, index), index] {
        original.run_on(&mut original.at(index), index + 1, &mut deciding);
    }
    let mut rules = deciding.0.iter().filter_map(|index| P::RULES.iter().find(|rule| rule.index == index));
    rules.find_map(|rule| demonstration(run, original, rule, from, lang).filter(|_| is_intact))
}

fn demonstration<P: Portray>(
    run: &OpenRun<P>,
    original: &Recording<P>,
    rule: &RuleName,
    from: u32,
    lang: Lang,
) -> Option<Demonstration> {
    let intact = run.to_scenario();
    let change =
        Setting { path: format!("options.{BREAK_RULES}.{}", rule.name), value: SettingValue::Switch(true) };
    let scenario =
        Scenario::of_setup(changed_setup::<P>(&json::write(&intact), &[change]).ok()?, intact.seed);
    let (mut recording, _) =
        repeat(original, Recording::new(scenario.setup.clone(), scenario.seed), u32::MAX);
    // At a limit, the steps up to it still count.
    let _ =
        recording.record_until(u64::MAX, (original.steps() + MARGIN_STEPS).saturating_sub(recording.steps()));
    let end = recording.violations().next()?.0 + 1;
    let start = Some(recording.steps_at(original.time_at(from))).filter(|start| *start < end);
    let start = start.unwrap_or(end.saturating_sub(LEAD_STEPS));
    let mut broken = OpenRun::new(&Scenario { cursor: start, ..scenario }, recording.fork(end));
    broken.naming = run.naming.clone();
    Some(Demonstration { harm: harm(&broken, start, lang)?, run: Box::new(broken) })
}

pub(super) fn harm<P: Portray>(run: &OpenRun<P>, start: u32, lang: Lang) -> Option<JudgedMove> {
    let recording = run.history.recording()?;
    let rule = *broken_rules(P::RULES, &json::value_of(&recording.head().setup().options)).first()?;
    // A link records its run only as far as the cursor and the interventions.
    let mut trial = recording.fork(recording.steps());
    while trial.violations().next().is_none() && trial.steps() < REPEATED_MAX + MARGIN_STEPS {
        trial.record().ok()?;
    }
    let end = Some(trial.violations().next()?.0 + 1).filter(|end| start < *end)?;
    let fault = P::rule_text(rule.name, lang).unwrap_or(rule.meaning).trim();
    Some(JudgedMove {
        steps: start..start,
        label: say!(lang, "break the rule", "破坏规则"),
        sentence: say!(
            lang,
            "The same run, with a deliberate bug: {fault}",
            "同一次运行，但故意引入缺陷：{fault}"
        ),
        is_request: false,
        verdict: judge::harm(trial.fork(end), start, &run.names(lang)),
    })
}
