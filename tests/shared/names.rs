//! A script's names: where they can be typed, and where they are shown.

use lamplight_protocol::NodeId;
use lamplight_scene::draw::{Item, Shape, View, stage};
use lamplight_scene::export::mermaid;
use lamplight_scene::names::named_tables;
use lamplight_scene::story::StoryRequest;
use lamplight_scene::{Action, Lang, Selection, Workbench};
use lamplight_sim::Address;

use crate::common::{error_text, passed};

fn raft(names: &[&str], lines: &str) -> Box<dyn Workbench> {
    let header = (1..).zip(names).map(|(node, name)| format!("name n{node} {name}\n")).collect::<String>();
    passed(&format!("protocol raft\nformat 2\nnodes {}\n{header}{lines}", names.len()))
}

/// Every text of a stage, and the names on its nodes.
fn drawn_texts(run: &dyn Workbench, width: f64, composed: bool) -> (Vec<String>, Vec<String>) {
    fn texts(item: &Item) -> Vec<String> {
        match &item.shape {
            Shape::Text { text, .. } => vec![text.clone()],
            _ => item.children().iter().flat_map(texts).collect(),
        }
    }
    let mut view = View::new(width, 440.0, Lang::En);
    view.composed = composed;
    let list = stage(&run.frame(Lang::En), &view);
    let is_node = |item: &&Item| {
        item.target.as_ref().is_some_and(|it| matches!(it.selection, Selection::Party(Address::Node(_))))
    };
    let names = list.items().filter(is_node).flat_map(Item::children).filter(|item| item.class == "name");
    (list.items().flat_map(texts).collect(), names.flat_map(texts).collect())
}

#[test]
fn host_names_are_whole_or_unique_at_every_width() {
    for names in [
        ["us-east1-a", "us-east1-b", "us-west1-a", "us-west1-b", "europe-west1-a"].as_slice(),
        &["rabbit@node1", "rabbit@node2", "rabbit@node3"],
        &["10.0.0.1", "10.0.0.2", "10.0.0.3"],
        &["etcd-0.etcd.default", "etcd-1.etcd.default", "etcd-2.etcd.default"],
    ] {
        for protocol in ["raft", "paxos", "multi-paxos", "two-phase-commit", "consistent-hashing"] {
            let header: String =
                (1..).zip(names).map(|(node, name)| format!("name n{node} \"{name}\"\n")).collect();
            let run = passed(&format!("protocol {protocol}\nnodes {}\n{header}wait 400ms", names.len()));
            let unnamed = passed(&format!("protocol {protocol}\nnodes {}\nwait 400ms", names.len()));
            let annotations = run.frame(Lang::En).annotations;
            let nodes = || (0..names.len() as u16).map(NodeId);
            let owners = |text: &str| -> Vec<NodeId> {
                let named =
                    annotations.names.iter().filter(|(_, name)| name.forms().any(|form| form == text));
                named.filter_map(|(address, _)| address.node()).collect()
            };
            for (width, composed) in [(340.0, true), (688.0, true), (1_340.0, true), (420.0, false)] {
                let (texts, on_nodes) = drawn_texts(&*run, width, composed);
                let place = format!("{protocol} at {width} px: {texts:?}");
                assert!(on_nodes.iter().all(|name| owners(name).len() == 1), "{place}");
                // The ring has a name beside a disc that is too small for it.
                let named = nodes().filter(|node| texts.iter().any(|text| owners(text) == [*node])).count();
                // A small stage may have one card for several machines.
                let cards = drawn_texts(&*unnamed, width, composed).1.len();
                assert!(cards >= 3 && named >= cards, "{place}");
            }
        }
    }
}

#[test]
fn an_author_chooses_the_short_form() {
    let run = raft(&[r#""a very long name for a server" "alpha""#, "\"b\"", "\"c\""], "wait 1ms");
    assert!(drawn_texts(&*run, 340.0, true).1.contains(&"alpha".to_owned()));
    assert!(error_text("protocol raft\nname n1 \"east\" \"n2\"").contains("already has a meaning"));
    assert!(error_text(&format!("protocol raft\nname n1 \"{}\"", "x".repeat(65))).contains("65 characters"));
}

#[test]
fn a_name_works_wherever_an_address_does() {
    let lines = |[a, b, c, d]: [&str; 4]| {
        format!(
            "set options.voters = [{a}, {b}, {c}]\nfire election timer of {a}\nwait until {a} leads\n\
             wait until {a}.commit_index = 1\n{a} learner {d}\nexpect {d} is a learner\n{a} promote {d}\nexpect {a}.voters has {d}"
        )
    };
    for names in
        [["10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4"], ["rabbit@a", "rabbit@b", "etcd-0.etcd", "infra4"]]
    {
        let quoted = names.map(|name| format!("\"{name}\""));
        let quoted = quoted.each_ref().map(String::as_str);
        let (mut named, plain) =
            (raft(&quoted, &lines(names)), raft(&quoted, &lines(["n1", "n2", "n3", "n4"])));
        assert_eq!(named.link(), plain.link());
        let operation = format!("transfer {}", names[1]);
        assert_eq!(named.act(Action::Operation { node: NodeId(0), operation }, Lang::En), Ok(()));
    }
    let transfer = |from| {
        passed(&format!(
            "protocol two-phase-commit\nname n2 \"leaf 1\"\nc1 transfer 1 from alice@{from} to bob@n3"
        ))
    };
    assert_eq!(transfer("leaf 1").link(), transfer("n2").link());
}

#[test]
fn a_reader_sees_the_names_and_a_program_sees_addresses() {
    let lines = "name c1 \"app\"\nfire election timer of east\nwhen east leads: app put k n2\nexpect app was answered";
    let mut run = raft(&["\"east\"", "\"west\"", "\"north\""], lines);
    let (end, lang) = (run.cursor(), Lang::En);
    let sentences = Vec::from_iter(run.sentences(1, end, lang).into_iter().map(|it| it.text)).join("\n");
    assert!(sentences.contains("app sends a request to east: put k n2."), "{sentences}");
    assert!(!sentences.contains("n1") && !sentences.contains("East"), "{sentences}");
    assert_eq!(named_tables(run.tables(0, lang), &run.naming(), lang)[0].rows[0].name, "east");
    assert!(run.inspect(Selection::Party(NodeId(1).into()), lang).unwrap().title.starts_with("west · n2"));
    assert!(mermaid::write(&*run, 1, end, lang).contains("participant c1 as app"));
    let story = run.story(StoryRequest { step: Some(end), shows_all: false }, lang).unwrap();
    assert!(story.lanes.iter().any(|lane| lane.name == "east"), "{:?}", story.lanes);
    assert!(run.find("east", (1, end), true, lang).is_some());

    assert_eq!(run.stage(lang).parties[0].name, "n1");
    run.trace(&mut |line| {
        assert!(!line.contains("east"), "{line}");
        true
    });
}
