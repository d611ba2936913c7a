//! Colours by role. A back end resolves them through the palette, so one display list serves every theme.

use serde::{Serialize, Serializer};

use super::super::model::Tone;

/// A colour of the palette. It serializes as its [`Paint::name`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Paint(&'static str);

impl Paint {
    /// The background.
    pub const PAPER: Paint = Paint("paper");
    /// Primary text.
    pub const INK: Paint = Paint("ink");
    /// Secondary text.
    pub const MUTED: Paint = Paint("muted");
    /// Links and idle lanes.
    pub const LANE: Paint = Paint("lane");
    /// The accent colour.
    pub const AMBER: Paint = Paint("amber");
    /// Marks the current step.
    pub const CURSOR: Paint = Paint("cursor");
    /// Faults and violations.
    pub const BAD: Paint = Paint("bad");

    /// The palette entry with this name.
    pub const fn named(name: &'static str) -> Paint {
        Paint(name)
    }

    /// The name of the palette entry, which is also its CSS custom property without the leading `--`.
    pub const fn name(self) -> &'static str {
        self.0
    }

    /// The strong colour of a tone, for outlines and solid fills.
    pub fn line(tone: Tone) -> Paint {
        Paint(shades(tone).0)
    }

    /// The tint of a tone, for surfaces behind text.
    pub fn soft(tone: Tone) -> Paint {
        Paint(shades(tone).1)
    }

    /// The colour of text on [`Paint::line`].
    pub fn on(tone: Tone) -> Paint {
        Paint(shades(tone).2)
    }
}

fn shades(tone: Tone) -> (&'static str, &'static str, &'static str) {
    match tone {
        Tone::Plain => ("muted", "raised", "paper"),
        Tone::Member => ("member", "member-soft", "on-member"),
        Tone::Contender => ("contender", "contender-soft", "on-contender"),
        Tone::Leader => ("leader", "leader-soft", "on-amber"),
        Tone::Good => ("good", "good-soft", "on-good"),
        Tone::Bad => ("bad", "bad-soft", "on-bad"),
        Tone::Absent => ("absent", "paper", "paper"),
        Tone::Era(era) => match era % 6 {
            0 => ("era0-line", "era0", "paper"),
            1 => ("era1-line", "era1", "paper"),
            2 => ("era2-line", "era2", "paper"),
            3 => ("era3-line", "era3", "paper"),
            4 => ("era4-line", "era4", "paper"),
            _ => ("era5-line", "era5", "paper"),
        },
        Tone::Owner(node) => match node % 6 {
            0 => ("owner0", "owner0-soft", "paper"),
            1 => ("owner1", "owner1-soft", "paper"),
            2 => ("owner2", "owner2-soft", "paper"),
            3 => ("owner3", "owner3-soft", "paper"),
            4 => ("owner4", "owner4-soft", "paper"),
            _ => ("owner5", "owner5-soft", "paper"),
        },
    }
}

impl Serialize for Paint {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.0)
    }
}
