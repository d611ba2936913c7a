//! The controls that a challenge allows. `src/web/lesson/controls.js` applies the same rule in the browser.

use serde::Deserialize;
use serde_json::Value;

#[derive(Deserialize)]
pub(super) struct Controls {
    /// By their names in scenario files.
    interventions: Vec<String>,
    sliders: Vec<Slider>,
}

#[derive(Deserialize)]
struct Slider {
    verb: String,
    nodes: Vec<u64>,
    min: u64,
    max: u64,
}

impl Controls {
    /// The step of the first intervention in a scenario file that is not allowed.
    pub(super) fn first_forbidden(&self, file: &str) -> Option<u64> {
        let file: Value = file.parse().ok()?;
        let mut applied =
            file.get("interventions")?.as_array()?.iter().filter(|it| it.get("skipped").is_none());
        Some(applied.find(|it| !self.allows(&it["act"]))?["step"].as_u64()? + 1)
    }

    fn allows(&self, act: &Value) -> bool {
        let Some(request) = act.get("operation") else {
            return self.interventions.iter().any(|name| act == name || act.get(name).is_some());
        };
        self.sliders.iter().any(|Slider { verb, nodes, min, max }| {
            nodes.iter().any(|node| request["node"] == *node)
                && request
                    .get("operation")
                    .and_then(|it| it.get(verb)?.as_u64())
                    .is_some_and(|value| (*min..=*max).contains(&value))
        })
    }
}
