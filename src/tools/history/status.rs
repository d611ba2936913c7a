//! What the checkers of transactions, sets and counters know of an operation's outcome.

/// How a transaction or an add ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Status {
    /// It was acknowledged at this event.
    Ok(u32),
    /// It had no effect.
    Failed,
    /// It may take effect at any time after its invocation, or never.
    Unknown,
}

impl Status {
    pub(crate) fn end(self) -> Option<u32> {
        if let Status::Ok(end) = self { Some(end) } else { None }
    }
}
