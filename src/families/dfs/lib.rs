//! Distributed file systems: HDFS, whose NameNode holds all metadata, and GlusterFS, which has no metadata server.
//!
//! Without features, this crate is a protocol library with no I/O. `check` adds the checker, `scene` the scenarios and
//! narration, `schema` the JSON Schema of the options, and `engine` the WebAssembly entry points.

#[cfg(feature = "check")]
mod check;
#[cfg(feature = "check")]
mod describe;
pub mod protocol;
#[cfg(feature = "scene")]
mod scenario;
#[cfg(feature = "scene")]
mod scene;

pub use protocol::gluster::Gluster;
pub use protocol::hdfs::Hdfs;
#[cfg(feature = "scene")]
pub use scene::{gluster::GlusterHeadline, hdfs::HdfsHeadline};

#[cfg(feature = "scene")]
lamplight_scene::family_protocols!(Hdfs, Gluster);
