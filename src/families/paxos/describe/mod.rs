//! Text that findings and narration share.

pub(crate) mod multi;
pub(crate) mod synod;
