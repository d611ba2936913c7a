//! RPCs as findings show them. The names of RPCs and their fields are English in both languages.

use lamplight_check::evidence;

use crate::protocol::{Entry, Handover, Request, Response, Row, Slots};

pub(super) fn or_nothing<T>(item: Option<T>, text: impl Fn(T) -> String) -> String {
    item.map_or_else(|| evidence!("nothing", "无"), text)
}

pub(super) fn slots(slots: Slots) -> String {
    format!("{:?}", slots.iter().map(|slot| slot.0).collect::<Vec<_>>())
}

pub(super) fn row(row: &Row) -> String {
    format!("{{ lock: {:?}, writes: {:?} }}", row.lock, row.writes)
}

fn handover(data: &Handover) -> String {
    let rows: Vec<_> = data.rows.iter().map(|(key, stored)| format!("{key} {}", row(stored))).collect();
    format!("epoch {}, slots {}, {:?}, {}", data.epoch, slots(data.slots), data.horizon, rows.join(", "))
}

pub(super) fn request(request: &Request) -> String {
    match request {
        Request::Key(step) => format!("{:?} ({}, start_ts {})", step.action, step.key, step.start_ts),
        Request::Timestamp => "GetTimestamp".into(),
        Request::Routes => "GetRoutes".into(),
        Request::Freeze { epoch, slots: frozen } => {
            format!("Freeze (epoch {epoch}, slots {})", slots(*frozen))
        }
        Request::Install(data) => format!("Install ({})", handover(data)),
        other => format!("{other:?}"),
    }
}

pub(super) fn response(response: &Response) -> String {
    match response {
        Response::Key(response) => format!("{response:?}"),
        Response::Frozen(data) => format!("Frozen ({})", handover(data)),
        Response::Routes(routes) => format!("Routes (epoch {})", routes.epoch),
        Response::Locks { slots: scanned, locks } => format!("Locks (slots {}, {locks:?})", slots(*scanned)),
        other => format!("{other:?}"),
    }
}

pub(super) fn entry(entry: &Entry) -> String {
    match entry {
        Entry::Bootstrap(_) => "Bootstrap".into(),
        Entry::Call { caller, request: call, clock_us, .. } => {
            format!("{} ({caller}, clock_us {clock_us})", request(call))
        }
        other => format!("{other:?}"),
    }
}
