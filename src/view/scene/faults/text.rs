//! Faults as short phrases: `DataNode 1, 2 and 3 crashed at 2.0 s`.

use std::mem::discriminant;

use super::{Change, Fault};
use crate::lang::{Units, plural, time};
use crate::names::{Names, around};
use crate::picture::Label;
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::stage::short_time;
use crate::telling::listed;
use crate::{Lang, say, word};

/// More nodes than this are counted instead of named.
const NAMED_MAX: usize = 5;

/// Simultaneous faults of one kind.
struct Group<'a> {
    last: &'a Fault,
    count: usize,
    nodes: Vec<NodeId>,
    /// The senders and receivers of the links whose quality changed.
    links: Vec<(Address, Address)>,
}

/// One label for each kind of fault that happened at this time. Its short form leaves the time out.
pub(super) fn labels(time_us: u64, faults: &[&Fault], names: &dyn Names) -> Vec<Label> {
    let time = fault_time(time_us, names.lang());
    let label = |group: &Group<'_>| {
        let (text, short) = (group.text(names), group.short(names.lang()));
        let short = short.filter(|short| short.len() < text.len()).unwrap_or_else(|| text.clone());
        Label::or(say!(names.lang(), "{text} at {time}", "{text}（{time}）"), short)
    };
    groups(faults).iter().map(label).collect()
}

/// Keeps the clock's milliseconds. Tenths of a second would date a fault before or after steps that show otherwise.
fn fault_time(us: u64, lang: Lang) -> String {
    match us / 1_000 {
        ms @ 1_000.. if lang.units == Units::Auto && ms % 100 != 0 => time(us, lang),
        _ => short_time(us, lang),
    }
}

/// Merges faults of one kind, but keeps the order of what happened to each node, and to the network.
fn groups<'a>(faults: &[&'a Fault]) -> Vec<Group<'a>> {
    let mut groups: Vec<Group<'a>> = Vec::new();
    for &fault in faults {
        let node = fault.node();
        let is_in_the_way = |group: &Group<'_>| match node {
            Some(node) => group.nodes.contains(&node),
            None => group.nodes.is_empty(),
        };
        let nearest = groups.iter_mut().rev().find(|group| group.last.is_like(fault) || is_in_the_way(group));
        match nearest.filter(|group| group.last.is_like(fault)) {
            Some(group) => {
                group.count += usize::from(group.last != fault || *fault == Fault::Drop);
                group.last = fault;
                group.links.extend(fault.link());
                if let Some(node) = node.filter(|node| !group.nodes.contains(node)) {
                    group.nodes.push(node);
                }
            }
            None => groups.push(Group {
                last: fault,
                count: 1,
                nodes: node.into_iter().collect(),
                links: fault.link().into_iter().collect(),
            }),
        }
    }
    groups
}

impl Fault {
    fn node(&self) -> Option<NodeId> {
        if let Fault::Node(node, _) = self { Some(*node) } else { None }
    }

    fn link(&self) -> Option<(Address, Address)> {
        if let Fault::Link { from, to, .. } = self { Some((*from, *to)) } else { None }
    }

    fn is_like(&self, other: &Fault) -> bool {
        match (self, other) {
            (Fault::Node(_, one), Fault::Node(_, other)) => one == other,
            (Fault::Link { quality: one, .. }, Fault::Link { quality: other, .. }) => one == other,
            _ => discriminant(self) == discriminant(other),
        }
    }
}

impl Group<'_> {
    fn text(&self, names: &dyn Names) -> String {
        let (lang, count, s) = (names.lang(), self.count, plural(self.count));
        match self.last {
            Fault::Node(_, change) => around(&list(&self.nodes, names), lang, &|who| change.text(who, lang)),
            Fault::Partition(groups) => match groups.as_slice() {
                [group] => {
                    around(&list(group, names), lang, &|who| say!(lang, "{who} isolated", "{who} 被隔离"))
                }
                groups => {
                    let sides: Vec<String> = groups.iter().map(|group| list(group, names)).collect();
                    say!(lang, "partition: {}", "分区：{}", sides.join(" | "))
                }
            },
            Fault::Cut { from, to, both_ways } if count == 1 => {
                let (from, to, arrow) =
                    (names.party(*from), names.party(*to), if *both_ways { "–" } else { "→" });
                say!(lang, "link {from} {arrow} {to} cut", "链路切断：{from} {arrow} {to}")
            }
            Fault::Mend { from, to } if count == 1 => {
                let (from, to) = (names.party(*from), names.party(*to));
                say!(lang, "link {from} – {to} restored", "链路恢复：{from} – {to}")
            }
            Fault::Cut { .. } => say!(lang, "{count} links cut", "{count} 条链路被切断"),
            Fault::Mend { .. } => say!(lang, "{count} links restored", "{count} 条链路恢复"),
            Fault::Heal => say!(lang, "network healed", "网络恢复"),
            Fault::Drop => say!(lang, "{count} message{s} dropped", "{count} 条消息被丢弃"),
            Fault::Network(quality) => say!(lang, "network {}", "网络{}", quality.verb(lang)),
            Fault::Link { quality, .. } => format!("{} {}", links(&self.links, names), quality.verb(lang)),
            Fault::Disks(quality) => say!(lang, "all disks {}", "所有磁盘{}", quality.verb(lang)),
        }
    }

    /// The same without names.
    fn short(&self, lang: Lang) -> Option<String> {
        Some(match self.last {
            Fault::Node(_, change) if self.nodes.len() > 1 => {
                around(&counted(self.nodes.len(), lang), lang, &|who| change.text(who, lang))
            }
            Fault::Partition(_) => say!(lang, "partition", "网络分区"),
            Fault::Cut { .. } if self.count == 1 => say!(lang, "link cut", "链路切断"),
            Fault::Mend { .. } if self.count == 1 => say!(lang, "link restored", "链路恢复"),
            _ => return None,
        })
    }
}

impl Change {
    fn text(self, who: &str, lang: Lang) -> String {
        match self {
            Change::Crash => say!(lang, "{who} crashed", "{who} 崩溃"),
            Change::PowerLoss => say!(lang, "{who} lost power", "{who} 断电"),
            Change::Restart => say!(lang, "{who} restarted", "{who} 重启"),
            Change::Pause => say!(lang, "{who} paused", "{who} 暂停"),
            Change::Resume => say!(lang, "{who} resumed", "{who} 恢复运行"),
            Change::LoseDisk => say!(lang, "disk of {who} lost", "{who} 的磁盘丢失"),
            Change::CorruptTail => say!(lang, "log of {who} corrupted", "{who} 的日志损坏"),
            Change::Clock => say!(lang, "clock of {who} changed", "{who} 的时钟改变"),
            Change::Disk(quality) => say!(lang, "disk of {who} {}", "{who} 的磁盘{}", quality.verb(lang)),
        }
    }
}

/// Up to two links by their ends, and more by their number. The two directions are one link.
fn links(directions: &[(Address, Address)], names: &dyn Names) -> String {
    let (lang, mut links) = (names.lang(), Vec::new());
    for &(from, to) in directions {
        if !links.contains(&(from, to)) && !links.contains(&(to, from)) {
            links.push((from, to));
        }
    }
    let name = |&(from, to): &(Address, Address)| {
        let sign = if directions.contains(&(to, from)) { "–" } else { "→" };
        format!("{} {sign} {}", names.party(from), names.party(to))
    };
    match links.as_slice() {
        [one] => say!(lang, "link {}", "链路 {}", name(one)),
        [one, other] => say!(lang, "links {} and {}", "链路 {}、{}", name(one), name(other)),
        _ => say!(lang, "{} links", "{} 条链路", links.len()),
    }
}

fn counted(nodes: usize, lang: Lang) -> String {
    say!(lang, "{nodes} nodes", "{nodes} 个节点")
}

/// Nodes as a list that names a shared role once: `NameNode, DataNode 1 and 2`.
fn list(nodes: &[NodeId], names: &dyn Names) -> String {
    let lang = names.lang();
    if nodes.len() > NAMED_MAX {
        return counted(nodes.len(), lang);
    }
    let mut nodes = nodes.to_vec();
    nodes.sort_unstable();
    let (mut parts, mut previous) = (Vec::new(), None);
    for name in nodes.into_iter().map(|node| names.of(node)) {
        let series = name.rsplit_once(' ').filter(|(_, number)| number.len() <= 2);
        parts.push(match series {
            Some((role, number)) if previous.as_deref() == Some(role) => number.to_owned(),
            _ => name.clone(),
        });
        previous = series.map(|(role, _)| role.to_owned());
    }
    match parts.split_last() {
        Some((last, rest)) if !rest.is_empty() => listed(rest, lang) + word!(lang, " and ", "、") + last,
        _ => parts.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::faults::quality::Quality;
    use crate::names::{Naming, Role};

    fn texts(faults: &[Fault], lang: Lang) -> Vec<String> {
        let roles = Naming::new(9, &|NodeId(index), lang| {
            Some(Role::proper(if index == 0 {
                say!(lang, "database", "数据库")
            } else {
                format!("DataNode {index}")
            }))
        });
        let labels = labels(2_000_000, &faults.iter().collect::<Vec<_>>(), &roles.names(lang));
        labels.into_iter().map(|label| label.text).collect()
    }

    fn each(change: Change, nodes: &[u16]) -> Vec<Fault> {
        nodes.iter().map(|node| Fault::Node(NodeId(*node), change)).collect()
    }

    #[test]
    fn simultaneous_faults_of_one_kind_share_a_phrase() {
        let crashes = each(Change::Crash, &[3, 1, 2]);
        assert_eq!(texts(&crashes, Lang::En), ["DataNode 1, 2 and 3 crashed at 2.0 s"]);
        assert_eq!(texts(&crashes, Lang::Zh), ["DataNode 1、2、3 崩溃（2.0 s）"]);
        assert_eq!(texts(&each(Change::Crash, &[0]), Lang::Zh), ["数据库崩溃（2.0 s）"]);
        assert_eq!(texts(&each(Change::Pause, &[1, 2, 3, 4, 5, 6]), Lang::Zh), ["6 个节点暂停（2.0 s）"]);
        assert_eq!(texts(&[Fault::Drop, Fault::Drop], Lang::En), ["2 messages dropped at 2.0 s"]);
    }

    #[test]
    fn a_time_keeps_its_milliseconds() {
        assert_eq!(fault_time(1_295_400, Lang::En), "1.295 s");
        assert_eq!(fault_time(1_200_000, Lang::En), "1.2 s");
        assert_eq!(fault_time(48_000, Lang::En), "48 ms");
    }

    #[test]
    fn a_changed_link_is_named_with_what_changed() {
        let node = |index| Address::Node(NodeId(index));
        let slow = |from, to| Fault::Link { from: node(from), to: node(to), quality: Quality::Slow };
        assert_eq!(texts(&[slow(1, 0)], Lang::En), ["link DataNode 1 → database became slow at 2.0 s"]);
        let both_ways = texts(&[slow(1, 0), slow(0, 1)], Lang::En);
        assert_eq!(both_ways, ["link DataNode 1 – database became slow at 2.0 s"]);
    }

    #[test]
    fn merging_keeps_the_order_of_what_happened_to_a_node() {
        let bounce = |node| [each(Change::Crash, &[node]), each(Change::Restart, &[node])].concat();
        let both = texts(&[bounce(1), bounce(2)].concat(), Lang::En);
        assert_eq!(both, ["DataNode 1 and 2 crashed at 2.0 s", "DataNode 1 and 2 restarted at 2.0 s"]);
        let again = texts(&[bounce(1), each(Change::Crash, &[1])].concat(), Lang::En);
        assert_eq!(again.last().unwrap(), "DataNode 1 crashed at 2.0 s");
    }
}
