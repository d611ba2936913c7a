//! Each step checker fires when a step is doctored, and stays silent otherwise.

use std::sync::Arc;

use lamplight_cache::Cache;
use lamplight_cache::protocol::{Lookup, Message, Mode, Reason, Record, Row, Timer};
use lamplight_check::Checkable;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{Effect, EffectBody, Input};
use lamplight_scene::scenario::Presets;
use lamplight_sim::{Cluster, Happening, Scratch, Step, Watcher};
use lamplight_testkit::step_checkers::{Doctor, Doctored};

fn findings(scenario: &str, doctor: Doctor<Cache>) -> Vec<String> {
    let preset = Cache::presets().into_iter().find(|preset| preset.name == scenario).unwrap();
    let (mut cluster, mut scratch) =
        (Cluster::new(Arc::new((preset.setup)()), preset.seed), Scratch::default());
    let mut watcher = Doctored::new(&cluster, doctor);
    while cluster.steps() < 3_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    watcher.findings
}

#[track_caller]
fn assert_found(scenario: &str, expected: &str, doctor: Doctor<Cache>) {
    assert_eq!(findings(scenario, |_| true), [""; 0]);
    let found = findings(scenario, doctor);
    assert!(found.iter().any(|finding| finding.contains(expected)), "{found:#?}");
}

fn is_timer(effect: &Effect<Cache>, matches: fn(Timer) -> bool) -> bool {
    matches!(effect.body, EffectBody::SetTimer { timer, .. } if matches(timer))
}

#[test]
fn a_writer_must_delete_the_entry() {
    assert_found("write-then-delete", "n2 does not send “Delete k", |it| {
        !matches!(it.why, Reason::Invalidates(..))
    });
}

#[test]
fn a_fill_must_have_the_configured_ttl() {
    assert_found("calm", "a TTL of 5000001 µs", |effect| {
        if let EffectBody::Send { message: Message::Set(.., ttl_us), .. } = &mut effect.body {
            *ttl_us += 1;
        }
        true
    });
}

#[test]
fn two_timeouts_must_eject_a_cache_node() {
    assert_found("ring", "failed twice in a row", |it| {
        !is_timer(it, |timer| matches!(timer, Timer::Rejoin(_)))
    });
}

#[test]
fn a_cache_node_must_evict_and_expire() {
    assert_found("skewed-keys", "report Evicts (k", |it| !matches!(it.why, Reason::Evicts(_)));
    assert_found("ttl", "an entry will expire", |it| !is_timer(it, |timer| timer == Timer::Expiry));
}

#[test]
fn a_dirty_row_must_have_a_flush_ahead() {
    assert_found("write-behind", "it has a dirty row", |it| !is_timer(it, |timer| timer == Timer::Flush));
}

#[test]
fn the_database_must_log_a_write_and_invalidate_it() {
    assert_found("commit-log", "it executes that write", |it| {
        !matches!(it.body, EffectBody::Append { record: Record::Commit(..) })
    });
    assert_found("commit-log", "n4 does not send “Invalidate", |it| !matches!(it.why, Reason::SendsLog(_)));
}

#[test]
fn only_durable_rows_are_revealed() {
    assert_found("calm", "is durable", |effect| {
        if let EffectBody::Send { message: Message::Row(_, _, row, _), .. } = &mut effect.body {
            row.version += 1;
        }
        true
    });
}

#[test]
fn a_revealed_row_has_its_durable_value() {
    assert_found("calm", "a value that is not on its disk", |effect| {
        if let EffectBody::Send { message: Message::Row(_, _, row, _), .. } = &mut effect.body {
            row.value ^= 1;
        }
        true
    });
}

#[test]
fn the_statistics_must_agree_with_a_recount() {
    // The missing timer silences the application server's checker, whose finding would otherwise come first.
    assert_found("calm", "the monitor has", |it| {
        !matches!(it.why, Reason::AwaitsArrival | Reason::BeginsRead(..))
    });
}

/// `check` stops at the step that breaks a rule, so its runs no longer show that the monitor notices the consequence.
#[test]
fn the_monitor_finds_the_consequences_of_broken_rules() {
    for (scenario, rule) in [("stale-set-leases", "ignore_lease_token"), ("ttl", "hit_renews_ttl")] {
        let preset = Cache::presets().into_iter().find(|preset| preset.name == scenario).unwrap();
        let mut setup = (preset.setup)();
        setup.options.break_rules = serde_json::from_value(serde_json::json!({ rule: true })).unwrap();
        setup.options.rate = if scenario == "ttl" { 20 } else { 0 };
        let found = lamplight_testkit::step_checkers::findings(setup, preset.seed, 3_000);
        assert!(found.has_violation && found.checkers.is_some(), "{rule}: {found:?}");
    }
}

#[test]
fn a_restart_before_the_first_boot_pauses_the_checker() {
    lamplight_testkit::step_checkers::expect_undecided::<Cache>(
        "protocol cache\nat step 0: restart n1\nwait until step 2",
    );
}

#[test]
fn a_hit_needs_a_recent_fill() {
    let mut setup = lamplight_testkit::step_checkers::preset::<Cache>("ttl");
    (setup.options.break_rules.hit_renews_ttl, setup.options.rate) = (true, 20);
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    let mut watcher = Doctored::new(&cluster, |_| true);
    while cluster.steps() < 3_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    assert!(watcher.findings.iter().any(|it| it.contains("within the TTL")), "{:?}", watcher.findings);
}

/// The findings under a steady load of reads and writes, if the checkers see the row of each hit changed.
fn findings_with_hits(mode: Mode, change: fn(&mut Row)) -> String {
    let mut setup = lamplight_testkit::step_checkers::preset::<Cache>("calm");
    (setup.options.mode, setup.options.rate, setup.options.write_percent) = (mode, 20, 20);
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    let mut watcher = Doctored::new(&cluster, |effect: &mut Effect<Cache>| {
        if let EffectBody::Send { message, .. } = &mut effect.body
            && let Message::Lookup(_, _, Lookup::Hit(row)) | Message::Row(_, _, row, true) = message
        {
            change(row);
        }
        true
    });
    while cluster.steps() < 3_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    watcher.findings.join("\n")
}

#[test]
fn a_hit_returns_the_row_of_a_fill() {
    for mode in [Mode::CacheAside, Mode::WriteThrough] {
        assert_eq!(findings_with_hits(mode, |_| {}), "");
        assert!(findings_with_hits(mode, |row| row.value ^= 1).contains("no valid fill"), "{mode:?}");
        assert!(findings_with_hits(mode, |row| row.version += 1).contains("no valid fill"), "{mode:?}");
    }
}

#[test]
fn a_new_fill_does_not_excuse_a_hit_on_a_deleted_row() {
    let found = findings_with_hits(Mode::CacheAside, |row| *row = Row::default().updated(0));
    assert!(found.contains("no valid fill"), "{found}");
}

/// Tells the checker of hits that every set has a TTL of 1 µs, which is far below the configured one.
struct ShortTtl(Box<dyn StepChecker<Cache>>, Vec<String>);

impl Watcher<Cache> for ShortTtl {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Cache>, step: &Step<'_, Cache>) {
        let mut happening = step.happening.clone();
        if let Happening::Input { input: Some(Input::Message { message, .. }), .. } = &mut happening
            && let Message::Set(.., ttl_us) = message
        {
            *ttl_us = 1;
        }
        self.1.extend(self.0.step(cluster, &Step { happening: &happening, ..*step }));
    }
}

#[test]
fn a_row_expires_after_the_ttl_of_its_own_set() {
    let setup = lamplight_testkit::step_checkers::preset::<Cache>("calm");
    let checker = Cache::step_checkers(&setup).into_iter().find(|it| it.rule().name == "cache/hits");
    let mut watcher = ShortTtl(checker.unwrap(), Vec::new());
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    while cluster.steps() < 3_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    assert!(watcher.1.iter().any(|it| it.contains("within the TTL")), "{:?}", watcher.1);
}

#[test]
fn an_invalidation_is_kept_until_it_is_acknowledged() {
    assert_found("commit-log", "has not acknowledged", |it| !matches!(it.why, Reason::AppliesLog(_)));
}
