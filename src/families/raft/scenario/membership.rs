//! The scenarios of membership changes. In each, the seed makes n1 the first leader.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::scenario::preset::Preset;
use lamplight_scene::word;

use super::{Act, Setup, at, from_leader, group, preset, put};
use crate::Server;
use crate::protocol::{BreakRules, Operation, Options};

const SEED: u64 = 7;

pub(super) fn presets() -> [Preset<Server>; 7] {
    [
        preset(
            "add-server",
            |l| word!(l, "Adding a server", "添加服务器"),
            |l| {
                word!(
                    l,
                    "n4 catches up as a learner and then becomes a voter. n5 is a spare: add it with the leader's operator command.",
                    "n4 先作为学习者追上日志，再成为投票成员。n5 是备用节点，可以通过领导者的运维命令添加。"
                )
            },
            SEED,
            add_server,
        ),
        preset(
            "joint-consensus",
            |l| word!(l, "Joint consensus", "联合共识"),
            |l| {
                word!(
                    l,
                    "n4 and n5 replace n2 and n3. In between, each commit needs a majority of the old voters and a majority of the new ones.",
                    "n4 和 n5 替换 n2 和 n3。过渡期间，每次提交都需要旧配置的多数派和新配置的多数派。"
                )
            },
            SEED,
            joint_consensus,
        ),
        preset(
            "figure-10",
            |l| word!(l, "A partition during a change (Figure 10)", "成员变更期间的分区（图 10）"),
            |l| {
                word!(
                    l,
                    "n1 has a majority of the new voters but not of the old ones, so it commits nothing. n2 and n3 safely elect a new leader.",
                    "n1 拥有新配置的多数派，却没有旧配置的多数派，因此无法提交。n2 和 n3 可以安全地选出新的领导者。"
                )
            },
            SEED,
            || figure_10(BreakRules::default()),
        ),
        preset(
            "figure-10-broken",
            |l| word!(l, "Figure 10 without joint consensus", "没有联合共识的图 10"),
            |l| {
                word!(
                    l,
                    "n1 switches directly from three voters to five. Each side of the partition has a majority, and a committed write is lost.",
                    "n1 从三个投票成员直接切换到五个。分区两侧各有一个多数派，已提交的写入因此丢失。"
                )
            },
            SEED,
            || figure_10(BreakRules { skip_joint_consensus: true, ..BreakRules::default() }),
        ),
        preset(
            "remove-leader",
            |l| word!(l, "Removing the leader", "移除领导者"),
            |l| {
                word!(
                    l,
                    "The leader commits a configuration that excludes it, without counting its own copy, and then hands over.",
                    "领导者提交一个不包含自己的配置（不计入自己的副本），然后移交领导权。"
                )
            },
            SEED,
            remove_leader,
        ),
        preset(
            "removed-server",
            |l| word!(l, "A removed server returns", "被移除的服务器重新出现"),
            |l| {
                word!(
                    l,
                    "n3 is removed while it is isolated and never learns of it. The others ignore its vote requests, so the leader stays.",
                    "n3 在被隔离期间遭到移除，自己并不知情。其他节点忽略它的投票请求，领导者不受影响。"
                )
            },
            SEED,
            || removed_server(BreakRules::default()),
        ),
        preset(
            "removed-server-broken",
            |l| word!(l, "A removed server disrupts", "被移除的服务器扰乱集群"),
            |l| {
                word!(
                    l,
                    "Each vote request from the removed n3 carries a higher term and deposes the leader again.",
                    "已被移除的 n3 每次请求投票都带着更高的任期，一再迫使领导者退位。"
                )
            },
            SEED,
            || removed_server(BreakRules { heed_removed_server: true, ..BreakRules::default() }),
        ),
    ]
}

/// Five nodes, of which the first three are voters.
fn with_spares(break_rules: BreakRules) -> Setup {
    let options = Options { voters: Some(NodeSet::all(3)), break_rules, ..Options::default() };
    Setup { options, ..Setup::default() }
}

fn ask_n1(operation: Operation) -> Act {
    Act::Operation { node: NodeId(0), operation }
}

fn change_voters(voters: &[u16]) -> Act {
    ask_n1(Operation::ChangeVoters { voters: voters.iter().copied().map(NodeId).collect() })
}

fn add_server() -> Setup {
    let script =
        vec![at(250_000, put(0, "a", "1")), at(330_000, ask_n1(Operation::AddVoter { node: NodeId(3) }))];
    Setup { script, ..with_spares(BreakRules::default()) }
}

fn joint_consensus() -> Setup {
    let script = vec![
        at(250_000, put(0, "a", "1")),
        at(330_000, change_voters(&[0, 3, 4])),
        at(500_000, put(0, "b", "2")),
    ];
    Setup { script, ..with_spares(BreakRules::default()) }
}

/// Figure 10 of the paper: the cluster grows from three voters to five, and the change reaches only n1, n4 and n5.
fn figure_10(break_rules: BreakRules) -> Setup {
    let script = vec![
        at(250_000, ask_n1(Operation::AddLearner { node: NodeId(3) })),
        at(300_000, ask_n1(Operation::AddLearner { node: NodeId(4) })),
        at(380_000, Act::Partition { groups: group(&[1, 2]) }),
        at(385_000, change_voters(&[0, 1, 2, 3, 4])),
        at(420_000, put(0, "a", "1")),
        at(1_200_000, Act::Heal),
    ];
    Setup { script, ..with_spares(break_rules) }
}

fn remove_leader() -> Setup {
    let remove = ask_n1(Operation::RemoveServer { node: NodeId(0) });
    let script =
        vec![at(250_000, put(0, "a", "1")), from_leader(330_000, remove), at(500_000, put(0, "b", "2"))];
    Setup { nodes: 4, script, ..Setup::default() }
}

/// PreVote and CheckQuorum are off, so only the rule about removed servers protects the leader.
fn removed_server(break_rules: BreakRules) -> Setup {
    let options = Options { pre_vote: false, check_quorum: false, break_rules, ..Options::default() };
    let script = vec![
        at(280_000, Act::Partition { groups: group(&[2]) }),
        at(290_000, ask_n1(Operation::RemoveServer { node: NodeId(2) })),
        at(750_000, Act::Heal),
    ];
    Setup { nodes: 3, options, script, ..Setup::default() }
}
