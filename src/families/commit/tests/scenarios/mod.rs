//! Each scenario of the commit protocols shows what it describes.

mod three_phase;
mod two_phase;

use std::sync::Arc;

use lamplight_commit::protocol::node::{Node, Variant};
use lamplight_commit::protocol::{Answer, Branch, Place, Reason, TransactionId};
use lamplight_commit::scenario::Staged;
use lamplight_protocol::NodeId;
use lamplight_scene::scenario::Presets;
use lamplight_sim::Address;
use lamplight_sim::{Cluster, Happening, Recording, Step, Watcher};

/// The first transaction of a cluster that has never crashed.
pub(super) const FIRST: TransactionId = TransactionId { incarnation: 1, number: 1 };
/// The one after it.
pub(super) const SECOND: TransactionId = TransactionId { incarnation: 1, number: 2 };

/// What was seen of a run.
#[derive(Default)]
pub(super) struct Seen {
    pub reasons: Vec<(NodeId, Reason)>,
    pub answers: Vec<Answer>,
    /// Messages of the commit protocol itself, by when they were sent.
    pub messages: Vec<u64>,
    pub violations: Vec<&'static str>,
}

impl<V: Variant> Watcher<Node<V>> for Seen {
    fn step(&mut self, _: &Cluster<Node<V>>, step: &Step<'_, Node<V>>) {
        use lamplight_protocol::{EffectBody, Participant};
        self.violations.extend(step.violation.map(|violation| violation.name()));
        if let Happening::Answered { answer, .. } = step.happening
            && Node::<V>::disposition(answer) == lamplight_protocol::Disposition::Done
        {
            self.answers.push(answer.clone());
        }
        let Some(Address::Node(node)) = step.party else { return };
        for effect in step.effects {
            self.reasons.push((node, effect.why));
            if let EffectBody::Send { message, .. } = &effect.body
                && message.is_commit_protocol()
            {
                self.messages.push(step.time_us);
            }
        }
    }
}

/// A run of a preset up to a moment.
pub(super) struct Run<V: Staged> {
    pub cluster: Cluster<Node<V>>,
    pub seen: Seen,
}

impl<V: Staged> Run<V> {
    pub(super) fn of(name: &str, seed: u64, until_us: u64) -> Run<V> {
        let setup = (Node::<V>::preset(name).unwrap().setup)();
        setup.check().unwrap();
        let mut recording = Recording::new(Arc::new(setup), seed);
        // A cluster that comes to rest earlier stays as it is.
        let _ = recording.record_until(until_us, u32::MAX);
        let mut run = Run { cluster: recording.at(0), seen: Seen::default() };
        recording.run_on(&mut run.cluster, recording.steps_at(until_us), &mut run.seen);
        run
    }

    pub(super) fn balance(&self, name: &str) -> i64 {
        let site = match name {
            "alice" => 1,
            "bob" => 2,
            "carol" => 3,
            _ => panic!("unknown account {name}"),
        };
        let Place { site, key } = Place::new(NodeId(site), name);
        self.cluster.node(site).unwrap().site().unwrap().store().get(&key).value
    }

    pub(super) fn branch(&self, site: u16, t: TransactionId) -> Option<&Branch> {
        let site = self.cluster.node(NodeId(site))?.site()?;
        site.branches().find(|(other, _)| *other == t).map(|(_, branch)| branch)
    }

    pub(super) fn in_doubt(&self) -> usize {
        let sites = self.cluster.nodes().iter().flatten().filter_map(Node::site);
        sites.map(|site| site.in_doubt().count()).sum()
    }

    pub(super) fn has(&self, is: impl Fn(&Reason) -> bool) -> bool {
        self.seen.reasons.iter().any(|(_, reason)| is(reason))
    }

    /// Nothing is violated and nobody is left without a decision.
    pub(super) fn assert_ends_well(&self, name: &str) {
        assert!(self.seen.violations.is_empty(), "{name}: {:?}", self.seen.violations);
        assert_eq!(self.cluster.monitor().undecided(self.cluster.nodes()), [], "{name}");
    }
}
