//! The leader, the recent transactions, and how each server's history differs from what it should be.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedSet;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say};

use crate::protocol::{Application, Phase, Server, State, Zab, Zxid};
use crate::scene::headline;

/// How many recent transactions are compared and drawn.
pub(super) const COLUMNS: usize = 8;
/// The most servers whose histories are drawn.
const ROWS_MAX: usize = 5;

/// How a server's history is wrong about one transaction, the most harmful first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Flaw {
    /// It was committed, but the server has gone past it without it.
    Missing,
    /// The leader does not have it, but the server kept it through synchronization.
    Kept,
    /// The leader does not have it, and the server has yet to synchronize.
    Surplus,
}

impl Flaw {
    pub(super) fn text(self, id: NodeId, zxid: Zxid, names: &dyn Names) -> String {
        let (lang, id) = (names.lang(), names.of(id));
        match self {
            Flaw::Missing => say!(lang, "{id} lacks committed {zxid}.", "{id} 缺少已提交的 {zxid}。"),
            Flaw::Kept => say!(
                lang,
                "{id} kept uncommitted {zxid}, which the leader lacks.",
                "{id} 保留了未提交的 {zxid}，而领导者没有它。"
            ),
            Flaw::Surplus => say!(
                lang,
                "The leader lacks {zxid}, so {id} must truncate it.",
                "领导者没有 {zxid}，{id} 必须截断它。"
            ),
        }
    }
}

pub(super) struct Ensemble<'a> {
    pub moment: &'a Moment<'a, Zab>,
    pub lang: Lang,
    /// The server in state LEADING that has come furthest.
    pub leader: Option<(NodeId, &'a Server)>,
    /// The servers whose histories are drawn.
    pub shown: Vec<NodeId>,
    /// The latest transactions of those servers, in order.
    pub zxids: Vec<Zxid>,
    /// The latest transactions that any server has delivered.
    committed: Vec<Zxid>,
}

impl<'a> Ensemble<'a> {
    pub(super) fn of(moment: &'a Moment<'a, Zab>) -> Ensemble<'a> {
        let leading = headline::servers(moment.cluster.nodes())
            .filter(|(_, server)| server.state() == Some(State::Leading));
        let leader = leading.max_by_key(|(_, server)| (server.current_epoch(), server.phase()));
        let mut shown: Vec<NodeId> = (0..moment.options().servers).map(NodeId).collect();
        if shown.len() > ROWS_MAX {
            shown.sort_by_key(|id| leader.is_none_or(|(leader, _)| leader != *id));
            shown.truncate(ROWS_MAX - 1);
            shown.sort();
        }
        let committed: Vec<Zxid> = moment.cluster.monitor().last_delivered(COLUMNS as u64).collect();
        let logs = shown.iter().filter_map(|id| moment.state(*id)?.server()?.log());
        let logged = logs.flat_map(|log| log.tail(COLUMNS as u64)).map(|txn| txn.zxid);
        let all: SortedSet<Zxid> = logged.chain(committed.iter().copied()).collect();
        let zxids = all.iter().skip(all.len().saturating_sub(COLUMNS)).copied().collect();
        Ensemble { moment, lang: moment.lang, leader, shown, zxids, committed }
    }

    pub(super) fn size(&self) -> u16 {
        self.moment.options().servers
    }

    pub(super) fn name(&self, id: NodeId) -> String {
        self.moment.names().of(id)
    }

    /// A server, or what is on its disk while it is down.
    pub(super) fn server(&self, id: NodeId) -> Option<&'a Server> {
        self.moment.state(id)?.server()
    }

    pub(super) fn running(&self, id: NodeId) -> Option<&'a Server> {
        self.moment.cluster.node(id)?.server()
    }

    /// The applications that are up.
    pub(super) fn applications(&self) -> impl Iterator<Item = (NodeId, &'a Application)> {
        self.moment.node_ids().filter_map(|id| Some((id, self.moment.cluster.node(id)?.application()?)))
    }

    pub(super) fn is_up(&self, id: NodeId) -> bool {
        self.moment.cluster.node(id).is_some()
    }

    pub(super) fn is_committed(&self, zxid: Zxid) -> bool {
        self.committed.contains(&zxid)
    }

    /// The leader, once discovery has made its history the epoch's.
    pub(super) fn authority(&self) -> Option<(NodeId, &'a Server)> {
        self.leader.filter(|(_, leader)| leader.phase() >= Some(Phase::Synchronization))
    }

    /// Whether it serves as leader although a later epoch has one.
    pub(super) fn is_deposed(&self, server: &Server) -> bool {
        server.is_established_leader()
            && self.authority().is_some_and(|(_, leader)| leader.current_epoch() > server.current_epoch())
    }

    pub(super) fn flaw(&self, server: &Server, zxid: Zxid) -> Option<Flaw> {
        let log = server.log()?;
        let delivered = server.tree()?.last_zxid();
        if lacks(server, zxid) {
            let is_past =
                zxid < delivered || (server.is_established_leader() && zxid.epoch < server.current_epoch());
            return (is_past && self.is_committed(zxid)).then_some(Flaw::Missing);
        }
        let (_, leader) = self.authority()?;
        let epoch = leader.current_epoch();
        let is_surplus =
            log.get(zxid).is_some() && zxid.epoch < epoch && lacks(leader, zxid) && !self.is_committed(zxid);
        let has_synchronized = log.last_zxid().epoch == epoch || zxid <= delivered;
        (is_surplus && server.current_epoch() <= epoch).then_some(if has_synchronized {
            Flaw::Kept
        } else {
            Flaw::Surplus
        })
    }

    /// The most harmful flaw in the histories that are drawn.
    pub(super) fn worst_flaw(&self) -> Option<(Flaw, Zxid, NodeId)> {
        let flaws = self.shown.iter().flat_map(|id| {
            self.zxids.iter().filter_map(|zxid| Some((self.flaw(self.server(*id)?, *zxid)?, *zxid, *id)))
        });
        // A crashed server's surplus does not matter until it returns.
        flaws.filter(|(flaw, _, id)| *flaw != Flaw::Surplus || self.is_up(*id)).min()
    }
}

/// Whether the transaction is neither in the server's log nor before its start.
fn lacks(server: &Server, zxid: Zxid) -> bool {
    server.log().is_some_and(|log| zxid > log.base() && log.get(zxid).is_none())
}
