//! The vertical line of each party, whose look follows its role and its crashes from one strip to the next.

use super::columns::Columns;
use super::model::EventKind;
use super::sheet::Bounds;
use crate::list::Item;
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Path;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Look {
    Plain,
    Role(Tone),
    Down,
}

impl Look {
    fn after(self, kind: EventKind) -> Look {
        match (self, kind) {
            (_, EventKind::Crash) => Look::Down,
            (_, EventKind::Restart) => Look::Plain,
            (Look::Down, _) => self,
            (_, EventKind::Role(Tone::Plain | Tone::Member | Tone::Absent)) => Look::Plain,
            (_, EventKind::Role(tone)) => Look::Role(tone),
            _ => self,
        }
    }

    pub(super) fn item(self, path: Path) -> Item {
        let item = Item::path(path);
        match self {
            Look::Plain => item.class("lane").stroke(Paint::Edge, 1.5),
            Look::Role(tone) => item.class("lane role").stroke(Paint::solid(tone), 4.5),
            Look::Down => item.class("lane down").stroke(Paint::Absent, 1.5).dash(2.0, 5.0),
        }
    }
}

/// For each lane, its looks in the current strip, and the y at which each starts.
pub(super) struct Lifelines(Vec<Vec<(f64, Look)>>);

impl Lifelines {
    pub(super) fn new(lanes: usize) -> Lifelines {
        Lifelines(vec![vec![(0.0, Look::Plain)]; lanes])
    }

    pub(super) fn apply(&mut self, lane: usize, y: f64, kind: EventKind) {
        if let Some(looks) = self.0.get_mut(lane)
            && let Some(&(_, look)) = looks.last()
            && look.after(kind) != look
        {
            looks.push((y, look.after(kind)));
        }
    }

    /// Draws the lanes down to `bottom`, with an opening for each label, and starts the next strip.
    pub(super) fn finish(&mut self, columns: &Columns<'_>, labels: &[Bounds], bottom: f64) -> Vec<Item> {
        let mut items = Vec::new();
        for (lane, looks) in self.0.iter_mut().enumerate() {
            let x = columns.x(lane);
            let mut openings: Vec<&Bounds> =
                labels.iter().filter(|label| label.left < x + 2.0 && x - 2.0 < label.right).collect();
            openings.sort_unstable_by(|a, b| a.top.total_cmp(&b.top));
            let ends = looks.iter().skip(1).map(|(y, _)| *y).chain([bottom]);
            for (&(mut y, look), end) in looks.iter().zip(ends) {
                let mut path = Path::default();
                for (top, bottom) in
                    openings.iter().map(|opening| (opening.top, opening.bottom)).chain([(end, end)])
                {
                    if y < top.min(end) {
                        path.polyline([(x, y), (x, top.min(end))]);
                    }
                    y = y.max(bottom);
                }
                items.push(look.item(path));
            }
            *looks = vec![(0.0, looks.last().map_or(Look::Plain, |(_, look)| *look))];
        }
        items
    }
}
