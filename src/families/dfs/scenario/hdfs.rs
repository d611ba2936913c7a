//! The scenarios of HDFS. n1 is the NameNode and n2 is a writer. The DataNodes follow the writers.

use lamplight_protocol::NodeId;
use lamplight_scene::scenario::{Preset, Presets};
use lamplight_sim::{ClusterSetup, Intervention};

use super::Script;
use crate::protocol::hdfs::{Hdfs, Operation, Options, Rule};

type Setup = ClusterSetup<Hdfs>;

fn cluster(writers: u16, data_nodes: u16, broken: Option<Rule>) -> Script<Hdfs> {
    let mut options = Options { writers, ..Options::default() };
    broken.into_iter().for_each(|rule| options.break_rules.break_rule(rule.into()));
    Script::new(1 + writers + data_nodes, writers, options)
}

/// The first pipeline is n3, n5, n6.
fn middle_node_dies(broken: Option<Rule>) -> Setup {
    let script = cluster(1, 4, broken).command(30, 1, "hsync log ab").crash(150, &[5]);
    script.command(160, 1, "hsync log c").command(160, 1, "close log").0
}

fn stale_replica(broken: Option<Rule>) -> Setup {
    let script = cluster(1, 4, broken).command(30, 1, "hsync log ab").partition(150, &[3]).command(
        150,
        1,
        "hsync log c",
    );
    script.at(499, Intervention::Heal).command(520, 1, "read log").command(520, 1, "close log").0
}

/// A replacement DataNode joins a pipeline only under a new stamp. With replacement, the write would therefore fail, and no
/// reader could miss an acknowledged byte.
fn unchanged_stamp() -> Setup {
    let mut setup = stale_replica(Some(Rule::KeepGenerationStamp));
    setup.options.replace_datanode = false;
    setup
}

/// The second packet reaches only the first DataNode, n4.
fn writer_vanishes(broken: Option<Rule>) -> Setup {
    let script = cluster(2, 3, broken).command(30, 1, "hsync log ab").partition(150, &[2, 4]).command(
        150,
        1,
        "hsync log c",
    );
    let script = script.crash(175, &[2]).at(175, Intervention::Heal);
    script.command(190, 2, "hsync log x").command(480, 2, "hsync log x").command(480, 2, "read log").0
}

fn rack_lost(broken: Option<Rule>) -> Setup {
    let script = cluster(1, 6, broken).command(30, 1, "hsync log abcdef").command(30, 1, "close log");
    script.crash(350, &[3, 4, 5]).command(1_100, 1, "read log").0
}

fn power_cut(write: &str) -> Setup {
    let script = cluster(1, 4, None).command(30, 1, "hsync log ab").command(30, 1, write);
    let script = script.crash(220, &[1, 2, 3, 4, 5, 6]).restart(280, &[1, 2, 3, 4, 5, 6]);
    script.command(300, 1, "recover log").command(300, 1, "read log").0
}

fn closed_file(broken: Option<Rule>) -> Script<Hdfs> {
    cluster(1, 4, broken).command(30, 1, "hsync log abc").command(30, 1, "close log")
}

fn bit_rot(broken: Option<Rule>) -> Setup {
    let rot = Intervention::Operation { node: NodeId(2), operation: Operation::Corrupt };
    closed_file(broken).at(220, rot).command(230, 1, "read log").0
}

/// The counterpart of `replace-datanode`: the same failure under Hadoop's policy `NEVER`.
fn without_replacement() -> Setup {
    let mut setup = middle_node_dies(None);
    setup.options.replace_datanode = false;
    setup
}

fn power_cut_after_close(write: &str) -> Setup {
    let script = cluster(1, 4, None).command(30, 1, write).command(30, 1, "close log");
    let script = script.crash(220, &[3, 4, 5, 6]).restart(280, &[3, 4, 5, 6]);
    script.command(320, 1, "read log").0
}

impl Presets for Hdfs {
    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("hdfs/pipeline", "n1.length = 3"),
        ("hdfs/early-ack", "violated"),
        ("hdfs/middle-node-dies", "n2.length = 3"),
        ("hdfs/no-new-stamp", "violated"),
        ("hdfs/stale-replica", "n1.open_files = 0 and n1.stamp = 1002 and n3.replicas = 0"),
        ("hdfs/no-block-recovery", "violated"),
        ("hdfs/writer-vanishes", "cluster.block_recoveries = 1"),
        ("hdfs/one-rack", "n1.missing = 1"),
        ("hdfs/rack-lost", "cluster.copies = 2 and n1.under_replicated = 0"),
        ("hdfs/power-cut", "cluster.lost = 1"),
        ("hdfs/power-cut-hsync", "cluster.block_recoveries = 1"),
        ("hdfs/no-checksums", "violated"),
        ("hdfs/bit-rot", "cluster.copies = 1 and n1.under_replicated = 0"),
        ("hdfs/safe-mode", "time >= 300ms and n1.live = 4 and not n1.safe_mode"),
        ("hdfs/replace-datanode", "n2.length = 3"),
        ("hdfs/close-without-sync", "cluster.lost = 3"),
        ("hdfs/hsync-before-close", "answers = 3"),
    ];

    fn presets() -> Vec<Preset<Hdfs>> {
        vec![
            preset!(
                "pipeline",
                "A write through three DataNodes",
                "经过三个 DataNode 的写入",
                "The NameNode picks three DataNodes in two racks. The bytes flow from one to the next, and never through the NameNode.",
                "NameNode 在两个机架中选出三个 DataNode。字节从一个节点流向下一个，从不经过 NameNode。",
                closed_file(None).command(30, 1, "read log").0
            ),
            preset!(
                "early-ack",
                "Broken: the first DataNode acks alone",
                "错误做法：第一个 DataNode 独自确认",
                "DataNode 1 acknowledges each packet at once, so the writer counts on replicas that do not have it. For the fix, see “The middle DataNode dies”.",
                "DataNode 1 立即确认每个数据包，于是写入者依赖的副本其实并没有这些数据。修正见“中间的 DataNode 宕机”。",
                middle_node_dies(Some(Rule::AckBeforeDownstream))
            ),
            preset!(
                "middle-node-dies",
                "The middle DataNode dies",
                "中间的 DataNode 宕机",
                "The acknowledgement does not come. With replacement turned off, the writer drops DataNode 3, moves the survivors to stamp 1002, and sends the packet again. For Hadoop's default, see “A failed DataNode is replaced”.",
                "确认迟迟不来。这里关闭了节点替换，写入者剔除 DataNode 3，把其余副本改为世代戳 1002，然后重发数据包。Hadoop 的默认行为见“替换故障的 DataNode”。",
                without_replacement()
            ),
            preset!(
                "no-new-stamp",
                "Broken: recovery keeps the stamp",
                "错误做法：恢复时沿用世代戳",
                "DataNode 1 misses a write and returns with the same stamp as the others, so a reader gets a short file. For the fix, see “A stale replica returns”.",
                "DataNode 1 错过一次写入，回来时世代戳却与其他副本相同，于是读到的文件变短了。修正见“过时的副本回来了”。",
                unchanged_stamp()
            ),
            preset!(
                "stale-replica",
                "A stale replica returns",
                "过时的副本回来了",
                "DataNode 1 returns with stamp 1001, but the block has 1002. No reader is sent to it, and it is deleted once the block is complete.",
                "DataNode 1 带着世代戳 1001 回来，而块的世代戳已是 1002。读取不会被引向它；块完成后，它被删除。",
                stale_replica(None)
            ),
            preset!(
                "no-block-recovery",
                "Broken: closing without block recovery",
                "错误做法：不做块恢复就关闭文件",
                "The edit log does not have the length of an open block, so closing the file drops synced bytes. For the fix, see “The writer vanishes”.",
                "编辑日志中没有正在写入的块的长度，因此关闭文件会丢掉已同步的字节。修正见“写入者消失”。",
                writer_vanishes(Some(Rule::SkipBlockRecovery))
            ),
            preset!(
                "writer-vanishes",
                "The writer vanishes",
                "写入者消失",
                "Writer 1 crashes and leaves replicas of different lengths. After the soft limit, writer 2's append starts a recovery that agrees on length 2.",
                "写入者 1 崩溃，留下长度不同的副本。软限制过后，写入者 2 的追加触发恢复，各副本统一为长度 2。",
                writer_vanishes(None)
            ),
            preset!(
                "one-rack",
                "Broken: all replicas in one rack",
                "错误做法：所有副本在同一机架",
                "Rack 1 fails with all three replicas of b1, and the file cannot be read. For the fix, see “A rack is lost”.",
                "机架 1 故障，b1 的三个副本都在其中，文件无法读取。修正见“整个机架故障”。",
                rack_lost(Some(Rule::IgnoreRacks))
            ),
            preset!(
                "rack-lost",
                "A rack is lost",
                "整个机架故障",
                "Each block has replicas in both racks. When the heartbeats from rack 1 stop, the NameNode has the survivors copied.",
                "每个块在两个机架中都有副本。机架 1 的心跳停止后，NameNode 安排复制幸存的副本。",
                rack_lost(None)
            ),
            preset!(
                "power-cut",
                "A power cut after hflush",
                "hflush 之后断电",
                "Three DataNodes acknowledged “c” from memory, and all three lose it. For the fix, see “A power cut after hsync”.",
                "三个 DataNode 确认“c”时它只在内存中，断电后三者都丢失了它。修正见“hsync 之后断电”。",
                power_cut("hflush log c")
            ),
            preset!(
                "power-cut-hsync",
                "A power cut after hsync",
                "hsync 之后断电",
                "Each DataNode called fsync before it acknowledged, so recovery finds all three bytes.",
                "每个 DataNode 都在确认前调用了 fsync，因此恢复找回了全部三个字节。",
                power_cut("hsync log c")
            ),
            preset!(
                "no-checksums",
                "Broken: checksums are ignored",
                "错误做法：忽略校验和",
                "A bit flips on DataNode 1's disk, and the reader returns “Abc”. For the fix, see “A checksum finds bit rot”.",
                "DataNode 1 的磁盘上发生比特翻转，读取返回了“Abc”。修正见“校验和发现静默损坏”。",
                bit_rot(Some(Rule::IgnoreChecksums))
            ),
            preset!(
                "bit-rot",
                "A checksum finds bit rot",
                "校验和发现静默损坏",
                "The reader rejects DataNode 1's replica and uses another. The NameNode has the corrupt one replaced.",
                "读取方拒绝 DataNode 1 的副本，改用另一个。NameNode 安排替换损坏的副本。",
                bit_rot(None)
            ),
            preset!(
                "safe-mode",
                "The NameNode restarts",
                "NameNode 重启",
                "The edit log has the files, but not where their blocks are. A write waits until block reports have ended safe mode.",
                "编辑日志中有文件，却没有块的位置。写入要等到块报告使安全模式结束。",
                closed_file(None).crash(220, &[1]).restart(250, &[1]).command(260, 1, "hsync log d").0
            ),
            preset!(
                "replace-datanode",
                "A failed DataNode is replaced",
                "替换故障的 DataNode",
                "DataNode 3 dies. The writer has “ab” copied to DataNode 2 and adds it to the pipeline, so “c” also reaches three DataNodes.",
                "DataNode 3 宕机。写入者让“ab”复制到 DataNode 2，并把它加入流水线，因此“c”同样到达三个 DataNode。",
                middle_node_dies(None)
            ),
            preset!(
                "close-without-sync",
                "A power cut after close",
                "关闭文件之后断电",
                "By default, Hadoop does not call fsync on close. The DataNodes lose power, and a closed file is lost. For the fix, see “hsync before close”.",
                "Hadoop 默认在关闭文件时不调用 fsync。DataNode 断电后，已关闭的文件丢失了。修正见“关闭之前先 hsync”。",
                power_cut_after_close("hflush log abc")
            ),
            preset!(
                "hsync-before-close",
                "hsync before close",
                "关闭之前先 hsync",
                "The writer calls hsync before it closes the file, so the same power cut loses nothing.",
                "写入者在关闭文件之前调用了 hsync，因此同样的断电不会丢失任何内容。",
                power_cut_after_close("hsync log abc")
            ),
        ]
    }
}
