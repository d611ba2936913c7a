//! What a run must have done before the absence of a violation means anything.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_history::transactions::Doubt;
use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, say};
use lamplight_sim::Recording;
use serde::Serialize;

use super::faults::Fault;
use super::history::Call;
use super::{FaultReport, Function, History, Nemesis, Outcome, Workload};
use crate::node::Foreign;
use crate::tape::Tape;

/// Evidence that a run lacks.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Missing {
    /// No update succeeded in time to be checked.
    Update,
    /// No request of this type succeeded (`jepsen.checker/stats`).
    Success(Function),
    /// The node with this index received only its final request.
    Node(u16),
    /// No update was sent during a fault of this kind.
    Fault(Nemesis),
    /// No transaction read another one's write.
    Dependency,
    /// No read shows that an update took effect and was kept.
    Observation,
    /// No `list_committed_offsets` shows that a commit was kept.
    CommittedOffset,
}

impl Missing {
    pub(crate) fn text(self, tape: &Tape, lang: Lang) -> String {
        match self {
            Missing::Update => say!(
                lang,
                "No update succeeded, so the run proves nothing.",
                "没有任何更新成功，因此这次运行说明不了问题。"
            ),
            Missing::Success(function) => say!(
                lang,
                "No {function} request succeeded, so the run does not show that {function} works.",
                "没有任何 {function} 请求成功，因此无法确认 {function} 是否正确。"
            ),
            Missing::Node(node) => say!(
                lang,
                "No request reached {} before the final ones. Raise --rate or --time-limit.",
                "在最后的请求之前，{} 没有收到任何请求。请调大 --rate 或 --time-limit。",
                tape.name(NodeId(node), lang)
            ),
            Missing::Fault(kind) => say!(
                lang,
                "No update was sent during a {kind} fault, so the run does not test that fault. Raise --rate or --time-limit.",
                "没有任何更新是在 {kind} 故障期间发出的，因此这次运行没有测到该故障。请调大 --rate 或 --time-limit。"
            ),
            Missing::CommittedOffset => say!(
                lang,
                "No list_committed_offsets returned a committed offset, even at the node that had acknowledged the commit, so the run does not show that commits are kept.",
                "list_committed_offsets 从未返回过已提交的偏移量，即使在确认过该提交的节点上也是如此，因此无法确认提交是否被保留。"
            ),
            Missing::Dependency => Doubt::NoEvidence.text(lang),
            Missing::Observation => say!(
                lang,
                "No read shows that an update was kept, so the run proves nothing. Raise --rate or --time-limit.",
                "没有任何读取能表明更新被保留了下来，因此这次运行说明不了问题。请调大 --rate 或 --time-limit。"
            ),
        }
    }
}

impl Workload {
    fn functions(self) -> &'static [Function] {
        use Function as F;
        match self {
            Workload::Echo => &[F::Echo],
            Workload::UniqueIds => &[F::Generate],
            Workload::Broadcast => &[F::Broadcast, F::Read],
            Workload::GSet | Workload::GCounter | Workload::PnCounter => &[F::Add, F::Read],
            Workload::LinKv => &[F::Write, F::Read, F::Cas],
            Workload::Kafka => &[F::Send, F::Poll, F::CommitOffsets, F::ListCommittedOffsets],
            Workload::TxnRwRegister | Workload::TxnListAppend => &[F::Txn],
        }
    }
}

/// The scheduled faults that the replay confirms.
pub(crate) fn injected_faults(
    tape: &Tape,
    history: &History,
    recording: &Recording<Foreign>,
    lang: Lang,
) -> Vec<FaultReport> {
    let updates = history.calls.iter().filter(|it| it.request.is_update() && !it.is_final);
    let updates_us = Vec::from_iter(updates.map(|it| it.asked_us));
    let losses_us = Vec::from_iter(recording.losses().map(|it| it.time_us));
    let report = |fault: &Fault| {
        let during = |times_us: &[u64]| {
            let before = |end_us| times_us.partition_point(|it| *it < end_us);
            before(fault.end_us).saturating_sub(before(fault.start_us)) as u32
        };
        let nodes = fault.nodes.iter().filter(|node| **node < tape.nodes);
        FaultReport {
            fault: fault.clone(),
            names: nodes.map(|node| tape.name(NodeId(*node), lang)).collect(),
            updates: during(&updates_us),
            lost_messages: during(&losses_us),
        }
    };
    tape.faults.iter().filter(|it| history.fault_times_us.contains(&it.start_us)).map(report).collect()
}

pub(crate) fn missing(tape: &Tape, history: &History, faults: &[FaultReport]) -> Vec<Missing> {
    let has_update = history.calls.iter().any(|it| it.request.is_update() && it.is_settled(tape));
    let successes = history.calls.iter().filter(|it| it.reply.outcome() == Outcome::Ok);
    let succeeded = BTreeSet::from_iter(successes.map(|it| it.request.function()));
    let functions = tape.workload.functions().iter().copied().filter(|it| !succeeded.contains(it));
    let nodes = (0..tape.nodes).filter(|it| !history.exercised.contains(&NodeId(*it)));
    let tested = BTreeSet::from_iter(faults.iter().filter(|it| it.updates > 0).map(|it| it.fault.kind));
    let nemeses = tape.nemeses.iter().copied().filter(|it| !tested.contains(it));
    (!has_update)
        .then_some(Missing::Update)
        .into_iter()
        .chain(functions.map(Missing::Success))
        .chain(nodes.map(Missing::Node))
        .chain(nemeses.map(Missing::Fault))
        .collect()
}

/// Maelstrom needs every echo back (`workload/echo.clj`). Only a kill of its node excuses a timeout.
pub(super) fn unanswered_echo<'a>(tape: &Tape, history: &'a History) -> Option<&'a Call> {
    let kills = tape.faults.iter().filter(|it| it.kind == Nemesis::Kill);
    let restarts = BTreeMap::from_iter(
        kills.flat_map(|kill| kill.nodes.iter().map(|node| ((*node, kill.start_us), kill.end_us))),
    );
    history.calls.iter().filter(|it| !it.has_response).find(|call| {
        let last_kill = restarts.range((call.node.0, 0)..=(call.node.0, call.ended_us)).next_back();
        last_kill.is_none_or(|(_, restart_us)| *restart_us < call.asked_us)
    })
}
