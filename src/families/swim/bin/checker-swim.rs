//! The checker module for failure detection.

lamplight_search::checker_module!(lamplight_swim::Swim);
