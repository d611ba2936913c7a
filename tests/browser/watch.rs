//! Component tests of Watch: its caption, menus and transport.

use lamplight_scene::Lang;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlElement, HtmlInputElement};

use crate::mounted::{Mounted, Playback, send};

const REPEATS: &str = "only repeats itself";

async fn watch(run: &str, playback: Playback) -> Mounted {
    let (protocol, _) = run.split_once('/').unwrap();
    let subject = crate::subjects().find(|subject| subject.protocol.name == protocol).unwrap();
    Mounted::watching(subject.registry(), run, playback).await
}

impl Mounted {
    fn caption(&self) -> String {
        self.all(".caption p")[0].text_content().unwrap()
    }

    async fn until_caption_has(&self, text: &str) {
        self.until(text, || self.caption().contains(text)).await;
    }

    /// Presses Next, and returns by how many steps it has moved.
    async fn next(&self) -> u32 {
        let before = (self.run.state().cursor, self.caption());
        self.click("Next event").await;
        let has_moved = || (self.run.state().cursor, self.caption()) != before;
        self.until("another beat", || !self.run.is_moving() && has_moved()).await;
        let cursor = self.run.state().cursor;
        self.find(&format!(".tape[aria-valuenow='{cursor}']")).await;
        cursor - before.0
    }

    async fn find(&self, selector: &str) -> Element {
        self.until(selector, || !self.all(selector).is_empty()).await;
        self.all(selector).remove(0)
    }

    async fn open_menu(&self, node: &str) {
        send(&self.find(&format!(".stage [data-key={node}]")).await, "keydown", "Enter");
        self.find("[role=menu]").await;
    }

    /// Replaces a number. The form's submit button is disabled until the form is drawn with the new one.
    async fn fill(&self, selector: &str, text: &str) {
        let field: HtmlInputElement = self.find(selector).await.unchecked_into();
        field.set_value("");
        send(&field, "input", "");
        self.find("[type=submit]:disabled").await;
        field.set_value(text);
        send(&field, "input", "");
    }

    async fn choose(&self, node: &str, item: &str) {
        self.open_menu(node).await;
        let is_item = |it: &Element| it.text_content().as_deref() == Some(item);
        self.all("[role=menuitem]")
            .into_iter()
            .find(is_item)
            .unwrap()
            .unchecked_into::<HtmlElement>()
            .click();
        self.until("no menu", || self.all("[role=menu]").is_empty()).await;
    }

    /// Leaves a protocol unable to make progress.
    async fn block(&self, crashes: &[&str]) {
        for node in crashes {
            self.choose(node, "Crash").await;
        }
        if crashes.is_empty() {
            self.click("Partition").await;
            self.click("Apply partition").await;
            self.until("a partition", || self.all("dialog").is_empty()).await;
        }
    }
}

const BLOCKED_RUNS: [(&str, &[&str]); 3] = [
    ("two-phase-commit/commit?step=17", &["n1"]),
    ("raft/calm?step=66", &["n1", "n2", "n3"]),
    ("paxos/calm?step=12", &[]),
];

#[wasm_bindgen_test]
async fn next_says_when_a_run_only_repeats_itself_and_never_runs_away() {
    for (run, crashes) in BLOCKED_RUNS {
        let page = watch(run, Playback::Still).await;
        page.block(crashes).await;
        for _ in 0..14 {
            assert!(page.next().await < 100, "{run}");
        }
        page.until_caption_has(REPEATS).await;
    }
}

#[wasm_bindgen_test]
async fn play_pauses_when_a_run_only_repeats_itself() {
    let (run, crashes) = BLOCKED_RUNS[0];
    let page = watch(run, Playback::Fast).await;
    page.block(crashes).await;
    page.until_caption_has("are blocked, because").await;
    page.click("Play").await;
    page.until_caption_has(REPEATS).await;
    page.until("a pause", || !page.run.is_moving()).await;
    let paused_at = page.run.state().cursor;
    assert!(paused_at < 100);

    page.click("Play").await;
    page.until("further steps", || page.run.state().cursor > paused_at + 100).await;
}

#[wasm_bindgen_test]
async fn a_crash_is_told_and_can_be_undone_while_a_response_is_in_flight() {
    let page = watch("raft/calm?step=70", Playback::Slow).await;
    page.choose("n1", "Crash").await;
    page.until_caption_has("n1 crashes").await;
    page.find(".party.is-down").await;
    page.click("Undo").await;
    page.until("n1 again", || page.all(".party.is-down").is_empty()).await;
    assert_eq!(page.run.state().cursor, 70);
}

#[wasm_bindgen_test]
async fn a_crashed_node_is_not_said_to_respond() {
    let page = watch("raft/calm?step=70", Playback::Still).await;
    for node in ["n1", "n2"] {
        page.choose(node, "Crash").await;
        page.click("Step through the messages").await;
        page.until("the crash", || page.caption() == format!("{node} crashes.")).await;
    }
    page.next().await;
    page.until_caption_has("Earlier, n1 sent").await;
}

#[wasm_bindgen_test]
async fn the_menu_of_a_spare_node_adds_it() {
    for (run, node, item) in [
        ("raft/add-server?step=40", "n4", "Add as a voter"),
        ("consistent-hashing/join?step=12", "n5", "Join the ring"),
    ] {
        let page = watch(run, Playback::Still).await;
        page.open_menu(node).await;
        // A client picks its own node, so a node's menu must not offer to send a command.
        assert!(!page.all("[role=menu]")[0].text_content().unwrap().contains("Send a command"), "{run}");
        page.click(item).await;
        page.until("Undo", || !page.all(".undo").is_empty()).await;
        page.open_menu(node).await;
        assert!(!page.text().contains(item), "{run}");
    }
}

#[wasm_bindgen_test]
async fn a_smaller_cluster_leaves_out_the_actions_that_it_cannot_have() {
    let page = watch("consistent-hashing/ring", Playback::Still).await;
    page.click("More").await;
    page.click("Cluster setup …").await;
    page.fill("#setting-nodes", "3").await;
    page.click("Start the run").await;
    page.until("the least size", || page.text().contains("This scenario needs at least 4 nodes")).await;
    page.fill("#setting-nodes", "4").await;
    page.click("Start the run").await;
    page.until("the notice", || page.text().contains("leaves out one action of the scenario")).await;
    assert_eq!(page.run.facts().nodes, 4);
    assert_eq!(page.run.introduction(Lang::Zh).await.1.len(), 1);
}

#[wasm_bindgen_test]
async fn the_buttons_that_go_back_are_disabled_at_the_start() {
    let page = watch("paxos/calm?step=12", Playback::Still).await;
    let disabled =
        || Vec::from_iter(page.all("[aria-disabled]").iter().filter_map(|it| it.get_attribute("aria-label")));
    page.until("Last step disabled", || disabled() == ["Last step"]).await;
    page.click("First step").await;
    page.until("Back disabled", || disabled() == ["First step", "Previous milestone", "Previous event"])
        .await;
}
