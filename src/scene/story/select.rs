//! Chooses the steps and messages that matter.
//!
//! The failures, the broken rule, the faults and the clients' operations are *anchors*. Each is followed back along its
//! recorded causes, and messages are taken nearest first until the diagram is full.

use super::log::{Fault, Log, Record, Trigger};
use crate::protocol::Standing;
use crate::sim::step::Loss;
use crate::sorted::SortedMap;

/// How many messages a story shows, and how many if the reader asks for all.
const MESSAGES_MAX: usize = 20;
const ALL_MESSAGES_MAX: usize = 400;
/// Of each kind of anchor, the latest few are kept.
const FAULTS_MAX: usize = 10;
const RESPONSES_MAX: usize = 3;
const LANDMARKS_MAX: usize = 3;
const TOPIC_STEPS_MAX: usize = 7;
const STATE_CHANGES_MAX: usize = 12;
const LOST_SIBLINGS_MAX: usize = 3;
/// How many earlier steps of its node a turning point is taken to rely on.
const PREMISES_MAX: usize = 3;
/// How many steps ahead the consequences of a step are looked for.
const CONSEQUENCE_STEPS: usize = 400;
/// A crash is about what its node did in this many steps of its own before it.
const STEPS_BEFORE_CRASH: usize = 3;
/// How many of the last messages show what a stuck cluster does.
const STUCK_MESSAGES: usize = 4;
/// How many of a node's steps count as recent.
const RECENT_STEPS: usize = 12;
/// See [`crate::Portray::replica_group`].
const STATE_CHANGE_WEIGHT: u8 = 9;
/// Bounds a chain that has no messages, such as a timer that sets itself.
const CHAIN_STEPS_MAX: usize = 40;

/// How much a step's sentence is needed. A passage tells its most needed ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum Need {
    #[default]
    None,
    Link,
    Landmark,
    Client,
    Always,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pick {
    /// Whether the message that arrives in it is drawn.
    pub has_arrow: bool,
    pub need: Need,
}

#[derive(Default)]
pub(super) struct Selection {
    /// By step index.
    pub picks: SortedMap<u32, Pick>,
    /// The lost messages that are drawn, each with the step after which it is.
    pub losses: Vec<(u32, Loss)>,
    /// The steps at which a broken rule is shown to act.
    pub rule_steps: Vec<u32>,
}

impl Selection {
    pub(super) fn messages(&self) -> usize {
        self.picks.iter().filter(|(_, pick)| pick.has_arrow).count() + self.losses.len()
    }

    fn mark(&mut self, index: u32, need: Need, has_arrow: bool) {
        let old = self.picks.get(&index).copied().unwrap_or_default();
        self.picks.insert(index, Pick { has_arrow: old.has_arrow || has_arrow, need: old.need.max(need) });
    }
}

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
}

/// A step, and how far its causes are followed. A lower rank is served first.
struct Anchor {
    index: u32,
    need: Need,
    rank: u8,
    messages_max: u8,
}

/// `topic` has the steps that concern the same things as the failure. `background` gives the other steps that concern the
/// same things as a step's broken rule.
pub(super) fn select(
    log: &Log,
    goals: &Goals,
    rule_steps: Vec<u32>,
    topic: &[u32],
    background: &dyn Fn(u32) -> Vec<u32>,
    shows_all: bool,
) -> Selection {
    let mut selection = Selection { rule_steps, ..Selection::default() };
    if log.is_busy {
        return finish(log, &anchors_under_load(log, goals), selection, shows_all);
    }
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
        background(*index).into_iter().for_each(|other| add(other, Need::Client, 2, 1));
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
    topic.iter().take(TOPIC_STEPS_MAX).for_each(|index| add(*index, Need::Landmark, 2, 1));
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
    let is_fault = |record: &Record| {
        matches!(record.trigger, Trigger::Fault(_) | Trigger::Operation) || record.is_forced
    };
    for fault in latest(is_fault).take(FAULTS_MAX) {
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

    finish(log, &anchors, selection, shows_all)
}

/// A program does not say what its steps mean. Its story has the contradicting operations, the faults around them, and the
/// messages that are rare in that time, such as those of an election.
fn anchors_under_load(log: &Log, goals: &Goals) -> Vec<Anchor> {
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
    later.truncate(FAULTS_MAX);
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

fn finish(log: &Log, anchors: &[Anchor], mut selection: Selection, shows_all: bool) -> Selection {
    follow_causes(log, anchors, &mut selection);
    add_requests(log, &mut selection);
    add_short_run(log, &mut selection);
    add_lost_siblings(log, &mut selection);
    if shows_all {
        add_all_messages(log, &mut selection);
    }
    selection
}

/// A rule may act many times. It matters most just before its node crashes, and just before the first failure.
pub(super) fn rule_steps(log: &Log, goals: &Goals, topic: &[u32]) -> Vec<u32> {
    let acts = |record: &&Record| record.broken.0 != 0;
    let first_failure = goals.failures.iter().copied().min().unwrap_or(goals.end);
    let earlier = || log.records.iter().rev().filter(|record| record.index <= first_failure);
    let crashes = earlier().filter(|record| record.trigger == Trigger::Fault(Fault::Crash));
    let before_crash = crashes.take(FAULTS_MAX).find_map(|crash| steps_before(log, crash).find(acts));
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

/// A step and its chain of causes, latest first.
fn causes(log: &Log, index: u32) -> impl Iterator<Item = &Record> {
    std::iter::successors(log.get(index), |record| log.get(record.cause?)).take(CHAIN_STEPS_MAX)
}

/// The last few steps of a fault's node, latest first.
fn steps_before<'a>(log: &'a Log, fault: &'a Record) -> impl Iterator<Item = &'a Record> {
    let earlier = log.records.iter().rev().skip_while(|record| record.index >= fault.index);
    let own = earlier.take(CONSEQUENCE_STEPS).filter(|record| record.party == fault.party);
    own.take_while(|record| !matches!(record.trigger, Trigger::Fault(_))).take(STEPS_BEFORE_CRASH)
}

/// Whether a step is more than bookkeeping.
fn is_telling(record: &Record) -> bool {
    record.weight >= 5 && record.trigger != Trigger::Message { is_heartbeat: true }
}

/// The arrivals of what a step sent, at once or after its fsync.
fn deliveries(log: &Log, index: u32) -> impl Iterator<Item = u32> {
    let is_its_own = move |cause: u32| {
        let synced = log.get(cause).filter(|record| record.trigger == Trigger::Synced);
        cause == index || synced.is_some_and(|record| record.cause == Some(index))
    };
    let later = log.since(index).iter().take(CONSEQUENCE_STEPS);
    later
        .filter(move |record| record.is_drawable() && record.cause.is_some_and(is_its_own))
        .map(|it| it.index)
}

/// A recent message of the same kind and route as that of this step. Rules about duplicates and order concern both.
fn predecessor(log: &Log, index: u32) -> Option<u32> {
    let step = log
        .get(index)
        .filter(|it| it.trigger == Trigger::Message { is_heartbeat: false } && !it.is_internal)?;
    let label = |record: &Record| Some((record.kind, log.get(record.cause?)?.party));
    log.own_before(step).take(RECENT_STEPS).find(|it| label(it) == label(step)).map(|it| it.index)
}

/// The arrival of a step's slowest message, and the sending and arrival of the last message that overtakes it.
fn overtaking(log: &Log, sender: u32) -> impl Iterator<Item = u32> {
    let arrivals = || log.since(sender).iter().take(CONSEQUENCE_STEPS).filter(|record| record.is_drawable());
    let slowest = arrivals().rfind(|record| record.cause == Some(sender));
    let origin = |record: &Record| log.get(record.cause?)?.party;
    let faster = slowest.and_then(|slowest| {
        arrivals().rfind(|it| {
            (origin(it), it.party) == (origin(slowest), slowest.party)
                && it.cause > slowest.cause
                && it.index < slowest.index
        })
    });
    [faster, slowest].into_iter().flatten().map(|record| record.index).chain(faster.and_then(|it| it.cause))
}

/// The last arrival of a request from the client of this response, before it.
fn request_of(log: &Log, response: &Record) -> Option<u32> {
    let earlier = log.records.iter().rev().skip_while(|record| record.index >= response.index);
    let mut requests = earlier.filter(|record| record.trigger == Trigger::Request);
    let client = |request: &Record| log.get(request.cause?)?.party;
    requests.find(|request| client(request) == response.party).map(|request| request.index)
}

/// For each client that is still waiting, the last arrival of its request.
fn unanswered_requests(log: &Log) -> impl Iterator<Item = u32> {
    let mut settled = Vec::new();
    log.records.iter().rev().filter_map(move |record| {
        let client = match record.trigger {
            Trigger::Response { is_final: true } => record.party,
            Trigger::Request => log.get(record.cause?)?.party,
            _ => return None,
        };
        let is_latest = !settled.contains(&client);
        settled.extend(is_latest.then_some(client));
        (is_latest && record.trigger == Trigger::Request).then_some(record.index)
    })
}

fn follow_causes(log: &Log, anchors: &[Anchor], selection: &mut Selection) {
    let mut arrows: Vec<(u8, u32)> = Vec::new();
    for anchor in anchors {
        selection.mark(anchor.index, anchor.need, false);
        let chain = causes(log, anchor.index).take_while(|record| {
            let is_heartbeat = record.trigger == Trigger::Message { is_heartbeat: true };
            let continues = record.is_arrival()
                || record.trigger == Trigger::Synced
                || log.is_busy && record.trigger == Trigger::Timer;
            continues && (record.index == anchor.index || !is_heartbeat || record.is_internal)
        });
        let arrivals =
            chain.filter(|record| record.is_drawable()).take(usize::from(anchor.messages_max) * log.detail());
        arrows.extend((anchor.rank..).step_by(2).zip(arrivals.map(|record| record.index)));
    }
    // Among equals, the later message is nearer to the failure.
    arrows.sort_by_key(|(rank, index)| (*rank, u32::MAX - index));
    for (_, index) in arrows {
        if selection.messages() >= MESSAGES_MAX * log.detail() {
            return;
        }
        selection.mark(index, Need::None, true);
        // The sender's step says why the message was sent. After an fsync, the step before it does.
        let senders = causes(log, index).skip(1).take(2);
        for sender in senders {
            let need = match sender.trigger {
                Trigger::Send => Need::Client,
                _ if is_telling(sender) => Need::Link,
                _ => Need::None,
            };
            selection.mark(sender.index, need, false);
            if sender.trigger != Trigger::Synced {
                break;
            }
        }
    }
}

/// A client's request that is told is also drawn, while there is room.
fn add_requests(log: &Log, selection: &mut Selection) {
    for request in log.records.iter().rev().filter(|record| record.trigger == Trigger::Request) {
        let send = request.cause.and_then(|cause| selection.picks.get(&cause));
        if send.is_some_and(|pick| pick.need > Need::None)
            && selection.messages() < MESSAGES_MAX * log.detail() + 2
        {
            selection.mark(request.index, Need::None, true);
        }
    }
}

/// In a run that has been shrunk this far, little is left that does not matter.
fn add_short_run(log: &Log, selection: &mut Selection) {
    let is_needed = |it: &&Record| it.is_drawable() && it.trigger != Trigger::Message { is_heartbeat: true };
    let is_drawn = |it: &&Record| selection.picks.get(&it.index).is_some_and(|pick| pick.has_arrow);
    let missing: Vec<&Record> = log
        .records
        .iter()
        .filter(is_needed)
        .filter(|it| !is_drawn(it))
        .take(MESSAGES_MAX * log.detail() + 1)
        .collect();
    if selection.messages() + missing.len() <= MESSAGES_MAX * log.detail() {
        for record in missing {
            selection.mark(record.index, if is_telling(record) { Need::Link } else { Need::None }, true);
        }
    }
}

/// A step that is told also shows which of its messages never arrived, while there is room.
fn add_lost_siblings(log: &Log, selection: &mut Selection) {
    let most = (selection.messages() + LOST_SIBLINGS_MAX * log.detail()).min(MESSAGES_MAX * log.detail() + 2);
    let start = selection.picks.iter().next().filter(|_| log.is_busy).map_or(0, |(index, _)| *index);
    for (loss, is_routine) in log.losses.iter().rev() {
        let is_told = selection.picks.get(&loss.cause).is_some_and(|pick| pick.need > Need::None);
        let is_known = selection.losses.iter().any(|(_, known)| {
            known.event == loss.event || (known.from, known.to, known.kind) == (loss.from, loss.to, loss.kind)
        });
        // A program's last retry shows when it gave up.
        let is_wanted = is_told || log.is_program && loss.cause >= start;
        if is_wanted && !is_routine && !is_known && selection.messages() < most {
            if log.is_program {
                selection.mark(loss.cause, Need::Client, false);
            }
            selection.losses.push((step_of_loss(log, selection, loss), *loss));
        }
    }
}

/// A message that is lost to a later partition or crash is drawn after that fault, and any other after its sending.
fn step_of_loss(log: &Log, selection: &Selection, loss: &Loss) -> u32 {
    let in_transit = log.since(loss.cause).iter().take_while(|record| record.time_us <= loss.time_us);
    let mut faults = in_transit.filter(|record| match record.trigger {
        Trigger::Fault(Fault::Crash) => record.party == Some(loss.to),
        trigger => trigger == Trigger::Fault(Fault::Partition),
    });
    faults.find(|fault| selection.picks.get(&fault.index).is_some()).map_or(loss.cause, |fault| fault.index)
}

fn add_all_messages(log: &Log, selection: &mut Selection) {
    let mut start = 0;
    for record in log.records.iter().rev().filter(|record| record.is_arrival()).take(ALL_MESSAGES_MAX) {
        selection.mark(record.index, Need::None, true);
        start = record.index;
    }
    for (loss, _) in log.losses.iter().rev().filter(|(loss, _)| loss.cause >= start).take(ALL_MESSAGES_MAX) {
        if selection.losses.iter().all(|(_, known)| known.event != loss.event) {
            selection.mark(loss.cause, Need::None, false);
            selection.losses.push((loss.cause, *loss));
        }
    }
}
