// The impl of `monitor.md`, for the other examples to include.

use lamplight_protocol::*;

/// The invariant that no node's maximum ever decreases. It holds the last value of each node.
#[derive(Clone, PartialEq, Debug)]
struct Monotonic(Vec<u32>);

impl Monitor<Max> for Monotonic {
    /// The value before and after the step.
    type Violation = (u32, u32);

    fn new(nodes: u16, _: &()) -> Self {
        Monotonic(vec![0; usize::from(nodes)])
    }

    fn observe(&mut self, step: &Observation<Max>) -> Option<(u32, u32)> {
        let after = step.subject()?.0;
        let before = std::mem::replace(self.0.get_mut(step.node.index())?, after);
        (after < before).then_some((before, after))
    }
}
