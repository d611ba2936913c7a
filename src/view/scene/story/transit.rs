//! An arrow is drawn where its message arrives. These notes say when it was sent, where its place would mislead.

use super::log::{Fault, Log, Record, Trigger};
use crate::lang::time;
use crate::sim::Address;
use crate::{Lang, say};

/// A message that takes this long is noted as slow.
const SLOW_US: u64 = 50_000;

/// The step that sent a message, and the position of the effect in it.
type Origin = (u32, usize);

/// The sender, receiver and origin of each arrow so far.
#[derive(Default)]
pub(super) struct Transit(Vec<((Address, Address), Origin)>);

impl Transit {
    /// Call this for each arrow, in the order of the arrivals.
    pub(super) fn note(&mut self, log: &Log, arrival: &Record, effect: usize, lang: Lang) -> Option<String> {
        let sender = log.get(arrival.cause?)?;
        let origin = (sender.index, effect);
        let route = (sender.party?, arrival.party?);
        let is_repeated = self.0.contains(&(route, origin));
        let is_overtaken = self.0.iter().any(|earlier| earlier.0 == route && earlier.1 > origin);
        self.0.push((route, origin));
        let took_us = arrival.time_us.saturating_sub(sender.time_us);
        Some(if is_repeated {
            say!(lang, "duplicate", "重复")
        } else if let Some(note) = crash_note(log, sender.index, arrival.index, lang) {
            note
        } else if took_us >= SLOW_US {
            say!(lang, "sent {} earlier", "{} 前发出", time(took_us, lang))
        } else if is_overtaken {
            say!(lang, "sent earlier, overtaken", "先发后至")
        } else {
            return None;
        })
    }
}

/// The note for a message whose sender crashes after the step `sent` and before the step `end`.
pub(super) fn crash_note(log: &Log, sent: u32, end: u32, lang: Lang) -> Option<String> {
    let sender = log.get(sent)?.party;
    let mut meanwhile = log.since(sent).iter().take_while(|it| it.index < end);
    let has_crashed = meanwhile.any(|it| it.trigger == Trigger::Fault(Fault::Crash) && it.party == sender);
    has_crashed.then(|| say!(lang, "sent before the crash", "崩溃前发出"))
}
