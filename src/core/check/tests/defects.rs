//! The checker finds defects that would let a protocol avoid its other checks.

#![cfg(not(target_arch = "wasm32"))]

use lamplight_check::history::OperationOf;
use lamplight_check::run::{Finding, Plan, Subject, run};
use lamplight_check::{Checkable, FaultModel, Judgement};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, Monitor, Observation, Participant, RuleName,
    Setup, Standing, Surroundings, Watched,
};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Problem, Workload};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
enum Defect {
    #[default]
    None,
    /// Its timer always fires at once, so virtual time stops.
    Spins,
    /// It answers nothing, and claims that it cannot.
    ClaimsToBeCrippled,
}

/// Answers every request.
#[derive(Clone, PartialEq, Debug)]
struct Echo;

impl Monitor<Echo> for () {
    type Violation = ();

    fn new(_: u16, _: &Defect) {}

    fn observe(&mut self, _: &Observation<'_, Echo>) -> Option<()> {
        None
    }
}

impl Participant for Echo {
    type Options = Defect;
    type Message = ();
    type Timer = ();
    type Record = ();
    type Command = ();
    type Answer = ();
    type Operation = ();
    type Reason = ();
    type Monitor = ();

    const NAME: &'static str = "echo";
    const MESSAGE_KINDS: &'static [&'static str] = &[];
    const TIMERS: &'static [&'static str] = &["tick"];
    const RULES: &'static [RuleName] = &[];

    fn format(_: Setup<'_, Defect>) -> Vec<()> {
        Vec::new()
    }

    fn start(
        _: Setup<'_, Defect>,
        _: Recovered<()>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        effects.set_timer((), 10_000, ());
        Echo
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Defect>,
        input: Input<Self>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        match (input, setup.options) {
            (Input::Timer(()), Defect::Spins) => effects.set_timer((), 0, ()),
            (Input::Timer(()), _) => effects.set_timer((), 10_000, ()),
            (Input::Request { client, request, .. }, Defect::None | Defect::Spins) => {
                effects.reply(client, request, (), ());
            }
            _ => {}
        }
    }

    fn message_kind(_: &()) -> u8 {
        0
    }

    fn timer_index(_: ()) -> u8 {
        0
    }

    fn disposition(_: &()) -> Disposition {
        Disposition::Done
    }
}

impl Commands for Echo {
    fn random_command(_: ClientId, _: u16, _: u16, _: &mut dyn rand_pcg::rand_core::Rng) {}
}

impl Watched for Echo {
    fn lane(&self) -> Lane {
        Lane { standing: Standing::Member, era: 0 }
    }

    fn is_milestone(_: &()) -> bool {
        false
    }
}

impl Checkable for Echo {
    type Judge = ();

    const STEPS: u32 = 1_500;

    fn draw_setup(nodes: u16, _: &mut Stream) -> ClusterSetup<Self> {
        ClusterSetup { nodes, clients: 2, workload: Some(Workload::default()), ..ClusterSetup::default() }
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel::asynchronous(setup.nodes);
        (model.chaos.corrupt_tail, model.chaos.lose_disk, model.chaos.disks_lost_max) = (0, 0, 0);
        model
    }

    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        cluster.setup().options == Defect::ClaimsToBeCrippled
    }

    fn judge(_: &ClusterSetup<Self>, _: &[OperationOf<Self>]) -> Judgement {
        Judgement::Kept
    }

    fn unsettled(_: &Cluster<Self>) -> Option<String> {
        None
    }
}

fn findings(adjust: fn(&mut ClusterSetup<Echo>)) -> impl Iterator<Item = Option<Finding<Echo>>> {
    let subject = Subject::Protocol { nodes: 3, adjust, broken: None };
    (0..10).map(move |seed| run(&subject, seed, Plan::of::<Echo>()).failure.map(|failure| failure.finding))
}

#[test]
fn the_protocol_passes_without_a_defect() {
    for finding in findings(|_| {}) {
        assert_eq!(finding, None);
    }
}

#[test]
fn a_run_fails_if_virtual_time_stops() {
    for finding in findings(|setup| setup.options = Defect::Spins) {
        assert!(matches!(finding, Some(Finding::Stopped(Problem::Full { limit: 600, .. }))), "{finding:?}");
    }
}

#[test]
fn a_cluster_with_intact_disks_cannot_excuse_itself_from_liveness() {
    for finding in findings(|setup| setup.options = Defect::ClaimsToBeCrippled) {
        assert!(matches!(finding, Some(Finding::NoProgress { .. })), "{finding:?}");
    }
}
