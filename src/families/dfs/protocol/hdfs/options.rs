//! Options, the roles and racks that they assign to nodes, and the rules that can be broken.

use std::ops::Range;

use lamplight_protocol::{NodeId, OptionError, Problem, rules};
use serde::{Deserialize, Serialize};

use crate::protocol::out_of_range;

/// The first node is the NameNode.
pub const NAME_NODE: NodeId = NodeId(0);
pub(super) const WRITERS_MAX: u16 = 4;
const DATA_NODES_MAX: u16 = 12;
const RACKS_MAX: u16 = 4;
const REPLICATION_MAX: u16 = 5;
const BLOCK_SIZE_MAX: u8 = 16;
const DURATION_US_MIN: u64 = 10_000;
const DURATION_US_MAX: u64 = 3_600_000_000;

/// The options of a cluster. Its first node is the NameNode, the next are the writers, and the rest are DataNodes.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "HdfsOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Options {
    /// The number of nodes that run the HDFS client library. They write and read.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = WRITERS_MAX)))]
    pub writers: u16,
    /// The number of racks. The DataNodes are divided among them in order.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = RACKS_MAX)))]
    pub racks: u16,
    /// How many replicas each block should have.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = REPLICATION_MAX)))]
    pub replication: u16,
    /// The fewest DataNodes that a pipeline may have.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = REPLICATION_MAX)))]
    pub min_replication: u16,
    /// The size of a block, in bytes.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = BLOCK_SIZE_MAX)))]
    pub block_size: u8,
    /// The time between a DataNode's heartbeats, in µs. A DataNode that is silent for four intervals is considered dead.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub heartbeat_us: u64,
    /// How long a node waits for a response, in µs. A command fails after 20 times as long.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub timeout_us: u64,
    /// The soft limit of a lease, in µs. The hard limit is four times as long.
    #[cfg_attr(feature = "schema", schemars(range(min = DURATION_US_MIN, max = DURATION_US_MAX)))]
    pub lease_us: u64,
    /// Whether a writer adds a DataNode to a short pipeline, as under Hadoop's default policy for
    /// `dfs.client.block.write.replace-datanode-on-failure`. It needs a `replication` of at least 3.
    pub replace_datanode: bool,
    /// Whether a DataNode finalizes a replica without fsync, unless it received an hsync for it. This is Hadoop's default:
    /// `dfs.datanode.synconclose` is false.
    pub close_without_sync: bool,
    /// Rules to break on purpose.
    pub break_rules: BreakRules,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            writers: 1,
            racks: 2,
            replication: 3,
            min_replication: 1,
            block_size: 4,
            heartbeat_us: 100_000,
            timeout_us: 60_000,
            lease_us: 300_000,
            replace_datanode: true,
            close_without_sync: true,
            break_rules: BreakRules::default(),
        }
    }
}

impl Options {
    /// The numbers of the DataNodes in a cluster of this size.
    pub fn data_nodes(&self, nodes: u16) -> Range<u16> {
        self.writers.saturating_add(1)..nodes
    }

    /// A DataNode's rack, counted from 0.
    pub fn rack(&self, node: NodeId, nodes: u16) -> u16 {
        let all = self.data_nodes(nodes);
        let count = (all.len() as u16).max(1);
        node.0.saturating_sub(all.start) * self.racks.min(count) / count
    }

    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut invalid = out_of_range(&[
            ("writers", self.writers.into(), 1, WRITERS_MAX.into()),
            ("racks", self.racks.into(), 1, RACKS_MAX.into()),
            ("replication", self.replication.into(), 1, REPLICATION_MAX.into()),
            ("min_replication", self.min_replication.into(), 1, REPLICATION_MAX.into()),
            ("block_size", self.block_size.into(), 1, BLOCK_SIZE_MAX.into()),
            ("heartbeat_us", self.heartbeat_us, DURATION_US_MIN, DURATION_US_MAX),
            ("timeout_us", self.timeout_us, DURATION_US_MIN, DURATION_US_MAX),
            ("lease_us", self.lease_us, DURATION_US_MIN, DURATION_US_MAX),
        ]);
        if !invalid.is_empty() {
            return invalid;
        }
        let (low, high) = (1 + self.writers + self.min_replication, 1 + self.writers + DATA_NODES_MAX);
        if !(low..=high).contains(&nodes) {
            let problem = Problem::custom(
                &format!(
                    "must be from {low} to {high}: the NameNode, the writers, and min_replication to 12 DataNodes"
                ),
                &format!(
                    "必须在 {low} 到 {high} 之间：NameNode、写入者，以及 min_replication 到 12 个 DataNode"
                ),
            );
            invalid.push(OptionError::new("nodes", problem));
        }
        if self.min_replication > self.replication {
            let problem = Problem::custom("must not exceed replication", "不能超过 replication");
            invalid.push(OptionError::new("min_replication", problem));
        }
        invalid
    }
}

rules! {
    /// A DataNode acknowledges a packet without waiting for the rest of the pipeline.
    ack_before_downstream => AckBeforeDownstream,
    /// Pipeline recovery keeps the block's generation stamp, so a stale replica looks current.
    keep_generation_stamp => KeepGenerationStamp,
    /// A DataNode accepts a late pipeline setup that lowers its replica's generation stamp (as in HDFS-7065).
    accept_older_stamp => AcceptOlderStamp,
    /// A DataNode treats hsync as hflush, and does not call fsync.
    hsync_without_fsync => HsyncWithoutFsync,
    /// The NameNode gives a file to a second writer while the first one's lease is valid.
    grant_second_lease => GrantSecondLease,
    /// Lease recovery closes a file at the length in the edit log, without asking the DataNodes.
    skip_block_recovery => SkipBlockRecovery,
    /// Block recovery chooses the longest replica's length instead of the shortest.
    recover_longest => RecoverLongest,
    /// A replica that is under recovery still accepts packets from the old writer.
    recover_without_fencing => RecoverWithoutFencing,
    /// Nodes do not verify the checksums of the bytes that they receive.
    ignore_checksums => IgnoreChecksums,
    /// The NameNode places replicas without regard to racks.
    ignore_racks => IgnoreRacks,
    /// The NameNode responds without syncing its edit log.
    skip_edit_sync => SkipEditSync,
}
