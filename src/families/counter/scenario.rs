//! The built-in scenario.

use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{Preset, Presets};
use lamplight_scene::word;
use lamplight_sim::{ClusterSetup, Workload};

use crate::Counter;

impl Presets for Counter {
    const POINTS: &'static [(&'static str, &'static str)] = &[("counter/calm", "every node.sum >= 1")];

    fn presets() -> Vec<Preset<Counter>> {
        vec![Preset {
            name: "calm",
            title: Caption::new(|lang| word!(lang, "Three replicas count", "三个副本计数")),
            look_for: |lang| {
                word!(
                    lang,
                    "Gossip carries each increment to every replica.",
                    "Gossip 把每次递增传播到所有副本。"
                )
            },
            seed: 1,
            setup: || ClusterSetup {
                nodes: 3,
                clients: 2,
                workload: Some(Workload::default()),
                ..ClusterSetup::default()
            },
        }]
    }
}
