//! A limit on the work of all checks inside a closure, for callers that reach them through a protocol's own function.

use std::cell::Cell;

thread_local! {
    static REMAINING: Cell<Option<usize>> = const { Cell::new(None) };
}

/// Runs `check`, and returns the work that its searches did. After `allowance`, they leave their histories undecided.
/// They do not minimize a contradiction, which can take a hundred times as long as finding it.
pub fn within_allowance<T>(allowance: usize, check: impl FnOnce() -> T) -> (T, usize) {
    struct Restore(Option<usize>);
    impl Drop for Restore {
        fn drop(&mut self) {
            REMAINING.set(self.0);
        }
    }
    let _restore = Restore(REMAINING.replace(Some(allowance)));
    let result = check();
    (result, allowance - REMAINING.get().unwrap_or(allowance))
}

/// Takes one unit of work from the allowance. Returns whether there was one, or there is no limit.
pub(super) fn spend() -> bool {
    let remaining = REMAINING.get();
    REMAINING.set(remaining.map(|units| units.saturating_sub(1)));
    remaining != Some(0)
}

/// Whether this is inside [`within_allowance`].
pub(super) fn is_limited() -> bool {
    REMAINING.get().is_some()
}
