//! An application server. It serves clients and its own open-loop arrivals, with one small state machine per request.

use lamplight_protocol::load::Distribution;
use lamplight_protocol::zipf;
use lamplight_protocol::{ClientId, Input, NodeId, RequestId};

use super::message::UNTRACKED;
use super::options::KEYS_MAX;
use super::router::Router;
use super::settings::Settings;
use super::{
    Answer, Cache, Call, Command, Context, ContextExt, Invalidation, Key, Lookup, Message, Mode, Operation,
    Reason, Record, Row, Rule, Timer,
};

const IN_FLIGHT_MAX: usize = 256;
/// The number of keys without a row that arrivals ask for.
const MISSING_KEYS: u64 = 4;
const REPORT_US: u64 = 2_000_000;

/// The cache node that gets the result of a query, and the token of the lease if there is one.
type Fill = Option<(NodeId, Option<u64>)>;

/// What a request waits for.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Phase {
    Get(NodeId),
    Backoff,
    Query(Fill),
    /// Another request's query for the same key. Only this phase has no timer.
    SharedQuery,
    /// A delete, before the write or after it has produced this row.
    Delete(NodeId, Option<Row>),
    Write,
    /// A cache node that talks to the database itself.
    Through(NodeId),
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Request {
    number: Call,
    /// Each phase has a new call number, so a late or duplicated response never counts for a later one.
    call: Call,
    phase: Phase,
    client: Option<(ClientId, RequestId)>,
    key: Key,
    write: Option<u16>,
    /// After this time, it neither backs off nor retries a delete.
    deadline_us: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct App {
    pub settings: Settings,
    pub router: Router,
    requests: Vec<Request>,
    last_call: Call,
    /// The period of the last report, and the arrivals since then.
    report: (u32, u32),
}

impl App {
    pub(super) fn start(records: &[Record], cx: &mut Context) -> App {
        cx.effects.note(Reason::AppStarts);
        let (settings, router) = (Settings::recover(records, cx.options), Router::new(cx));
        let app =
            App { settings, router, requests: Vec::new(), last_call: cx.draw_incarnation(), report: (0, 0) };
        app.await_arrival(cx);
        app
    }

    pub(crate) fn in_flight(&self) -> usize {
        self.requests.len()
    }

    /// The number of each request in flight.
    #[cfg(feature = "scene")]
    pub(crate) fn open_ids(&self) -> Vec<u64> {
        self.requests.iter().map(|request| request.number).collect()
    }

    /// The key of a request in flight, and its value if it is a write.
    pub(crate) fn any_request(&self) -> Option<(Key, Option<u16>)> {
        self.requests.first().map(|request| (request.key, request.write))
    }

    pub(super) fn handle(&mut self, input: Input<Cache>, cx: &mut Context) {
        match input {
            Input::Request { client, request, command } => self.begin(Some((client, request)), command, cx),
            Input::Timer(Timer::Arrival) => {
                self.count_arrival(cx);
                self.begin(None, self.draw_command(cx), cx);
                self.await_arrival(cx);
            }
            Input::Timer(Timer::Rejoin(node)) => self.router.readmit(node, cx),
            Input::Timer(Timer::Timeout(call)) => {
                if let Some(request) = self.take(|request| request.call == call) {
                    self.on_failure(request, Reason::TimesOut, cx);
                }
            }
            // A refused delete waits for its timeout, so that its retries do not spin.
            Input::Message { message: Message::Refused(call), .. } => {
                match self.take(|request| request.call == call && !matches!(request.phase, Phase::Delete(..)))
                {
                    Some(request) => {
                        cx.effects.cancel_timer(Timer::Timeout(call), Reason::CancelsTimer);
                        self.on_failure(request, Reason::CannotConnect, cx);
                    }
                    None => cx.effects.note(Reason::Ignores),
                }
            }
            Input::Message { from, message } => {
                self.router.on_response(from);
                let call = message.call();
                let Some(request) = self.take(|request| request.call == call) else {
                    return cx.effects.note(Reason::Ignores);
                };
                cx.effects.cancel_timer(Timer::Timeout(call), Reason::CancelsTimer);
                self.on_response(request, message, cx);
            }
            Input::Operation(operation) => {
                self.settings.apply(operation, cx);
                if matches!(operation, Operation::Rate(_)) {
                    self.await_arrival(cx);
                }
            }
            Input::Timer(_) | Input::Synced(_) => {}
        }
    }

    fn await_arrival(&self, cx: &mut Context) {
        match Distribution::Exponential.gap_us(self.settings.rate.into(), cx.surroundings.random) {
            Some(gap_us) => cx.effects.set_timer(Timer::Arrival, gap_us, Reason::AwaitsArrival),
            None => cx.effects.cancel_timer(Timer::Arrival, Reason::CancelsTimer),
        }
    }

    /// Reports are milestones, so playback keeps its pace under a steady load.
    fn count_arrival(&mut self, cx: &mut Context) {
        let period = (cx.surroundings.now_us / REPORT_US) as u32;
        self.report.1 = self.report.1.saturating_add(1);
        if period > self.report.0 {
            cx.effects.note(Reason::Reports(period, self.report.1));
            self.report = (period, 0);
        }
    }

    fn draw_command(&self, cx: &mut Context) -> Command {
        let keys = cx.options.keys.into();
        let rank = if cx.options.zipf_keys {
            zipf::draw_rank(keys, cx.surroundings)
        } else {
            cx.surroundings.random_between(1, keys)
        };
        let key = Key(rank as u8);
        let mut draw = |high: u64| cx.surroundings.random_between(1, high);
        if draw(100) <= self.settings.write_percent.into() {
            Command::Write { key, value: 0 }
        } else if draw(100) <= cx.options.missing_percent.into() {
            Command::Read(Key((u64::from(KEYS_MAX) + draw(MISSING_KEYS)) as u8))
        } else {
            Command::Read(key)
        }
    }

    fn take(&mut self, matches: impl Fn(&Request) -> bool) -> Option<Request> {
        let position = self.requests.iter().position(matches)?;
        Some(self.requests.remove(position))
    }

    fn begin(&mut self, client: Option<(ClientId, RequestId)>, command: Command, cx: &mut Context) {
        if client.is_some() && self.requests.iter().any(|request| request.client == client) {
            return cx.effects.note(Reason::Duplicate);
        }
        if self.requests.len() >= IN_FLIGHT_MAX {
            return respond(client, Answer::Unavailable, Reason::Sheds, cx);
        }
        let (key, write) = match command {
            Command::Read(key) => (key, None),
            Command::Write { key, value } => (key, Some(value)),
        };
        self.last_call += 1;
        let (number, deadline_us) = (self.last_call, cx.surroundings.now_us + 2 * cx.options.timeout_us);
        let request =
            Request { number, call: number, phase: Phase::Backoff, client, key, write, deadline_us };
        if write.is_none() {
            cx.effects.note(Reason::BeginsRead(number, key));
        }
        match (cx.options.mode, self.router.owner(key)) {
            (Mode::WriteThrough | Mode::WriteBehind, Some(owner)) => {
                self.enter(request, Phase::Through(owner), Reason::Forwards(key, owner), cx);
            }
            _ if write.is_none() => self.get(request, cx),
            _ if cx.options.invalidates(Invalidation::DeleteBefore) => self.delete(request, None, cx),
            _ => self.enter(request, Phase::Write, Reason::Writes(key), cx),
        }
    }

    /// Sends the message of a phase, and sets its timer.
    #[track_caller]
    fn enter(&mut self, request: Request, phase: Phase, why: Reason, cx: &mut Context) {
        self.last_call += 1;
        let (call, key, options) = (self.last_call, request.key, cx.options);
        self.requests.push(Request { call, phase, ..request });
        let access = request.write.map_or(Message::Read(call, key), |value| Message::Write(call, key, value));
        let (to, message, timeout_us) = match phase {
            Phase::Get(cache) => (cache, Message::Get(call, key, options.leases), options.cache_timeout_us),
            Phase::Delete(cache, _) => (cache, Message::Delete(call, key, None), options.cache_timeout_us),
            Phase::Query(_) | Phase::Write => (cx.database(), access, options.timeout_us),
            Phase::Through(cache) => (cache, access, options.timeout_us + options.cache_timeout_us),
            Phase::Backoff => {
                return cx.effects.set_timer(Timer::Timeout(call), options.cache_timeout_us / 2, why);
            }
            Phase::SharedQuery => return cx.effects.note(why),
        };
        cx.effects.send(to, message, why);
        cx.effects.set_timer(Timer::Timeout(call), timeout_us, why);
    }

    fn get(&mut self, request: Request, cx: &mut Context) {
        match self.router.owner(request.key) {
            Some(owner) => self.enter(request, Phase::Get(owner), Reason::Gets(request.key, owner), cx),
            None => self.query(request, None, cx),
        }
    }

    fn query(&mut self, request: Request, fill: Fill, cx: &mut Context) {
        // A shared query may have started before the latest write, so the modes that guarantee fresh reads never share one.
        let may_share = cx.options.single_flight && cx.options.mode == Mode::CacheAside && !cx.options.leases;
        let is_query = |other: &Request| other.key == request.key && matches!(other.phase, Phase::Query(_));
        if may_share && self.requests.iter().any(is_query) {
            self.enter(request, Phase::SharedQuery, Reason::Joins(request.key), cx);
        } else {
            self.enter(request, Phase::Query(fill), Reason::Queries(request.key), cx);
        }
    }

    fn delete(&mut self, request: Request, written: Option<Row>, cx: &mut Context) {
        let Some(owner) = self.router.owner(request.key) else {
            return self.on_deleted(request, written, cx);
        };
        let why = Reason::Invalidates(request.key, owner);
        if written.is_some() && cx.breaks(Rule::AcknowledgeBeforeDelete) {
            cx.effects.send(owner, Message::Delete(UNTRACKED, request.key, None), why);
            return finish(request, written, false, cx);
        }
        self.enter(request, Phase::Delete(owner, written), why, cx);
    }

    fn on_deleted(&mut self, request: Request, written: Option<Row>, cx: &mut Context) {
        match written {
            Some(_) => finish(request, written, false, cx),
            None => self.enter(request, Phase::Write, Reason::Writes(request.key), cx),
        }
    }

    fn on_response(&mut self, request: Request, message: Message, cx: &mut Context) {
        match (request.phase, message) {
            (Phase::Get(cache), Message::Lookup(_, key, lookup)) => match lookup {
                Lookup::Hit(row) => finish(request, Some(row), true, cx),
                Lookup::Lease(token) => self.query(request, Some((cache, Some(token))), cx),
                Lookup::Wait if cx.options.leases && cx.surroundings.now_us >= request.deadline_us => {
                    finish(request, None, false, cx)
                }
                Lookup::Wait if cx.options.leases => {
                    self.enter(request, Phase::Backoff, Reason::BacksOff(key), cx)
                }
                Lookup::Wait | Lookup::Miss => self.query(request, Some((cache, None)), cx),
            },
            (Phase::Query(fill), Message::Row(_, _, row, _)) => self.end_query(request, fill, Some(row), cx),
            (Phase::Query(fill), _) => self.end_query(request, fill, None, cx),
            (Phase::Delete(_, written), Message::Deleted(_)) => self.on_deleted(request, written, cx),
            (Phase::Write, Message::Row(_, _, row, _))
                if cx.options.invalidates(Invalidation::DeleteAfter) =>
            {
                self.delete(request, Some(row), cx);
            }
            (_, Message::Row(_, _, row, is_hit)) => finish(request, Some(row), is_hit, cx),
            _ => finish(request, None, false, cx),
        }
    }

    fn end_query(&mut self, request: Request, fill: Fill, row: Option<Row>, cx: &mut Context) {
        let key = request.key;
        match (fill, row.filter(|row| row.exists() || cx.options.negative_caching)) {
            (Some((cache, token)), Some(row)) => {
                let ttl_us = self.settings.draw_ttl_us(cx);
                cx.effects.send(cache, Message::Set(key, row, token, ttl_us), Reason::Fills(key, row, cache));
            }
            (Some((cache, token @ Some(_))), None) => {
                cx.effects.send(cache, Message::Delete(UNTRACKED, key, token), Reason::Releases(key));
            }
            _ => {}
        }
        finish(request, row, false, cx);
        while let Some(joined) = self.take(|other| other.key == key && other.phase == Phase::SharedQuery) {
            finish(joined, row, false, cx);
        }
    }

    /// The timer of a phase has expired, or its connection was refused.
    fn on_failure(&mut self, request: Request, why: fn(NodeId) -> Reason, cx: &mut Context) {
        let (key, may_retry) = (request.key, cx.surroundings.now_us < request.deadline_us);
        match request.phase {
            Phase::Get(cache) | Phase::Delete(cache, _) | Phase::Through(cache) => {
                cx.effects.note(why(cache));
                self.router.on_failure(cache, cx);
            }
            Phase::Query(_) | Phase::Write => cx.effects.note(why(cx.database())),
            Phase::Backoff | Phase::SharedQuery => {}
        }
        let is_behind = cx.options.mode == Mode::WriteBehind;
        match (request.phase, request.write) {
            (Phase::Get(cache), _) => {
                let fills = cx.options.leases && cx.breaks(Rule::FillWithoutLease);
                self.query(request, fills.then_some((cache, None)), cx);
            }
            (Phase::Backoff, _) => self.get(request, cx),
            (Phase::Delete(_, written), _) if may_retry => self.delete(request, written, cx),
            (Phase::Query(fill), _) => self.end_query(request, fill, None, cx),
            (Phase::Write, _) => {
                // The write may have committed.
                let owner =
                    self.router.owner(key).filter(|_| cx.options.invalidates(Invalidation::DeleteAfter));
                if let Some(owner) = owner {
                    cx.effects.send(
                        owner,
                        Message::Delete(UNTRACKED, key, None),
                        Reason::Invalidates(key, owner),
                    );
                }
                finish(request, None, false, cx);
            }
            // With write-through, the database has every acknowledged write. With write-behind, it does not.
            (Phase::Through(_), None) if !is_behind || cx.breaks(Rule::ReadAroundCache) => {
                self.query(request, None, cx)
            }
            (Phase::Through(_), Some(_)) if !is_behind && cx.breaks(Rule::WriteAroundCache) => {
                self.enter(request, Phase::Write, Reason::Writes(key), cx);
            }
            _ => finish(request, None, false, cx),
        }
    }
}

/// Ends a request. Without a row, it has failed.
#[track_caller]
fn finish(request: Request, row: Option<Row>, is_hit: bool, cx: &mut Context) {
    let why = match row {
        Some(row) if request.write.is_some() => Reason::Acknowledges(request.key, row),
        Some(row) => Reason::Returns(request.number, request.key, row, is_hit),
        None => Reason::Fails(request.number, request.key),
    };
    respond(request.client, row.map_or(Answer::Unavailable, Answer::Row), why, cx);
}

#[track_caller]
fn respond(client: Option<(ClientId, RequestId)>, answer: Answer, why: Reason, cx: &mut Context) {
    match client {
        Some((client, request)) => cx.effects.reply(client, request, answer, why),
        None => cx.effects.note(why),
    }
}
