//! The ring's stage: its controls, and the numbers that it shows.

use lamplight_hashing::PROTOCOLS;
use lamplight_hashing::protocol::{Algorithm, Node, Roster, Settings};
use lamplight_protocol::NodeId;
use lamplight_scene::commentary::Press;
use lamplight_scene::control::{Adjustment, Value};
use lamplight_scene::facts::FactValue;
use lamplight_scene::picture::key_ring::{Bars, KeyRing};
use lamplight_scene::picture::{Block, Part};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player, registry};
use lamplight_sim::random::Stream;

fn open() -> Player {
    let script = "scenario consistent-hashing/fruit\nwait 30ms";
    let mut player = Player::new(registry::run_script(PROTOCOLS, script, None, Lang::En).run.unwrap());
    player.set_beats(Some(Lang::En));
    player
}

fn adjust(player: &mut Player, setting: &str, value: Value, is_final: bool) -> Result<(), String> {
    player.adjust(Adjustment { setting: setting.to_owned(), value, is_final }, Lang::En).map(drop)
}

#[derive(Default)]
struct Shown {
    ring: KeyRing,
    panels: Vec<Bars>,
    headline: String,
}

fn shown(player: &Player) -> Shown {
    fn collect(block: &Block, shown: &mut Shown) {
        match &block.part {
            Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => {
                blocks.iter().for_each(|block| collect(block, shown));
            }
            Part::KeyRing(ring) => shown.ring = (**ring).clone(),
            Part::Bars(bars) => shown.panels.push(bars.clone()),
            _ => {}
        }
    }
    let picture = player.frame(Layouts::Picture, Lang::En).annotations.picture.unwrap();
    let mut shown = Shown { headline: picture.headline.clone().unwrap().label.text, ..Shown::default() };
    collect(&picture.root, &mut shown);
    shown
}

fn counts(bars: &Bars) -> Vec<u32> {
    bars.bars.iter().map(|bar| bar.kept + bar.moved).collect()
}

/// How many keys each node of the store has.
fn stored(player: &Player) -> Vec<u32> {
    let facts = player.bench().facts().into_iter().flat_map(|(_, facts)| facts);
    let number = |value| if let FactValue::Number(count) = value { count as u32 } else { 0 };
    facts.filter(|fact| fact.key == "keys").map(|fact| number(fact.value)).collect()
}

fn operate(player: &mut Player, node: u16, operation: &str) {
    let bench = player.bench_mut();
    bench
        .act(Action::Operation { node: NodeId(node), operation: operation.to_owned() }, Lang::En)
        .ok()
        .unwrap();
    bench.record(bench.now_us() + 3_000_000, u32::MAX).unwrap();
    bench.seek(bench.recorded());
}

/// Each key's replicas by the library that `lamplight hash` uses.
fn replicas(
    algorithm: Algorithm,
    virtual_nodes: Option<u32>,
    members: &[u16],
    keys: &[String],
    count: usize,
) -> Vec<Vec<NodeId>> {
    let mut placement = algorithm.build(&Settings { virtual_nodes, ..Settings::default() }).unwrap();
    let nodes = members.iter().map(|node| Node::new(*node, NodeId(*node).to_string()));
    placement.set_roster(Roster::new(nodes).unwrap()).unwrap();
    keys.iter().map(|key| placement.preference_list(key.as_bytes(), count)).collect()
}

fn loads(lists: &[Vec<NodeId>]) -> Vec<u32> {
    (0..5).map(|node| lists.iter().filter(|list| list.contains(&NodeId(node))).count() as u32).collect()
}

#[test]
fn a_join_moves_a_quarter_of_the_keys_and_modulo_three_quarters() {
    let mut player = open();
    operate(&mut player, 4, "join");
    assert_eq!(shown(&player).headline, "The ring moved 6 of 24 keys. Mod N would move 18.");
    adjust(&mut player, "keys", Value::Number(1_000), true).unwrap();
    operate(&mut player, 4, "leave");
    assert_eq!(shown(&player).headline, "The ring moved 315 of 1000 keys. Mod N would move 769.");
}

#[test]
fn every_number_matches_the_store_and_the_placement_after_random_changes() {
    for seed in 0..3 {
        let (mut player, stream) = (open(), &mut Stream::new(seed, 89));
        let (mut members, mut virtual_nodes, mut copies) = (vec![0, 1, 2], 1, 1);
        let mut keys = Vec::from_iter(shown(&player).ring.keys.into_iter().map(|key| key.name));
        for round in 0..10 {
            let (before, node) = (members.clone(), stream.between(0, 4) as u16);
            match stream.between(0, 5) {
                0 | 1 => {
                    virtual_nodes = stream.between(1, 200) as u32;
                    adjust(&mut player, "virtual-nodes", Value::Number(virtual_nodes), false).unwrap();
                    let preview = counts(&shown(&player).panels[0]);
                    adjust(&mut player, "virtual-nodes", Value::Number(virtual_nodes), true).unwrap();
                    assert_eq!(preview, stored(&player), "the preview is what the store then holds");
                }
                2 if round > 5 => {
                    keys = (0..1_000).map(|number| format!("user:{number}")).collect();
                    adjust(&mut player, "keys", Value::Number(1_000), true).unwrap();
                }
                2 if members.len() >= 3 => {
                    copies = 4 - copies;
                    adjust(&mut player, "replicas", Value::Number(copies as u32), true).unwrap();
                }
                _ if members.contains(&node) && members.len() > copies => {
                    members.retain(|other| *other != node);
                    operate(&mut player, node, "leave");
                }
                _ if !members.contains(&node) => {
                    members.push(node);
                    members.sort_unstable();
                    operate(&mut player, node, "join");
                }
                _ => continue,
            }
            let panels = shown(&player).panels;
            assert_eq!(counts(&panels[0]), stored(&player), "seed {seed}, round {round}");
            for (panel, algorithm, count) in
                [(&panels[0], Algorithm::Ring, Some(virtual_nodes)), (&panels[1], Algorithm::Modulo, None)]
            {
                let [old, new] = [&before, &members].map(|it| replicas(algorithm, count, it, &keys, copies));
                assert_eq!(counts(panel), loads(&new), "seed {seed}, round {round}");
                let moved: usize = old
                    .iter()
                    .zip(&new)
                    .map(|(old, new)| new.iter().filter(|it| !old.contains(it)).count())
                    .sum();
                let mean = f64::from(loads(&new).iter().sum::<u32>()) / members.len() as f64;
                let ratio = f64::from(loads(&new).into_iter().max().unwrap()) / mean;
                let expected = if before == members { ratio } else { moved as f64 };
                let figure: f64 = panel.figure.text.trim_end_matches('×').parse().unwrap();
                assert!(
                    (figure - expected).abs() < 0.0051,
                    "seed {seed}, round {round}: {figure} is not {expected}"
                );
            }
        }
    }
}

#[test]
fn a_typed_key_is_found_without_a_step() {
    let mut player = open();
    let cursor = player.bench().cursor();
    adjust(&mut player, "key", Value::Text("melon".to_owned()), false).unwrap();
    let Shown { ring, headline, .. } = shown(&player);
    assert_eq!((headline.as_str(), player.bench().cursor()), ("“melon” belongs to n3.", cursor));
    assert_eq!(ring.notes[0].0.text, "hash 50aa6c41… → 113°");
    assert_eq!(ring.key_box.unwrap().argument.unwrap().before, "get ");
}

#[test]
fn pasted_keys_replace_the_stored_ones_up_to_a_limit() {
    let mut player = open();
    adjust(&mut player, "key", Value::Text("a, <b>\nc a".to_owned()), true).unwrap();
    let mut names = Vec::from_iter(shown(&player).ring.keys.into_iter().map(|key| key.name));
    names.sort();
    assert_eq!(names, ["<b>", "a", "c"]);
    let many = Vec::from_iter((0..201).map(|number| number.to_string())).join(" ");
    let refusal = adjust(&mut player, "key", Value::Text(many), true).unwrap_err();
    assert!(refusal.starts_with("These are 201 keys, and the limit is 200."), "{refusal}");
    assert_eq!(stored(&player).iter().sum::<u32>(), 3);
}

#[test]
fn pasted_server_names_are_hashed_and_shown_up_to_a_limit() {
    let mut player = open();
    let use_as_servers = |player: &mut Player, names: &str| {
        adjust(player, "key", Value::Text(names.to_owned()), false).unwrap();
        assert!(shown(player).ring.button.is_some());
        adjust(player, "servers", Value::Number(0), true)
    };
    let names = ["db-1.example", "db-2.example", "db-3.example", "db-4.example"];
    use_as_servers(&mut player, &names.join(", ")).unwrap();
    let mut placement =
        Algorithm::Ring.build(&Settings { virtual_nodes: Some(1), ..Settings::default() }).unwrap();
    placement
        .set_roster(Roster::new((0..).zip(names).map(|(id, name)| Node::new(id, name))).unwrap())
        .unwrap();
    let Shown { ring, panels, headline } = shown(&player);
    let lists = Vec::from_iter(ring.keys.iter().map(|key| placement.preference_list(key.name.as_bytes(), 1)));
    let expected = [loads(&lists), vec![0]].concat();
    assert_eq!((ring.keys.len(), stored(&player), counts(&panels[0])), (24, expected.clone(), expected));
    assert!(headline.starts_with("db-"), "{headline}");
    let many = Vec::from_iter((0..21).map(|number| format!("s{number}"))).join(" ");
    let refusal = use_as_servers(&mut player, &many).unwrap_err();
    assert!(refusal.starts_with("These are 21 servers, and the limit is 20."), "{refusal}");
    assert!(use_as_servers(&mut player, "n2 n1").unwrap_err().contains("another server's address"));
}

#[test]
fn a_new_run_keeps_the_readers_value_of_a_generated_key() {
    let mut player = open();
    adjust(&mut player, "keys", Value::Number(1_000), true).unwrap();
    let send = |player: &mut Player, command: &str| {
        let (bench, client) = (player.bench_mut(), lamplight_protocol::ClientId(0));
        bench.act(Action::Command { client, command: command.to_owned() }, Lang::En).ok().unwrap();
        bench.record(bench.now_us() + 100_000, u32::MAX).unwrap();
        bench.seek(bench.recorded());
    };
    send(&mut player, "update user:7 mine");
    adjust(&mut player, "virtual-nodes", Value::Number(50), true).unwrap();
    send(&mut player, "get user:7");
    assert_eq!(shown(&player).ring.notes[1].0.text, "get user:7 → mine");
    assert_eq!(stored(&player).iter().sum::<u32>(), 1_000);
}

#[test]
fn undo_shows_the_old_run_without_the_sliders_preview() {
    let mut player = open();
    let before = shown(&player).headline;
    for is_final in [false, true] {
        adjust(&mut player, "virtual-nodes", Value::Number(200), is_final).unwrap();
    }
    assert_ne!(shown(&player).headline, before);
    player.press(Press::Undo, Lang::En).unwrap();
    assert_eq!(shown(&player).headline, before);
}

#[test]
fn a_refused_value_leaves_no_preview() {
    let mut player = open();
    let before = shown(&player).panels;
    adjust(&mut player, "virtual-nodes", Value::Number(2_000), false).unwrap();
    adjust(&mut player, "virtual-nodes", Value::Number(2_000), true).unwrap_err();
    assert_eq!(shown(&player).panels, before);
}

#[test]
fn a_crashed_server_stays_down_in_a_new_run_and_keeps_its_keys() {
    let mut player = open();
    let crash = Action::Crash { node: NodeId(1), unsynced: lamplight_sim::Unsynced::Torn, unsent: 0 };
    player.bench_mut().act(crash, Lang::En).ok().unwrap();
    assert_eq!(shown(&player).headline, "Every copy is down for 16 of the 24 keys.");
    adjust(&mut player, "replicas", Value::Number(3), true).unwrap();
    let Shown { panels, headline, .. } = shown(&player);
    assert_eq!(headline, "n2 is down, but its keys have live copies.");
    assert_eq!(counts(&panels[0]), [24, 24, 24, 0, 0]);
}

#[test]
fn the_old_replicas_keep_their_copies_until_a_join_is_complete() {
    let mut player =
        Player::new(registry::open_among(PROTOCOLS, "consistent-hashing/join", None).ok().unwrap());
    let mut counts_when = |condition: &str| {
        let bench = player.bench_mut();
        let condition = bench.condition(condition).unwrap();
        let step = bench.until(&condition, 1, 20_000).unwrap();
        bench.seek(step);
        counts(&shown(&player).panels[0])
    };
    let (early, late) = (counts_when("n5.keys >= 1"), counts_when("n5.keys >= 60"));
    assert!(late[4] > early[4], "{early:?} {late:?}");
    assert_eq!(early[..4], late[..4]);
}

#[test]
fn playback_does_not_call_a_transfer_in_chunks_a_repetition() {
    let script = "scenario consistent-hashing/ring\nclients 0\nset options.virtual_nodes = 1\n\
        set options.initial_members = 3\nwait until n5 joins\ncrash n1\ncrash n3";
    let mut player = Player::new(registry::run_script(PROTOCOLS, script, None, Lang::En).run.unwrap());
    player.set_beats(Some(Lang::En));
    player.apply(Command::PlayPause, Lang::En).ok().unwrap();
    lamplight_testkit::tours::play_out(&mut player);
    assert!(!player.is_moving(), "the join is blocked, so playback must pause");
    let has_all_keys = player.bench().condition("n5.keys = 36").unwrap();
    let cursor = player.bench().cursor();
    assert!(player.bench_mut().holds_at(&has_all_keys, cursor));
}
