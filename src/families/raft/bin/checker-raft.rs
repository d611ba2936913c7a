//! The checker module for Raft.

lamplight_search::checker_module!(lamplight_raft::Server);
