//! The cards of the producers, the controllers and the clients.

use std::ops::Range;

use lamplight_protocol::NodeId;

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Tally, Text, Vote, VoteState};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::brokers::has_diverged;
use super::partition::Shown;
use super::{Width, lines, listed};
use crate::protocol::{Acks, Item, Queue, Role};
use crate::scene::roles;

fn addresses(nodes: Range<u16>) -> impl Iterator<Item = Address> {
    nodes.map(|node| Address::Node(NodeId(node)))
}

fn record_name(serial: u32) -> String {
    Item { producer: 0, sequence: 0, serial, key: 0 }.to_string()
}

pub(super) fn producer(shown: &Shown<'_>, width: Width) -> Block {
    let (options, lang) = (shown.options, shown.lang);
    let title = match options.producers {
        1 => say!(lang, "producer", "生产者"),
        count => say!(lang, "{count} producers", "{count} 个生产者"),
    };
    let title: Label = match width {
        Width::Wide => title.into(),
        Width::Narrow if options.producers == 1 => Label::or(format!("Kafka {title}"), title),
        Width::Narrow => Label::or(say!(lang, "Kafka producers", "Kafka 生产者"), title),
    };
    let awaited = match options.acks {
        Acks::Zero => word!(lang, "no waiting", "不等待"),
        Acks::One => word!(lang, "leader only", "只等领导者"),
        Acks::All => word!(lang, "all in sync", "等同步副本"),
    };
    let acks = match options.acks {
        Acks::Zero => "acks = 0",
        Acks::One => "acks = 1",
        Acks::All => "acks = all",
    };
    let setting = match options.acks {
        Acks::All => acks.into(),
        Acks::Zero | Acks::One => Label::or(say!(lang, "{acks}: {awaited}", "{acks}：{awaited}"), acks),
    };
    let producers: Vec<_> = options
        .producer_nodes()
        .filter_map(|node| match shown.cluster.node(NodeId(node)) {
            Some(Queue(Role::Producer(producer))) => Some(producer),
            _ => None,
        })
        .collect();
    let pending = || producers.iter().flat_map(|producer| producer.unacknowledged());
    let done = match producers.as_slice() {
        [producer] => producer.settled().checked_sub(1).map(|last| match last {
            0 => format!("“{}”", record_name(0)),
            _ => format!("{}–{}", record_name(0), record_name(last)),
        }),
        _ => None,
    };
    let done = done.map(|items| match options.acks {
        Acks::Zero => Label::or(say!(lang, "{items} sent", "{items} 已发送"), ""),
        _ => Label::or(
            say!(lang, "{items} acknowledged", "{items} 已获确认"),
            say!(lang, "{items} acked", "{items} 已确认"),
        ),
    });
    let waiting = listed(pending(), lang).map(|items| {
        Label::or(say!(lang, "{items} unacknowledged", "{items} 未获确认"), say!(lang, "waiting", "等待中"))
    });
    let mut texts = Vec::new();
    if width == Width::Narrow {
        texts.extend([Text::new(setting), Text::new(waiting.or(done).unwrap_or_default())]);
    } else {
        let meaning = match options.acks {
            Acks::Zero => word!(lang, "waits for no broker", "不等待任何 broker"),
            Acks::One => word!(lang, "waits for the leader only", "只等待领导者"),
            Acks::All => word!(lang, "waits for in-sync brokers", "等待所有同步副本"),
        };
        let retries = Label::or(
            word!(lang, "retries add no duplicates", "重试不会造成重复"),
            word!(lang, "idempotent", "幂等"),
        );
        texts.extend([Text::new(acks), Text::new(Label::or(meaning, awaited))]);
        texts.extend(options.idempotent.then(|| Text::new(retries)));
        let lost = listed(shown.lost(), lang).map(|items| match shown.shows_lost_record() {
            true => Label::or(say!(lang, "the leader lacks {items}", "领导者缺少 {items}"), ""),
            false => Label::or(
                say!(lang, "lost: {items}", "已丢失：{items}"),
                word!(lang, "data lost", "数据丢失"),
            ),
        });
        texts.push(Text::new(done.unwrap_or_default()).bold());
        texts.push(match lost {
            Some(lost) => Text::new(lost).tone(Tone::Bad).bold(),
            None => Text::new(waiting.unwrap_or_default()),
        });
    }
    Card::new(addresses(options.producer_nodes()), title).with(lines(texts)).block()
}

pub(super) fn controller(shown: &Shown<'_>, width: Width) -> Block {
    let (options, state, lang) = (shown.options, shown.state, shown.lang);
    let nodes = options.first_controller()..shown.cluster.setup().nodes;
    let title = match nodes.len() {
        1 => say!(lang, "controller", "控制器"),
        count => say!(lang, "{count} controllers", "{count} 个控制器"),
    };
    let epoch = state.leader_epoch;
    let leader = match state.leader.map(roles::broker) {
        Some(leader) => Text::new(Label::or(
            say!(lang, "{leader} leads epoch {epoch}", "{leader} 领导纪元 {epoch}"),
            say!(lang, "{leader} leads", "{leader} 领导"),
        )),
        None => Text::new(word!(lang, "no leader", "没有领导者")).tone(Tone::Bad).bold(),
    };
    let numbers = Vec::from_iter(state.isr.iter().map(|node| (node.index() + 1).to_string())).join(", ");
    let (in_sync, all) = (state.isr.len(), options.replication_factor);
    let count = say!(lang, "{in_sync} of {all} in sync", "{in_sync}/{all} 个同步");
    let isr = match in_sync {
        0 => count.into(),
        1 => Label::or(say!(lang, "in sync: broker {numbers}", "同步：broker {numbers}"), count),
        _ => Label::or(say!(lang, "in sync: brokers {numbers}", "同步：broker {numbers}"), count),
    };
    let policy = if options.unclean_election {
        Some(Label::or(
            word!(lang, "unsafe: any broker may lead", "不安全：未同步者也可当选"),
            word!(lang, "unsafe election", "不安全的选举"),
        ))
    } else {
        options.elect_last_known_leader.then(|| {
            Label::or(
                word!(lang, "prefers the last leader", "优先选上一任领导者"),
                word!(lang, "last leader", "选上一任"),
            )
        })
    };
    let mut texts = vec![leader];
    texts.extend((width == Width::Narrow && policy.is_none()).then(|| Text::new(isr).tone(Tone::Good)));
    texts.extend(policy.map(|policy| Text::new(policy).tone(Tone::Bad)));
    Card::new(addresses(nodes), title).style(CardStyle::Supporting).with(lines(texts)).block()
}

/// The in-sync replicas as a group, counted toward `min_insync_replicas`. A single replica is not a group.
pub(super) fn in_sync_replicas(shown: &Shown<'_>) -> Option<Block> {
    let (options, lang) = (shown.options, shown.lang);
    let vote = |node: NodeId| {
        let (state, note) = match shown.state.isr.contains(node) {
            // It counts toward the minimum, but a check mark would suggest that its log is good.
            true if shown.replica(node).is_some_and(|replica| has_diverged(shown, replica)) => {
                (VoteState::Pending, word!(lang, "log differs", "日志不一致"))
            }
            true => (VoteState::Yes, word!(lang, "in sync", "同步")),
            false => (VoteState::Silent, word!(lang, "out of sync", "未同步")),
        };
        let name = match options.replication_factor {
            ..=3 => roles::broker(node).into(),
            _ => Label::or(roles::broker(node), format!("#{}", node.index() + 1)),
        };
        Vote { name, state, note: Label::or(note, "") }
    };
    let needed = options.min_insync_replicas;
    let tally = Tally {
        title: Label::or(
            word!(lang, "In-sync replicas (ISR)", "同步副本（ISR）"),
            word!(lang, "In sync (ISR)", "同步副本"),
        ),
        votes: options.replicas(shown.number).map(vote).collect(),
        needed,
        threshold: Label::or(
            match options.break_rules.commit_below_min_isr {
                true => say!(lang, "should be at least {needed}", "应至少有 {needed} 个"),
                false => say!(lang, "a commit needs {needed}", "提交需要 {needed} 个"),
            },
            say!(lang, "min. {needed}", "至少 {needed}"),
        ),
        tone: Tone::Good,
    };
    (options.replication_factor > 1).then(|| tally.block())
}

pub(super) fn clients(shown: &Shown<'_>) -> Option<Block> {
    let (clients, lang) = (shown.cluster.clients(), shown.lang);
    let title = match clients.len() {
        0 => return None,
        1 => say!(lang, "client", "客户端"),
        count => say!(lang, "{count} clients", "{count} 个客户端"),
    };
    let addresses = clients.iter().map(|client| Address::Client(client.id));

    Some(Card::new(addresses, title).style(CardStyle::Supporting).block().aside())
}
