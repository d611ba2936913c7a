//! The checker module for the counter.

lamplight_search::checker_module!(lamplight_counter::Counter);
