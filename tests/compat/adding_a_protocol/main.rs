//! A protocol of one's own, from its rules to a figure: what `docs/ADDING_A_PROTOCOL.md` is about.

mod counter;
mod portray;

use std::sync::Arc;

use counter::{Counter, Options};
use lamplight::lang::Lang;
use lamplight::scenario::Presets;
use lamplight::scene::registry::{Protocol, line};
use lamplight::sim::{Chaos, Recording};
use lamplight::wire::Host;

/// All that others have to know of it.
static PROTOCOLS: &[Protocol] = &[line::<Counter>()];

#[test]
fn it_runs_is_drawn_and_told_and_conditions_know_it() {
    let mut engine = Host::new(PROTOCOLS, || 0.0);
    engine.open_text("counter/calm", None, Lang::En).unwrap();
    let step = engine.until("every node.sum >= 5", 5_000, Lang::En).unwrap();
    assert!(step.is_some(), "what one node counts all come to know");
    let figure = engine.figure_json(Lang::En).unwrap();
    assert!(figure.contains("know of "), "{figure}");
    assert!(engine.stage_svg(Lang::Zh).unwrap().contains("计数"));
}

#[test]
fn it_is_shared_as_a_link_like_any_other() {
    let mut engine = Host::new(PROTOCOLS, || 0.0);
    engine.open_text("counter/calm", Some(7), Lang::En).unwrap();
    engine.seek(300).unwrap();
    engine.act(r#"{ "crash": { "node": 0 } }"#, Lang::En).unwrap();
    let (link, digest) = (engine.link_text().unwrap(), engine.digest_text().unwrap());
    let mut other = Host::new(PROTOCOLS, || 0.0);
    other.open_text(&link, None, Lang::En).unwrap();
    assert_eq!(other.digest_text().unwrap(), digest);
}

/// How many of some runs, with crashes and losses of power, break the invariant.
fn violated(options: &Options) -> usize {
    let run = |seed: u64| {
        let mut setup = (Counter::preset("calm").unwrap().setup)();
        setup.options = options.clone();
        setup.chaos = Some(Chaos { beat_us_mean: 20_000, ..Chaos::default() });
        let mut recording = Recording::new(Arc::new(setup), seed);
        recording.record_until(u64::MAX, 3_000).unwrap();
        recording.violations().count()
    };
    (0..50).filter(|seed| run(*seed) > 0).count()
}

#[test]
fn what_a_client_was_told_to_be_counted_is_counted_for_good() {
    assert_eq!(violated(&Options::default()), 0);
}

#[test]
fn the_invariant_sees_a_node_that_tells_before_it_is_durable() {
    assert!(violated(&Options { tells_before_durable: true, ..Options::default() }) > 0);
}
