//! Writes a history as Maelstrom's `history.edn`.

use std::collections::BTreeMap;

use lamplight_history::Value;
use lamplight_history::transactions::MicroOp;

use super::history::{Call, NEVER};
use super::reply::unanswered;
use super::request::Addend;
use super::{FaultReport, Function, History, Outcome, Reply, Request, Workload};

struct Event {
    time_us: u64,
    /// Orders the events of one microsecond.
    step: u32,
    fields: String,
}

pub(crate) fn write(history: &History, faults: &[FaultReport]) -> String {
    let mut events = client_events(history);
    for FaultReport { fault, names, .. } in faults {
        let names = spaced(names.iter().map(|it| format!("{it:?}")));
        // Jepsen logs each operation of the nemesis twice: when it begins, and with its result.
        for (verb, time_us) in [("start", fault.start_us), ("stop", fault.end_us)] {
            let fields =
                format!(":type :info, :process :nemesis, :f :{verb}-{}, :value [{names}]", fault.kind);
            events.extend([fields.clone(), fields].map(|fields| Event { time_us, step: 0, fields }));
        }
    }
    events.sort_by_key(|it| (it.time_us, it.step));
    let line = |(index, event): (usize, &Event)| {
        format!("{{:index {index}, :time {}, {}}}\n", event.time_us.saturating_mul(1_000), event.fields)
    };
    events.iter().enumerate().map(line).collect()
}

fn client_events(history: &History) -> Vec<Event> {
    let clients = history.calls.iter().map(|it| it.client.index() + 1).max().unwrap_or(0);
    let mut processes = BTreeMap::new();
    let mut events = Vec::new();
    for call in &history.calls {
        let function = match call.request.function() {
            // It is part of its poll.
            Function::CommitOffsets => continue,
            Function::ListCommittedOffsets => "assign".to_owned(),
            function => function.to_string(),
        };
        let process = processes.entry(call.client).or_insert(call.client.index());
        let fields = |kind: &str, reply: &Reply| {
            let value = value(history.workload, call, reply);
            let error = match reply {
                Reply::Absent => ", :error :key-does-not-exist",
                Reply::Mismatch => ", :error :precondition-failed",
                _ => "",
            };
            let last = match call.request {
                _ if call.is_final => ", :final? true",
                // Without any mark, a checker would not know that these reads may be stale.
                Request::Read { key: None } if history.completed.is_none() => ", :final? false",
                _ => "",
            };
            format!(":type :{kind}, :process {process}, :f :{function}, :value {value}{error}{last}")
        };
        events.push(Event {
            time_us: call.asked_us,
            step: call.asked,
            fields: fields("invoke", &Reply::Unknown),
        });
        let kind = match call.reply.outcome() {
            _ if call.ended == NEVER => continue,
            Outcome::Ok => "ok",
            Outcome::Failed => "fail",
            Outcome::Unknown => "info",
        };
        events.push(Event { time_us: call.ended_us, step: call.ended, fields: fields(kind, &call.reply) });
        // Such an operation stays in flight, so its client continues as a new process.
        if call.reply.outcome() == Outcome::Unknown {
            *process += clients;
        }
    }
    events
}

fn value(workload: Workload, call: &Call, reply: &Reply) -> String {
    let result = match reply {
        Reply::Value(json) => {
            serde_json::from_str::<Value>(json).map_or_else(|_| json.clone(), |it| it.to_string())
        }
        Reply::Members(members) => format!("[{}]", spaced(members.iter().map(i64::to_string))),
        Reply::Count(count) => count.to_string(),
        _ => "nil".to_owned(),
    };
    match (&call.request, reply) {
        (Request::Echo { .. }, Reply::Value(_)) => format!("{{:echo {result}}}"),
        (Request::Echo { echo }, _) => format!("{echo:?}"),
        (Request::Generate | Request::Read { key: None } | Request::CommitOffsets { .. }, _) => result,
        (Request::Broadcast { message: value } | Request::Add(Addend::Set { element: value }), _) => {
            value.to_string()
        }
        (Request::Add(Addend::Counter { delta }), _) => delta.to_string(),
        (Request::Read { key: Some(key) }, _) => format!("[{key} {result}]"),
        (Request::Write { key, value }, _) => format!("[{key} {value}]"),
        (Request::Cas { key, from, to }, _) => format!("[{key} [{from} {to}]]"),
        (Request::Send { key, msg }, Reply::Offset(offset)) => format!("[[:send {key:?} [{offset} {msg}]]]"),
        (Request::Send { key, msg }, _) => format!("[[:send {key:?} {msg}]]"),
        (Request::Poll { .. }, Reply::Polled(logs)) => {
            let entries =
                |log: &[(i64, i64)]| spaced(log.iter().map(|(offset, msg)| format!("[{offset} {msg}]")));
            format!(
                "[[:poll {{{}}}]]",
                spaced(logs.iter().map(|(key, log)| format!("{key:?} [{}]", entries(log))))
            )
        }
        (Request::Poll { .. }, _) => "[[:poll]]".to_owned(),
        (Request::ListCommittedOffsets { keys }, _) => {
            format!("[{}]", spaced(keys.iter().map(|it| format!("{it:?}"))))
        }
        (Request::Txn { .. }, Reply::Txn(operations)) => transaction(workload, operations),
        (Request::Txn { txn }, _) => transaction(workload, &unanswered(txn)),
    }
}

fn transaction(workload: Workload, operations: &[MicroOp]) -> String {
    let operations = operations.iter().map(|operation| match operation {
        MicroOp::Read { key, value } => format!("[:r {key} {value}]"),
        MicroOp::Write { key, value } => format!("[:{} {key} {value}]", workload.write_access()),
    });
    format!("[{}]", spaced(operations))
}

fn spaced(items: impl Iterator<Item = String>) -> String {
    Vec::from_iter(items).join(" ")
}
