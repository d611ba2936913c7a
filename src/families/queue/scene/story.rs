//! Stories follow a record, and its offset in a partition.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::{Queue, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Queue>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Appends { partition, offset, item, .. }
            | R::Acknowledged { partition, offset, item, .. }
            | R::Processes { partition, offset, item, .. },
        ) => vec![Kind::Request.of(&item), Kind::Index.of(&(partition, offset))],
        Clue::Reason(
            R::Acknowledges(item) | R::Deduplicates { item, .. } | R::Sends { item, is_retry: true, .. },
        ) => vec![Kind::Request.of(&item)],
        Clue::Reason(
            R::StoresOffset { partition, offset, .. }
            | R::Rewinds { partition, offset, .. }
            | R::Truncates { partition, end: offset, .. },
        ) => vec![Kind::Index.of(&(partition, offset))],
        Clue::Violation(
            V::LeaderCompleteness { partition, offset, item, .. }
            | V::LeaderCandidateCompleteness { partition, offset, item, .. }
            | V::LogMatching { partition, offset, item, .. }
            | V::Durability { partition, offset, item, .. }
            | V::ConsistentRead { partition, offset, item, .. }
            | V::NoDuplicates { partition, offset, item, .. }
            | V::ProducerOrder { partition, offset, item, .. },
        ) => vec![Kind::Request.of(item), Kind::Index.of(&(*partition, *offset))],
        Clue::Violation(
            V::AtLeastOnce { partition, offset, .. }
            | V::AtMostOnce { partition, offset, .. }
            | V::MonotonicOffsets { partition, from: offset, .. },
        ) => vec![Kind::Index.of(&(*partition, *offset))],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Queue>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::ProducerOrder { .. }) => say!(
            lang,
            "The committed log skips or reorders a producer's records.",
            "已提交的日志漏掉或打乱了生产者的记录。"
        ),
        _ => return None,
    })
}
