//! The scenarios of GlusterFS. n1 and n2 are mounts, n3 is the self-heal daemon, and the bricks start at n4.

use lamplight_scene::scenario::{Preset, Presets};
use lamplight_sim::{ClusterSetup, Intervention};

use super::Script;
use crate::protocol::gluster::{Gluster, Options};

type Setup = ClusterSetup<Gluster>;

fn volume(sets: u16, options: Options) -> Script<Gluster> {
    Script::new(3 + sets * options.replica, 2, Options { mounts: 2, heal_us: 600_000, ..options })
}

fn placement() -> Setup {
    let script = volume(2, Options { replica: 2, ..Options::default() });
    script.command(5, 1, "write doc one").command(5, 1, "write log two").command(140, 2, "read doc").0
}

fn brick_returns(skip_blame: bool) -> Setup {
    let mut options = Options::default();
    options.break_rules.skip_blame = skip_blame;
    let script =
        volume(1, options).command(5, 1, "write doc old").crash(80, &[4]).command(90, 1, "write doc new");
    script.restart(260, &[4]).command(280, 2, "read doc").0
}

/// Each mount is left with one data brick. n1 also reaches the third brick, if there is one.
fn partition(options: Options) -> Setup {
    let script = volume(1, options).command(5, 1, "write doc old").partition(80, &[2, 5]);
    let script = script.command(90, 1, "write doc cat").command(220, 2, "write doc dog");
    script.at(400, Intervention::Heal).command(410, 1, "read doc").0
}

/// The data bricks fail in turn.
fn arbiter() -> Setup {
    let script = volume(1, Options { arbiter: true, ..Options::default() }).command(5, 1, "write doc old");
    let script = script.crash(80, &[5]).command(90, 1, "write doc cat").crash(250, &[4]).restart(250, &[5]);
    script.command(260, 2, "write doc dog").restart(400, &[4]).command(410, 1, "read doc").0
}

fn contention() -> Setup {
    volume(1, Options::default()).command(5, 1, "write doc cat").command(15, 2, "write doc dog").0
}

impl Presets for Gluster {
    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("gluster/placement", "c2 was answered"),
        ("gluster/no-changelog", "violated"),
        ("gluster/self-heal", "cluster.heals = 1"),
        ("gluster/split-brain", "cluster.failures = 1"),
        ("gluster/quorum", "cluster.failures = 1"),
        ("gluster/arbiter", "cluster.failures = 1"),
        ("gluster/blocking-locks", "answers = 2"),
    ];

    fn presets() -> Vec<Preset<Gluster>> {
        vec![
            preset!(
                "placement",
                "Placement by hash",
                "按哈希放置",
                "The hash of its name sends each file to one replica set. Mount 2 finds doc without asking a metadata server.",
                "文件名的哈希值把每个文件分到一个副本集。挂载点 2 不必询问元数据服务器就能找到 doc。",
                placement()
            ),
            preset!(
                "no-changelog",
                "Broken: no brick is blamed",
                "错误做法：不标记待修复的 brick",
                "Brick 1 misses a write, but no changelog says so, and a reader gets its old text. For the fix, see “A brick returns and is healed”.",
                "brick 1 错过一次写入，却没有变更日志记下此事，于是读到了它的旧文本。修正见“brick 恢复后得到修复”。",
                brick_returns(true)
            ),
            preset!(
                "self-heal",
                "A brick returns and is healed",
                "brick 恢复后得到修复",
                "Brick 2 and brick 3 blame brick 1 for a missed write. Reads avoid brick 1 until the self-heal daemon has copied the file to it.",
                "brick 1 错过了写入，被 brick 2 和 brick 3 标记为待修复。在自愈守护进程把文件复制给 brick 1 之前，读取都会避开它。",
                brick_returns(false)
            ),
            preset!(
                "split-brain",
                "Split brain with two replicas",
                "两个副本的脑裂",
                "Each side of a partition accepts a write and blames the other. Afterwards, reads fail with EIO. For fixes, see “Three replicas with client quorum” and “An arbiter remembers who is stale”.",
                "分区两侧各接受一次写入，并把对方标记为待修复。此后读取以 EIO 失败。修正见“三个副本与客户端法定人数”和“仲裁 brick 记得谁已过时”。",
                partition(Options { replica: 2, quorum: false, ..Options::default() })
            ),
            preset!(
                "quorum",
                "Three replicas with client quorum",
                "三个副本与客户端法定人数",
                "In the same partition, mount 2 reaches only one of three bricks, so its write fails. The file keeps a source.",
                "同样的分区中，挂载点 2 只能联系到三个 brick 中的一个，写入因此失败。文件始终有源。",
                partition(Options::default())
            ),
            preset!(
                "arbiter",
                "An arbiter remembers who is stale",
                "仲裁 brick 记得谁已过时",
                "Brick 3 stores only changelogs. It blames brick 2, so a write that reaches only brick 2 and brick 3 fails instead of splitting the file.",
                "brick 3 只存储变更日志。它已把 brick 2 标记为待修复，因此只能访问 brick 2 和 brick 3 的写入会失败，而不会造成脑裂。",
                arbiter()
            ),
            preset!(
                "blocking-locks",
                "Two writers queue for a lock",
                "两个写入者排队等锁",
                "Mount 2 finds the lock on doc taken, and asks the bricks one at a time. Brick 1 queues its request until mount 1 unlocks.",
                "挂载点 2 发现 doc 的锁已被占用，于是逐个向 brick 请求。brick 1 把它的请求排入队列，直到挂载点 1 解锁。",
                contention()
            ),
        ]
    }
}
