//! Points and paths.

use std::f64::consts::TAU;
use std::fmt::{self, Display, Formatter};

use serde::{Deserialize, Serialize, Serializer};

use crate::turn;

/// A position in display-list units; y grows downwards.
pub type Point = (f64, f64);

pub(super) fn distance(a: Point, b: Point) -> f64 {
    ((a.0 - b.0) * (a.0 - b.0) + (a.1 - b.1) * (a.1 - b.1)).sqrt()
}

pub(super) fn lerp(a: Point, b: Point, fraction: f64) -> Point {
    (a.0 + (b.0 - a.0) * fraction, a.1 + (b.1 - a.1) * fraction)
}

/// Rounds to a tenth of a unit, which keeps JSON short and hides floating-point noise from diffs.
pub(super) fn snap(value: f64) -> f64 {
    (value * 10.0).round() / 10.0
}

/// Formats a number with at most two decimals, much faster than the standard float formatter.
pub(super) struct Number(pub f64);

impl Display for Number {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let hundredths = (self.0 * 100.0).round() as i32;
        let sign = if hundredths < 0 { "-" } else { "" };
        match (hundredths.unsigned_abs() / 100, hundredths.unsigned_abs() % 100) {
            (whole, 0) => write!(f, "{sign}{whole}"),
            (whole, rest) if rest % 10 == 0 => write!(f, "{sign}{whole}.{}", rest / 10),
            (whole, rest) => write!(f, "{sign}{whole}.{rest:02}"),
        }
    }
}

/// A point as SVG writes it: `x y`.
pub(super) struct Pair(pub Point);

impl Display for Pair {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", Number(self.0.0), Number(self.0.1))
    }
}

/// One drawing command of a [`Path`].
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Segment {
    /// Starts a subpath.
    Move(Point),
    /// A straight line from the current point.
    Line(Point),
    /// A clockwise arc that starts at the current point. Angles are in turns, with 0 at the top.
    Arc {
        /// The centre of its circle.
        centre: Point,
        /// The radius of its circle.
        radius: f64,
        /// The start angle.
        from: f64,
        /// The end angle, at most one turn later.
        to: f64,
    },
    /// A square subpath, given by its centre and half its side. Cheaper to paint than a circle.
    Square(Point, f64),
}

/// An outline. Its text and its JSON are SVG path data.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
pub struct Path(Vec<Segment>);

impl Path {
    /// Straight lines through these points.
    pub fn through(points: impl IntoIterator<Item = Point>) -> Path {
        let mut path = Path::default();
        path.polyline(points);
        path
    }

    /// A diagonal cross.
    pub fn cross((x, y): Point, arm: f64) -> Path {
        let mut path = Path::through([(x - arm, y - arm), (x + arm, y + arm)]);
        path.polyline([(x - arm, y + arm), (x + arm, y - arm)]);
        path
    }

    /// The drawing commands.
    pub fn segments(&self) -> &[Segment] {
        &self.0
    }

    /// Appends a drawing command.
    pub fn push(&mut self, segment: Segment) {
        self.0.push(segment);
    }

    /// Appends a subpath of straight lines.
    pub fn polyline(&mut self, points: impl IntoIterator<Item = Point>) {
        let mut points = points.into_iter();
        self.0.extend(points.next().map(Segment::Move));
        self.0.extend(points.map(Segment::Line));
    }

    /// Appends an arc as a subpath of its own; from 0 to 1 it is a circle.
    pub fn arc(&mut self, centre: Point, radius: f64, from: f64, to: f64) {
        self.0.extend([
            Segment::Move(turn::at(centre, radius, from)),
            Segment::Arc { centre, radius, from, to },
        ]);
    }

    /// The first `fraction` of the path, by length.
    pub fn prefix(&self, fraction: f64) -> Path {
        let mut left = self.measured().map(|(_, _, length)| length).sum::<f64>() * fraction;
        let mut prefix = Path::default();
        for (segment, start, length) in self.measured() {
            if left <= 0.0 {
                break;
            }
            let part = (left / length).min(1.0);
            prefix.push(match segment {
                Segment::Line(end) => Segment::Line(lerp(start, end, part)),
                Segment::Arc { centre, radius, from, to } => {
                    Segment::Arc { centre, radius, from, to: from + (to - from) * part }
                }
                other => other,
            });
            left -= length;
        }
        prefix
    }

    /// Each segment with its start point and length.
    fn measured(&self) -> impl Iterator<Item = (Segment, Point, f64)> {
        self.0.iter().scan((0.0, 0.0), |pen, segment| {
            let (end, length) = match *segment {
                Segment::Move(end) | Segment::Square(end, _) => (end, 0.0),
                Segment::Line(end) => (end, distance(*pen, end)),
                Segment::Arc { centre, radius, from, to } => {
                    (turn::at(centre, radius, to), (to - from) * TAU * radius)
                }
            };
            Some((*segment, std::mem::replace(pen, end), length))
        })
    }
}

impl Display for Path {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|segment| match *segment {
            Segment::Move(point) => write!(f, "M{}", Pair(point)),
            Segment::Line(point) => write!(f, "L{}", Pair(point)),
            Segment::Arc { centre, radius, from, to } => {
                // SVG derives the centre from the end points, which is unstable for arcs of half a turn or more.
                let pieces = ((to - from) * 3.0).ceil().clamp(1.0, 3.0);
                (1..=pieces as u8).try_for_each(|piece| {
                    let end = turn::at(centre, radius, from + (to - from) * f64::from(piece) / pieces);
                    write!(f, "A{} 0 0 1 {}", Pair((radius, radius)), Pair(end))
                })
            }
            Segment::Square((x, y), half) => {
                let side = Number(2.0 * half);
                write!(f, "M{}h{side}v{side}h-{side}z", Pair((x - half, y - half)))
            }
        })
    }
}

impl Serialize for Path {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            self.0.serialize(serializer)
        }
    }
}
