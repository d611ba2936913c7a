//! The diagram in words, for screen readers and text exports.

use super::model::{Row, Story, StoryMessage};
use crate::model::Cell;
use crate::sim::Address;
use crate::{Lang, say, word};

impl StoryMessage {
    /// Its name and gist, and whether it fails to arrive.
    pub fn label(&self, lang: Lang) -> String {
        format!("{} {}", self.name, self.gist).trim().to_owned() + &self.fate(lang)
    }

    pub(super) fn fate(&self, lang: Lang) -> String {
        match (self.is_lost, self.is_in_flight) {
            (true, _) if !self.note.is_empty() => say!(lang, " ({}, lost)", "（{}，丢失）", self.note),
            (true, _) => say!(lang, " (lost)", "（丢失）"),
            (_, true) => say!(lang, " (in flight)", "（在途）"),
            _ if self.note.is_empty() => String::new(),
            _ => say!(lang, " ({})", "（{}）", self.note),
        }
    }
}

/// The contents of a [`Row::State`].
pub fn cells_text(cells: &[Cell], lang: Lang) -> String {
    if cells.is_empty() {
        return word!(lang, "empty", "空").to_owned();
    }
    let text = |cell: &Cell| {
        if cell.settled {
            cell.text.clone()
        } else {
            say!(lang, "{} (not final)", "{}（未确定）", cell.text)
        }
    };
    cells.iter().map(text).collect::<Vec<_>>().join(word!(lang, ", ", "，"))
}

impl Story {
    /// The name of a party's lane, or its address if it has none.
    pub fn name(&self, party: Address) -> String {
        let lane = self.lanes.iter().find(|lane| lane.address == party);
        lane.map_or_else(|| party.to_string(), |lane| lane.name.clone())
    }

    /// A row as a phrase.
    pub fn describe(&self, row: &Row, lang: Lang) -> String {
        match row {
            Row::Message(message) => {
                let (from, to) = (self.name(message.from), self.name(message.to));
                say!(lang, "{} to {}: {}", "{} 发往 {}：{}", from, to, message.label(lang))
            }
            Row::Event { party: Some(party), text, .. } => {
                say!(lang, "{}: {}", "{}：{}", self.name(*party), text)
            }
            Row::Event { party: None, text, .. } | Row::Gap { text } => text.clone(),
            Row::State { party, cells } => {
                say!(lang, "state of {}: {}", "{} 的状态：{}", self.name(*party), cells_text(cells, lang))
            }
        }
    }
}
