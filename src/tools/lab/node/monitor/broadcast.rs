//! Reliable and causal broadcast (Cachin, Guerraoui and Rodrigues 2011, chapter 3).

use std::collections::BTreeMap;

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::options::Workload;
use crate::request::{Request, Response};

/// The messages that a successful operation shows its node to have delivered.
fn delivered(operation: &Operation) -> &[i64] {
    match (&operation.request, operation.response()) {
        (Request::Broadcast { message }, Some(_)) => std::slice::from_ref(message),
        (_, Some(response)) => &response.messages,
        (_, None) => &[],
    }
}

pub(super) fn check(ledger: &Ledger, read: &Operation, response: &Response) -> Checked {
    let (Request::Read { .. }, node) = (&read.request, read.node) else { return Ok(()) };
    let mut broadcasts: BTreeMap<i64, Vec<&Operation>> = BTreeMap::new();
    for operation in ledger.operations() {
        if let Request::Broadcast { message } = operation.request {
            broadcasts.entry(message).or_default().push(operation);
        }
    }
    let mut positions = BTreeMap::new();
    for (position, message) in response.messages.iter().enumerate() {
        let Some(origins) = broadcasts.get(message) else {
            return Property::Validity.fails(both!(
                "{node} returned message {message}, which no client has broadcast.",
                "{node} 返回了消息 {message}，但没有客户端广播过它。"
            ));
        };
        if *positions.entry(*message).or_insert(position) != position && origins.len() == 1 {
            return Property::NoDuplicates.fails(both!(
                "{node} returned message {message} twice.",
                "{node} 重复返回了消息 {message}。"
            ));
        }
    }
    for earlier in ledger.operations().filter(|it| ledger.must_see(read, it)) {
        let Some(message) = delivered(earlier).iter().find(|it| !positions.contains_key(it)) else {
            continue;
        };
        return Property::Delivery.fails(match earlier.node {
            holder if holder == node => both!("{node}'s read lacks message {message}, which it had acknowledged or returned before.", "{node} 的读取结果缺少消息 {message}，而它先前已确认或返回过这条消息。"),
            holder => both!("{node}'s read lacks message {message}, although {holder} has had it for 1 s in which there was no new fault.", "{node} 的读取结果缺少消息 {message}，而 {holder} 已持有它 1 s，期间没有新的故障。"),
        });
    }
    if ledger.workload != Workload::Causal {
        return Ok(());
    }
    // For each operation, the one of its messages that comes last in this read, or is missing from it.
    let position_of = |message: &i64| positions.get(message).copied().unwrap_or(usize::MAX);
    let latest = Vec::from_iter(
        ledger
            .operations()
            .filter_map(|it| Some((it, delivered(it).iter().map(|it| (position_of(it), it)).max()?))),
    );
    for (position, message) in response.messages.iter().enumerate() {
        // The dependencies of a value that was broadcast twice are ambiguous.
        let Some([broadcast]) = broadcasts.get(message).map(Vec::as_slice) else { continue };
        let (origin, sent_us) = (broadcast.node, broadcast.sent_us);
        let before =
            latest.iter().find(|(it, (at, _))| *at > position && it.node == origin && it.is_done_by(sent_us));
        if let Some((_, (_, cause))) = before {
            return Property::CausalOrder.fails(both!("{node} delivered message {message} before {cause}, but {origin} had delivered {cause} when it broadcast {message}.", "{node} 在消息 {cause} 之前交付了 {message}，但 {origin} 广播 {message} 时已交付 {cause}。"));
        }
    }
    let mut own = ledger.responses().filter(|(it, _)| it.node == node && ledger.must_see(read, it));
    if own.any(|(_, earlier)| !response.messages.starts_with(&earlier.messages)) {
        return Property::CausalOrder.fails(both!("{node}'s read does not begin with the messages of its earlier read, so it is not in delivery order.", "{node} 的读取结果没有以它先前读取到的消息开头，因此不是按交付顺序排列的。"));
    }
    Ok(())
}
