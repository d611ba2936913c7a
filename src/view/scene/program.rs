//! What a protocol adds if its nodes run a user's program.

use crate::Portray;
use crate::detail::Detail;
use crate::facts::ReadField;
use crate::model::SourceSpot;
use crate::sim::Recording;
use crate::story::FindEvidence;

/// Any step of a user's program may hold the mistake, so none is routine, and a story leaves out less.
pub struct Program<P: Portray> {
    /// The lines of the program that ran in a step.
    pub step_source: fn(&Detail<P>) -> Vec<SourceSpot>,
    /// Reads the program's fields for conditions.
    pub read_field: Option<ReadField<P>>,
    /// The clients' reads and writes, for the widget's `history` view.
    pub accesses: Option<fn(&Recording<P>) -> serde_json::Value>,
    /// The steps that the story of a failure points at.
    pub evidence: Option<FindEvidence<P>>,
}
