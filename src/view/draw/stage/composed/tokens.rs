//! One message on its path.

use super::arrows::{lost_arrow, plain_arrow};
use super::pills::{DOT_RADIUS, Pill, disc};
use super::polyline::{midway, prefix};
use super::routes::Route;
use super::tiles::calm;
use crate::Selection;
use crate::area::Area;
use crate::kit::traffic::{HALFWAY, Obstacle, Token, TokenState, fraction};
use crate::list::Item;
use crate::model::{Stage, Tone};
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::{Path, Point, distance};
use crate::stage::accessible_name::spoken;
use crate::stage::glyphs::{self, ORIGIN};
use crate::stage::marks;
use crate::view::View;

/// Where a token of a still picture is tried, if it would hide something at its own place.
const PLACES: [f64; 5] = [0.5, 0.35, 0.65, 0.2, 0.8];
pub(super) const CROSS_LEAD: f64 = 24.0;
pub(super) const HIT_RADIUS: f64 = 10.5;

/// A token on its path.
pub(super) struct Placed<'a> {
    pub token: &'a Token,
    pub route: Route,
    pub length: f64,
    /// The fraction of the path at which a wall is.
    pub wall: Option<f64>,
    /// How far ahead of it the cross is, if the network loses it.
    pub cross_lead: f64,
}

impl Placed<'_> {
    pub(super) fn tone(&self) -> Tone {
        match &self.token.label {
            _ if self.token.state == TokenState::Lost => Tone::Bad,
            Some(label) => calm(label.tone),
            None => Tone::Member,
        }
    }

    /// The fraction of the path at which it dies.
    pub(super) fn grave(&self) -> Option<f64> {
        let travel = self.token.travel;
        Some(match (self.token.obstacle?, self.wall) {
            (Obstacle::Wall, Some(wall)) if travel.from <= HALFWAY => wall - 5.0 / self.length,
            (Obstacle::CrashedReceiver, _) => 1.0,
            _ => (fraction(travel.to) + self.cross_lead / self.length).min(1.0),
        })
    }

    /// A lead that keeps its cross off the other links' arrows, which would seem to be the lost ones.
    pub(super) fn clear_cross_lead(&self, all: &[Placed<'_>]) -> f64 {
        let Token { from, to, travel, obstacle, .. } = *self.token;
        let is_clear = |lead: &f64| {
            let cross = midway(&self.route, (fraction(travel.to) + lead / self.length).min(1.0));
            let mut others =
                all.iter().filter(|it| ![(from, to), (to, from)].contains(&(it.token.from, it.token.to)));
            others
                .all(|it| (0..=32).all(|at| distance(midway(&it.route, f64::from(at) / 32.0), cross) > 14.0))
        };
        let leads = [1.0, 1.4, 1.8, 2.4].map(|times| times * CROSS_LEAD);
        leads.into_iter().filter(|_| obstacle == Some(Obstacle::Network)).find(is_clear).unwrap_or(CROSS_LEAD)
    }

    pub(super) fn arrowhead(&self) -> Area {
        Area::circle(midway(&self.route, 1.0 - 5.0 / self.length), 6.0)
    }

    /// The fractions of the path between which a token of this shape moves. It stays clear of a wall and of its cross.
    pub(super) fn span(&self, shape: Area) -> (f64, f64) {
        let travel = self.token.travel;
        let stop = self.grave().or(self.wall.filter(|_| travel.to <= HALFWAY));
        let limit = stop.map_or(1.0, |stop| {
            let end = Area::circle(midway(&self.route, stop), 10.0);
            let mut places = (0..20).map(|back| stop * (1.0 - f64::from(back) / 24.0));
            places
                .find(|at| end.gap(Area { centre: midway(&self.route, *at), ..shape }) >= 0.0)
                .unwrap_or(stop / 6.0)
        });
        let reaches_limit = self.token.obstacle == Some(Obstacle::Wall) && travel.to == HALFWAY;
        let to = if reaches_limit { limit } else { fraction(travel.to).min(limit) };
        (if travel.from == travel.to { to } else { fraction(travel.from).min(limit) }, to)
    }

    pub(super) fn dot_span(&self) -> (f64, f64) {
        self.span(Area::circle(ORIGIN, DOT_RADIUS))
    }

    /// Where it may be in a still picture, its own place first.
    pub(super) fn still_places(&self) -> impl Iterator<Item = f64> {
        [self.dot_span().1].into_iter().chain(PLACES).filter(|at| *at < self.grave().unwrap_or(1.0))
    }

    /// The way that it has come, which ties it to its sender.
    pub(super) fn trail(&self, pill: Option<Pill<'_>>) -> Item {
        let Token { id, travel, .. } = self.token;
        let span = pill.map_or_else(|| self.dot_span(), |pill| self.span(pill.area()));
        let motion = Motion::new(Effect::Trail, &self.route, travel.from_us, travel.to_us).between(span);
        let trail = Item::path(Path::default()).key(format!("t{}", id.0)).motion(motion);
        if pill.is_some() {
            trail.stroke(Paint::line(self.tone()), 1.6)
        } else {
            trail.stroke(Paint::Absent, 1.0).opacity(0.5)
        }
    }

    /// Places an item, or sets it in motion.
    pub(super) fn carry(&self, item: Item, path: &[Point], span: (f64, f64)) -> Item {
        let travel = self.token.travel;
        let motion = Motion::new(Effect::Travel, path, travel.from_us, travel.to_us).between(span);
        if span.0 == span.1 { item.at(motion.position(0)) } else { item.motion(motion) }
    }

    pub(super) fn arrow(&self, is_still: bool) -> Option<Item> {
        let Token { id, state, label, .. } = self.token;
        let parts = match self.grave().filter(|_| self.token.is_crossed()) {
            Some(grave) if !is_still && label.is_none() => {
                let way = prefix(&self.route, grave * self.length - 6.0);
                vec![
                    glyphs::cross(3.5).at(*way.last()?),
                    Item::path(Path::through(way)).stroke(Paint::Edge, 1.0),
                ]
            }
            Some(grave) => {
                let rest = Item::path(Path::through(self.route.iter().copied())).stroke(Paint::Edge, 1.0);
                std::iter::once(rest).chain(lost_arrow(&prefix(&self.route, grave * self.length))).collect()
            }
            None if is_still || *state == TokenState::Landed => {
                plain_arrow(&self.route, Paint::line(self.tone()))
            }
            None => label.as_ref().map(|_| plain_arrow(&self.route, Paint::Edge))?,
        };
        Some(Item::group(parts).key(format!("a{}", id.0)).class("arrow"))
    }
}

pub(super) fn is_selected(token: &Token, view: &View) -> bool {
    view.selection == Some(Selection::Message(token.id))
}

/// It enlarges the hit area, and shows the selection and the keyboard focus.
fn ring(area: Area, token: &Token, view: &View) -> Item {
    let ring = area.item().class("ring");
    if is_selected(token, view) { ring.stroke(Paint::Ink, 2.0) } else { ring }
}

pub(super) fn pill_body(it: &Placed<'_>, pill: Pill<'_>, view: &View) -> Item {
    let mut parts = vec![ring(pill.area().grown(3.0), it.token, view)];
    parts.extend(pill.items(it.tone(), it.token.is_response || it.token.state == TokenState::Lost));
    parts.extend(
        (it.token.state == TokenState::Held).then(|| glyphs::pause().at((-pill.area().half.0, -7.0))),
    );
    Item::group(parts).class("token pill")
}

pub(super) fn dot(it: &Placed<'_>, place: impl Fn(Item) -> Item, dense: bool, view: &View) -> Item {
    let shape = match it.token.state {
        TokenState::Held => glyphs::pause(),
        _ => disc(Paint::line(it.tone()), it.token.is_response),
    };
    if dense && !is_selected(it.token, view) {
        return place(shape.class("token"));
    }
    let body = Item::group(vec![ring(Area::circle(ORIGIN, HIT_RADIUS), it.token, view), shape]);
    Item::group(vec![place(body.class("token"))])
}

/// Names a token's item, and makes it selectable while its message is in flight.
pub(super) fn described(item: Item, token: &Token, stage: &Stage, view: &View) -> Item {
    let item = item.key(format!("m{}", token.id.0)).class(match token.state {
        TokenState::Lost => "message is-lost",
        TokenState::Held => "message is-held",
        TokenState::Flying | TokenState::Landed => "message is-flying",
    });
    let found = stage.messages.binary_search_by_key(&token.id, |message| message.id).ok();
    let Some(message) =
        found.and_then(|at| stage.messages.get(at)).filter(|_| token.state != TokenState::Lost)
    else {
        return item;
    };
    let tooltip =
        if message.to.node().is_none() { message.description.clone() } else { marks::tooltip(message) };
    let name = spoken(&message.description, item.children());
    item.tooltip(tooltip).target(Selection::Message(token.id), name, is_selected(token, view))
}
