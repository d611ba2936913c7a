//! The rules of the protocol, checked at the step that breaks them.
//!
//! A node's term, vote, role, log and commit index are read after each of its steps. They are not trusted: each change must
//! follow from the previous state and the input, and the state at a start must follow from the disk. The modules share one
//! [`Turn`] per step, which is why they are one [`StepChecker`].

mod compaction;
mod elections;
mod follower;
mod follower_reads;
mod history;
mod leader;
mod lease_exclusion;
mod log_copy;
mod quarantine;
mod quorum;
mod replies;
mod responses;
mod stability;
mod storage;
mod syncs;
mod timers;
mod turn;
mod words;

use lamplight_check::Replacement;
use lamplight_check::audit::Audit;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{Input, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Intervention, Step};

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
use crate::group::{Record, RecordOf, Role, Server, Term};

/// A sentence that describes a broken rule, or nothing.
type Verdict = Result<(), String>;

const RESPONSES: &str = "responses to RPCs";

pub(super) fn checkers(setup: &ClusterSetup<Server>) -> Vec<Box<dyn StepChecker<Server>>> {
    let rules = Rules {
        history: History::new(setup.options.initial_configuration(setup.nodes)),
        nodes: (0..setup.nodes).map(|_| Node::default()).collect(),
        has_forgotten_requests: false,
    };
    vec![
        Box::new(rules),
        Box::<lease_exclusion::LeaseExclusion>::default(),
        Box::<stability::Stability>::default(),
    ]
}

struct Rules {
    history: History,
    nodes: Vec<Node>,
    has_forgotten_requests: bool,
}

/// What is known of one node across its restarts.
#[derive(Default)]
struct Node {
    durable_term: Term,
    quarantine: Quarantine,
    follower_reads: FollowerReads,
    process: Option<Process>,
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

impl StepChecker<Server> for Rules {
    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record<Store>) {
        if let (Some(node), RecordOf::HardState { term, .. }) = (self.nodes.get_mut(node.index()), record) {
            node.durable_term = *term;
        }
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        if let Some(node) = self.nodes.get_mut(node.index()) {
            node.durable_term = 0;
        }
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        let id = step.party?.node()?;
        let input = match step.happening {
            Happening::Input { input, .. } => Some(input.as_ref()?),
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => None,
            _ => return None,
        };
        let (node, host, known) = (cluster.node(id)?, cluster.host(id)?, self.nodes.get_mut(id.index())?);
        let mut recovery = Ok(());
        if input.is_none() {
            let written;
            (written, recovery) = Image::recover(node, &host.disk.bytes());
            known.follower_reads.restart();
            known.process = Some(Process::start(node, written, &self.history));
        }
        let process = known.process.as_mut()?;
        let now_us = host.process_us(step.time_us);
        let applied = self.history.extend(node, &process.log);
        let kept = process.log.common_prefix(node.log());
        let pending = process.log.pending_configurations(node, kept);
        process.syncs.receive(input, now_us);
        let turn = Turn {
            id,
            nodes: cluster.setup().nodes,
            options: &cluster.setup().options,
            now_us,
            silent_us: now_us.saturating_sub(process.heard_us),
            is_stalled: process.syncs.is_stalled(now_us, &cluster.setup().options),
            is_rewriting: process.syncs.is_rewriting(),
            input,
            effects: step.effects,
            node,
            before: process.state,
            after: State::of(node, &pending, &self.history),
            old_log: &process.log,
            history: &self.history,
        };
        let synced = process.syncs.check(&turn);
        let mut replies = Replies::of(&turn);
        if turn.is_elected() {
            process.leader = Some(Leader::elected(&turn));
        }
        let (owed, followed) = process.follower.check(&turn);
        // Every part sees every step, because a run may continue after a finding.
        let verdicts = [
            recovery,
            applied,
            process.elections.check(&turn, &process.syncs),
            followed,
            turn.check_configuration(),
            known.quarantine.check(&turn),
            process.written.check(&turn),
            synced,
            storage::check_responses(&turn, known.durable_term),
            process.responses.check(&turn, owed, &process.syncs),
            match &mut process.leader {
                Some(leader) => leader.check(&turn, &mut replies),
                None => leader::check_other_role(&turn, &mut replies),
            },
            known.follower_reads.check(&turn, &mut replies),
            replies.check_none_left(&turn),
            timers::check(&turn, host),
        ];
        self.has_forgotten_requests |= process.responses.has_forgotten();
        if turn.leader_heard().is_some() {
            process.heard_us = now_us;
        }
        process.state = turn.after;
        process.leader.take_if(|_| node.role() != Role::Leader);
        process.log.follow(node.log(), kept, pending);
        verdicts.into_iter().find_map(Result::err)
    }

    fn audit(&self, audit: &mut Audit) {
        match self.has_forgotten_requests {
            true => {
                audit.paused(RESPONSES, "a slow disk held back more responses than the checker remembers")
            }
            false => audit.checked(RESPONSES),
        }
    }
}

impl Process {
    fn start(node: &Server, written: Image, history: &History) -> Process {
        let mut log = LogCopy::default();
        let pending = log.pending_configurations(node, 0);
        let state = State::of(node, &pending, history);
        log.follow(node.log(), 0, pending);
        Process {
            state,
            log,
            heard_us: 0,
            syncs: Syncs::default(),
            written,
            elections: Elections::default(),
            follower: Follower::default(),
            responses: Responses::default(),
            leader: None,
        }
    }
}

/// Whether the input reports a finished sync.
fn is_sync(input: Option<&Input<Server>>) -> bool {
    matches!(input, Some(Input::Synced(_)))
}
