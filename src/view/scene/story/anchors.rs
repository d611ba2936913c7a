//! Finds a story's *anchors*: the failures, the broken rule, the faults and the clients' operations.

use super::log::{Fault, Log, Record, Trigger};
use super::relations::{
    CONSEQUENCE_STEPS, RECENT_STEPS, causes, deliveries, is_telling, overtaking, predecessor, request_of,
    steps_before, unanswered_requests,
};
use super::select::{Need, Selection};
use crate::portray::STATE_CHANGE_WEIGHT;
use crate::protocol::Standing;
use crate::sorted::SortedMap;

/// Of each kind of anchor, the latest few are kept.
const FAULTS_MAX: usize = 10;
const RESPONSES_MAX: usize = 3;
const LANDMARKS_MAX: usize = 3;
const TOPIC_STEPS_MAX: usize = 20;
const STATE_CHANGES_MAX: usize = 12;
/// How many earlier steps of its node a turning point is taken to rely on.
const PREMISES_MAX: usize = 3;
/// How many of the last messages show what a stuck cluster does.
const STUCK_MESSAGES: usize = 4;

/// The steps that a story must tell, by index.
#[derive(Default)]
pub(super) struct Goals {
    /// Its last step.
    pub end: u32,
    /// Whether that step only happens to be the first after a missed deadline.
    pub is_deadline: bool,
    /// The steps of earlier failures.
    pub failures: Vec<u32>,
    /// The step at which a step checker first objects.
    pub objection: Option<u32>,
    /// The steps that the last failure contradicts.
    pub related: Vec<u32>,
    /// Those of them that are evidence about a program.
    pub evidence: Vec<u32>,
}

/// A step, and how far its causes are followed. A lower rank is served first.
pub(super) struct Anchor {
    pub index: u32,
    pub need: Need,
    pub rank: u8,
    pub messages_max: u8,
}

/// Also adds to `selection` the messages that a fault drops.
pub(super) fn find(log: &Log, goals: &Goals, topic: &[u32], selection: &mut Selection) -> Vec<Anchor> {
    let mut anchors = Vec::new();
    let mut add = |index, need, rank, messages_max| anchors.push(Anchor { index, need, rank, messages_max });
    if goals.is_deadline {
        add(goals.end, Need::None, 0, 0);
        // What the cluster keeps doing instead of making progress.
        let earlier = log.records.iter().rev().skip(1);
        let last = earlier.filter(|it| matches!(it.trigger, Trigger::Message { .. }) && !it.is_internal);
        last.take(STUCK_MESSAGES).for_each(|record| add(record.index, Need::Landmark, 0, 1));
    } else {
        add(goals.end, Need::Always, 0, 6);
    }
    for index in &selection.rule_steps {
        add(*index, Need::Always, 0, 4);
        predecessor(log, *index).into_iter().for_each(|earlier| add(earlier, Need::Client, 1, 2));
        overtaking(log, *index).for_each(|later| add(later, Need::Landmark, 2, 1));
        // A rule that acts twice in a row may need both, as when it counts one vote twice.
        let recent = log.get(*index).into_iter().flat_map(|step| log.own_before(step).take(PREMISES_MAX));
        recent.filter(|it| it.broken.0 != 0).take(1).for_each(|it| add(it.index, Need::Client, 1, 1));
        for next in deliveries(log, *index).take(2) {
            let is_queued = log.get(next).is_some_and(|it| log.group(it.party).is_some() && !is_telling(it));
            add(next, if is_queued { Need::None } else { Need::Client }, 1, 1);
        }
    }
    // The node at which the harm shows may have made the same mistake.
    let own = log.get(goals.end).into_iter().flat_map(|end| log.own_before(end).take(RECENT_STEPS));
    own.filter(|it| it.broken.0 != 0 && !goals.is_deadline)
        .take(1)
        .for_each(|it| add(it.index, Need::Client, 1, 2));
    goals.failures.iter().for_each(|index| add(*index, Need::Always, 1, 3));
    goals.related.iter().for_each(|index| add(*index, Need::Client, 1, 4));
    topic.iter().take(TOPIC_STEPS_MAX).for_each(|index| add(*index, Need::Landmark, 3, 1));
    let end = (!goals.is_deadline).then_some(&goals.end);
    let turns = selection.rule_steps.iter().chain(&goals.failures).chain(&goals.related).chain(end);
    // A response shows what its sender decided.
    let decisions = turns
        .filter_map(|index| causes(log, *index).find(|it| it.party.is_some_and(|it| it.node().is_some())));
    // Under load, a node's previous steps mostly concern other keys.
    let premises_max = if topic.is_empty() { PREMISES_MAX } else { 1 };
    for decision in decisions {
        add(decision.index, Need::Landmark, 1, 1);
        let earlier = log.records.iter().rev().skip_while(|record| record.index >= decision.index);
        let own = earlier.take(CONSEQUENCE_STEPS).filter(|it| it.party == decision.party && is_telling(it));
        own.take(premises_max).for_each(|record| add(record.index, Need::Landmark, 3, 2));
    }
    let latest = |is_wanted: fn(&Record) -> bool| log.records.iter().rev().filter(move |it| is_wanted(it));
    // The diagram does not show a replica group's state, so the text must.
    let changes = latest(|record| record.weight >= STATE_CHANGE_WEIGHT);
    for change in changes.filter(|record| log.group(record.party).is_some()).take(STATE_CHANGES_MAX) {
        add(change.index, Need::Always, 2, 1);
    }
    // Those sentences would leave no room for what the clients asked.
    let client_need = if log.has_groups() { Need::Always } else { Need::Client };
    let sends = latest(|record| record.trigger == Trigger::Send).filter(|_| log.has_groups());
    sends.take(RESPONSES_MAX + 1).for_each(|send| add(send.index, client_need, 2, 0));
    for fault in latest(Record::is_intervention).take(FAULTS_MAX) {
        add(fault.index, Need::Always, 0, 0);
        match fault.trigger {
            Trigger::Fault(Fault::Drop(event) | Fault::Disturb(event)) => {
                let loss = log.losses.iter().map(|(loss, _)| loss).find(|loss| loss.event == event);
                let is_dropped = matches!(fault.trigger, Trigger::Fault(Fault::Drop(_)));
                selection.losses.extend(loss.filter(|_| is_dropped).map(|loss| (fault.index, *loss)));
                log.sent(event).into_iter().for_each(|sent| add(sent.step, Need::Link, 3, 2));
                if let Some(sent) = log.sent(event).filter(|_| !is_dropped) {
                    overtaking(log, sent.step).for_each(|index| add(index, Need::Landmark, 2, 1));
                }
            }
            Trigger::Fault(Fault::Crash | Fault::Pause) => {
                let last = steps_before(log, fault).find(|record| is_telling(record));
                last.into_iter().for_each(|record| add(record.index, Need::Landmark, 3, 2));
            }
            _ => {}
        }
    }
    let responses = latest(|record| record.trigger == Trigger::Response { is_final: true });
    for response in responses.take(RESPONSES_MAX) {
        add(response.index, client_need, 2, 4);
        request_of(log, response).into_iter().for_each(|index| add(index, Need::Landmark, 2, 1));
    }
    unanswered_requests(log).take(RESPONSES_MAX).for_each(|index| add(index, Need::Landmark, 2, 1));

    // What comes before all of these is the setup, of which only the outcome is told.
    let start = anchors.iter().map(|anchor| anchor.index).min().unwrap_or(goals.end);
    let mut add = |index, need, rank, messages_max| anchors.push(Anchor { index, need, rank, messages_max });
    let takes_lead = |record: &Record| record.new_standing.is_some_and(|it| it != Standing::Member);
    // In a replica group, only a new leader after a fault matters.
    let first_fault = log.records.iter().find(|record| matches!(record.trigger, Trigger::Fault(_)));
    let matters = |record: &&Record| {
        let is_failover = record.new_standing == Some(Standing::Leader)
            && first_fault.is_some_and(|fault| fault.index < record.index);
        record.index > start && (is_failover || log.group(record.party).is_none())
    };
    for record in latest(takes_lead).take(LANDMARKS_MAX).filter(matters) {
        let need = if record.new_standing == Some(Standing::Leader) { Need::Client } else { Need::Link };
        add(record.index, need, 3, 2);
    }
    // Under load, most milestones concern other keys than the failure.
    let milestones = if topic.is_empty() { LANDMARKS_MAX } else { 0 };
    for record in latest(|record| record.is_milestone).take(milestones).filter(|it| it.index > start) {
        add(record.index, Need::Landmark, 5, 1);
    }
    anchors
}

/// A program does not say what its steps mean. Its story has the contradicting operations, the faults around them, and the
/// messages that are rare in that time, such as those of an election.
pub(super) fn under_load(log: &Log, goals: &Goals) -> Vec<Anchor> {
    let anchor = |index, need, rank, messages_max| Anchor { index, need, rank, messages_max };
    let mut anchors = vec![anchor(goals.end, Need::Always, 0, 3)];
    anchors.extend(goals.related.iter().map(|index| anchor(*index, Need::Always, 1, 3)));
    let start = goals.related.iter().copied().min().unwrap_or(goals.end);
    let faults = log.records.iter().rev().filter(|it| matches!(it.trigger, Trigger::Fault(_)));
    let earlier = faults.clone().skip_while(|it| it.index > start).take(FAULTS_MAX / 2);
    let mut later = Vec::from_iter(faults.take_while(|it| it.index > start));
    // Changes of single links are many, and say the least.
    if later.len() > FAULTS_MAX {
        later.retain(|it| it.trigger != Trigger::Fault(Fault::Other));
    }
    // A value is lost in the first crash of a node that held it, however many faults follow.
    let mut first_crashes: Vec<&Record> = Vec::new();
    for crash in later.iter().rev().filter(|it| it.trigger == Trigger::Fault(Fault::Crash)) {
        if first_crashes.len() < FAULTS_MAX && first_crashes.iter().all(|it| it.party != crash.party) {
            first_crashes.push(crash);
        }
    }
    later.truncate(FAULTS_MAX);
    later.extend(first_crashes);
    anchors.extend(earlier.chain(later).map(|it| anchor(it.index, Need::Always, 0, 0)));
    let mut kinds: SortedMap<u8, (usize, u32)> = SortedMap::new();
    for record in log.records.iter().filter(|it| matches!(it.trigger, Trigger::Message { .. })) {
        let count = kinds.get(&record.kind).map_or(0, |(count, _)| *count);
        kinds.insert(record.kind, (count + 1, record.index));
    }
    // A forwarded request may be rare too, but it belongs to another operation.
    let is_own = |index| causes(log, index).take(3).all(|it| it.trigger != Trigger::Request);
    let rare = kinds
        .iter()
        .map(|(_, it)| *it)
        .filter(|&(count, last)| last > start && 10 * count < log.messages() && is_own(last));
    anchors.extend(rare.take(LANDMARKS_MAX).map(|(_, last)| anchor(last, Need::Client, 2, 2)));
    anchors
}

/// A rule may act many times. It matters most just before its node crashes, and just before the first failure.
pub(super) fn rule_steps(log: &Log, goals: &Goals, topic: &[u32]) -> Vec<u32> {
    let acts = |record: &&Record| record.broken.0 != 0;
    let first_failure = goals.failures.iter().copied().min().unwrap_or(goals.end);
    let earlier = || log.records.iter().rev().filter(|record| record.index <= first_failure);
    let crashes = earlier().filter(|record| record.trigger == Trigger::Fault(Fault::Crash));
    let before_crash = crashes.take(FAULTS_MAX).find_map(|crash| steps_before(log, crash).find(acts));
    // A rule about restarts also acts at the first start, where it does no harm.
    let before_crash = before_crash.filter(|it| it.trigger != Trigger::Other);
    // A chain that passes a timer may lead to unrelated work.
    let among_causes = || causes(log, first_failure).take_while(|it| it.trigger != Trigger::Timer).find(acts);
    let last = || earlier().find(acts).or_else(|| log.records.iter().rev().find(acts));
    let objected = goals.objection.and_then(|index| causes(log, index).take(3).find(acts));
    let on_topic =
        || topic.iter().filter(|it| **it <= first_failure).filter_map(|it| log.get(*it)).find(acts);
    // A stuck cluster repeats itself, so the last action of the rule is not the one that matters.
    let before_stall = objected.filter(|_| goals.is_deadline && goals.failures.is_empty());
    let decisive = before_crash.or(before_stall).or_else(among_causes).or_else(on_topic).or(objected);
    let decisive = decisive.or_else(|| causes(log, first_failure).find(acts)).or_else(last);
    decisive.map(|record| record.index).into_iter().collect()
}
