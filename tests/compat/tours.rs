//! A released tour's URLs name its stops and its strip's cells by number, so a tour whose places change needs a revision.

use std::fs;

use lamplight::scene::registry::PROTOCOLS;
use lamplight_scene::lang::Lang;
use lamplight_scene::registry::run_script;
use serde::Deserialize;

use crate::structure::families;

/// An entry of `NAME.revisions.json`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Change {
    stop: Vec<usize>,
    whatif: Vec<usize>,
}

#[derive(PartialEq, Debug)]
struct Places {
    cells: usize,
    stops: Vec<String>,
    fingerprints: Vec<String>,
}

fn read(name: &str, extension: &str) -> Option<String> {
    let path = |family| format!("src/families/{family}/tours/{name}.{extension}");
    families().into_iter().find_map(|family| fs::read_to_string(path(family)).ok())
}

fn places_today(name: &str) -> Places {
    let script = read(name, "lamp").unwrap_or_else(|| panic!("the tour {name} is gone"));
    let report = run_script(PROTOCOLS, &script, None, Lang::En);
    let tour = report.tour.unwrap();
    let stops = &tour.guide().stops;
    let fingerprints = report.run.into_iter().chain(report.later_runs).enumerate().map(|(index, mut run)| {
        run.seek(stops.iter().rfind(|stop| stop.run == index).map_or(0, |stop| stop.step));
        run.json().parse::<serde_json::Value>().unwrap()["fingerprint"]["hash"].to_string()
    });
    Places {
        cells: tour.view(0, Lang::En).strip.map_or(0, |strip| strip.cells.len()),
        stops: stops.iter().map(|stop| format!("{}:{}", stop.run, stop.step)).collect(),
        fingerprints: fingerprints.collect(),
    }
}

#[test]
fn a_tour_keeps_the_places_of_each_release_or_maps_each_to_a_new_one() {
    let tables = [include_str!("stored/09c41c5b/tours.tsv"), include_str!("stored/e7be67d1/tours.tsv")];
    assert_eq!(tables.map(|table| table.lines().count()), [53, 59]);
    for line in tables.into_iter().flat_map(str::lines) {
        let [name, revision, cells, stops, ref fingerprints @ ..] = line.split('\t').collect::<Vec<_>>()[..]
        else {
            panic!("{line}")
        };
        let words = |text: &str| text.split(' ').map(str::to_owned).collect();
        let today = places_today(name);
        // The table of 0.5.0 has the fingerprints of the tours that it left unchanged.
        let fingerprints = fingerprints.first().map_or_else(|| today.fingerprints.clone(), |all| words(all));
        let released = Places { cells: cells.parse().unwrap(), stops: words(stops), fingerprints };
        let changes: Vec<Change> =
            read(name, "revisions.json").map(|text| serde_json::from_str(&text).unwrap()).unwrap_or_default();
        let changes = &changes[revision.parse::<usize>().unwrap() - 1..];
        let Some(last) = changes.last() else {
            assert_eq!(today, released, "{name} needs a new revision: see docs/reference/SAVED_RUNS.md");
            continue;
        };
        assert_eq!(
            (changes[0].stop.len(), changes[0].whatif.len()),
            (released.stops.len(), released.cells),
            "{name}"
        );
        assert!(last.stop.iter().all(|stop| (1..=today.stops.len()).contains(stop)), "{name}");
        assert!(last.whatif.iter().all(|cell| *cell <= today.cells), "{name}");
    }
}
