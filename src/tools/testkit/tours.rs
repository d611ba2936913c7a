//! Checks that every tour must pass, and what tests need to follow one.

use lamplight_scene::commentary::{Commentary, Press, Span};
use lamplight_scene::draw::{StageLayout, View};
use lamplight_scene::player::{Place, ScriptSource};
use lamplight_scene::registry::Protocol;
use lamplight_scene::tour::TourView;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player};

pub(crate) const FRAME_US: u64 = 20_000;
/// The stage in a window of 1366 × 650, and in one of 375 × 667.
const STAGES: [(f64, f64); 2] = [(1_352.0, 395.0), (371.0, 401.0)];

/// A tour's script, with the protocols that can run it.
#[derive(Clone, Copy)]
pub struct Script {
    /// The family's list.
    pub protocols: &'static [Protocol],
    /// The script.
    pub text: &'static str,
}

impl Script {
    /// A player at a stop, counted from 0.
    pub fn player_at(self, stop: usize) -> Player {
        let source = ScriptSource::new(self.protocols, self.text, None);
        let report = source.run(Lang::En);
        assert_eq!(report.error, None);
        let failed = Vec::from_iter(report.expectations.iter().filter(|it| !it.holds).map(|it| &it.message));
        assert!(failed.is_empty(), "{failed:#?}");
        let mut player = Player::of_script(source, report).unwrap();
        player.set_beats(Some(Lang::En));
        player.open_place(Place::at_stop(stop)).unwrap();
        player
    }

    /// A player that has just begun to play the fork of a cell of the strip.
    pub fn player_in_cell(self, cell: usize) -> Player {
        let mut player = self.player_at(0);
        player.press(Press::WhatIf(cell), Lang::En).unwrap();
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
            assert_ne!(said(&player).text(), player.commentary(Lang::Zh).unwrap().text());
            assert!(view.chapters.iter().zip(&chinese.chapters).all(|(one, other)| one != other));
            assert_fits(&player, stop);
            player.step_beat(true);
        }
        assert!(place(&player).is_at_end);
        player.apply(Command::Play, Lang::En).ok().unwrap();
        assert!((90_000_000..330_000_000).contains(&play_out(&mut player)));
        assert!(place(&player).is_at_end);
    }

    /// Obeys each invitation to send a command or an operation: as the script does and with each of the `others` that
    /// a command has, on time and while the picture still moves. The tour must go on to its next stop, either at once or
    /// after the reader's verdict and one press of Next. Returns how many there are.
    pub fn check_invitations(self, others: &dyn Fn(&str) -> Vec<String>) -> usize {
        let first = self.player_at(0);
        let stops = &first.script_tour().unwrap().guide().stops;
        let invited = (0..stops.len()).filter(|stop| stops[*stop].invitation.is_some());
        let invited = Vec::from_iter(invited.filter_map(|stop| Some((stop, self.next_request(stop)?))));
        for (stop, scripted) in &invited {
            let mut actions = vec![scripted.clone()];
            if let Action::Command { client, command } = scripted {
                actions.extend(
                    others(command).into_iter().map(|command| Action::Command { client: *client, command }),
                );
            }
            for (action, is_early) in actions.iter().flat_map(|action| [(action, false), (action, true)]) {
                let trail = format!("{action:?} at stop {stop}, early: {is_early}");
                let mut player = self.player_at(stop.saturating_sub(usize::from(is_early)));
                if place(&player).stop < *stop {
                    player.step_beat(true);
                    let invitation = stops[*stop].invitation.as_ref().unwrap().get(Lang::En).to_string();
                    assert_eq!(
                        said(&player).text().contains(&invitation),
                        !place(&player).is_ahead,
                        "{trail}"
                    );
                }
                player.apply(Command::Act(action.clone()), Lang::En).expect(&trail);
                play_out(&mut player);
                if place(&player).is_own_run {
                    assert!(action != scripted && said(&player).verdict.is_some(), "{trail}");
                    player.step_beat(true);
                    play_out(&mut player);
                }
                assert!(place(&player).is_on_script() && place(&player).stop > *stop, "{trail}");
            }
        }
        invited.len()
    }

    /// The first command or operation on the way from a stop to the next.
    fn next_request(self, stop: usize) -> Option<Action> {
        let (player, next) = (self.player_at(stop), self.player_at(stop + 1));
        let stops = &player.script_tour()?.guide().stops;
        let steps = player.bench().cursor()..next.bench().cursor();
        let requests = player.bench().referee()?.requests(steps);
        requests
            .into_iter()
            .next()
            .filter(|_| stops.get(stop + 1).is_some_and(|next| next.run == stops[stop].run))
    }

    /// Compares each stop's answer to *Why?* with a transcript in the family's folder. Each answer is translated.
    pub fn check_explanations(self, transcript: &str) {
        let (mut player, mut text) = (self.player_at(0), String::new());
        player.press(Press::Why(true), Lang::En).unwrap();
        for stop in 0..place(&player).stops {
            player.set_beats(Some(Lang::Zh));
            player.press(Press::Stop(stop), Lang::Zh).unwrap();
            let chinese = player.commentary(Lang::Zh).unwrap().why.unwrap();
            player.set_beats(Some(Lang::En));
            let (caption, why) = (said(&player).text(), said(&player).why.unwrap());
            assert_ne!(why.paragraphs, chinese.paragraphs, "stop {stop}");
            let paragraphs = Vec::from_iter(why.paragraphs.iter().map(|it| Span::joined(it))).join(" ");
            text += &format!("{} {caption}\n  {} {paragraphs}\n", stop + 1, why.title);
            let step = why.step.and_then(|step| player.bench_mut().caption(step, Lang::En));
            text.extend(step.map(|step| format!("  step: {}\n", step.text)));
            text.extend(why.without_rule.map(|(_, harm)| format!("  without the rule: {harm}\n")));
        }
        if std::env::var_os("LAMPLIGHT_WRITE").is_some() {
            std::fs::write(transcript, &text).unwrap();
        }
        assert_eq!(
            std::fs::read_to_string(transcript).unwrap(),
            text,
            "LAMPLIGHT_WRITE=1 rewrites {transcript}"
        );
    }

    /// Each list of moves, made at the last stop, reaches its goal with its last move.
    pub fn check_goals(self, solutions: [Vec<Action>; 3]) {
        for (goal, moves) in solutions.into_iter().enumerate() {
            let mut player = self.player_at(usize::MAX);
            let chinese = player.commentary(Lang::Zh).unwrap().goals;
            assert_ne!(said(&player).goals[goal].title, chinese[goal].title);
            for action in moves {
                assert!(!said(&player).goals[goal].is_reached, "goal {goal} is reached before {action:?}");
                crate::moves::make(&mut player, action);
            }
            assert!(said(&player).goals[goal].is_reached, "goal {goal}: {}", said(&player).text());
        }
    }

    /// The strip has these results, and the fork of each plays to an explanation of every band, which has its own
    /// answer to *Why?*. Next then returns.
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
                let text = said(&player).text();
                assert!(!text.is_empty() && !explanations.contains(&text), "“{label}”: {text}");
                player.press(Press::Why(true), Lang::En).unwrap();
                let why = said(&player).why.unwrap();
                assert!(why.step.is_none() && why.title != "Why?", "“{label}” has no `why`: {why:?}");
                player.press(Press::Why(false), Lang::En).unwrap();
                explanations.push(text);
            }
            player.press(Press::Next, Lang::En).unwrap();
            play_out(&mut player);
            let view = place(&player);
            assert_eq!((view.stop, view.strip.unwrap().marker), (1, None), "after “{label}”");
        }
    }
}

fn assert_fits(player: &Player, stop: usize) {
    let frame = player.frame(Layouts::Picture, Lang::En);
    for (width, height) in STAGES {
        let mut view = View::new(width, height, Lang::En);
        (view.composed, view.has_controls) = (true, true);
        let list = StageLayout::default().redraw(&frame, &view);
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

/// What is said below the picture.
pub fn said(player: &Player) -> Commentary {
    player.commentary(Lang::En).unwrap_or_default()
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
