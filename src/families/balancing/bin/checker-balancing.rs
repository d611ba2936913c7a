//! The checker module for load balancing.

lamplight_search::checker_module!(lamplight_balancing::Balancing);
