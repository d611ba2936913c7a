//! A run in the forms of other tools.
//!
//! * [`mermaid`]: a sequence diagram. [`shiviz`]: a log with vector clocks. [`prometheus`]: the metrics.
//! * [`diagram`]: the space-time diagram as SVG; the stage's is [`super::svg`].
//!
//! The writers know no protocol and no recording: they work from [`super::account`] and from figures. `docs/reference/EXPORTS.md` describes what they write.

pub mod diagram;
pub mod mermaid;
pub mod prometheus;
pub mod shiviz;
mod story;
mod story_text;

pub use story::story_mermaid;
pub use story_text::story_text;
