//! Tells how a run came to a failure or to a step (`docs/guides/STORIES.md`).
//!
//! `log` records the steps, `anchors`, `topic`, `select` and `condense` choose those that matter, `narrate` words them, and
//! `passages` groups them around the turning points from `plot`. `headline` states the harm. Nothing here knows a protocol.

mod anchors;
mod condense;
mod contrast;
mod evidence;
mod headline;
#[allow(missing_docs, reason = "the undocumented items are what their names say")]
mod hints;
mod log;
mod narrate;
mod passages;
mod plot;
mod relations;
mod restored;
mod select;
mod setback;
mod setup;
mod topic;
mod transit;

use lamplight_draw::sort::CompactSort;
pub use lamplight_draw::story::*;
use serde::{Deserialize, Serialize};

use self::anchors::Goals;
pub use self::evidence::{Evidence, FindEvidence};
pub use self::headline::missed_write;
pub use self::hints::{Clue, Harm, Hints, Kind, Topic, WrongResponse};
use self::log::Log;
use self::narrate::Narrator;
use self::passages::Turn;
pub(crate) use self::passages::first_sentence;
use self::plot::Failures;
use self::restored::Intact;
pub(crate) use self::restored::repeat;
use self::select::Selection;
pub(crate) use self::setback::Setback;
use self::setup::Setup;
use crate::names::{Names, RunNames};
use crate::protocol::{NodeId, RuleName};
use crate::scenario::Scenario;
use crate::sim::{Address, Recording};
use crate::telling::listed;
use crate::verdict::{Verdict, named_review};
use crate::{Lang, Portray, say, word};

/// How far beyond the recorded steps a failure is looked for, if they have none.
const STEPS_AHEAD: u32 = 10_000;
/// A program's cluster up to this size has a lane for every node.
const IDLE_LANES_MAX: u16 = 5;

/// What to tell.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StoryRequest {
    /// The step to explain, counted from 1. Without one, the run's failure.
    pub step: Option<u32>,
    /// Whether the diagram also has the messages that do not matter, and the passages have the full narration.
    pub shows_all: bool,
}

/// What a story leads to.
enum Ending {
    Violation(Box<Failures>),
    Setback(Setback),
    Step(u32),
}

/// `None` if the run has no such step, or nothing goes wrong in it. `unmet` is its script's first failed expectation, and
/// `at_point` finds the bad outcome that its scenario is meant to show.
pub(crate) fn tell<P: Portray>(
    scenario: &Scenario<P>,
    recording: &Recording<P>,
    request: StoryRequest,
    unmet: Option<Setback>,
    at_point: &dyn Fn(&Recording<P>) -> Option<Setback>,
    names: &RunNames,
) -> Option<Story> {
    let lang = names.lang();
    let mut recording = recording.fork(recording.steps());
    // At a limit the run ends, and the steps up to there are still told.
    let extend = |recording: &mut Recording<P>, steps| drop(recording.record_until(u64::MAX, steps));
    let violation = |failures| Ending::Violation(Box::new(failures));
    let ending = match request.step {
        Some(step) => {
            let missing = step.saturating_sub(recording.steps());
            extend(&mut recording, missing);
            recording.info(step.checked_sub(1)?)?;
            let failures = Failures::of(&named_review(&recording, step, names).verdicts);
            failures.filter(|failures| failures.last.step == step).map_or(Ending::Step(step), violation)
        }
        None => {
            let mut so_far = named_review(&recording, recording.steps(), names);
            Failures::of(&so_far.verdicts).map(violation).or(unmet.map(Ending::Setback)).or_else(|| {
                extend(&mut recording, STEPS_AHEAD);
                let ahead = named_review(&recording, recording.steps(), names);
                let hazard = so_far.hazards.pop().or(ahead.hazards.into_iter().next());
                let setback =
                    || at_point(&recording).or(hazard.map(|hazard| Setback::of_hazard(hazard, lang)));
                Failures::of(&ahead.verdicts).map(violation).or_else(|| setback().map(Ending::Setback))
            })?
        }
    };
    Some(compose(scenario, &recording, &ending, request.shows_all, names))
}

fn compose<P: Portray>(
    scenario: &Scenario<P>,
    recording: &Recording<P>,
    ending: &Ending,
    shows_all: bool,
    names: &RunNames,
) -> Story {
    let lang = names.lang();
    let up_to = |step: u32| Goals { end: step.saturating_sub(1), ..Goals::default() };
    let (failures, mut goals) = match ending {
        Ending::Violation(failures) => (Some(&**failures), failures.goals()),
        Ending::Setback(Setback { step, .. }) | Ending::Step(step) => (None, up_to(*step)),
    };
    let find_evidence = P::PROGRAM.and_then(|program| program.evidence);
    let evidence =
        find_evidence.zip(failures).map(|(find, it)| find(recording, &it.last, lang)).unwrap_or_default();
    goals.evidence.extend(evidence.iter().map(Evidence::index).filter(|index| *index < goals.end));
    goals.related.extend(&goals.evidence);
    let goals = &goals;
    let (setup, step) = (Setup::of(&scenario.setup, lang), goals.end + 1);
    let (log, history) = Log::of(recording, step, setup.broken_set());
    // Any step of a user's program may hold the mistake.
    let is_brief = !shows_all && P::PROGRAM.is_none();
    let mut topic = topic::of_failure(&log, goals);
    let rule_steps = anchors::rule_steps(&log, goals, &topic);
    for index in &rule_steps {
        topic.extend(topic::steps(&log, &topic::of_step(&log, *index)));
    }
    let mut selection = select::select(&log, goals, rule_steps, &topic, shows_all);
    if is_brief {
        condense::condense(&log, goals, &topic, &mut selection);
    }
    let start_step = selection.picks.iter().next().map_or(0, |(index, _)| *index);
    let start = recording.at(start_step);
    let mut narrator = Narrator::new(recording, &log, is_brief, names);
    let in_flight: Vec<_> =
        selection.rule_steps.iter().flat_map(|index| narrator.in_flight(*index)).collect();
    // A program may fail by leaving a node out.
    let nodes = Some(scenario.setup.nodes).filter(|nodes| P::PROGRAM.is_some() && *nodes <= IDLE_LANES_MAX);
    let parties = parties(&log, &selection, &in_flight, nodes.unwrap_or(0));
    let opening = narrator.opening(&start, &parties.iter().filter_map(|it| it.node()).collect::<Vec<_>>());
    let mut beats = narrator.beats(&selection, start);

    let rule_text = |rule: &RuleName| P::rule_text(rule.name, lang).unwrap_or(rule.meaning).trim();
    let mut turns = rule_turns(&log, &selection, &setup, &rule_text, lang);
    let intact = failures.and_then(|_| Intact::of(scenario, recording, &setup, step, names));
    let (headline, background) = match ending {
        Ending::Setback(setback) => {
            turns.push(setback.turn(lang));
            (setback.headline.clone(), Some(setback.detail.as_str()).filter(|it| *it != P::primer(lang)))
        }
        Ending::Violation(failures) => {
            let (headline, is_complete) = headline::of(recording, &failures.last, &history, names);
            let properties = P::properties(&scenario.setup, lang);
            let property = properties.iter().find(|it| it.name == failures.last.property);
            let is_explained = is_brief && is_complete;
            if !is_explained {
                failures.number_cited_steps(&mut beats, lang);
            }
            let brief = |verdict: &Verdict| {
                let facts = headline::facts(recording, verdict, names).filter(|_| is_brief);
                let is_said = is_explained && *verdict == failures.last || facts.as_ref() == Some(&headline);
                is_said
                    .then(|| say!(lang, "This violates “{}”.", "这违反了“{}”。", verdict.property))
                    .or(facts)
            };
            failures.add_turns(&mut turns, property.filter(|_| !is_brief), &brief, lang);
            (headline, property.and_then(|it| it.not_guaranteed))
        }
        Ending::Step(_) => {
            turns.extend(turns.iter().all(|turn| turn.index != goals.end).then(|| Turn {
                index: goals.end,
                kind: PassageKind::Subject,
                label: word!(lang, "This step.", "当前步骤。"),
                before: String::new(),
                after: String::new(),
                warning: None,
                is_deadline: false,
            }));
            (say!(lang, "How the run came to step {step}", "第 {step} 步的来龙去脉"), None)
        }
    };
    let is_to_blame = failures.zip(intact.as_ref()).is_some_and(|(all, it)| !it.violates(&all.last.property));
    // With several broken rules, the restored run does not show which of them matters.
    let bug = setup.broken.first().filter(|_| is_to_blame && setup.broken.len() == 1);
    let cause = bug.map(|rule| say!(lang, "The cause: {}.", "原因：{}。", main_clause(rule_text(rule))));
    for turn in turns.iter_mut().filter(|turn| turn.kind == PassageKind::Rule) {
        let [wrong, right] =
            intact.as_ref().and_then(|it| it.contrast(recording, turn.index, is_brief)).unwrap_or_default();
        if !is_brief {
            let elsewhere = elsewhere(&log, turn.index, names).unwrap_or_default();
            turn.after = passages::join([wrong.as_str(), &right, &elsewhere], lang);
            continue;
        }
        turn.after = right;
        if cause.is_some() {
            turn.before.clear();
        }
        if let Some(beat) = beats.iter_mut().find(|it| it.record.index == turn.index)
            && !wrong.is_empty()
            && !beat.record.is_intervention()
        {
            beat.sentence = first_sentence(&wrong).into();
        }
    }
    plot::add_evidence(&evidence, &mut beats, &mut turns, shows_all, lang);
    let cause = cause.or_else(|| evidence::summary(&evidence));
    // Unless a rule is to blame, an option may be.
    let options = if is_brief && cause.is_some() { String::new() } else { setup.many_options(lang) };
    let introduction = passages::join([if is_brief { "" } else { P::primer(lang) }, &options], lang);
    let passages = passages::passages(beats, &turns, &introduction, opening, log.detail(), lang);
    // A program's messages use its own names for the nodes, which are not our addresses.
    let prose = if P::PROGRAM.is_some() { &[] } else { passages.as_slice() };
    Story {
        headline,
        cause: cause.unwrap_or_else(|| background.unwrap_or_default().into()),
        summary: say!(lang, "{}: {}", "{}：{}", P::title(lang), setup.summary(&log, lang)),
        lanes: parties.iter().map(|&address| lane(address, prose, names)).collect(),
        passages,
        footer: footer(
            failures,
            selection.messages() + in_flight.len(),
            log.sent.len().max(log.messages() + in_flight.len()),
            lang,
        ) + &setup.rule_names(lang),
        start_step,
        step,
        ends_in_harm: failures.is_some_and(|failures| failures.last.is_harm),
        omits_messages: !shows_all && selection.messages() < log.messages(),
        restored: intact.map(|intact| intact.told(recording, lang)),
    }
}

/// The parties of the selected steps and messages, and the first `nodes` nodes. Clients come first.
fn parties(log: &Log, selection: &Selection, in_flight: &[StoryMessage], nodes: u16) -> Vec<Address> {
    let mut parties = Vec::from_iter(selection.losses.iter().flat_map(|(_, it)| [it.from, it.to]));
    parties.extend((0..nodes).map(|node| Address::Node(NodeId(node))));
    parties.extend(in_flight.iter().map(|message| message.to));
    for (record, pick) in selection.picks.iter().filter_map(|(index, pick)| Some((log.get(*index)?, pick))) {
        let sender = record.cause.filter(|_| pick.has_arrow).and_then(|cause| log.get(cause)?.party);
        parties.extend(record.party.into_iter().chain(sender));
    }
    parties.compact_sort_by_key(|party| (party.node().is_some(), *party));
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
            label: word!(lang, "The broken rule acts.", "缺陷在此触发。"),
            before: say!(lang, "The bug: {rules}", "缺陷：{rules}"),
            after: String::new(),
            warning: Some(word!(lang, "the broken rule acts", "缺陷在此触发").into()),
            is_deadline: false,
        })
    };
    selection.rule_steps.iter().filter_map(turn).collect()
}

/// Names the other nodes at which the rule of this step acts, since a failure may need them too.
fn elsewhere(log: &Log, index: u32, names: &dyn Names) -> Option<String> {
    let told = log.get(index)?;
    let others = log.records.iter().filter(|it| it.broken.0 & told.broken.0 != 0 && it.party != told.party);
    let mut parties: Vec<Address> = others.filter_map(|record| record.party).collect();
    parties.sort_unstable();
    parties.dedup();
    let write = |names: &dyn Names| {
        let all = listed(&Vec::from_iter(parties.iter().map(|party| names.party(*party))), names.lang());
        say!(
            names.lang(),
            "In this run, the bug also acts at {all}.",
            "本次运行中，该缺陷也在 {all} 上触发。"
        )
    };
    (!parties.is_empty()).then(|| crate::names::sentence(names, &write))
}

/// The first sentence of a rule's description, without the citation at its end.
fn main_clause(text: &str) -> &str {
    let sentence = first_sentence(text).trim_end_matches(['.', '。']);
    let uncited = sentence.strip_suffix([')', '）']).and_then(|rest| rest.rsplit_once(['(', '（']));
    uncited.map_or(sentence, |(clause, _)| clause.trim_end())
}

fn footer(failures: Option<&Failures>, shown: usize, total: usize, lang: Lang) -> String {
    let count = say!(lang, "{shown} of {total} messages shown", "共 {total} 条消息，显示 {shown} 条");
    let Some(failures) = failures else { return count };
    let properties = listed(&failures.properties().map(str::to_owned).collect::<Vec<_>>(), lang);
    say!(lang, "Violates {properties} · {count}", "违反：{properties} · {count}")
}

#[cfg(test)]
mod tests {
    use super::main_clause;

    #[test]
    fn a_cause_has_the_first_sentence_of_a_rule_without_its_citation() {
        assert_eq!(main_clause("It votes (violates Mohan et al. 1986). More."), "It votes");
        assert_eq!(main_clause("A quorum (W) of 2.5 nodes."), "A quorum (W) of 2.5 nodes");
        assert_eq!(main_clause("重复投票（违反 Raft §5.2）。其他。"), "重复投票");
    }
}
