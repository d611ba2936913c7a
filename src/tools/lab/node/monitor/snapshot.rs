//! A snapshot of balances must be a state that the transfers can have produced (Chandy and Lamport 1985, §4).

use std::collections::BTreeSet;

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::request::{Request, Response, Transfer};
use crate::text::plain;

const INITIAL_BALANCE: i64 = 100;
/// With more candidate states than this, only the total and the channels are checked.
const STATES_MAX: usize = 4_096;

pub(super) fn check(ledger: &Ledger, snapshot: &Operation, response: &Response) -> Checked {
    let Request::Snapshot = snapshot.request else { return Ok(()) };
    let names = Vec::from_iter(ledger.nodes().map(|node| node.to_string()));
    let mut settled = Vec::new();
    for name in &names {
        let Some(balance) = response.balances.get(name) else {
            return Property::ValidResponses
                .fails(both!("the snapshot has no balance for {name}.", "快照中没有 {name} 的余额。"));
        };
        let incoming = response.in_flight.iter().filter(|it| it.to == *name).map(|it| i64::from(it.amount));
        settled.push(i64::from(*balance) + incoming.sum::<i64>());
    }
    let (total, expected) = (settled.iter().sum::<i64>(), INITIAL_BALANCE * names.len() as i64);
    if total != expected {
        return Property::Snapshot.fails(both!(
            "the snapshot's balances and transfers add up to {total}, not {expected}.",
            "快照中的余额与在途转账之和为 {total}，而不是 {expected}。"
        ));
    }
    // The balances that can result once the transfers in the snapshot have arrived.
    let mut states = Some(BTreeSet::from([vec![INITIAL_BALANCE; names.len()]]));
    let mut unexplained = response.in_flight.clone();
    // Equal transfers are interchangeable, so the list is matched with the latest acknowledged ones first.
    let mut operations = Vec::from_iter(ledger.operations().rev());
    operations.sort_by_key(|it| !it.is_done_by(snapshot.sent_us));
    for operation in operations {
        let Request::Transfer { to, amount } = operation.request.clone() else { continue };
        let transfer = Transfer { from: operation.node.to_string(), to, amount };
        let is_listed =
            unexplained.iter().position(|it| *it == transfer).map(|at| unexplained.remove(at)).is_some();
        let is_optional = !is_listed && !operation.is_done_by(snapshot.sent_us);
        let (from, to) = (operation.node, ledger.nodes().find(|node| node.to_string() == transfer.to));
        if let Some(to) = to
            .filter(|to| !is_listed && !is_optional && !ledger.has_heard_since(*to, from, operation.sent_us))
        {
            return Property::Snapshot.fails(both!("the transfer of {amount} from {from} cannot have reached {to}, but the snapshot does not list it as in flight.", "{from} 转出的 {amount} 不可能已到达 {to}，但快照没有把它列为在途转账。"));
        }
        let change = |name: &String| {
            i64::from(amount) * (i64::from(*name == transfer.to) - i64::from(*name == transfer.from))
        };
        states = states.filter(|it| it.len() <= STATES_MAX).map(|before| {
            let after = before.iter().map(|state| {
                state.iter().zip(&names).map(|(balance, name)| balance + change(name)).collect()
            });
            after.chain(before.iter().filter(|_| is_optional).cloned()).collect()
        });
    }
    if let Some(Transfer { from, to, amount }) = unexplained.pop() {
        let (from, to) = (plain(&from.into()), plain(&to.into()));
        return Property::Snapshot.fails(both!(
            "the snapshot lists more transfers of {amount} from {from} to {to} than were requested.",
            "快照列出的从 {from} 到 {to}、金额为 {amount} 的转账多于实际请求的次数。"
        ));
    }
    if states.is_some_and(|states| !states.contains(&settled)) {
        return Property::Snapshot.fails(both!(
            "no set of transfers that includes those acknowledged before the snapshot gives its balances.",
            "计入快照之前已确认的转账后，无论再计入哪些转账，都得不到快照中的余额。"
        ));
    }
    Ok(())
}
