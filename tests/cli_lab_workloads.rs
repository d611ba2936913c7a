//! The verdicts and statistics of `lamplight lab` for each workload, with `tests/programs/workloads.py`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::LazyLock;

use serde_json::{Value, json};

/// The interpreter itself: a version manager's wrapper takes longer than these runs.
static PYTHON: LazyLock<String> = LazyLock::new(|| {
    let output = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output();
    String::from_utf8(output.expect("the tests need python3").stdout).unwrap()
});

struct Lab(PathBuf);

impl Lab {
    fn new(name: &str) -> Lab {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("workloads").join(name);
        drop(fs::remove_dir_all(&folder));
        fs::create_dir_all(&folder).unwrap();
        let lab = Lab(folder);
        fs::write(lab.0.join("lamplight.py"), lab.lamplight("lab --python-library").stdout).unwrap();
        for (name, text) in [
            ("workloads.py", include_str!("programs/workloads.py")),
            ("services.py", include_str!("programs/services.py")),
            ("broadcast.py", include_str!("../docs/examples/python/broadcast.py")),
        ] {
            fs::write(lab.0.join(name), text).unwrap();
        }
        lab
    }

    fn lamplight(&self, words: &str) -> Output {
        let words = words.split_whitespace().map(|word| if word == "PYTHON" { PYTHON.trim() } else { word });
        Command::new(env!("CARGO_BIN_EXE_lamplight")).args(words).current_dir(&self.0).output().unwrap()
    }

    /// The report of one seed. `part` is in the reason for its verdict.
    #[track_caller]
    fn report(&self, flags: &str, program: &str, verdict: &str, part: &str) -> Value {
        let seeds = if flags.contains("--seeds") { "" } else { "--seeds 1..2" };
        let words = format!(
            "lab {flags} --time-limit 1 {seeds} --response-timeout 600 --json --store store --tape t.json -- PYTHON -S {program}"
        );
        let done = self.lamplight(&words);
        let report: Value =
            serde_json::from_slice(&done.stdout).unwrap_or_else(|_| panic!("{words}: {done:?}"));
        let reason = report["failure"]["text"].as_str().or(report["undecided"].as_str()).unwrap_or_default();
        assert!(report["verdict"] == verdict && reason.contains(part), "{words}: {report}");
        assert_eq!(done.status.success(), verdict == "passed");
        report
    }

    /// `program` is a workload, and perhaps a defect.
    #[track_caller]
    fn expect(&self, program: &str, flags: &str, verdict: &str, part: &str) -> Value {
        let workload = program.split(' ').next().unwrap();
        self.report(
            &format!("{workload} --lock-step {flags}"),
            &format!("workloads.py {program}"),
            verdict,
            part,
        )
    }

    #[track_caller]
    fn expect_history(&self, status: i32) {
        let done = self.lamplight("history store/latest/history.edn");
        assert_eq!(done.status.code(), Some(status), "{done:?}");
    }
}

const ONE: &str = "--node-count 1 --key-count 1";
const TWO: &str = "--node-count 2 --key-count 1";
const PARTITIONS: &str = "--node-count 2 --rate 150 --nemesis partition --nemesis-interval 0.2";

#[test]
fn a_correct_program_passes_and_so_does_its_history() {
    let lab = Lab::new("correct");
    lab.expect("echo local", "--node-count 2 --nemesis kill --nemesis-interval 0.3", "passed", "");
    lab.expect("unique-ids", PARTITIONS, "passed", "");
    lab.expect("kafka", PARTITIONS, "passed", "");
    lab.expect("lin-kv", "--rate 150 --key-count 1 --nemesis partition,one-way,delay,loss", "passed", "");
    lab.expect("pn-counter", "--concurrency 2 --latency 5 --latency-dist exponential", "passed", "");
    for workload in
        ["broadcast", "g-set", "g-counter", "pn-counter", "lin-kv", "txn-rw-register", "txn-list-append"]
    {
        let report = lab.expect(workload, PARTITIONS, "passed", "");
        assert_eq!(report["faults"][0]["kind"], "partition");
        lab.expect_history(0);
    }
}

#[test]
fn a_wrong_program_fails() {
    let lab = Lab::new("wrong");
    lab.expect("echo error", ONE, "failed", "returned an error");
    lab.expect("unique-ids local", TWO, "failed", "The ID 1 came from");
    for (program, flags, part) in [
        ("g-set local", TWO, "The final read at"),
        ("g-counter default-delta", "--node-count 1 --rate 60", "allow only"),
        ("broadcast local", TWO, "The final read at"),
        ("g-counter local", TWO, "but the acknowledged deltas add up to"),
        ("pn-counter local", TWO, "deltas add up to"),
        ("lin-kv local", TWO, "not linearizable"),
    ] {
        lab.expect(program, flags, "failed", part);
    }
}

#[test]
fn the_reads_of_a_run_that_was_cut_short_may_be_stale() {
    let lab = Lab::new("short");
    for workload in ["g-set", "g-counter"] {
        lab.expect(&format!("{workload} stale"), "--node-count 1", "failed", "stale read");
        let text = String::from_utf8(lab.lamplight("history store/latest/history.edn").stdout).unwrap();
        assert!(text.contains("Undecided"), "{text}");
    }
}

#[test]
fn each_anomaly_of_a_log_is_named() {
    let lab = Lab::new("kafka");
    lab.expect("kafka local", TWO, "failed", "Inconsistent offsets");
    for (defect, part) in [
        ("twice", "Duplicate"),
        ("aborted", "G1a"),
        ("invent", "no client had sent"),
        ("skip", "Poll skip"),
        ("rewind", "Nonmonotonic poll"),
        ("descending", "Nonmonotonic send"),
        ("ahead", "Invented commit"),
    ] {
        lab.expect(&format!("kafka {defect}"), ONE, "failed", part);
    }
    let busy = format!("{ONE} --rate 150");
    lab.expect("kafka uncommitted", &busy, "undecided", "commits are kept");
    lab.expect("kafka next", &busy, "passed", "");
}

#[test]
fn a_send_may_get_a_lower_offset_after_its_client_has_given_up_the_key() {
    let flags = "--node-count 1 --concurrency 1 --key-count 3 --rate 200";
    Lab::new("reassigned").expect("kafka reassigned", flags, "passed", "");
}

#[test]
fn a_lost_value_comes_with_its_steps() {
    let lab = Lab::new("lost");
    let failure = &lab.expect("broadcast falsy", ONE, "failed", "lacks 0")["failure"];
    let lost = &failure["lost"];
    assert_eq!(lost["value"], 0);
    assert_eq!(lost["read"]["response_step"], failure["step"]);
    assert_eq!(
        failure["related_steps"],
        json!([
            lost["update"]["request_step"],
            lost["update"]["response_step"],
            lost["read"]["request_step"]
        ])
    );
    lab.expect_history(1);
    assert_eq!(lab.expect("kafka tail", ONE, "failed", "Lost write")["failure"]["lost"]["key"], "0");
    assert!(String::from_utf8(lab.lamplight("explain t.json").stdout).unwrap().contains("Lost write"));
}

#[test]
fn transactions_are_judged_by_their_model() {
    let lab = Lab::new("transactions");
    let weak = "--node-count 2 --key-count 1 --consistency-models read-committed";
    lab.expect("txn-rw-register local", &format!("{weak} --availability total"), "passed", "");
    lab.expect("txn-rw-register aborted", weak, "failed", "G1a");
    for program in ["txn-rw-register local", "txn-list-append local"] {
        let report = lab.expect(program, &format!("{TWO} --max-txn-length 1"), "failed", "T2 = ");
        let anomaly = &report["failure"]["anomaly"];
        assert!(anomaly["name"].as_str().unwrap().starts_with("G-single"), "{anomaly}");
        assert_eq!(
            anomaly["edges"].as_array().unwrap().len(),
            anomaly["transactions"].as_array().unwrap().len()
        );
        lab.expect_history(1);
    }
}

#[test]
fn a_pass_needs_evidence() {
    let lab = Lab::new("evidence");
    lab.expect("lin-kv no-cas", ONE, "undecided", "No cas request succeeded");
    // Its only delta is 0.
    lab.expect(
        "g-counter",
        "--node-count 1 --rate 1 --seeds 6..7",
        "undecided",
        "No read shows that an update was kept",
    );
    lab.expect("echo silent", ONE, "undecided", "needs every echo");
    lab.expect("unique-ids", "--node-count 3 --rate 2", "undecided", "No request reached n");
    lab.expect(
        "g-set",
        "--node-count 2 --rate 3 --nemesis partition --nemesis-interval 0.3",
        "undecided",
        "during a partition fault",
    );
}

#[test]
fn responses_follow_maelstroms_rules() {
    let lab = Lab::new("responses");
    lab.expect(
        "echo misaddressed",
        "--node-count 1 --rate 2",
        "failed",
        "in_reply_to 1001, but the request's msg_id is 1",
    );
    lab.expect("txn-list-append partial", ONE, "failed", "Expected the request's operations");
    lab.expect("lin-kv", "--node-count 1 --availability total", "failed", "every request must succeed");
}

#[test]
fn the_services_behave_as_maelstroms() {
    Lab::new("services").report("echo --lock-step --node-count 2 --latency 1", "services.py", "passed", "");
}

#[test]
fn statistics_count_operations_and_stale_reads() {
    let lab = Lab::new("statistics");
    let report = lab.expect("unique-ids", PARTITIONS, "passed", "");
    let statistics = &report["statistics"];
    let number = |path: &str| statistics.pointer(path).unwrap().as_f64().unwrap();
    assert!(number("/by_function/generate/unknown") > 0.0);
    assert_eq!(number("/by_function/generate/ok") + number("/by_function/generate/unknown"), 152.0);
    assert_eq!((number("/messages_per_operation") * 152.0).round(), number("/server_messages"));

    let report = lab.report(
        "broadcast --lock-step --node-count 2 --rate 200 --latency 40",
        "broadcast.py",
        "passed",
        "",
    );
    let latencies = &report["statistics"]["stable_latencies_ms"];
    assert!((30..=40).contains(&latencies["max"].as_u64().unwrap()), "{latencies}");
}
