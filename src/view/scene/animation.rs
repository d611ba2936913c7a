//! Plays a run into an animated image: from stop to stop if its script has any, and otherwise beat by beat.

use std::ops::{Range, RangeInclusive};

use lamplight_draw::animation::{Animator, Caption, Image};
use serde::Serialize;

use crate::draw::{DisplayList, StageLayout, View};
use crate::playback::tour::STOP_US;
use crate::playback::{Goal, Manner, Tour};
use crate::player::figure::{Reach, Setting};
use crate::script::Report;
use crate::workbench::Layouts;
use crate::{Lang, Player, Workbench, say};

/// The width unless the author chooses one, in pixels. It fits the text column of a README.
pub const WIDTH: u16 = 720;
const WIDTHS: RangeInclusive<u16> = 320..=1_600;
const BYTES_MAX: usize = 300_000;
/// Bounds the time that one attempt takes.
const FRAMES_MAX: usize = 1_500;

const SECONDS: RangeInclusive<u16> = 2..=600;
/// The length of an image that stands alone, as in a README.
const BRIEF_US: f64 = 20e6;
/// Messages that move faster than this, compared with the live figure, cannot be followed.
const SPEED_MAX: f64 = 5.0;
const SPEED_MIN: f64 = 0.25;

/// How long an image plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Length {
    /// As long as the live figure.
    Natural,
    /// About 20 seconds if it has stops, or as long as their captions take to read.
    Brief,
    Seconds(u16),
}

/// How long a frame lasts at least.
#[derive(Clone, Copy)]
struct Pace {
    beat_us: u64,
    fast_forward_us: u64,
}

/// Each is tried until the image is small enough. The later ones are time-lapses.
const PACES: [Pace; 4] = [
    Pace { beat_us: 0, fast_forward_us: 200_000 },
    Pace { beat_us: 150_000, fast_forward_us: 500_000 },
    Pace { beat_us: 600_000, fast_forward_us: 1_200_000 },
    Pace { beat_us: 3_000_000, fast_forward_us: 3_000_000 },
];

/// What to animate.
#[derive(Clone, Debug)]
pub struct Request {
    pub width: u16,
    /// The height of the stage. A picture that needs more gets it.
    pub height: Option<u16>,
    /// The steps of a run without stops.
    pub steps: Range<u32>,
    pub lang: Lang,
    /// Whether it is the poster of a figure with controls, and so needs that figure's layout.
    pub has_controls: bool,
}

/// A self-contained SVG that plays in a loop.
#[derive(Debug, Serialize)]
pub struct Animation {
    pub svg: String,
    pub width: f64,
    pub height: f64,
    /// Its text alternative.
    pub description: String,
    pub duration_ms: i64,
    /// When it stands still at each stop.
    pub stills_ms: Vec<Range<i64>>,
}

impl Report {
    /// Animates all runs of the script. The caller has taken the first one out.
    pub fn animate(
        &self,
        first: &dyn Workbench,
        request: &Request,
        length: Length,
    ) -> Result<Animation, String> {
        let runs = std::iter::once(first).chain(self.later_runs.iter().map(Box::as_ref));
        animate(&Vec::from_iter(runs.filter_map(Workbench::copy)), self.tour.as_ref(), request, length)
    }
}

/// `runs` has the runs of a script in their order, or else one run.
///
/// # Errors
/// A sentence, if the size is invalid or the image would be too large.
pub fn animate(
    runs: &[Box<dyn Workbench>],
    tour: Option<&Tour>,
    request: &Request,
    length: Length,
) -> Result<Animation, String> {
    let Request { width, lang, .. } = *request;
    if matches!(length, Length::Seconds(seconds) if !SECONDS.contains(&seconds)) {
        let (least, most) = SECONDS.into_inner();
        return Err(say!(
            lang,
            "An animation lasts from {least} to {most} seconds.",
            "动画的时长应在 {least} 到 {most} 秒之间。"
        ));
    }
    let height = request.height.unwrap_or(if width < 560 { 480 } else { 420 });
    if !WIDTHS.contains(&width) || !WIDTHS.contains(&height) {
        return Err(say!(
            lang,
            "An animation's width and height must be from {} to {} pixels.",
            "动画的宽度和高度应在 {} 到 {} 像素之间。",
            WIDTHS.start(),
            WIDTHS.end()
        ));
    }
    let mut view = View::new(width.into(), height.into(), lang);
    view.composed = true;
    view.draws_headline = true;
    view.has_controls = request.has_controls;
    view.keeps_machines_clear = tour.is_some();
    let player = || {
        let mut player = Player::of_runs(runs, tour)?;
        player.attend(
            Setting { reach: Reach::Paused, glides: true, loops: false, holds_moves: false },
            true,
            lang,
        );
        Some(player)
    };
    let speed = tour.and_then(|tour| speed(player, tour.clone(), length, lang)).unwrap_or(1.0);
    let animation = PACES.into_iter().find_map(|pace| {
        let recorder = Recorder {
            view: view.clone(),
            pace,
            length,
            speed,
            layout: StageLayout::default(),
            animator: Animator::default(),
            frames: 0,
            stills_ms: Vec::new(),
        };
        match tour {
            Some(tour) => recorder.guided(player()?, tour.clone()),
            None => recorder.narrated(player()?, &request.steps),
        }
    });
    animation.ok_or_else(|| {
        say!(
            lang,
            "The animation would exceed {} KB, even as a time-lapse. Use fewer stops, nodes or keys, or a shorter run.",
            "即使抽帧，动画仍会超过 {} KB。请减少讲解点、节点或键，或缩短运行。",
            BYTES_MAX / 1_000
        )
    })
}

/// How many times faster than in the live figure the messages move. The captions keep the time that they take to read.
fn speed(player: impl Fn() -> Option<Player>, mut tour: Tour, length: Length, lang: Lang) -> Option<f64> {
    let (target_us, least) = match length {
        Length::Natural => return None,
        Length::Brief => (BRIEF_US, 1.0),
        Length::Seconds(seconds) => (1e6 * f64::from(seconds), SPEED_MIN),
    };
    let (mut player, mut held_us) = (player()?, 0);
    for index in 0..=tour.last() {
        if index > 0 {
            player.step_beat(true);
        }
        while let Some(shot) = player.shot() {
            player.play_for(shot.to.screen_us - shot.from.screen_us);
        }
        held_us += reading_us(&mut tour, index, lang);
    }
    Some((player.screen_us() as f64 / (target_us - held_us as f64).max(1.0)).clamp(least, SPEED_MAX))
}

/// How long a stop stays.
fn reading_us(tour: &mut Tour, stop: usize, lang: Lang) -> u64 {
    tour.select(stop, false);
    tour.unread_us(lang)
}

/// One attempt. Its methods return `None` once the image is too large.
struct Recorder {
    view: View,
    pace: Pace,
    length: Length,
    /// The frames are recorded in the time of the live figure, and the whole image plays this many times faster.
    speed: f64,
    layout: StageLayout,
    animator: Animator,
    frames: usize,
    stills_ms: Vec<Range<i64>>,
}

impl Recorder {
    /// Like the live figure, it opens at the first stop.
    fn guided(mut self, mut player: Player, mut tour: Tour) -> Option<Animation> {
        let stops = tour.guide().stops.clone();
        let texts = Vec::from_iter(stops.iter().map(|stop| stop.caption(self.view.lang).to_string()));
        for (index, (stop, text)) in stops.iter().zip(&texts).enumerate() {
            let caption = Caption { text: text.clone(), is_ahead: false, stop: index, stops: stops.len() };
            let previous = texts.get(index.saturating_sub(1)).cloned().unwrap_or_default();
            self.view.highlighted.clone_from(&stop.highlighted);
            if index > 0 {
                player.step_beat(true);
            }
            self.play(
                &mut player,
                |player, elapsed_us| drop(player.play_for(elapsed_us)),
                Some(&Caption { text: previous, is_ahead: true, ..caption.clone() }),
            )?;
            let reading_us = reading_us(&mut tour, index, self.view.lang);
            self.hold(&player, (reading_us as f64 * self.speed) as u64, caption);
        }
        self.finish(texts.join(" "))
    }

    fn narrated(mut self, mut player: Player, steps: &Range<u32>) -> Option<Animation> {
        let goal = Some(Goal::End { from: steps.start, to: steps.end });
        let manner = Manner { goal, lang: self.view.lang, ..Manner::default() };
        player.move_cursor(steps.start);
        player.play_in(manner, 0);
        self.play(&mut player, |player, elapsed_us| player.play_in(manner, elapsed_us), None)?;
        player.move_cursor(steps.end);
        let text = player.bench().frame(self.view.lang).stage.headline.clone();
        self.hold(&player, 2 * STOP_US, self.animator.last_caption());
        self.finish(text)
    }

    /// Records until the player shows no beat. Without a caption, each beat has its own.
    fn play(
        &mut self,
        player: &mut Player,
        advance: impl Fn(&mut Player, u64),
        caption: Option<&Caption>,
    ) -> Option<()> {
        let mut drawn_us = 0;
        let mut shown: Option<(DisplayList, Caption)> = None;
        while let Some(shot) = player.shot() {
            // The previous frame stays, unless this shot outlasts it.
            if shot.to.screen_us > drawn_us.max(shot.from.screen_us) {
                drawn_us = shot.from.screen_us
                    + if shot.is_fast_forward { self.pace.fast_forward_us } else { self.pace.beat_us };
                let caption = caption.cloned().unwrap_or_else(|| {
                    let text = format!("{} {}", shot.caption.action, shot.caption.outcome).trim().to_owned();
                    Caption { text, ..Caption::default() }
                });
                if let Some((list, caption)) = shown.replace((self.draw(player), caption)) {
                    self.animator.play(&list, shot.from.screen_us, caption);
                }
                self.frames += 1;
                if self.frames > FRAMES_MAX || self.animator.bytes() > BYTES_MAX {
                    return None;
                }
            }
            advance(player, shot.to.screen_us - shot.from.screen_us);
        }
        if let Some((list, caption)) = shown {
            self.animator.play(&list, player.screen_us(), caption);
        }
        Some(())
    }

    fn hold(&mut self, player: &Player, duration_us: u64, caption: Caption) {
        let start = self.animator.duration_ms();
        let list = self.draw(player);
        self.animator.hold(&list, duration_us, caption);
        self.stills_ms.push(start..self.animator.duration_ms());
    }

    fn draw(&mut self, player: &Player) -> DisplayList {
        let frame = player.picture(None, Layouts::Both, true, self.view.lang);
        self.layout.redraw(&frame, &self.view)
    }

    fn finish(self, description: String) -> Option<Animation> {
        let recorded_ms = self.animator.duration_ms().max(1);
        let duration_ms = match self.length {
            Length::Seconds(seconds) => 1_000 * i64::from(seconds),
            _ => (recorded_ms as f64 / self.speed) as i64,
        };
        let real = |time_ms: i64| time_ms * duration_ms / recorded_ms;
        let Image { svg, width, height } =
            self.animator.finish_in(duration_ms, &description, self.view.lang.tag());
        (svg.len() <= BYTES_MAX).then_some(Animation {
            svg,
            width,
            height,
            description,
            duration_ms,
            stills_ms: self.stills_ms.iter().map(|still| real(still.start)..real(still.end)).collect(),
        })
    }
}
