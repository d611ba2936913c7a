//! `lamplight lab` and `lamplight test`, with the programs in `tests/programs/` and `docs/examples/`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::Duration;

use serde_json::{Value, json};

const BROADCAST: &str = include_str!("../docs/examples/python/broadcast.py");
const SAVED_TAPE: &str = include_str!("programs/format-1.tape.json");
const ATTEMPTS_MAX: u32 = 10;

struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let folder = Folder(Path::new(env!("CARGO_TARGET_TMPDIR")).join("lab").join(name));
        drop(fs::remove_dir_all(&folder.0));
        fs::create_dir_all(&folder.0).unwrap();
        folder.write("lamplight.py", &folder.expect("lab --python-library", 0, &[]));
        folder.write("node.py", include_str!("programs/maelstrom_node.py"));
        folder.write("proxy.py", include_str!("programs/proxy.py"));
        folder.write("once.py", include_str!("programs/send_once.py"));
        folder.write("workloads.py", include_str!("programs/workloads.py"));
        folder
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap_or_default()
    }

    /// `PYTHON` stands for the interpreter itself: a version manager's wrapper takes longer than most of these runs.
    fn command(&self, words: &str) -> Command {
        static PYTHON: std::sync::LazyLock<String> = std::sync::LazyLock::new(|| {
            let output = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output();
            String::from_utf8(output.expect("the tests need python3").stdout).unwrap()
        });
        let mut command = Command::new(env!("CARGO_BIN_EXE_lamplight"));
        // On a busy machine, Python may take any time to start.
        let words = match words.contains("--response-timeout") {
            true => words.to_owned(),
            false => words.replacen(" -- ", " --response-timeout 600 -- ", 1),
        };
        command.args(
            words
                .split_whitespace()
                .flat_map(|word| if word == "PYTHON" { vec![PYTHON.trim(), "-S"] } else { vec![word] }),
        );
        command.current_dir(&self.0);
        command
    }

    #[track_caller]
    fn expect(&self, words: &str, status: i32, parts: &[&str]) -> String {
        expect(self.command(words), status, parts)
    }

    /// Repeats a run only if it ends otherwise than expected, and its results show that the machine was too busy.
    #[track_caller]
    fn expect_in_real_time(&self, words: &str, status: i32, parts: &[&str]) -> String {
        let mut command = self.command(&words.replacen("lab ", "lab --store store ", 1));
        for _ in 1..ATTEMPTS_MAX {
            let done = command.output().unwrap();
            let text = String::from_utf8_lossy(&done.stdout) + String::from_utf8_lossy(&done.stderr);
            let is_expected = done.status.code() == Some(status) && parts.iter().all(|it| text.contains(it));
            if is_expected || !self.read("store/latest/results.json").parse().is_ok_and(|it| is_starved(&it))
            {
                return verify(&command, done, status, parts);
            }
            eprintln!("Repeating {words}:\n{text}");
            fs::remove_dir_all(self.0.join("store/latest").canonicalize().unwrap()).unwrap();
        }
        expect(command, status, parts)
    }
}

/// Never true of a run with a wrong response.
fn is_starved(results: &Value) -> bool {
    let faults = results["faults"].as_array().unwrap();
    let has_timeout =
        results["statistics"]["by_function"].as_object().unwrap().values().any(|it| it["unknown"] != 0);
    // A stall may hold up the program for longer than it does Lamplight.
    let is_held_up = has_timeout && results["lag"]["lost_us"] != 0;
    match results["failure"]["property"].as_str() {
        Some("Availability" | "Final progress") => is_held_up,
        Some(_) => false,
        None => {
            results["spoiled_by_lag"] == true
                || results["missing"] != json!([])
                || is_held_up
                || (!faults.is_empty() && faults.iter().all(|it| it["lost_messages"] == 0))
        }
    }
}

#[track_caller]
fn expect(mut command: Command, status: i32, parts: &[&str]) -> String {
    let done = command.output().unwrap();
    verify(&command, done, status, parts)
}

#[track_caller]
fn verify(command: &Command, done: Output, status: i32, parts: &[&str]) -> String {
    let text = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
    assert_eq!(done.status.code(), Some(status), "{command:?}\n{text}");
    assert!(parts.iter().all(|part| text.contains(part)), "{command:?} lacks one of {parts:?}:\n{text}");
    assert!(!text.contains('\x1b'));
    text
}

fn paced(name: &str, status: i32, cases: &[(&str, &str, &[&str])]) {
    let folder = Folder::new(name);
    for (flags, arguments, parts) in cases {
        let usual = "--concurrency 1n --time-limit 1 --recovery-time 1";
        folder.expect_in_real_time(
            &format!("lab {flags} {usual} -- PYTHON node.py {arguments}"),
            status,
            parts,
        );
    }
}

#[test]
fn a_story_joins_its_evidence_and_shows_the_narration_on_request() {
    let folder = Folder::new("evidence");
    folder.write("t.json", include_str!("programs/lost-in-two-steps.tape.json"));
    let narration = "Node 3 receives c4's broadcast";
    assert!(!folder.expect("explain t.json", 0, &["and never node 0. Step 74:"]).contains(narration));
    folder.expect("explain t.json --all", 0, &["Step 71: The value 5 arrives", narration]);
}

#[test]
fn a_story_shows_the_crash_that_lost_the_value_among_many_faults() {
    let folder = Folder::new("crash");
    folder.write("t.json", include_str!("programs/lost-in-a-crash.tape.json"));
    folder.expect("explain t.json", 0, &["8 crashes, 10 cut links.", "add_ok. Node 1 crashes."]);
}

/// `cli_lab_workloads.rs` has every workload's verdicts, in lock step.
#[test]
fn a_correct_unchanged_program_passes() {
    paced(
        "correct",
        0,
        &[
            ("echo --node-count 1 --availability total", "lin-kv", &["holds      Availability"]),
            ("-w unique-ids --latency 0", "lin-kv", &["holds      Uniqueness"]),
            (
                "broadcast --nemesis partition --availability total",
                "lin-kv",
                &["holds      Eventual delivery"],
            ),
            ("counter --node-count 2", "seq-kv", &["holds      Counter value"]),
            ("lin-kv --node-count 2 --rate 100 --key-count 1", "lin-kv", &["holds      Linearizability"]),
        ],
    );
}

/// The final requests alone show these, at any speed.
#[test]
fn wrong_responses_are_found() {
    paced(
        "wrong",
        1,
        &[
            ("echo --node-count 1", "lin-kv upper", &["VIOLATED   Echo", "returned \"PLEASE ECHO"]),
            ("echo --node-count 1", "lin-kv shape", &["Expected { type: \"echo_ok\", echo: … }"]),
            ("echo --node-count 1", "lin-kv extra", &["FAILED", "the field “note”"]),
            ("unique-ids --node-count 2", "lin-kv local", &["The ID 126765060022822940149670320537"]),
            ("set --node-count 1", "lin-kv invent", &["returned 1000000, which no client had sent"]),
            ("pn-counter --node-count 1", "seq-kv invent", &["the deltas so far allow only"]),
        ],
    );
}

#[test]
fn a_program_that_misbehaves_gets_an_error_with_its_stderr() {
    let one = "echo --node-count 1";
    paced(
        "errors",
        1,
        &[
            (
                one,
                "lin-kv exit",
                &["the program ended (exit status: 3)", "about to exit", "undecided  Valid responses"],
            ),
            (one, "lin-kv print", &["which is not JSON", "about to print"]),
            (one, "lin-kv stray", &["\"n99\" is not a node", "about to stray"]),
            (one, "lin-kv ramble", &["more than 256 KB", "about to ramble"]),
            (
                "echo --node-count 1 --rate 0",
                "lin-kv stall",
                &["VIOLATED   Final progress", "about to stall"],
            ),
        ],
    );
}

#[test]
fn maelstroms_commands_are_accepted() {
    let folder = Folder::new("commands");
    for flags in include_str!("programs/test-flags.txt").lines().filter(|it| !it.starts_with('#')) {
        let text = folder.expect(&format!("test {flags} --bin missing"), 2, &["cannot start ./missing"]);
        assert!(!text.contains("warning"), "{text}");
    }
    for (flags, why) in [
        ("–-nemesis partition", "two hyphens"),
        ("--node-count 1 --nemesis kill,partition", "partition needs at least two nodes"),
    ] {
        let text = folder.expect(&format!("test --bin missing {flags}"), 2, &[why]);
        assert!(!text.contains("cannot start"), "{text}");
    }
    folder.expect(
        "test --bin missing --node-count 25 --concurrency 50n",
        2,
        &["using 1000 clients", "cannot start"],
    );
    assert!(!folder.0.join("store/latest").is_symlink());
}

#[test]
fn a_test_keeps_its_results_history_and_logs() {
    let folder = Folder::new("store");
    let run = |flags: &str, status, parts: &[&str]| {
        let usual = "-w broadcast --time-limit 1 --recovery-time 3 --bin /usr/bin/env";
        folder.expect_in_real_time(&format!("test {usual} {flags} -- PYTHON once.py"), status, parts)
    };
    let printed = run("--rate 100 --concurrency 6n --topology tree4 --json", 0, &[]);
    assert_eq!(printed, folder.read("store/broadcast/1/results.json"));
    let results: Value = printed.parse().unwrap();
    assert_eq!(results["verdict"], "passed");
    assert_eq!(results["clients"], 30);
    let statistics = &results["statistics"];
    let broadcasts = |outcome: &str| statistics["by_function"]["broadcast"][outcome].as_u64().unwrap();
    assert_eq!(statistics["server_messages"], 4 * (broadcasts("ok") + broadcasts("unknown")));
    assert!(statistics["stable_latencies_ms"]["max"].is_u64() && results["lag"]["max_us"].is_u64());
    assert_eq!(folder.read("store/latest/node-logs/n1.log"), "neighbors n2 n3 n4 n5\n");
    assert!(folder.read("store/latest/history.edn").contains(":broadcast"));
    folder.expect("explain store/latest/broadcast.tape.json", 1, &["shows no failure"]);
    run(
        "--rate 0 --nodes a,b --log-stderr --log-net-send --log-net-recv",
        1,
        &[
            "UNDECIDED",
            "seed 1: 2 ok",
            "a: neighbors b",
            r#"send {"src":"b","dest":"c2""#,
            r#"recv {"src":"c0""#,
            "broadcast/2",
        ],
    );
}

#[test]
fn no_saved_file_has_the_programs_arguments_or_environment() {
    let folder = Folder::new("secrets");
    folder.write("broadcast.py", BROADCAST);
    for (flags, program) in [("--lock-step --seeds 1", "broadcast.py"), ("--rate 0", "once.py")] {
        let usual = "--time-limit 1 --recovery-time 1 --store store";
        let mut command =
            folder.command(&format!("lab broadcast {flags} {usual} -- PYTHON {program} --key=hunter2"));
        let printed = command.env("API_KEY", "hunter3").output().unwrap().stdout;
        assert!(!String::from_utf8_lossy(&printed).contains("hunter"));
        for name in ["broadcast.tape.json", "results.json", "history.edn"] {
            let text = folder.read(&format!("store/latest/{name}"));
            assert!(
                !text.is_empty() && !text.contains("hunter") && !text.contains(program),
                "{name}: {text}"
            );
        }
    }
}

#[test]
fn a_nemesis_always_strikes_and_has_every_shape() {
    let folder = Folder::new("nemesis");
    folder.write("b.py", BROADCAST);
    let flags = "--lock-step --node-count 5 --time-limit 1 --recovery-time 1 --nemesis partition --json";
    let faults = |interval: &str| {
        let words =
            format!("lab broadcast {flags} --test-count 1 --nemesis-interval {interval} -- PYTHON b.py");
        let results: Value = folder.expect(&words, 0, &[]).parse().unwrap();
        results["faults"].as_array().unwrap().clone()
    };
    let rare = faults("3600");
    assert!(rare[0]["start_us"].as_u64().unwrap() <= 500_000);
    assert_eq!(rare[0]["end_us"], 1_000_000);
    let sizes = Vec::from_iter(faults("0.02").iter().map(|it| it["nodes"].as_array().unwrap().len()));
    assert!([1, 2, 5].iter().all(|size| sizes.contains(size)), "{sizes:?}");
    folder.expect_in_real_time(
        "lab broadcast --nemesis partition --time-limit 1 --rate 100 --recovery-time 1 -- PYTHON once.py",
        1,
        &["Faults of seed 1:", "VIOLATED   Eventual delivery"],
    );
}

#[test]
fn clients_have_no_latency() {
    let folder = Folder::new("latency");
    folder.write("b.py", BROADCAST);
    let flags = "--lock-step --test-count 1 --time-limit 1 --latency 200 --store s";
    folder.expect(&format!("lab broadcast {flags} -- PYTHON b.py"), 0, &[]);
    // Each read ends before the next request, which follows within 100 ms.
    let history = folder.read("s/broadcast/1/history.edn");
    let reads = Vec::from_iter(history.lines().filter(|it| it.contains(":read")));
    assert!(reads.len() > 10 && reads.chunks(2).all(|it| it[1].contains(":ok")), "{history}");
}

const ONE_NODE: &str = "lab broadcast --node-count 1 --time-limit 1 --recovery-time 1";

#[test]
fn requests_wait_for_a_slow_start() {
    Folder::new("slow").expect_in_real_time(
        &format!("{ONE_NODE} --availability total -- PYTHON once.py slow"),
        0,
        &[],
    );
}

#[cfg(unix)]
#[test]
fn our_own_lag_makes_a_run_undecided() {
    let folder = Folder::new("lag");
    folder.expect_in_real_time(
        &format!("{ONE_NODE} -- PYTHON once.py freeze"),
        1,
        &["UNDECIDED", "Lamplight fell"],
    );
    assert_eq!(folder.read("store/latest/results.json").parse::<Value>().unwrap()["spoiled_by_lag"], true);
}

#[test]
fn the_tape_is_saved_even_if_a_log_is_not() {
    let folder = Folder::new("no-logs");
    folder.write("remove.sh", "rm -rf s/echo/1/node-logs; touch s/echo/1/node-logs");
    folder.expect("lab echo --node-count 1 --store s -- sh remove.sh", 2, &["n0.log"]);
    assert!(folder.read("s/echo/1/echo.tape.json").contains("frames"));
}

#[test]
fn a_tape_may_be_larger_than_other_scenario_files() {
    let folder = Folder::new("large");
    let flags = "--lock-step --node-count 1 --test-count 1 --time-limit 2";
    folder.expect(&format!("lab echo {flags} -- PYTHON workloads.py echo bulky"), 0, &[]);
    assert!(folder.read("echo.tape.json").len() > lamplight_scene::scenario::json::JSON_BYTES_MAX);
    folder.expect("explain echo.tape.json", 1, &["shows no failure"]);
}

#[test]
fn a_flood_is_stopped() {
    let folder = Folder::new("flood");
    folder.expect(
        "lab echo --lock-step --node-count 1 --rate 0 --latency 1000 -- PYTHON workloads.py echo flood",
        1,
        &["floods the network", "flooding"],
    );
}

/// On a busy machine no program can print fast enough, so this one marks when it has finished.
#[test]
fn a_flood_is_measured_on_the_wall_clock() {
    for _ in 0..ATTEMPTS_MAX {
        let folder = Folder::new("paced-flood");
        let mut command = folder.command(&format!("{ONE_NODE} --store s -- PYTHON once.py flood"));
        folder.write("started", "");
        let done = command.output().unwrap();
        folder.write("ended", "");
        let time = |name| fs::metadata(folder.0.join(name)).and_then(|it| it.modified()).ok();
        // Its 60,000 lines are allowed after 2 s, and the pipe holds some of them.
        if time("printed").or(time("ended")) > time("started").map(|it| it + Duration::from_millis(1_800)) {
            return eprintln!("The machine is too busy for a flood.");
        }
        if folder.read("s/latest/results.json").parse::<Value>().unwrap()["spoiled_by_lag"] == false {
            verify(&command, done, 1, &["floods the network"]);
            return;
        }
    }
    panic!("lag spoiled every run");
}

#[test]
fn a_hang_is_stopped() {
    let folder = Folder::new("hang");
    // Python might not even have started within the timeout.
    folder.write("hang.sh", "echo about to hang >&2; sleep 600");
    folder.expect_in_real_time(
        "lab echo --node-count 1 --response-timeout 10 -- sh hang.sh",
        1,
        &["did not respond to init", "about to hang"],
    );
}

#[cfg(unix)]
#[test]
fn no_process_outlives_the_command() {
    let wait_until = |holds: &dyn Fn() -> bool| {
        assert!((0..6_000).any(|_| {
            std::thread::sleep(Duration::from_millis(10));
            holds()
        }));
    };
    let is_gone = |pid: &str| {
        let state = Command::new("ps").args(["-o", "stat=", "-p", pid]).output().unwrap().stdout;
        state.trim_ascii().first().is_none_or(|it| *it == b'Z')
    };
    let words =
        |seconds| format!("lab echo --node-count 2 --time-limit {seconds} -- PYTHON node.py lin-kv fork");
    let folder = Folder::new("no-signal");
    folder.expect_in_real_time(&words(1), 0, &["Saved the tape", "lamplight run --narrate"]);
    assert!(folder.read("pids").lines().count() >= 4);
    wait_until(&|| folder.read("pids").lines().all(is_gone));
    for (signal, status) in [("INT", Some(130)), ("KILL", None)] {
        let folder = Folder::new(&format!("signal-{signal}"));
        let mut command = folder.command(&words(600));
        let mut child = command.stdout(Stdio::null()).spawn().unwrap();
        wait_until(&|| folder.read("pids").lines().count() == 4);
        Command::new("sh").arg("-c").arg(format!("kill -s {signal} {}", child.id())).status().unwrap();
        assert_eq!(child.wait().unwrap().code(), status);
        wait_until(&|| folder.read("pids").lines().all(is_gone));
        assert_eq!(folder.0.join("echo.tape.json").exists(), status.is_some());
    }
}

#[test]
fn lock_step_repeats_and_shrinks() {
    let folder = Folder::new("lock-step");
    let run = |flags: &str, status, parts: &[&str]| {
        folder.expect(
            &format!("lab broadcast --lock-step --time-limit 1 {flags} -- PYTHON b.py"),
            status,
            parts,
        )
    };
    folder.write("b.py", BROADCAST);
    for _ in 0..2 {
        assert!(
            !run(
                "--seeds 1..3 --nemesis partition,one-way,delay,loss,duplicate,kill",
                0,
                &["PASSED: 2 seeds"]
            )
            .contains("warning")
        );
    }
    assert!(folder.read("broadcast.tape.json").contains("frames"));
    assert_eq!(folder.read("broadcast.tape.json"), folder.read("broadcast-2.tape.json"));
    run("--nemesis kill --availability 0.99", 1, &["VIOLATED   Availability"]);

    folder.write("b.py", &BROADCAST.replace("while not await", "if not await"));
    run("--nemesis partition --tape t.json", 1, &["requests and faults to 2.", "The final read at n"]);
    folder.write("b.py", &BROADCAST.replace("messages.add(message)", "messages.add(message / 0)"));
    run("", 1, &["to 1.", "halts at line 18: uncaught ZeroDivisionError", "Traceback"]);
    folder.write("b.py", &BROADCAST.replace("node.run()", "import os; node.log(os.getpid()); node.run()"));
    run("--seeds 1..2", 0, &["not deterministic"]);
    folder.write("b.py", &BROADCAST.replace("request.body[\"type\"] + \"_ok\"", "\"error\", \"code\": 13"));
    run("--seeds 1..2", 1, &["UNDECIDED", "No update succeeded"]);
    folder.expect("lab broadcast -- PYTHON b.py", 1, &["--lock-step"]);

    fs::remove_file(folder.0.join("b.py")).unwrap();
    let link = folder.expect("link t.json", 0, &[]);
    assert_eq!(
        folder.expect("explain t.json", 0, &["Eventual delivery"]),
        folder.expect(&format!("explain {link}"), 0, &[])
    );
}

#[test]
fn only_the_linearizable_service_is_linearizable() {
    let folder = Folder::new("services");
    for (service, status, verdict) in
        [("lin-kv", 0, "holds      Lin"), ("seq-kv", 1, "VIOLATED   Lin"), ("lww-kv", 1, "VIOLATED   Lin")]
    {
        folder.expect(&format!("lab lin-kv --lock-step --node-count 2 --key-count 1 --time-limit 1 --seeds 1..6 -- PYTHON proxy.py {service}"), status, &[verdict]);
    }
}

#[test]
fn a_rust_core_runs_through_the_guest_adapter() {
    let folder = Folder::new("guest");
    let example = Path::new(env!("CARGO_BIN_EXE_lamplight")).with_file_name("examples").join("raft-guest");
    assert!(example.exists(), "run `cargo build -p lamplight-guest --example raft-guest` first");
    let run = |flags: &str, argument: &str, status, part| {
        let mut command = folder.command(&format!("lab lin-kv --lock-step --time-limit 3 {flags} --"));
        command.arg(&example).arg(argument);
        assert!(!expect(command, status, &[part]).contains("warning"));
    };
    run("--seeds 1..4 --rate 200 --key-count 1 --nemesis partition,duplicate,kill", "", 0, "PASSED");
    run(
        "--nemesis partition --key-count 1 --recovery-time 1",
        "--local-reads",
        1,
        "VIOLATED   Linearizability",
    );
}

#[test]
fn a_saved_tape_opens_whole_and_a_damaged_one_is_refused() {
    let folder = Folder::new("saved");
    folder.write("t.json", SAVED_TAPE);
    assert!(
        !folder.expect("explain t.json", 0, &["Linearizability", "node 0", "lww-kv"]).contains("warning")
    );
    let edited = |path: &str, value: Value| {
        let mut file: Value = SAVED_TAPE.parse().unwrap();
        let (parent, field) = path.rsplit_once('/').unwrap();
        file.pointer_mut(parent).unwrap()[field] = value;
        folder.write("t.json", &file.to_string());
    };
    let fault = |nodes| json!({ "kind": "kill", "start_us": 0, "end_us": 1, "nodes": vec![0; nodes] });
    for (field, value, error) in [
        ("names", json!(["n".repeat(33)]), "up to 32 bytes"),
        ("names", json!(vec!["n"; 51]), "one name for each node"),
        ("faults", json!([fault(51)]), "more nodes"),
        ("faults", json!(vec![fault(1); 4_001]), "at most 4000 faults"),
        ("format", json!(3), "the tape uses format 3"),
        ("frames", json!("AAAA"), "damaged"),
        ("nodes", json!(0), "differs from the tape's"),
    ] {
        edited(&format!("/setup/options/tape/{field}"), value);
        folder.expect("explain t.json", 2, &[error]);
    }
    // A run that leaves its tape blames no program.
    edited("/setup/network/latency_us_min", json!(1_234));
    folder.expect("explain t.json", 1, &["shows no failure"]);
    edited("/setup/options/tape/title", json!("touch started"));
    folder.expect("explain t.json", 0, &[]);
    assert!(!folder.0.join("started").exists());
}

#[test]
fn bad_flags_are_refused_before_anything_runs() {
    let folder = Folder::new("flags");
    for (flags, error) in [
        ("echo", "name a workload and a command"),
        ("bank -- true", "expected one of"),
        ("echo --nemesis fire -- true", "partition"),
        ("echo --rate NaN -- true", "--rate"),
        ("echo --time-limit 0 -- true", "0.01 to 3600"),
        ("echo --concurrency 0n -- true", "--concurrency"),
        ("echo --nodes a,a -- true", "different IDs"),
        ("echo --nodes c1 -- true", "a client or a service"),
        ("echo --nodes a/b -- true", "letters, digits"),
        ("echo --store node.py -- true", "node.py"),
        ("echo --latency-dist uniform -- true", "needs --latency"),
        ("txn-list-append --consistency-models fast -- true", "read-committed"),
        ("echo --lock-step --rate 5000 -- true", "at most 5000 requests"),
        ("echo --tape no/such/t.json -- true", "existing directory"),
        ("echo --bin missing", "cannot start ./missing"),
    ] {
        folder.expect(&format!("lab {flags}"), 2, &[error]);
    }
}
