//! A source generates requests, balancers pick servers for them, and servers queue and execute them.
//!
//! Arrivals are open-loop: they do not slow down when the servers do. Balancers share no state.

pub(crate) mod balancer;
pub(crate) mod episodes;
mod message;
pub(crate) mod metrics;
pub(crate) mod monitor;
mod options;
mod reason;
pub(crate) mod server;
mod settings;
pub(crate) mod source;

use std::ops::Range;

use balancer::Balancer;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, SyncId, Watched,
};
pub use message::{AttemptId, AttemptKind, Command, Failure, Message, Outcome, Request, Timer};
pub use metrics::{Metrics, Summary};
pub use monitor::{BalancingMonitor, Violation};
pub use options::{BreakRules, Options, Policy, Rule, SOURCE};
pub use reason::{Basis, Reason};
use server::Server;
pub use settings::{Operation, Settings};
use source::Source;

/// This many of the source's reports are milestones. The simulator remembers each, so their number needs a bound.
const REPORT_MILESTONES: u32 = 128;

/// One node: the source, a balancer or a server.
#[derive(Clone, PartialEq, Debug)]
pub struct Balancing {
    pub(crate) role: Role,
    pub(crate) settings: Settings,
    syncs: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Role {
    Source(Source),
    Balancer(Box<Balancer>),
    Server(Server),
}

/// What a role needs to handle one input.
pub(crate) type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Balancing, Own>;

/// What the roles share during one input.
pub(crate) struct Own {
    settings: Settings,
}

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
impl Context<'_, '_> {
    /// A random number in `0..bound`.
    fn below(&mut self, bound: u64) -> u64 {
        self.surroundings.random_between(0, bound.saturating_sub(1))
    }
}

impl Balancing {
    pub(crate) fn balancer(&self) -> Option<&Balancer> {
        if let Role::Balancer(balancer) = &self.role { Some(balancer) } else { None }
    }

    pub(crate) fn server(&self) -> Option<&Server> {
        if let Role::Server(server) = &self.role { Some(server) } else { None }
    }

    /// The number of requests in a server's queue.
    pub fn queued(&self) -> Option<u32> {
        self.server().map(|server| server.station.queue().len() as u32)
    }

    fn operate(&mut self, operation: Operation, cx: &mut Context) {
        if !operation.is_in_range() {
            return cx.effects.note(Reason::OutOfRange(operation));
        }
        let why = Reason::Applies(operation);
        match (&mut self.role, operation) {
            (Role::Source(_), Operation::Rate(rate)) => {
                cx.own.settings.rate = rate;
                source::schedule_arrival(why, cx);
            }
            (Role::Balancer(_), Operation::Timeout(ms)) => cx.own.settings.timeout_us = u64::from(ms) * 1_000,
            (Role::Balancer(_), Operation::Retries(retries)) => cx.own.settings.retries = retries,
            (Role::Balancer(_), Operation::Budget(percent)) => cx.own.settings.budget_percent = percent,
            (Role::Server(server), Operation::Slow(percent)) => {
                cx.own.settings.slow_percent = percent;
                server.station.set_slowdown(percent);
            }
            (Role::Server(server), Operation::Fail(percent)) => server.fail_percent = percent,
            (Role::Server(server), Operation::Ready(ready)) => server.is_ready = ready == 1,
            (Role::Server(server), Operation::Running(0)) => server.stop(why, cx),
            (Role::Server(server), Operation::Running(_)) => server.resume(cx),
            _ => return cx.effects.note(Reason::WrongRole(operation)),
        }
        cx.effects.note(why);
        self.save(why, cx);
    }

    /// Writes the settings to disk if they have changed.
    fn save(&mut self, why: Reason, cx: &mut Context) {
        if self.settings != cx.own.settings {
            self.settings = cx.own.settings;
            self.syncs += 1;
            cx.effects.rewrite(vec![self.settings], why);
            cx.effects.sync(SyncId(self.syncs), why);
        }
    }
}

impl Participant for Balancing {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Settings;
    type Command = Command;
    type Answer = Outcome;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = BalancingMonitor;

    const NAME: &'static str = "balancing";
    const MESSAGE_KINDS: &'static [&'static str] = &message::KINDS;
    const TIMERS: &'static [&'static str] = &message::TIMERS;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.errors(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(Setup { id, nodes, options }: Setup<'_, Options>) -> Vec<Settings> {
        let is_warm = options.warmup_us > 0 && options.servers(nodes).contains(&id.0);
        vec![Settings { is_warm, ..Settings::of(options) }]
    }

    /// A node that lost its disk falls back to the options.
    fn start(
        setup @ Setup { id, options, .. }: Setup<'_, Options>,
        disk: Recovered<Settings>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let settings = disk.records.last().copied().unwrap_or_else(|| Settings::of(options));
        let cx = &mut Context::new(&setup, surroundings, effects, Own { settings });
        let role = if id == SOURCE {
            Role::Source(Source::start(cx))
        } else if options.balancers().contains(&id.0) {
            Role::Balancer(Box::new(Balancer::start(cx)))
        } else {
            Role::Server(Server::start(cx))
        };
        let mut node = Balancing { role, settings, syncs: 0 };
        cx.own.settings.is_warm = false;
        node.save(Reason::ServerStarts { is_cold: false }, cx);
        node
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let settings = self.settings;
        let cx = &mut Context::new(&setup, surroundings, effects, Own { settings });
        match (&mut self.role, input) {
            (_, Input::Operation(operation)) => self.operate(operation, cx),
            (_, Input::Synced(_)) => cx.effects.note(Reason::SettingsDurable),
            (Role::Balancer(balancer), input) => balancer.handle(input, cx),
            (_, Input::Request { client, request, .. }) => {
                cx.effects.reply(client, request, Outcome::Failed(Failure::NotBalancer), Reason::NotBalancer);
            }
            (Role::Source(source), input) => source.handle(input, cx),
            (Role::Server(server), input) => server.handle(input, cx),
        }
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(_: &Outcome) -> Disposition {
        Disposition::Done
    }
}

impl Commands for Balancing {
    fn random_command(_: ClientId, _: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Command::Get((random.next_u32() % u32::from(keys.max(1))) as u16)
    }

    fn client_targets(_: u16, options: &Options) -> Range<u16> {
        options.balancers()
    }
}

impl Watched for Balancing {
    fn lane(&self) -> Lane {
        let is_stopped = self.server().is_some_and(|server| server.is_stopped);
        Lane { standing: if is_stopped { Standing::Out } else { Standing::Member }, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        matches!(
            why,
            R::Reports { .. }
                | R::Applies(_)
                | R::Picks { in_panic: true, .. }
                | R::Cancels { .. }
                | R::BacksOff { .. }
                | R::BudgetExhausted { .. }
                | R::BreakerOpens { .. }
                | R::BreakerCloses
                | R::MarksUnhealthy { .. }
                | R::MarksHealthy { .. }
                | R::Suspends { .. }
                | R::Ejects { .. }
                | R::CheckEndsEjection(_)
                | R::Sheds { .. }
        )
    }

    fn served_latency_us(why: &Reason) -> Option<u64> {
        if let Reason::Succeeds { latency_us, .. } = why { Some(*latency_us) } else { None }
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        match (first, second) {
            (Reason::Reports { number: first, .. }, Reason::Reports { number: second, .. }) => {
                first % REPORT_MILESTONES == second % REPORT_MILESTONES
            }
            (Reason::Applies(first), Reason::Applies(second)) => first == second,
            _ => std::mem::discriminant(first) == std::mem::discriminant(second),
        }
    }

    fn is_told_for_all(_: &Reason) -> bool {
        true
    }
}
