//! The picture of a lock: the workers, the lock service and the storage, above a timeline of who believes that it
//! holds the lock and who really does.

mod history;
mod loss;
mod servers;
mod verdict;
mod workers;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Fill, Label, Part, Picture, Symbol, Text};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use crate::protocol::{Locks, Service};

/// How many cards fit in a row.
const WIDE_WORKERS: usize = 5;
const WIDE_SERVERS: usize = 3;
const NARROW_CARDS: usize = 3;

pub(super) fn picture(moment: &Moment<'_, Locks>) -> Picture {
    let (lang, options) = (moment.lang, moment.options());
    let worker_ids: Vec<NodeId> = (0..options.workers).map(NodeId).collect();
    let server_ids: Vec<NodeId> = options.servers(moment.cluster.setup().nodes).map(NodeId).collect();
    let workers = |most| cards(moment, &worker_ids, most, workers::card, workers::summary);
    let servers = |most| cards(moment, &server_ids, most, servers::card, servers::summary);
    let storage = || servers::storage(moment).block();
    let timeline = Block::from(Part::Timeline(timeline_title(moment), history::timeline(moment)));

    // Servers that exchange messages need to be side by side.
    let are_independent = server_ids.len() == 1 || options.service == Service::Redlock;
    let wide = if are_independent && worker_ids.len() <= 2 {
        let service = Block::column(servers(WIDE_SERVERS)).weight(4);
        let workers = Block::column(workers(WIDE_WORKERS)).gaps(0, 24).weight(5);
        Block::row(vec![service, workers, storage().weight(4)]).gaps(190, 8)
    } else {
        let share = server_ids.len().min(WIDE_SERVERS) as u8;
        let service = Block::row(servers(WIDE_SERVERS)).gaps(40, 8).weight(share);
        let top = Block::row(vec![service, storage()]).gaps(60, 8);
        let gap_x = if worker_ids.len() <= 2 { 150 } else { 12 };
        Block::column(vec![top, Block::row(workers(WIDE_WORKERS)).gaps(gap_x, 8)]).gaps(0, 40)
    };

    let row = |cards| Block::row(cards).gaps(6, 8);
    let narrow = if server_ids.len() < NARROW_CARDS {
        vec![row(servers(NARROW_CARDS).into_iter().chain([storage()]).collect()), row(workers(NARROW_CARDS))]
    } else {
        vec![row(servers(NARROW_CARDS)), row(workers(NARROW_CARDS)), servers::flat_storage(moment).block()]
    };
    let gap_y = if server_ids.len() < NARROW_CARDS { 32 } else { 14 };
    let machines = Block::either(wide, Block::column(narrow).gaps(0, gap_y));
    let (text, tone) = verdict::verdict(moment);
    let verdict = Text::new(text).tone(tone).bold();
    let verdict = Block::either(verdict.clone().centered().block(), verdict.lines(2).block());
    // Arrows between servers pass above their cards, where the stage's edge would clip them.
    let parts =
        if are_independent { vec![machines, verdict, timeline] } else { vec![verdict, machines, timeline] };
    Picture::new(Block::column(parts).gaps(0, 6)).explain(
        Symbol::Tile(Fill::Filled, Tone::Bad),
        Label::or(
            word!(lang, "several believe they hold it", "多方同时自认持有"),
            word!(lang, "several believe at once", "多方同时自认持有"),
        ),
    )
}

/// It also says what holding the lock takes, and where tokens come from.
fn timeline_title(moment: &Moment<'_, Locks>) -> Label {
    let (lang, options) = (moment.lang, moment.options());
    let servers = options.servers(moment.cluster.setup().nodes).len();
    let (mut text, mut short) = (say!(lang, "Who holds the lock, over time.", "锁的持有情况。"), None);
    if options.service == Service::Redlock {
        let majority = servers / 2 + 1;
        text += &say!(
            lang,
            " Redlock needs {majority} of {servers} servers.",
            "Redlock 需要 {servers} 台服务器中的 {majority} 台。"
        );
        short = Some(say!(
            lang,
            "Redlock: holders need {majority} of {servers} servers",
            "Redlock：持锁需要 {majority}/{servers} 台服务器"
        ));
    }
    if history::shows_tokens(options) {
        text += &say!(lang, " Each grant has a number, its token.", "每次授予都带一个编号，即令牌。");
        short.get_or_insert_with(|| {
            say!(lang, "Lock holders; each grant has a token", "锁的持有情况；每次授予附带令牌")
        });
    }
    Label { text, short }
}

fn lines(lines: impl IntoIterator<Item = Text>) -> Block {
    Block::column(lines.into_iter().map(Text::block).collect()).gaps(0, 1)
}

/// At most `most` cards. The last one summarizes the machines that do not fit.
fn cards(
    moment: &Moment<'_, Locks>,
    nodes: &[NodeId],
    most: usize,
    card: fn(&Moment<'_, Locks>, NodeId) -> Card,
    summary: fn(&Moment<'_, Locks>, &[NodeId]) -> [Text; 2],
) -> Vec<Block> {
    let shown = if nodes.len() > most { most.saturating_sub(1) } else { nodes.len() };
    let (shown, others) = nodes.split_at_checked(shown).unwrap_or((nodes, &[]));
    let mut cards: Vec<Block> = shown.iter().map(|node| card(moment, *node).block()).collect();
    if !others.is_empty() {
        let title = say!(moment.lang, "{} more", "另外 {} 个", others.len());
        let card = Card::new(others.iter().copied().map(Address::Node), title).style(CardStyle::Supporting);
        cards.push(card.with(lines(summary(moment, others))).block());
    }
    cards
}
