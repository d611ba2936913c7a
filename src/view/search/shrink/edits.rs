//! Random edits of a trace's interventions.

use std::mem::discriminant;

use super::plan::{Anchor, Plan, Style};
use crate::draw::{below, one_in, pick};
use crate::sim::random::Stream;
use crate::sim::{Doer, Unsynced};
use crate::subject::Act;
use crate::trial::Trace;

pub(super) fn draw_style(trace: &Trace, stream: &mut Stream) -> Style {
    let anchors = [Anchor::Time, Anchor::Elapsed, Anchor::Trigger, Anchor::Trigger, Anchor::Count];
    let anchor = pick(&anchors, stream).unwrap_or(Anchor::Trigger);
    let is_relative = matches!(anchor, Anchor::Elapsed | Anchor::Count);
    let has_background = trace.has_chaos() || trace.acts.iter().any(|applied| applied.by != Doer::Person);
    Style {
        anchor,
        closes_gaps: is_relative && one_in(2, stream),
        flattens: has_background && !one_in(3, stream),
    }
}

/// The plan without some interventions: a stretch of them, those of one kind or party, or a fault with its repair.
pub(super) fn remove(trace: &Trace, style: Style, stream: &mut Stream) -> Plan {
    let count = trace.acts.len();
    let first = below(count, stream);
    let Some(chosen) = trace.acts.get(first).map(|applied| &applied.act) else {
        return Plan::of(trace, style, &mut |_| true);
    };
    let is =
        |at: usize, test: &dyn Fn(&Act) -> bool| trace.acts.get(at).is_some_and(|applied| test(&applied.act));
    match below(8, stream) {
        0 => Plan::of(trace, style, &mut |at| !is(at, &|act| discriminant(act) == discriminant(chosen))),
        1 => Plan::of(trace, style, &mut |at| !is(at, &|act| act.subject() == chosen.subject())),
        2 => {
            let next = (first + 1..count).find(|at| is(*at, &|act| act.subject() == chosen.subject()));
            Plan::of(trace, style, &mut |at| at != first && Some(at) != next)
        }
        3 => Plan::of(trace, style, &mut |at| at != first),
        4 if one_in(2, stream) => Plan::of(trace, style, &mut |at| at > first),
        _ => {
            let length = (count >> (1 + below(count.ilog2() as usize, stream))).max(1);
            Plan::of(trace, style, &mut |at| !(first..first + length).contains(&at))
        }
    }
}

/// Replaces an intervention with a plainer one. Returns whether there is one.
pub(super) fn simplify(act: &mut Act, stream: &mut Stream) -> bool {
    *act = match *act {
        Act::Crash { node, unsynced, unsent: 1.. } => Act::Crash { node, unsynced, unsent: 0 },
        Act::Crash { node, unsynced: Unsynced::Torn | Unsynced::Kept, .. } | Act::CorruptTail { node } => {
            Act::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }
        }
        Act::Hold { event } => Act::Drop { event },
        Act::Delay { event, .. } if one_in(2, stream) => Act::Drop { event },
        Act::Delay { event, by_us } => Act::Delay { event, by_us: by_us / 2_000 * 1_000 },
        Act::Duplicate { event, after_us } => {
            Act::Duplicate { event, after_us: (after_us >> (1 + below(10, stream))) / 1_000 * 1_000 }
        }
        // One partition can replace several cuts, and a crash that only silences a node.
        Act::Cut { from, to, .. } => match pick(&[from, to], stream).and_then(|party| party.node()) {
            Some(node) => Act::Partition { groups: vec![vec![node]] },
            None => return false,
        },
        Act::Crash { node, .. } | Act::Pause { node } => Act::Partition { groups: vec![vec![node]] },
        _ => return false,
    };
    true
}
