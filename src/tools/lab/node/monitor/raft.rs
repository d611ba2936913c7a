//! Raft's invariants (Ongaro and Ousterhout 2014, Figure 3) over what the nodes show.
//!
//! A program can lie in `show`, so the responses to clients must agree with it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_protocol::NodeId;

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::guest::view::View;
use crate::request::{Request, Response};
use crate::text::plain;

#[derive(Clone, PartialEq, Debug, Default)]
struct Seen {
    view: Arc<View>,
    /// When its role or term last changed.
    changed_us: u64,
    /// The other nodes from which it has received a message in its current term.
    heard: BTreeSet<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Committed {
    term: u64,
    by: NodeId,
    /// The term of that node at the time.
    in_term: u64,
}

/// The maps grow by a bounded amount in each step, and a run's steps are bounded.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Views {
    nodes: Vec<Seen>,
    leaders: BTreeMap<u64, NodeId>,
    committed: BTreeMap<u64, Committed>,
    /// When a new entry was last committed.
    committed_us: u64,
}

/// Only the latest committed entries are compared. A view has no more of a log.
const COMMITTED_MAX: usize = 200;

impl Views {
    pub(super) fn new(nodes: u16) -> Views {
        Views {
            nodes: vec![Seen::default(); nodes.into()],
            leaders: BTreeMap::new(),
            committed: BTreeMap::new(),
            committed_us: 0,
        }
    }

    pub(super) fn receive(&mut self, node: NodeId, from: NodeId) {
        self.nodes.get_mut(node.index()).filter(|_| from != node).map(|seen| seen.heard.insert(from));
    }

    pub(super) fn observe(&mut self, node: NodeId, view: &Arc<View>, now_us: u64) -> Checked {
        let size = self.nodes.len();
        let Some(seen) = self.nodes.get_mut(node.index()).filter(|seen| !Arc::ptr_eq(&seen.view, view))
        else {
            return Ok(());
        };
        let Some((role, term)) = view.role().zip(view.number("term")) else {
            return Property::TruthfulView.fails(both!(
                "{node} must show a string “role” and an integer “term” with node.show.",
                "{node} 必须用 node.show 显示字符串“role”和整数“term”。"
            ));
        };
        let before = std::mem::replace(&mut seen.view, view.clone());
        if before.number("term") != Some(term) {
            seen.heard.clear();
        }
        if (before.role(), before.number("term")) != (Some(role), Some(term)) {
            seen.changed_us = now_us;
        }
        if role == "leader" {
            let (first, heard) = (*self.leaders.entry(term).or_insert(node), seen.heard.len());
            if first != node {
                return Property::ElectionSafety.fails(both!(
                    "{first} and {node} have both become leader in term {term}.",
                    "{first} 和 {node} 都成为了任期 {term} 的领导者。"
                ));
            }
            if 2 * (heard + 1) <= size {
                return Property::MajorityVote.fails(both!(
                    "{node} leads term {term}, but has heard from only {heard} of its {} peers in that term.",
                    "{node} 是任期 {term} 的领导者，但在该任期内只收到过其他 {} 个节点中 {heard} 个的消息。",
                    size - 1
                ));
            }
        }
        let before = self.commit_index();
        self.check_log(node, view, term, role == "leader")?;
        if self.commit_index() > before {
            self.committed_us = now_us;
        }
        Ok(())
    }

    fn commit_index(&self) -> u64 {
        self.committed.last_key_value().map_or(0, |(index, _)| *index)
    }

    fn check_log(&mut self, node: NodeId, view: &View, in_term: u64, is_leader: bool) -> Checked {
        let Some((commit, last)) = view.number("commit").zip(view.last_index()) else { return Ok(()) };
        let log = view.log();
        for &(index, term) in log.iter().filter(|(index, _)| *index <= commit) {
            let Committed { term: known, by, .. } =
                *self.committed.entry(index).or_insert(Committed { term, by: node, in_term });
            if known != term {
                return Property::StateMachineSafety.fails(both!("at index {index}, {by} committed an entry of term {known}, and {node} one of term {term}.", "在索引 {index} 处，{by} 提交了任期 {known} 的条目，而 {node} 提交了任期 {term} 的条目。"));
            }
        }
        while self.committed.len() > COMMITTED_MAX {
            self.committed.pop_first();
        }
        let lacks = |index: u64, term: u64| {
            index > last || log.iter().any(|entry| entry.0 == index && entry.1 != term)
        };
        match self
            .committed
            .iter()
            .find(|(index, it)| is_leader && it.in_term < in_term && lacks(**index, it.term))
        {
            Some((index, Committed { term, by, .. })) => Property::LeaderCompleteness.fails(both!(
                "{node} leads term {in_term} without entry {index} (term {term}), which {by} has committed.",
                "{node} 是任期 {in_term} 的领导者，却没有 {by} 已提交的条目 {index}（任期 {term}）。"
            )),
            None => Ok(()),
        }
    }

    pub(super) fn check_status(&self, operation: &Operation, status: &Response) -> Checked {
        let (node, role, term) = (operation.node, plain(&status.role.as_str().into()), status.term);
        let unchanged = self.nodes.get(node.index()).filter(|seen| seen.changed_us < operation.sent_us);
        let differs = unchanged.is_some_and(|seen| {
            (seen.view.role(), seen.view.number("term")) != (Some(&status.role), Some(term))
        });
        if differs || role == "leader" && self.leaders.get(&term) != Some(&node) {
            return Property::TruthfulView.fails(both!(
                "{node} reported “{role}” in term {term}, which is not what it shows.",
                "{node} 报告自己在任期 {term} 中是“{role}”，这与它显示的内容不符。"
            ));
        }
        Ok(())
    }

    /// Each acknowledged write needs a committed entry.
    pub(super) fn check_write(&self, ledger: &Ledger, operation: &Operation) -> Checked {
        let is_write = |it: &Operation| matches!(it.request, Request::Write { .. });
        let writes = 1 + ledger.responses().filter(|(it, _)| is_write(it)).count() as u64;
        let commit = self.commit_index();
        if is_write(operation) && self.committed_us <= operation.sent_us {
            return Property::CommitBeforeReply.fails(both!("{} acknowledged a write, but the “log” and “commit” that the nodes show have no newly committed entry.", "{} 确认了一次写入，但各节点显示的“log”和“commit”中没有新提交的条目。", operation.node));
        }
        if is_write(operation) && commit < writes {
            return Property::CommitBeforeReply.fails(both!("{} acknowledged write number {writes}, but no node has shown a “log” that is committed beyond index {commit}.", "{} 确认了第 {writes} 次写入，但没有节点显示过提交到索引 {commit} 之后的“log”。", operation.node));
        }
        Ok(())
    }
}
