//! Both ends against each other: what a page sees through the wire is what the run is, and no bytes stop either end.

use std::cell::RefCell;
use std::rc::Rc;

use proptest::prelude::*;

use lamplight_scene::draw::View;
use lamplight_scene::settings::{Setting, SettingValue};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Command, Lang, Selection, Workbench, svg};
use lamplight_sim::{Address, Intervention, Unsynced};
use lamplight_wire::*;

use crate::common::{host, now, open_in, remote};
use crate::support::open;

#[test]
fn a_story_crosses_the_wire_unchanged_and_leaves_the_cursor() {
    use lamplight_scene::story::StoryRequest;
    let remote = remote();
    open_in(&remote, "raft/figure-8-broken");
    let (cursor, mut bench) = (remote.state().cursor, open("raft/figure-8-broken").ok().unwrap());
    for step in [None, Some(20)] {
        let request = StoryRequest { step, shows_all: false };
        assert_eq!(now(remote.story(request, Lang::Zh)).unwrap(), bench.story(request, Lang::Zh).unwrap());
    }
    assert_eq!(now(remote.story(StoryRequest { step: Some(0), shows_all: true }, Lang::En)), None);
    assert_eq!((remote.state().cursor, remote.fault()), (cursor, None));
}

#[test]
fn a_script_gets_a_story_and_the_verdict_that_it_ends_in() {
    let parse = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap();
    let mut host = host();
    host.open_text("raft/figure-8-broken", None, Lang::En).unwrap();
    assert_eq!(parse(&host.verdicts_json(Lang::En).unwrap())["verdicts"], serde_json::json!([]));
    let mut told = |format| host.story_text(format, None, false, Lang::En).map(Option::unwrap);
    let story = parse(&told("json").unwrap());
    assert!(told("svg").unwrap().starts_with("<svg"));
    assert!(told("mermaid").unwrap().starts_with("sequenceDiagram"));
    assert!(told("png").is_err());

    let drawn = parse(&host.draw_text(r#"{"picture": "story", "width": 500}"#, Lang::En).unwrap());
    assert_eq!(drawn["story"], story);
    assert_eq!(
        drawn["layout"]["strips"].as_array().unwrap().len(),
        story["passages"].as_array().unwrap().len()
    );

    host.seek(story["step"].as_u64().unwrap().try_into().unwrap()).unwrap();
    let review = parse(&host.verdicts_json(Lang::En).unwrap());
    assert_eq!(review["verdicts"].as_array().unwrap().last().unwrap()["step"], story["step"]);
}

#[test]
fn what_depends_on_members_and_keys_alone_crosses_once() {
    let mut host = host();
    let open = Request::Open {
        source: Source::Text("consistent-hashing/join".to_owned()),
        seed: None,
        slowdown: None,
        lang: Lang::En,
    };
    host.ask(&Request::encode(&open));
    let circle = Request::encode(&Request::Panels(PanelsWanted { circle: true, ..PanelsWanted::default() }));
    let (first, second) = (host.ask(&circle).len(), host.ask(&circle).len());
    assert!(first > 1_000 && second * 4 < first, "{first} bytes, then {second}");
}

/// Until the page has the newest build, its engine may be of another one.
#[test]
fn a_request_of_another_version_is_refused_by_its_version() {
    let mut bytes = Request::encode(&Request::Link);
    bytes[0] = VERSION + 1;
    assert_eq!(Request::decode(&bytes), Err(Wrong::Version(VERSION)));
    assert_eq!(Request::decode(&[]), Err(Wrong::Malformed));
    assert_eq!(Request::decode(&vec![VERSION; REQUEST_BYTES_MAX + 1]), Err(Wrong::TooLong));
}

#[test]
fn without_a_run_there_is_nothing_to_ask() {
    let remote = remote();
    assert_eq!(now(remote.link()), "");
    assert_eq!(remote.fault().unwrap().0, Wrong::NoRun.to_string());
}

#[test]
fn what_is_refused_leaves_what_is_open() {
    let remote = remote();
    open_in(&remote, "raft/calm");
    now(remote.apply(Command::SeekTo(40), false, true, Lang::En)).unwrap();
    let link = now(remote.link());
    let refused =
        now(remote.open(Source::Text("raft/nothing".to_owned()), None, None, Lang::En)).unwrap_err();
    assert!(!refused.can_be_salvaged && refused.text.contains("raft/nothing"), "{refused:?}");
    let damaged: String = link.chars().take(link.len() - 3).collect();
    assert!(now(remote.open(Source::Text(damaged), None, None, Lang::En)).is_err());
    assert!(now(remote.open(Source::File(Rc::from(&b"\xFF\x00"[..]), 2), None, None, Lang::Zh)).is_err());
    let wrong = vec![Setting { path: "nodes".to_owned(), value: SettingValue::Figure(0) }];
    let Err(Rebuilt::Settings(wrong)) = now(remote.rebuild(wrong, Lang::En)) else { panic!("it was opened") };
    assert_eq!(wrong[0].path, "nodes");
    assert_eq!((now(remote.link()), remote.state().cursor), (link, 40));
}

/// Its claim holds under every seed, but its waits end at other steps.
const FAILOVER: &str = "protocol raft\nformat 2\nnodes 3\nseed 1\nwhen any node leads: crash leader\nsay \"Down.\"\nexpect any node leads\nsay \"Up.\"";

fn figure_of(host: &mut Host) -> (String, String) {
    let guide = host.draw_text(r#"{"picture": "guide"}"#, Lang::En).unwrap();
    assert_eq!(host.notices(Lang::En).unwrap(), [""; 0]);
    host.seek(5).unwrap();
    (host.link_text().unwrap(), guide)
}

#[test]
fn other_settings_and_another_seed_run_a_script_again_and_its_link_opens_that_run() {
    let mut written = host();
    written.open_text(&FAILOVER.replace("nodes 3\nseed 1", "nodes 5\nseed 99"), None, Lang::En).unwrap();
    let expected = figure_of(&mut written);
    let nodes = |count| vec![Setting { path: "nodes".to_owned(), value: SettingValue::Figure(count) }];

    let mut given = host();
    given.open_with_settings(FAILOVER, Some(99), &nodes(5), Lang::En).unwrap();
    assert_eq!(figure_of(&mut given), expected);

    let remote = remote();
    open_in(&remote, FAILOVER);
    now(remote.rebuild(nodes(4), Lang::En)).unwrap();
    now(remote.reseed(99, Lang::En)).unwrap();
    now(remote.rebuild(nodes(5), Lang::En)).unwrap();
    let Err(Rebuilt::Settings(wrong)) = now(remote.rebuild(nodes(0), Lang::En)) else {
        panic!("it was opened")
    };
    assert_eq!(wrong[0].path, "nodes");
    now(remote.open_place(None));
    let mut linked = host();
    linked.open_text(&now(remote.shared_link()), None, Lang::En).unwrap();
    assert_eq!(figure_of(&mut linked), expected);
}

#[test]
fn a_link_keeps_its_interventions_under_another_seed() {
    let (mut saved, remote) = (host(), remote());
    saved.open_text("protocol raft\nnodes 3\nseed 5\nwait 300ms\ncrash n1", None, Lang::En).unwrap();
    open_in(&remote, &saved.link_text().unwrap());
    now(remote.reseed(99, Lang::En)).unwrap();
    assert_eq!(remote.facts().seed, 99);
    assert!(now(remote.file()).contains("crash"));
}

#[test]
fn a_script_sees_the_same_run_as_a_page() {
    let (mut host, remote) = (host(), remote());
    host.open_text("raft/calm", Some(3), Lang::En).unwrap();
    now(remote.open(Source::Text("raft/calm".to_owned()), Some(3), None, Lang::En)).unwrap();
    assert_eq!(host.seek(90), Ok(90));
    let crash = lamplight_sim::Intervention::Crash {
        node: lamplight_protocol::NodeId(1),
        unsynced: lamplight_sim::Unsynced::Torn,
        unsent: 0,
    };
    host.act(&serde_json::to_string(&crash).unwrap(), Lang::En).unwrap();
    for command in [Command::SeekTo(90), Command::Act(crash)] {
        now(remote.apply(command, false, true, Lang::En)).unwrap();
    }
    assert_eq!(host.link_text(), Ok(now(remote.link())));
    let stage: lamplight_scene::model::Stage =
        serde_json::from_str(&host.stage_json(Lang::Zh).unwrap()).unwrap();
    assert_eq!(Some(stage), now(remote.stage(Lang::Zh)));
    assert!(host.act("{}", Lang::En).is_err() && host.open_text("raft/none", None, Lang::En).is_err());
    assert_eq!(host.digest_text(), Ok(lamplight_scene::trace::hex(now(remote.digest()))));
    let saved = now(remote.export(Export::Mermaid(1, 90), 1_000_000, Lang::En)).map(|saved| saved.text);
    assert_eq!(host.export_text("mermaid", 1, 90, Lang::En).ok(), saved);
    assert!(host.export_text("film", 1, 90, Lang::En).unwrap_err().contains("shiviz"));
}

/// A carrier whose engine stops after so many requests.
struct Stops(RefCell<Host>, std::cell::Cell<u32>);

impl Carrier for Stops {
    fn carry(&self, request: Vec<u8>) -> Answer {
        let left = self.1.get();
        self.1.set(left.saturating_sub(1));
        if left == 0 {
            return Box::pin(std::future::ready(Err(Fault("it stopped".to_owned()))));
        }
        self.0.carry(request)
    }
}

#[test]
fn an_engine_that_stops_is_said_and_asked_nothing_more() {
    let carrier = Stops(RefCell::new(host()), std::cell::Cell::new(4));
    let remote = Remote::new(Box::new(carrier));
    open_in(&remote, "paxos/calm");
    now(remote.apply(Command::SeekTo(20), false, true, Lang::En)).unwrap();
    now(remote.apply(Command::Play, false, true, Lang::En)).unwrap();
    let before = remote.state();
    assert!(before.is_playing && before.is_moving);
    assert!(!now(remote.stage(Lang::En)).unwrap().parties.is_empty());
    assert_eq!(now(remote.stage(Lang::En)), None);
    assert_eq!(remote.fault(), Some(Fault("it stopped".to_owned())));
    // How things stood last is still known, so that the page can say where it was; but nothing moves any more.
    let stopped = State { is_playing: false, is_moving: false, ..before };
    assert_eq!((remote.state(), now(remote.link())), (stopped, String::new()));
}

/// A carrier whose engine answers nothing until it is ended.
struct Hangs(Rc<std::cell::Cell<bool>>);

impl Carrier for Hangs {
    fn carry(&self, _: Vec<u8>) -> Answer {
        let has_ended = Rc::clone(&self.0);
        Box::pin(std::future::poll_fn(move |_| match has_ended.get() {
            true => std::task::Poll::Ready(Err(Fault("it has ended".to_owned()))),
            false => std::task::Poll::Pending,
        }))
    }

    fn stop(&self) {
        self.0.set(true);
    }
}

#[test]
fn who_does_not_want_to_wait_any_longer_ends_the_engine() {
    let remote = Remote::new(Box::new(Hangs(Rc::default())));
    let mut link = std::pin::pin!(remote.link());
    assert_eq!(at_once(link.as_mut()), None);
    assert!(remote.is_asked() && !remote.is_given_up());
    remote.give_up();
    assert_eq!(at_once(link.as_mut()), Some(String::new()));
    assert!(!remote.is_asked() && remote.is_given_up() && remote.fault().is_some());
}

/// A carrier that answers whatever it was given.
struct Says(Vec<u8>);

impl Carrier for Says {
    fn carry(&self, _: Vec<u8>) -> Answer {
        Box::pin(std::future::ready(Ok(self.0.clone())))
    }
}

/// One request of each kind, with figures far out of range: each takes little time even so.
fn requests() -> Vec<Request> {
    let lang = Lang::Zh;
    let viewport = Viewport { size: (700.0, 400.0), ..Viewport::default() };
    vec![
        Request::Command {
            command: Command::Select(Some(Selection::Step(7))),
            glides: true,
            hurries: true,
            viewport,
            lang,
        },
        Request::Command { command: Command::Step(-1), glides: true, hurries: true, viewport, lang },
        Request::Tick { elapsed_us: 16_000 },
        Request::Stage { viewport, lang },
        Request::Traffic,
        Request::Hit((10.0, 10.0)),
        Request::Split((0.0, 0.0), (700.0, 400.0)),
        Request::Sentence { with_tape: true, lang },
        Request::Panels(PanelsWanted {
            circle: true,
            story: vec![(0, u32::MAX), (9, 3)],
            table: Some(u32::MAX),
            pending: Some(u32::MAX),
            inspect: vec![Selection::Key(u64::MAX)],
            lang,
        }),
        Request::Compare { other: u32::MAX, sizes: [(700.0, 400.0); 2], lang },
        Request::Why { step: u32::MAX, steps_max: None, with_cone: true, with_source: true, lang },
        Request::TimeLookups { shown: u32::MAX, lang },
        Request::Metrics,
        Request::Branches,
        Request::SpaceTime { from_us: u64::MAX, to_us: 0, arrows_max: u32::MAX },
        Request::LookFor { lang },
        Request::Conditions,
        Request::Prompts { of: Address::Client(lamplight_protocol::ClientId(u16::MAX)), lang },
        Request::Prompts { of: Address::Node(lamplight_protocol::NodeId(u16::MAX)), lang },
        Request::Settings,
        Request::Link,
        Request::File,
        Request::Digest,
        Request::Export { export: Export::Mermaid(u32::MAX, 0), bytes_max: 0, lang },
        Request::Export { export: Export::Diagram(u64::MAX, u64::MAX), bytes_max: u32::MAX, lang },
        Request::Export { export: Export::Shiviz(0, u32::MAX), bytes_max: 9_000, lang },
    ]
}

#[test]
fn extreme_figures_are_answered() {
    for source in ["raft/calm", "paxos/calm", "two-phase-commit/commit", "consistent-hashing/join"] {
        let mut host = host();
        let (source, lang) = (Source::Text(source.to_owned()), Lang::En);
        host.ask(&Request::encode(&Request::Open { source, seed: Some(u64::MAX), slowdown: Some(0), lang }));
        for request in requests() {
            assert_eq!(host.ask(&Request::encode(&request)).first(), Some(&0), "{request:?}");
        }
    }
}

/// Reads pseudo-random bytes, some of them near to what is right: a million natively, which takes seconds.
#[test]
fn a_million_inputs_are_errors_or_requests_and_never_a_panic() {
    use rand::{Rng, SeedableRng};
    let mut random = rand_pcg::Pcg64::seed_from_u64(7);
    let whole: Vec<Vec<u8>> = requests().iter().map(Request::encode).collect();
    let mut good = 0u32;
    for round in 0..1_000_000u32 {
        let mut bytes = whole[round as usize % whole.len()].clone();
        for _ in 0..1 + random.next_u32() % 3 {
            let at = random.next_u32() as usize % bytes.len();
            match random.next_u32() % 3 {
                0 => bytes[at] = random.next_u32() as u8,
                1 => bytes.truncate(at.max(1)),
                _ => bytes.insert(at, random.next_u32() as u8),
            }
        }
        if let Ok(request) = Request::decode(&bytes) {
            good += 1;
            // What was read can be written, and is read as the same again. A NaN equals itself only as text.
            let again = Request::decode(&request.encode()).unwrap();
            assert!(again == request || format!("{again:?}") == format!("{request:?}"), "{request:?}");
        }
    }
    assert!(good > 10_000, "most inputs are so wrong that they test nothing: {good}");
}

proptest! {
    /// The page's end: whatever an engine says, it is an answer or a fault.
    #[test]
    fn nonsense_from_an_engine_is_a_fault(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        let remote = Remote::new(Box::new(Says(bytes)));
        now(remote.told(true, Lang::En));
        now(remote.panels(PanelsWanted::default()));
        now(remote.compare(1, [(700.0, 400.0); 2], Lang::En));
        now(remote.shown(Lang::En));
        now(remote.space_time(0, 1, 1));
    }

    /// An engine asked for anything, even in a bad state, answers.
    #[test]
    fn an_engine_answers_whatever_it_is_asked(bytes in proptest::collection::vec(any::<u8>(), 0..60)) {
        let mut host = host();
        prop_assert!(!host.ask(&bytes).is_empty());
    }
}

#[test]
fn a_script_goes_on_until_a_condition_holds_and_reads_facts() {
    let mut host = host();
    assert!(host.until("n1 leads", 10, Lang::En).is_err(), "no run is open");
    host.open_text("raft/calm", None, Lang::En).unwrap();
    assert_eq!(host.until("any node leads", 10, Lang::En), Ok(None));
    assert_eq!(host.seek(0), Ok(0), "the cursor has stayed");
    let step = host.until("any node leads", 5_000, Lang::En).unwrap().unwrap();
    assert_eq!(host.holds("any node leads", Lang::En), Ok(true));
    assert_eq!(host.until("any node leads", 0, Lang::En), Ok(None));
    assert_eq!(host.until("any node leads", 1, Lang::En), Ok(Some(step + 1)), "from the next step on");
    let refusal = host.holds("n9 leads", Lang::En).unwrap_err();
    assert!(refusal.contains("n9") && refusal.contains("n5"), "{refusal}");
    assert!(host.until("n1 领导", 1, Lang::Zh).unwrap_err().starts_with("条件"));
    let facts: serde_json::Value = serde_json::from_str(&host.facts_json().unwrap()).unwrap();
    let of_nodes = || (1..=5).map(|node| &facts[format!("n{node}")]);
    assert_eq!(of_nodes().filter(|facts| facts["role"] == "leader").count(), 1, "{facts}");
    assert!(of_nodes().all(|facts| facts["up"] == true && facts["term"].is_u64()), "{facts}");
    assert!(facts["c1"]["answered"].is_u64(), "{facts}");
    assert_eq!((&facts["cluster"]["running"], &facts["cluster"]["split"]), (&5.into(), &false.into()));
}

#[test]
fn a_comparison_has_the_picture_that_each_branch_shows_by_itself() {
    let (remote, lang) = (remote(), Lang::En);
    open_in(&remote, "raft/calm");
    let apply = |command| now(remote.apply(command, false, true, lang)).unwrap();
    apply(Command::SeekTo(100));
    apply(Command::SeekTo(30));
    let node = lamplight_protocol::NodeId(1);
    apply(Command::Act(Intervention::Crash { node, unsynced: Unsynced::Kept, unsent: 0 }));
    apply(Command::SeekTo(60));
    let (comparison, [here, there]) = now(remote.compare(0, [(700.0, 400.0); 2], lang)).unwrap().unwrap();
    let mut view = View::new(700.0, 400.0, lang);
    view.composed = true;
    let drawn = |run: &dyn Workbench| svg::inline(&run.frame_for(Layouts::Picture, lang), &view);
    assert_eq!(here.svg, drawn(&*open(&now(remote.link())).ok().unwrap()));

    let mut original = open("raft/calm").ok().unwrap();
    original.seek(200);
    original.seek(original.cursor_at(comparison.at_us));
    assert_eq!(there.svg, drawn(&*original));
    assert_ne!(here.svg, there.svg);
}

#[test]
fn a_line_across_the_stage_makes_a_partition_whose_wall_can_be_hit() {
    let (remote, lang) = (remote(), Lang::En);
    remote.set_viewport(Viewport { size: (1_340.0, 420.0), ..Viewport::default() });
    open_in(&remote, "raft/calm?step=40");
    now(remote.shown(lang)).unwrap();
    assert_eq!(now(remote.split((-5.0, 0.0), (-5.0, 420.0))), None);
    let hits_wall = || {
        (0..134)
            .any(|x| (0..42).any(|y| now(remote.hit((f64::from(10 * x), f64::from(10 * y)))).is_partition))
    };
    assert!(!hits_wall());
    let split = now(remote.split((0.0, 170.0), (1_340.0, 170.0))).unwrap();
    now(remote.apply(split, false, true, lang)).unwrap();
    assert!(!now(remote.shown(lang)).unwrap().stage.cuts.is_empty() && hits_wall());
}

#[test]
fn an_exported_stage_has_the_picture_its_key_and_its_true_size() {
    let remote = remote();
    open_in(&remote, "raft/calm");
    now(remote.apply(Command::SeekTo(100), false, true, Lang::En)).unwrap();
    let Saved { text, size } = now(remote.export(Export::Stage, 1_000_000, Lang::En)).unwrap();
    let (width, height) = size.unwrap();
    assert!(text.contains(&format!(r#"viewBox="0 0 {width} {height}""#)), "{width} by {height}");
    for part in [">committed, by term<", ">leader<", ">on disk<", ">Step 100, at "] {
        assert!(text.contains(part), "{part}");
    }
}

#[test]
fn a_shared_link_restores_every_branch_and_refuses_damaged_ones() {
    use lamplight_scene::scenario::branches::without_branches;
    let apply = |remote: &Remote, command| now(remote.apply(command, false, false, Lang::En)).unwrap();
    let pause = |node| Command::Act(Intervention::Pause { node: lamplight_protocol::NodeId(node) });
    let sender = remote();
    open_in(&sender, "raft/calm");
    assert_eq!(now(sender.shared_link()), now(sender.link()));
    apply(&sender, Command::SeekTo(80));
    for (node, step) in [(0, 60), (1, 40), (2, 20)] {
        apply(&sender, Command::SeekTo(step));
        apply(&sender, pause(node));
    }
    for command in [Command::Rename(1, "崩溃".to_owned()), Command::Delete(2), Command::Switch(1)] {
        apply(&sender, command);
    }
    let link = now(sender.shared_link());
    assert_eq!(without_branches(&link), now(sender.link()));

    let receiver = remote();
    open_in(&receiver, &format!("https://example.org/#{link}."));
    assert_eq!(now(receiver.digest()), now(sender.digest()));
    assert_eq!(now(receiver.branches()), now(sender.branches()));
    for branch in [0, 3] {
        let [sent, received] = [&sender, &receiver].map(|remote| {
            apply(remote, Command::Switch(branch));
            apply(remote, Command::SeekTo(100));
            now(remote.digest())
        });
        assert_eq!(sent, received);
    }

    let cut = Source::Text(link[..link.len() - 9].to_owned());
    assert!(now(receiver.open(cut, None, None, Lang::En)).unwrap_err().can_be_salvaged);
}
