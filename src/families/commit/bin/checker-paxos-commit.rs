//! The checker module for Paxos Commit.

lamplight_search::checker_module!(lamplight_commit::PaxosCommit);
