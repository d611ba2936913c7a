//! The definition of a chaos experiment, and the fault plan that it draws for each seed (`docs/guides/EXPERIMENTS.md`).

mod definition;
mod exposure;
mod faults;
mod file;
mod schedule;

pub use definition::{Definition, Effect, ExperimentError, ExperimentFile, KINDS, SEEDS_MAX, THIS_NODE};
pub use exposure::{Exposure, Injection, LinkChange, Reach};
pub use faults::Topology;
pub use schedule::{Strike, draw};
