//! Every colour that Lamplight uses, in the light and the dark theme.
//!
//! `styles/colours.css` and `src/web/embed/palette.ts` are generated from this table. After an edit, run
//! `LAMPLIGHT_WRITE=1 cargo test -p lamplight-scene palette`.

use serde::{Deserialize, Serialize};

use crate::model::Tone;

#[cfg(test)]
mod style_sheets;

macro_rules! palette {
    ($($(#[$doc:meta])* $variant:ident = $name:literal, $light:literal, $dark:literal;)*) => {
        /// A colour of the palette. Its JSON form is its [name](Paint::name).
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
        #[non_exhaustive]
        pub enum Paint {
            $($(#[$doc])* #[doc = concat!("`--", $name, "` in CSS.")] #[serde(rename = $name)] $variant,)*
        }

        impl Paint {
            /// All colours, indexed by `paint as usize`.
            pub const ALL: &[Paint] = &[$(Paint::$variant),*];

            /// The name of its CSS custom property, without the leading dashes.
            pub const fn name(self) -> &'static str {
                match self { $(Paint::$variant => $name,)* }
            }

            /// Its value in the light theme, as `#rrggbb`.
            pub const fn light(self) -> &'static str {
                match self { $(Paint::$variant => $light,)* }
            }

            /// Its value in the dark theme, as `#rrggbb`.
            pub const fn dark(self) -> &'static str {
                match self { $(Paint::$variant => $dark,)* }
            }
        }
    };
}

palette! {
    /// The background.
    Paper = "paper", "#faf8f3", "#15161a";
    /// Cards and buttons.
    Raised = "raised", "#ffffff", "#1d1f24";
    /// Recessed surfaces.
    Soft = "soft", "#f2ede4", "#25272d";
    /// Text.
    Ink = "ink", "#1e1f23", "#edebe4";
    /// Secondary text.
    Muted = "muted", "#676259", "#a6a39b";
    /// Dividers and grid lines.
    Hairline = "hairline", "#e6e0d5", "#2d2f36";
    /// Borders of controls.
    Edge = "edge", "#d8d0c2", "#3d4048";
    /// Network links and idle lanes.
    Lane = "lane", "#e4dccf", "#30333a";
    /// The keyboard focus ring.
    Focus = "focus", "#1565b8", "#86bdf5";
    /// The accent fill.
    Amber = "amber", "#f7b538", "#f9b93f";
    /// Text on the accent fill.
    OnAmber = "on-amber", "#221803", "#221803";
    /// The accent tint.
    AmberSoft = "amber-soft", "#fdeec9", "#43340f";
    /// Accent text.
    AmberText = "amber-text", "#965800", "#f9b93f";
    /// The current step.
    Cursor = "cursor", "#a86400", "#f9b93f";
    /// Text on the cursor.
    OnCursor = "on-cursor", "#ffffff", "#221803";
    /// The background of highlighted text.
    Marker = "marker", "#fdebbd", "#4a390f";

    // Any two of the six roles stay distinct under the common colour-vision deficiencies
    // (tests/e2e/specs/page-colours.spec.js).
    Member = "member", "#4074b1", "#5c96d5";
    MemberSoft = "member-soft", "#e7eff7", "#223243";
    Contender = "contender", "#8e3b79", "#eab2dd";
    ContenderSoft = "contender-soft", "#f8e5f1", "#41243a";
    Leader = "leader", "#c37f00", "#f9b63b";
    LeaderSoft = "leader-soft", "#fdf1d6", "#41320f";
    Good = "good", "#165143", "#66d0a7";
    GoodSoft = "good-soft", "#ddf0e7", "#1c382d";
    Bad = "bad", "#c33821", "#f08770";
    BadSoft = "bad-soft", "#fbe6e1", "#43211b";
    Absent = "absent", "#7f7b75", "#84807a";
    OnMember = "on-member", "#ffffff", "#10202f";
    OnContender = "on-contender", "#ffffff", "#2e0f26";
    OnGood = "on-good", "#ffffff", "#06241a";
    OnBad = "on-bad", "#ffffff", "#33110b";

    // Terms and ballots.
    Era0 = "era0", "#dbe7f2", "#24354a";
    Era0Line = "era0-line", "#42709f", "#8fb7de";
    Era1 = "era1", "#f7e3bf", "#4a3818";
    Era1Line = "era1-line", "#bd7d10", "#e3b25b";
    Era2 = "era2", "#d8ebdf", "#1f3d30";
    Era2Line = "era2-line", "#277a5e", "#6fcaa7";
    Era3 = "era3", "#f3dcec", "#47283f";
    Era3Line = "era3-line", "#a8458a", "#e796cb";
    Era4 = "era4", "#dbe6e7", "#29393d";
    Era4Line = "era4-line", "#4c757d", "#96bdc5";
    Era5 = "era5", "#e6def3", "#372f4f";
    Era5Line = "era5-line", "#765ba6", "#baa5e6";

    // Nodes that own keys. They stay distinct from each other and from amber in the same way.
    Owner0 = "owner0", "#6d84c6", "#3d69c9";
    Owner0Text = "owner0-text", "#465275", "#95aad7";
    Owner0Soft = "owner0-soft", "#e9edf8", "#1e2a45";
    Owner1 = "owner1", "#be7ca1", "#995482";
    Owner1Text = "owner1-text", "#6e4e62", "#c3a0b3";
    Owner1Soft = "owner1-soft", "#f7ebf2", "#37222f";
    Owner2 = "owner2", "#2da36e", "#41c887";
    Owner2Text = "owner2-text", "#266149", "#97dab6";
    Owner2Soft = "owner2-soft", "#e0f2e9", "#1b3a2b";
    Owner3 = "owner3", "#53368a", "#bc9ee3";
    Owner3Text = "owner3-text", "#392b57", "#d5c5e4";
    Owner3Soft = "owner3-soft", "#e9e3f4", "#352c44";
    Owner4 = "owner4", "#953c2f", "#b04534";
    Owner4Text = "owner4-text", "#5a2e29", "#cf988c";
    Owner4Soft = "owner4-soft", "#f5e5e2", "#40211c";
    Owner5 = "owner5", "#305962", "#b8dedf";
    Owner5Text = "owner5-text", "#273c43", "#d3e5e2";
    Owner5Soft = "owner5-soft", "#e1eaec", "#263a3d";
}

impl Paint {
    /// The outline colour of a tone.
    pub fn line(tone: Tone) -> Paint {
        use Paint::*;
        match tone {
            Tone::Plain => Muted,
            Tone::Member => Member,
            Tone::Contender => Contender,
            Tone::Leader => Leader,
            Tone::Good => Good,
            Tone::Bad => Bad,
            Tone::Absent => Absent,
            Tone::Era(era) => cycle([Era0Line, Era1Line, Era2Line, Era3Line, Era4Line, Era5Line], era),
            Tone::Owner(node) => cycle([Owner0, Owner1, Owner2, Owner3, Owner4, Owner5], node.into()),
        }
    }

    /// The tint that fills a shape outlined in [`Paint::line`].
    pub fn soft(tone: Tone) -> Paint {
        use Paint::*;
        match tone {
            Tone::Plain => Raised,
            Tone::Member => MemberSoft,
            Tone::Contender => ContenderSoft,
            Tone::Leader => LeaderSoft,
            Tone::Good => GoodSoft,
            Tone::Bad => BadSoft,
            Tone::Absent => Paper,
            Tone::Era(era) => cycle([Era0, Era1, Era2, Era3, Era4, Era5], era),
            Tone::Owner(node) => {
                cycle([Owner0Soft, Owner1Soft, Owner2Soft, Owner3Soft, Owner4Soft, Owner5Soft], node.into())
            }
        }
    }

    /// The colour of a solid area or a wide band: [`Paint::line`], but brighter for a leader.
    pub fn solid(tone: Tone) -> Paint {
        if tone == Tone::Leader { Paint::Amber } else { Paint::line(tone) }
    }

    /// The colour of text on [`Paint::solid`].
    pub fn on(tone: Tone) -> Paint {
        match tone {
            Tone::Plain | Tone::Absent => Paint::Paper,
            Tone::Member => Paint::OnMember,
            Tone::Contender => Paint::OnContender,
            Tone::Leader => Paint::OnAmber,
            Tone::Good => Paint::OnGood,
            Tone::Bad => Paint::OnBad,
            Tone::Era(_) | Tone::Owner(_) => Paint::Ink,
        }
    }

    /// The color of text on [`Paint::soft`]. A member's blue has too little contrast there.
    pub fn on_tint(tone: Tone) -> Paint {
        if tone == Tone::Member { Paint::Muted } else { Paint::text(tone) }
    }

    /// The colour of text in this tone on the background.
    pub fn text(tone: Tone) -> Paint {
        use Paint::*;
        match tone {
            Tone::Leader => AmberText,
            Tone::Absent => Muted,
            Tone::Era(_) => Ink,
            Tone::Owner(node) => {
                cycle([Owner0Text, Owner1Text, Owner2Text, Owner3Text, Owner4Text, Owner5Text], node.into())
            }
            tone => Paint::line(tone),
        }
    }

    /// A CSS colour that follows `color-scheme`.
    pub fn light_dark(self) -> String {
        format!("light-dark({},{})", self.light(), self.dark())
    }

    /// A CSS colour that uses the custom property where one is defined, and [`Paint::light_dark`] elsewhere.
    pub fn themed(self) -> String {
        format!("var(--{},{})", self.name(), self.light_dark())
    }
}

/// How many eras or owners have a colour of their own before colours repeat.
const CYCLE: usize = 6;

fn cycle(paints: [Paint; CYCLE], index: u64) -> Paint {
    paints.get((index % CYCLE as u64) as usize).copied().unwrap_or(Paint::Muted)
}
