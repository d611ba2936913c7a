//! The checker module for two-phase commit.

lamplight_search::checker_module!(lamplight_commit::TwoPhaseCommit);
