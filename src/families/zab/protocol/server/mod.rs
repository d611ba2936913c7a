//! A ZooKeeper server: it elects a leader, then leads or follows until that fails, and serves clients meanwhile.

mod broadcast;
mod clients;
mod election;
mod follower;
mod leader;
mod log;
mod store;
mod synchronization;
#[cfg(feature = "scene")]
mod tally;

use lamplight_protocol::channel::Segment;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{Lane, NodeId, NodeSet, Standing, SyncId};

use self::clients::Clients;
use self::election::Election;
use self::follower::Follower;
use self::leader::Leader;
pub use self::log::Log;
use self::store::Store;
#[cfg(feature = "scene")]
pub(crate) use self::tally::Question;
use super::{
    ClientPacket, Context, Message, Notification, Options, Packet, Reason, Record, Rule, State, Timer, Tree,
    Vote, Watch, Zxid,
};

/// The phase of Zab that a server is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[non_exhaustive]
pub enum Phase {
    /// It looks for a leader.
    Election,
    /// The leader and its followers agree on a new epoch.
    Discovery,
    /// The followers adopt the leader's history.
    Synchronization,
    /// The leader proposes transactions, and clients are served.
    Broadcast,
}

/// One member of the ensemble. A server whose disk was lost or damaged is quarantined, and takes no further part.
#[derive(Clone, PartialEq, Debug)]
pub struct Server(Option<Member>);

#[derive(Clone, PartialEq, Debug)]
struct Member {
    replica: Replica,
    role: Role,
    /// The round and the result of the last election that ended.
    elected: (u64, Vote),
}

/// The state that outlives a role.
#[derive(Clone, PartialEq, Debug)]
struct Replica {
    store: Store,
    clients: Clients,
}

#[derive(Clone, PartialEq, Debug)]
enum Role {
    Looking(Election),
    Following(Follower),
    Leading(Leader),
}

/// An error ends the server's role as leader or follower, for that reason.
type Outcome = Result<(), Reason>;

impl Replica {
    /// Applies the logged transactions up to this zxid, fires watches and responds to clients.
    fn deliver(&mut self, committed: Zxid, cx: &mut Context<'_>) {
        self.apply(committed, cx.options.separate_committed_log, cx);
    }

    /// Delivers transactions, and adds them to the committed log if `is_listed`.
    fn apply(&mut self, committed: Zxid, is_listed: bool, cx: &mut Context<'_>) {
        let Store { log, tree, committed: committed_log, .. } = &mut self.store;
        log.trim(tree.last_zxid(), cx.options.committed_log);
        for txn in log.since(tree.last_zxid()).take_while(|txn| txn.zxid <= committed) {
            let events = tree.apply(txn);
            if is_listed {
                committed_log.push(txn);
                committed_log.trim(txn.zxid, cx.options.committed_log);
            }
            cx.host.note(Reason::Delivers {
                zxid: txn.zxid,
                position: tree.applied(),
                change: (&txn.change).into(),
            });
            self.clients.on_delivery(txn, &events, tree, cx);
        }
    }

    fn own_vote(&self, id: NodeId) -> Vote {
        Vote { epoch: self.store.current_epoch, zxid: self.store.log.last_zxid(), leader: id }
    }
}

/// Tells the sender of a segment that its connection does not exist here.
#[track_caller]
fn refuse(from: NodeId, segment: &Segment<Packet>, cx: &mut Context<'_>) {
    match segment.refusal() {
        Some(reset) => cx.host.send(from, Message::Quorum(reset), Reason::NoConnection(from)),
        None => cx.host.note(Reason::StaleSegment(from)),
    }
}

impl Member {
    fn on_notification(&mut self, from: NodeId, theirs: Notification, cx: &mut Context<'_>) {
        let state = self.state();
        match &mut self.role {
            Role::Looking(election) => {
                if election.on_notification(from, theirs, cx) {
                    self.end_election(cx);
                }
            }
            _ if theirs.state == State::Looking => {
                let (round, vote) = self.elected;
                let why = Reason::TellsVote { to: from, leader: vote.leader };
                cx.host.send(from, Message::Notification(Notification { state, round, vote }), why);
            }
            _ => cx.host.note(Reason::IgnoresVote(from)),
        }
    }

    fn end_election(&mut self, cx: &mut Context<'_>) {
        let Role::Looking(election) = &mut self.role else { return };
        let backlog = std::mem::take(&mut election.backlog);
        self.elected = (election.round, election.vote);
        if election.vote.leader != cx.id {
            self.role = Role::Following(Follower::start(election.vote.leader, &self.replica, cx));
            return;
        }
        let mut leader = Leader::start(cx);
        let outcome = leader.advance(&mut self.replica, cx).and_then(|()| {
            backlog
                .into_iter()
                .try_for_each(|(from, segment)| leader.on_segment(from, segment, &mut self.replica, cx))
        });
        self.role = Role::Leading(leader);
        self.conclude(outcome, cx);
    }

    fn on_quorum_segment(&mut self, from: NodeId, segment: Segment<Packet>, cx: &mut Context<'_>) -> Outcome {
        match &mut self.role {
            Role::Leading(leader) => return leader.on_segment(from, segment, &mut self.replica, cx),
            Role::Following(follower) if follower.owns(from, &segment) => {
                return follower.on_segment(segment, &mut self.replica, cx);
            }
            Role::Looking(election) if segment.is_opening() && election.is_candidate(cx.id) => {
                election.backlog.insert(from, segment);
                cx.host.note(Reason::DefersFollower(from));
            }
            _ => refuse(from, &segment, cx),
        }
        Ok(())
    }

    fn on_client_segment(
        &mut self,
        from: NodeId,
        segment: Segment<ClientPacket>,
        cx: &mut Context<'_>,
    ) -> Outcome {
        let serving_epoch = (self.phase() == Phase::Broadcast).then_some(self.replica.store.current_epoch);
        let Replica { store, clients } = &mut self.replica;
        for (connection, call) in clients.on_segment(from, segment, serving_epoch, &store.tree, cx) {
            match &mut self.role {
                Role::Leading(leader) => leader.on_call(cx.id, connection, call, &mut self.replica, cx)?,
                Role::Following(follower) => follower.forward(from, connection, call, cx)?,
                Role::Looking(_) => {}
            }
        }
        Ok(())
    }

    /// Ends every input: returns to election if the role has failed, and starts an fsync if one is needed.
    fn conclude(&mut self, outcome: Outcome, cx: &mut Context<'_>) {
        if let Err(why) = outcome {
            cx.host.cancel_timer(Timer::Timeout, why);
            match &self.role {
                Role::Leading(leader) => leader.close(why, cx),
                Role::Following(follower) => follower.close(why, cx),
                Role::Looking(_) => {}
            }
            self.replica.clients.close_all(why, cx);
            self.replica.store.cancel_waiting();
            let round = self.elected.0.saturating_add(1);
            // Its vote is still the best, so it would win and miss initLimit again. In ZooKeeper, such a leader is
            // blocked in its fsync while its followers time out and elect another.
            let abstains = why == Reason::InitLimitPassed
                && self.state() == State::Leading
                && self.replica.store.is_syncing;
            self.role = Role::Looking(Election::start(round, self.replica.own_vote(cx.id), abstains, cx));
        }
        self.replica.store.flush(cx);
    }

    fn state(&self) -> State {
        match self.role {
            Role::Looking(_) => State::Looking,
            Role::Following(_) => State::Following,
            Role::Leading(_) => State::Leading,
        }
    }

    fn phase(&self) -> Phase {
        match &self.role {
            Role::Looking(_) => Phase::Election,
            Role::Following(follower) => follower.phase,
            Role::Leading(leader) => leader.phase,
        }
    }
}

impl Server {
    /// The records on a new server's disk.
    pub fn format(id: NodeId, options: &Options) -> Vec<Record> {
        let logged = options.initial_logs.get(id.index()).copied();
        let epoch = u32::from(logged.is_some());
        let mut records = vec![Record::AcceptedEpoch(epoch), Record::CurrentEpoch(epoch)];
        records.extend(Options::initial_txns(logged.unwrap_or(0)).map(Record::Txn));
        records
    }

    /// Recovers from the disk and starts an election. What was read need not be durable yet, because every
    /// acknowledgement waits for a new fsync.
    pub fn start(disk: Recovered<Record>, cx: &mut Context<'_>) -> Server {
        let Some(mut store) = Store::recover(disk) else {
            cx.host.note(Reason::Quarantined);
            return Server(None);
        };
        // A promise that has not led to a synchronization is recorded only in acceptedEpoch.
        if store.accepted_epoch > store.current_epoch && cx.breaks(Rule::ForgetAcceptedEpoch) {
            store.accepted_epoch = store.current_epoch;
        }
        let replica = Replica { store, clients: Clients::default() };
        let vote = replica.own_vote(cx.id);
        Server(Some(Member {
            replica,
            role: Role::Looking(Election::start(1, vote, false, cx)),
            elected: (0, vote),
        }))
    }

    /// Handles a message from a server or a client.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        let Some(member) = &mut self.0 else { return cx.host.note(Reason::Quarantined) };
        let outcome = match message {
            Message::Client(segment) => member.on_client_segment(from, segment, cx),
            _ if !cx.options.is_server(from) => Ok(()),
            Message::Quorum(segment) => member.on_quorum_segment(from, segment, cx),
            Message::Notification(theirs) => {
                member.on_notification(from, theirs, cx);
                Ok(())
            }
        };
        member.conclude(outcome, cx);
    }

    /// Handles an expired timer.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context<'_>) {
        let Some(member) = &mut self.0 else { return };
        let mut outcome = Ok(());
        match (&mut member.role, timer) {
            (Role::Looking(election), Timer::Tick) => election.on_tick(cx),
            (Role::Looking(_), Timer::Finalize) => member.end_election(cx),
            (Role::Following(follower), Timer::Tick) => follower.on_tick(cx),
            (Role::Following(follower), Timer::Timeout) => outcome = Err(follower.timeout_reason()),
            (Role::Leading(leader), Timer::Tick) => outcome = leader.on_tick(&mut member.replica, cx),
            _ => {}
        }
        member.conclude(outcome, cx);
    }

    /// Handles a finished fsync.
    pub fn on_synced(&mut self, sync: SyncId, cx: &mut Context<'_>) {
        let Some(member) = &mut self.0 else { return };
        let mut outcome = Ok(());
        while let Some(durable) = member.replica.store.release(sync).filter(|_| outcome.is_ok()) {
            outcome = match &mut member.role {
                Role::Leading(leader) => leader.on_durable(durable, &mut member.replica, cx),
                Role::Following(follower) => follower.on_durable(durable, &mut member.replica, cx),
                Role::Looking(_) => Ok(()),
            };
        }
        member.conclude(outcome, cx);
    }

    /// Its state, or `None` if it is quarantined.
    pub fn state(&self) -> Option<State> {
        self.0.as_ref().map(Member::state)
    }

    /// Its phase, or `None` if it is quarantined.
    pub fn phase(&self) -> Option<Phase> {
        self.0.as_ref().map(Member::phase)
    }

    /// Whether it leads, and a quorum has acknowledged NEWLEADER.
    pub fn is_established_leader(&self) -> bool {
        (self.state(), self.phase()) == (Some(State::Leading), Some(Phase::Broadcast))
    }

    /// Its election round, and the server that it votes for, follows or is.
    pub fn vote(&self) -> Option<(u64, Vote)> {
        self.0.as_ref().map(|member| match &member.role {
            Role::Looking(election) => (election.round, election.vote),
            _ => member.elected,
        })
    }

    /// If it leads, the followers that have acknowledged NEWLEADER.
    pub fn followers(&self) -> NodeSet {
        match self.0.as_ref().map(|member| &member.role) {
            Some(Role::Leading(leader)) => leader.synchronized().collect(),
            _ => NodeSet::default(),
        }
    }

    fn store(&self) -> Option<&Store> {
        self.0.as_ref().map(|member| &member.replica.store)
    }

    /// The last epoch that it promised to follow.
    pub fn accepted_epoch(&self) -> u32 {
        self.store().map_or(0, |store| store.accepted_epoch)
    }

    /// The epoch of the last leader whose history it adopted.
    pub fn current_epoch(&self) -> u32 {
        self.store().map_or(0, |store| store.current_epoch)
    }

    /// Its recent transactions, unless it is quarantined.
    pub fn log(&self) -> Option<&Log> {
        self.store().map(|store| &store.log)
    }

    /// The state after the transactions that it has delivered, unless it is quarantined.
    pub fn tree(&self) -> Option<&Tree> {
        self.store().map(|store| &store.tree)
    }

    /// The watches that its clients have set, by client.
    pub fn watches(&self) -> impl Iterator<Item = (NodeId, &Watch)> {
        self.0.iter().flat_map(|member| member.replica.clients.watches())
    }

    /// Its lane in a space-time diagram.
    pub fn lane(&self) -> Lane {
        let standing = match (self.state(), self.phase()) {
            (None, _) => Standing::Out,
            (Some(State::Leading), Some(Phase::Broadcast)) => Standing::Leader,
            (Some(State::Following), _) => Standing::Member,
            _ => Standing::Contender,
        };
        Lane { standing, era: self.current_epoch().into() }
    }
}
