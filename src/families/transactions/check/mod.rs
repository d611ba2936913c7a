//! What `lamplight check transactions` draws and verifies.

mod convergence;
mod draws;
mod history;
mod meaning;
mod rule_names;
mod steps;

use lamplight_check::audit::{Audit, LIVENESS_AFTER_REPAIR};
use lamplight_check::expectations::round_trip_us;
use lamplight_check::faults::LateMessages;
use lamplight_check::history::OperationOf;
use lamplight_check::run::Plan;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_raft::protocol::group;
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup};

use crate::protocol::{
    AbortCause, Answer, Command, Isolation, Message, Operation, Request, Response, Transactions,
};

const MONITOR_COVERAGE: &str = "invariants of every read and record";
const WRITE_LIVENESS: &str = "liveness of writes";
/// A transfer takes five round trips to Raft groups, each with a round of replication.
const ROUND_TRIPS_PER_TRANSACTION: u64 = 10;

/// How many replicas of one group may fail.
fn minority(setup: &ClusterSetup<Transactions>) -> u16 {
    setup.options.replicas(setup.nodes).saturating_sub(1) / 2
}

/// Reads alone satisfy the common liveness properties. Writes may all be declined or meet full keys, so their absence is
/// not a violation.
fn audit_writes(clients: u16, history: &[OperationOf<Transactions>], audit: &mut Audit) {
    if audit.property(LIVENESS_AFTER_REPAIR).is_none_or(|tally| tally.checked == 0) {
        return audit.skipped(WRITE_LIVENESS, "liveness was skipped, so no write had to commit");
    }
    // At least this many commands were served after the repair.
    let required = Plan::of::<Transactions>().progress as usize * usize::from(clients);
    let answers = history.iter().rev().filter_map(|each| Some(&each.answered.as_ref()?.1));
    let mut served = answers.filter(|answer| Transactions::serves(answer)).take(required);
    if served.any(|answer| matches!(answer, Answer::Committed { commit_ts: Some(_), .. })) {
        audit.checked(WRITE_LIVENESS);
    } else {
        audit.skipped(WRITE_LIVENESS, "no write was among the last commands served");
    }
}

impl Checkable for Transactions {
    type Judge = ();

    const STEPS: u32 = 6_000;
    const OPERATION_KINDS: &'static [&'static str] = &["move", "rebalance", "readmit"];

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        steps::checkers(setup)
    }

    /// `replicas` counts the members of each Raft group, up to five.
    fn draw_setup(replicas: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        draws::setup(replicas, stream)
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel::asynchronous(setup.nodes);
        model.chaos.disks_lost_max = minority(setup);
        model.late = LateMessages { last_words_ppm: 250_000, delivery_ppm: 2_000, ..LateMessages::default() };
        model
    }

    /// These are the most dangerous when they arrive long after their sender has crashed. Only some of the frequent ones
    /// are selected, so that their senders also get work done.
    fn holds_for_this_life(message: &Message) -> bool {
        match message {
            Message::Request { request, .. } => match *request {
                Request::Freeze { .. } | Request::Install(_) | Request::Release { .. } => true,
                Request::ScanLocks { safe_point } | Request::Collect { safe_point } => safe_point % 8 == 1,
                Request::Key(step) => step.start_ts % 32 == 1,
                _ => false,
            },
            Message::Response { response, .. } => matches!(response, Response::Routes(_)),
            Message::Raft(_) | Message::MinStartTs { .. } => false,
        }
    }

    fn harden(setup: &mut ClusterSetup<Self>, faults: &mut FaultModel, stream: &mut Stream) {
        draws::harden(setup, faults, stream);
    }

    fn fit_timeouts(setup: &mut ClusterSetup<Self>) {
        draws::fit_timeouts(setup);
    }

    fn draw_command(
        cluster: &Cluster<Self>,
        client: ClientId,
        history: &[OperationOf<Self>],
        stream: &mut Stream,
    ) -> Option<Command> {
        draws::command(&cluster.setup().options, client, history, stream)
    }

    fn draw_operation(&self, setup: &ClusterSetup<Self>, stream: &mut Stream) -> Option<Operation> {
        self.gateway().and_then(|_| draws::operation(&setup.options, stream))
    }

    fn operation_kind(operation: &Operation) -> &'static str {
        match operation {
            Operation::Move { .. } => "move",
            Operation::Rebalance { .. } => "rebalance",
            Operation::Readmit => "readmit",
        }
    }

    fn is_out(&self) -> bool {
        self.raft().is_some_and(|raft| raft.is_out())
    }

    fn remedy(&self) -> Option<Operation> {
        self.is_out().then_some(Operation::Readmit)
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        // A slow leader keeps its role, and delays every transaction beyond the clients' timeout.
        Tolerance { slow: 0, ..Tolerance::of_any(minority(setup)) }
    }

    /// A client stays with its gateway.
    fn may_impair(node: NodeId, setup: &ClusterSetup<Self>) -> bool {
        node.0 >= setup.options.gateways
    }

    /// A transaction must be able to finish before its client gives up and before its snapshot is collected.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        let needed_us = round_trip_us(setup).saturating_mul(ROUND_TRIPS_PER_TRANSACTION);
        group::Options::default().can_elect(setup.options.replicas(setup.nodes), round_trip_us(setup))
            && needed_us <= setup.client.timeout_us
            && needed_us / 3 <= setup.options.gc_lifetime_us
    }

    /// An optimistic transaction can lose every conflict.
    fn may_pass_over(_: &ClusterSetup<Self>) -> bool {
        true
    }

    /// An abandoned lock blocks its key until it expires or is collected, which takes up to two lifetimes.
    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        let (ttl_us, lifetime_us) = (setup.options.lock_ttl_us, setup.options.gc_lifetime_us);
        let cleanup_us = if lifetime_us <= convergence::GC_LIFETIME_US_MAX {
            lifetime_us
        } else {
            ttl_us.min(lifetime_us)
        };
        (40 * setup.client.timeout_us).max(30_000_000).max(6 * cleanup_us)
    }

    fn serves(answer: &Answer) -> bool {
        !matches!(answer, Answer::Aborted(_) | Answer::NoTransaction | Answer::Unknown)
    }

    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        let setup = cluster.setup();
        convergence::groups(&setup.options).any(|group| {
            let members =
                setup.options.members(group, setup.nodes).filter_map(|node| cluster.node(NodeId(node)));
            members.filter(|member| member.is_out()).count() > usize::from(minority(setup))
        })
    }

    fn judge(setup: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        history::judge(&setup.options, history).map_or_else(Judgement::Broken, |()| Judgement::Kept)
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        convergence::check(cluster).err().filter(|_| !Self::is_crippled(cluster))
    }

    fn audit(cluster: &Cluster<Self>, _: &(), history: &[OperationOf<Self>], audit: &mut Audit) {
        if cluster.monitor().undecided() == 0 {
            audit.checked(MONITOR_COVERAGE);
        } else {
            audit.paused(MONITOR_COVERAGE, "the monitor had forgotten an old transaction or version");
        }
        audit_writes(cluster.setup().clients, history, audit);
        audit.hazard("write skew under snapshot isolation", cluster.monitor().write_skews());
        let is_serializable = cluster.setup().options.isolation == Isolation::Serializable;
        audit.count("runs at the serializable level", is_serializable.into());
        let mut count = |name, is_it: fn(&Command, &Answer) -> bool| {
            let answered =
                history.iter().filter_map(|each| Some((&each.command, &each.answered.as_ref()?.1)));
            audit.count(name, answered.filter(|(command, answer)| is_it(command, answer)).count() as u64);
        };
        count("transactions that wrote", |_, answer| {
            matches!(answer, Answer::Committed { commit_ts: Some(_), .. })
        });
        count("interactive transactions committed", |command, answer| {
            matches!((command, answer), (Command::Commit, Answer::Committed { .. }))
        });
        count("payments declined", |_, answer| matches!(answer, Answer::Declined { .. }));
        count("write conflicts", |_, answer| {
            matches!(answer, Answer::Aborted(AbortCause::WriteConflict { .. }))
        });
        count("transactions that were too large", |_, answer| {
            *answer == Answer::Aborted(AbortCause::TooLarge)
        });
        count("unknown outcomes", |_, answer| *answer == Answer::Unknown);
    }
}
