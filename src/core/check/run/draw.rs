//! The setup and the fault model of one run.

use super::{HARDER, Scope, Subject};
use crate::check::Checkable;
use crate::check::faults::FaultModel;
use crate::sim::ClusterSetup;
use crate::sim::random::Stream;

/// The number of the stream that decides whether a run has the default options.
const DEFAULTS: u64 = super::STREAM + 26;
/// The share of runs with the default options, in parts per million. They are what most users run, and
/// [`Checkable::draw_setup`] almost never draws them all at once.
const DEFAULTS_PPM: u32 = 80_000;
/// The most nodes that are added for the roles that the default options need.
const EXTRA_NODES_MAX: u16 = 8;

pub(super) fn setup_and_faults<P: Checkable>(
    subject: &Subject<P>,
    seed: u64,
    scope: Scope,
    stream: &mut Stream,
) -> (ClusterSetup<P>, FaultModel) {
    let (nodes, adjust, broken) = match subject {
        Subject::Protocol { nodes, adjust, broken } => (*nodes, adjust, broken),
        Subject::Setup(setup) => return ((**setup).clone(), P::fault_model(setup)),
    };
    let drawn = P::draw_setup(nodes, stream);
    let wants_defaults = !scope.workload_only && Stream::new(seed, DEFAULTS).chance(DEFAULTS_PPM);
    let defaults = wants_defaults.then(|| with_default_options(&drawn)).flatten();
    let has_defaults = defaults.is_some();
    let mut setup = defaults.unwrap_or(drawn);
    let mut faults = P::fault_model(&setup);
    if !has_defaults {
        P::harden(&mut setup, &mut faults, &mut Stream::new(seed, HARDER));
    }
    faults.draw_surroundings(&mut setup, stream);
    P::fit_timeouts(&mut setup);
    adjust(&mut setup);
    if let Some(rule) = broken {
        P::break_rule(&mut setup.options, *rule);
    }
    (setup, faults)
}

/// The drawn workload with the default options, on the fewest nodes that these accept. The network and disks are the
/// default ones too, because options can state bounds on them.
fn with_default_options<P: Checkable>(drawn: &ClusterSetup<P>) -> Option<ClusterSetup<P>> {
    let on = |nodes| ClusterSetup { nodes, workload: drawn.workload, ..ClusterSetup::default() };
    (drawn.nodes..=drawn.nodes.saturating_add(EXTRA_NODES_MAX)).map(on).find(|setup| setup.check().is_ok())
}
