//! Finds the repairs that end a wait, by trying each on a fork. One trial at a time, so that no frame takes long.

use crate::Lang;
use crate::names::phrase;
use crate::referee::{JudgedMove, Referee, Repair};
use crate::situation::joined;

/// The most faults whose repair is tried alone, and the most buttons.
const TRIED_MAX: usize = 12;
const OFFERED_MAX: usize = 4;

#[derive(Clone)]
pub(super) struct RepairSearch {
    candidates: Vec<Repair>,
    next: Trial,
    found: Vec<Repair>,
}

#[derive(Clone, Copy, PartialEq)]
enum Trial {
    /// This candidate alone.
    Alone(usize),
    All,
    /// All remaining candidates but this one.
    Without(usize),
    Done,
}

impl RepairSearch {
    pub(super) fn new(referee: &dyn Referee, judged: &JudgedMove, lang: Lang) -> RepairSearch {
        RepairSearch { candidates: referee.repairs(judged, lang), next: Trial::Alone(0), found: Vec::new() }
    }

    /// Each suffices by itself. `None` while the search is not over.
    pub(super) fn found(&self) -> Option<&[Repair]> {
        (self.next == Trial::Done).then_some(&self.found)
    }

    /// Runs the next trial. If no single repair suffices, it applies all, and then drops each that is unnecessary.
    pub(super) fn advance(&mut self, referee: &dyn Referee, judged: &JudgedMove, lang: Lang) {
        let works = |repairs: &mut dyn Iterator<Item = &Repair>| {
            referee.is_repaired_by(judged, &Vec::from_iter(repairs.flat_map(|it| it.actions.iter().cloned())))
        };
        let count = self.candidates.len();
        self.next = match self.next {
            Trial::Alone(at) if at < count.min(TRIED_MAX) && self.found.len() < OFFERED_MAX => {
                let repair = self.candidates.get(at).filter(|it| works(&mut std::iter::once(*it)));
                self.found.extend(repair.cloned());
                Trial::Alone(at + 1)
            }
            Trial::Alone(_) if self.found.is_empty() && count > 1 => Trial::All,
            Trial::All if works(&mut self.candidates.iter()) => Trial::Without(0),
            Trial::Without(at) if at < count.min(TRIED_MAX) => {
                let mut others =
                    self.candidates.iter().enumerate().filter(|(other, _)| *other != at).map(|(_, it)| it);
                if count > 2 && works(&mut others) {
                    self.candidates.remove(at);
                    Trial::Without(at)
                } else {
                    Trial::Without(at + 1)
                }
            }
            Trial::Without(_) => {
                let labels = Vec::from_iter(self.candidates.iter().map(|it| it.label.clone()));
                let actions = self.candidates.drain(..).flat_map(|it| it.actions).collect();
                self.found.push(Repair { label: phrase(&lang, &|_| joined(labels.clone(), lang)), actions });
                Trial::Done
            }
            _ => Trial::Done,
        };
    }
}
