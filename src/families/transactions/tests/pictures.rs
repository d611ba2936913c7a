//! The picture states what a scenario is about, and a shard's box opens to show its Raft group.

use lamplight_protocol::NodeId;
use lamplight_scene::draw::{self, DisplayList, Item, Shape, View};
use lamplight_scene::registry::line;
use lamplight_scene::{Action, Lang, Selection, Workbench};
use lamplight_sim::{Address, Unsynced};
use lamplight_testkit::pictures::defects;
use lamplight_testkit::{open, picture_when};
use lamplight_transactions::Transactions;

const STEPS_MAX: u32 = 2_000;
const SHARD_1B: Selection = Selection::Party(Address::Node(NodeId(6)));

fn scenario(name: &str) -> Box<dyn Workbench> {
    open::<Transactions>(&format!("transactions/{name}"))
}

fn drawn(bench: &dyn Workbench, selection: Option<Selection>) -> DisplayList {
    let mut view = View::new(1_340.0, 430.0, Lang::En);
    (view.composed, view.selection) = (true, selection);
    draw::stage(&bench.frame(Lang::En), &view)
}

fn text(list: &DisplayList) -> String {
    fn of(item: &Item) -> String {
        match &item.shape {
            Shape::Text { text, .. } => format!("{text}\n"),
            _ => item.children().iter().map(of).collect(),
        }
    }
    list.items().map(of).collect()
}

/// Advances to the next step whose picture has all these texts. A line break joins texts that are drawn in a row.
#[track_caller]
fn advance_to(bench: &mut dyn Workbench, facts: &[&str]) {
    for step in bench.cursor()..STEPS_MAX {
        bench.seek(step);
        let picture = format!("{:?}", bench.frame(Lang::En).annotations.picture);
        let words = text(&drawn(bench, None));
        if facts.iter().all(|fact| picture.contains(fact) || words.contains(fact)) {
            return;
        }
    }
    panic!("no picture states {facts:?}");
}

#[track_caller]
fn assert_tells(name: &str, moments: &[&[&str]]) {
    let mut bench = scenario(name);
    moments.iter().for_each(|facts| advance_to(&mut *bench, facts));
}

#[test]
fn a_transfer_locks_both_keys_and_commits_its_primary_first() {
    assert_tells(
        "transfer",
        &[
            &["alice\n100→70\nbob\n100→130", "primary\nT1: 70", "see alice\nT1: 130", "T1 is undecided"],
            &["70 @2", "see alice\nT1: 130", "T1 is committed, but"],
            &["70 @2", "130 @2", "no key is locked"],
        ],
    );
}

#[test]
fn a_reader_finishes_the_locks_of_a_crashed_gateway() {
    assert_tells(
        "crash-after-commit",
        &[
            &["bob is still locked", "gateway 1\ncrashed"],
            &["130 @2", "On T1's behalf, gateway 2 committed bob"],
        ],
    );
    assert_tells(
        "crash-before-commit",
        &[
            &["No gateway runs T1", "blocked by T1", "its locks remain"],
            &["primary · expired\nT1: 70", "see alice · expired\nT1: 130", "a reader may abort it"],
            &["alice\n100 @0\nT1 ×", "bob\n100 @0\nT1 ×", "lock on bob was rolled back"],
        ],
    );
}

#[test]
fn a_commit_that_the_followers_have_logged_is_not_called_undecided() {
    assert_tells("leader-crash", &[&["no leader · shard 1a down", "is in the Raft log of shard 1"]]);
}

#[test]
fn a_row_marks_the_records_that_it_leaves_out() {
    let script = include_str!("../lessons/audit.lamp");
    assert!(!picture_of(script, "cluster.alice = 70").contains("alice…"));
    let mut bench = scenario("bank");
    bench.seek(1_500);
    let mut view = View::new(335.0, 480.0, Lang::En);
    view.composed = true;
    let words = text(&draw::stage(&bench.frame(Lang::En), &view));
    assert!(["alice…", "carol…", "63 @20"].iter().all(|word| words.contains(word)), "{words}");
}

#[test]
fn refusals_and_write_skew_are_named() {
    assert_tells(
        "late-prewrite",
        &[&["T1 ×", "so gateway 2 rolled it back"], &["refused T1's late prewrite"]],
    );
    assert_tells(
        "write-skew",
        &[&["Write skew by T1 and T2", "alice\n100→-50", "bob\n100→-50", "alice + bob = -100"]],
    );
}

fn picture_of(script: &str, condition: &str) -> String {
    picture_when(&[line::<Transactions>()], script, condition)
}

#[test]
fn a_read_that_misses_a_committed_lock_is_a_violation_at_once() {
    let script = include_str!("../lessons/audit-ignores-locks.lamp");
    for condition in ["violated", "c2.result = \"40 130\""] {
        let picture = picture_of(script, condition);
        assert!(
            picture.contains("T6 read bob = 130, but its snapshot has bob = 160 (commit timestamp 5)."),
            "{picture}"
        );
        assert!(picture.contains("T4: 160") && picture.contains("see alice"), "{picture}");
    }
}

#[test]
fn a_commit_that_a_read_has_missed_is_a_violation_at_the_primary() {
    let script = "scenario transactions/transfer
        break ignore_locks
        set script = []
        at 400ms: c1 transfer alice bob 30
        wait until gateway 1.phase = prewritten
        delay next Commit to shard 1a by 80ms
        at 480ms: c2 read bob
        expect c1.result = committed";
    let read = picture_of(script, "c2.result = 100");
    assert!(read.contains("T1 is undecided"), "{read}");
    let committed = picture_of(script, "cluster.alice = 70");
    assert!(committed.contains("T3 read bob = 100, but its snapshot has bob = 130"), "{committed}");
    assert!(committed.contains("T1: 130") && committed.contains("see alice"), "{committed}");
}

#[test]
fn a_verdict_gives_way_to_what_happens_next() {
    let cases = [
        (
            include_str!("../lessons/conflict.lamp"),
            "gateway 2 aborted",
            "c2.result = declined",
            "was refused",
        ),
        (
            include_str!("../lessons/collect.lamp"),
            "gateway 2 aborted",
            "c2.result = \"70 130\"",
            "was refused",
        ),
    ];
    for (script, during, after, verdict) in cases {
        assert!(picture_of(script, during).contains(verdict), "{script}");
        assert!(!picture_of(script, after).contains(verdict), "{script}");
    }
    let late = picture_of(include_str!("../lessons/late-no-record.lamp"), "cluster.locked has alice");
    assert!(late.contains("T1 was rolled back, yet its late prewrite locked alice."), "{late}");
    let grown = picture_of(include_str!("../lessons/grow.lamp"), "cluster.carol = 130 and cluster.epoch = 2");
    assert!(grown.contains("PD moved dave to shard 3."), "{grown}");
}

#[test]
fn a_key_moves_with_its_lock() {
    assert_tells(
        "move",
        &[
            &["T1: 70\nfrozen", "alice\narriving"],
            &["old copy", "primary\nT1: 70", "T1's lock on alice is now in shard 2"],
            &["alice\n→ shard 2", "70 @2", "no key is locked"],
        ],
    );
}

#[test]
fn a_folded_shard_shows_an_election_and_keeps_its_rows() {
    let mut bench = scenario("transfer");
    advance_to(&mut *bench, &["70 @2"]);
    // Only the leader has applied the commit so far.
    let crash = Action::Crash { node: NodeId(5), unsynced: Unsynced::Lost, unsent: 0 };
    bench.act(crash, Lang::En).unwrap();
    advance_to(&mut *bench, &["no leader · shard 1a down"]);
    let first = bench.cursor();
    advance_to(&mut *bench, &["shard 1a down · leader: shard 1"]);
    for step in first..=bench.cursor() {
        bench.seek(step);
        assert!(text(&drawn(&*bench, None)).contains("70 @2"), "step {step}");
    }
}

#[test]
fn selecting_a_replica_opens_its_shard() {
    let mut bench = scenario("transfer");
    advance_to(&mut *bench, &["prewriting"]);
    let first = bench.cursor();
    let append = (first..STEPS_MAX).find_map(|step| {
        bench.seek(step);
        let stage = bench.stage(Lang::En);
        let mut messages = stage.messages.iter();
        messages.find(|it| Selection::Party(it.to) == SHARD_1B && it.kind == "AppendEntries").map(|it| it.id)
    });
    let targets = |list: &DisplayList| -> Vec<Selection> {
        list.items().filter_map(|item| Some(item.target.as_ref()?.selection)).collect()
    };
    let folded = drawn(&*bench, None);
    assert!(!text(&folded).contains("AppendEntries") && !text(&folded).contains("follower"));
    let leader = Selection::Party(Address::Node(NodeId(5)));
    assert!(targets(&folded).contains(&leader) && !targets(&folded).contains(&SHARD_1B));
    for selection in [leader, SHARD_1B, Selection::Message(append.unwrap())] {
        let open = drawn(&*bench, Some(selection));
        assert!(targets(&open).contains(&leader) && targets(&open).contains(&SHARD_1B));
        let words = text(&open);
        assert!(
            ["shard 1c", "leader, term 1", "follower", "AppendEntries", "alice"]
                .iter()
                .all(|word| words.contains(word)),
            "{words}"
        );
        assert!(!words.contains("shard 2a"), "{words}");
    }
}

/// The conformance suite selects nothing.
#[test]
fn open_groups_are_legible() {
    let mut bench = scenario("leader-crash");
    for fact in ["no leader · shard 1a down", "shard 1a down · leader"] {
        advance_to(&mut *bench, &[fact]);
        for (lang, width, node) in [Lang::En, Lang::Zh]
            .into_iter()
            .flat_map(|lang| [335.0, 680.0, 900.0, 1_340.0].map(|width| (lang, width)))
            .flat_map(|(lang, width)| [2, 5].map(|node| (lang, width, NodeId(node))))
        {
            let mut view = View::new(width, 440.0, lang);
            (view.composed, view.selection) = (true, Some(Selection::Party(Address::Node(node))));
            let list = draw::stage(&bench.frame(lang), &view);
            assert_eq!(defects(&list), Vec::<String>::new(), "{node} at {width} px");
            assert!(width < 1_000.0 || list.height <= 441.0, "{node} needs {} px", list.height);
        }
    }
}

#[test]
fn playback_tells_requests_instead_of_their_replication() {
    let captions = lamplight_testkit::playback::captions::<lamplight_transactions::Transactions>(
        "transactions/crash-before-commit",
    );
    assert!(captions.contains("sends T1's prewrite") && !captions.contains("Followers"), "{captions}");
    assert!(captions.contains("rolled back at alice"), "{captions}");
}

#[test]
fn a_lesson_hides_only_the_keys_and_gateways_that_are_unused() {
    let bare = |bench: &dyn Workbench| {
        let mut view = View::new(790.0, 520.0, Lang::En);
        view.composed = true;
        text(&draw::stage(&bench.frame_with(&Default::default(), Lang::En), &view))
    };
    let mut bench = scenario("write-conflict");
    advance_to(&mut *bench, &["3 replicas", "100 @0"]);
    let before = bare(&*bench);
    assert!(before.contains("alice") && !before.contains("dave") && !before.contains("gateway 2"));
    advance_to(&mut *bench, &["T2: 180"]);
    let after = bare(&*bench);
    assert!(after.contains("dave") && after.contains("gateway 2") && !after.contains("carol"));
}
