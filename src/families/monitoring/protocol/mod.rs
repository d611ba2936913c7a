//! A request tier, and the two systems that watch it: metrics that Prometheus pulls, and logs that shippers push.
//!
//! Both use the same network as the requests, and can crash like any node. What they report can therefore differ from
//! what happened.

pub(crate) mod alerts;
mod documents;
pub(crate) mod episodes;
mod evaluate;
pub(crate) mod history;
mod index;
mod journal;
pub(crate) mod ledger;
mod message;
pub(crate) mod metrics;
mod monitor;
pub(crate) mod options;
mod pager;
mod prometheus;
pub(crate) mod promql;
mod promtool;
mod reason;
pub(crate) mod search;
mod server;
mod shipper;
mod source;
pub(crate) mod tsdb;

use std::ops::Range;

pub use alerts::Name;
pub use evaluate::Value;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, OptionError, Participant, RuleName, Setup,
    Standing, Surroundings, Watched,
};
pub use message::{Answer, Command, Message, Operation, Record, Timer};
pub use metrics::{Labels, Metrics};
pub use monitor::{Observer, Violation};
pub use options::{AlertRule, BreakRules, INDEX, Options, PAGER, PROMETHEUS, Rule, SOURCE};
pub use promtool::PromtoolTest;
pub use reason::Reason;
pub use search::Line;
#[cfg(feature = "count-reads")]
pub use tsdb::ROUNDS_READ;
pub use tsdb::Round;

/// An evaluation at each multiple of this time is a milestone, so that playback keeps moving while nothing fails.
const ERA_MS: u64 = 5_000;

/// One node: the source, Prometheus, the log index, the pager or a server.
#[derive(Clone, PartialEq, Debug)]
pub struct Monitoring {
    pub(crate) role: Role,
    wall_us: i64,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Role {
    Source(source::Source),
    Prometheus(Box<prometheus::Prometheus>),
    Index(index::Index),
    Pager(pager::Pager),
    Server(Box<server::Server>),
}

/// What a role needs to handle one input.
type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Monitoring, Own>;

/// What the roles share during one input.
pub(crate) struct Own {
    /// The wall clock. It is not set at startup.
    wall_us: i64,
}

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
impl Context<'_, '_> {
    /// Handles an input that the node's role has no use for.
    fn decline(&mut self, input: Input<Monitoring>) {
        match input {
            Input::Request { client, request, command } => {
                let to = if matches!(command, Command::Query(_)) { PROMETHEUS } else { INDEX };
                self.effects.reply(client, request, Answer::Redirect(to), Reason::Redirects { to });
            }
            Input::Operation(_) => self.effects.note(Reason::RefusesOperation),
            Input::Message { .. } => self.effects.note(Reason::Ignores),
            Input::Synced(_) => self.effects.note(Reason::Durable),
            Input::Timer(_) => {}
        }
    }
}

impl Monitoring {
    pub(crate) fn prometheus(&self) -> Option<&prometheus::Prometheus> {
        if let Role::Prometheus(prometheus) = &self.role { Some(prometheus) } else { None }
    }

    /// The rules with firing alerts, as far as this node knows. Only Prometheus and the pager know any.
    pub fn firing(&self) -> Vec<Name> {
        match &self.role {
            Role::Prometheus(prometheus) => prometheus.alerts.in_state(alerts::State::Firing),
            Role::Pager(pager) => pager.firing.clone(),
            _ => Vec::new(),
        }
    }
}

impl Participant for Monitoring {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = Observer;

    const NAME: &'static str = "monitoring";
    const MESSAGE_KINDS: &'static [&'static str] = &message::KINDS;
    const TIMERS: &'static [&'static str] = &message::TIMERS;
    const RULES: &'static [RuleName] = Rule::NAMES;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        options.errors(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rules.break_rule(index);
    }

    fn format(_: Setup<'_, Options>) -> Vec<Record> {
        vec![Record::Header]
    }

    fn start(
        setup @ Setup { id, .. }: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let cx = &mut Context::new(&setup, surroundings, effects, Own { wall_us: 0 });
        let role = match id {
            SOURCE => Role::Source(source::Source::start(&disk, cx)),
            PROMETHEUS => Role::Prometheus(Box::new(prometheus::Prometheus::start(&disk, cx))),
            INDEX => Role::Index(index::Index::start(&disk, cx)),
            PAGER => Role::Pager(pager::Pager::start(cx)),
            _ => Role::Server(Box::new(server::Server::start(&disk, cx))),
        };
        Monitoring { role, wall_us: 0 }
    }

    fn set_wall_clock(&mut self, wall_us: i64) {
        self.wall_us = wall_us;
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(&setup, surroundings, effects, Own { wall_us: self.wall_us });
        match &mut self.role {
            Role::Source(source) => source.handle(input, cx),
            Role::Prometheus(prometheus) => prometheus.handle(input, cx),
            Role::Index(index) => index.handle(input, cx),
            Role::Pager(pager) => pager.handle(input, cx),
            Role::Server(server) => server.handle(input, cx),
        }
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(answer: &Answer) -> Disposition {
        match answer {
            Answer::Vector(_) | Answer::Hits(..) | Answer::Invalid => Disposition::Done,
            Answer::Redirect(node) => Disposition::Redirect(*node),
            Answer::Unavailable => Disposition::Retry,
        }
    }
}

impl Commands for Monitoring {
    fn random_command(_: ClientId, _: u16, _: u16, random: &mut dyn rand::Rng) -> Command {
        match random.next_u32() % 6 {
            0 => Command::Query("up".to_owned()),
            1 => Command::Query("rate(http_requests_total[3s])".to_owned()),
            2 => Command::Query("histogram_quantile(0.9, http_request_duration_seconds_bucket)".to_owned()),
            3 => Command::Search("*".to_owned()),
            4 => Command::Search("host:n5 status:200".to_owned()),
            _ => Command::Search("level:error".to_owned()),
        }
    }

    fn client_targets(_: u16, _: &Options) -> Range<u16> {
        PROMETHEUS.0..INDEX.0 + 1
    }
}

impl Watched for Monitoring {
    fn lane(&self) -> Lane {
        let (standing, era) = match &self.role {
            Role::Prometheus(prometheus) => {
                let standing = match prometheus.alerts.worst() {
                    alerts::State::Inactive => Standing::Member,
                    alerts::State::Pending => Standing::Contender,
                    alerts::State::Firing => Standing::Blocked,
                };
                (standing, prometheus.tsdb.last().map_or(0, |round| round.at_ms / ERA_MS))
            }
            // Each page starts an era, so that each is a milestone.
            Role::Pager(pager) if pager.firing.is_empty() && !pager.misses_prometheus => {
                (Standing::Member, pager.pages)
            }
            Role::Pager(pager) => (Standing::Blocked, pager.pages),
            _ => (Standing::Member, 0),
        };
        Lane { standing, era }
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        if let R::Evaluates { at_ms } = why {
            return at_ms.is_multiple_of(ERA_MS);
        }
        matches!(
            why,
            R::DiskLost
                | R::SendsAt { .. }
                | R::Slows { .. }
                | R::DropsLine
                | R::Retries { .. }
                | R::ScrapeFails { .. }
                | R::CounterReset { .. }
                | R::Pending { .. }
                | R::Cancels { .. }
                | R::Fires { .. }
                | R::Resolves { .. }
                | R::Pages { .. }
                | R::Expires
                | R::WatchdogPages
                | R::Duplicates { .. }
                | R::Deduplicates { .. }
        )
    }

    fn served_latency_us(why: &Reason) -> Option<u64> {
        if let Reason::Responds { latency_us, .. } = why { Some(*latency_us) } else { None }
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        match first {
            Reason::SendsAt { .. } | Reason::Slows { .. } => first == second,
            _ => std::mem::discriminant(first) == std::mem::discriminant(second),
        }
    }

    fn is_told_for_all(why: &Reason) -> bool {
        use Reason as R;
        matches!(why, R::Slows { .. } | R::Retries { .. } | R::DropsLine | R::ScrapeFails { .. })
    }
}
