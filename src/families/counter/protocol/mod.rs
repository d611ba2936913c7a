//! A grow-only counter (G-Counter).
//!
//! Each node keeps a vector with one count per node, and increments only its own. Nodes gossip their vectors and merge
//! them by element-wise maximum. The value of the counter is the sum.

mod monitor;
mod types;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{
    AfterSync, ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, OptionError, Participant,
    Problem, RequestId, RuleName, Setup, Standing, Surroundings, SyncId, Watched,
};
pub use monitor::{Durability, LostIncrement};
pub use types::{BreakRules, Command, Gossip, GossipTimer, Options, OwnCount, Reason, Reply, Rule};
use types::{GOSSIP_US_MAX, GOSSIP_US_MIN};

/// The most increments that can wait for the disk.
const WAITING_MAX: usize = 64;
/// The log is compacted after this many increments.
const COMPACT_EVERY: u64 = 256;

/// One replica.
#[derive(Clone, PartialEq, Debug)]
pub struct Counter {
    /// The durable count of each node, as far as this one knows.
    counts: Vec<u64>,
    /// Its own count, including unsynced increments. `None` after a disk loss: counting from zero would reuse counts
    /// that other nodes have seen, and their merge would drop the new increments.
    own: Option<u64>,
    /// Who waits for which count to become durable.
    waiting: AfterSync<(ClientId, RequestId, u64)>,
}

impl Counter {
    /// The value of the counter at this node.
    pub fn sum(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// How many increments this node has accepted, or `None` if it is read-only.
    pub fn own(&self) -> Option<u64> {
        self.own
    }

    fn add(
        &mut self,
        setup: Setup<'_, Options>,
        client: ClientId,
        request: RequestId,
        effects: &mut Effects<Self>,
    ) {
        let Some(own) = self.own.map(|own| own + 1) else {
            return effects.reply(client, request, Reply::Unavailable, Reason::ReadOnly);
        };
        if self.waiting.len() >= WAITING_MAX {
            return effects.reply(client, request, Reply::Unavailable, Reason::Overloaded);
        }
        self.own = Some(own);
        if own.is_multiple_of(COMPACT_EVERY) {
            effects.rewrite(vec![OwnCount(own)], Reason::Writes(own));
        } else {
            effects.append(OwnCount(own), Reason::Writes(own));
        }
        effects.sync(SyncId(own), Reason::Writes(own));
        effects.reached(Rule::AcknowledgeBeforeSync);
        if setup.options.break_rules.acknowledge_before_sync {
            effects.reply(client, request, Reply::Added(setup.id, own), Reason::Writes(own));
        } else {
            self.waiting.hold(SyncId(own), (client, request, own));
        }
    }
}

impl Participant for Counter {
    type Options = Options;
    type Message = Gossip;
    type Timer = GossipTimer;
    type Record = OwnCount;
    type Command = Command;
    type Answer = Reply;
    type Operation = ();
    type Reason = Reason;
    type Monitor = Durability;

    const NAME: &'static str = "counter";
    const MESSAGE_KINDS: &'static [&'static str] = &["Gossip"];
    const TIMERS: &'static [&'static str] = &["gossip"];
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        let range = Problem::of_range(options.gossip_us, GOSSIP_US_MIN, GOSSIP_US_MAX);
        let mut invalid = Vec::from_iter(range.map(|problem| OptionError::new("gossip_us", problem)));
        if nodes < 2 {
            let problem =
                Problem::custom("must be at least 2: gossip needs a peer", "至少为 2：gossip 需要另一个节点");
            invalid.push(OptionError::new("nodes", problem));
        }
        invalid
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(_: Setup<'_, Options>) -> Vec<OwnCount> {
        vec![OwnCount(0)]
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<OwnCount>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let is_intact = !matches!(disk.tail, Tail::Damaged { .. });
        let own = disk.records.iter().map(|record| record.0).max().filter(|_| is_intact);
        let why = own.map_or(Reason::ReadOnly, Reason::Starts);
        effects.set_timer(GossipTimer, setup.options.gossip_us, why);
        if let Some(own) = own {
            // The previous process may have been killed before its sync, so what was read may not be durable.
            effects.sync(SyncId(own), why);
        }
        Counter { counts: vec![0; usize::from(setup.nodes)], own, waiting: AfterSync::default() }
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        match input {
            Input::Request { client, request, command: Command::Add } => {
                self.add(setup, client, request, effects)
            }
            Input::Request { client, request, command: Command::Read } => {
                effects.reply(client, request, Reply::Sum(self.sum()), Reason::Reads(self.sum()));
            }
            Input::Synced(sync @ SyncId(durable)) => {
                if let Some(count) = self.counts.get_mut(setup.id.index()) {
                    *count = durable.max(*count);
                }
                while let Some((client, request, own)) = self.waiting.release(sync) {
                    effects.reply(client, request, Reply::Added(setup.id, own), Reason::Durable(own));
                }
            }
            Input::Timer(GossipTimer) => {
                for peer in (0..setup.nodes).map(NodeId).filter(|peer| *peer != setup.id) {
                    effects.send(peer, Gossip(self.counts.clone()), Reason::Gossips);
                }
                effects.set_timer(GossipTimer, setup.options.gossip_us, Reason::Gossips);
            }
            Input::Message { from, message: Gossip(theirs) } => {
                for (ours, theirs) in self.counts.iter_mut().zip(theirs) {
                    *ours = theirs.max(*ours);
                }
                effects.note(Reason::Merges(from, self.sum()));
            }
            Input::Operation(()) => {}
        }
    }

    fn message_kind(_: &Gossip) -> u8 {
        0
    }

    fn timer_index(_: GossipTimer) -> u8 {
        0
    }

    fn disposition(reply: &Reply) -> Disposition {
        match reply {
            Reply::Unavailable => Disposition::Retry,
            Reply::Added(..) | Reply::Sum(_) => Disposition::Done,
        }
    }
}

impl Commands for Counter {
    fn random_command(_: ClientId, _: u16, _: u16, random: &mut dyn rand::Rng) -> Command {
        if random.next_u32().is_multiple_of(4) { Command::Read } else { Command::Add }
    }
}

impl Watched for Counter {
    fn lane(&self) -> Lane {
        Lane { standing: if self.own.is_some() { Standing::Member } else { Standing::Out }, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(why, Reason::Durable(_) | Reason::ReadOnly)
    }
}
