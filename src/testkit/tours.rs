//! Checks that every tour must pass, and what tests need to follow one.

use lamplight_scene::draw::{StageLayout, View};
use lamplight_scene::playback::Tour;
use lamplight_scene::registry::{self, Protocol};
use lamplight_scene::tour::TourView;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Command, Lang, Player};

const FRAME_US: u64 = 20_000;
/// The stage in a window of 1366 × 650, and in one of 375 × 667.
const STAGES: [(f64, f64); 2] = [(1_352.0, 395.0), (371.0, 378.0)];

/// A tour's script, with the protocols that can run it.
#[derive(Clone, Copy)]
pub struct Script {
    /// The family's list.
    pub protocols: &'static [Protocol],
    /// The script.
    pub text: &'static str,
}

impl Script {
    fn open(self) -> (Player, Tour) {
        let report = registry::run_script(self.protocols, self.text, None, Lang::En);
        assert_eq!(report.error, None);
        let failed = Vec::from_iter(report.expectations.iter().filter(|it| !it.holds).map(|it| &it.message));
        assert!(failed.is_empty(), "{failed:#?}");
        let mut player = Player::new(report.run.unwrap());
        player.set_later_runs(report.later_runs);
        player.set_beats(Some(Lang::En));
        (player, report.tour.unwrap())
    }

    /// A player at a stop, counted from 0.
    pub fn player_at(self, stop: usize) -> Player {
        let (mut player, tour) = self.open();
        player.begin_tour(tour, stop, None);
        player
    }

    /// A player that has just begun to play the fork of a cell of the strip.
    pub fn player_in_cell(self, cell: usize) -> Player {
        let (mut player, tour) = self.open();
        player.try_what_if(tour, cell, true).unwrap();
        player
    }

    /// The strip's results from left to right, each with its first cell.
    pub fn results(self) -> Vec<(String, usize)> {
        let cells = place(&self.player_at(0)).strip.unwrap().cells;
        let labels = cells.iter().map(|bands| Vec::from_iter(bands.iter().map(|it| &*it.label)).join(", "));
        let mut results: Vec<(String, usize)> = labels.zip(0..).collect();
        results.dedup_by(|next, first| next.0 == first.0);
        results
    }

    /// Each stop is translated, fits its stage, and is reached in about five seconds. The whole takes a few minutes.
    pub fn check_stops(self) {
        let mut player = self.player_at(0);
        for stop in 0..place(&player).stops {
            let elapsed_us = play_out(&mut player);
            assert!(elapsed_us <= 6_000_000, "stop {stop} takes {elapsed_us} µs");
            let view = place(&player);
            assert_eq!((view.stop, view.is_ahead), (stop, false));
            let chinese = player.frame(Layouts::Picture, Lang::Zh).annotations.tour.unwrap();
            assert_ne!(view.text(), chinese.text());
            assert!(view.chapters.iter().zip(&chinese.chapters).all(|(one, other)| one != other));
            assert_fits(&player, stop);
            player.step_beat(true);
        }
        assert!(place(&player).is_at_end());
        player.apply(Command::Play, Lang::En).ok().unwrap();
        assert!((90_000_000..330_000_000).contains(&play_out(&mut player)));
        assert!(place(&player).is_at_end());
    }

    /// The strip has these results, and the fork of each plays to an explanation of every band.
    pub fn check_strip(self, expected: &[&str]) {
        let results = self.results();
        assert_eq!(Vec::from_iter(results.iter().map(|(label, _)| label)), expected);
        for (label, cell) in results {
            let mut player = self.player_in_cell(cell);
            let mut explanations = Vec::new();
            for _ in label.split(", ") {
                player.apply(Command::Play, Lang::En).ok().unwrap();
                let elapsed_us = play_out(&mut player);
                assert!(elapsed_us <= 15_000_000, "“{label}” takes {elapsed_us} µs");
                let text = place(&player).text();
                assert!(!text.is_empty() && !explanations.contains(&text), "“{label}”: {text}");
                explanations.push(text);
            }
        }
    }
}

fn assert_fits(player: &Player, stop: usize) {
    let frame = player.frame(Layouts::Picture, Lang::En);
    for (width, height) in STAGES {
        let mut view = View::new(width, height, Lang::En);
        (view.composed, view.has_controls) = (true, true);
        let list = StageLayout::default().redraw(&frame, None, &view);
        assert!(
            list.height * list.scale <= height + 0.5,
            "stop {stop} is {} px high at {width}",
            list.height
        );
    }
}

/// The reader's place.
pub fn place(player: &Player) -> TourView {
    player.frame(Layouts::Picture, Lang::En).annotations.tour.unwrap()
}

/// Returns the screen time until the player stands still.
pub fn play_out(player: &mut Player) -> u64 {
    let mut elapsed_us = 0;
    while player.is_moving() && elapsed_us < 600_000_000 {
        player.tick(FRAME_US);
        elapsed_us += FRAME_US;
    }
    elapsed_us
}

/// Sends a command as the reader's box does.
pub fn send(player: &mut Player, client: u16, command: &str) {
    let (client, command) = (lamplight_protocol::ClientId(client), command.to_owned());
    player
        .apply(Command::Act(lamplight_sim::Intervention::Command { client, command }), Lang::En)
        .ok()
        .unwrap();
}
