//! Where the picker and the first page list a protocol.

use super::Lang;
use crate::word;

/// A heading of the picker and the first page. They are shown in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[non_exhaustive]
pub enum Topic {
    /// The protocols that a newcomer should see first.
    StartHere,
    /// Consensus and atomic commit.
    Consensus,
    /// Locks, membership and failure detection.
    Coordination,
    /// Queues and file systems.
    Storage,
    /// Load balancing, caching and monitoring.
    Serving,
    /// Anything else.
    Other,
}

impl Topic {
    /// The heading's text.
    pub fn title(self, lang: Lang) -> &'static str {
        match self {
            Topic::StartHere => word!(lang, "Start here", "从这里开始"),
            Topic::Consensus => word!(lang, "Consensus and commit", "共识与提交"),
            Topic::Coordination => word!(lang, "Coordination", "协调"),
            Topic::Storage => word!(lang, "Messaging and storage", "消息与存储"),
            Topic::Serving => word!(lang, "Serving and operations", "服务与运维"),
            Topic::Other => word!(lang, "Other systems", "其他系统"),
        }
    }
}
