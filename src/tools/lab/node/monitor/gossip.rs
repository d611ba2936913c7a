//! The goals of efficient broadcast. They apply until a run's first fault.

use std::collections::{BTreeSet, VecDeque};

use lamplight_protocol::{EffectBody, Observation};

use super::ledger::{Ledger, Operation};
use super::property::{Checked, Property};
use crate::node::Foreign;
use crate::request::{Request, Response};

const LATENCY_MS_MAX: u64 = 200;
const MESSAGES_PER_BROADCAST_MAX: usize = 3;
/// Batching saves nothing under a light load, so messages are judged only over this many broadcasts within `WINDOW_US`.
const WINDOW_BROADCASTS: usize = 100;
const WINDOW_US: u64 = 1_000_000;

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Traffic {
    sent: usize,
    pub received: usize,
    /// The time and `sent` at each of the latest acknowledged broadcasts.
    window: VecDeque<(u64, usize)>,
}

impl Traffic {
    pub(super) fn observe(&mut self, step: &Observation<'_, Foreign>) {
        self.sent += step.effects.iter().filter(|it| matches!(it.body, EffectBody::Send { .. })).count();
    }

    pub(super) fn check(&mut self, ledger: &Ledger, operation: &Operation, response: &Response) -> Checked {
        match operation.request {
            // A network that duplicates messages counts as calm, but it causes further replies.
            _ if !ledger.is_fault_free() || self.received > self.sent => Ok(()),
            Request::Broadcast { .. } => self.check_messages(ledger.now_us),
            _ => check_latency(ledger, operation, response),
        }
    }

    fn check_messages(&mut self, now_us: u64) -> Checked {
        self.window.push_back((now_us, self.sent));
        let oldest = (self.window.len() > WINDOW_BROADCASTS).then(|| self.window.pop_front()).flatten();
        let Some((start_us, before)) = oldest else { return Ok(()) };
        let sent = self.sent - before;
        if now_us > start_us + WINDOW_US || sent <= MESSAGES_PER_BROADCAST_MAX * WINDOW_BROADCASTS {
            return Ok(());
        }
        let each = sent as f64 / WINDOW_BROADCASTS as f64;
        Property::MessageGoal.fails(both!(
            "the nodes sent {sent} messages during the last {WINDOW_BROADCASTS} broadcasts, which is {each} per broadcast. The goal is at most {MESSAGES_PER_BROADCAST_MAX}.",
            "最近 {WINDOW_BROADCASTS} 次广播期间，节点间共发送了 {sent} 条消息，平均每次广播 {each} 条，目标是不超过 {MESSAGES_PER_BROADCAST_MAX} 条。"
        ))
    }
}

/// Latency counts from a broadcast's arrival, so a late acknowledgment gains nothing.
fn check_latency(ledger: &Ledger, read: &Operation, response: &Response) -> Checked {
    let delivered = BTreeSet::from_iter(&response.messages);
    let missing = ledger.operations().filter_map(|it| match it.request {
        Request::Broadcast { message } if !delivered.contains(&message) => {
            Some((read.arrived_us?.checked_sub(it.arrived_us?)? / 1_000, message, it.node))
        }
        _ => None,
    });
    let Some((ms, message, origin)) = missing.max().filter(|(ms, ..)| *ms > LATENCY_MS_MAX) else {
        return Ok(());
    };
    Property::LatencyGoal.fails(both!(
        "{ms} ms after {origin} was asked to broadcast message {message}, {} had still not delivered it. The goal is {LATENCY_MS_MAX} ms.",
        "{origin} 收到消息 {message} 的广播请求 {ms} ms 之后，{} 仍未交付它，目标是不超过 {LATENCY_MS_MAX} ms。",
        read.node
    ))
}
