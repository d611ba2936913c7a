//! What the stage shows of faults, and a snapshot of each built-in layout.

use std::rc::Rc;

use lamplight_protocol::NodeId;
use lamplight_scene::draw::svg::{Theme, document};
use lamplight_scene::draw::{self, DisplayList, Item, Shape, StageLayout, View};
use lamplight_scene::model::Fate;
use lamplight_scene::{Lang, Workbench};
use lamplight_sim::{Intervention, Unsynced};

use crate::common::opened;

fn open(scenario: &str, step: u32) -> Box<dyn Workbench> {
    let mut bench = opened(scenario);
    bench.seek(step);
    bench
}

fn view() -> View {
    View::new(600.0, 420.0, Lang::En)
}

fn picture(bench: &dyn Workbench, view: &View) -> DisplayList {
    draw::stage(&bench.frame(view.lang), view)
}

fn item(bench: &dyn Workbench, key: &str) -> Option<Item> {
    picture(bench, &view()).items().find(|item| item.key == key).cloned()
}

fn texts(item: &Item) -> Vec<String> {
    match &item.shape {
        Shape::Text { text, .. } => vec![text.clone()],
        _ => item.children().iter().flat_map(texts).collect(),
    }
}

fn has(item: &Item, class: &str) -> bool {
    item.class == class || item.children().iter().any(|child| has(child, class))
}

#[test]
fn layouts_match_their_snapshots() {
    for (name, scenario, step) in
        [("ring", "raft/figure-8", 25), ("coordinator_above", "two-phase-commit/crash-before-decision", 50)]
    {
        insta::with_settings!({ prepend_module_to_snapshot => false, omit_expression => true }, {
            insta::assert_snapshot!(name, document(&picture(&*open(scenario, step), &view()), Theme::Light));
        });
    }
}

#[test]
fn a_crashed_node_shows_its_durable_state() {
    let node = item(&*open("raft/figure-8", 25), "n5").unwrap();
    assert_eq!(texts(&node), ["n5", "crashed", "term 3", "1", "3"]);
    assert_eq!(node.target.unwrap().label, "n5, crashed, term 3 (on disk); log: 1, 3; n5;crashed;term 3;1;3");

    let mut bench = open("two-phase-commit/crash-before-decision", 50);
    bench
        .act(Intervention::Crash { node: NodeId(2), unsynced: Unsynced::Lost, unsent: 0 }, Lang::En)
        .unwrap();
    let in_doubt = item(&*bench, "n3").unwrap();
    assert_eq!(texts(&in_doubt).last().unwrap(), "prepared t1.1");
    assert!(has(&in_doubt, "lock"));
}

#[test]
fn an_unsynced_write_is_marked_and_does_not_survive_a_power_loss() {
    let mut bench = open("raft/figure-8", 25);
    let running = item(&*bench, "n2").unwrap();
    assert!(has(&running, "unsynced"));
    assert_eq!(texts(&running)[3..], ["1", "2", "4"]);
    bench
        .act(Intervention::Crash { node: NodeId(1), unsynced: Unsynced::Lost, unsent: 0 }, Lang::En)
        .unwrap();
    assert_eq!(texts(&item(&*bench, "n2").unwrap())[3..], ["1", "2"]);
}

#[test]
fn a_crashed_node_shows_no_record_that_only_its_recovery_would_write() {
    for scenario in
        ["two-phase-commit/commit", "two-phase-commit/presumed-commit", "three-phase-commit/commit"]
    {
        for (step, node) in (8..40).flat_map(|step| [(step, NodeId(0)), (step, NodeId(1))]) {
            let mut bench = open(scenario, step);
            let records = |bench: &dyn Workbench| {
                let party = item(bench, &node.to_string()).unwrap();
                party
                    .children()
                    .iter()
                    .find(|part| part.key == "tail")
                    .map_or(0, |tail| tail.children().len())
            };
            let written = bench.stage(Lang::En).parties[node.index()].tail.len();
            bench.act(Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }, Lang::En).unwrap();
            assert!(records(&*bench) <= written, "{scenario}, step {step}, {node}");
        }
    }
}

#[test]
fn pauses_and_locks_are_marked_at_every_size() {
    let mut bench = open("two-phase-commit/crash-before-decision", 50);
    bench.act(Intervention::Pause { node: NodeId(1) }, Lang::En).unwrap();
    for view in [view(), View::new(340.0, 200.0, Lang::Zh)] {
        let list = picture(&*bench, &view);
        let marked =
            |class| list.items().filter(|item| has(item, class)).map(|item| &*item.key).collect::<Vec<_>>();
        assert_eq!((marked("pause"), marked("lock")), (vec!["n2"], vec!["n3"]));
    }
}

#[test]
fn a_violation_is_named_once_it_has_happened() {
    let mut bench = open("raft/figure-8-broken", 400);
    assert_eq!(texts(&item(&*bench, "violation").unwrap()), ["Violated: Leader Completeness"]);
    assert!(has(&item(&*bench, "n5").unwrap(), "alert"));
    bench.seek(10);
    assert_eq!(item(&*bench, "violation"), None);
}

#[test]
fn a_lost_message_stops_halfway() {
    let mut frame = open("raft/figure-8", 25).frame(Lang::En);
    let [flying, lost] = [Fate::Flying, Fate::Lost].map(|fate| {
        let message = &mut Rc::make_mut(&mut frame.stage).messages[0];
        (message.fate, message.sent_us, message.due_us) = (fate, 0, 1_000);
        let list = draw::stage(&frame, &view());
        list.items().flat_map(Item::children).find(|part| part.class == "disc").unwrap().clone()
    });
    let (halfway, end) = (flying.origin(500), lost.origin(u64::MAX));
    assert!((halfway.0 - end.0).hypot(halfway.1 - end.1) < 0.2);
    assert_ne!(halfway, flying.origin(1_000));
}

#[test]
fn an_updated_layout_draws_the_same_as_a_new_one() {
    let mut layout = StageLayout::default();
    for (step, width) in [(25, 600.0), (30, 600.0), (30, 340.0)] {
        let (frame, view) = (open("raft/figure-8", step).frame(Lang::En), View::new(width, 420.0, Lang::En));
        layout.update_for(&frame, &view);
        assert_eq!(layout.draw(&frame, &view), draw::stage(&frame, &view));
    }
}

#[test]
fn positions_of_a_familys_own_are_laid_out_in_full_detail() {
    let mut frame = open("raft/figure-8", 25).frame(Lang::En);
    let tiers = [(0.3, 0.2), (0.7, 0.2), (0.1, 0.8), (0.5, 0.8), (0.9, 0.8)];
    for (party, position) in Rc::make_mut(&mut frame.stage).parties.iter_mut().zip(tiers) {
        (party.x, party.y) = position;
    }
    let list = draw::stage(&frame, &view());
    let nodes = ["n1", "n2", "n3", "n4", "n5"].map(|key| list.items().find(|item| item.key == key).unwrap());
    let [a, b, c, d, e] = nodes.map(|node| node.at.1);
    assert!(a == b && b < c && c == d && d == e);
    assert_eq!(texts(nodes[0]), ["n1", "leader", "term 4", "1", "2", "4"]);
}

#[test]
fn any_viewport_gives_finite_coordinates() {
    let sides = [f64::NAN, -1.0, 0.0, 90.0, 400.0, f64::INFINITY];
    for scenario in ["raft/figure-8", "two-phase-commit/commit", "consistent-hashing/siblings"] {
        let bench = open(scenario, 25);
        for (width, height) in sides.into_iter().flat_map(|width| sides.map(|height| (width, height))) {
            let list = format!("{:?}", picture(&*bench, &View::new(width, height, Lang::En)));
            assert!(!list.contains("NaN") && !list.contains("inf"), "{scenario} at {width}x{height}");
        }
    }
}

#[test]
fn markup_in_a_label_stays_text() {
    let mut frame = open("raft/calm", 25).frame(Lang::En);
    let stage = Rc::make_mut(&mut frame.stage);
    let party = &mut stage.parties[0];
    [party.role, party.description, stage.headline] = ["<b>"; 3].map(String::from);
    let svg = lamplight_scene::svg::inline(&frame, &view());
    assert!(svg.contains("&lt;b&gt;") && !svg.contains("<b>"));
}

#[test]
fn a_picture_lets_its_messages_fly_in_virtual_time() {
    let frame = open("raft/figure-8", 25).frame(Lang::En);
    let message = frame.stage.messages.iter().find(|it| it.fate == Fate::Flying).unwrap();
    let motion = |moves_messages| {
        let mut view = view();
        (view.composed, view.moves_messages) = (true, moves_messages);
        let list = draw::stage(&frame, &view);
        let token = list.items().find(|item| item.key == format!("m{}", message.id.0)).unwrap();
        token.children()[0].motion.as_ref().map(|motion| (motion.from_us, motion.to_us))
    };
    assert_eq!([false, true].map(motion), [None, Some((message.sent_us, message.due_us))]);
}
