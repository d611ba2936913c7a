//! The checker module for the message queue.

lamplight_search::checker_module!(lamplight_queue::Queue);
