//! Try-Confirm-Cancel, as the clients see it. n1 coordinates orders, and every other node has a stock.

use std::collections::{BTreeMap, BTreeSet};

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::request::{Request, Response};

/// n2 has less than the others, so that an order can fail at one participant only.
const SMALL_STOCK: i64 = 100;
const LARGE_STOCK: i64 = 200;

/// What the clients know of an order.
struct Order<'a> {
    amount: i64,
    first: &'a Operation,
    last_sent_us: u64,
    /// The earliest operations whose responses had it as confirmed, as canceled, and as sold.
    confirmed: Option<&'a Operation>,
    canceled: Option<&'a Operation>,
    sold: Option<&'a Operation>,
}

type Orders<'a> = BTreeMap<i64, Order<'a>>;

fn keep_earliest<'a>(known: &mut Option<&'a Operation>, other: &'a Operation) {
    *known = known.iter().copied().chain([other]).min_by_key(|it| it.end.as_ref().map(|end| end.at_us));
}

fn precedes(earlier: Option<&Operation>, later: &Operation) -> bool {
    earlier.is_some_and(|it| it.is_done_by(later.sent_us))
}

/// `None` if the clients broke the task's rules: an order went to a participant, or an ID has two amounts.
fn orders(ledger: &Ledger) -> Option<Orders<'_>> {
    let mut orders = Orders::new();
    for copy in ledger.operations() {
        let Request::Order { id, amount } = copy.request else { continue };
        let new = Order {
            amount: amount.into(),
            first: copy,
            last_sent_us: 0,
            confirmed: None,
            canceled: None,
            sold: None,
        };
        let order = orders.entry(id).or_insert(new);
        if copy.node.0 != 0 || order.first.request != copy.request {
            return None;
        }
        order.last_sent_us = copy.sent_us;
        if let Some(response) = copy.response() {
            keep_earliest(if response.confirmed { &mut order.confirmed } else { &mut order.canceled }, copy);
        }
    }
    for (read, response) in ledger.responses().filter(|(it, _)| it.node.0 != 0) {
        for id in &response.sold {
            orders.entry(*id).and_modify(|order| keep_earliest(&mut order.sold, read));
        }
    }
    Some(orders)
}

/// The ledger already has the operation's end.
pub(super) fn check(ledger: &Ledger, operation: &Operation) -> Checked {
    let Some((orders, response)) = orders(ledger).zip(operation.response()) else { return Ok(()) };
    for (id, order) in orders.iter().filter(|(_, it)| it.canceled.is_some()) {
        if let Some(Operation { node, .. }) = order.sold.or(order.confirmed) {
            return Property::Atomicity.fails(both!(
                "{node} confirmed order {id}, but a client was told that it is canceled.",
                "{node} 确认了订单 {id}，客户端却被告知该订单已取消。"
            ));
        }
    }
    match operation.request {
        Request::Order { id, .. } if ledger.nodes().len() > 1 => check_decision(ledger, &orders, id),
        Request::Read { .. } if operation.node.0 != 0 => {
            check_stock(&orders, operation, response)?;
            orders.iter().try_for_each(|(id, order)| check_state(ledger, *id, order, operation, response))?;
            check_finality(ledger, operation, response)
        }
        _ => Ok(()),
    }
}

fn check_decision(ledger: &Ledger, orders: &Orders<'_>, id: i64) -> Checked {
    let sold: i64 = orders.values().filter(|it| it.confirmed.or(it.sold).is_some()).map(|it| it.amount).sum();
    if sold > SMALL_STOCK {
        return Property::Conservation.fails(both!(
            "the confirmed orders take {sold} units, but n2 had only {SMALL_STOCK}.",
            "已确认的订单共需 {sold} 件库存，但 n2 总共只有 {SMALL_STOCK} 件。"
        ));
    }
    let Some(order) = orders.get(&id).filter(|it| it.canceled.is_some()) else { return Ok(()) };
    // An order that is canceled later may hold a reservation in the meantime.
    let rivals = || orders.values().filter(|it| !precedes(it.canceled, order.first)).map(|it| it.amount);
    let fits = |stock| order.amount <= stock && rivals().filter(|it| *it <= stock).sum::<i64>() <= stock;
    if fits(SMALL_STOCK) && fits(LARGE_STOCK) && ledger.are_all_running() && ledger.is_settled(order.first) {
        return Property::Validity.fails(both!(
            "n1 canceled order {id}, although there was enough stock and no fault.",
            "库存充足，也没有故障，n1 却取消了订单 {id}。"
        ));
    }
    Ok(())
}

fn check_stock(orders: &Orders<'_>, read: &Operation, response: &Response) -> Checked {
    let node = read.node;
    let mut listed = BTreeSet::new();
    let mut taken = 0;
    for id in response.reserved.iter().chain(&response.sold) {
        let Some(order) = orders.get(id) else {
            return Property::Validity.fails(both!(
                "{node} lists order {id}, which no client has placed.",
                "{node} 列出了订单 {id}，但没有客户端下过这个订单。"
            ));
        };
        if !listed.insert(id) {
            return Property::Conservation
                .fails(both!("{node} lists order {id} twice.", "{node} 重复列出了订单 {id}。"));
        }
        taken += order.amount;
    }
    let stock = if node.0 == 1 { SMALL_STOCK } else { LARGE_STOCK };
    let available = response.available;
    if available < 0 || available != stock - taken {
        return Property::Conservation.fails(both!(
            "{node} reports {available} units as available and {taken} as reserved or sold, but it started with {stock}.",
            "{node} 报告可用库存 {available} 件，已预留或售出 {taken} 件，但它的初始库存是 {stock} 件。"
        ));
    }
    Ok(())
}

fn check_state(
    ledger: &Ledger,
    id: i64,
    order: &Order<'_>,
    read: &Operation,
    response: &Response,
) -> Checked {
    let node = read.node;
    if response.sold.contains(&id) {
        return Ok(());
    }
    if precedes(order.confirmed, read) {
        return Property::Atomicity.fails(both!(
            "n1 had reported order {id} as confirmed, but {node} does not list it as sold.",
            "n1 已报告订单 {id} 确认完成，{node} 却没有把它列为已售出。"
        ));
    }
    if !response.reserved.contains(&id) {
        let Some(sold) = order.sold.filter(|it| it.is_done_by(read.sent_us)) else { return Ok(()) };
        return Property::Atomicity.fails(both!(
            "{} had listed order {id} as sold, but {node} lists it as neither reserved nor sold.",
            "{} 已把订单 {id} 列为已售出，但它在 {node} 上既未预留也未售出。",
            sold.node
        ));
    }
    if precedes(order.canceled, read) {
        return Property::Compensation.fails(both!(
            "{node} holds a reservation for order {id}, which n1 had already reported as canceled.",
            "n1 已报告订单 {id} 取消完成，{node} 却还为它预留着库存。"
        ));
    }
    if ledger.are_all_running()
        && ledger.is_settled(read)
        && order.last_sent_us + ledger.workload.settle_us() <= read.sent_us
    {
        return Property::Termination.fails(both!(
            "{node} still holds a reservation for order {id} after 1 s without faults.",
            "已有 1 s 没有故障，{node} 仍为订单 {id} 预留着库存。"
        ));
    }
    Ok(())
}

/// A reservation that has ended does not return. A read may show unsynced state, so those before a crash do not count.
fn check_finality(ledger: &Ledger, read: &Operation, response: &Response) -> Checked {
    let node = read.node;
    let earlier = ledger.responses().filter(|(it, _)| it.node == node && ledger.must_see(read, it));
    for id in &response.reserved {
        let held = earlier.clone().find(|(_, stock)| stock.reserved.contains(id)).map(|(it, _)| it);
        if earlier
            .clone()
            .any(|(it, stock)| stock.sold.contains(id) || precedes(held, it) && !stock.reserved.contains(id))
        {
            return Property::Compensation.fails(both!(
                "{node} reserved stock for order {id} again, after it had sold or released it.",
                "{node} 已售出或释放订单 {id} 的库存，之后却再次为它预留。"
            ));
        }
    }
    Ok(())
}
