//! The rules of the protocol, checked at the step that breaks them.
//!
//! A node's term, vote, role, log and commit index are read after each of its steps. They are not trusted: each change must
//! follow from the previous state and the input, and the state at a start must follow from the disk. The modules share one
//! [`Turn`] per step, which is why they are one [`NodeModel`].

mod compaction;
mod election_timer;
mod elections;
mod follower;
mod follower_reads;
mod forced_recovery;
mod history;
mod isolation;
mod leader;
mod lease_exclusion;
mod log_copy;
mod quarantine;
mod quorum;
mod read_quorum;
mod replies;
mod responses;
mod stability;
mod storage;
mod syncs;
mod timers;
mod turn;

use std::collections::BTreeMap;

use lamplight_check::evidence::Describe;
use lamplight_check::node_step::{NodeModel, NodeStep, PerNode, Stop, Under};
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{Input, NodeId};
use lamplight_sim::ClusterSetup;

use self::elections::Elections;
use self::follower::Follower;
use self::follower_reads::FollowerReads;
use self::history::History;
use self::leader::Leader;
use self::log_copy::LogCopy;
use self::quarantine::Quarantine;
use self::replies::Replies;
use self::responses::Responses;
use self::storage::Image;
use self::syncs::Syncs;
use self::turn::{State, Turn};
use crate::check::rule_names as rule;
use crate::protocol::{ClusterId, Operation, Record, Role, Server, Term};

/// A sentence that describes a broken rule, or nothing.
type Verdict = Result<(), String>;

pub(super) fn checkers(setup: &ClusterSetup<Server>) -> Vec<Box<dyn StepChecker<Server>>> {
    let history = History::new(setup.options.initial_configuration(setup.nodes));
    let shared = Shared {
        histories: BTreeMap::from([(ClusterId::ORIGINAL, history)]),
        nodes: (0..setup.nodes).map(|_| Node::default()).collect(),
    };
    vec![
        PerNode::<Server, Process>::sharing(setup, shared),
        Box::<election_timer::ElectionTimer>::default(),
        Box::<isolation::Isolation>::default(),
        Box::<lease_exclusion::LeaseExclusion>::default(),
        Box::<read_quorum::ReadQuorum>::default(),
        Box::<stability::Stability>::default(),
    ]
}

struct Shared {
    histories: BTreeMap<ClusterId, History>,
    nodes: Vec<Node>,
}

/// What is known of one node across its restarts.
#[derive(Default)]
struct Node {
    durable_term: Term,
    quarantine: Quarantine,
    follower_reads: FollowerReads,
}

/// What is known of one incarnation.
struct Process {
    state: State,
    log: LogCopy,
    /// When it last heard from a leader, on its own clock, which starts at 0.
    heard_us: u64,
    syncs: Syncs,
    written: Image,
    elections: Elections,
    follower: Follower,
    responses: Responses,
    leader: Option<Leader>,
}

impl NodeModel<Server> for Process {
    type Shared = Shared;
    const RULE: CheckedRule = rule::REPLICATION;
    const PROPERTY: Option<&'static str> = Some("responses to RPCs");
    const NAMES_NODE: bool = true;

    fn durable(shared: &mut Shared, node: NodeId, record: &Record<Store>) {
        if let (Some(node), Record::HardState { term, .. }) = (shared.nodes.get_mut(node.index()), record) {
            node.durable_term = *term;
        }
    }

    fn replaced(shared: &mut Shared, node: NodeId) {
        if let Some(node) = shared.nodes.get_mut(node.index()) {
            node.durable_term = 0;
        }
    }

    fn start(
        step: &mut NodeStep<'_, Server>,
        _: Option<Self>,
        shared: &mut Shared,
    ) -> Result<Option<Self>, Stop> {
        let node = step.node;
        let (written, recovery) = Image::recover(node, &step.host.disk.bytes());
        step.report(recovery.under(rule::STORAGE));
        if let Some(known) = shared.nodes.get_mut(step.id.index()) {
            known.follower_reads.restart();
        }
        let mut log = LogCopy::default();
        let pending = log.pending_configurations(node, 0);
        let state =
            State::of(node, &pending, shared.histories.get(&node.cluster()).ok_or_else(unknown_cluster)?);
        log.follow(node.log(), 0, pending);
        Ok(Some(Process {
            state,
            log,
            heard_us: 0,
            syncs: Syncs::default(),
            written,
            elections: Elections::default(),
            follower: Follower::default(),
            responses: Responses::default(),
            leader: None,
        }))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Server>, shared: &mut Shared) -> Result<(), Stop> {
        let Some(known) = shared.nodes.get_mut(step.id.index()) else { return Ok(()) };
        let (node, now_us) = (step.node, step.clock_us());
        let is_forced =
            step.input == Some(&Input::Operation(Operation::ForceNewCluster)) && !self.state.is_out;
        if let Some(old) = shared.histories.get(&self.state.cluster).filter(|_| is_forced) {
            shared.histories.insert(node.cluster(), old.recovered_by(node));
        }
        let history = shared.histories.get_mut(&node.cluster()).ok_or_else(unknown_cluster)?;
        let applied = history.extend(node, &self.log);
        let kept = self.log.common_prefix(node.log());
        let pending = self.log.pending_configurations(node, kept);
        self.syncs.receive(step.input, now_us);
        let turn = Turn {
            step,
            silent_us: now_us.saturating_sub(self.heard_us),
            is_stalled: self.syncs.is_stalled(now_us, step.options),
            is_rewriting: self.syncs.is_rewriting(),
            before: self.state,
            after: State::of(node, &pending, history),
            old_log: &self.log,
            history,
        };
        let synced = self.syncs.check(&turn);
        let mut replies = Replies::of(&turn);
        if is_forced {
            let verdicts = [
                forced_recovery::check(&turn).under(rule::OPERATOR_COMMANDS),
                self.written.check(&turn).and(synced).under(rule::STORAGE),
                replies.check_none_left(&turn).under(rule::CLIENTS),
                timers::check(&turn).under(rule::ELECTIONS),
            ];
            // All volatile state is reset, as in a restart.
            known.follower_reads.restart();
            self.state = turn.after;
            self.elections = Elections::default();
            self.follower = Follower::default();
            self.responses = Responses::default();
            self.leader = None;
            self.log.follow(node.log(), kept, pending);
            step.report(verdicts.into_iter().collect::<Result<(), Stop>>());
            return Ok(());
        }
        if turn.is_elected() {
            self.leader = Some(Leader::elected(&turn));
        }
        let (owed, followed) = self.follower.check(&turn);
        // Every part sees every step, because a run may continue after a finding.
        let verdicts = [
            applied.under(rule::CLIENTS),
            self.elections.check(&turn, &self.syncs).under(rule::ELECTIONS),
            followed.under(rule::REPLICATION),
            turn.check_configuration().under(rule::OPERATOR_COMMANDS),
            known.quarantine.check(&turn).under(rule::OPERATOR_COMMANDS),
            self.written.check(&turn).under(rule::STORAGE),
            synced.under(rule::STORAGE),
            storage::check_responses(&turn, known.durable_term).under(rule::STORAGE),
            self.responses.check(&turn, owed, &self.syncs).under(rule::REPLICATION),
            match &mut self.leader {
                Some(leader) => leader.check(&turn, &mut replies),
                None => leader::check_other_role(&turn, &mut replies),
            },
            known.follower_reads.check(&turn, &mut replies).under(rule::READS),
            replies.check_none_left(&turn).under(rule::CLIENTS),
            timers::check(&turn).under(rule::ELECTIONS),
        ];
        if turn.leader_heard().is_some() {
            self.heard_us = now_us;
        }
        self.state = turn.after;
        self.leader.take_if(|_| node.role() != Role::Leader);
        self.log.follow(node.log(), kept, pending);
        step.report(verdicts.into_iter().collect::<Result<(), Stop>>());
        if self.responses.has_forgotten() {
            step.report(Err(Stop::Undecided(
                "a slow disk held back more responses than the checker remembers",
            )));
        }
        Ok(())
    }
}

fn unknown_cluster() -> Stop {
    Stop::Undecided("a node is in a cluster whose forced recovery was not seen")
}

/// Whether the input reports a finished sync.
fn is_sync(input: Option<&Input<Server>>) -> bool {
    matches!(input, Some(Input::Synced(_)))
}

impl Describe for Server {}
