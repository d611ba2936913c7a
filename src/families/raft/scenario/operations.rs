//! Single-server changes, the election timer, and forced recovery.

use lamplight_protocol::key_value::Command;
use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::scenario::preset::Preset;
use lamplight_scene::word;
use lamplight_sim::{DiskOptions, LinkOptions, Scripted};

use super::{Act, Setup, at, crash, group, preset, put, restart};
use crate::Server;
use crate::protocol::{Operation, Options, Rule};

/// It makes n1 the first leader.
const SEED: u64 = 7;

pub(super) fn presets() -> [Preset<Server>; 7] {
    [
        preset(
            "single-server-change",
            |l| word!(l, "Adding a server in one step", "一步添加服务器"),
            |l| {
                word!(
                    l,
                    "n4 catches up, and one entry makes it a voter. Majorities of three and of four voters always overlap, so no joint configuration is needed.",
                    "n4 追上日志后，一个条目就使它成为投票成员。三个成员的多数派与四个成员的多数派总有交集，因此不需要联合配置。"
                )
            },
            SEED,
            single_server_change,
        ),
        preset(
            "competing-changes",
            |l| word!(l, "Two leaders each remove a server", "两任领导者各移除一台服务器"),
            |l| {
                word!(
                    l,
                    "n1 is cut off with an uncommitted change. Its successor n2 must commit an entry of its own term before it begins another, so nothing is lost.",
                    "n1 带着未提交的变更被隔离。继任的 n2 必须先提交本任期的条目才能开始另一次变更，因此不会丢失数据。"
                )
            },
            SEED,
            || competing_changes(None),
        ),
        preset(
            "competing-changes-broken",
            |l| word!(l, "The membership bug of 2015", "2015 年的成员变更缺陷"),
            |l| {
                word!(
                    l,
                    "n2 removes a server as soon as it is elected. Its majority does not overlap that of n1's uncommitted change, and a committed write is lost.",
                    "n2 一当选就移除服务器。它的多数派与 n1 未提交的变更的多数派没有交集，已提交的写入因此丢失。"
                )
            },
            SEED,
            || competing_changes(Some(Rule::ChangeBeforeOwnCommit)),
        ),
        preset(
            "election-timer",
            |l| word!(l, "A candidate that cannot win", "无法当选的候选人"),
            |l| {
                word!(
                    l,
                    "n3 always times out first, but its log is too old. n2 refuses it and lets its own timer run, so n2 is elected.",
                    "n3 总是最先超时，但它的日志太旧。n2 拒绝它，同时让自己的定时器继续计时，因此 n2 得以当选。"
                )
            },
            SEED,
            || election_timer(None),
        ),
        preset(
            "election-timer-broken",
            |l| word!(l, "Resetting the timer on every request", "每个请求都重置定时器"),
            |l| {
                word!(
                    l,
                    "n2 resets its election timer even when it refuses n3. n3 can never win and n2 never starts, so the cluster stays without a leader.",
                    "n2 即使拒绝 n3 也会重置选举定时器。n3 永远无法当选，n2 永远不会参选，集群一直没有领导者。"
                )
            },
            SEED,
            || election_timer(Some(Rule::ResetTimerOnEveryRequest)),
        ),
        preset(
            "forced-recovery",
            |l| word!(l, "Forced recovery", "强制恢复"),
            |l| {
                word!(
                    l,
                    "Two of three nodes are gone, so an operator forces n3 to form a new cluster. It serves again, but without the committed write a=2.",
                    "三个节点中有两个已经宕机，运维人员于是强制 n3 组建新集群。它恢复了服务，却缺少已提交的写入 a=2。"
                )
            },
            SEED,
            forced_recovery,
        ),
        preset(
            "two-clusters",
            |l| word!(l, "Old members return after a forced recovery", "强制恢复后旧成员重新上线"),
            |l| {
                word!(
                    l,
                    "n1 and n2 restart with their old data and elect a leader of their own. The two clusters ignore each other, and both accept writes.",
                    "n1 和 n2 带着旧数据重启，并选出了自己的领导者。两个集群互不理会，都在接受写入。"
                )
            },
            SEED,
            two_clusters,
        ),
    ]
}

fn ask(node: u16, operation: Operation) -> Act {
    Act::Operation { node: NodeId(node), operation }
}

fn drift(at_us: u64, node: u16, drift_ppm: i32) -> Scripted<Act> {
    at(at_us, Act::Clock { node: NodeId(node), skew_us: 0, drift_ppm })
}

fn breaking(rule: Option<Rule>, mut options: Options) -> Options {
    if let Some(rule) = rule {
        options.break_rules.break_rule(rule.into());
    }
    options
}

fn single_server_change() -> Setup {
    let options =
        Options { voters: Some(NodeSet::all(3)), single_server_changes: true, ..Options::default() };
    let script = vec![
        at(250_000, put(0, "a", "1")),
        at(330_000, ask(0, Operation::AddVoter { node: NodeId(3) })),
        at(450_000, put(0, "b", "2")),
    ];
    Setup { nodes: 4, options, script, ..Setup::default() }
}

/// Two leaders each remove a server, as in Ongaro's report of 2015. Latencies are fixed and timeouts close, so that the moments fit any seed.
fn competing_changes(rule: Option<Rule>) -> Setup {
    let options = Options {
        election_timeout_us_min: 150_000,
        election_timeout_us_max: 150_500,
        pre_vote: false,
        check_quorum: false,
        single_server_changes: true,
        ..Options::default()
    };
    let script = vec![
        drift(1, 1, -200_000),
        drift(1, 2, -500_000),
        drift(1, 3, -500_000),
        // n1 appends a configuration without n3, which reaches nobody.
        at(250_000, ask(0, Operation::RemoveServer { node: NodeId(2) })),
        at(257_000, Act::Partition { groups: group(&[0]) }),
        // n2 is elected, and its no-op reaches only n3.
        at(450_500, Act::Partition { groups: group(&[1, 2]) }),
        at(460_000, ask(1, Operation::RemoveServer { node: NodeId(0) })),
        at(490_000, put(1, "a", "1")),
        // n1 has been elected by n4, which is a majority of its three voters.
        at(900_000, Act::Heal),
    ];
    Setup {
        nodes: 4,
        clients: 2,
        options: breaking(rule, options),
        network: LinkOptions { latency_us_min: 3_000, jitter_us_mean: 0, ..LinkOptions::default() },
        disk: DiskOptions { sync_us_min: 1_000, sync_us_max: 1_000 },
        script,
        ..Setup::default()
    }
}

/// n3 misses a write, and its fast clock makes even its longest timeout shorter than n2's shortest.
fn election_timer(rule: Option<Rule>) -> Setup {
    let options = Options { election_timeout_us_max: 200_000, check_quorum: false, ..Options::default() };
    let script = vec![
        at(240_000, Act::Partition { groups: group(&[2]) }),
        at(250_000, put(0, "a", "1")),
        drift(300_000, 2, 500_000),
        at(340_000, crash(0)),
        at(341_000, Act::Heal),
    ];
    Setup { nodes: 3, options: breaking(rule, options), script, ..Setup::default() }
}

fn forced_recovery() -> Setup {
    let script = vec![
        at(250_000, put(0, "a", "1")),
        at(330_000, Act::Partition { groups: group(&[2]) }),
        at(340_000, put(0, "a", "2")),
        at(400_000, crash(0)),
        at(400_000, crash(1)),
        at(410_000, Act::Heal),
        at(700_000, ask(2, Operation::ForceNewCluster)),
        at(1_100_000, Act::Command { client: ClientId(2), command: Command::Get { key: "a".into() } }),
    ];
    Setup { nodes: 3, clients: 3, script, ..Setup::default() }
}

fn two_clusters() -> Setup {
    let mut setup = forced_recovery();
    setup.script.pop();
    setup.script.extend([
        at(1_100_000, restart(0)),
        at(1_100_000, restart(1)),
        at(1_600_000, put(2, "a", "new")),
        at(1_700_000, put(0, "a", "old")),
    ]);
    setup
}
