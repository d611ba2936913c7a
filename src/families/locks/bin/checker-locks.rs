//! The checker module for the distributed locks.

lamplight_search::checker_module!(lamplight_locks::Locks);
