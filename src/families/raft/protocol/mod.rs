//! Raft, as one would ship it.
//!
//! Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)", 2014, is
//! "Raft" in these comments; Ongaro, "Consensus: Bridging Theory and Practice", 2014, is "the thesis".
//!
//! A [`Group`] is one member of a Raft group, over any deterministic [`StateMachine`] and any set of members. It has no I/O
//! of its own: a host feeds it [`Input`]s and carries out what it asks for through the [`Host`] trait. [`Embedded`] is the
//! host for a group inside another [`Participant`](lamplight_protocol::Participant), and [`Server`] is a
//! group over the key-value store.
//!
//! A member has a durable part (term, vote, log, snapshot), a state machine made of the
//! applied entries, and a role. [`Group::step`] takes one input to its rule:
//!
//! * [`election`](self): PreVote, RequestVote and their answers; CheckQuorum.
//! * replication: the leader's side in `replication`, the follower's in `append`; what a leader knows of
//!   each follower in [`progress`]; the rule that commits in `commit`.
//! * `disk`: what must not be said before the disk has finished.
//! * `client`, `read_index`, `lease`, `follower_read`: commands and linearizable reads.
//! * `reconfiguration`: learners, joint consensus and single-server changes.
//! * `forced_recovery`: a new cluster from one survivor, after the majority is gone.
//! * `snapshot`: compaction, and snapshots for followers that are too far behind.
//! * `transfer`: handing leadership over. [`readmission`]: coming back after a lost disk.
//! * `monitor`: the properties that the paper proves, checked while it runs.

mod append;
mod client;
mod commands;
mod commit;
mod configuration;
mod disk;
mod election;
mod follower_read;
mod forced_recovery;
pub mod group;
mod host;
mod lease;
pub mod log;
mod machine;
pub mod message;
pub mod monitor;
mod options;
mod payload;
pub mod progress;
mod quorum;
mod read_index;
pub mod readmission;
mod reason;
mod reconfiguration;
mod replication;
mod server;
mod snapshot;
mod state;
pub mod storage;
mod transfer;
mod watched;

pub use configuration::{Configuration, Tally};
pub use forced_recovery::ClusterId;
pub use host::{Answer, Embedded, Event, Host, Input, Operation};
pub use log::{Entry, Index, Log, Term};
pub use machine::{Machine, Snapshot, StateMachine};
pub use message::{MESSAGE_KINDS, Message, Timer, Unavailable};
pub use monitor::{RaftMonitor, Violation};
pub use options::{BreakRules, Options, ReadPolicy, Rule};
pub use payload::Payload;
pub use quorum::majority;
pub use readmission::Membership;
pub use reason::{ChangeStep, DiskLoss, Reason, Refusal, VoteFlaw};
pub use server::Server;
pub use state::Role;
pub use storage::Record;

use std::collections::VecDeque;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{ClientId, NodeId, RequestId, Setup, Surroundings};

use client::Request;
use disk::Disk;
use follower_read::FollowerRead;
use host::Emitter;
use log::INDEX_MAX;
use reconfiguration::{Configurations, Indexed};
use state::RoleState;
use storage::Persistent;

/// One member of a Raft group that replicates the state machine `M`.
#[derive(Clone, PartialEq, Debug)]
pub struct Group<M: StateMachine> {
    id: NodeId,

    // Durable, or on the way to the disk (Raft Figure 2, "Persistent state on all servers").
    cluster: ClusterId,
    term: Term,
    voted_for: Option<NodeId>,
    log: Log<M>,
    snapshot: Snapshot<M>,
    configurations: Configurations,
    disk: Disk,

    // Volatile on all servers.
    machine: Machine<M>,
    commit: Index,
    applied: Index,
    role: RoleState<M::Query>,
    leader: Option<NodeId>,
    leader_heard_at_us: u64,
    /// How often it has stood for election since it has heard from a leader.
    elections: u32,
    election_timeout_us: u64,
    membership: Membership,
    incoming_snapshot: Option<snapshot::Incoming>,
    follower_reads: VecDeque<FollowerRead<M::Query>>,
}

/// What a rule needs besides the node's own state.
struct Context<'a, 's, 'r, M: StateMachine> {
    nodes: u16,
    options: &'a Options,
    surroundings: &'s mut Surroundings<'r>,
    effects: Emitter<'s, M>,
}

impl<'a, 's, 'r, M: StateMachine> Context<'a, 's, 'r, M> {
    fn new(
        setup: &Setup<'a, Options>,
        cluster: ClusterId,
        surroundings: &'s mut Surroundings<'r>,
        host: &'s mut dyn Host<M>,
    ) -> Self {
        Context {
            nodes: setup.nodes,
            options: setup.options,
            surroundings,
            effects: Emitter { host, cluster },
        }
    }

    /// Whether this rule is broken. Asked last, where keeping it makes a difference.
    fn breaks(&mut self, rule: Rule) -> bool {
        self.effects.host.reached(rule);
        self.options.break_rules.breaks(rule)
    }
}

impl<M: StateMachine> Group<M> {
    /// The records to write to a member's empty disk before its very first start. A member that later finds its disk
    /// empty is quarantined.
    pub fn initial_records(setup: Setup<'_, Options>) -> Vec<Record<M>> {
        Persistent::initial(setup.id, &setup.options.initial_logs).records(setup.id, None)
    }

    /// Starts a member from its write-ahead log. `setup.nodes` bounds the node IDs that can ever be members.
    pub fn open(
        setup: Setup<'_, Options>,
        disk: Recovered<Record<M>>,
        surroundings: &mut Surroundings<'_>,
        host: &mut dyn Host<M>,
    ) -> Self {
        let mut cx = Context::new(&setup, ClusterId::ORIGINAL, surroundings, host);
        let cluster = disk.records.iter().rev().find_map(Record::cluster).unwrap_or_default();
        let tail = disk.tail;
        let has_fixed_voters =
            !setup.options.chooses_members() && !disk.records.iter().any(Record::is_configuration);
        match storage::recover(setup.id, disk) {
            Ok((found, configuration)) => {
                cx.effects.cluster = cluster;
                let mut raft = Self::with(setup.id, found, configuration, Membership::Member, &cx);
                cx.effects.note(Reason::Started { term: raft.term, last_index: raft.log.last_index() });
                if cx.breaks(Rule::TrustPageCache) {
                    raft.disk = Disk::holding(raft.log.last_index());
                }
                if let Tail::Torn { at } = tail {
                    // Whoever opened the log for appending has cut it off there.
                    cx.effects.note(Reason::TornTailCut { at: at as u64 });
                }
                if !raft.may_campaign() {
                    cx.effects.note(Reason::NotAVoter);
                }
                raft.reset_election_timer(Reason::WaitsForLeader { term: raft.term }, &mut cx);
                raft.finish(&mut cx);
                raft
            }
            Err(_) if cx.breaks(Rule::TrustLostDisk) => Self::as_if_new(setup.id, &mut cx),
            Err(loss) => Self::kept_out(setup.id, loss, tail, has_fixed_voters, &mut cx),
        }
    }

    /// Handles one input.
    pub fn step(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<M>,
        surroundings: &mut Surroundings<'_>,
        host: &mut dyn Host<M>,
    ) {
        let cx = &mut Context::new(&setup, self.cluster, surroundings, host);
        self.disk.look_at_the_clock(matches!(input, Input::Synced(_)), cx.surroundings.now_us);
        let could_campaign = self.may_campaign();
        match input {
            Input::Message { from, message } => self.on_message(from, message, cx),
            Input::Timer(timer) => self.on_timer(timer, cx),
            Input::Propose { client, request, command } => {
                self.on_requests(Some((client, request, Request::Write(command))), cx)
            }
            Input::ProposeOwn(command) => self.on_own_command(command, cx),
            Input::Read { client, request, query } => {
                self.on_requests(Some((client, request, Request::Read(query))), cx)
            }
            Input::Synced(sync) => self.on_synced(sync, cx),
            Input::Operation(Operation::TransferLeadership { to }) => self.on_transfer_asked(to, cx),
            Input::Operation(Operation::Readmit) => self.on_readmission_allowed(cx),
            Input::Operation(Operation::ForceNewCluster) => self.force_new_cluster(cx),
            Input::Operation(change) => self.on_change_asked(&change, cx),
        }
        self.end_step(could_campaign, cx);
    }

    /// Handles several [`Input::Propose`] as one step. Their entries share one sync, and travel to each follower in as
    /// few messages as `entries_per_message_max` allows (thesis §10.2). Use it when several requests are waiting.
    pub fn propose_all(
        &mut self,
        setup: Setup<'_, Options>,
        proposals: impl IntoIterator<Item = (ClientId, RequestId, M::Command)>,
        surroundings: &mut Surroundings<'_>,
        host: &mut dyn Host<M>,
    ) {
        let cx = &mut Context::new(&setup, self.cluster, surroundings, host);
        self.disk.look_at_the_clock(false, cx.surroundings.now_us);
        let could_campaign = self.may_campaign();
        let writes = proposals
            .into_iter()
            .map(|(client, request, command)| (client, request, Request::Write(command)));
        self.on_requests(writes, cx);
        self.end_step(could_campaign, cx);
    }

    fn end_step(&mut self, could_campaign: bool, cx: &mut Context<M>) {
        self.follow_configuration(could_campaign, cx);
        if !self.follower_reads.is_empty() {
            self.serve_follower_reads(cx);
        }
        self.finish(cx);
    }

    fn with(
        id: NodeId,
        found: Persistent<M>,
        configuration: Option<Indexed>,
        membership: Membership,
        cx: &Context<M>,
    ) -> Self {
        let configuration = configuration.unwrap_or_else(|| (0, cx.options.initial_configuration(cx.nodes)));
        let covered = found.snapshot.last_included_index;
        Group {
            id,
            cluster: cx.effects.cluster,
            configurations: Configurations::read(id, configuration, &found.log, covered),
            term: found.term,
            voted_for: found.voted_for,
            disk: match membership {
                Membership::Member => Disk::just_read(),
                Membership::Out(_) => Disk::empty(),
            },
            log: found.log,
            machine: found.snapshot.machine.clone(),
            snapshot: found.snapshot,
            commit: covered,
            applied: covered,
            role: RoleState::Follower,
            leader: None,
            leader_heard_at_us: cx.surroundings.now_us,
            elections: 0,
            election_timeout_us: 0,
            membership,
            incoming_snapshot: None,
            follower_reads: VecDeque::new(),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message<M>, cx: &mut Context<M>) {
        if from == self.id || from.0 >= cx.nodes {
            return;
        }
        let (cluster, message) = match message {
            Message::InCluster { cluster, message } => (cluster, *message),
            message => (ClusterId::ORIGINAL, message),
        };
        if message.is_impossible() {
            cx.effects.note(Reason::ImpossibleMessage { from, term: message.term() });
            return;
        }
        if cluster != self.cluster && !self.admits_other_cluster(from, cluster, &message, cx) {
            return;
        }
        if self.is_out() && !message.is_for_a_node_that_is_out() && !cx.breaks(Rule::VoteWhileOut) {
            cx.effects.note(Reason::KeptOutOfElections { from, term: message.term() });
            return;
        }
        if self.is_from_removed_server(from, &message) {
            cx.effects.note(Reason::LateAnswer { from, term: message.term() });
            return;
        }
        match message {
            Message::PreVote { term, last_log_index, last_log_term } => {
                self.on_pre_vote(from, term, last_log_index, last_log_term, cx);
            }
            Message::PreVoteResponse { term, vote_granted } => {
                self.on_pre_vote_response(from, term, vote_granted, cx);
            }
            Message::RequestVote { term, last_log_index, last_log_term, leadership_transfer } => {
                let asked = election::Ballot { term, last_log_index, last_log_term, leadership_transfer };
                self.on_request_vote(from, asked, cx);
            }
            Message::RequestVoteResponse { term, vote_granted } => {
                self.on_request_vote_response(from, term, vote_granted, cx);
            }
            Message::AppendEntries(append) => self.on_append_entries(from, append, cx),
            Message::AppendEntriesResponse { term, round, result, counts } => {
                self.on_append_entries_response(from, term, round, result, counts, cx);
            }
            Message::InstallSnapshot(install) => self.on_install_snapshot(from, install, cx),
            Message::InstallSnapshotResponse {
                term,
                last_included_index,
                offset_bytes,
                bytes_received,
                installed,
                counts,
            } => {
                let answer = snapshot::Receipt {
                    term,
                    last_included_index,
                    offset_bytes,
                    bytes_received,
                    installed,
                    counts,
                };
                self.on_install_snapshot_response(from, answer, cx);
            }
            Message::TimeoutNow { term } => self.on_timeout_now(from, term, cx),
            Message::Readmit { term, incarnation } => self.on_readmit(from, term, incarnation, cx),
            Message::ReadIndex { read, .. } => self.on_read_index(from, read, cx),
            Message::ReadIndexResponse { term, read, read_index } => {
                self.on_read_index_response((from, term), read, read_index, cx);
            }
            // `is_impossible` has refused a second envelope.
            Message::InCluster { .. } => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<M>) {
        match timer {
            Timer::Election => self.on_election_timeout(cx),
            Timer::Heartbeat => self.on_heartbeat_due(cx),
            Timer::CheckQuorum => self.on_check_quorum(cx),
            Timer::Transfer => self.on_transfer_timeout(cx),
            Timer::Readmit => self.on_readmission_retry(cx),
        }
    }
}

impl<M: StateMachine> Message<M> {
    /// Whether a node that is kept out may act on it: all but elections, in which it must not take part.
    fn is_for_a_node_that_is_out(&self) -> bool {
        matches!(self, Message::AppendEntries(_) | Message::InstallSnapshot(_))
    }

    /// Whether it names an index that no log can reach, or a second cluster. No node sends such a message.
    fn is_impossible(&self) -> bool {
        match self {
            Message::AppendEntries(append) => {
                append.previous_log_index > INDEX_MAX || append.entries.len() > INDEX_MAX
            }
            Message::InstallSnapshot(install) => install.last_included_index > INDEX_MAX,
            Message::InCluster { .. } => true,
            _ => false,
        }
    }
}
