//! Messages, records, responses and timers in words, for both findings and narration.

pub(crate) mod gluster;
pub(crate) mod hdfs;
