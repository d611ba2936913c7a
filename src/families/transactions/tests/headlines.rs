//! An independent reading of a run, from the RPCs that gateways and PD send.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_protocol::NodeId;
use lamplight_sim::Cluster;
use lamplight_testkit::headlines::{Reading, running, unless};
use lamplight_transactions::protocol::{
    Action, GroupId, Key, KeyRequest, Message, Mutation, Request, Response, Timestamp, Violation, Write,
};
use lamplight_transactions::{Headline, LockHolder, Transactions};

struct Prewrite {
    gateway: NodeId,
    primary: Key,
    mutation: Mutation,
}

#[derive(Default)]
pub(crate) struct Heard {
    /// By start timestamp and key.
    prewrites: BTreeMap<(Timestamp, Key), Vec<Prewrite>>,
    /// The start and commit timestamps of the commits that were requested.
    commits: BTreeSet<(Timestamp, Timestamp)>,
    /// The transactions that a request could have rolled back.
    challenged: BTreeSet<Timestamp>,
    timestamps: BTreeSet<Timestamp>,
    has_placement: bool,
}

impl Heard {
    fn has_commit(&self, start_ts: Timestamp) -> bool {
        self.commits.iter().any(|(start, _)| *start == start_ts)
    }

    fn has_committed(&self, key: Key, value: Option<i64>) -> bool {
        let mutation = value.map_or(Mutation::Delete, Mutation::Put);
        self.prewrites.iter().any(|((start_ts, written), sent)| {
            *written == key && sent.iter().any(|it| it.mutation == mutation) && self.has_commit(*start_ts)
        })
    }

    fn holder_fault(&self, holder: &LockHolder, cluster: &Cluster<Transactions>) -> Option<&'static str> {
        let sent = |key: &Key| self.prewrites.get(&(holder.start_ts, *key)).into_iter().flatten();
        let is_decided_as_requested = match holder.decision {
            Some(Write::Commit { start_ts, commit_ts, .. }) => self.commits.contains(&(start_ts, commit_ts)),
            Some(record) => self.challenged.contains(&record.start_ts()),
            None => true,
        };
        let mut all = holder.keys.iter().flat_map(sent);
        let may_be_coordinated = all.clone().any(|it| cluster.node(it.gateway).is_some());
        let has_one_owner = !cluster.setup().options.break_rules.reuse_timestamps;
        unless(holder.keys.iter().all(|key| sent(key).count() > 0), "a locked key was not prewritten")
            .or(unless(all.any(|it| it.primary == holder.primary), "no prewrite names this primary"))
            .or(unless(is_decided_as_requested, "no node asked for this decision"))
            .or(unless(!holder.is_commit_logged || self.has_commit(holder.start_ts), "no Commit was sent"))
            .or(unless(holder.is_orphaned || may_be_coordinated || !has_one_owner, "its gateway is down"))
    }
}

impl Reading<Transactions> for Heard {
    const SHOWN_FACTS: &'static [&'static str] = &["role"];

    fn hear(heard: &mut Self, from: NodeId, _: NodeId, message: &Message) {
        match *message {
            Message::Request { request: Request::Key(KeyRequest { key, start_ts, action, .. }), .. } => {
                match action {
                    Action::Prewrite { primary, mutation, .. } => {
                        let prewrite = Prewrite { gateway: from, primary, mutation };
                        heard.prewrites.entry((start_ts, key)).or_default().push(prewrite);
                    }
                    Action::Commit { commit_ts } => {
                        heard.commits.insert((start_ts, commit_ts));
                    }
                    Action::Get => {}
                    _ => {
                        heard.challenged.insert(start_ts);
                    }
                }
            }
            Message::Request { request: Request::Place { .. }, .. } => heard.has_placement = true,
            Message::Response { response: Response::Timestamp { ts, .. }, .. } => {
                heard.timestamps.insert(ts);
            }
            _ => {}
        }
    }

    fn fault(headline: &Headline, cluster: &Cluster<Transactions>, heard: &Self) -> Option<&'static str> {
        let setup = cluster.setup();
        let leaders = |group: GroupId| {
            let members = running(cluster)
                .filter(move |(id, _)| setup.options.group_of(*id, setup.nodes) == Some(group));
            members.filter_map(|(_, node)| node.raft()).filter(|raft| raft.is_leader())
        };
        let mut groups = setup.options.shard_ids().map(GroupId::Shard).chain([GroupId::Pd]);
        if !groups.all(|group| headline.leaderless.contains(&group) || leaders(group).count() > 0) {
            return Some("it misses a group without a leader");
        }
        // A lock that every replica of a shard has is certain, however they lag.
        let is_locked_everywhere = |shard| {
            let lock_of = |id| {
                let shard = cluster.node(NodeId(id))?.raft()?.state().shard()?;
                shard.rows().find_map(|(_, row)| row.lock).filter(|_| shard.frozen.iter().count() == 0)
            };
            setup.options.members(GroupId::Shard(shard), setup.nodes).all(|id| lock_of(id).is_some())
        };
        let denies_locks = headline.leaderless.is_empty() && headline.holder.is_none();
        let initial = Some(setup.options.balance.into());
        let is_explained =
            |(key, value): &(Key, Option<i64>)| *value == initial || heard.has_committed(*key, *value);
        unless(!denies_locks || !setup.options.shard_ids().any(is_locked_everywhere), "it misses a lock")
            .or_else(|| heard.holder_fault(headline.holder.as_ref()?, cluster))
            .or(unless(headline.balances.iter().all(is_explained), "no transaction committed this balance"))
            .or(unless(headline.moving.is_none() || heard.has_placement, "no move was requested"))
            .or(unless(
                headline
                    .write_skew
                    .is_none_or(|skew| heard.has_commit(skew.first) && heard.has_commit(skew.second)),
                "a transaction of the write skew did not commit",
            ))
    }

    fn violation_fault(
        violation: &Violation,
        _: &Cluster<Transactions>,
        heard: &Self,
    ) -> Option<&'static str> {
        match *violation {
            Violation::CommittedConsistency { start_ts, commit_ts, .. }
            | Violation::AbortedConsistency { start_ts, commit_ts } => {
                unless(heard.commits.contains(&(start_ts, commit_ts)), "this commit was not requested")
            }
            Violation::WriteConsistency { key, start_ts, .. }
            | Violation::LockConsistency { key, start_ts } => {
                unless(heard.prewrites.contains_key(&(start_ts, key)), "this key was not prewritten")
            }
            Violation::SnapshotIsolation { read_ts, returned, expected, .. } => {
                unless(returned != expected && heard.timestamps.contains(&read_ts), "this read is not wrong")
            }
            _ => None,
        }
    }
}
