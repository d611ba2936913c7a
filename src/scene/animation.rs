//! Plays a run into an animated image: from stop to stop if its script has any, and otherwise beat by beat.

use std::ops::{Range, RangeInclusive};

use lamplight_draw::animation::{Animator, Caption, Image};
use lamplight_scenario::script::Guide;
use serde::Serialize;

use crate::draw::{DisplayList, StageLayout, View};
use crate::parts::Parts;
use crate::playback::tour::STOP_US;
use crate::playback::{Advance, Goal, Manner, Playback, Tour};
use crate::{Lang, Workbench, say};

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

/// `runs` has the runs of a script in their order, or else one run. Their cursors stay where they are.
///
/// # Errors
/// A sentence, if the size is invalid or the image would be too large.
pub fn animate(
    runs: &mut [&mut dyn Workbench],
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
    let cursors = Vec::from_iter(runs.iter().map(|run| run.cursor()));
    let speed = tour.map_or(1.0, |tour| speed(runs, tour.clone(), length, lang));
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
            Some(tour) => recorder.guided(runs, tour.clone()),
            None => recorder.narrated(*runs.first_mut()?, &request.steps),
        }
    });
    for (run, cursor) in runs.iter_mut().zip(cursors) {
        run.seek(cursor);
    }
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
fn speed(runs: &mut [&mut dyn Workbench], mut tour: Tour, length: Length, lang: Lang) -> f64 {
    let (target_us, least) = match length {
        Length::Natural => return 1.0,
        Length::Brief => (BRIEF_US, 1.0),
        Length::Seconds(seconds) => (1e6 * f64::from(seconds), SPEED_MIN),
    };
    let (mut played_us, mut held_us) = (0, 0);
    for index in 0..=tour.last() {
        tour.select(index, true);
        let Some(bench) = runs.get_mut(tour.run()) else { continue };
        bench.seek(tour.leg().start);
        let mut playback = Playback::default();
        playback.set_manner(Manner { goal: Some(tour.goal()), lang, ..Manner::default() });
        let mut elapsed_us = 0;
        while playback.advance(&mut **bench, elapsed_us) != Advance::Over
            && let Some(shot) = playback.shot()
        {
            elapsed_us = shot.to.screen_us - shot.from.screen_us;
        }
        played_us += playback.screen_us();
        tour.pass(playback.screen_us() / 3);
        tour.arrive();
        held_us += tour.unread_us(lang);
    }
    (played_us as f64 / (target_us - held_us as f64).max(1.0)).clamp(least, SPEED_MAX)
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
    fn guided(mut self, runs: &mut [&mut dyn Workbench], mut tour: Tour) -> Option<Animation> {
        let Guide { stops, .. } = tour.guide().in_language(self.view.lang);
        for (index, stop) in stops.iter().enumerate() {
            let caption =
                Caption { text: stop.text.clone(), is_ahead: true, stop: index, stops: stops.len() };
            let parts = Parts::of_stop(stop);
            self.view.highlighted.clone_from(&stop.highlighted);
            tour.select(index, true);
            let bench = &mut **runs.get_mut(stop.run)?;
            bench.seek(tour.leg().start);
            let played_us = self.play(bench, tour.goal(), parts.as_ref(), Some(&caption))?;
            tour.pass((played_us as f64 / self.speed) as u64);
            tour.arrive();
            bench.seek(stop.step);
            let unread_us = (tour.unread_us(self.view.lang) as f64 * self.speed) as u64;
            self.hold(bench, parts.as_ref(), unread_us, Caption { is_ahead: false, ..caption });
        }
        self.finish(Vec::from_iter(stops.iter().map(|stop| stop.text.as_str())).join(" "))
    }

    fn narrated(mut self, bench: &mut dyn Workbench, steps: &Range<u32>) -> Option<Animation> {
        bench.seek(steps.start);
        self.play(bench, Goal::End { from: steps.start, to: steps.end }, None, None)?;
        bench.seek(steps.end);
        let text = bench.frame(self.view.lang).stage.headline.clone();
        self.hold(bench, None, 2 * STOP_US, self.animator.last_caption());
        self.finish(text)
    }

    /// Returns how long it took. Without a caption, each beat has its own.
    fn play(
        &mut self,
        bench: &mut dyn Workbench,
        goal: Goal,
        parts: Option<&Parts>,
        caption: Option<&Caption>,
    ) -> Option<u64> {
        let mut playback = Playback::default();
        playback.set_manner(Manner { goal: Some(goal), lang: self.view.lang, ..Manner::default() });
        let mut drawn_us = 0;
        let mut shown: Option<(DisplayList, Caption)> = None;
        let mut elapsed_us = 0;
        while playback.advance(bench, elapsed_us) != Advance::Over
            && let Some(shot) = playback.shot()
        {
            elapsed_us = shot.to.screen_us - shot.from.screen_us;
            // The previous frame stays, unless this shot outlasts it.
            if shot.to.screen_us <= drawn_us.max(shot.from.screen_us) {
                continue;
            }
            drawn_us = shot.from.screen_us
                + if shot.is_fast_forward { self.pace.fast_forward_us } else { self.pace.beat_us };
            let caption = caption.cloned().unwrap_or_else(|| {
                let text = format!("{} {}", shot.caption.action, shot.caption.outcome).trim().to_owned();
                Caption { text, ..Caption::default() }
            });
            if let Some((list, caption)) = shown.replace((self.draw(bench, parts, Some(&playback)), caption))
            {
                self.animator.play(&list, shot.from.screen_us, caption);
            }
            self.frames += 1;
            if self.frames > FRAMES_MAX || self.animator.bytes() > BYTES_MAX {
                return None;
            }
        }
        if let Some((list, caption)) = shown {
            self.animator.play(&list, playback.screen_us(), caption);
        }
        Some(playback.screen_us())
    }

    fn hold(&mut self, bench: &dyn Workbench, parts: Option<&Parts>, duration_us: u64, caption: Caption) {
        let start = self.animator.duration_ms();
        let list = self.draw(bench, parts, None);
        self.animator.hold(&list, duration_us, caption);
        self.stills_ms.push(start..self.animator.duration_ms());
    }

    fn draw(
        &mut self,
        bench: &dyn Workbench,
        parts: Option<&Parts>,
        playback: Option<&Playback>,
    ) -> DisplayList {
        let lang = self.view.lang;
        let mut frame = parts.map_or_else(|| bench.frame(lang), |parts| bench.frame_with(parts, lang));
        if let Some(playback) = playback {
            playback.animate(&mut frame, bench.cursor());
        }
        self.layout.redraw(&frame, bench.circle().as_deref(), &self.view)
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
