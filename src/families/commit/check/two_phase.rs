//! The setups, faults and operations with which two-phase commit is checked.

use lamplight_check::annotations::Annotations;
use lamplight_check::audit::Audit;
use lamplight_check::draw::one_of;
use lamplight_check::expectations::round_trip_us;
use lamplight_check::history::OperationOf;
use lamplight_check::node_step::PerNode;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, evidence};
use lamplight_protocol::ClientId;
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup};

use super::commands::{self, Generator};
use super::{
    LATE, TwoPhaseRecords, annotate, draw_resources, holds_for_this_life, is_out, judge, models, mostly,
    patience_us, rules, unfinished, unsettled, workload,
};
use crate::protocol::site::HeuristicState;
use crate::protocol::{
    Answer, COORDINATOR, Command, Message, Presumption, TwoPhaseCommit, TwoPhaseOperation, TwoPhaseOptions,
};

impl Checkable for TwoPhaseCommit {
    type Judge = TwoPhaseRecords;

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![PerNode::<Self, rules::Rules>::boxed(setup)]
    }

    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        use Presumption as P;
        let options = TwoPhaseOptions {
            presumption: one_of(&[P::Nothing, P::Abort, P::Commit], stream),
            read_only_vote: stream.chance(500_000),
            one_phase: stream.chance(500_000),
            cooperative_termination: stream.chance(750_000),
            vote_timeout_us: mostly(stream, 100_000, &[20_000, 40_000, 2_000_000]),
            decision_timeout_us: mostly(stream, 120_000, &[15_000, 40_000, 500_000]),
            resources: draw_resources(nodes, stream),
            ..TwoPhaseOptions::default()
        };
        ClusterSetup { nodes, clients: 3, options, workload: workload(stream), ..ClusterSetup::default() }
    }

    /// Nothing of a site is kept anywhere else, so a disk that is lost is lost for good. That says little about all
    /// that happens afterwards; so it happens in one run of eight only, drawn together with the workload.
    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel { late: LATE, ..FaultModel::asynchronous(setup.nodes) };
        let think_us = setup.workload.map_or(0, |workload| workload.think_us_mean);
        if !think_us.is_multiple_of(8) {
            (model.chaos.corrupt_tail, model.chaos.lose_disk, model.chaos.disks_lost_max) = (0, 0, 0);
        }
        model
    }

    /// In some runs, sites forget outcomes so soon that retries of a one-phase commit find only the session.
    fn harden(setup: &mut ClusterSetup<Self>, _: &mut FaultModel, stream: &mut Stream) {
        if stream.chance(150_000) {
            let options = &mut setup.options;
            (options.one_phase, options.resources.outcomes_kept, options.resources.checkpoint_records) =
                (true, 1, 1);
            options.resources.retransmit_us = 150_000;
        }
    }

    fn holds_for_this_life(message: &Message) -> bool {
        holds_for_this_life(message)
    }

    fn draw_command(
        cluster: &Cluster<Self>,
        _: ClientId,
        _: &[OperationOf<Self>],
        stream: &mut Stream,
    ) -> Option<Command> {
        Some(Generator { nodes: cluster.setup().nodes, keys: cluster.workload()?.keys, stream }.command())
    }

    fn unfinished(cluster: &Cluster<Self>) -> Option<String> {
        unfinished(cluster)
    }

    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        let options = &setup.options;
        patience_us(
            &options.resources,
            setup.client.timeout_us + options.vote_timeout_us + options.decision_timeout_us,
        )
    }

    /// A vote takes a message there, a write and a message back. Where that is longer on average than the coordinator waits,
    /// hardly any transaction commits, whoever asks for it.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        setup.options.vote_timeout_us >= round_trip_us(setup)
    }

    fn serves(answer: &Answer) -> bool {
        matches!(answer, Answer::Committed { .. })
    }

    fn models() -> Vec<lamplight_check::explore::Model<Self>> {
        models::all()
    }

    /// Without its coordinator nothing goes on, and without too many sites hardly anything. Where the decision was
    /// left to a site that has lost its disk, the client that waits for it waits for ever.
    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        let out = || cluster.nodes().iter().flatten().filter(|node| is_out(*node));
        let is_left_alone = cluster.setup().options.one_phase && out().next().is_some();
        is_left_alone
            || out().any(|node| node.id() == COORDINATOR)
            || out().count() * 3 >= cluster.nodes().len()
    }

    fn judge(setup: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        judge(setup.nodes, &setup.options.resources, history)
    }

    fn audit(cluster: &Cluster<Self>, _: &Self::Judge, history: &[OperationOf<Self>], audit: &mut Audit) {
        commands::count_shapes(cluster.setup().nodes, history, audit);
        let guesses = || cluster.monitor().guesses();
        let right = guesses().filter(|(guess, real)| *real == Some(guess.guessed));
        let wrong = guesses().filter(|(guess, real)| *real == Some(guess.guessed.opposite()));
        let reported = guesses().filter(|(guess, _)| guess.is_reported);
        audit.count("heuristic decisions that were right", right.count() as u64);
        audit.count("heuristic damage reported to the coordinator", reported.count() as u64);
        audit.hazard("heuristic decisions that contradicted the real one", wrong.count() as u64);
    }

    /// A guess exempts the values that it touches, so most runs have none. Like the loss of disks, this is drawn together
    /// with the workload.
    fn draw_operation(&self, setup: &ClusterSetup<Self>, stream: &mut Stream) -> Option<TwoPhaseOperation> {
        let has_guesses = setup.workload.is_some_and(|workload| workload.think_us_mean % 4 == 1);
        let mut operations = vec![TwoPhaseOperation::Checkpoint];
        if let Some(site) = self.site().filter(|_| has_guesses) {
            for (transaction, _) in site.in_doubt() {
                let transaction = Some(transaction);
                operations.push(TwoPhaseOperation::CommitPrepared { transaction });
                operations.push(TwoPhaseOperation::RollbackPrepared { transaction });
            }
            operations.extend(
                site.heuristics.keys().map(|it| TwoPhaseOperation::Forget { transaction: Some(*it) }),
            );
        }
        let last = operations.len() as u64 - 1;
        operations.get(if last == 0 { 0 } else { stream.between(0, last) as usize }).copied()
    }

    const HISTORY_NEEDS_JUDGE: bool = true;

    fn judge_run(
        setup: &ClusterSetup<Self>,
        records: &TwoPhaseRecords,
        history: &[OperationOf<Self>],
    ) -> Judgement {
        Self::judge(setup, &records.with_operator(history))
    }

    /// An order of the clients' requests alone does not explain what an operator wrote.
    fn annotate(
        setup: &ClusterSetup<Self>,
        records: &TwoPhaseRecords,
        history: &[OperationOf<Self>],
    ) -> Annotations {
        match records.has_guesses() {
            true => Annotations::default(),
            false => annotate(setup.nodes, &setup.options.resources, history),
        }
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        unsettled(cluster).or_else(|| unreported(cluster))
    }
}

/// Every guess must in the end be confirmed, or be reported to the coordinator as wrong.
fn unreported(cluster: &Cluster<TwoPhaseCommit>) -> Option<String> {
    let coordinator = cluster.node(COORDINATOR).filter(|node| !is_out(*node))?.coordinator()?;
    cluster.nodes().iter().flatten().find_map(|node| {
        let id = node.id();
        let (transaction, _) = node.site()?.heuristics.iter().find(|(transaction, heuristic)| {
            heuristic.state != HeuristicState::Damaged
                || !coordinator.damage.contains_key(&(**transaction, id))
        })?;
        Some(evidence!(
            "{id}'s heuristic decision on {transaction} is neither confirmed nor reported",
            "{id} 对 {transaction} 的启发式决定既没有得到确认，也没有被报告"
        ))
    })
}
