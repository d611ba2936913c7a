//! A node writes every change of its persistent state, and starts with exactly what it wrote (Raft Figure 2).

use lamplight_check::require;
use lamplight_protocol::key_value::Store;
use lamplight_protocol::wal::{self, Tail};
use lamplight_protocol::{EffectBody, NodeId};

use super::Verdict;
use super::turn::{LogEnd, State, Turn};
use crate::protocol::{ClusterId, Configuration, Index, Message, Record, Role, Server, Term};

/// What a node's records say, whether or not they are durable yet.
#[derive(Default)]
pub(super) struct Image {
    cluster: ClusterId,
    term: Term,
    vote: Option<NodeId>,
    snapshot: LogEnd,
    configuration: Option<(Index, Configuration)>,
    base: Index,
    end: LogEnd,
    has_gap: bool,
}

impl Image {
    fn add(&mut self, record: &Record<Store>) {
        match record {
            Record::Formatted { .. } | Record::KeptOut => {}
            Record::Cluster(cluster) => self.cluster = *cluster,
            Record::HardState { term, voted_for } => (self.term, self.vote) = (*term, *voted_for),
            Record::Snapshot(snapshot) => {
                self.snapshot =
                    LogEnd { term: snapshot.last_included_term, index: snapshot.last_included_index };
            }
            Record::Configuration { index, configuration } => {
                self.configuration = Some((*index, **configuration));
            }
            Record::LogStart { index, term } => {
                (self.base, self.end) = (*index, LogEnd { term: *term, index: *index });
            }
            Record::Entry { index, entry } => {
                self.has_gap |= *index <= self.base || *index > self.end.index + 1;
                self.end = LogEnd { term: entry.term, index: *index };
            }
        }
    }

    /// Reads the file from which a node has just started. [`Image::check`] then compares the term, the vote and the log.
    pub(super) fn recover(node: &Server, bytes: &[u8]) -> (Image, Verdict) {
        let found = wal::recover::<Record<Store>>(bytes);
        let is_intact = !matches!(found.tail, Tail::Damaged { .. })
            && matches!(found.records.first(), Some(Record::Formatted { .. }));
        let records = if is_intact { found.records.as_slice() } else { &[] };
        let mut image = Image::default();
        for record in records {
            image.add(record);
        }
        let verdict = image.check_start(node, records);
        (image, verdict)
    }

    fn check_start(&self, node: &Server, records: &[Record<Store>]) -> Verdict {
        let id = node.id();
        require!(
            node.is_out() || !records.is_empty(),
            "{id} started as a member from a lost or damaged disk",
            "{id} 的磁盘已丢失或损坏，却以正常成员的身份启动"
        );
        require!(
            !node.is_out() || records.is_empty(),
            "{id} is quarantined although its disk is intact",
            "{id} 的磁盘完好，却被隔离停用"
        );
        let saved = records.iter().rev().find_map(|record| match record {
            Record::Snapshot(snapshot) => Some(snapshot.clone()),
            _ => None,
        });
        let saved = saved.unwrap_or_default();
        let index = saved.last_included_index;
        require!(
            *node.snapshot() == saved && *node.machine() == saved.machine && node.commit_index() == index,
            "{id} did not start from the snapshot on its disk, which covers {index} entries",
            "{id} 没有从磁盘上涵盖 {index} 个条目的快照启动"
        );
        require!(
            node.log().base_index() == self.base,
            "{id} started with a log that begins after entry {}, but the log on its disk begins after entry {}",
            "{id} 启动后的日志从条目 {} 之后开始，但磁盘上的日志从条目 {} 之后开始",
            node.log().base_index(),
            self.base
        );
        require!(
            node.role() == Role::Follower && node.leader().is_none(),
            "{id} did not start as a follower without a leader",
            "{id} 启动时不是没有领导者的跟随者"
        );
        Ok(())
    }

    pub(super) fn check(&mut self, turn: &Turn) -> Verdict {
        let (id, state) = (turn.id, &turn.after);
        let mut has_written = false;
        for effect in turn.effects {
            match &effect.body {
                EffectBody::Append { record } => self.add(record),
                EffectBody::Rewrite { records } => {
                    *self = Image::default();
                    for record in records {
                        self.add(record);
                    }
                }
                _ => continue,
            }
            has_written = true;
        }
        if !state.persists() {
            // It marks an empty disk when it starts, and keeps a damaged file as it is.
            require!(
                !has_written || turn.input.is_none(),
                "{id} wrote to its disk while it was quarantined",
                "{id} 在隔离停用期间写入了磁盘"
            );
            return Ok(());
        }
        require!(
            (self.term, self.vote) == (state.term, state.vote),
            "{id}'s term and vote in term {} differ from the ones in its records",
            "{id} 在任期 {} 持有的任期和选票与它写入的记录不同",
            state.term
        );
        require!(
            self.cluster == state.cluster,
            "{id} belongs to another cluster than its records say",
            "{id} 所属的集群与它写入的记录不同"
        );
        require!(
            self.end == state.end && !self.has_gap,
            "{id}'s records do not hold its log, which ends with entry {} (term {})",
            "{id} 写入的记录与它的日志不符，该日志止于条目 {}（任期 {}）",
            state.end.index,
            state.end.term
        );
        if turn.rewrites() {
            let LogEnd { index, term } = self.snapshot;
            let saves = |state: &State| (index, self.base) == (state.snapshot, state.base);
            // A readmitted node writes its state before it takes a snapshot that is due in the same step.
            let is_current = saves(state) || (!turn.before.persists() && saves(&turn.before));
            require!(
                is_current && term == turn.history.term(index),
                "{id} rewrote its disk with a snapshot or a log start that differs from its own",
                "{id} 重写磁盘时使用的快照或日志起点与它持有的不同"
            );
            let latest = Some(turn.history.configuration(index)).filter(|(index, _)| *index > 0);
            require!(
                self.configuration == latest,
                "{id} saved the snapshot up to entry {index} without the configuration that it covers",
                "{id} 保存了截至条目 {index} 的快照，却没有保存其涵盖的配置"
            );
        }
        Ok(())
    }
}

/// Even a refusal waits until the term that it reports is durable.
pub(super) fn check_responses(turn: &Turn, durable_term: Term) -> Verdict {
    for (to, message) in turn.sends() {
        if let Message::PreVoteResponse { term, vote_granted: false }
        | Message::RequestVoteResponse { term, .. }
        | Message::AppendEntriesResponse { term, counts: true, .. }
        | Message::InstallSnapshotResponse { term, counts: true, .. } = *message
        {
            let id = turn.id;
            require!(
                term <= durable_term,
                "{id} responded to {to} in term {term}, but its durable term is {durable_term}",
                "{id} 在任期 {term} 响应了 {to}，但它已持久化的任期是 {durable_term}"
            );
        }
    }
    Ok(())
}
