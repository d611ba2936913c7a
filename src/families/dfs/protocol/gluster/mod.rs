//! GlusterFS: a hash of the file name selects a replica set, and each mount replicates its own writes to that set's bricks.
//!
//! No server decides which copy is current. Each brick keeps a changelog that blames the bricks that missed a write.

mod brick;
pub(crate) mod changelog;
mod clients;
mod hash;
pub(crate) mod message;
pub(crate) mod monitor;
mod options;
pub(crate) mod transaction;

use std::ops::Range;

use brick::Brick;
pub use changelog::{Content, FileCopy};
use clients::{Healer, Mount};
pub use hash::placement_hash;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, Watched,
};
pub use message::{Answer, Command, Error, Fop, Message, Operation, Reason, Record, Timer};
pub use monitor::{GlusterMonitor, Violation};
pub use options::{BreakRules, Options, Rule};

use super::Word;

/// One node: a mount, the self-heal daemon or a brick.
#[derive(Clone, PartialEq, Debug)]
pub struct Gluster(pub(crate) Role);

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Role {
    Mount(Mount),
    Healer(Healer),
    Brick(Brick),
    /// A brick whose disk is lost or damaged.
    Lost,
}

/// What a role needs to handle one input.
type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Gluster>;

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

impl Gluster {
    /// A brick's files, by name. Other nodes have none.
    pub fn files(&self) -> impl Iterator<Item = (Word, FileCopy)> {
        let brick = if let Role::Brick(brick) = &self.0 { Some(brick) } else { None };
        brick.into_iter().flat_map(|brick| brick.files.iter().map(|(name, copy)| (*name, *copy)))
    }

    /// The messages that wait for a sync, without the first `skipped`.
    #[cfg(feature = "check")]
    pub(crate) fn held(&self, skipped: usize) -> Vec<(NodeId, Message)> {
        if let Role::Brick(brick) = &self.0 { brick.journal.held(skipped) } else { Vec::new() }
    }

    /// A working brick's copy of a file, which is empty if it has none.
    pub(crate) fn copy(&self, file: Word) -> Option<FileCopy> {
        let Role::Brick(brick) = &self.0 else { return None };
        Some(brick.files.get(&file).copied().unwrap_or_default())
    }
}

impl Participant for Gluster {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = GlusterMonitor;

    const NAME: &'static str = "gluster";
    const MESSAGE_KINDS: &'static [&'static str] = message::KINDS;
    const TIMERS: &'static [&'static str] = &["retry", "backoff", "crawl"];
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.errors(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Record> {
        Vec::from_iter((setup.id > setup.options.healer()).then_some(Record::VolumeId))
    }

    fn start(
        setup @ Setup { id, options, .. }: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        Gluster(match id.cmp(&options.healer()) {
            std::cmp::Ordering::Less => Role::Mount(Mount::start(cx)),
            std::cmp::Ordering::Equal => Role::Healer(Healer::start(cx)),
            std::cmp::Ordering::Greater => Brick::start(disk, cx).map_or(Role::Lost, Role::Brick),
        })
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(&setup, surroundings, effects, ());
        let fallback =
            if matches!(input, Input::Operation(_)) { Reason::NotApplicable } else { Reason::Ignores };
        match (&mut self.0, input) {
            (Role::Mount(mount), input) => mount.handle(input, cx),
            (_, Input::Request { client, request, .. }) => {
                cx.effects.reply(client, request, Answer::Unavailable, Reason::NotApplicable);
            }
            (Role::Healer(healer), input) => healer.handle(input, cx),
            (Role::Brick(brick), input) => brick.handle(input, cx),
            (Role::Lost, _) => cx.effects.note(Reason::DiskLost),
        }
        if cx.effects.as_slice().is_empty() {
            cx.effects.note(fallback);
        }
    }

    fn message_kind(message: &Message) -> u8 {
        match message {
            Message::Fop(_, fop) => fop.kind(),
            Message::Reply(..) => 7,
            Message::Crawl => 8,
            Message::Index(_) => 9,
        }
    }

    fn timer_index(timer: Timer) -> u8 {
        timer as u8
    }

    fn disposition(answer: &Answer) -> Disposition {
        if *answer == Answer::Unavailable { Disposition::Retry } else { Disposition::Done }
    }
}

impl Commands for Gluster {
    fn random_command(_: ClientId, _: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        let file = Word::random_name(keys, random);
        if random.next_u32().is_multiple_of(2) {
            Command::Read { file }
        } else {
            Command::Write { file, text: Word::random_text(3, random) }
        }
    }

    fn client_targets(_: u16, options: &Options) -> Range<u16> {
        0..options.mounts
    }

    fn node_of_operation(Operation::Resolve { node }: &mut Operation) -> Option<&mut NodeId> {
        Some(node)
    }
}

impl Watched for Gluster {
    fn lane(&self) -> Lane {
        Lane { standing: if self.0 == Role::Lost { Standing::Out } else { Standing::Member }, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        matches!(
            why,
            R::Written { .. } | R::Returns(..) | R::Fails(..) | R::Heals { .. } | R::Healed(_) | R::DiskLost
        )
    }
}
