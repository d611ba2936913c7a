//! Regression tests for sentences that were wrong.

use lamplight::scene::open;
use lamplight_scene::Lang;

/// The moments at which headlines and sentences were false once.
#[test]
fn what_was_false_once_is_true() {
    let all = |name: &str, steps: u32| {
        let mut bench = open(name).map_err(|error| error.cause).unwrap();
        bench.seek(steps);
        let sentences = bench.sentences(1, bench.cursor(), Lang::En);
        sentences.into_iter().map(|sentence| sentence.text).collect::<Vec<_>>()
    };
    let says = |name: &str, steps: u32, text: &str| {
        let sentences = all(name, steps);
        assert!(sentences.iter().any(|sentence| sentence.contains(text)), "{name} does not say {text:?}");
    };
    says("raft/figure-8-broken", 400, "The entry is from term 2, not the current term 4");
    says("raft/stale-read-broken", 1_500, "without confirming its leadership");
    says("raft/lossy", 1_200, "is the leader and ignores");
    says("two-phase-commit/crash-after-decision", 400, "resumes any unfinished transactions");
    says(
        "consistent-hashing/broken-handover",
        400,
        "n5 joins the ring with 0 keys on disk and now serves its ranges",
    );
    says("paxos/forgotten", 300, "n3 promised or accepted ballot 1.n2, but now holds no promise");
    says("raft/slow-disk", 400, "An fsync on n2 now takes 35.0 ms to 45.0 ms");
    says("raft/figure-7", 400, "n2's clock runs 50 % slow");
    let mut bench = open("two-phase-commit/commit").map_err(|error| error.cause).unwrap();
    bench.seek(1);
    assert_eq!(bench.stage(Lang::En).headline, "The coordinator is starting, so no transaction can start.");
    assert_eq!(bench.stage(Lang::Zh).headline, "协调者正在启动，无法开始新事务。");
}
