//! How the two atomic commit protocols are checked.
//!
//! Strict two-phase locking together with an atomic commit makes transactions linearizable as a whole, whatever
//! they are about. That is checked from what clients were told, besides the invariants AC1 to AC5.

mod commands;
mod heuristics;
mod locks;
mod models;
mod paxos_commit;
mod records;
mod rule_names;
mod rules;
mod two_phase;

use std::collections::BTreeMap;
use std::sync::Arc;

use self::commands::{Generator, specified_operations};
pub use self::heuristics::TwoPhaseRecords;
pub use self::records::Records;
use crate::describe;
use crate::protocol::node::Node;
use crate::protocol::three_phase::ThreePhase;
use crate::protocol::transaction::VALUE_MAX;
use crate::protocol::{
    AbortCause, Answer, Balance, Command, DeadlockHandling, Duty, Key, LockTable, Message, NoVote, Operation,
    OperatorRequest, Phase, Place, Reading, Refusal, ResourceOptions, ThreePhaseCommit, ThreePhaseOptions,
    TransactionId, Variant,
};
use lamplight_check::annotations::Annotations;
use lamplight_check::audit::Audit;
use lamplight_check::draw::one_of;
use lamplight_check::evidence::{Describe, Notation};
use lamplight_check::faults::{AIMED_PPM, LateMessages};
use lamplight_check::history::{Operation as Asked, OperationOf};
use lamplight_check::linearizability::{self, Model, Verdict};
use lamplight_check::node_step::PerNode;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{Checkable, FaultModel, Judgement, evidence, evidence_word};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Chaos, Cluster, ClusterSetup, DiskOptions, LinkOptions, Workload};

/// All accounts in one place, and one transaction at a time.
struct Accounts<'a> {
    nodes: u16,
    resources: &'a ResourceOptions,
}

/// What a client was told, as far as it bears on the accounts.
#[derive(Clone, Debug)]
enum Told {
    /// It took effect, and this was read.
    Committed(Arc<[Reading]>),
    /// It had no effect, and no copy of the request ever has one.
    Nothing,
    /// It had no effect, because it would have left a balance out of range.
    OutOfRange,
}

impl Told {
    fn of(answer: &Answer) -> Told {
        match answer {
            Answer::Committed { readings, .. } => Told::Committed(readings.clone()),
            Answer::Aborted {
                why: AbortCause::VotedNo { why: NoVote::Overdrawn | NoVote::ValueOutOfRange, .. },
                ..
            } => Told::OutOfRange,
            _ => Told::Nothing,
        }
    }
}

impl Accounts<'_> {
    fn opening(&self, at: &Place) -> i64 {
        let listed = self.resources.balances.iter().find(|balance| balance.at == *at);
        listed.map_or(self.resources.opening_balance, |balance| balance.balance)
    }

    /// What a transaction that commits leaves, and what it reads; `None` if it must not commit.
    fn commit(&self, state: &State, command: &Command) -> Option<(State, Vec<(Place, i64)>)> {
        let mut state = state.clone();
        let mut readings = Vec::new();
        let operations = specified_operations(command, self.nodes)?;
        for operation in operations.iter() {
            let at = operation.at();
            let before = state.get(at).copied().unwrap_or_else(|| self.opening(at));
            let after = match operation {
                Operation::Read { .. } => before,
                Operation::Write { value, .. } => *value,
                Operation::Add { amount, .. } => before.saturating_add(*amount),
            };
            if after != before {
                state.insert(at.clone(), after);
            }
            readings.push((at.clone(), after));
        }
        // What counts is what is there in the end: who pays himself is not short of money meanwhile.
        let is_allowed = |operation: &Operation| {
            let at = operation.at();
            let value = state.get(at).copied().unwrap_or_else(|| self.opening(at));
            !matches!(operation, Operation::Add { .. }) || (0..=VALUE_MAX).contains(&value)
        };
        operations.iter().all(is_allowed).then_some((state, readings))
    }
}

fn opening_balance(resources: &ResourceOptions, site: NodeId, key: &Key) -> i64 {
    let listed = resources.balances.iter().rfind(|balance| (balance.at.site, &balance.at.key) == (site, key));
    listed.map_or(resources.opening_balance, |balance| balance.balance)
}

/// Whether a participant must vote no: one of its additions leaves a final value that is out of range.
fn objection(operations: &[Operation], final_value: impl Fn(&Key) -> i64) -> bool {
    operations.iter().any(|operation| {
        matches!(operation, Operation::Add { at, .. } if !(0..=VALUE_MAX).contains(&final_value(&at.key)))
    })
}

/// The accounts that were written, with what they hold.
type State = BTreeMap<Place, i64>;

impl Model for Accounts<'_> {
    type Command = Command;
    type Answer = Told;
    type Part = ();
    type State = State;

    fn part(&self, _: &Command) {}

    fn initial(&self, (): &()) -> State {
        State::new()
    }

    fn apply(
        &self,
        state: &State,
        command: &Command,
        told: Option<&Told>,
    ) -> impl IntoIterator<Item = State> {
        let unchanged = || state.clone();
        match (told, self.commit(state, command)) {
            (Some(Told::Nothing), _) | (Some(Told::OutOfRange), None) => vec![unchanged()],
            (Some(Told::Committed(readings)), Some((next, expected))) if agrees(&expected, readings) => {
                vec![next]
            }
            (Some(Told::Committed(_) | Told::OutOfRange), _) => Vec::new(),
            (None, Some((next, _))) => vec![next],
            (None, None) => vec![unchanged()],
        }
    }

    fn is_read(&self, command: &Command) -> bool {
        match command {
            Command::Transfer { .. } => false,
            Command::Transaction { operations } => operations.iter().all(Operation::is_read),
        }
    }
}

/// Whether these are the readings that one expects. They come site by site, so only the order at each place is
/// the same.
fn agrees(expected: &[(Place, i64)], readings: &[Reading]) -> bool {
    let mut expected: Vec<(&Place, i64)> = expected.iter().map(|(at, value)| (at, *value)).collect();
    let mut told: Vec<(&Place, i64)> = readings.iter().map(|reading| (&reading.at, reading.value)).collect();
    expected.sort_by_key(|(at, _)| *at);
    told.sort_by_key(|(at, _)| *at);
    expected == told
}

/// How far clocks drift under chaos, in parts per million.
const CHAOS_DRIFT_PPM: u32 = 20_000;

/// What a coordinator or a site said before a crash, and what a client asked before it went on, is what the names of
/// transactions, incarnations and sessions are for.
const LATE: LateMessages =
    LateMessages { last_words_ppm: 400_000, echoes_ppm: 200_000, delivery_ppm: 120_000, within_us: None };

/// Before it has voted a site may give up what it does, and begin anew after a crash; and what a coordinator leaves to
/// a single site is on no record of its own.
fn holds_for_this_life(message: &Message) -> bool {
    matches!(message, Message::GaveUp { .. } | Message::CommitOnePhase { .. })
}

/// How many pairs of accounts and transactions under way the search may visit.
const WORK_MAX: usize = 2_000_000;

fn judge(nodes: u16, resources: &ResourceOptions, history: &[Asked<Command, Answer>]) -> Judgement {
    for Asked { client, command, answered, .. } in history {
        let Some((step, answer)) = answered else { continue };
        let is_refused = matches!(answer, Answer::Refused { why } if *why != Refusal::Stale);
        if is_refused == specified_operations(command, nodes).is_some() {
            return Judgement::Broken(if is_refused {
                evidence!(
                    "{client}, step {step}: the valid command “{command}” was rejected",
                    "{client}，第 {step} 步：有效的命令“{command}”被拒绝"
                )
            } else {
                evidence!(
                    "{client}, step {step}: the invalid command “{command}” was not rejected as invalid",
                    "{client}，第 {step} 步：无效的命令“{command}”没有因无效而被拒绝"
                )
            });
        }
    }
    match linearizability::check(&Accounts { nodes, resources }, &as_told(history), WORK_MAX) {
        Verdict::Linearizable => Judgement::Kept,
        Verdict::Undecided { .. } => Judgement::Undecided(evidence!("transactions", "事务")),
        Verdict::Contradiction(found) => {
            let mut text = evidence!(
                "no serial order of the transactions explains the clients' responses",
                "事务的任何串行顺序都无法解释客户端收到的响应"
            );
            for Asked { client, asked, command, answered, .. } in &found.operations {
                let response = match answered {
                    Some((step, Told::Committed(readings))) if readings.is_empty() => evidence!(
                        "committed, but the results of its operations are missing (step {step})",
                        "已提交，但缺少各操作的结果（第 {step} 步）"
                    ),
                    Some((step, Told::Committed(readings))) => {
                        let values =
                            Vec::from_iter(readings.iter().map(|it| format!("{} = {}", it.at, it.value)))
                                .join(evidence_word!(", ", "、"));
                        evidence!("committed with {values} (step {step})", "已提交，{values}（第 {step} 步）")
                    }
                    Some((step, Told::Nothing)) => {
                        evidence!("did not commit (step {step})", "未提交（第 {step} 步）")
                    }
                    Some((step, Told::OutOfRange)) => evidence!(
                        "aborted because of a balance (step {step})",
                        "因余额不符合要求而中止（第 {step} 步）"
                    ),
                    None => evidence!("no response", "没有响应"),
                };
                let client = match *client {
                    heuristics::OPERATOR => evidence!("a heuristic decision", "启发式决定"),
                    client => client.to_string(),
                };
                text.push_str(&evidence!(
                    "\n  {client}, step {asked}: {command}: {response}",
                    "\n  {client}，第 {asked} 步：{command}：{response}"
                ));
            }
            Judgement::Broken(text)
        }
    }
}

fn as_told(history: &[Asked<Command, Answer>]) -> Vec<Asked<Command, Told>> {
    let told = |asked: &Asked<Command, Answer>| {
        asked.answered.as_ref().map(|(step, answer)| (*step, Told::of(answer)))
    };
    history
        .iter()
        .map(|asked| Asked {
            client: asked.client,
            request: asked.request,
            command: asked.command.clone(),
            asked: asked.asked,
            reached: asked.reached.clone(),
            answered: told(asked),
        })
        .collect()
}

fn annotate(nodes: u16, resources: &ResourceOptions, history: &[Asked<Command, Answer>]) -> Annotations {
    linearizability::annotate(&Accounts { nodes, resources }, &as_told(history), WORK_MAX)
}

/// `usually` is drawn in half of the runs, so that what lies far from it is not all that is seen.
fn mostly(stream: &mut Stream, usually: u64, others: &[u64]) -> u64 {
    if stream.chance(500_000) { usually } else { one_of(others, stream) }
}

fn draw_resources(nodes: u16, stream: &mut Stream) -> ResourceOptions {
    use DeadlockHandling as D;
    let opening_balance = one_of(&[0, 20, 100, 1_000], stream);
    let mut balances = Vec::new();
    for site in 1..nodes {
        if stream.chance(300_000) {
            let at = Place::new(NodeId(site), format!("k{}", stream.between(1, 3)));
            balances.push(Balance { at, balance: one_of(&[-5, 0, 7, 300], stream) });
        }
    }
    ResourceOptions {
        opening_balance,
        balances,
        deadlock: one_of(&[D::WaitForGraph, D::WaitDie, D::Timeout], stream),
        work_timeout_us: mostly(stream, 250_000, &[60_000, 120_000, 1_000_000]),
        prepare_timeout_us: mostly(stream, 400_000, &[30_000, 100_000, 2_000_000]),
        retransmit_us: mostly(stream, 40_000, &[12_000, 25_000, 150_000]),
        checkpoint_records: mostly(stream, 24, &[0, 3, 8, 100]) as u32,
        outcomes_kept: mostly(stream, 256, &[1, 3, 16]) as u32,
    }
}

fn workload(stream: &mut Stream) -> Option<Workload> {
    let keys = stream.between(1, 4) as u16;
    Some(Workload { think_us_mean: stream.between(2_000, 40_000), keys, ..Workload::default() })
}

/// How long it may take, once nothing goes wrong any more, until clients are served: several of the longest waits,
/// one after the other, and a few attempts.
fn patience_us(resources: &ResourceOptions, protocol_us: u64) -> u64 {
    let longest = resources.work_timeout_us + resources.prepare_timeout_us + resources.retransmit_us;
    60_000_000 + 40 * (longest + protocol_us)
}

/// AC5: everyone decides once all is repaired. A disk that is lost cannot be repaired, and whoever has to ask the
/// node that it belongs to may wait for ever.
fn unsettled<V: Variant>(cluster: &Cluster<Node<V>>) -> Option<String> {
    if let Some(node) = (0..).map(NodeId).zip(cluster.nodes()).find(|(_, node)| node.is_none()) {
        return Some(evidence!("{} is down", "{} 已宕机", node.0));
    }
    let undecided = cluster.monitor().undecided(cluster.nodes());
    let undecided = undecided.iter().find(|entry| !entry.with_a_disk_lost);
    if let Some(entry) = undecided {
        return Some(evidence!(
            "{} has not decided {}",
            "{} 尚未对 {} 作出决定",
            entry.node,
            entry.transaction
        ));
    }
    let sites = cluster.nodes().iter().flatten().filter_map(|node| Some((node.id(), node.site()?)));
    sites
        .filter(|(_, site)| site.in_doubt().next().is_none())
        .find_map(|(id, site)| leaked_lock(id, site.locks()))
}

/// A lock that is never released blocks its key, even though clients that use other keys are served.
fn leaked_lock(site: NodeId, locks: &LockTable) -> Option<String> {
    let (key, _) = locks.iter().find(|(_, lock)| !lock.holders.is_empty() || !lock.waiters.is_empty())?;
    Some(evidence!("{site} has not released the lock on {key}", "{site} 尚未释放 {key} 上的锁"))
}

/// A transaction that an operational node has not decided. A node that has crashed since it voted is not operational for
/// that transaction: it may have to wait for the others, even in three-phase commit.
fn unfinished<V: Variant>(cluster: &Cluster<Node<V>>) -> Option<String> {
    cluster.nodes().iter().flatten().find_map(|node| {
        let transaction = match (node.coordinator(), node.site()) {
            (Some(coordinator), _) => {
                let mut open = coordinator.transactions();
                open.find(|(_, book)| !matches!(book.phase, Phase::Completing(_) | Phase::Asking))?.0
            }
            (None, site) => site?.branches().find(|(_, branch)| !branch.recovered)?.0,
        };
        Some(evidence!("{} has not decided {transaction}", "{} 尚未对 {transaction} 作出决定", node.id()))
    })
}

fn is_out<V: Variant>(node: &Node<V>) -> bool {
    matches!(node.duty(), Duty::Out(_))
}

impl Checkable for ThreePhaseCommit {
    type Judge = Records<ThreePhase>;

    fn step_checkers(setup: &ClusterSetup<Self>) -> Vec<Box<dyn StepChecker<Self>>> {
        vec![PerNode::<Self, rules::Rules>::boxed(setup)]
    }

    const NON_BLOCKING: bool = true;

    /// The bounds that the protocol is told are those that the network, the disks and the clocks keep, often without
    /// any room to spare.
    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let network = LinkOptions {
            latency_us_min: one_of(&[500, 3_000, 8_000], stream),
            jitter_us_mean: one_of(&[0, 1_500, 4_000], stream),
            ..LinkOptions::default()
        };
        let disk = DiskOptions { sync_us_min: 500, sync_us_max: one_of(&[500, 1_500, 6_000], stream) };
        let room_us = one_of(&[0, 0, 2_000], stream);
        let latency_us_max = network.latency_us_min + 2 * network.jitter_us_mean + room_us;
        let options = ThreePhaseOptions {
            latency_us_max,
            sync_us_max: disk.sync_us_max,
            clock_drift_ppm_max: one_of(&[0, 1_000, CHAOS_DRIFT_PPM, CHAOS_DRIFT_PPM], stream),
            read_only_vote: stream.chance(500_000),
            resources: draw_resources(nodes, stream),
            ..ThreePhaseOptions::default()
        };
        let options = options.with_shortest_timeouts();
        let workload = workload(stream);
        ClusterSetup { nodes, clients: 3, options, workload, network, disk, ..ClusterSetup::default() }
    }

    /// What Skeen assumes: processes crash and come back, half-way through what they send if need be; the network
    /// loses nothing, does not split, and is never slower than the time-outs assume.
    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let chaos = Chaos {
            victims_max: setup.nodes,
            pause: 0,
            resume: 0,
            partition: 0,
            cut: 0,
            heal: 0,
            drop: 0,
            delay: 0,
            hold: 0,
            clock: if setup.options.clock_drift_ppm_max >= CHAOS_DRIFT_PPM { 2 } else { 0 },
            slow_disk: 0,
            loss_ppm: 0,
            ..Chaos::default()
        };
        // As slow as it may be at all, or now quick and now slow.
        let longest = setup.options.latency_us_max;
        let slow = LinkOptions { latency_us_min: longest, jitter_us_mean: 0, ..LinkOptions::default() };
        let uneven = LinkOptions { latency_us_min: 0, jitter_us_mean: longest / 2, ..LinkOptions::default() };
        FaultModel {
            aimed_ppm: AIMED_PPM,
            chaos,
            networks: vec![slow, uneven],
            asynchronous: false,
            late: LateMessages { within_us: Some(longest), ..LATE },
            operators_ppm: 0,
            stragglers: false,
        }
    }

    /// In some runs all is far quicker than the bounds that the protocol is told. So a site can give up, crash, come back, do
    /// the work anew and be asked for its vote, while what it said first is still under way.
    fn harden(setup: &mut ClusterSetup<Self>, faults: &mut FaultModel, stream: &mut Stream) {
        if !stream.chance(250_000) {
            return;
        }
        setup.network = LinkOptions { latency_us_min: 0, jitter_us_mean: 50, ..setup.network };
        setup.disk = DiskOptions { sync_us_min: 20, sync_us_max: 100 };
        setup.workload = Some(Workload { think_us_mean: 500, keys: 1, ..Workload::default() });
        // Who dies because an older one holds the lock gives up at once, and is soon asked again.
        setup.options.resources.deadlock = DeadlockHandling::WaitDie;
        setup.options.resources.retransmit_us = 300;
        faults.networks.clear();
        faults.late.within_us = faults.late.within_us.map(|within_us| within_us.min(1_000));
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

    fn audit(cluster: &Cluster<Self>, _: &Self::Judge, history: &[OperationOf<Self>], audit: &mut Audit) {
        commands::count_shapes(cluster.setup().nodes, history, audit);
    }

    fn unfinished(cluster: &Cluster<Self>) -> Option<String> {
        unfinished(cluster)
    }

    fn draw_operation(&self, _: &ClusterSetup<Self>, _: &mut Stream) -> Option<OperatorRequest> {
        Some(OperatorRequest::Checkpoint)
    }

    fn patience_us(setup: &ClusterSetup<Self>) -> u64 {
        let options = &setup.options;
        patience_us(&options.resources, setup.client.timeout_us + 2 * options.decision_timeout_us)
    }

    /// Skeen assumes that the bounds which the protocol is told are kept. Where they are not, all take each other for crashed.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        let (options, network) = (&setup.options, &setup.network);
        let latency_us = network.latency_us_min.saturating_add(network.jitter_us_mean.saturating_mul(2));
        latency_us <= options.latency_us_max && setup.disk.sync_us_max <= options.sync_us_max
    }

    fn serves(answer: &Answer) -> bool {
        matches!(answer, Answer::Committed { .. })
    }

    fn judge(setup: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        judge(setup.nodes, &setup.options.resources, history)
    }

    fn annotate(setup: &ClusterSetup<Self>, _: &Self::Judge, history: &[OperationOf<Self>]) -> Annotations {
        annotate(setup.nodes, &setup.options.resources, history)
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        unsettled(cluster)
    }
}

impl<V: Variant> Describe for Node<V> {
    fn notations() -> Vec<Notation> {
        vec![
            Notation::display::<TransactionId>(),
            Notation::display::<Place>(),
            Notation::of(describe::outcome_text),
        ]
    }
}
