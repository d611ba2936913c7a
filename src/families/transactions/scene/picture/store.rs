//! The store as an observer of all replicas sees it.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, say};

use crate::protocol::history::History;
use crate::protocol::{
    Directory, GroupId, Key, Lock, Machine, Mutation, Options, Routes, Row, Shard, ShardId, Slots, Timestamp,
    Transactions, Write, WriteSkew,
};
use crate::scene::facts::has_logged_commit;
use crate::scene::names;

pub(super) struct Store<'a> {
    pub moment: &'a Moment<'a, Transactions>,
    pub history: &'a History,
    pub initial_routes: Routes,
    pub lang: Lang,
}

/// What the primary key says about a transaction.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Fate {
    Locked,
    Committed,
    RolledBack,
    /// The key has neither its lock nor its record.
    Missing,
}

impl<'a> Store<'a> {
    pub(super) fn of(moment: &'a Moment<'a, Transactions>) -> Store<'a> {
        let history = &moment.cluster.monitor().history;
        let initial_routes = moment.options().initial_routes();
        Store { moment, history, initial_routes, lang: moment.lang }
    }

    pub(super) fn options(&self) -> &'a Options {
        self.moment.options()
    }

    /// No replica's own state would do: after a leader's crash, the others may not have applied its last entries yet.
    fn state(&self, group: GroupId) -> Option<&'a Machine> {
        self.moment.cluster.monitor().machine(group)
    }

    pub(super) fn directory(&self) -> Option<&'a Directory> {
        self.state(GroupId::Pd)?.directory()
    }

    pub(super) fn shard(&self, id: ShardId) -> Option<&'a Shard> {
        self.state(GroupId::Shard(id))?.shard()
    }

    /// The shard that serves a key.
    pub(super) fn server(&self, key: Key) -> Option<ShardId> {
        self.options().shard_ids().find(|id| self.shard(*id).is_some_and(|shard| shard.serving.holds(key)))
    }

    /// The row of each key: the one that is served, or else the frozen one.
    pub(super) fn rows(&self) -> impl Iterator<Item = (Key, &'a Row)> {
        let shards = self.options().shard_ids().filter_map(|id| self.shard(id));
        shards.flat_map(move |shard| {
            shard.rows().filter(move |(key, _)| shard.serving.holds(*key) || self.server(*key).is_none())
        })
    }

    pub(super) fn row(&self, key: Key) -> Option<&'a Row> {
        self.rows().find(|(other, _)| *other == key).map(|(_, row)| row)
    }

    pub(super) fn locks(&self) -> impl Iterator<Item = (Key, Lock)> {
        self.rows().filter_map(|(key, row)| Some((key, row.lock?)))
    }

    pub(super) fn fate(&self, lock: Lock) -> Fate {
        let Some(row) = self.row(lock.primary) else { return Fate::Missing };
        match row.writes.iter().rfind(|write| write.start_ts() == lock.start_ts) {
            Some(Write::Commit { .. }) => Fate::Committed,
            Some(Write::Rollback { .. }) => Fate::RolledBack,
            None if row.lock.is_some_and(|own| own.start_ts == lock.start_ts) => Fate::Locked,
            None => Fate::Missing,
        }
    }

    /// Whether the lock's transaction is undecided, and others may roll it back by now.
    pub(super) fn has_expired(&self, lock: Lock) -> bool {
        matches!(self.fate(lock), Fate::Locked | Fate::Missing)
            && self.history.clock_us(self.moment.cluster.now_us()) > lock.expires_us
    }

    /// The shard in which a running replica has logged the Commit of the lock's primary key, and has yet to apply it.
    pub(super) fn logged_commit(&self, lock: Lock) -> Option<ShardId> {
        self.server(lock.primary).filter(|shard| has_logged_commit(self.moment.cluster, *shard, lock))
    }

    /// Whether a gateway that is up still works on a transaction.
    pub(super) fn is_coordinated(&self, start_ts: Timestamp) -> bool {
        let is_up = |id: NodeId| self.moment.cluster.node(id).is_some();
        self.history.unfinished.iter().any(|(id, unfinished)| is_up(*id) && unfinished.contains(&start_ts))
    }

    /// The latest write skew, until one of its two values is overwritten.
    pub(super) fn write_skew(&self) -> Option<WriteSkew> {
        let is_latest = |key, start_ts| {
            self.row(key).and_then(latest_version).is_some_and(|write| write.start_ts() == start_ts)
        };
        let skew = self.moment.cluster.monitor().last_write_skew()?;
        (is_latest(skew.first_wrote, skew.first) && is_latest(skew.second_wrote, skew.second)).then_some(skew)
    }

    pub(super) fn group_name(&self, group: GroupId) -> String {
        names::group(group, self.lang)
    }

    pub(super) fn shard_name(&self, id: ShardId) -> String {
        names::shard(id, self.lang)
    }

    pub(super) fn node_name(&self, node: NodeId) -> String {
        self.moment.names().of(node)
    }

    /// The name of the box that a node is in.
    pub(super) fn box_name(&self, node: NodeId) -> String {
        let group = self.options().group_of(node, self.moment.cluster.setup().nodes);
        group.map_or_else(|| self.node_name(node), |group| self.group_name(group))
    }

    /// What a move of these slots is said to move: their keys, if they have any.
    pub(super) fn contents(&self, slots: Slots) -> String {
        let keys: Vec<Key> = self.rows().map(|(key, _)| key).filter(|key| slots.holds(*key)).collect();
        match keys.len() {
            0 => names::slots(slots, self.lang),
            1 | 2 => self.list(keys.iter()),
            count => names::key_count(count, self.lang),
        }
    }

    pub(super) fn list(&self, items: impl Iterator<Item = impl ToString>) -> String {
        names::list(items, self.lang)
    }

    pub(super) fn mutation(&self, mutation: Mutation) -> String {
        match mutation {
            Mutation::Put(value) => value.to_string(),
            Mutation::Delete => self.value(None),
            Mutation::Lock => say!(self.lang, "read", "已读"),
        }
    }

    pub(super) fn value(&self, value: Option<i64>) -> String {
        value.map_or_else(|| say!(self.lang, "none", "空值"), |value| value.to_string())
    }
}

/// Whether a record sets or deletes the key's value.
pub(super) fn is_version(write: &Write) -> bool {
    matches!(write, Write::Commit { mutation: Mutation::Put(_) | Mutation::Delete, .. })
}

pub(super) fn latest_version(row: &Row) -> Option<Write> {
    row.writes.iter().copied().rfind(is_version)
}
