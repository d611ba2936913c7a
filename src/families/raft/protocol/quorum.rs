//! How many nodes are enough.

/// How many nodes make a majority of a cluster of `nodes`.
///
/// Always counted over the full size of the cluster: a node that is down, cut off or out still counts in the
/// size, or two quorums might not meet.
pub fn majority(nodes: u16) -> usize {
    usize::from(nodes) / 2 + 1
}
