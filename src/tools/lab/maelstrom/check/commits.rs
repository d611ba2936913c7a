//! Whether a kafka program shows that it keeps committed offsets.
//!
//! Maelstrom allows a listed offset to be arbitrarily old, so no single response proves that a commit was lost.

use std::collections::BTreeMap;

use crate::maelstrom::{History, Reply, Request};

/// Whether a node was asked for an offset that it had acknowledged, and yet no node ever listed a committed one.
pub(super) fn seem_discarded(history: &History) -> bool {
    let mut lowest = BTreeMap::new();
    let mut acknowledged = BTreeMap::new();
    for call in &history.calls {
        let Request::CommitOffsets { offsets } = &call.request else { continue };
        for (key, &offset) in offsets {
            lowest.entry(key).and_modify(|it: &mut i64| *it = offset.min(*it)).or_insert(offset);
            if call.reply == Reply::Done {
                acknowledged.entry((call.node, key)).or_insert(call.ended);
            }
        }
    }
    let mut was_asked = false;
    for call in &history.calls {
        let (Request::ListCommittedOffsets { keys }, Reply::Listed(listed)) = (&call.request, &call.reply)
        else {
            continue;
        };
        if listed.iter().any(|(key, offset)| lowest.get(key).is_some_and(|lowest| offset >= lowest)) {
            return false;
        }
        was_asked |=
            keys.iter().any(|key| acknowledged.get(&(call.node, key)).is_some_and(|it| *it < call.asked));
    }
    was_asked
}
