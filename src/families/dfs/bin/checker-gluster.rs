//! The checker module for GlusterFS.

lamplight_search::checker_module!(lamplight_dfs::Gluster);
