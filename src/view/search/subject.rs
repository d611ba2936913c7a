//! A protocol and its runs, with the protocol's types erased.

use std::any::Any;
use std::pin::Pin;
use std::rc::Rc;

use serde_json::Value;

use crate::check::FaultModel;
pub(crate) use crate::check::liveness::Liveness;
use crate::check::rule::CheckedRule;
use crate::lang::{Lang, Language};
use crate::meter::Meter;
use crate::protocol::{ClientId, NodeId, RuleName, RuleSet};
use crate::scene::condition::Vocabulary;
use crate::scene::names::{MachineName, Names, Naming, RunNames};
use crate::scene::{Condition, Prompt};
use crate::sim::network::Network;
use crate::sim::random::Stream;
use crate::sim::{
    Address, Chaos, ClientOptions, DiskOptions, Doer, EventId, Intervention, LinkOptions, Scripted, Workload,
};

/// The field of every protocol's options that lists its broken rules.
pub(crate) const BREAK_RULES: &str = "break_rules";

/// A trace keeps this many of its clients' commands. A reader would not follow more.
pub(crate) const COMMANDS_MAX: usize = 40;

/// A command, an operation or an input, which only the adapter can read.
pub(crate) type Payload = Rc<dyn Any>;
pub(crate) type Act = Intervention<Payload, Payload>;

/// A text in both languages.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Text([String; 2]);

impl Text {
    pub(crate) fn of(say: &dyn Fn(Lang) -> String) -> Text {
        Text(Lang::ALL.map(say))
    }

    pub(crate) fn get(&self, lang: Lang) -> &str {
        let Text([english, chinese]) = self;
        if lang.language == Language::En { english } else { chinese }
    }
}

/// A [`crate::sim::ClusterSetup`] with its options as JSON.
#[derive(Clone)]
pub(crate) struct Setup {
    pub nodes: u16,
    pub clients: u16,
    pub options: Rc<Value>,
    pub network: LinkOptions,
    pub disk: DiskOptions,
    pub client: ClientOptions,
    pub workload: Option<Workload>,
    pub chaos: Option<Chaos>,
    pub script: Vec<Scripted<Act>>,
    /// The reader's names for the machines. Only the run that is reported has any.
    pub given: Vec<MachineName>,
}

impl Setup {
    /// Those of the protocol's `rules` that the options break.
    pub(crate) fn broken(&self, rules: &[RuleName]) -> RuleSet {
        let mut broken = RuleSet::default();
        let is_broken =
            |rule: &&RuleName| self.options.get(BREAK_RULES).and_then(|all| all.get(rule.name)).is_some();
        rules.iter().filter(is_broken).for_each(|rule| broken.insert(rule.index));
        broken
    }
}

/// An exact run.
#[derive(Clone)]
pub(crate) struct Run {
    pub setup: Setup,
    pub seed: u64,
    /// By the number of steps before each.
    pub interventions: Vec<(u32, Act)>,
    pub steps: u32,
}

/// What a protocol must survive with one setup.
pub(crate) struct Contract {
    pub faults: FaultModel,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Invariant,
    Durability,
    History,
    Liveness(Liveness),
    Condition,
}

/// A violated property, or a condition that holds.
#[derive(Clone)]
pub(crate) struct Finding {
    pub kind: Kind,
    /// For [`Kind::Durability`].
    pub rule: Option<CheckedRule>,
    /// The name and sentence of an invariant violation.
    pub invariant: Option<(Text, Text)>,
    /// What a checker other than the monitor found, in English.
    pub evidence: Option<String>,
    /// Whether a client sees something wrong. A missed deadline is not counted: it is searched for separately.
    pub is_harm: bool,
    /// Whether it is about an invariant that the setup does not guarantee under all faults.
    pub is_conditional: bool,
}

impl Finding {
    pub(crate) fn of(kind: Kind, evidence: Option<String>) -> Finding {
        Finding {
            kind,
            rule: None,
            invariant: None,
            evidence,
            is_harm: kind == Kind::History,
            is_conditional: false,
        }
    }

    /// Whether both are about the same property.
    pub(crate) fn is_like(&self, other: &Finding) -> bool {
        let names = self.invariant.as_ref().zip(other.invariant.as_ref());
        self.kind == other.kind
            && self.rule == other.rule
            && names.is_none_or(|((one, _), (other, _))| one == other)
    }
}

/// What ends a simulation.
#[derive(Clone, Copy)]
pub(crate) enum Watching<'a> {
    Invariants,
    /// Invariants, durability and the liveness deadlines.
    Safety,
    /// Only the invariants whose violation a client sees.
    Harm,
    /// Only the liveness deadlines.
    Deadlines,
    Condition(&'a Condition),
}

/// What a pending event is, apart from its number and contents.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Label {
    /// See [`crate::sim::cluster::kind_code`].
    pub kind: u8,
    /// The sender, if it is a message.
    pub from: Option<Address>,
    pub to: Address,
}

#[derive(Clone, Copy)]
pub(crate) struct Pending {
    pub id: EventId,
    pub label: Label,
    /// When a message was sent, and by which step.
    pub sent: Option<(u64, u32)>,
    pub due_us: u64,
}

/// What the last step did.
#[derive(Default)]
pub(crate) struct LastStep {
    pub party: Option<Address>,
    /// See [`crate::sim::cluster::kind_code`].
    pub kind: u8,
    pub sends: u16,
    pub writes: bool,
    /// The rules that decided something.
    pub rules: RuleSet,
    /// Whether it sent a message that its sender no longer stands by after a crash.
    pub has_last_words: bool,
    /// Whether it violates an invariant, even one that is not watched.
    pub violates: bool,
    /// The command that a client sent for the first time, if it is among the run's first [`COMMANDS_MAX`].
    pub command: Option<Act>,
    /// The client that received its final reply.
    pub finished: Option<ClientId>,
    /// The intervention, if it came from chaos or the setup's script, and its event.
    pub background: Option<(Doer, Act, Option<Pending>)>,
    pub finding: Option<Finding>,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct NodeState {
    pub up: bool,
    pub paused: bool,
    /// Its disk was lost or damaged, and it has not rejoined.
    pub harmed: bool,
    /// An operator has yet to ask it to rejoin.
    pub awaits_remedy: bool,
    pub disk: DiskOptions,
}

/// A running cluster with its checkers.
pub(crate) trait Simulation {
    /// Takes the next step by the schedule. `None` if the cluster is idle or at a limit.
    fn step(&mut self) -> Option<LastStep>;
    /// `None` if the intervention is not possible.
    fn act(&mut self, act: &Act) -> Option<LastStep>;
    /// Whether the watched condition holds, given that the cluster is idle.
    fn holds_at_rest(&mut self) -> bool;
    fn is_idle(&self) -> bool;

    fn steps(&self) -> u32;
    fn now_us(&self) -> u64;
    fn contract(&self) -> Contract;
    fn node(&self, node: NodeId) -> NodeState;
    fn leader(&self) -> Option<NodeId>;
    fn network(&self) -> &Network;
    fn workload(&self) -> Option<Workload>;
    /// Messages, timers, fsyncs and waiting clients, earliest first.
    fn pending(&self) -> Vec<Pending>;
    /// The pending event that gives this input to the node.
    fn event_for(&self, node: NodeId, input: &Payload) -> Option<EventId>;

    fn draw_command(&self, client: ClientId, stream: &mut Stream) -> Option<Act>;
    fn draw_operation(&self, node: NodeId, stream: &mut Stream) -> Option<Act>;
    fn remedy(&self, node: NodeId) -> Option<Act>;

    /// The interventions that undo the faults in effect.
    fn repairs(&self) -> Vec<Act>;
    /// The liveness property that applies now.
    fn owed(&self) -> Option<Liveness>;
    /// What is still missing for it to hold.
    fn missing(&self, property: Liveness) -> Option<String>;
    /// Whether `1 / divisor` of its deadline has passed.
    fn is_overdue(&self, property: Liveness, divisor: u32) -> bool;
    /// The liveness violation of a cluster that has no next step.
    fn stuck(&self) -> Option<Finding>;
    /// Why the client history of the first `steps` steps is wrong, if it is.
    fn wrong_history(&self, steps: u32) -> Option<String>;

    fn act_text(&self, act: &Act, lang: Lang) -> String;
    /// A pending message's contents, or a timer's name.
    fn event_text(&self, event: EventId, names: &dyn Names) -> Option<String>;
    fn names(&self, lang: Lang) -> RunNames;
}

/// The limits of an exhaustive exploration.
pub(crate) struct Bounds {
    pub nodes: u16,
    pub roles: Naming,
    /// Each request's receiver and text.
    pub requests: Vec<(NodeId, String)>,
    /// The only timer that can fire, and its node.
    pub timer: Option<(NodeId, &'static str)>,
    pub crashes: u8,
    pub may_crash: Vec<NodeId>,
    pub slow_disks: Vec<NodeId>,
    pub states_max: u64,
}

/// A step of the explorer's counterexample.
pub(crate) enum Move {
    /// `repeats` says that the node receives the same input again later.
    Input {
        input: Payload,
        repeats: bool,
    },
    Crash {
        keeps_writes: bool,
    },
}

pub(crate) struct Explored {
    pub setup: Setup,
    /// The clients' requests.
    pub commands: Vec<Act>,
    pub is_complete: bool,
    /// The shortest path to a violation, and the violation as a sentence.
    pub counterexample: Option<(Vec<(NodeId, Move)>, Text)>,
}

pub(crate) type Task<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// A protocol.
pub(crate) trait Subject {
    fn rules(&self) -> &'static [RuleName];
    fn rule_text(&self, rule: &RuleName, lang: Lang) -> &'static str;
    fn rule_groups(&self, lang: Lang) -> Vec<crate::scene::option_group::OptionGroup>;
    fn examples(&self, lang: Lang) -> Vec<Prompt>;
    fn vocabulary(&self, nodes: u16, clients: u16) -> Vocabulary;
    fn naming(&self, setup: &Setup) -> Naming;
    /// The name of the guarantee to clients.
    fn history_name(&self, setup: &Setup, lang: Lang) -> Option<&'static str>;
    /// How many steps under faults make a run long enough.
    fn steps(&self) -> u32;
    fn default_options(&self) -> Value;

    /// Draws a setup and its faults as `lamplight check` does. With `plain`, clients, disks and network are not varied.
    fn draw(&self, nodes: u16, rules: RuleSet, plain: bool, stream: &mut Stream) -> (Setup, FaultModel);
    fn with_broken(&self, setup: &Setup, rules: RuleSet) -> Option<Setup>;
    /// Why a setup is invalid, if it is.
    fn invalid(&self, setup: &Setup, lang: Lang) -> Option<String>;
    /// `None` if the setup is invalid.
    fn start<'a>(&self, setup: &Setup, seed: u64, watching: Watching<'a>)
    -> Option<Box<dyn Simulation + 'a>>;
    /// Runs one seed of `lamplight check`, on `base` or on a drawn setup. Returns its steps, and the run if it failed.
    fn check(&self, base: Option<&Setup>, nodes: u16, rule: Option<u8>, seed: u64) -> (u32, Option<Run>);

    fn load(&self, source: &str, lang: Lang) -> Result<Run, String>;
    /// The interventions of a source as timed actions.
    fn timed_actions(&self, source: &str) -> Vec<Scripted<Act>>;
    /// The run's link and script.
    fn publish(&self, run: &Run) -> Option<(String, String)>;
    /// The evidence for the violation of this property in a link.
    fn evidence(&self, link: &str, property: &str, lang: Lang) -> Option<String>;
    /// Edits a command as JSON. `None` if the result is not a command.
    fn edit_command(&self, command: &Payload, edit: &mut dyn FnMut(&mut Value)) -> Option<Payload>;

    fn models(&self) -> Vec<Bounds>;
    /// Explores a model, and reports the number of visited states as it goes. `None` if the rules make it invalid.
    fn explore<'a>(
        &self,
        model: usize,
        rules: RuleSet,
        meter: &'a Meter,
        visited: &'a dyn Fn(u64),
    ) -> Task<'a, Option<Explored>>;
}
