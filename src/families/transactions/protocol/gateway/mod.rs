//! A gateway coordinates its clients' transactions, as TiDB does. It keeps nothing on disk: whatever it leaves unfinished
//! in a crash, the next transaction that meets its locks can finish.

mod buffer;
mod commit;
mod transaction;

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{ClientId, Input, NodeId, RequestId};
pub(crate) use transaction::{Phase, Transaction};

use super::rpc::{Client, Task};
use super::{
    AbortCause, Answer, CallId, Command, Context, GroupId, Message, Operation, Reason, Request, Response,
    Routes, Slot, Slots, Timer, Timestamp, Transactions,
};

/// The most transactions of one gateway. Each client has one; the others only finish their commit or rollback.
const TRANSACTIONS_MAX: usize = 32;
/// The most placements that wait for PD.
const PLACEMENTS_MAX: usize = 8;
/// PD needs one report in each lifetime of old versions. The others allow for loss and delay.
const REPORTS_PER_LIFETIME: u64 = 4;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Gateway {
    pub rpc: Client,
    /// By the order in which they began.
    pub transactions: SortedMap<u64, Transaction>,
    pub sessions: SortedMap<ClientId, Session>,
    last_number: u64,
    has_report_timer: bool,
}

/// A client's connection.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Session {
    last_request: RequestId,
    /// The number of its latest transaction.
    pub transaction: Option<u64>,
}

impl Gateway {
    pub(super) fn start(cx: &mut Context) -> Gateway {
        cx.effects.note(Reason::GatewayStarts);
        Gateway {
            // Slots may have moved since. The first shard that refuses a key leads to the current routes.
            rpc: Client::new(cx.options.initial_routes(), cx),
            transactions: SortedMap::new(),
            sessions: SortedMap::new(),
            last_number: 0,
            has_report_timer: false,
        }
    }

    pub(super) fn handle(&mut self, input: Input<Transactions>, cx: &mut Context) {
        match input {
            Input::Request { client, request, command } => self.on_command(client, request, command, cx),
            Input::Message { from, message: Message::Response { id, response } } => {
                self.on_response(from, id, response, cx);
            }
            Input::Timer(Timer::Retry(id)) => self.rpc.on_timer(id, cx),
            Input::Timer(Timer::Report) => self.report(cx),
            Input::Operation(operation) => self.on_operation(operation, cx),
            _ => cx.effects.note(Reason::Ignores),
        }
        let sessions = &self.sessions;
        self.transactions.retain(|number, transaction| {
            let is_latest =
                sessions.get(&transaction.client).is_some_and(|own| own.transaction == Some(*number));
            is_latest || !transaction.is_finished()
        });
        if cx.options.hold_safe_point && !self.has_report_timer && self.min_start_ts().is_some() {
            self.has_report_timer = true;
            let after_us = cx.options.gc_lifetime_us / REPORTS_PER_LIFETIME;
            cx.effects.set_timer(Timer::Report, after_us, Reason::SchedulesReport);
        }
    }

    fn min_start_ts(&self) -> Option<Timestamp> {
        self.transactions.values().filter(|it| !it.has_ended()).filter_map(Transaction::start_ts).min()
    }

    /// Every replica of PD gets the report, so that it reaches a new leader too.
    fn report(&mut self, cx: &mut Context) {
        self.has_report_timer = false;
        let start_ts = self.min_start_ts();
        let why = Reason::ReportsOldest { start_ts };
        let Some(start_ts) = start_ts else { return cx.effects.note(why) };
        for replica in cx.options.members(GroupId::Pd, cx.nodes) {
            cx.effects.send(NodeId(replica), Message::MinStartTs { start_ts }, why);
        }
    }

    fn on_command(&mut self, client: ClientId, request: RequestId, command: Command, cx: &mut Context) {
        let previous = self.sessions.get(&client).copied();
        if previous.is_some_and(|session| request <= session.last_request) {
            return cx.effects.note(Reason::IgnoresOldRequest { client });
        }
        let mut session =
            Session { last_request: request, transaction: previous.and_then(|session| session.transaction) };
        // After a gap, the transaction may lack a write. It ends, as it would with a broken connection.
        let is_next = previous.is_some_and(|session| request.0 - session.last_request.0 == 1);
        let mut refusal = Answer::NoTransaction;
        if let Some(latest) = session.transaction.and_then(|number| self.transactions.get_mut(&number)) {
            if latest.phase == Phase::Open && !command.starts_transaction() {
                if is_next {
                    self.sessions.insert(client, session);
                    return latest.resume(request, command, &mut self.rpc, cx);
                }
                refusal = Answer::Aborted(AbortCause::Abandoned);
            }
            latest.abandon(&mut self.rpc, cx);
        }
        if command.starts_transaction() {
            self.make_room(cx);
            self.last_number += 1;
            let transaction =
                Transaction::begin(self.last_number, client, request, command, &mut self.rpc, cx);
            self.transactions.insert(self.last_number, transaction);
            session.transaction = Some(self.last_number);
        } else {
            let why = Reason::RefusesCommand { client };
            cx.effects.reply(client, request, refusal, why);
        }
        self.sessions.insert(client, session);
    }

    fn make_room(&mut self, cx: &mut Context) {
        if self.transactions.len() < TRANSACTIONS_MAX {
            return;
        }
        let is_latest = |number| self.sessions.values().any(|session| session.transaction == Some(number));
        let oldest = self.transactions.keys().copied().find(|number| !is_latest(*number));
        if let Some(evicted) = oldest.and_then(|number| self.transactions.remove(&number)) {
            cx.effects.note(Reason::Evicts { start_ts: evicted.start_ts() });
            self.rpc.cancel(|task| task == evicted.task(), cx);
        }
    }

    fn on_response(&mut self, from: NodeId, id: CallId, response: Response, cx: &mut Context) {
        let Some(call) = self.rpc.on_response(from, id, &response, cx) else { return };
        match (call.purpose.task, response) {
            (Task::Transaction(number), response) => {
                if let Some(transaction) = self.transactions.get_mut(&number) {
                    transaction.on_response(call, response, &mut self.rpc, cx);
                }
            }
            (_, Response::Routes(routes)) => {
                if routes.epoch > self.rpc.routes.epoch {
                    self.rpc.routes = routes;
                }
                cx.effects.note(Reason::LearnsRoutes { epoch: self.rpc.routes.epoch });
            }
            _ => cx.effects.note(Reason::PlacementAccepted),
        }
    }

    fn on_operation(&mut self, operation: Operation, cx: &mut Context) {
        let owners = match operation {
            _ if self.rpc.count(Task::Placement) >= PLACEMENTS_MAX => None,
            Operation::Move { key, shard } if shard.0 < cx.options.shards => {
                Some(vec![(shard, Slots::from_iter([Slot::of(key)]))])
            }
            Operation::Rebalance { shards } if (1..=cx.options.shards).contains(&shards) => {
                let ring = Routes::on_ring(shards);
                Some(cx.options.shard_ids().map(|shard| (shard, ring.slots_of(shard))).collect())
            }
            _ => None,
        };
        match owners {
            Some(owners) => {
                self.rpc.call(
                    GroupId::Pd,
                    Request::Place { owners },
                    Task::Placement,
                    Reason::RequestsPlacement,
                    cx,
                );
            }
            None => cx.effects.note(Reason::RefusesOperation),
        }
    }
}
