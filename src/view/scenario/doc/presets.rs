// The impl of `presets.md`, for the other examples to include.

use lamplight_lang::*;
use lamplight_scenario::*;
use lamplight_sim::*;

impl Presets for Max {
    fn presets() -> Vec<Preset<Max>> {
        vec![Preset {
            name: "calm",
            title: Caption::new(|_| "One node, one client"),
            look_for: |_| "The maximum never decreases.",
            seed: 1,
            setup: || ClusterSetup { nodes: 1, workload: Some(Workload::default()), ..ClusterSetup::default() },
        }]
    }
}
