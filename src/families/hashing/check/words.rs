//! How findings name versions, membership and transfers.

use std::sync::Arc;

use lamplight_check::{evidence, evidence_word};

use crate::protocol::store::{Dynamo, Status, Version};

/// What a version says: its value, or `None` if it is a tombstone.
pub(super) type Content = Option<Arc<str>>;

pub(super) fn content_of(version: &Version) -> Content {
    (!version.is_deleted).then(|| version.value.clone())
}

pub(super) fn content(content: &Content) -> String {
    content.as_ref().map_or_else(|| evidence!("a tombstone", "墓碑"), |value| format!("“{value}”"))
}

pub(super) fn version(version: &Version) -> String {
    content(&content_of(version))
}

pub(super) fn status(status: Status) -> &'static str {
    match status {
        Status::Outside => evidence_word!("outside the ring", "在环外"),
        Status::Joining => evidence_word!("joining", "正在加入"),
        Status::Member => evidence_word!("a member", "成员"),
        Status::Leaving => evidence_word!("leaving", "正在离开"),
    }
}

/// Whether a replica counts toward a quorum.
pub(super) fn counts(counts: bool) -> &'static str {
    if counts { evidence_word!("counts", "计入") } else { evidence_word!("does not count", "不计入") }
}

/// How far a node's range transfer is.
pub(super) fn transfer(node: &Dynamo) -> String {
    match node.transfer().map(|transfer| transfer.progress()) {
        Some((_, done, sources)) => {
            evidence!(
                "sources that have sent all their keys: {done} of {sources}",
                "{sources} 个数据源中有 {done} 个已发完"
            )
        }
        None => evidence!("no transfer is in progress", "没有进行中的传输"),
    }
}
