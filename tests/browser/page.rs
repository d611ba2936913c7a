//! Component tests of the workbench, for every protocol. The DOM is compared with a second run that has no page.

use std::collections::BTreeSet;

use lamplight_protocol::NodeId;
use lamplight_scene::draw::{self, Frame, View};
use lamplight_scene::registry::open_among;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Lang, Workbench};
use lamplight_sim::{Intervention, Unsynced};
use lamplight_wire::at_once;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::mounted::{Mounted, send};
use crate::subject::Subject;
use crate::subjects;

/// Every first scenario runs longer than this, and has started all its nodes by then.
const START: u32 = 20;

async fn mount(subject: &'static Subject) -> (Mounted, Box<dyn Workbench>) {
    let scenario = subject.first_scenario();
    let page = Mounted::at(subject.registry(), &scenario, START).await;
    let mut reference = open_among(subject.registry(), &scenario, None).ok().unwrap();
    expect_step(&page, &mut *reference, START).await;
    (page, reference)
}

/// Waits until slider, headline, narration and every party on the stage show this step of the reference run.
async fn expect_step(page: &Mounted, reference: &mut dyn Workbench, step: u32) {
    assert_eq!(reference.seek(step), step);
    let slider = format!("[role=slider][aria-valuenow='{step}']");
    page.until(&slider, || page.all(&slider).len() == 1).await;
    let stage = reference.stage(Lang::En);
    let sentence = reference.sentence(step, Lang::En).map(|sentence| sentence.text);
    for text in sentence.iter().chain([&stage.headline]) {
        page.until(text, || page.text().contains(text)).await;
    }
    let frame = reference.frame_for(Layouts::PictureUnlessLarge, Lang::En);
    page.until("the reference's parties", || {
        let shown = page.all(".party").into_iter().filter_map(|party| party.get_attribute("aria-label"));
        let expected = parties(page, &frame);
        !expected.is_empty() && Vec::from_iter(shown) == expected
    })
    .await;
}

/// The names of the parties in a frame, at the size of the page's stage. A picture may fold a group, or leave out a spare node.
fn parties(page: &Mounted, frame: &Frame) -> Vec<String> {
    let (width, height) = at_once(page.run.shown(Lang::En)).flatten().unwrap().viewport.size;
    let mut view = View::new(width, height, Lang::En);
    (view.composed, view.is_panel) = (true, true);
    let list = draw::stage(frame, &view);
    let parties = list.items().filter(|item| item.class.split(' ').any(|class| class == "party"));
    parties.map(|party| party.target.clone().unwrap().label).collect()
}

#[wasm_bindgen_test]
async fn mounting_draws_each_party_once_under_one_heading() {
    for subject in subjects() {
        let (page, _) = mount(subject).await;
        let keys = Vec::from_iter(page.all(".party").iter().map(|party| party.get_attribute("data-key")));
        assert_eq!(BTreeSet::from_iter(&keys).len(), keys.len(), "{}", subject.protocol.name);
        assert_eq!(page.all("h1").len(), 1);
    }
}

#[wasm_bindgen_test]
async fn the_buttons_step_forward_and_back() {
    for subject in subjects() {
        let (page, mut reference) = mount(subject).await;
        for (button, step) in
            [("One step forward", START + 1), ("One step back", START), ("One step back", START - 1)]
        {
            page.click(button).await;
            expect_step(&page, &mut *reference, step).await;
        }
    }
}

#[wasm_bindgen_test]
async fn the_keyboard_seeks() {
    for subject in subjects() {
        let (page, mut reference) = mount(subject).await;
        let state = page.run.state();
        let halfway = reference.cursor_at(state.recorded_us / 2);
        for (key, step) in [("Home", 0), ("End", state.recorded), ("5", halfway)] {
            page.press(key);
            expect_step(&page, &mut *reference, step).await;
        }
    }
}

#[wasm_bindgen_test]
async fn a_crash_is_drawn_recorded_and_undone_by_stepping_back() {
    for subject in subjects() {
        let (page, mut reference) = mount(subject).await;
        // Another node may be folded into a group.
        let node = NodeId(0);
        send(&page.all(".party[data-key=n1]")[0], "focusin", "");
        page.until("n1 selected", || page.all("[data-key=n1][aria-selected=true]").len() == 1).await;
        let (tooltip, roles) = (page.click("Crash").await, reference.naming());
        assert!(
            tooltip.contains(&format!("Crash {};", roles.get(node, Lang::En).unwrap_or("n1"))),
            "{tooltip}"
        );
        reference.act(Intervention::Crash { node, unsynced: Unsynced::Torn, unsent: 0 }, Lang::En).unwrap();
        expect_step(&page, &mut *reference, START + 1).await;
        assert_eq!(page.all(".party.is-down").len(), 1, "{}", subject.protocol.name);
        assert_eq!(page.run.link().await, reference.link(), "{}", subject.protocol.name);

        page.click("One step back").await;
        expect_step(&page, &mut *reference, START).await;
        assert_eq!(page.all(".party.is-down").len(), 0, "{}", subject.protocol.name);
    }
}
