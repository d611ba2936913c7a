//! Finds the defects of a picture that has been laid out. It reads the shapes, and not the decisions that led to them.

use super::Composed;
use super::polyline::{crossing, legs, touches};
use super::rect::Rect;
use super::walls::Wall;
use crate::area::Area;
use crate::defect::Defect;
use crate::kit::picture::Subject;
use crate::list::{Item, Layer, Shape};
use crate::path::Point;
use crate::sim::Address;
use crate::view::View;

/// A tag may sit on a machine's border, and reach this far inside.
const TAG_DEPTH: f64 = 4.0;

struct Label<'a> {
    item: &'a Item,
    text: &'a str,
    /// The box of its letters.
    letters: Area,
    /// The pill around a message's label.
    pill: Option<Area>,
    /// The bodies of the machines that it is a part of.
    owners: Vec<Area>,
}

impl Label<'_> {
    /// A user's value may end with an ellipsis of its own, but its tooltip then does too.
    fn is_cut(&self) -> bool {
        let Item { class, tooltip, .. } = self.item;
        let is_own = self.text == "…" || tooltip.is_empty() || tooltip.ends_with('…');
        self.text.ends_with('…') && !(class == "value" && is_own)
    }
}

fn collect<'a>(
    item: &'a Item,
    parent: Point,
    (pill, owners): (Option<Area>, &[Area]),
    labels: &mut Vec<Label<'a>>,
) {
    let placed = |item: &Item, (x, y): Point| {
        Area::placed(item).map(|area| Area { centre: (area.centre.0 + x, area.centre.1 + y), ..area })
    };
    if let (Shape::Text { text, font, .. }, Some(area)) = (&item.shape, placed(item, parent))
        && !text.is_empty()
    {
        let letters = Area::rect(area.centre, (2.0 * area.half.0 - 1.0).max(0.0), 0.8 * font.size);
        labels.push(Label { item, text, letters, pill, owners: owners.to_vec() });
    }
    let origin = (parent.0 + item.at.0, parent.1 + item.at.1);
    let part = |class: &str| placed(item.children().iter().find(|child| child.class == class)?, origin);
    let owners = Vec::from_iter(owners.iter().copied().chain(part("body")));
    for child in item.children() {
        collect(
            child,
            origin,
            (part("box").map(|it| Area { corner: it.half.1, ..it }).or(pill), &owners),
            labels,
        );
    }
}

impl Composed {
    pub(in crate::stage) fn defects(&self, layers: &[Layer], view: &View) -> Vec<Defect> {
        let mut labels = Vec::new();
        for item in layers.iter().flat_map(|layer| &layer.items) {
            collect(item, (0.0, 0.0), (None, &[]), &mut labels);
        }
        let mut found = Vec::new();
        self.walls.iter().for_each(|wall| self.audit_wall(wall, &labels, &mut found));
        let is_marked = layers.iter().flat_map(|layer| &layer.items).any(|item| item.class == "side-band");
        if self.sides.exist()
            && !self.walls.iter().any(Wall::is_long)
            && !is_marked
            && self.has_two_sides_drawn()
        {
            found.push(Defect::PartitionIsUnmarked);
        }
        self.audit_labels(&labels, &mut found);
        let cited =
            view.highlighted.iter().copied().map(Subject::Machine).chain(self.picture.cited.iter().cloned());
        found.extend(cited.filter(|subject| !self.draws(subject)).map(Defect::NotDrawn));
        let short = self.ledger.rows.iter().filter(|row| row.shown < row.total);
        found.extend(short.map(|row| Defect::Uncounted(row.address, row.total - row.shown)));
        let mut distinct = Vec::new();
        for defect in found {
            if !distinct.contains(&defect) {
                distinct.push(defect);
            }
        }
        distinct
    }

    fn has_two_sides_drawn(&self) -> bool {
        self.places()
            .any(|(one, _)| self.places().any(|(other, _)| self.sides.separate(one, other) == Some(true)))
    }

    pub(in crate::stage) fn draws(&self, subject: &Subject) -> bool {
        match subject {
            Subject::Machine(address) => self.card_or_row(*address).is_some(),
            _ => self.ledger.subjects.contains(subject),
        }
    }

    fn audit_wall(&self, wall: &Wall, labels: &[Label<'_>], found: &mut Vec<Defect>) {
        let crosses = |area: Area| touches(&wall.line, area);
        let crossed = self.machines.iter().filter(|machine| crosses(machine.area.grown(-1.0)));
        found.extend(
            crossed.filter_map(|machine| machine.addresses.first().copied()).map(Defect::WallCrossesMachine),
        );
        found.extend(
            self.ledger.cells.iter().any(|cell| crosses(cell.area(0.0))).then_some(Defect::WallCrossesCell),
        );
        // A pill is in front of the wall.
        let crossed = labels.iter().filter(|label| label.pill.is_none() && crosses(label.letters));
        found.extend(crossed.map(|label| Defect::WallCrossesLabel(label.text.to_owned())));
        if !wall.is_long() {
            return;
        }
        let points = Vec::from_iter(self.machines.iter().flat_map(|machine| {
            let addresses = machine.addresses.iter();
            addresses.flat_map(|address| self.extremes(*address, machine.area).map(|point| (*address, point)))
        }));
        let is_wrong = |(one, from): &(Address, Point), (other, to): &(Address, Point)| {
            let crossings =
                legs(&wall.line).filter(|(a, b)| crossing(&[*from, *to], [*a, *b]).is_some()).count();
            self.sides.separate(*one, *other).is_some_and(|is_across| is_across != (crossings % 2 == 1))
        };
        let wrong =
            points.iter().find_map(|one| Some((one.0, points.iter().find(|other| is_wrong(one, other))?.0)));
        found.extend(wrong.map(|(one, other)| Defect::WallDoesNotSeparate(one, other)));
    }

    /// Points near the four edges of a node, or of its lane. They are off its axes, where a wall may have a joint.
    fn extremes(&self, address: Address, machine: Area) -> [Point; 4] {
        let lane = self.ledger.lanes.iter().find(|(own, _)| *own == address);
        let rect = lane.map_or(Rect::of(machine), |(_, lane)| *lane).inset(4.3, 4.3);
        let (x, y) = (rect.center().0 + 0.37, rect.center().1 + 0.21);
        [(rect.x, y), (rect.right(), y), (x, rect.y), (x, rect.bottom())]
    }

    fn audit_labels(&self, labels: &[Label<'_>], found: &mut Vec<Defect>) {
        for (at, label) in labels.iter().enumerate() {
            let text = || label.text.to_owned();
            found.extend(label.is_cut().then(|| Defect::LabelIsCut(text())));
            found.extend((!label.letters.is_within(self.size)).then(|| Defect::LabelIsOutside(text())));
            let shape = |label: &Label<'_>| label.pill.unwrap_or(label.letters);
            let overlaps = |other: &&Label<'_>| {
                (label.pill.is_none() || label.pill != other.pill) && shape(label).gap(shape(other)) < 0.0
            };
            let later = labels.iter().skip(at + 1).filter(overlaps);
            found.extend(later.map(|other| Defect::LabelsOverlap(text(), other.text.to_owned())));
            let is_own = |machine: Area| label.owners.iter().any(|body| body.gap(machine) < 0.0);
            let covered =
                self.machines.iter().filter(|it| !is_own(it.area) && it.area.gap(shape(label)) < -TAG_DEPTH);
            let covered = covered.filter_map(|machine| machine.addresses.first());
            found.extend(covered.map(|machine| Defect::LabelCoversMachine(text(), *machine)));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::super::ledger::Row;
    use super::super::partition::tests::{node, stage};
    use super::super::sheet::{TEXT, line};
    use super::*;
    use crate::Lang;
    use crate::frame::{Annotations, Frame};
    use crate::kit::picture::{Block, Card, Picture};
    use crate::list::Anchor;

    /// The defects of two cards on either side of a wall, after a change to their layout.
    fn after(change: impl FnOnce(&mut Composed, [Point; 2])) -> Vec<Defect> {
        let cards = [(0, "left"), (1, "right")].map(|(index, title)| Card::new([node(index)], title).block());
        let picture = Arc::new(Picture::new(Block::row(cards.into()).gaps(120, 0)));
        let (frame, view) =
            (Frame::new(stage(2, &[(0, 1)]), Annotations::default()), View::new(600.0, 300.0, Lang::En));
        let mut composed = Composed::new(&picture, &frame, &view, (600.0, 300.0), None);
        let centers = [0, 1].map(|index| composed.machines[index].area.centre);
        change(&mut composed, centers);
        composed.defects(&composed.layers(&frame, &view), &view)
    }

    fn label(at: Point, text: &str) -> Item {
        line(at, text, TEXT, Anchor::Middle)
    }

    #[test]
    fn a_sound_picture_has_no_defect() {
        assert_eq!(after(|composed, _| assert_eq!(composed.walls.len(), 1)), []);
    }

    #[test]
    fn each_fault_of_a_wall_is_found() {
        let stub = after(|it, _| it.walls[0].line = vec![(300.0, 0.0), (300.0, 10.0)]);
        assert_eq!(stub, [Defect::WallDoesNotSeparate(node(0), node(1))]);
        let through = after(|it, [(x, _), _]| it.walls[0].line = vec![(x, 0.0), (x, 300.0)]);
        assert!(through.contains(&Defect::WallCrossesMachine(node(0))), "{through:?}");
        let cell = after(|it, [(_, y), _]| it.ledger.cells.push(Rect::around((300.0, y), 30.0, 20.0)));
        assert_eq!(cell, [Defect::WallCrossesCell]);
        let text = after(|it, [(_, y), _]| it.parts.push(label((300.0, y), "term")));
        assert_eq!(text, [Defect::WallCrossesLabel("term".to_owned())]);
        assert_eq!(after(|it, _| it.walls.clear()), [Defect::PartitionIsUnmarked]);
    }

    #[test]
    fn each_fault_of_a_label_is_found() {
        let with = |labels: &[(Point, &str)]| {
            after(|it, _| it.parts.extend(labels.iter().map(|(at, text)| label(*at, text))))
        };
        assert_eq!(with(&[((60.0, 20.0), "lea…")]), [Defect::LabelIsCut("lea…".to_owned())]);
        assert_eq!(with(&[((2.0, 20.0), "leader")]), [Defect::LabelIsOutside("leader".to_owned())]);
        let overlap = with(&[((60.0, 20.0), "one"), ((66.0, 22.0), "two")]);
        assert_eq!(overlap, [Defect::LabelsOverlap("one".to_owned(), "two".to_owned())]);
        let covering = after(|it, [_, right]| it.parts.push(label(right, "vote")));
        assert_eq!(covering, [Defect::LabelCoversMachine("vote".to_owned(), node(1))]);
    }

    #[test]
    fn what_is_left_out_is_found() {
        let cited = after(|it, _| Arc::make_mut(&mut it.picture).cited.push(Subject::Entry(2)));
        assert_eq!(cited, [Defect::NotDrawn(Subject::Entry(2))]);
        let short = after(|it, _| it.ledger.rows.push(Row { address: node(0), total: 5, shown: 3 }));
        assert_eq!(short, [Defect::Uncounted(node(0), 2)]);
    }
}
