//! Finds out from a recording whether faults took effect, and which requests met them.

use std::collections::BTreeSet;

use lamplight_scenario::experiment::{Exposure, Injection, LinkChange, Reach};

use crate::condition::Condition;
use crate::detail::Detail;
use crate::lang::{Lang, time};
use crate::names::{self, Roles};
use crate::open_run::OpenRun;
use crate::portray::Portray;
use crate::protocol::{EffectBody, NodeId};
use crate::refusal::refusal;
use crate::run_log::RunLog;
use crate::say;
use crate::sim::cluster::kind_code::{ASK, CRASH, INTERVENTION, NOT_POSSIBLE, OPERATION, TIMER};
use crate::sim::recording::StepInfo;
use crate::sim::step::Loss;
use crate::sim::{Address, Cluster, Happening, Intervention, Recording, Step, Watcher};

/// How many steps are replayed before looking whether a message has met the fault.
const STEPS_AT_ONCE: u32 = 50;

impl<P: Portray> RunLog for OpenRun<P> {
    fn is_about_requests(&self, condition: &Condition) -> bool {
        condition.is_about_requests(P::counts_requests)
    }

    fn link_changes(&self) -> Vec<(u64, LinkChange)> {
        let Some(recording) = self.history.recording() else { return Vec::new() };
        let changes = details(recording, INTERVENTION).filter_map(|step| {
            let Happening::Intervention { act, .. } = step.happening else { return None };
            match act {
                Intervention::Network { options } => Some((step.time_us, LinkChange::All(options))),
                Intervention::Link { from, to, options } => {
                    Some((step.time_us, LinkChange::One([from, to], options)))
                }
                _ => None,
            }
        });
        changes.collect()
    }

    fn exposure(&self, faults: &[Injection], lang: Lang) -> Exposure {
        let mut exposure = Exposure::default();
        let Some(recording) = self.history.recording() else { return exposure };
        let arrival = P::ARRIVAL_TIMER.map(|timer| TIMER + P::timer_index(timer));
        for fault in faults {
            let why = match fault.reach {
                Reach::Nodes => fault.nodes.iter().find_map(|node| refused_by(recording, *node, fault, lang)),
                _ if meets_a_message(recording, fault) => None,
                _ => Some(say!(lang, "No message used the affected links.", "没有消息经过受影响的链路。")),
            };
            exposure.faults_refused += u32::from(why.is_some() && fault.reach == Reach::Nodes);
            if let (Some(why), None) = (why, &exposure.ineffective) {
                let at = time(fault.begin_us, lang);
                exposure.ineffective = Some(say!(
                    lang,
                    "The fault at {at} had no effect. {why}",
                    "{at} 时的故障没有生效。{why}"
                ));
            }
            exposure.has_traffic = exposure.has_traffic
                || steps_between(recording, fault.begin_us, fault.end_us)
                    .any(|step| step.kind == ASK || Some(step.kind) == arrival);
        }
        let setup = recording.head().setup();
        exposure.refusal = details(recording, OPERATION)
            .find_map(|step| Some((step.index + 1, refusal(&step, setup, lang)?)));
        exposure
    }

    fn open_requests(&self, sent_before_us: u64, at_us: u64) -> u32 {
        let Some(recording) = self.history.recording() else { return 0 };
        let [before, after] =
            [sent_before_us.saturating_sub(1), at_us].map(|us| recording.at(recording.steps_at(us)));
        let of_clients = after.clients().iter().filter_map(|client| client.outstanding.as_ref());
        let of_clients = of_clients.filter(|request| request.since_us < sent_before_us).count();
        (of_clients + generated(&before).intersection(&generated(&after)).count()) as u32
    }
}

/// The open requests that nodes have generated themselves, each with its node's index.
fn generated<P: Portray>(cluster: &Cluster<P>) -> BTreeSet<(usize, u64)> {
    let of_node = |(index, node): (usize, &Option<P>)| {
        node.as_ref().map(P::open_requests).unwrap_or_default().into_iter().map(move |id| (index, id))
    };
    cluster.nodes().iter().enumerate().flat_map(of_node).collect()
}

/// The steps of one kind, replayed one at a time.
fn details<P: Portray>(recording: &Recording<P>, kind: u8) -> impl Iterator<Item = Detail<P>> {
    let mut cluster = recording.at(0);
    recording.infos(0).filter(move |step| step.kind == kind).filter_map(move |step| {
        recording.move_to(&mut cluster, step.index);
        Detail::next(recording, &mut cluster)
    })
}

/// The steps from one time until just before another.
fn steps_between<P: Portray>(
    recording: &Recording<P>,
    begin_us: u64,
    end_us: u64,
) -> impl Iterator<Item = StepInfo> {
    let first = recording.steps_at(begin_us.saturating_sub(1));
    recording.infos(first).take_while(move |step| step.time_us < end_us)
}

/// Why a fault did nothing to this node, if it did nothing.
fn refused_by<P: Portray>(
    recording: &Recording<P>,
    node: NodeId,
    fault: &Injection,
    lang: Lang,
) -> Option<String> {
    // The rollback of the node's previous fault may come first at the same time.
    let step = steps_between(recording, fault.begin_us, fault.begin_us + 1)
        .filter(|step| step.party == Some(Address::Node(node)))
        .filter(|step| matches!(step.kind, CRASH | INTERVENTION | OPERATION | NOT_POSSIBLE))
        .last()?;
    let setup = recording.head().setup();
    match step.kind {
        OPERATION => refusal(&Detail::of(recording, step.index)?, setup, lang),
        NOT_POSSIBLE => Some(names::sentence(&Roles::in_cluster(setup, lang), &|names| {
            say!(lang, "{} was not running.", "{} 当时没有在运行。", names.of(node))
        })),
        _ => None,
    }
}

fn meets_a_message<P: Portray>(recording: &Recording<P>, fault: &Injection) -> bool {
    let last = recording.steps_at(fault.end_us.saturating_sub(1));
    let mut cluster = recording.at(recording.steps_at(fault.begin_us));
    let mut tap = Tap { fault, is_met: false };
    for step in (cluster.steps()..last).step_by(STEPS_AT_ONCE as usize) {
        recording.run_on(&mut cluster, last.min(step + STEPS_AT_ONCE), &mut tap);
        if tap.is_met {
            return true;
        }
    }
    // A partition also drops the messages that were already in flight.
    let is_dropped = |loss: &Loss| {
        (fault.begin_us..fault.end_us).contains(&loss.time_us) && fault.affects(loss.from, loss.to)
    };
    fault.reach == Reach::Boundary && recording.losses_from(fault.begin_us).any(is_dropped)
}

/// Looks for a message that is sent over a link with a fault.
struct Tap<'a> {
    fault: &'a Injection,
    is_met: bool,
}

impl<P: Portray> Watcher<P> for Tap<'_> {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        let Some(from) = step.party else { return };
        if let Happening::Ask { node, .. } = step.happening {
            self.is_met |= self.fault.affects(from, Address::Node(*node));
        }
        self.is_met |= step.effects.iter().any(|effect| match effect.body {
            EffectBody::Send { to, .. } => self.fault.affects(from, Address::Node(to)),
            EffectBody::Reply { client, .. } => self.fault.affects(from, Address::Client(client)),
            _ => false,
        });
    }
}
