//! The key: the marks of a story's diagram that have no label of their own.

use super::arrows::{cross, dot};
use super::lifelines::Look;
use super::model::{EventKind, Lane, Row, Story, StoryMessage};
use super::notes::tile;
use super::sheet::{TEXT, line};
use crate::list::{Anchor, DisplayList, Item, Layer};
use crate::model::{Cell, Tone};
use crate::palette::Paint;
use crate::path::Path;
use crate::{Lang, say, word};

const ROW_HEIGHT: f64 = 20.0;
const SYMBOL_WIDTH: f64 = 22.0;
const SPACE: f64 = 14.0;
/// A longer cell explains itself.
const TERSE_CHARS_MAX: usize = 6;

/// Each symbol is centered on its origin.
fn entries(story: &Story, lang: Lang) -> Vec<(Item, &'static str)> {
    let (mut messages, mut cells, mut has_crash) = (Vec::<&StoryMessage>::new(), Vec::<&Cell>::new(), false);
    for row in story.passages.iter().flat_map(|passage| &passage.rows) {
        match row {
            Row::Message(message) => messages.push(message),
            Row::State { cells: held, .. } => cells.extend(held),
            Row::Event { kind, .. } => has_crash |= *kind == EventKind::Crash,
            Row::Gap { .. } => {}
        }
    }
    let origin = (0.0, 0.0);
    let sample = |cell: &Cell| tile((-8.0, -7.0), 16.0, 14.0, cell.settled, cell.tone);
    let [settled, unsettled] = [true, false].map(|settled| cells.iter().find(|cell| cell.settled == settled));
    let mut eras = cells.iter().map(|cell| cell.tone).filter(|tone| matches!(tone, Tone::Era(_)));
    let two_eras =
        eras.next().and_then(|first| Some([(-9.0, first), (1.0, eras.find(|era| *era != first)?)]));
    let has = |test: fn(&StoryMessage) -> bool| messages.iter().any(|message| test(message));
    let has_response = has(|message| message.is_response);
    let entries = [
        settled.map(|cell| match unsettled {
            Some(_) => (sample(cell), word!(lang, "committed or final", "已提交或已确定")),
            None => (sample(cell), word!(lang, "what a node holds", "节点持有的内容")),
        }),
        unsettled.map(|cell| (sample(cell), word!(lang, "not known to be final", "尚未确认为最终值"))),
        two_eras.map(|eras| {
            let tiles = eras.map(|(x, tone)| tile((x, -7.0), 8.0, 14.0, true, tone));
            (Item::group(tiles.into()), word!(lang, "different terms or ballots", "不同的任期或提案编号"))
        }),
        has(|message| !message.is_response).then(|| {
            let name = if has_response {
                word!(lang, "request", "请求")
            } else {
                word!(lang, "message", "消息")
            };
            (dot(origin, false, Paint::Ink), name)
        }),
        has_response.then(|| (dot(origin, true, Paint::Ink), word!(lang, "response", "响应"))),
        has(|message| message.is_lost).then(|| (cross(origin, 4.5), word!(lang, "lost", "丢失"))),
        has(|message| message.is_wrong).then(|| {
            let shaft = Item::line((-8.0, 0.0), (8.0, 0.0)).stroke(Paint::Bad, 1.5);
            (shaft, word!(lang, "violates the property", "违反性质的消息"))
        }),
        has_crash.then(|| {
            (Look::Down.item(Path::through([(0.0, -8.0), (0.0, 8.0)])), word!(lang, "down", "已宕机"))
        }),
    ];
    entries.into_iter().flatten().collect()
}

/// Spells out one cell, because the text of a cell is often only a term or a version.
fn example_cell(story: &Story, lang: Lang) -> Option<String> {
    let rows = story.passages.iter().flat_map(|passage| &passage.rows);
    let mut cells =
        rows.filter_map(|row| if let Row::State { cells, .. } = row { cells.last() } else { None });
    let Cell { text, hint, .. } =
        cells.find(|cell| !cell.hint.is_empty() && cell.text.chars().count() <= TERSE_CHARS_MAX)?;
    Some(say!(lang, "Example of a box: “{text}” is {hint}", "方框示例：“{text}”表示{hint}"))
}

/// The key in rows of at most `room`. The list is only as wide as its longest row.
pub(super) fn key(story: &Story, abbreviated: &[&Lane], room: f64, lang: Lang) -> DisplayList {
    let marks = entries(story, lang).into_iter().map(|(symbol, text)| (Some(symbol), text.to_owned()));
    let order = say!(lang, "Arrows are in order of arrival", "箭头按到达顺序排列");
    let has_arrows = story.passages.iter().flat_map(|it| &it.rows).any(|row| matches!(row, Row::Message(_)));
    let marks = marks
        .chain(has_arrows.then_some((None, order)))
        .chain(example_cell(story, lang).map(|text| (None, text)));
    let names = abbreviated.iter().map(|lane| (None, format!("{} = {}", lane.address, lane.name)));
    let (mut items, mut texts) = (Vec::new(), Vec::new());
    let (mut x, mut y, mut width) = (0.0, ROW_HEIGHT / 2.0, 0.0_f64);
    for (symbol, text) in marks.chain(names) {
        let indent = if symbol.is_some() { SYMBOL_WIDTH } else { 0.0 };
        let shown = TEXT.fit(&text, room - indent);
        let length = indent + TEXT.width(&shown);
        if x > 0.0 && x + length > room {
            (x, y) = (0.0, y + ROW_HEIGHT);
        }
        items.extend(symbol.map(|symbol| Item::group(vec![symbol]).at((x + 10.0, y))));
        items.push(line((x + indent, y), shown, TEXT, Anchor::Start).fill(Paint::Muted));
        width = width.max(x + length);
        x += length + SPACE;
        texts.push(text);
    }
    let height = if items.is_empty() { 0.0 } else { y + ROW_HEIGHT / 2.0 };
    let label = [word!(lang, "Key: ", "图例："), &texts.join(word!(lang, ", ", "，"))].concat();
    let mut list = DisplayList::new(width.ceil(), height, label);
    list.layers.push(Layer::new("key", items));
    list
}
