//! The picture of the store: the gateways and PD above the shards, which show the versions and the lock of each key.
//! A shard or PD is one box, which opens to show its Raft group.

mod gateways;
mod groups;
mod harm;
mod incidents;
mod pd;
mod shards;
mod store;
mod verdict;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Picture, Symbol, Text};
use lamplight_scene::{Lang, word};

use self::store::Store;
use crate::protocol::{Isolation, Transactions};

/// The least widths at which a gateway and a shard are legible.
const GATEWAY_WIDTH_MIN: u16 = 140;
const SHARD_WIDTH_MIN: u16 = 300;
/// The room for a message's pill between two boxes.
const PILL_WIDTH: u16 = 130;
const PILL_HEIGHT: u16 = 36;

/// How much a box can say.
#[derive(Clone, Copy, PartialEq)]
enum Room {
    Wide,
    Narrow,
}

pub(super) fn picture(moment: &Moment<'_, Transactions>) -> Picture {
    let (store, lang) = (Store::of(moment), moment.lang);
    let (text, tone) = verdict::verdict(&store);
    let verdict = Text::new(text).tone(tone).bold().lines(2);
    let bug = harm::broken_rule(moment.options(), lang).map(|rule| Text::new(rule).tone(Tone::Bad));
    let notes = |verdict: Block, style: fn(Text) -> Text| {
        let bug = bug.clone().map(|text| style(text).block());
        std::iter::once(verdict).chain(bug).collect::<Vec<Block>>()
    };
    let wide = notes(verdict.clone().centered().block(), Text::centered);
    // A low widget has a headline and a sentence of its own, so the verdict gives way before the stage scrolls.
    let narrow = notes(verdict.block().aside(), |text| text);
    let above = |machines, notes| Block::column(vec![machines, Block::column(notes).gaps(0, 0)]).gaps(0, 5);
    let (wide, narrow) = (above(wide_machines(&store), wide), above(narrow_machines(&store), narrow));
    explain(Picture::new(Block::either(wide, narrow)), moment.options().isolation, lang)
}

fn wide_machines(store: &Store<'_>) -> Block {
    let gateway = |id| gateways::card(store, NodeId(id), Room::Wide).block().weight(8);
    let pd = pd::card(store).block().weight(7);
    let top = match store.options().gateways {
        1 => Block::row(vec![gateway(0), pd]).gaps(2 * PILL_WIDTH, 0),
        2 => Block::row(vec![gateway(0), pd, gateway(1)]).gaps(PILL_WIDTH, 0),
        _ => narrow_top(store),
    };
    let room = if store.options().shards <= 2 { Room::Wide } else { Room::Narrow };
    let shards = Block::wrap(SHARD_WIDTH_MIN, shards::cards(store, room, true)).gaps(24, 8);
    Block::column(vec![top, shards]).gaps(0, PILL_HEIGHT + 8)
}

fn narrow_machines(store: &Store<'_>) -> Block {
    let shards = Block::wrap(SHARD_WIDTH_MIN, shards::cards(store, Room::Narrow, false)).gaps(12, 3);
    Block::column(vec![narrow_top(store), shards]).gaps(0, PILL_HEIGHT)
}

/// PD as a strip above the gateways.
fn narrow_top(store: &Store<'_>) -> Block {
    let gateways =
        (0..store.options().gateways).map(|id| gateways::card(store, NodeId(id), Room::Narrow).block());
    let gateways = Block::wrap(GATEWAY_WIDTH_MIN, gateways.collect()).gaps(8, 6);
    Block::column(vec![pd::strip(store).block(), gateways]).gaps(0, 20)
}

fn explain(picture: Picture, isolation: Isolation, lang: Lang) -> Picture {
    let sample = |text: &str| Symbol::Sample(text.to_owned());
    let entries = [
        (
            sample("Tn"),
            word!(lang, "transaction with start timestamp n", "开始时间戳为 n 的事务"),
            word!(lang, "transaction begun at n", "始于 n 的事务"),
        ),
        (
            sample("@n"),
            word!(lang, "version with commit timestamp n", "提交时间戳为 n 的版本"),
            word!(lang, "committed at n", "提交于 n"),
        ),
        (
            Symbol::Tile(Fill::Filled, Tone::Good),
            word!(lang, "latest value", "最新值"),
            word!(lang, "latest", "最新值"),
        ),
        // A narrow key has no room for it. The row and the verdict say what is wrong.
        (Symbol::Tile(Fill::Filled, Tone::Bad), word!(lang, "affected", "受影响"), ""),
        (
            Symbol::Tile(Fill::Outlined, Tone::Contender),
            word!(lang, "lock with a new value", "带有新值的锁"),
            word!(lang, "lock, see primary", "锁，见主键"),
        ),
        (sample("×"), word!(lang, "rollback record", "回滚记录"), word!(lang, "rolled back", "已回滚")),
    ];
    let read_lock = (
        sample(word!(lang, "read", "已读")),
        word!(lang, "committed read lock", "已提交的读锁"),
        word!(lang, "read lock", "读锁"),
    );
    entries
        .into_iter()
        .chain((isolation == Isolation::Serializable).then_some(read_lock))
        .fold(picture, |picture, (symbol, text, short)| picture.explain(symbol, Label::or(text, short)))
}
