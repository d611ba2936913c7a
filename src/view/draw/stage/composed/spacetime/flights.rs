//! Messages. Each travels along its arrow, which stays when it has arrived or died.

use super::super::arrows::{lost_arrow, plain_arrow};
use super::super::pills::Pill;
use super::super::polyline::{direction, length, moved};
use super::super::sheet::Sheet;
use super::super::tokens::{described, is_selected};
use super::cut;
use super::focus::Focus;
use super::plane::Plane;
use crate::area::Area;
use crate::kit::picture::spacetime::{Flight, Outcome};
use crate::kit::traffic::{Token, TokenState, fraction};
use crate::list::Item;
use crate::model::Tone;
use crate::motion::{Effect, Motion};
use crate::palette::Paint;
use crate::path::{Path, Point, lerp};
use crate::stage::glyphs;

/// How far a lost message gets, and where its cross is.
const LAST_SEEN: f64 = 0.45;
const GRAVE: f64 = 0.8;
/// Where a label is tried along its arrow.
const PLACES: [f64; 7] = [LAST_SEEN, 0.3, 0.6, 0.22, 0.7, 0.8, 0.15];

struct Arrow<'a> {
    ends: [Point; 2],
    pill: Pill<'a>,
    tone: Tone,
    is_lost: bool,
    /// Whether a tag of its sending has the same text. The two must not look alike.
    repeats_tag: bool,
}

pub(super) fn draw(
    sheet: &mut Sheet<'_>,
    plane: &Plane<'_>,
    focus: Option<&Focus<'_>>,
    mut taken: Vec<Area>,
) {
    let frame = sheet.frame;
    let traffic = &frame.annotations.traffic;
    sheet.lanes.clone_from(&plane.part.lanes);
    // A label on a lane would look like an event.
    taken.extend(plane.lanes().map(|(_, y)| Area::rect((plane.rect.center().0, y), plane.rect.width, 12.0)));
    let crossing =
        Vec::from_iter(plane.part.flights.iter().filter(|it| cut::crossing(plane.part, it).is_some()));
    let shows_cut = focus.is_none() && cut::is_visible(plane);
    for flight in &plane.part.flights {
        let token = traffic.tokens.iter().find(|it| it.id == flight.id && it.state != TokenState::Landed);
        // Only a still picture shows a loss in advance.
        let is_dead =
            |it: &Token| it.state == TokenState::Lost || (it.obstacle.is_some() && traffic.shot.is_none());
        let is_lost = flight.outcome == Outcome::Lost || token.is_some_and(is_dead);
        let Some(arrow) = Arrow::new(plane, flight, focus, is_lost) else { continue };
        let [from, to] = arrow.ends;
        // A snapshot has a marker on every link. Only the crossing messages stand out.
        let is_aside = shows_cut && !crossing.contains(&flight);
        if is_aside && token.is_none() && !is_lost {
            sheet.zones.extend(plain_arrow(&arrow.ends, Paint::Absent).into_iter().map(|it| it.opacity(0.3)));
            continue;
        }
        if crossing.contains(&flight) {
            sheet.zones.push(Item::line(from, to).stroke(Paint::solid(arrow.tone), 8.0).opacity(0.35));
        }
        sheet.zones.extend(match flight.outcome {
            _ if is_lost => lost_arrow(&[from, lerp(from, to, GRAVE)]),
            Outcome::InFlight => vec![Item::line(from, to).stroke(Paint::Absent, 1.0).dash(2.0, 4.0)],
            _ => plain_arrow(&arrow.ends, Paint::line(arrow.tone)),
        });
        taken.extend(is_lost.then(|| Area::circle(lerp(from, to, GRAVE), 8.0)));
        if token.is_none() && arrow.repeats_tag {
            continue;
        }
        // A token rests where the next beat will pick it up, if there is room.
        let resting = token.filter(|it| it.obstacle.is_none()).map(|it| fraction(it.travel.from));
        let place = arrow.take_place(resting, &mut taken);
        match (token, place) {
            (Some(token), _) => arrow.draw_token(sheet, token, place.unwrap_or(LAST_SEEN)),
            (None, Some(place)) if focus.is_none() => {
                let is_hollow = is_lost || cut::crossing(plane.part, flight).is_none();
                sheet.push(Item::group(arrow.pill.items(arrow.tone, is_hollow)).at(lerp(from, to, place)));
            }
            _ => {}
        }
    }
}

impl<'a> Arrow<'a> {
    fn new(plane: &Plane<'_>, flight: &'a Flight, focus: Option<&Focus<'_>>, is_lost: bool) -> Option<Self> {
        let [from, to] = plane.ends(flight)?;
        let received = if let Outcome::ReceivedAt(step) = flight.outcome { Some(step) } else { None };
        let radius = received.and_then(|step| plane.find(step)).map_or(0.0, |(event, _)| plane.radius(event));
        let tone = focus.and_then(|focus| focus.message_tone(flight.sent_step, received));
        let tone = tone.or_else(|| cut::crossing(plane.part, flight)).unwrap_or(flight.tone);
        Some(Arrow {
            ends: [from, moved(to, direction(to, from), radius + 1.0)],
            pill: Pill { name: "", face: &flight.text },
            tone: if is_lost { Tone::Bad } else { tone },
            is_lost,
            repeats_tag: plane
                .find(flight.sent_step)
                .is_some_and(|(event, _)| event.tags.iter().any(|tag| tag.text == flight.text)),
        })
    }

    /// The fraction of the arrow at which its label hides nothing.
    fn take_place(&self, preferred: Option<f64>, taken: &mut Vec<Area>) -> Option<f64> {
        let [from, to] = self.ends;
        let area = |at: f64| Area { centre: lerp(from, to, at), ..self.pill.area() };
        let mut places =
            preferred.into_iter().chain(PLACES).filter(|at| (1.0 - at) * length(&self.ends) > 20.0);
        let place = places.find(|at| taken.iter().all(|other| other.gap(area(*at)) >= 1.0))?;
        taken.push(area(place));
        Some(place)
    }

    fn draw_token(&self, sheet: &mut Sheet<'_>, token: &Token, place: f64) {
        let travel = token.travel;
        let limit = if token.obstacle.is_some() { place } else { 1.0 };
        let span = match self.is_lost || sheet.frame.annotations.traffic.shot.is_none() {
            true => (place, place),
            false => (fraction(travel.from).min(limit), fraction(travel.to).min(limit)),
        };
        let motion = |effect| Motion::new(effect, &self.ends, travel.from_us, travel.to_us).between(span);
        if !self.is_lost {
            let trail = Item::path(Path::default()).stroke(Paint::line(self.tone), 1.6);
            sheet.trails.push(trail.key(format!("t{}", token.id.0)).motion(motion(Effect::Trail)));
        }
        let area = self.pill.area();
        let ring = area.grown(3.0).item().class("ring");
        let mut parts =
            vec![if is_selected(token, sheet.view) { ring.stroke(Paint::Ink, 2.0) } else { ring }];
        parts.extend(self.pill.items(self.tone, self.is_lost || self.repeats_tag));
        parts.extend((token.state == TokenState::Held).then(|| glyphs::pause().at((-area.half.0, -7.0))));
        let body = Item::group(parts).class("token pill").motion(motion(Effect::Travel));
        sheet.tokens.push(described(Item::group(vec![body]), token, &sheet.frame.stage, sheet.view));
    }
}
