//! The checker module for the consistent hashing store.

lamplight_search::checker_module!(lamplight_hashing::Server);
