//! A sharded transactional store: Percolator over Raft groups, as TiKV runs it.
//!
//! Without features, this crate is a protocol library with no I/O. `check` adds the checker, `scene` the scenarios and
//! narration, `schema` the JSON Schema of the options, and `engine` the WebAssembly entry points.

pub mod protocol;

pub use protocol::Transactions;
