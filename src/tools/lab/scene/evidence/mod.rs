//! Finds the steps and lines of a program that bear on a failure.
//!
//! Their choice and order are heuristic, so a sentence says only what happened, and never that it was the cause.

mod ballots;
mod crashes;
mod lost;
mod messages;
mod raft;
mod requests;
mod trace;

use lamplight_scene::names::Roles;
use lamplight_scene::story::Evidence;
use lamplight_scene::verdict::Verdict;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Recording;

use self::trace::{Step, Trace};
use super::sentence;
use crate::node::Foreign;
use crate::node::monitor::property::Property;
use crate::options::Workload;

const CLUES_MAX: usize = 3;

/// A step, with what its own sentence does not say.
#[derive(Clone)]
struct Clue<'a> {
    step: &'a Step,
    line: u32,
    remark: String,
}

impl<'a> Clue<'a> {
    fn of(step: &'a Step) -> Self {
        Clue { step, line: step.line(), remark: String::new() }
    }

    /// At the line of the first shown field that the step changes, if there is one.
    fn of_change(trace: &Trace, step: &'a Step) -> Self {
        let field = step.view().and_then(|view| view.0.iter().find(|(name, _)| step.changes(name)));
        Clue { line: field.map_or(step.line(), |(name, _)| trace.line_with(step, name)), ..Clue::of(step) }
    }
}

pub(crate) fn find(recording: &Recording<Foreign>, verdict: &Verdict, lang: Lang) -> Vec<Evidence> {
    let setup = recording.head().setup();
    if let Some(tape) = &setup.options.tape {
        return lost::follow(tape, recording, verdict, lang).unwrap_or_default();
    }
    // A figure is told without its source.
    if super::figure(recording.head()).is_drawn() {
        return Vec::new();
    }
    let trace = Trace::of(recording, verdict.step, lang);
    let names = Roles::in_cluster(setup, lang);
    let mut found: Vec<Evidence> = Vec::new();
    for Clue { step, line, remark } in clues(&trace, verdict).unwrap_or_default() {
        let number = step.number();
        if found.len() == CLUES_MAX || found.iter().any(|it| it.step == number) {
            continue;
        }
        let Some(account) = sentence::account(&step.detail, &names) else { continue };
        let place = match line {
            0 => say!(lang, "Step {number}: ", "第 {number} 步："),
            _ => say!(lang, "Step {number}, line {line}: ", "第 {number} 步，第 {line} 行："),
        };
        let mut sentences = vec![account, remark, messages::delay(&trace, step).unwrap_or_default()];
        sentences.retain(|it| !it.is_empty());
        let text = place + &sentences.join(word!(lang, " ", ""));
        found.push(Evidence { step: number, line, text });
    }
    found
}

/// The most telling one comes first.
fn clues<'a>(trace: &'a Trace, verdict: &Verdict) -> Option<Vec<Clue<'a>>> {
    let end = trace.steps.last()?;
    let violation = end.detail.violation.as_ref();
    let property = violation.map_or(Property::Linearizability, |it| it.property);
    if property == Property::NoErrors {
        return Some(vec![Clue { line: violation?.line, ..Clue::of(end) }]);
    }
    let Some(decision) = end.node().map(|_| end).or_else(|| trace.cause(end)) else {
        return requests::stuck(trace, end);
    };
    let response = requests::response(trace, end).unwrap_or_else(|| Clue::of(decision));
    let mut earlier = requests::contradicted(trace, end, verdict, property);
    let mut clues = Vec::new();
    match property {
        Property::ValidResponses | Property::TruthfulView | Property::CommitBeforeReply => {
            return Some(vec![response]);
        }
        Property::ElectionTimeout => clues.extend(raft::last_timer(trace, decision)),
        Property::StableLeader | Property::Progress => clues.extend(raft::last_election(trace)),
        Property::Delivery | Property::Termination | Property::Convergence => {
            clues.extend(messages::undelivered(trace, decision).or_else(|| messages::last_request(trace)));
        }
        Property::MessageGoal | Property::LatencyGoal => clues.extend(messages::last_send(trace)),
        Property::ExactlyOnce if trace.workload == Workload::Kv => {
            // The state machine computes the count, often far from the line that responds.
            clues.push(Clue { line: trace.first_line_with(decision, "count"), ..response.clone() });
            clues.extend(raft::last_snapshot(trace, decision));
        }
        Property::OrSet => clues.extend(requests::last_update(trace)),
        Property::Snapshot => clues.extend(messages::last_transfer(trace)),
        Property::BoundedLog => clues.extend(raft::last_snapshot(trace, decision)),
        Property::NoDuplicates | Property::ExactlyOnce => clues.extend(messages::repeated(trace)),
        _ => clues.extend(crashes::clues(trace)),
    }
    let is_consensus = trace.workload.is_raft() || trace.workload == Workload::Paxos;
    if is_consensus {
        clues.extend(ballots::changed_vote(trace).or_else(|| ballots::outdated(trace)));
    }
    clues.extend(raft::clues(trace, decision, property).unwrap_or_default());
    clues.extend(messages::duplicate(trace));
    let is_local = |step| trace.before_sync(step).request().is_some();
    if is_consensus || trace.workload == Workload::Register {
        // These workloads need a quorum, so a response without one stands out.
        clues.extend(is_local(decision).then(|| response.clone()));
        clues.extend(earlier.extract_if(.., |it| is_local(it.step)).take(1));
        clues.extend(requests::last_round(trace, end).filter(|_| property == Property::Agreement));
    } else if is_local(decision) {
        // The response only reports what an earlier step did.
        clues.extend(
            trace.own_until(decision).find(|it| it.changes_view()).map(|it| Clue::of_change(trace, it)),
        );
    }
    clues.push(response);
    clues.extend(earlier);
    clues.extend(crashes::restart(trace, decision));
    Some(clues)
}
