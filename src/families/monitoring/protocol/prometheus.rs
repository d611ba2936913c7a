//! The Prometheus server: it scrapes every server, makes the samples durable, and then evaluates its rules.

use std::sync::Arc;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{AfterSync, Input, NodeId, SyncId};

use super::alerts::{Alerts, State};
use super::journal::Journal;
use super::metrics::Metrics;
use super::options::{FIRST_SERVER, PAGER};
use super::promql::Expr;
use super::tsdb::{Round, Scrape, Tsdb};
use super::{Answer, Command, Context, ContextExt, Message, Monitoring, Reason, Record, Rule, Timer};

/// Scrapes are skipped while this many rounds wait for the disk.
const WAITING_MAX: usize = 8;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Prometheus {
    pub(crate) tsdb: Tsdb,
    pub(crate) alerts: Alerts,
    /// Whether what it read at startup is durable.
    pub(super) is_ready: bool,
    /// The timestamp of the scrapes in flight, and their responses so far.
    open: Option<(u64, Vec<Option<Metrics>>)>,
    waiting: AfterSync<Arc<Round>>,
    journal: Journal,
}

impl Prometheus {
    pub(super) fn start(disk: &Recovered<Record>, cx: &mut Context) -> Prometheus {
        let mut tsdb = Tsdb::new(cx.options);
        for record in &disk.records {
            if let Record::Round(round) = record {
                tsdb.append(round.clone());
            }
        }
        let why = Reason::PrometheusStarts { rounds: tsdb.newest_first().count() as u32 };
        let journal = Journal::open(disk, why, cx).0;
        // The wall clock is not known before the first input.
        cx.effects.set_timer(Timer::Scrape, 1, why);
        let (alerts, waiting) = (Alerts::new(cx.options), AfterSync::default());
        Prometheus { tsdb, alerts, is_ready: false, open: None, waiting, journal }
    }

    pub(super) fn handle(&mut self, input: Input<Monitoring>, cx: &mut Context) {
        match input {
            Input::Timer(Timer::Scrape) => self.scrape(cx),
            Input::Message { from, message: Message::Metrics(at_ms, metrics) } => {
                self.on_metrics(from, at_ms, metrics, cx);
            }
            Input::Timer(Timer::ScrapeTimeout) => self.close_round(cx),
            Input::Synced(sync) if self.journal.covers(sync) => self.on_synced(sync, cx),
            Input::Request { client, request, command: Command::Query(text) } => {
                let (answer, why) = self.query(&text);
                cx.effects.reply(client, request, answer, why);
            }
            other => cx.decline(other),
        }
    }

    fn newest(&self) -> Option<&Round> {
        self.waiting.iter().last().map(Arc::as_ref).or(self.tsdb.last())
    }

    /// Scrapes happen at multiples of the interval on the wall clock, and have exactly those timestamps.
    fn scrape(&mut self, cx: &mut Context) {
        self.close_round(cx);
        let interval_us = cx.options.scrape_interval_us.max(1) as i64;
        let tolerance_us = interval_us / 10;
        let slot_us = (cx.own.wall_us + tolerance_us).div_euclid(interval_us) * interval_us;
        let at_ms = u64::try_from(slot_us / 1_000).ok();
        let why = match at_ms.filter(|at_ms| self.newest().is_none_or(|round| round.at_ms < *at_ms)) {
            _ if cx.own.wall_us - slot_us > tolerance_us => Reason::AwaitsInterval,
            None => Reason::ClockBehind,
            Some(_) if self.waiting.len() >= WAITING_MAX => Reason::DiskBehind,
            Some(at_ms) => {
                for target in FIRST_SERVER..cx.nodes {
                    cx.effects.send(NodeId(target), Message::Scrape(at_ms), Reason::Scrapes);
                }
                self.open = Some((at_ms, vec![None; (FIRST_SERVER..cx.nodes).len()]));
                cx.effects.set_timer(
                    Timer::ScrapeTimeout,
                    cx.options.scrape_interval_us / 2,
                    Reason::Scrapes,
                );
                Reason::Scrapes
            }
        };
        cx.effects.set_timer(Timer::Scrape, (slot_us + interval_us - cx.own.wall_us) as u64, why);
    }

    fn on_metrics(&mut self, target: NodeId, at_ms: u64, metrics: Metrics, cx: &mut Context) {
        // An old response could make a counter fall, which would look like a reset.
        let Some((_, responses)) = self.open.as_mut().filter(|(open_ms, _)| *open_ms == at_ms) else {
            return cx.effects.note(Reason::Ignores);
        };
        let Some(response @ None) = responses.get_mut(usize::from(target.0.wrapping_sub(FIRST_SERVER)))
        else {
            return cx.effects.note(Reason::Ignores);
        };
        *response = Some(metrics);
        let is_complete = responses.iter().all(Option::is_some);
        let unsynced = self.waiting.iter().filter_map(|round| round.metrics(target)).last();
        let previous = unsynced.or_else(|| self.tsdb.newest_first().find_map(|round| round.metrics(target)));
        if previous.is_some_and(|previous| previous.requests() > metrics.requests()) {
            cx.effects.reached(Rule::IgnoreCounterResets);
            cx.effects.note(Reason::CounterReset { target });
        } else {
            cx.effects.note(Reason::Scraped { target });
        }
        if is_complete {
            self.close_round(cx);
        }
    }

    /// Writes the open round to the log. The targets that have not responded are down.
    fn close_round(&mut self, cx: &mut Context) {
        let Some((at_ms, responses)) = self.open.take() else { return };
        let scrapes = (FIRST_SERVER..).map(NodeId).zip(responses).map(|(target, response)| {
            let was_up = self.newest().is_some_and(|round| round.metrics(target).is_some());
            match response {
                Some(metrics) => Scrape::Up(metrics),
                None if was_up && !cx.breaks(Rule::SkipStaleMarkers) => Scrape::Stale,
                None => Scrape::Down,
            }
        });
        let round = Arc::new(Round { at_ms, scrapes: scrapes.collect() });
        let down = round.down();
        let why = down
            .first()
            .map_or(Reason::WritesRound, |&first| Reason::ScrapeFails { first, count: down.len() as u16 });
        cx.effects.cancel_timer(Timer::ScrapeTimeout, why);
        let state = || {
            let mut rounds: Vec<_> = self.tsdb.newest_first().collect();
            rounds.reverse();
            rounds
                .into_iter()
                .chain(self.waiting.iter())
                .chain([&round])
                .cloned()
                .map(Record::Round)
                .collect()
        };
        let sync = self.journal.write(Record::Round(round.clone()), &state, why, cx);
        if cx.breaks(Rule::QueryBeforeSync) {
            self.tsdb.append(round);
            self.evaluate(at_ms, cx);
        } else {
            self.waiting.hold(sync, round);
        }
    }

    fn on_synced(&mut self, sync: SyncId, cx: &mut Context) {
        self.is_ready = true;
        let mut newest_ms = None;
        while let Some(round) = self.waiting.release(sync) {
            newest_ms = Some(round.at_ms);
            self.tsdb.append(round);
        }
        match newest_ms {
            Some(at_ms) => self.evaluate(at_ms, cx),
            None => cx.effects.note(Reason::Durable),
        }
    }

    fn evaluate(&mut self, at_ms: u64, cx: &mut Context) {
        cx.effects.note(Reason::Evaluates { at_ms });
        let before = self.alerts.clone();
        self.alerts.evaluate(&self.tsdb, at_ms, &mut |rule| cx.breaks(rule));
        for rule in self.alerts.rules.iter() {
            let name = rule.name;
            match (before.state(name), self.alerts.state(name)) {
                (State::Inactive, State::Pending) => {
                    cx.effects.note(Reason::Pending { name, for_ms: rule.for_ms })
                }
                (State::Pending, State::Inactive) => cx.effects.note(Reason::Cancels { name }),
                (State::Inactive | State::Pending, State::Firing) => cx.effects.note(Reason::Fires { name }),
                (State::Firing, State::Inactive | State::Pending) => {
                    cx.effects.note(Reason::Resolves { name })
                }
                _ => {}
            }
        }
        // Each notification has all firing rules, so the next one makes up for a lost one.
        if cx.options.watchdog || before.worst().max(self.alerts.worst()) == State::Firing {
            cx.effects.send(
                PAGER,
                Message::Alerts(at_ms, self.alerts.in_state(State::Firing)),
                Reason::Notifies,
            );
        }
    }

    fn query(&self, text: &str) -> (Answer, Reason) {
        let Ok(expr) = Expr::parse(text) else { return (Answer::Invalid, Reason::InvalidCommand) };
        if !self.is_ready {
            return (Answer::Unavailable, Reason::Recovering);
        }
        let vector = expr.evaluate(&self.tsdb, self.tsdb.last().map_or(0, |round| round.at_ms));
        let why = Reason::AnswersQuery { series: vector.len() as u32 };
        (Answer::Vector(vector), why)
    }
}
