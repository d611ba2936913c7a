//! How [`Raft`] is checked: like [`Server`], without drawing the features that it lacks.

use lamplight_check::annotations::Annotations;
use lamplight_check::audit::Audit;
use lamplight_check::history::OperationOf;
use lamplight_check::rule::RuleViolation;
use lamplight_check::{Checkable, FaultModel, Judge, Judgement, Replacement, Tolerance, key_value};
use lamplight_protocol::key_value::Command;
use lamplight_protocol::{ClientId, Input, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Happening, Step};

use super::Raft;
use super::log::Payload;
use super::message::Operation;
use super::monitor::observed;
use super::setup::{narrow_or_invalid, widen};
use super::storage::Record;
use crate::check::{self, JudgeOf, membership, outcome};
use crate::group::Server;

/// The disk checker of [`Raft`].
pub type RaftJudge = JudgeOf<Payload>;

impl Judge<Raft> for RaftJudge {
    fn new(setup: &ClusterSetup<Raft>) -> Self {
        Self::for_cluster(setup.nodes, &setup.options.widen_without_logs())
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        self.read(node, &record.into());
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        self.replace_disk(node, cause);
    }

    fn step(&mut self, cluster: &Cluster<Raft>, step: &Step<'_, Raft>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<Raft>, step: &Step<'_, Raft>) -> Option<RuleViolation> {
        let received = match step.happening {
            Happening::Input { input: Some(Input::Message { from, message }), .. } => {
                Some((*from, message.clone().widen()))
            }
            _ => None,
        };
        let received = received.as_ref().map(|(from, message)| (*from, message));
        self.check_step(
            step.party.and_then(|party| party.node()),
            cluster.nodes(),
            received,
            observed(step.effects),
        )
    }
}

impl Checkable for Raft {
    type Judge = RaftJudge;

    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        narrow_or_invalid(Some(Server::draw_setup(nodes, stream)))
    }

    fn harden(setup: &mut ClusterSetup<Self>, faults: &mut FaultModel, stream: &mut Stream) {
        check::harden_with(&mut widen(setup), faults, stream, |_, _, _| {});
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        Server::fault_model(&widen(setup))
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        Server::tolerance(&widen(setup))
    }

    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        Server::patience_us(&widen(setup))
    }

    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        Server::promises_progress(&widen(setup))
    }

    fn may_pass_over(setup: &ClusterSetup<Self>) -> bool {
        Server::may_pass_over(&widen(setup))
    }

    fn draw_operation(&self, setup: &ClusterSetup<Self>, stream: &mut Stream) -> Option<Operation> {
        let to = membership::draw_node(setup.nodes, stream);
        self.is_leader().then_some(Operation::TransferLeadership { to })
    }

    fn draw_command(
        _: &Cluster<Self>,
        client: ClientId,
        history: &[OperationOf<Self>],
        stream: &mut Stream,
    ) -> Option<Command> {
        Some(key_value::draw_command(client, history, stream))
    }

    fn audit(_: &Cluster<Self>, _: &RaftJudge, history: &[OperationOf<Self>], audit: &mut Audit) {
        key_value::count_shapes(history, outcome, audit);
    }

    fn remedy(&self) -> Option<Operation> {
        self.is_out().then_some(Operation::Readmit)
    }

    fn judge(_: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        key_value::judge(history, outcome)
    }

    fn annotate(_: &ClusterSetup<Self>, _: &RaftJudge, history: &[OperationOf<Self>]) -> Annotations {
        key_value::annotate(history, outcome)
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        check::unsettled(cluster, cluster.setup().options.snapshot_every_entries)
    }
}
