//! The checker module for the cache.

lamplight_search::checker_module!(lamplight_cache::Cache);
