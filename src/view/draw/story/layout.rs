//! A story's diagram as one display list for each passage.

use serde::Serialize;

use super::arrows::{DROP, arrow};
use super::columns::Columns;
use super::key::key;
use super::lifelines::Lifelines;
use super::model::{EventKind, Passage, Row, Story};
use super::notes;
use super::sheet::Sheet;
use super::words::cells_text;
use crate::list::{DisplayList, Layer};
use crate::{Lang, word};

/// How far the lanes continue below a strip on a page, whose text beside the strip has an unknown height.
const OVERHANG: f64 = 800.0;
/// The least distance between two things that happen one after the other.
const STEP: f64 = 11.0;

/// The pictures of a story. The header and the strips have the same width.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Layout {
    /// The names of the lanes.
    pub header: DisplayList,
    /// The rows of each passage.
    pub strips: Vec<DisplayList>,
    /// What the marks mean.
    pub key: DisplayList,
}

/// Lays out the diagram for a page. It is wider than `width` only if a lane would get less than 28 px.
///
/// The lanes continue below each strip. The page clips them where the passage ends.
pub fn layout(story: &Story, width: f64, lang: Lang) -> Layout {
    arrange(story, width, |_| 0.0, OVERHANG, lang)
}

pub(super) fn arrange(
    story: &Story,
    width: f64,
    height_min: impl Fn(&Passage) -> f64,
    overhang: f64,
    lang: Lang,
) -> Layout {
    let columns = Columns::new(&story.lanes, width);
    let header = columns.header();
    let mut lifelines = Lifelines::new(story.lanes.len());
    let strip = |passage: &Passage| {
        let sheet = rows(story, &passage.rows, &columns, &mut lifelines, lang);
        let height = sheet.height().max(height_min(passage));
        let phrases: Vec<String> = passage.rows.iter().map(|row| story.describe(row, lang)).collect();
        let mut list = DisplayList::new(columns.width, height, phrases.join(word!(lang, "; ", "；")));
        let lanes = lifelines.finish(&columns, &sheet.labels, height + overhang);
        list.layers = vec![Layer::new("lanes", lanes), Layer::new("rows", sheet.items)];
        list
    };
    let strips = story.passages.iter().map(strip).collect();
    Layout { strips, key: key(story, &header.abbreviated, columns.width, lang), header: header.list }
}

fn rows(story: &Story, rows: &[Row], columns: &Columns<'_>, lifelines: &mut Lifelines, lang: Lang) -> Sheet {
    let mut sheet = Sheet::default();
    // Where the last row ended, and the lane at which it arrived if it was a message.
    let (mut y, mut receiver) = (0.0, None);
    for row in rows {
        let lane = match row {
            Row::Message(message) => columns.index(message.to),
            Row::Event { party, .. } => party.and_then(|party| columns.index(party)),
            Row::State { party, .. } => columns.index(*party),
            Row::Gap { .. } => None,
        };
        let banner = |kind| vec![notes::banner(columns, kind, &story.describe(row, lang))];
        y = match (row, lane) {
            (Row::Message(message), Some(to)) => match columns.index(message.from) {
                Some(from) => sheet.place(y + STEP, vec![arrow(columns, message, from, to, lang)]) + DROP,
                None => sheet.place(y + STEP, banner(EventKind::Note)),
            },
            (Row::Event { kind, text, .. }, Some(lane)) => {
                let is_reaction = receiver == Some(lane) && notes::symbol(*kind, 0.0).is_none();
                let y = sheet
                    .place(if is_reaction { y } else { y + STEP }, notes::event(columns, lane, *kind, text));
                lifelines.apply(lane, y, *kind);
                y
            }
            (Row::State { cells, .. }, Some(lane)) if cells.is_empty() => {
                sheet.place(y, notes::event(columns, lane, EventKind::Note, &cells_text(cells, lang)))
            }
            (Row::State { cells, .. }, Some(lane)) => sheet.place(y, notes::state(columns, lane, cells)),
            (Row::Gap { text }, _) => sheet.place(y + STEP, vec![notes::gap(columns, text)]),
            (Row::Event { kind, .. }, None) => sheet.place(y + STEP, banner(*kind)),
            (_, None) => sheet.place(y + STEP, banner(EventKind::Note)),
        };
        receiver = lane
            .filter(|_| matches!(row, Row::Message(message) if !message.is_lost && !message.is_in_flight));
    }
    sheet
}
