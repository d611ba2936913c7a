//! The Raft group behind a box: its health while the box is folded, and its replicas while it is open.

use lamplight_protocol::NodeId;
use lamplight_raft::protocol::group::{Group, Role};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::picture::{Block, Card, Label, Part, Text};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::store::Store;
use crate::protocol::{GroupId, Machine};

const REPLICA_WIDTH_MIN: u16 = 86;
/// The room above the replicas, through which their messages pass.
const CHANNEL: u16 = 32;

pub(super) struct Replicas<'a> {
    store: &'a Store<'a>,
    pub id: GroupId,
    members: Vec<NodeId>,
}

impl<'a> Replicas<'a> {
    pub(super) fn of(store: &'a Store<'a>, group: GroupId) -> Replicas<'a> {
        let members = store.options().members(group, store.moment.cluster.setup().nodes);
        Replicas { store, id: group, members: members.map(NodeId).collect() }
    }

    /// The group's box, with its health as the status.
    pub(super) fn card(&self) -> Card {
        let title = self.store.group_name(self.id);
        let (status, tone) = self.trouble().unwrap_or_else(|| (self.summary(), Tone::Plain));
        let card = Card::new(self.members.iter().copied().map(Address::Node), title).status(status, tone);
        let replicas = self.members.iter().map(|id| self.replica(*id).block()).collect();
        let members =
            Block::column(vec![Part::Space.into(), Block::wrap(REPLICA_WIDTH_MIN, replicas).gaps(6, 24)]);
        match self.leader().or(self.members.first().copied()) {
            Some(first) => card.opens(Address::Node(first), members.gaps(0, CHANNEL)),
            None => card,
        }
    }

    /// What is wrong with the group, if anything.
    fn trouble(&self) -> Option<(Label, Tone)> {
        let lang = self.store.lang;
        if self.is_starting() {
            return Some((word!(lang, "starting", "正在启动").into(), Tone::Plain));
        }
        let faults: Vec<(NodeId, &str)> =
            self.members.iter().filter_map(|id| Some((*id, self.fault(*id)?))).collect();
        let list = |names: &dyn Names| {
            self.store.list(faults.iter().map(|(id, fault)| format!("{} {fault}", names.of(*id))))
        };
        let count = faults.len();
        let size = self.members.len();
        let fault = match faults.first() {
            Some((_, first)) if faults.iter().all(|(_, other)| other == first) => *first,
            _ => word!(lang, "faulty", "故障"),
        };
        let brief = say!(lang, "{count} of {size} {fault}", "{count}/{size} {fault}");
        let (state, tone) = match self.leader() {
            Some(_) if faults.is_empty() => return None,
            Some(leader) => {
                let label = self.store.moment.label(|names| {
                    let text =
                        say!(lang, "{} · leader: {}", "{} · 领导者：{}", list(names), names.of(leader));
                    Label::or(text, &brief)
                });
                return Some((label, Tone::Contender));
            }
            None if self.has_majority() => (word!(lang, "no leader", "尚无领导者"), Tone::Contender),
            None => (word!(lang, "no majority", "不足多数"), Tone::Bad),
        };
        let label = match faults.is_empty() {
            true => state.into(),
            false => self.store.moment.label(|names| Label::or(format!("{state} · {}", list(names)), state)),
        };
        Some((label, tone))
    }

    pub(super) fn is_starting(&self) -> bool {
        let cluster = self.store.moment.cluster;
        let has_run = |id: &NodeId| cluster.host(*id).is_some_and(|host| host.life > 0);
        cluster.now_us() == 0 && !self.members.iter().all(has_run)
    }

    pub(super) fn has_majority(&self) -> bool {
        self.members.iter().any(|id| self.reaches_majority(*id))
    }

    fn summary(&self) -> Label {
        let size = self.members.len();
        let s = plural(size);
        say!(self.store.lang, "{size} replica{s}", "{size} 个副本").into()
    }

    fn raft(&self, id: NodeId) -> Option<&'a Group<Machine>> {
        self.store.moment.cluster.node(id)?.raft()
    }

    fn is_paused(&self, id: NodeId) -> bool {
        self.store.moment.cluster.host(id).is_some_and(|host| host.paused)
    }

    fn works(&self, id: NodeId) -> bool {
        !self.is_paused(id) && self.raft(id).is_some_and(|raft| !raft.is_out())
    }

    fn are_linked(&self, a: NodeId, b: NodeId) -> bool {
        let (network, a, b) = (self.store.moment.cluster.network(), Address::Node(a), Address::Node(b));
        a == b || (network.is_open(a, b) && network.is_open(b, a))
    }

    fn reaches_majority(&self, id: NodeId) -> bool {
        let reached = self.members.iter().filter(|other| self.works(**other) && self.are_linked(id, **other));
        self.works(id) && 2 * reached.count() > self.members.len()
    }

    /// The leader of the latest term, if it can commit.
    pub(super) fn leader(&self) -> Option<NodeId> {
        let leaders = self
            .members
            .iter()
            .filter_map(|id| Some((self.raft(*id).filter(|raft| raft.is_leader())?.term(), *id)));
        leaders.max().map(|(_, id)| id).filter(|id| self.reaches_majority(*id))
    }

    fn fault(&self, id: NodeId) -> Option<&'static str> {
        let (lang, size) = (self.store.lang, self.members.len());
        let links = self.members.iter().filter(|other| self.are_linked(id, **other)).count();
        let misses_leader = self.leader().is_some_and(|leader| !self.are_linked(id, leader));
        match self.raft(id) {
            None => Some(word!(lang, "down", "宕机")),
            Some(_) if self.is_paused(id) => Some(word!(lang, "paused", "暂停")),
            Some(raft) if raft.is_out() => Some(word!(lang, "disk lost", "磁盘丢失")),
            Some(_) => (2 * links <= size || misses_leader).then_some(word!(lang, "cut off", "失联")),
        }
    }

    fn replica(&self, id: NodeId) -> Card {
        let lang = self.store.lang;
        let card = Card::new([Address::Node(id)], self.store.node_name(id));
        let Some(raft) = self.store.moment.state(id).and_then(|node| node.raft()) else {
            return card.status("", Tone::Plain).with(Text::new(""));
        };
        let (role, tone) = match raft.role() {
            _ if raft.is_out() => (word!(lang, "disk lost", "磁盘丢失"), Tone::Contender),
            Role::Leader => (word!(lang, "leader", "领导者"), Tone::Leader),
            Role::Follower => (word!(lang, "follower", "跟随者"), Tone::Plain),
            Role::PreCandidate => (word!(lang, "pre-vote", "预投票"), Tone::Contender),
            Role::Candidate => (word!(lang, "candidate", "候选人"), Tone::Contender),
        };
        let (term, last, commit) = (raft.term(), raft.log().last_index(), raft.commit_index());
        let short = say!(lang, "log {last}", "日志 {last}");
        let log = match self.raft(id) {
            Some(_) => say!(lang, "log {last}, committed {commit}", "日志 {last}，已提交 {commit}"),
            None => say!(lang, "log {last} on disk", "磁盘上的日志 {last}"),
        };
        let status = Label::or(say!(lang, "{role}, term {term}", "{role}，任期 {term}"), role);
        card.status(status, tone).with(Text::new(Label::or(log, short)))
    }
}
