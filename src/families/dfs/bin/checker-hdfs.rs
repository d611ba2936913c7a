//! The checker module for HDFS.

lamplight_search::checker_module!(lamplight_dfs::Hdfs);
