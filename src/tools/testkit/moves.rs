//! A monkey that makes a reader's moves in Watch, and checks each verdict against the run's facts.
//!
//! A verdict has up to three clauses. Each must match one of the family's claims, whose check uses only what a script's
//! conditions can see. So the checks do not share code with the conclusions.

use std::collections::BTreeMap;
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::commentary::{Commentary, Press, State};
use lamplight_scene::registry::{self, Protocol};
use lamplight_scene::{Action, Command, Lang, Player, Workbench};
use lamplight_sim::Unsynced;
use lamplight_sim::random::Stream;

use crate::stills;
use crate::tours::{self, Script};

const VERDICT_US_MAX: u64 = 6_000_000;
const FAILURES_MAX: usize = 8;
const MOVES_PER_RUN: u64 = 6;
/// How far a check looks beyond a verdict.
const LATER_STEPS: u32 = 1_500;

/// A clause, in which `{}` stands for any text, and its check, which gets those texts.
pub type Claim = (&'static str, fn(&mut Seen, &[&str]) -> bool);

/// The clauses that any protocol may get.
const GENERIC: &[Claim] = &[
    ("You got your response: {}", |seen, _| seen.is_answered()),
    ("You get no response within {}", |seen, _| seen.is_waiting()),
    ("Your client gave up without a response", |seen, _| !seen.is_waiting()),
    ("The outcome is still open after {}", |seen, _| seen.state == State::Undecided),
    ("The cluster has settled", |seen, _| !seen.is_waiting()),
    ("The run goes on", |seen, _| seen.now.pending(1, Lang::En).len() == 1),
];

/// A verdict, with the run before the move and at the verdict.
pub struct Seen {
    /// The move.
    pub actions: Vec<Action>,
    /// What the verdict says has come of it.
    pub state: State,
    /// The run just before the move.
    pub before: Box<dyn Workbench>,
    /// The run at the verdict.
    pub now: Box<dyn Workbench>,
}

fn holds(run: &mut dyn Workbench, condition: &str) -> bool {
    let condition = run.condition(condition).unwrap_or_else(|error| panic!("{condition}: {error:?}"));
    run.holds_at(&condition, run.cursor())
}

impl Seen {
    /// Whether a condition holds at the verdict.
    pub fn holds(&mut self, condition: &str) -> bool {
        holds(self.now.as_mut(), condition)
    }

    /// Whether it held before the move.
    pub fn held(&mut self, condition: &str) -> bool {
        holds(self.before.as_mut(), condition)
    }

    /// Whether it comes true if the run goes on.
    pub fn comes_true(&self, condition: &str) -> bool {
        let mut run = self.now.copy().unwrap();
        let condition = run.condition(condition).unwrap_or_else(|error| panic!("{condition}: {error:?}"));
        run.until(&condition, run.cursor(), LATER_STEPS).is_some()
    }

    /// How many nodes a condition holds for, with `{}` for the node.
    pub fn count(&mut self, condition: &str) -> usize {
        (0..self.now.nodes())
            .filter(|node| self.holds(&condition.replace("{}", &NodeId(*node).to_string())))
            .count()
    }

    /// A machine's fact at the verdict, as text. `cluster` has facts too.
    pub fn fact(&self, machine: &str, key: &str) -> String {
        let named = self.now.naming().find(machine).map(|node| node.to_string());
        let facts = match self
            .now
            .facts()
            .into_iter()
            .find(|(it, _)| it.to_string() == named.as_deref().unwrap_or(machine))
        {
            Some((_, facts)) => facts,
            None => self.now.cluster_facts(),
        };
        facts
            .iter()
            .find(|fact| fact.key == key)
            .map(|fact| fact.value.to_string().trim_matches('"').to_owned())
            .unwrap_or_default()
    }

    /// The client of the move's command, or else the reader's latest one that was waiting before it.
    pub fn client(&mut self) -> Option<String> {
        let sender = self.actions.iter().find_map(|action| match action {
            Action::Command { client, .. } => Some(client.to_string()),
            _ => None,
        });
        let is_free = self.before.conditions().workload.is_none();
        let file: serde_json::Value = serde_json::from_str(&self.before.json()).unwrap();
        let lines = file["interventions"].as_array().into_iter().flatten().rev();
        let clients = lines.filter_map(|line| line["act"]["command"]["client"].as_u64());
        let mut clients = clients.map(|client| ClientId(client as u16).to_string());
        sender.or_else(|| clients.find(|client| is_free && self.held(&format!("{client}.waiting"))))
    }

    /// Whether that client has no response yet.
    pub fn is_waiting(&mut self) -> bool {
        self.client().is_some_and(|client| self.holds(&format!("{client}.waiting")))
    }

    /// Whether it has received a response since the move.
    pub fn is_answered(&mut self) -> bool {
        self.client().is_some_and(|client| {
            let answered = self.fact(&client, "answered");
            self.held(&format!("{client}.answered < {answered}"))
        })
    }

    /// How many responses it has received since the move.
    fn responses(&mut self) -> usize {
        let client = self.client().unwrap();
        let answered: usize = self.fact(&client, "answered").parse().unwrap();
        (1..=answered).rev().take_while(|count| self.held(&format!("{client}.answered < {count}"))).count()
    }

    /// Whether the scenario itself acts after the verdict, so that the verdict promises nothing about the future.
    pub fn has_timed_actions(&self) -> bool {
        let file: serde_json::Value = serde_json::from_str(&self.now.json()).unwrap();
        let is_later = |line: &serde_json::Value| line["at_us"].as_u64() >= Some(self.before.now_us());
        file["setup"]["script"].as_array().unwrap().iter().any(is_later)
            || self.now.conditions().chaos.is_some()
    }
}

/// A protocol's part of the test.
pub struct Monkey {
    /// The family's list.
    pub protocols: &'static [Protocol],
    /// The protocol's name.
    pub protocol: &'static str,
    /// The family's `tours` folder.
    pub tours: &'static str,
    /// A command that a reader might type.
    pub command: fn(&mut Stream) -> String,
    /// What its verdicts can say.
    pub claims: &'static [Claim],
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

impl Monkey {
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
        for _ in 0..MOVES_PER_RUN {
            let action = self.choose(&player, stream);
            trail += &format!("\n  {action:?}");
            self.make(&mut player, action, tally, &trail);
            assert_run_is_kept(&mut player, stream, &trail);
        }
    }

    fn open(&self, stream: &mut Stream) -> (Player, String) {
        let folder = Path::new(self.tours);
        let mut stories = Vec::from_iter(
            fs::read_dir(folder.join(self.protocol)).into_iter().flatten().flatten().map(|it| it.path()),
        );
        stories.retain(|path| path.extension().is_some_and(|it| it == "lamp"));
        stories.sort();
        let tour = Some(folder.join(format!("{}.lamp", self.protocol))).filter(|path| path.exists());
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
        let protocol = self.protocols.iter().find(|it| it.name == self.protocol).unwrap();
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
        match stream.between(0, 19) {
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
            13 if let Some(message) = pick(stream, &stage.messages) => Action::Drop { event: message.id },
            14 if party.up && !party.paused => Action::Pause { node },
            15 if stream.chance(400_000) => Action::LoseDisk { node },
            _ if party.paused => Action::Resume { node },
            _ if party.up => Action::Crash { node, unsynced: Unsynced::Torn, unsent: 0 },
            _ => Action::Restart { node },
        }
    }

    fn make(&self, player: &mut Player, action: Action, tally: &mut Tally, trail: &str) {
        let before = player.bench().copy().unwrap();
        // The cluster refuses some actions outright, and a tour takes its own next command.
        if player.apply(Command::Act(action.clone()), Lang::En).is_err() || player.is_on_script() {
            tours::play_out(player);
            return;
        }
        // Only a slider under generated load has no verdict.
        if before.shows_load() && matches!(action, Action::Operation { .. }) {
            return drop(player.apply(Command::Pause, Lang::En));
        }
        let commentary = play_to_verdict(player, trail);
        let now = player.bench().copy().unwrap();
        let mut seen = Seen { actions: vec![action], state: commentary.verdict.unwrap(), before, now };
        let trail = &format!("{trail}\n  → {}\n  {}", commentary.text(), player.bench().link());
        if std::env::var_os("LAMPLIGHT_VERBOSE").is_some() {
            println!(
                "{:?} → {} {:?}",
                seen.actions,
                commentary.text(),
                Vec::from_iter(commentary.offers.iter().map(|it| &it.label))
            );
        }
        tally.moves += 1;
        self.check_picture(player, Lang::En, tally, trail);
        tally.undecided += usize::from(seen.state == State::Undecided);
        tally.generic += usize::from(self.check(&commentary, &mut seen, trail));
        player.set_beats(Some(Lang::Zh));
        let chinese = player.commentary(Lang::Zh).unwrap_or_default();
        assert!(chinese.verdict == commentary.verdict && chinese.text() != commentary.text(), "{trail}");
        assert!(!chinese.text().contains(['\u{fdd0}', '\u{fdd1}']), "{trail}");
        self.check_picture(player, Lang::Zh, tally, trail);
        player.set_beats(Some(Lang::En));
        for press in
            commentary.offers.iter().filter_map(|it| it.press).filter(|it| matches!(it, Press::Repair(_)))
        {
            player.press(press, Lang::En).unwrap();
            let repaired = play_to_verdict(player, trail);
            let works = matches!(repaired.verdict, Some(State::Done | State::Refused));
            assert!(works, "{trail}\n  {press:?} → {}", repaired.text());
            let client = seen.client().filter(|_| seen.is_waiting() && !seen.has_timed_actions());
            assert!(
                client.is_none_or(|client| !holds(player.bench_mut(), &format!("{client}.waiting"))),
                "{trail}"
            );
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
        if self.claims.is_empty() {
            return;
        }
        for (width, defect) in stills::defects(player, lang) {
            tally.defects.entry(format!("{defect:?} at {width} px")).or_insert_with(|| trail.to_owned());
        }
    }

    /// Returns whether the verdict is generic.
    fn check(&self, commentary: &Commentary, seen: &mut Seen, trail: &str) -> bool {
        let clause =
            |text: &str| text.trim().trim_start_matches("because ").trim_end_matches([',', '.']).to_owned();
        let clauses = Vec::from_iter(commentary.caption.iter().map(|span| clause(&span.text)));
        let is_violated = |run: &dyn Workbench| run.frame(Lang::En).annotations.violated().is_some();
        let (was_violated, is_violated) = (is_violated(seen.before.as_ref()), is_violated(seen.now.as_ref()));
        assert!(
            was_violated || !is_violated || seen.state == State::Harmed,
            "the violation is not told: {trail}"
        );
        if seen.state == State::Stuck && seen.is_waiting() && !seen.has_timed_actions() {
            let client = seen.client().unwrap();
            assert!(
                !seen.comes_true(&format!("not {client}.waiting")),
                "the response comes after all: {trail}"
            );
        }
        let is_refusal =
            seen.state == State::Refused && matches!(seen.actions[..], [Action::Operation { .. }]);
        for (at, clause) in clauses.iter().enumerate() {
            let matching = |claims: &'static [Claim]| {
                claims.iter().find_map(|(pattern, check)| Some((captures(pattern, clause)?, check)))
            };
            let (own, generic) = (matching(self.claims), matching(GENERIC).filter(|_| at == 0));
            let is_generic = generic.is_some();
            let is_true = match own.or(generic) {
                Some((texts, check)) => check(seen, &texts),
                None if clause.starts_with("An earlier violation") => was_violated,
                None if clause.starts_with("Before it, ") => seen.responses() > 1,
                // These two are the step's own narration.
                None if clause.contains(" is violated") => is_violated,
                None if is_refusal => true,
                None => panic!("no claim matches “{clause}”: {trail}"),
            };
            assert!(is_true, "“{clause}” is untrue: {trail}");
            // The rest of a generic verdict is the headline.
            if is_generic {
                return true;
            }
        }
        false
    }
}

fn pick<'a, T>(stream: &mut Stream, items: &'a [T]) -> Option<&'a T> {
    items.get(stream.between(0, items.len().saturating_sub(1) as u64) as usize)
}

/// The texts for which a pattern has `{}`.
pub fn captures<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let mut pieces = pattern.split("{}");
    let mut rest = text.strip_prefix(pieces.next()?)?;
    let mut texts = Vec::new();
    for piece in pieces {
        let (text, after) = if piece.is_empty() { (rest, "") } else { rest.split_once(piece)? };
        texts.push(text);
        rest = after;
    }
    rest.is_empty().then_some(texts)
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
