//! The checker module for Multi-Paxos.

lamplight_search::checker_module!(lamplight_paxos::MultiPaxos);
