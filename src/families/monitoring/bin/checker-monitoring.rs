//! The checker module for monitoring.

lamplight_search::checker_module!(lamplight_monitoring::Monitoring);
