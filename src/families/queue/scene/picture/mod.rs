//! The queue in Watch: the brokers' logs of one partition, between the producer and the consumers.

mod brokers;
mod group;
mod partition;
mod sides;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, Fill, Label, Lanes, Part, Picture, PointerShape, Symbol, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use self::partition::Shown;

use crate::protocol::{Item, Queue};

/// More brokers than this share one card, because there is no room for messages between them.
const BROKER_CARDS_MAX: u16 = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Width {
    Wide,
    Narrow,
}

/// A remark and its color.
type Note = (Label, Tone);

pub(super) fn picture(moment: &Moment<'_, Queue>) -> Picture {
    let (shown, lang) = (Shown::new(moment), moment.lang);
    let mut blocks = vec![Block::either(wide(&shown), narrow(&shown))];
    blocks.extend(broken_rule(moment));
    let picture = with_links(Picture::new(Block::column(blocks)), &shown)
        .explain(
            Symbol::Tile(Fill::Filled, Tone::Era(0)),
            word!(lang, "committed, by epoch", "已提交，按纪元着色"),
        )
        .explain(
            Symbol::Tile(Fill::Outlined, Tone::Era(0)),
            Label::or(
                word!(lang, "not known to be committed", "尚不知已提交"),
                word!(lang, "unconfirmed", "尚未确定"),
            ),
        )
        .explain(
            Symbol::Corner("e0".to_owned()),
            Label::or(word!(lang, "leader epoch", "领导者纪元"), word!(lang, "epoch", "纪元")),
        )
        .explain(
            Symbol::Pointer(PointerShape::Line, Tone::Plain),
            Label::or(
                word!(lang, "high watermark: committed up to here", "高水位：此前的已提交"),
                word!(lang, "committed up to here", "此前的已提交"),
            ),
        )
        .explain(Symbol::Disk, word!(lang, "on disk", "已刷盘"));
    if moment.options().consumers == 0 {
        return picture;
    }
    picture
        .explain(
            Symbol::Pointer(PointerShape::Triangle, Tone::Contender),
            Label::or(
                word!(lang, "consumers' saved offset", "消费者保存的位移"),
                word!(lang, "saved offset", "保存的位移"),
            ),
        )
        .explain(
            Symbol::Pointer(PointerShape::HollowTriangle, Tone::Contender),
            Label::or(
                word!(lang, "next to process", "接下来处理的位置"),
                word!(lang, "position", "消费位置"),
            ),
        )
}

/// Records flow from the producers through the leader to the consumers that read the partition.
fn with_links(picture: Picture, shown: &Shown<'_>) -> Picture {
    let Some(leader) = shown.state.leader else { return picture };
    let producer = NodeId(shown.options.producer_nodes().start);
    picture
        .link(Address::Node(producer), [Address::Node(leader)])
        .link(Address::Node(leader), group::readers(shown))
}

/// The controller is on the consumers' side, so that their offset commits do not cross the logs.
fn wide(shown: &Shown<'_>) -> Block {
    let mut right = Vec::new();
    if shown.options.consumers > 0 {
        let mut group = vec![group::policy(shown).secondary()];
        group.extend(group::consumers(shown, Width::Wide));
        right.push(Block::column(group));
    }
    right.push(sides::controller(shown));
    let (left, right) = (sides::producer(shown, Width::Wide), Block::column(right).gaps(0, 40));
    let space = || Block::from(Part::Space).weight(9);
    let logs = logs(shown, Width::Wide).weight(44);
    Block::row(vec![left.weight(13), space(), logs, space(), right.weight(13)]).gaps(0, 0)
}

fn narrow(shown: &Shown<'_>) -> Block {
    let top = vec![sides::producer(shown, Width::Narrow), sides::controller(shown)];
    let mut rows = vec![Block::row(top).gaps(8, 8), logs(shown, Width::Narrow)];
    if shown.options.consumers > 0 {
        rows.push(group::policy(shown).aside());
    }
    if shown.options.consumers > 0 && !has_consumer_lane(shown, Width::Narrow) {
        rows.push(Block::row(group::consumers(shown, Width::Narrow)).gaps(8, 8).secondary());
    }
    Block::column(rows)
}

/// A narrow stage has no room for a second card, so a sole consumer is drawn as the row of what it has processed.
fn has_consumer_lane(shown: &Shown<'_>, width: Width) -> bool {
    width == Width::Narrow && shown.options.consumers == 1 && shown.options.brokers <= BROKER_CARDS_MAX
}

/// A row for each broker, and below them what the group has processed.
fn logs(shown: &Shown<'_>, width: Width) -> Block {
    let (options, lang) = (shown.options, shown.lang);
    let machines = options.brokers <= BROKER_CARDS_MAX;
    let labels_pointers = machines && (width == Width::Wide || options.brokers == 1);
    let ids = (0..options.brokers).map(NodeId);
    let mut rows: Vec<_> = ids.clone().map(|node| brokers::lane(shown, node, labels_pointers)).collect();
    let group = if has_consumer_lane(shown, width) { group::consumer_lane } else { group::lane };
    rows.extend((options.consumers > 0).then(|| group(shown)));
    let lanes = Lanes {
        axis: match width {
            Width::Wide => word!(lang, "log offset", "日志位移").into(),
            Width::Narrow => word!(lang, "offset", "位移").into(),
        },
        columns: shown.offsets().map(|offset| offset.to_string()).collect(),
        rows,
        machines,
        name_width: 128,
        tile_width: 36,
        note_width: 190,
        ..Lanes::default()
    };
    let logs = if machines {
        lanes.block()
    } else {
        Card::new(ids.map(Address::Node), word!(lang, "brokers", "broker")).with(lanes).block()
    };
    if options.partitions == 1 {
        return logs;
    }
    let number = shown.number;
    let title = say!(lang, "Partition {number} (p{number})", "分区 {number}（p{number}）");
    let mut blocks = vec![Text::new(title).bold().block(), logs];
    let others = (0..options.partitions).filter(|other| *other != number);
    blocks.push(Block::column(others.map(|other| shown.summary(other).block()).collect()).gaps(0, 0).aside());
    Block::column(blocks).gaps(12, 4)
}

fn broken_rule(moment: &Moment<'_, Queue>) -> Option<Block> {
    let lang = moment.lang;
    let rule = moment.options().first_broken_rule()?;
    let text = say!(lang, "Deliberate bug: {}", "故意引入的缺陷：{}", bug_in_short(rule.name, lang));
    Some(Text::new(text).tone(Tone::Bad).centered().block())
}

fn bug_in_short(rule: &str, lang: Lang) -> &'static str {
    match rule {
        "truncate_to_high_watermark" => word!(lang, "followers truncate too much", "跟随者截断过多"),
        "ignore_epoch_gaps" => word!(lang, "followers truncate too little", "跟随者截断不足"),
        "expand_isr_early" => word!(lang, "laggards count as in sync", "落后者被算作同步"),
        "ignore_pending_isr" => word!(lang, "commits skip a new follower", "提交不等新的跟随者"),
        "commit_below_min_isr" => word!(lang, "too few copies can commit", "副本不足也能提交"),
        "trust_restarted_broker" => word!(lang, "a restarted broker may lead", "重启的 broker 仍可当选"),
        "ignore_broker_epoch" => word!(lang, "a restart goes unnoticed", "忽略跟随者的重启"),
        "acknowledge_before_commit" => word!(lang, "acknowledges too early", "过早确认"),
        "accept_duplicates" => word!(lang, "retries are appended again", "重试被再次追加"),
        "accept_sequence_gaps" => word!(lang, "records may skip ahead", "记录可以插队"),
        "serve_uncommitted" => word!(lang, "serves uncommitted records", "发出未提交的记录"),
        "ignore_generation" => word!(lang, "ex-members can save offsets", "旧成员仍能保存位移"),
        "commit_on_fetch" => word!(lang, "offsets are saved too early", "过早保存位移"),
        "skip_commit_wait" => word!(lang, "processes before saving", "位移未保存就处理"),
        _ => word!(lang, "a rule is switched off", "关闭了一条规则"),
    }
}

fn lines(texts: Vec<Text>) -> Block {
    Block::column(texts.into_iter().map(Text::block).collect()).gaps(0, 1)
}

/// One or two records by name, or the first of more.
fn listed(items: impl IntoIterator<Item = Item>, lang: Lang) -> Option<String> {
    let mut items = items.into_iter().map(|item| format!("“{item}”"));
    let first = items.next()?;
    Some(match (items.next(), items.next()) {
        (None, _) => first,
        (Some(second), None) => say!(lang, "{first}, {second}", "{first}、{second}"),
        (Some(_), Some(_)) => say!(lang, "{first} etc.", "{first} 等"),
    })
}

fn note(text: String, short: String, tone: Tone) -> Note {
    (Label::or(text, short), tone)
}
