//! Every stored run keeps its steps, its clients' results and its final facts (`stored/README.md`).

use std::collections::BTreeMap;
use std::fs;

use lamplight::scene::open;
use lamplight::scene::registry::PROTOCOLS;
use lamplight_scenario::format::with_first_format;
use lamplight_scene::Workbench;
use lamplight_scene::lang::Lang;
use lamplight_scene::registry::run_script;
use lamplight_sim::Address;
use serde::Deserialize;
use serde_json::{Value, json};

use super::stored::{opened, rows};

/// A line of `pins.jsonl`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Pin {
    name: String,
    steps: u32,
    fingerprint: Value,
    notices: usize,
    met: Option<Vec<u32>>,
    stops: Option<Vec<u32>>,
    facts: BTreeMap<String, Value>,
    results: BTreeMap<String, Vec<Value>>,
}

macro_rules! ensure_eq {
    ($what:expr, $found:expr, $pinned:expr) => {
        if $found != $pinned {
            return Err(format!("{}: {:?} instead of {:?}", $what, $found, $pinned));
        }
    };
}

impl Pin {
    fn check_script(&self, script: &str) -> Result<(), String> {
        // The changelog's step for a script that is to keep its steps. It may add a first line.
        let upgraded = with_first_format(script);
        let added = u32::from(upgraded.lines().count() > script.lines().count());
        let report = run_script(PROTOCOLS, &upgraded, None, Lang::En);
        ensure_eq!("error", report.error.as_ref().map(|error| &error.text), None::<&String>);
        let is_met = |line: &&u32| report.expectations.iter().any(|it| it.line == **line + added && it.holds);
        ensure_eq!("unmet line", self.met.iter().flatten().find(|line| !is_met(line)), None::<&u32>);
        ensure_eq!(
            "stops",
            Some(Vec::from_iter(report.guide.stops.iter().map(|stop| stop.step))),
            self.stops
        );
        let run = report.run.unwrap();
        ensure_eq!("last step", run.cursor(), self.steps);
        self.check(open(&run.link()).map_err(|error| error.cause.to_string())?)
    }

    fn check(&self, mut run: Box<dyn Workbench>) -> Result<(), String> {
        ensure_eq!("notices", run.notices(Lang::En).len(), self.notices);
        ensure_eq!("steps", run.seek(self.steps), self.steps);
        ensure_eq!("fingerprint", run.json().parse::<Value>().unwrap()["fingerprint"], self.fingerprint);
        for (name, pinned) in &self.facts {
            ensure_eq!(name, &values_of(run.as_ref(), name), pinned);
        }
        ensure_eq!("results", results(run.as_mut(), self.steps), self.results);
        Ok(())
    }
}

/// A fact such as `node.term`, for each party that it is about.
fn values_of(run: &dyn Workbench, name: &str) -> Value {
    let (kind, key) = name.split_once('.').unwrap();
    let is_meant = |party: &Address| party.node().is_some() == (kind == "node");
    let parties = match kind {
        "cluster" => vec![run.cluster_facts()],
        _ => run.facts().into_iter().filter(|(party, _)| is_meant(party)).map(|(_, facts)| facts).collect(),
    };
    parties
        .iter()
        .map(|facts| json!(facts.iter().find(|fact| fact.key == key).map(|fact| &fact.value)))
        .collect()
}

/// The results that each client has received by this step, in order.
fn results(run: &mut dyn Workbench, last: u32) -> BTreeMap<String, Vec<Value>> {
    let mut results: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    let mut cursor = 0;
    for count in 1.. {
        let condition = run.condition(&format!("answers >= {count}")).unwrap();
        let Some(step) = run.until(&condition, cursor, last - cursor) else { break };
        cursor = run.seek(step);
        for (party, facts) in run.facts().into_iter().filter(|(party, _)| party.node().is_none()) {
            let fact = |key| json!(facts.iter().find(|fact| fact.key == key).unwrap().value);
            let known = results.get(&party.to_string()).map_or(0, Vec::len);
            if fact("answered") != known {
                results.entry(party.to_string()).or_default().push(fact("result"));
            }
        }
    }
    results
}

/// Checks the pins of a release, and returns the number of links, files and scripts that it has opened.
fn check(release: &str) -> usize {
    let read = |path: &str| fs::read_to_string(format!("tests/compat/stored/{release}/{path}"));
    let links = rows(release);
    let mut differences = Vec::new();
    let mut count = 0;
    for line in read("pins.jsonl").unwrap().lines() {
        let pin: Pin = serde_json::from_str(line).unwrap();
        let name = &pin.name;
        let difference = match links.iter().find(|row| row.name == *name) {
            Some(row) => pin.check(opened(name, &row.link)).err(),
            // `stored.test.mjs` opens these, because a lab's program needs a JavaScript engine.
            None if name.starts_with("labs/") || name.starts_with("tapes/") => continue,
            None if pin.stops.is_some() => pin.check_script(&read(name).unwrap()).err(),
            None if name.ends_with(".lamp") => {
                pin.check(opened(name, &with_first_format(&read(name).unwrap()))).err()
            }
            None => pin.check(opened(name, &read(name).unwrap())).err(),
        };
        count += 1;
        let row = format!("{release}\t{name}\t");
        match (difference, include_str!("stored/corrected.tsv").lines().any(|line| line.starts_with(&row))) {
            (Some(difference), false) => differences.push(format!("{name}: {difference}")),
            (None, true) => differences.push(format!("{name} is listed as corrected, but has not changed")),
            _ => {}
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    count
}

macro_rules! releases {
    ($($test:ident: $release:literal => $count:expr,)*) => {$(
        #[test]
        fn $test() {
            assert_eq!(check($release), $count);
        }
    )*};
}

releases! {
    runs_of_5588e95_keep_their_pins: "5588e95" => 74 + 26,
    runs_of_d06d5f3_keep_their_pins: "d06d5f3" => 85 + 22,
    the_first_links_of_version_3_keep_their_pins: "link-3" => 28,
    runs_of_ebd6c69_keep_their_pins: "ebd6c69" => 202 + 35 + 35 + 7,
    runs_of_f286690f_keep_their_pins: "f286690f" => 36 + 11 + 3,
    runs_of_a3181632_keep_their_pins: "a3181632" => 117 + 8 + 49,
    runs_of_09c41c5b_keep_their_pins: "09c41c5b" => 77 + 4 + 65,
    runs_of_e7be67d1_keep_their_pins: "e7be67d1" => 324 + 55,
}
