//! Identifies one of a seed's runs, so that it can be repeated.

use serde::{Deserialize, Serialize};

use super::strikes::Strike;

#[derive(Clone, Serialize, Deserialize)]
pub(in crate::grader) struct Kept {
    /// The positions of the moves that shrinking has left.
    pub(super) moves: Vec<usize>,
    pub(super) strike: Option<Strike>,
}
