//! Component tests of the workbench, for every protocol. The DOM is compared with a second run that has no page.

use lamplight::protocol::NodeId;
use lamplight::scenario::Presets;
use lamplight::scene::{Lang, Workbench, open};
use lamplight::sim::{Intervention, Unsynced};
use wasm_bindgen_test::wasm_bindgen_test;

use crate::mounted::Mounted;

/// Every first scenario runs longer than this, and has started all its nodes by then.
const START: u32 = 20;

fn first_scenarios() -> Vec<String> {
    fn first<P: Presets>() -> String {
        format!("{}/{}", P::NAME, P::presets()[0].name)
    }
    crate::families::each_protocol!(first).to_vec()
}

async fn mount(scenario: &str) -> (Mounted, Box<dyn Workbench>) {
    let (page, mut reference) = (Mounted::at(scenario, START).await, open(scenario).ok().unwrap());
    expect_step(&page, &mut *reference, START).await;
    (page, reference)
}

/// Waits until slider, headline, narration and every node on the stage show this step of the reference run.
async fn expect_step(page: &Mounted, reference: &mut dyn Workbench, step: u32) {
    assert_eq!(reference.seek(step), step);
    let slider = format!("[role=slider][aria-valuenow='{step}']");
    page.until(&slider, || page.all(&slider).len() == 1).await;
    let stage = reference.stage(Lang::En);
    let sentence = reference.sentence(step, Lang::En).map(|sentence| sentence.text);
    for text in sentence.iter().chain([&stage.headline]) {
        page.until(text, || page.text().contains(text)).await;
    }
    for party in &stage.parties {
        let labels = || page.all(".party").into_iter().filter_map(|drawn| drawn.get_attribute("aria-label"));
        page.until(&party.description, || labels().any(|label| label.starts_with(&party.description))).await;
    }
}

#[wasm_bindgen_test]
async fn mounting_draws_each_party_once_under_one_heading() {
    for scenario in first_scenarios() {
        let (page, reference) = mount(&scenario).await;
        assert_eq!(page.all(".party").len(), reference.stage(Lang::En).parties.len(), "{scenario}");
        assert_eq!(page.all("h1").len(), 1);
    }
}

#[wasm_bindgen_test]
async fn the_buttons_step_forward_and_back() {
    for scenario in first_scenarios() {
        let (page, mut reference) = mount(&scenario).await;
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
    for scenario in first_scenarios() {
        let (page, mut reference) = mount(&scenario).await;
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
    for scenario in first_scenarios() {
        let (page, mut reference) = mount(&scenario).await;
        let tooltip = page.click("Crash").await;
        let roles = reference.role_names();
        let name = |node| roles.get(node, Lang::En).map_or_else(|| NodeId::to_string(&node), str::to_owned);
        let is_named = |node: &NodeId| tooltip.contains(&format!("Crash {};", name(*node)));
        let node = (0..reference.nodes()).map(NodeId).find(is_named).unwrap();
        reference.act(Intervention::Crash { node, unsynced: Unsynced::Torn, unsent: 0 }, Lang::En).unwrap();
        expect_step(&page, &mut *reference, START + 1).await;
        assert_eq!(page.all(".party.is-down").len(), 1, "{scenario}");
        assert_eq!(page.run.link().await, reference.link(), "{scenario}");

        page.click("One step back").await;
        expect_step(&page, &mut *reference, START).await;
        assert_eq!(page.all(".party.is-down").len(), 0, "{scenario}");
    }
}
