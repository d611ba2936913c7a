//! The types of releases 5588e95 and d06d5f3, and the participant [`Raft`] that uses them.
//!
//! Those types are exhaustive, so they cannot gain the variants and fields of membership changes, lease reads and follower
//! reads. Nothing here implements Raft: each item converts to the types of [`group`] and calls the same code as
//! [`Server`](crate::Server). A `widen` conversion is total. A `narrow` conversion returns `None` for what the older type
//! cannot represent, and its caller refuses or reports that.

#[cfg(feature = "check")]
pub(crate) mod check;
pub mod log;
#[cfg(feature = "check")]
pub mod measure;
pub mod message;
pub mod monitor;
pub mod options;
mod participant;
pub mod quorum;
pub mod reason;
#[cfg(feature = "scene")]
mod scenario;
#[cfg(feature = "scene")]
mod scene;
#[cfg(any(feature = "check", feature = "scene"))]
mod setup;
pub mod storage;

pub use participant::Raft;

use crate::group;
