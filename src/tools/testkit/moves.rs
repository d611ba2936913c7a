//! A monkey that makes a reader's moves in Watch, and checks the facts of each verdict against the run. It reads no English.

use std::collections::BTreeMap;
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::commentary::{Commentary, Press, State};
use lamplight_scene::model::Fate;
use lamplight_scene::moves::Generic;
use lamplight_scene::registry::{self, Protocol};
use lamplight_scene::{Action, Command, Lang, Player, Portray};
use lamplight_sim::Unsynced;
use lamplight_sim::random::Stream;

use crate::place::assert_link_shows_the_same;
use crate::stills;
use crate::tours::{self, Script};
use crate::verdicts::{Oracle, Seen};

const VERDICT_US_MAX: u64 = 6_000_000;
const FAILURES_MAX: usize = 8;
const MOVES_PER_RUN: u64 = 6;
/// A larger cluster gets one move to a run. A link judges all earlier moves again, which takes minutes without optimization.
const LARGE_NODES: u16 = 10;

/// A protocol's part of the test.
pub struct Monkey<P: Portray> {
    /// The family's list.
    pub protocols: &'static [Protocol],
    /// The family's `tours` folder.
    pub tours: &'static str,
    /// A command that a reader might type.
    pub command: fn(&mut Stream) -> String,
    /// `None` for a protocol that has only the generic facts.
    pub oracle: Option<Oracle<P>>,
}

/// How many verdicts there were.
#[derive(Default, Debug)]
pub struct Tally {
    /// In all.
    pub moves: usize,
    /// Those without an outcome.
    pub undecided: usize,
    /// Those that any protocol could get.
    pub generic: usize,
    /// The repairs that were offered, each of which was tried.
    pub repairs: usize,
    /// What is wrong with their pictures, each with the first moves that led to it.
    defects: BTreeMap<String, String>,
}

impl Tally {
    /// At most 2% may be undecided, and 10% generic. No picture may have a defect.
    pub fn assert_specific(&self) {
        let defects = Vec::from_iter(self.defects.iter().map(|(defect, trail)| format!("{defect}: {trail}")));
        assert!(defects.is_empty(), "{}", defects.join("\n"));
        assert!(50 * self.undecided <= self.moves && 10 * self.generic <= self.moves, "{self:?}");
    }
}

impl<P: Portray> Monkey<P> {
    /// Makes this many moves, from the protocol's tour, its stories and its built-in scenarios. `LAMPLIGHT_SEED` gives
    /// other moves.
    pub fn run(&self, moves: usize) -> Tally {
        let seed = std::env::var("LAMPLIGHT_SEED").map_or(105, |seed| seed.parse().unwrap());
        let (mut stream, mut tally) = (Stream::new(seed, 0), Tally::default());
        let mut failures = 0;
        while tally.moves < moves && failures < FAILURES_MAX {
            let mut own = Stream::new(stream.between(0, u64::from(u32::MAX)), 0);
            // Each failure prints its own message, and the others are worth seeing too.
            failures +=
                usize::from(catch_unwind(AssertUnwindSafe(|| self.make_some(&mut own, &mut tally))).is_err());
        }
        assert_eq!(failures, 0);
        tally
    }

    fn make_some(&self, stream: &mut Stream, tally: &mut Tally) {
        let (mut player, mut trail) = self.open(stream);
        for _ in 0..if player.bench().nodes() > LARGE_NODES { 1 } else { MOVES_PER_RUN } {
            self.make(&mut player, stream, tally, &mut trail);
            assert_run_is_kept(&mut player, stream, &trail);
        }
    }

    fn open(&self, stream: &mut Stream) -> (Player, String) {
        let folder = Path::new(self.tours);
        let mut stories = Vec::from_iter(
            fs::read_dir(folder.join(P::NAME)).into_iter().flatten().flatten().map(|it| it.path()),
        );
        stories.retain(|path| path.extension().is_some_and(|it| it == "lamp"));
        stories.sort();
        let tour = Some(folder.join(format!("{}.lamp", P::NAME))).filter(|path| path.exists());
        let path = match stream.between(0, 3) {
            0 => None,
            1 => pick(stream, &stories).cloned(),
            _ => tour.or_else(|| pick(stream, &stories).cloned()),
        };
        if let Some(path) = path {
            let script =
                Script { protocols: self.protocols, text: fs::read_to_string(&path).unwrap().leak() };
            let mut player = script.player_at(0);
            let stop = stream.between(0, tours::place(&player).stops as u64 - 1) as usize;
            player.press(Press::Stop(stop), Lang::En).unwrap();
            return (player, format!("{} at stop {stop}", path.display()));
        }
        let protocol = self.protocols.iter().find(|it| it.name == P::NAME).unwrap();
        let scenarios = protocol.scenarios(Lang::En);
        let (id, step) = (&pick(stream, &scenarios).unwrap().id, stream.between(10, 300) as u32);
        let mut player = Player::new(registry::open_among(self.protocols, id, None).ok().unwrap());
        player.set_beats(Some(Lang::En));
        player.apply(Command::SeekTo(step), Lang::En).unwrap();
        (player, format!("{id} at step {step}"))
    }

    /// Mostly what the stage offers, and sometimes what only a full menu does.
    fn choose(&self, player: &Player, stream: &mut Stream) -> Action {
        let bench = player.bench();
        let stage = bench.stage(Lang::En);
        let node = NodeId(stream.between(0, u64::from(bench.nodes()) - 1) as u16);
        let party = stage.parties.iter().find(|party| party.address.node() == Some(node)).unwrap();
        let operations = bench.operations_on(node, Lang::En);
        let side = Vec::from_iter((0..bench.nodes()).map(NodeId).filter(|_| stream.chance(400_000)));
        match stream.between(0, 23) {
            0..=5 if bench.clients() > 0 => {
                let client = ClientId(stream.between(0, u64::from(bench.clients().min(2)) - 1) as u16);
                Action::Command { client, command: (self.command)(stream) }
            }
            6..=8 if let Some((node, prompt)) = pick(stream, &operations) => {
                Action::Operation { node: *node, operation: prompt.example.clone() }
            }
            9 => Action::Partition { groups: vec![vec![node]] },
            10 if (1..bench.nodes().into()).contains(&side.len()) => Action::Partition { groups: vec![side] },
            11 | 12 if !stage.cuts.is_empty() => Action::Heal,
            13 | 20.. if let Some(message) = pick(stream, &stage.messages) => {
                let event = message.id;
                match stream.between(0, 4) {
                    0 => Action::Drop { event },
                    1 if message.fate == Fate::Held => Action::Release { event },
                    1 => Action::Hold { event },
                    2 => Action::Delay { event, by_us: 200_000 },
                    3 => Action::Duplicate { event, after_us: 20_000 },
                    _ => Action::DeliverNow { event },
                }
            }
            14 if party.up && !party.paused => Action::Pause { node },
            15 if stream.chance(400_000) => Action::LoseDisk { node },
            _ if party.paused => Action::Resume { node },
            _ if party.up => Action::Crash { node, unsynced: Unsynced::Torn, unsent: 0 },
            _ => Action::Restart { node },
        }
    }

    /// Makes one move of up to three actions.
    fn make(&self, player: &mut Player, stream: &mut Stream, tally: &mut Tally, trail: &mut String) {
        let (from, mut has_moved) = (player.bench().cursor(), false);
        for _ in 0..stream.between(0, 5).saturating_sub(2).max(1) {
            let action = self.choose(player, stream);
            *trail += &format!("\n  {action:?}");
            // Only a slider under generated load has no verdict.
            let is_slider = player.bench().shows_load() && matches!(action, Action::Operation { .. });
            // The cluster refuses some actions outright, and a tour takes its own next command.
            has_moved |= player.apply(Command::Act(action), Lang::En).is_ok();
            if player.is_on_script() {
                tours::play_out(player);
                return;
            } else if is_slider {
                return drop(player.apply(Command::Pause, Lang::En));
            }
        }
        if !has_moved {
            return;
        }
        let commentary = play_to_verdict(player, trail);
        *trail += &format!("\n  → {}", commentary.text());
        let trail = &format!("{trail}\n  {}", player.bench().link());
        let (seen, judgment) = Seen::<P>::of(player.bench(), from);
        if std::env::var_os("LAMPLIGHT_VERBOSE").is_some() {
            let offers = Vec::from_iter(commentary.offers.iter().map(|it| &it.label));
            println!("{:?} → {} {offers:?}", seen.actions, commentary.text());
        }
        assert_eq!(
            (seen.now.steps(), Some(judgment.lead.state())),
            (player.bench().cursor(), commentary.verdict),
            "{trail}"
        );
        if let Err(fault) = seen.check(&judgment, self.oracle.as_ref()) {
            panic!("{fault}: {trail}");
        }
        tally.moves += 1;
        let mut receiver = assert_link_shows_the_same(player, self.protocols, trail);
        self.check_picture(player, Lang::En, tally, trail);
        tally.undecided += usize::from(judgment.lead.state() == State::Undecided);
        let generic = judgment.lead.any().downcast_ref::<Generic<P>>();
        tally.generic +=
            usize::from(generic.is_some_and(|it| !matches!(it, Generic::Refused(_) | Generic::Violated(_))));
        receiver.set_beats(Some(Lang::Zh));
        let chinese = receiver.commentary(Lang::Zh).unwrap_or_default();
        assert!(chinese.verdict == commentary.verdict && chinese.text() != commentary.text(), "{trail}");
        assert!(!chinese.text().contains(['\u{fdd0}', '\u{fdd1}']), "{trail}");
        self.check_picture(&receiver, Lang::Zh, tally, trail);
        for press in
            commentary.offers.iter().filter_map(|it| it.press).filter(|it| matches!(it, Press::Repair(_)))
        {
            player.press(press, Lang::En).unwrap();
            let repaired = play_to_verdict(player, trail);
            let works = matches!(repaired.verdict, Some(State::Done | State::Refused));
            assert!(works, "{trail}\n  {press:?} → {}", repaired.text());
            if let Some(client) = seen.client.filter(|_| seen.is_waiting() && !seen.has_timed_actions()) {
                let bench = player.bench_mut();
                let waits = bench.condition(&format!("{client}.waiting")).unwrap();
                assert!(!bench.holds_at(&waits, bench.cursor()), "{trail}");
            }
            player.press(Press::Undo, Lang::En).unwrap();
            // A goal that the repair has reached stays reached.
            let undone =
                Commentary { goals: commentary.goals.clone(), ..player.commentary(Lang::En).unwrap() };
            assert_eq!(undone, commentary, "{trail}");
            tally.repairs += 1;
        }
    }

    fn check_picture(&self, player: &Player, lang: Lang, tally: &mut Tally, trail: &str) {
        // A protocol with generic verdicts has its own test of its picture.
        if self.oracle.is_none() {
            return;
        }
        for (width, defect) in stills::defects(player, lang) {
            tally.defects.entry(format!("{defect:?} at {width} px")).or_insert_with(|| trail.to_owned());
        }
    }
}

fn pick<'a, T>(stream: &mut Stream, items: &'a [T]) -> Option<&'a T> {
    items.get(stream.between(0, items.len().saturating_sub(1) as u64) as usize)
}

/// Makes a move, and plays it to its verdict.
pub fn make(player: &mut Player, action: Action) -> Commentary {
    let trail = format!("{action:?}");
    player.apply(Command::Act(action), Lang::En).expect(&trail);
    play_to_verdict(player, &trail)
}

/// Plays until a verdict shows, which must take at most six seconds, and pauses there.
pub fn play_to_verdict(player: &mut Player, trail: &str) -> Commentary {
    for _ in 0..=VERDICT_US_MAX / tours::FRAME_US {
        if player.commentary(Lang::En).is_some_and(|it| it.verdict.is_some()) {
            player.apply(Command::Pause, Lang::En).unwrap();
            return player.commentary(Lang::En).unwrap();
        }
        player.tick(tours::FRAME_US);
    }
    panic!("no verdict within six seconds: {trail}");
}

/// Dragging the knob and visiting the tour lose nothing.
fn assert_run_is_kept(player: &mut Player, stream: &mut Stream, trail: &str) {
    let Some(view) = player.tour_view(Lang::En).filter(|view| view.is_own_run) else { return };
    let (link, commentary) = (player.bench().link(), player.commentary(Lang::En));
    for press in
        [Press::Seek(stream.between(0, 1_000) as u16), Press::Stop(0), Press::OwnRun, Press::Seek(1_000)]
    {
        player.press(press, Lang::En).unwrap();
    }
    let again = player.tour_view(Lang::En).unwrap();
    assert_eq!(
        (again.chapters, player.bench().link(), player.commentary(Lang::En)),
        (view.chapters, link, commentary),
        "{trail}"
    );
}
