//! Presses Watch's controls at random, and checks what every reader can rely on.

use lamplight_scene::playback::traffic::Shot;
use lamplight_scene::player::{Change, Command};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Lang, Player, Portray, Workbench};
use lamplight_sim::random::Stream;

use crate::moves::play_to_verdict;
use crate::pictures::random_action;
use crate::{open, scenarios, soak};

const PRESSES: u32 = 30;
/// Close to where the monkey starts, so that it acts before, at and after the point.
const POINT: u32 = 24;
const FRAME_US: u64 = 100_000;
/// One press of Next ends within this many frames.
const FRAMES_MAX: u32 = 2_000;

/// Plays with the first scenarios of a protocol, with and without motion.
pub fn check<P: Portray>() {
    for (seed, id) in (0..).zip(scenarios::<P>()).take(soak::count(2, 1_000) as usize) {
        play_with(&open::<P>, &id, seed);
    }
}

/// Plays with one scenario. An odd seed has reduced motion.
pub fn play_with(open: &dyn Fn(&str) -> Box<dyn Workbench>, id: &str, seed: u64) {
    let glides = seed.is_multiple_of(2);
    let player = watch(open(&format!("{id}?step=20&format=3")), glides);
    let mut monkey =
        Monkey { player, glides, stream: Stream::new(seed, 71), log: format!("{id}, seed {seed}:") };
    for _ in 0..PRESSES {
        match monkey.stream.between(0, 9) {
            0..=3 => monkey.next_and_back(),
            4 => monkey.back(),
            5 => monkey.play_and_pause(),
            6 => monkey.scrub(),
            7 => monkey.share(open),
            _ => monkey.intervene(),
        }
    }
}

fn watch(bench: Box<dyn Workbench>, glides: bool) -> Player {
    let mut player = Player::new(bench);
    player.set_beats(Some(Lang::En));
    player.set_glides(glides);
    set_point(&mut player);
    player
}

/// As the page does: a scenario leads to its point unless the reader has intervened before it.
fn set_point(player: &mut Player) {
    let is_intact = player.bench().deeds(Lang::En).iter().all(|deed| deed.step > POINT);
    player.apply(Command::Point(is_intact.then_some(POINT)), Lang::En).unwrap();
}

fn shot(player: &Player) -> Option<Shot> {
    player.frame(Layouts::Picture, Lang::En).annotations.traffic.shot.clone()
}

/// The step and the sentence that a reader sees.
fn seen(player: &mut Player) -> (u32, String) {
    let cursor = player.bench().cursor();
    let commentary = player.commentary(Lang::En).filter(|it| !it.caption.is_empty());
    let sentence = match (commentary, shot(player)) {
        (Some(commentary), _) => commentary.text(),
        (None, Some(shot)) => format!("{} {}", shot.caption.action, shot.caption.outcome),
        (None, None) => {
            player.bench_mut().caption(cursor, Lang::En).map_or("The start.".to_owned(), |it| it.text)
        }
    };
    (cursor, sentence.trim().to_owned())
}

struct Monkey {
    player: Player,
    glides: bool,
    stream: Stream,
    /// What it has done, for the message of a failure.
    log: String,
}

impl Monkey {
    fn note(&mut self, what: &str) {
        self.log += &format!(" {what} at {};", self.player.bench().cursor());
    }

    fn apply(&mut self, command: Command) -> Change {
        self.player.apply(command, Lang::En).unwrap()
    }

    /// Lets frames pass while anything moves. Returns whether the page has shown a notice.
    fn wait(&mut self, frames: u32) -> bool {
        let mut has_notice = false;
        for _ in 0..frames {
            if !self.player.is_moving() {
                break;
            }
            let change = self.player.tick(FRAME_US);
            has_notice |= change.notice.is_some();
            if change.cursor {
                assert_ne!(seen(&mut self.player).1, "", "{} the sentence is empty", self.log);
            }
        }
        has_notice
    }

    fn next(&mut self) -> bool {
        let has_notice = self.player.step_beat(true).notice.is_some() | self.wait(FRAMES_MAX);
        assert!(!self.player.is_moving(), "{} Next does not stop", self.log);
        has_notice
    }

    fn next_and_back(&mut self) {
        self.note("Next");
        let before = seen(&mut self.player);
        if self.next() {
            return;
        }
        let after = seen(&mut self.player);
        assert_ne!(after, before, "{} Next does nothing", self.log);
        self.player.step_beat(false);
        assert_eq!(seen(&mut self.player), before, "{} Back does not undo Next", self.log);
        self.next();
    }

    fn back(&mut self) {
        self.note("Back");
        let before = seen(&mut self.player);
        self.player.step_beat(false);
        let after = seen(&mut self.player);
        assert!(
            before.0 == 0 || (after.0 <= before.0 && after != before),
            "{} Back shows {after:?}",
            self.log
        );
    }

    fn play_and_pause(&mut self) {
        self.note("Play");
        self.apply(Command::Play);
        let frames = self.stream.between(1, 60) as u32;
        self.wait(frames);
        self.apply(Command::Pause);
    }

    fn scrub(&mut self) {
        self.note("scrub");
        let time_us = self.stream.between(0, self.player.bench().recorded_us());
        self.apply(Command::SeekTime(time_us));
    }

    fn share(&mut self, open: &dyn Fn(&str) -> Box<dyn Workbench>) {
        self.note("share");
        let mut receiver = watch(open(&self.player.bench().link()), self.glides);
        receiver.open_place(self.player.place());
        assert_eq!(seen(&mut receiver), seen(&mut self.player), "{} the link shows something else", self.log);
    }

    fn intervene(&mut self) {
        let action = random_action(self.player.bench(), &mut self.stream);
        self.note(&format!("{action:?}"));
        if self.player.apply(Command::Act(action), Lang::En).is_err() {
            return;
        }
        let step = self.player.bench().deeds(Lang::En).pop().unwrap().step;
        // With reduced motion, the picture goes straight to the verdict.
        let has_verdict = self.player.commentary(Lang::En).is_some_and(|it| it.verdict.is_some());
        if self.glides || !has_verdict {
            assert_eq!(
                self.player.bench().cursor(),
                step,
                "{} playback has passed the intervention",
                self.log
            );
        }
        // On the way to a verdict, the commentary tells the move in place of the beat's caption.
        let has_commentary = self.player.commentary(Lang::En).is_some_and(|it| !it.caption.is_empty());
        if let Some(shot) = shot(&self.player).filter(|_| !has_commentary) {
            let is_told = shot.bookmark.window + 1 == step && shot.bookmark.start < shot.bookmark.done;
            assert!(is_told, "{} the intervention is not told: {:?}", self.log, shot.caption);
        }
        let frames = self.stream.between(0, 40) as u32;
        if has_commentary && frames > 20 {
            play_to_verdict(&mut self.player, &self.log);
        } else {
            self.wait(frames);
        }
        self.apply(Command::Pause);
        if self.stream.between(0, 2) == 0 {
            self.note("Undo");
            self.apply(Command::Undo(step));
            set_point(&mut self.player);
            let deeds = self.player.bench().deeds(Lang::En);
            assert!(deeds.iter().all(|deed| deed.step < step), "{} Undo keeps the intervention", self.log);
        }
    }
}
