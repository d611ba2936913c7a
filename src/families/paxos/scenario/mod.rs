//! The built-in scenarios of single-decree Paxos and Multi-Paxos.

pub mod multi_paxos;
pub mod paxos;
