//! What can be done with what: the lines of the menus, and nothing else.

use super::ask::{Ask, Dialog, Subject};
use super::menu::Item;
use super::snapshot::Known;
use crate::lang::time;
use crate::protocol::NodeId;
use crate::scene::model::{Cut, Fate, Party, Stage};
use crate::scene::names::{around, around_both};
use crate::scene::story::StoryRequest;
use crate::scene::{Action, Command, Lang};
use crate::sim::{Address, DiskOptions, EventId, Intervention, LinkOptions, Unsynced};
use crate::{say, word};

/// How much later a message comes, in µs.
const DELAYS_US: [u64; 3] = [5_000, 50_000, 500_000];

/// The latency of a connection or a disk that was made slow, in µs.
const SLOW_US: u64 = 50_000;

fn act(action: Action) -> Ask {
    Ask::Player(Command::Act(action))
}

/// The name of a subject, and what can be done with it. Nothing where it is gone.
pub(crate) fn menu(
    subject: Subject,
    stage: &Stage,
    known: &Known,
    lang: Lang,
) -> Option<(String, Vec<Item>)> {
    match subject {
        Subject::Party(address) => {
            let party = stage.parties.iter().find(|party| party.address == address)?;
            let items = match address {
                Address::Node(node) => node_items(node, party, stage, known, lang),
                Address::Client(client) => {
                    vec![Item::new(
                        word!(lang, "Send a command …", "发送命令……"),
                        Ask::Dialog(Dialog::Command(client.0)),
                    )]
                }
            };
            let title = if party.role == party.name {
                party.name.clone()
            } else {
                format!("{} · {}", party.name, party.role)
            };
            Some((title, items))
        }
        Subject::Message(id) => {
            let message = stage.messages.iter().find(|message| message.id == id)?;
            Some((message.kind.clone().into_owned(), message_items(id, message.fate, lang)))
        }
        Subject::Link(link) => Some(link_items(link, stage, known, lang)),
        Subject::Nodes => Some((
            word!(lang, "Crash or restart a node", "让节点崩溃或重启").to_owned(),
            crash_items(stage, lang),
        )),
        Subject::Faults => Some((word!(lang, "Interventions", "干预").to_owned(), fault_items(stage, lang))),
        Subject::More => Some((word!(lang, "More", "更多").to_owned(), more_items(lang))),
    }
}

/// Shortens the menu of a party or message for Watch. The panel that *Details* opens has the whole one.
pub(crate) fn shorten(subject: Subject, items: &mut Vec<Item>, lang: Lang) {
    use Intervention as I;
    if !matches!(subject, Subject::Party(_) | Subject::Message(_)) {
        return;
    }
    items.retain(|item| match &item.ask {
        Ask::Player(Command::Act(I::Delay { by_us, .. })) => *by_us == SLOW_US,
        Ask::Player(Command::Act(I::Crash { unsynced, .. })) => *unsynced == Unsynced::Torn,
        Ask::Player(Command::Act(action)) => matches!(
            action,
            I::Restart { .. }
                | I::Resume { .. }
                | I::LoseDisk { .. }
                | I::Partition { .. }
                | I::Heal
                | I::Drop { .. }
                | I::Duplicate { .. }
                | I::Release { .. }
                | I::Operation { .. }
        ),
        ask => matches!(ask, Ask::Dialog(Dialog::Command(_) | Dialog::Operation(_))),
    });
    items.push(Item::new(word!(lang, "Details", "详情"), Ask::Details).apart());
}

fn crash_items(stage: &Stage, lang: Lang) -> Vec<Item> {
    let item = |party: &Party| {
        let (node, name) = (party.address.node()?, &party.name);
        Some(if party.up {
            let crash = Intervention::Crash { node, unsynced: Unsynced::Torn, unsent: 0 };
            let role = if party.role.is_empty() || party.role == *name {
                String::new()
            } else {
                format!(" · {}", party.role)
            };
            Item::new(
                around(name, lang, &|name| say!(lang, "Crash {name}{role}", "让 {name} 崩溃{role}")),
                act(crash),
            )
        } else {
            Item::new(
                around(name, lang, &|name| say!(lang, "Restart {name}", "重启 {name}")),
                act(Intervention::Restart { node }),
            )
        })
    };
    stage.parties.iter().filter_map(item).collect()
}

fn fault_items(stage: &Stage, lang: Lang) -> Vec<Item> {
    let mut items = crash_items(stage, lang);
    items.push(Item::new(word!(lang, "Partition …", "分区……"), Ask::Dialog(Dialog::Partition)).apart());
    if !stage.cuts.is_empty() {
        items.push(Item::new(word!(lang, "Heal the network", "恢复网络"), act(Intervention::Heal)));
    }
    if stage.parties.iter().any(|party| party.address.node().is_none()) {
        items.push(Item::new(word!(lang, "Send a command …", "发送命令……"), Ask::Dialog(Dialog::Command(0))));
    }
    items.push(
        Item::new(word!(lang, "Your interventions …", "你的干预……"), Ask::Dialog(Dialog::Deeds)).apart(),
    );
    items
}

fn more_items(lang: Lang) -> Vec<Item> {
    let dialog = |label, dialog| Item::new(label, Ask::Dialog(dialog));
    vec![
        dialog(word!(lang, "Share run …", "分享……"), Dialog::Share),
        dialog(word!(lang, "Analyze …", "分析……"), Dialog::Analysis).apart(),
        dialog(word!(lang, "Chaos experiment …", "混沌实验……"), Dialog::Experiment),
        dialog(word!(lang, "Check a Jepsen history …", "检查 Jepsen 历史记录……"), Dialog::History),
        Item::new(word!(lang, "Story of this run", "这次运行的复盘"), Ask::Story(StoryRequest::default())),
        dialog(word!(lang, "Break a rule …", "破坏规则……"), Dialog::Rules),
        dialog(word!(lang, "Cluster setup …", "集群配置……"), Dialog::Setup).apart(),
        dialog(word!(lang, "Conditions …", "环境……"), Dialog::Conditions),
        dialog(word!(lang, "Seed …", "种子……"), Dialog::Seed),
        Item::new(word!(lang, "Start over", "重新开始"), Ask::Reopen(None)),
        Item::new(word!(lang, "Presentation", "投影模式"), Ask::Present).apart(),
        Item::new(word!(lang, "中文", "English"), Ask::Lang(lang.other())),
        dialog(word!(lang, "Settings …", "设置……"), Dialog::Settings),
        dialog(word!(lang, "Help and lessons …", "帮助与课程……"), Dialog::Help),
    ]
}

fn node_items(node: NodeId, party: &Party, stage: &Stage, known: &Known, lang: Lang) -> Vec<Item> {
    let mut items = Vec::new();
    if party.up {
        let crash = |unsynced| act(Intervention::Crash { node, unsynced, unsent: 0 });
        items.push(Item::new(word!(lang, "Crash", "崩溃"), crash(Unsynced::Torn)).harsh());
        if party.unsynced {
            items.push(
                Item::new(
                    word!(lang, "Crash and lose unsynced writes", "崩溃并丢失未持久化的写入"),
                    crash(Unsynced::Lost),
                )
                .harsh(),
            );
        }
        items.push(if party.paused {
            Item::new(word!(lang, "Resume", "恢复运行"), act(Intervention::Resume { node }))
        } else {
            Item::new(word!(lang, "Pause", "暂停进程"), act(Intervention::Pause { node }))
        });
    } else {
        items.push(Item::new(word!(lang, "Restart", "重启"), act(Intervention::Restart { node })));
    }
    items.push(
        Item::new(
            word!(lang, "Isolate from other nodes", "与其他节点隔离"),
            act(Intervention::Partition { groups: vec![vec![node]] }),
        )
        .apart(),
    );
    items.push(Item::new(word!(lang, "Links …", "链路……"), Ask::Dialog(Dialog::Links(node.0))));
    if !stage.cuts.is_empty() {
        items.push(Item::new(word!(lang, "Heal the network", "恢复网络"), act(Intervention::Heal)));
    }
    let ready = known.operations.iter().map(|(receiver, prompt)| {
        Item::new(
            &prompt.label,
            act(Intervention::Operation { node: *receiver, operation: prompt.example.clone() }),
        )
    });
    let typed = (party.up && !known.prompts.is_empty()).then(|| {
        Item::new(word!(lang, "Operator command …", "运维命令……"), Ask::Dialog(Dialog::Operation(node.0)))
    });
    items.extend(ready.chain(typed).enumerate().map(|(at, item)| if at == 0 { item.apart() } else { item }));
    items.push(
        Item::new(word!(lang, "Adjust its clock …", "调整时钟……"), Ask::Dialog(Dialog::Clock(node.0)))
            .apart(),
    );
    let slow = DiskOptions { sync_us_min: SLOW_US, sync_us_max: 2 * SLOW_US };
    items.push(Item::new(
        word!(lang, "Slow down its disk", "让磁盘变慢"),
        act(Intervention::Disk { node: Some(node), options: slow }),
    ));
    items.push(
        Item::new(
            word!(lang, "Corrupt its log tail", "损坏日志末尾"),
            act(Intervention::CorruptTail { node }),
        )
        .harsh(),
    );
    items.push(
        Item::new(word!(lang, "Wipe its disk", "清空磁盘"), act(Intervention::LoseDisk { node })).harsh(),
    );
    items
}

fn message_items(event: EventId, fate: Fate, lang: Lang) -> Vec<Item> {
    let mut items =
        vec![Item::new(word!(lang, "Deliver now", "立即送达"), act(Intervention::DeliverNow { event }))];
    items.push(if fate == Fate::Held {
        Item::new(word!(lang, "Release", "放行"), act(Intervention::Release { event }))
    } else {
        Item::new(word!(lang, "Hold", "扣留"), act(Intervention::Hold { event }))
    });
    items.push(Item::new(
        word!(lang, "Duplicate", "复制一份"),
        act(Intervention::Duplicate { event, after_us: DELAYS_US.first().copied().unwrap_or(5_000) }),
    ));
    for by_us in DELAYS_US {
        let label = say!(lang, "Delay by {}", "延迟 {}", time(by_us, lang));
        items.push(Item::new(label, act(Intervention::Delay { event, by_us })));
    }
    items.push(Item::new(word!(lang, "Drop", "丢弃"), act(Intervention::Drop { event })).apart().harsh());
    items
}

fn link_items(link: Cut, stage: &Stage, known: &Known, lang: Lang) -> (String, Vec<Item>) {
    let name = |address: Address| {
        let party = stage.parties.iter().find(|party| party.address == address);
        party.map_or_else(|| address.to_string(), |party| party.name.clone())
    };
    let (a, b) = (name(link.from), name(link.to));
    let Cut { from, to, .. } = link;
    let is_cut =
        stage.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to) || (cut.from, cut.to) == (to, from));
    let mut items = Vec::new();
    if is_cut {
        items.push(Item::new(
            word!(lang, "Restore the link", "恢复链路"),
            act(Intervention::Mend { from, to }),
        ));
        items.push(Item::new(word!(lang, "Heal the whole network", "恢复整个网络"), act(Intervention::Heal)));
    } else {
        let cut = |from, to, both_ways| act(Intervention::Cut { from, to, both_ways });
        items.push(Item::new(word!(lang, "Cut both ways", "双向切断"), cut(from, to, true)).harsh());
        items.push(
            Item::new(
                around_both([&a, &b], lang, &|from, to| {
                    say!(lang, "Cut from {} to {}", "切断 {} 到 {}", from, to)
                }),
                cut(from, to, false),
            )
            .harsh(),
        );
        items.push(
            Item::new(
                around_both([&b, &a], lang, &|from, to| {
                    say!(lang, "Cut from {} to {}", "切断 {} 到 {}", from, to)
                }),
                cut(to, from, false),
            )
            .harsh(),
        );
    }
    let network = known.conditions.network;
    let link = |options| act(Intervention::Link { from, to, options });
    let slow = LinkOptions { latency_us_min: SLOW_US, ..network };
    let lossy = LinkOptions { loss_ppm: 500_000, ..network };
    items.push(
        Item::new(
            around_both([&a, &b], lang, &|from, to| {
                say!(lang, "Slow down {} to {}", "增大 {} 到 {} 的延迟", from, to)
            }),
            link(Some(slow)),
        )
        .apart(),
    );
    items.push(Item::new(
        around_both([&a, &b], lang, &|from, to| {
            say!(lang, "Drop 50% from {} to {}", "{} 到 {} 丢包 50%", from, to)
        }),
        link(Some(lossy)),
    ));
    items.push(Item::new(word!(lang, "Use the network's settings", "使用全局网络设置"), link(None)));
    (format!("{a} – {b}"), items)
}
