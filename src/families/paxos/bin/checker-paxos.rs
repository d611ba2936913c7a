//! The checker module for Paxos.

lamplight_search::checker_module!(lamplight_paxos::Synod);
