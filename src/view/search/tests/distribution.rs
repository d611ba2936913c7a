//! Distributions over seeds, and the chart of the lesson on Figure 16.

use lamplight_raft::Server;
use lamplight_search::Analyzer;
use lamplight_search::distribution::{Distribution, Report, Side};
use lamplight_testkit::generated::assert_current;
use serde_json::{Value, json};

/// The time to replace the leader in `raft/figure-16`, with these fields of the request changed.
fn failover(changes: &Value) -> String {
    let mut request = json!({
        "source": "raft/figure-16",
        "from": "any node is down",
        "until": "any node leads",
        "sides": [{ "changes": {} }],
        "seeds": 20,
    });
    request.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    request.to_string()
}

fn measure(changes: &Value, slice: u32) -> Report {
    let mut distribution = Distribution::start::<Server>(&failover(changes)).unwrap();
    while !distribution.advance(slice).done {}
    distribution.report()
}

fn quantile_us(side: &Side, percent: usize) -> Option<u64> {
    side.quantiles.iter().find(|quantile| quantile.percent == percent).unwrap().time_us
}

#[test]
fn figure_16_randomness_ends_split_votes_and_then_costs_time() {
    let side = |ms: u64| json!({ "label": format!("150–{ms} ms"), "changes": { "options.election_timeout_us_max": ms * 1_000 } });
    let [english, chinese] = ["en", "zh"].map(|lang| {
        measure(&json!({ "lang": lang, "seeds": 1_000, "sides": ([151, 155, 200, 300].map(side)) }), u32::MAX)
    });
    assert_current("../../families/raft/lessons/figure-16.en.svg", &english.svg);
    assert_current("../../families/raft/lessons/figure-16.zh.svg", &chinese.svg);
    // The lesson states these figures.
    let [one, five, fifty, wide] = &english.sides[..] else { panic!("four sides") };
    let ms = |side, percent| quantile_us(side, percent).unwrap() / 1_000;
    assert!(
        english
            .sides
            .iter()
            .all(|side| side.not_started == 0 && quantile_us(side, 0).is_none_or(|us| us > 150_000))
    );
    assert_eq!(one.censored, 1_000);
    assert!((1..100).contains(&five.censored) && (2_550..2_650).contains(&ms(five, 50)), "{five:?}");
    assert_eq!((fifty.censored, wide.censored), (0, 0));
    assert!((185..195).contains(&ms(fifty, 50)) && (215..225).contains(&ms(wide, 50)), "{fifty:?} {wide:?}");
    assert!(ms(wide, 90) < ms(fifty, 90) && ms(fifty, 100) < ms(five, 50), "{fifty:?} {wide:?}");
}

#[test]
fn slices_do_not_change_the_result_and_a_quantile_replays_from_its_seed() {
    let report = measure(&json!({}), 1);
    assert_eq!(report, measure(&json!({}), u32::MAX));
    let median = &report.sides[0].quantiles[2];
    let mut run = lamplight_testkit::open::<Server>(&format!("raft/figure-16?seed={}", median.seed.unwrap()));
    let elected = format!("any node leads and time = {}us", 650_000 + median.time_us.unwrap());
    let [first, at_that_time] = ["any node leads and time > 650ms", &elected].map(|text| {
        let condition = run.condition(text).unwrap();
        run.until(&condition, 0, 10_000)
    });
    assert!(first.is_some() && first == at_that_time);
}

#[test]
fn censored_runs_keep_their_rank() {
    let full = measure(&json!({}), u32::MAX);
    let median_us = quantile_us(&full.sides[0], 50);
    let limited = measure(&json!({ "limit_us": median_us }), u32::MAX);
    let side = &limited.sides[0];
    assert_eq!(
        (side.observed, side.censored, quantile_us(side, 50), quantile_us(side, 75)),
        (10, 10, median_us, None)
    );
    assert!(side.quantiles[3].text.starts_with('≥') && limited.svg.contains("10 censored"));
    assert_eq!(limited.csv.matches(",censored,").count(), 10);

    let unstarted = measure(&json!({ "from": "violated", "seeds": 1 }), u32::MAX);
    assert_eq!((unstarted.sides[0].not_started, quantile_us(&unstarted.sides[0], 50)), (1, None));
}

#[test]
fn labels_stay_text() {
    let report = measure(&json!({ "seeds": 1, "sides": [{ "label": "=<b>\"x\"", "changes": {} }] }), 1);
    assert!(report.svg.contains(">=&lt;b&gt;&quot;x&quot;</text>") && !report.svg.contains("<b>"));
    assert!(report.csv.contains("\n\"'=<b>\"\"x\"\"\",1,"), "{}", report.csv);
}

#[test]
fn the_form_offers_a_valid_request_and_invalid_ones_are_refused() {
    let mut analyzer = Analyzer::<Server>::default();
    let form: Value =
        serde_json::from_str(&analyzer.distribution_form(r#"{"source": "raft/figure-16"}"#).unwrap())
            .unwrap();
    let settings = form["settings"].as_array().unwrap().iter();
    let changes: Value =
        settings.map(|setting| (setting["path"].as_str().unwrap(), setting["value"].clone())).collect();
    assert_eq!(changes["options.election_timeout_us_max"], 155_000);
    let offered = json!({ "from": form["from"], "until": form["until"], "sides": [{ "changes": changes }] });
    assert_eq!(
        measure(&offered, u32::MAX).sides[0].quantiles,
        measure(&json!({}), u32::MAX).sides[0].quantiles
    );

    let with = |changes: Value| json!({ "sides": [{ "changes": changes }] });
    for (changes, cause) in [
        (json!({ "seeds": 0 }), "number of seeds"),
        (json!({ "sides": [] }), "1 to 4"),
        (json!({ "until": "n9 leads" }), "n9"),
        (with(json!({ "options.election_timeout_us_max": "100ms" })), "election_timeout_us_min"),
        (with(json!({ "options.speed": 1 })), "speed"),
        (with(json!({ "nodes.count": 1 })), "is not a setting"),
        (with(json!({ "nodes": -1 })), "whole number"),
    ] {
        let error = analyzer.start_distribution(&failover(&changes)).unwrap_err();
        assert!(error.contains(cause), "{error}");
    }
    assert!(analyzer.advance_distribution(1).is_err());
}
