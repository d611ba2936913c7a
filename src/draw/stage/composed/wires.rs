//! Chooses the messages that are drawn, and gives each an arrow that no other arrow covers.

use std::cmp::Reverse;

use super::Composed;
use super::routes::{Track, overlap};
use crate::Selection;
use crate::area::Area;
use crate::model::{Fate, Message};
use crate::path::Point;
use crate::view::View;

/// With more messages than this, they are dots on straight lines.
pub(super) const SPARSE_MESSAGES_MAX: usize = 60;
const WIRES_MAX: usize = 5;
const NARROW_WIRES_MAX: usize = 3;
const ARROWS_MAX: usize = 14;
/// A narrow stage adds no wire that would take it beyond this many arrows.
const NARROW_ARROWS_MAX: usize = 5;

/// A message between two different places of the picture.
#[derive(Clone, Copy)]
pub(super) struct Placed<'a> {
    pub message: &'a Message,
    pub from: Area,
    pub to: Area,
}

#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub message: Message,
    pub from: Area,
    pub to: Area,
    pub route: Vec<Point>,
}

/// Equal messages from one sender, or to one receiver. They share a track and a pill.
#[derive(Clone, Debug)]
pub(super) struct Wire {
    /// The most important message first.
    pub branches: Vec<Branch>,
    pub has_pill: bool,
}

impl Wire {
    pub(super) fn first(&self) -> Option<&Message> {
        self.branches.first().map(|branch| &branch.message)
    }

    pub(super) fn is(&self, fate: Fate) -> bool {
        self.first().is_some_and(|message| message.fate == fate)
    }

    /// Whether one wire is the lost part of the other's broadcast.
    pub(super) fn is_sibling_of(&self, other: &Wire) -> bool {
        self.first().zip(other.first()).is_some_and(|(a, b)| {
            (a.from, &a.kind) == (b.from, &b.kind) && (a.fate == Fate::Lost) != (b.fate == Fate::Lost)
        })
    }

    fn overlaps(&self, other: &Wire) -> bool {
        !self.is_sibling_of(other)
            && self.branches.iter().any(|a| other.branches.iter().any(|b| overlap(&a.route, &b.route)))
    }
}

impl Composed {
    /// The messages that can be drawn, the most important first.
    pub(super) fn visible<'a>(&self, messages: &'a [Message], view: &View) -> Vec<Placed<'a>> {
        let placed = messages.iter().filter_map(|message| {
            Some(Placed { message, from: self.place(message.from)?, to: self.place(message.to)? })
        });
        let mut visible: Vec<_> = placed.filter(|placed| placed.from != placed.to).collect();
        visible.sort_by_key(|Placed { message, .. }| {
            let is_selected = view.selection == Some(Selection::Message(message.id));
            let is_of_step = Some(message.from) == view.acting;
            // Of the messages that one step sends, the first is usually the point and the others follow from it.
            (Reverse((is_selected, is_of_step, message.sent_us, message.fate != Fate::Lost)), message.id)
        });
        visible
    }

    pub(super) fn gist(&self, message: &Message) -> &str {
        self.picture.gists.iter().find(|(id, _)| *id == message.id).map_or("", |(_, gist)| gist)
    }

    /// The wires that have room, the most important first.
    pub(super) fn plan_wires(&self, messages: &[Message], view: &View) -> Vec<Wire> {
        if messages.len() > SPARSE_MESSAGES_MAX {
            return Vec::new();
        }
        let is_narrow = self.size.0 < super::MEDIUM_MIN;
        let wires_max = if is_narrow { NARROW_WIRES_MAX } else { WIRES_MAX };
        let mut wires: Vec<Wire> = Vec::new();
        for group in self.groups(self.visible(messages, view)).into_iter().take(wires_max) {
            let arrows: usize = wires.iter().map(|wire| wire.branches.len()).sum();
            if is_narrow && arrows > 0 && arrows + group.len() > NARROW_ARROWS_MAX {
                continue;
            }
            // Responses prefer another track than requests, so that a request keeps its track while they come and go.
            let tracks = match group.first().is_some_and(|placed| placed.message.answer) {
                true => [Track::Middle, Track::Outer, Track::Inner],
                false => [Track::Inner, Track::Middle, Track::Outer],
            };
            let candidates = tracks.into_iter().map(|track| self.wire(&group, track));
            let mut free = candidates.filter(|(wire, _)| !wires.iter().any(|other| wire.overlaps(other)));
            let clear = free.find(|(_, is_clear)| *is_clear);
            // Only the most important message is drawn even if it has no clear route.
            let wire = clear
                .or_else(|| wires.is_empty().then(|| self.wire(&group, Track::Inner)))
                .map(|(wire, _)| wire);
            wires.extend(wire);
        }
        wires
    }

    /// Groups the first message of each link with those that say the same.
    fn groups<'a>(&self, visible: Vec<Placed<'a>>) -> Vec<Vec<Placed<'a>>> {
        let (mut groups, mut links): (Vec<Vec<Placed<'a>>>, Vec<(Area, Area)>) = Default::default();
        for placed in visible {
            if links.len() == ARROWS_MAX || links.contains(&(placed.from, placed.to)) {
                continue;
            }
            links.push((placed.from, placed.to));
            let says_the_same = |other: &Placed<'_>| {
                let (a, b) = (placed.message, other.message);
                (&a.kind, a.fate) == (&b.kind, b.fate)
                    && (a.fate != Fate::Flying || self.gist(a) == self.gist(b))
            };
            let joins = |group: &&mut Vec<Placed<'a>>| {
                group.first().is_some_and(says_the_same)
                    && (group.iter().all(|other| other.from == placed.from)
                        || group.iter().all(|other| other.to == placed.to))
            };
            match groups.iter_mut().find(joins) {
                Some(group) => group.push(placed),
                None => groups.push(vec![placed]),
            }
        }
        groups
    }

    /// A group on a track, and whether it passes no other part.
    fn wire(&self, group: &[Placed<'_>], track: Track) -> (Wire, bool) {
        let (mut branches, mut is_clear) = (Vec::new(), true);
        for Placed { message, from, to } in group.iter().copied() {
            let route = self.routes.between(from, to, track);
            is_clear &= route.is_clear;
            branches.push(Branch { message: message.clone(), from, to, route: route.points });
        }
        (Wire { branches, has_pill: false }, is_clear)
    }
}
