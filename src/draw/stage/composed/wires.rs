//! Chooses the messages that are drawn. Each gets an arrow with a pill, and no two arrows cross.

use std::cmp::Reverse;

use super::Composed;
use super::pills::Pill;
use super::routes::{Track, overlap};
use super::surroundings::Surroundings;
use crate::area::Area;
use crate::model::{Fate, Message};
use crate::path::Point;
use crate::view::View;
use crate::{Lang, Selection};

/// With more messages than this, they are dots on straight lines.
pub(super) const SPARSE_MESSAGES_MAX: usize = 60;
/// Bounds the search for groups that have a clean route.
const GROUPS_TRIED_MAX: usize = 6;
const GROUP_ARROWS_MAX: usize = 8;
/// What it costs to leave out an arrow of a group, and to repeat its pill. [`Pill::cost`] has the same unit.
const OMISSION_COST: u32 = 9;
const REPETITION_COST: u32 = 3;
const UNNAMED_COST: u32 = 30;
const OBSTRUCTED_COST: u32 = 20;

/// How much a stage draws. The first group is drawn whatever its size.
struct Limits {
    wires: usize,
    arrows: usize,
}

const WIDE: Limits = Limits { wires: 3, arrows: 6 };
const NARROW: Limits = Limits { wires: 2, arrows: 4 };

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

impl Branch {
    pub(super) fn new(Placed { message, from, to }: Placed<'_>, route: Vec<Point>) -> Branch {
        Branch { message: message.clone(), from, to, route }
    }
}

/// Equal messages from one sender, or to one receiver, whose arrows are joined.
#[derive(Clone, Debug)]
pub(super) struct Wire {
    /// The most important message first.
    pub branches: Vec<Branch>,
    /// Only the first wire may lack one. The footer then names it.
    pub pill: Option<Pill>,
}

impl Wire {
    pub(super) fn first(&self) -> Option<&Message> {
        self.branches.first().map(|branch| &branch.message)
    }

    pub(super) fn has(&self, fate: Fate) -> bool {
        self.branches.iter().any(|branch| branch.message.fate == fate)
    }
}

/// One way to draw a group.
struct Plan {
    wires: Vec<Wire>,
    cost: u32,
}

/// How far a wire may go to be drawn.
#[derive(Clone, Copy, PartialEq)]
enum Claim {
    /// The most important wire is drawn even if it has no clean route or no place for its pill.
    First,
    /// Its pill may cover an empty part of a card.
    OfStep,
    Other,
}

impl Composed {
    /// The messages that can be drawn, the most important first.
    pub(super) fn visible<'a>(&'a self, messages: &'a [Message], view: &View) -> Vec<Placed<'a>> {
        let dropped = self.picture.dropped.as_ref();
        let placed = messages.iter().chain(dropped).filter_map(|message| {
            self.ends(message.from, message.to).map(|(from, to)| Placed { message, from, to })
        });
        let mut visible: Vec<_> = placed.filter(|placed| placed.from != placed.to).collect();
        visible.sort_by_key(|Placed { message, .. }| {
            let is_dropped = dropped.is_some_and(|it| it.id == message.id);
            let is_heartbeat = message.kind.contains("Heartbeat");
            let rank = (
                is_chosen(message, view),
                is_dropped,
                self.is_of_step(message, view),
                !is_heartbeat,
                message.sent_us,
            );
            // Of the messages that one step sends, the first is usually the point and the others follow from it.
            (Reverse((rank, message.fate != Fate::Lost)), message.id)
        });
        visible
    }

    fn is_of_step(&self, message: &Message, view: &View) -> bool {
        Some(message.from) == view.acting && message.sent_us == self.now_us
    }

    pub(super) fn gist(&self, message: &Message) -> &str {
        self.picture.gists.iter().find(|(id, _)| *id == message.id).map_or("", |(_, gist)| gist)
    }

    /// The wires that have room, the most important first.
    pub(super) fn plan_wires(&self, messages: &[Message], view: &View) -> Vec<Wire> {
        if (messages.is_empty() && self.picture.dropped.is_none()) || messages.len() > SPARSE_MESSAGES_MAX {
            return Vec::new();
        }
        let limits = if self.size.0 < super::MEDIUM_MIN { NARROW } else { WIDE };
        let (mut around, mut wires) = (Surroundings::of(self), Vec::<Wire>::new());
        for group in self.groups(self.visible(messages, view)).into_iter().take(GROUPS_TRIED_MAX) {
            let Some(&Placed { message, .. }) = group.first() else { continue };
            let claim = match () {
                () if wires.is_empty() => Claim::First,
                () if self.is_of_step(message, view) => Claim::OfStep,
                () => Claim::Other,
            };
            let arrows = group.len() + wires.iter().map(|wire| wire.branches.len()).sum::<usize>();
            let is_optional = message.fate == Fate::Lost || arrows > limits.arrows;
            if wires.len() >= limits.wires || (claim == Claim::Other && is_optional) {
                continue;
            }
            let plan = self.best_plan(&group, claim, limits.wires - wires.len(), &around, view.lang);
            for wire in plan.into_iter().flat_map(|plan| plan.wires) {
                around.add(&wire);
                wires.push(wire);
            }
        }
        wires
    }

    /// Groups the first message of each link with those that say the same. A broadcast includes its lost messages.
    fn groups<'a>(&self, visible: Vec<Placed<'a>>) -> Vec<Vec<Placed<'a>>> {
        let (mut groups, mut links): (Vec<Vec<Placed<'a>>>, Vec<(Area, Area)>) = Default::default();
        for placed in visible {
            if links.contains(&(placed.from, placed.to)) {
                continue;
            }
            links.push((placed.from, placed.to));
            let says_the_same = |first: &Placed<'_>| {
                let (a, b) = (first.message, placed.message);
                a.kind == b.kind
                    && match (a.fate, b.fate) {
                        (Fate::Flying, Fate::Flying) => self.gist(a) == self.gist(b),
                        (Fate::Flying, Fate::Lost) => (a.from, a.sent_us) == (b.from, b.sent_us),
                        (one, other) => one == other,
                    }
            };
            let joins = |group: &&mut Vec<Placed<'a>>| {
                group.first().is_some_and(says_the_same)
                    && (group.iter().all(|other| other.from == placed.from)
                        || group.iter().all(|other| other.to == placed.to))
            };
            match groups.iter_mut().find(joins) {
                Some(group) => group.extend((group.len() < GROUP_ARROWS_MAX).then_some(placed)),
                None => groups.push(vec![placed]),
            }
        }
        groups
    }

    fn best_plan(
        &self,
        group: &[Placed<'_>],
        claim: Claim,
        wires_max: usize,
        around: &Surroundings,
        lang: Lang,
    ) -> Option<Plan> {
        let fan = || self.fan(group, around, lang).map(|fan| Plan { wires: vec![fan], cost: 0 });
        if let Some(fan) = (group.len() > 1).then(fan).flatten() {
            return Some(fan);
        }
        // Responses prefer another track than requests, so that a request keeps its track while they come and go.
        let tracks = match group.first()?.message.answer {
            true => [Track::Middle, Track::Outer, Track::Inner],
            false => [Track::Inner, Track::Middle, Track::Outer],
        };
        let mut best: Option<Plan> = None;
        for track in tracks {
            let plan = self.plan(self.bundles(group, track), claim, wires_max, around.clone(), lang);
            if !plan.wires.is_empty() && best.as_ref().is_none_or(|best| plan.cost < best.cost) {
                best = Some(plan);
            }
            if best.as_ref().is_some_and(|best| best.cost <= 1) {
                break;
            }
        }
        // A single arrow can bend at its pill to pass a text.
        let is_poor = group.len() == 1 && best.as_ref().is_some_and(|best| best.cost >= OBSTRUCTED_COST);
        is_poor.then(fan).flatten().or(best)
    }

    /// The arrows of a group on one track. Those that share a trunk are a bundle, which one pill can name.
    fn bundles(&self, group: &[Placed<'_>], track: Track) -> Vec<Vec<Branch>> {
        let mut bundles: Vec<Vec<Branch>> = Vec::new();
        for placed in group {
            let branch = Branch::new(*placed, self.routes.between(placed.from, placed.to, track).points);
            let joins =
                |bundle: &&mut Vec<Branch>| bundle.iter().any(|other| overlap(&other.route, &branch.route));
            match bundles.iter_mut().find(joins) {
                Some(bundle) => bundle.push(branch),
                None => bundles.push(vec![branch]),
            }
        }
        bundles
    }

    fn plan(
        &self,
        bundles: Vec<Vec<Branch>>,
        claim: Claim,
        wires_max: usize,
        mut around: Surroundings,
        lang: Lang,
    ) -> Plan {
        let mut plan = Plan { wires: Vec::new(), cost: 0 };
        for mut branches in bundles {
            let (is_first, count) = (claim == Claim::First && plan.wires.is_empty(), branches.len());
            let is_clean = |branch: &Branch| self.is_clean(branch, &around);
            let is_obstructed = is_first && !branches.first().is_some_and(is_clean);
            if !is_obstructed {
                branches.retain(|branch| plan.wires.len() < wires_max && is_clean(branch));
            }
            let may_cover = is_first || (claim == Claim::OfStep && plan.wires.is_empty());
            let pill = self.best_pill(&branches, may_cover, &around, lang);
            if pill.is_none() && !is_first {
                branches.clear();
            }
            plan.cost += OMISSION_COST * (count - branches.len()) as u32;
            if branches.is_empty() {
                continue;
            }
            plan.cost += pill.as_ref().map_or(UNNAMED_COST, |pill| pill.cost)
                + u32::from(is_obstructed) * OBSTRUCTED_COST
                + u32::from(!plan.wires.is_empty()) * REPETITION_COST;
            let wire = Wire { branches, pill };
            around.add(&wire);
            plan.wires.push(wire);
        }
        plan
    }

    /// Whether an arrow passes no part, text, pill or other arrow.
    pub(super) fn is_clean(&self, branch: &Branch, around: &Surroundings) -> bool {
        around.admits(&branch.route) && self.routes.is_clear(&branch.route, branch.from, branch.to)
    }
}

fn is_chosen(message: &Message, view: &View) -> bool {
    view.selection == Some(Selection::Message(message.id))
}
