//! Inputs that a picture places on its stage. A host lays a native control over each.

use serde::Serialize;

use super::picture::Argument;
use crate::path::Point;
use crate::protocol::ClientId;

/// A box in which the reader types a client's command.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Control {
    /// Its top left corner and its size, in the units of its display list.
    pub at: Point,
    pub size: Point,
    pub client: ClientId,
    /// What it holds until the reader types.
    pub suggestion: String,
    /// Whether a workload runs, which a command must end.
    pub stops_load: bool,
    pub argument: Option<Argument>,
}
