//! The checker module for Zab.

lamplight_search::checker_module!(lamplight_zab::Zab);
