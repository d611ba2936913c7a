//! Finds a run that violates a property or meets a condition, and shrinks it (`docs/guides/SEARCH.md`).
//!
//! There are no threads, clocks or I/O here. Long work advances in slices, and gives the same result natively and in
//! WebAssembly, whatever the size of the slices.
//!
//! The search, the explorer and the shrinker are generic only in `adapter`. They see the protocol through the traits in `subject`, so they are
//! compiled once.

// Modules name each layer as `crate::LAYER`.
use lamplight_check as check;
use lamplight_protocol::{self as protocol, sorted};
use lamplight_scene::{self as scene, lang, say, word};
use lamplight_sim as sim;

mod adapter;
mod analyzer;
mod catalog;
mod checker;
pub mod distribution;
mod draw;
mod examine;
mod exploration;
mod finder;
mod injector;
mod job;
mod limits;
mod liveness;
mod meter;
mod module;
mod narration;
mod properties;
mod report;
mod request;
mod shrink;
mod subject;
mod trial;

pub use analyzer::Analyzer;
pub use checker::Checker;
pub use job::{Job, SHRINK_STEPS};
pub use report::{Counterexample, Line, Phase, Progress, Size};
pub use request::SearchRequest;
