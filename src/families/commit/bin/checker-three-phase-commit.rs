//! The checker module for three-phase commit.

lamplight_search::checker_module!(lamplight_commit::ThreePhaseCommit);
