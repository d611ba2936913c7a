//! Runs a cluster without recording it.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_sim::{
    Cluster, ClusterSetup, Doer, Intervention, InterventionOf, Scratch, Step, Unsynced, Watcher,
};
use lamplight_swim::Swim;
use lamplight_swim::protocol::Quality;
use serde_json::Value;

/// No test waits longer than this for a state, in virtual µs.
const TIME_US_MAX: u64 = 600_000_000;

struct NoViolation;

impl Watcher<Swim> for NoViolation {
    fn step(&mut self, _: &Cluster<Swim>, step: &Step<'_, Swim>) {
        assert_eq!(step.violation, None, "at {} µs", step.time_us);
    }
}

pub(crate) struct Run {
    pub cluster: Cluster<Swim>,
    scratch: Scratch<Swim>,
}

impl Run {
    pub(crate) fn new(setup: ClusterSetup<Swim>, seed: u64) -> Run {
        setup.check().unwrap();
        Run { cluster: Cluster::new(Arc::new(setup), seed), scratch: Scratch::default() }
    }

    /// Starts from the `setup` of a scenario file.
    pub(crate) fn of(setup: &Value, seed: u64) -> Run {
        Run::new(serde_json::from_value(setup.clone()).unwrap(), seed)
    }

    pub(crate) fn step(&mut self) {
        assert!(
            self.cluster.now_us() < TIME_US_MAX,
            "seed {}: the state is never reached",
            self.cluster.seed()
        );
        self.cluster.step(&mut self.scratch, &mut NoViolation).unwrap();
    }

    /// Steps until the condition holds, and returns the time.
    pub(crate) fn until(&mut self, holds: &dyn Fn(&Cluster<Swim>) -> bool) -> u64 {
        while !holds(&self.cluster) {
            self.step();
        }
        self.cluster.now_us()
    }

    pub(crate) fn until_us(&mut self, time_us: u64) -> &Quality {
        self.until(&|cluster| cluster.now_us() >= time_us);
        &self.cluster.monitor().quality
    }

    pub(crate) fn act(&mut self, act: InterventionOf<Swim>) {
        self.cluster.intervene(&act, Doer::Person, &mut self.scratch, &mut NoViolation).unwrap();
    }

    pub(crate) fn node(&self, node: u16) -> &Swim {
        self.cluster.node(NodeId(node)).unwrap()
    }
}

pub(crate) fn crash(node: u16) -> InterventionOf<Swim> {
    Intervention::Crash { node: NodeId(node), unsynced: Unsynced::Lost, unsent: 0 }
}
