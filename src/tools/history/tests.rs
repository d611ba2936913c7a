//! From a file to its report.

use lamplight_lang::Lang;

use crate::error::Problem;
use crate::{BUDGET_DEFAULT, Model, Options, check, is_history, read};

const EDN: &str = include_str!("samples/history.edn");
const TEXT: &str = include_str!("samples/history.txt");
const LOG: &str = include_str!("samples/jepsen.log");
const JSON: &str = include_str!("samples/history.ndjson");
const LISTS: &str = include_str!("samples/list-append.edn");
const SET: &str = include_str!("samples/set.txt");
const COUNTER: &str = include_str!("samples/counter.ndjson");

fn report(file: impl AsRef<[u8]>) -> String {
    check(&read(file.as_ref(), &Options::default()).unwrap(), BUDGET_DEFAULT, Lang::En).to_string()
}

/// `|` separates lines.
fn is_valid(text: &str, options: &Options) -> bool {
    check(&read(text.replace('|', "\n").as_bytes(), options).unwrap(), BUDGET_DEFAULT, Lang::En).is_valid()
}

fn prefixed(text: &str, prefix: &str) -> String {
    text.lines().map(|line| format!("{prefix}{line}\n")).collect()
}

#[test]
fn every_format_tells_the_same_stale_read() {
    for (file, lines) in [(EDN, "9–11"), (TEXT, "9–11"), (LOG, "17–19"), (JSON, "8–10")] {
        let report = report(file);
        for part in [
            "Not linearizable at key 1\n6 operations by 4 processes on 2 keys: 4 ok, 1 failed, 1 unknown. 1 fault.",
            &format!("C  process 0: read → 1 (lines {lines})"),
            "Fault: start-partition",
            "B changed 1 to 2 and completed before C began. Yet C read 1",
            "A, the last write of 1, completed before B began.",
        ] {
            assert!(report.contains(part), "{part}\n{report}");
        }
    }
}

#[test]
fn other_spellings_read_like_clean_files() {
    let assert_same = |variant: &[u8], clean: &str| {
        assert!(is_history(variant), "{}", variant.escape_ascii());
        assert_eq!(report(variant), report(clean));
    };
    for file in [EDN, TEXT, LOG, JSON] {
        let windows = format!("\u{feff}{}", file.replace('\n', "\r\n"));
        assert_same(windows.as_bytes(), file);
        assert_same(&Vec::from_iter(windows.encode_utf16().flat_map(u16::to_le_bytes)), file);
        assert_same(&Vec::from_iter(windows.encode_utf16().flat_map(u16::to_be_bytes)), file);
        assert_same(file.replace('\n', "\r").as_bytes(), file);
        assert_same(file.replace('\t', "   ").trim_end().as_bytes(), file);
    }
    for file in [EDN, TEXT, JSON] {
        for prefix in ["INFO  jepsen.util - ", "[2025-03-01 10:00:00] ", "control-1  | "] {
            assert_same(prefixed(file, prefix).as_bytes(), file);
        }
    }
    let exception = r#":exception #error {:via [{:type java.io.IOException, :at [a.b$c__1 invoke "b.clj" 3]}], :data #object[a.B 0x1f "b"]}, :error"#;
    for variant in [
        format!("[{EDN}]"),
        format!("({EDN} #_{{:f :x}}) ; end"),
        prefixed(EDN, "#jepsen.history.Op"),
        EDN.replace(":error", exception),
    ] {
        assert_same(variant.as_bytes(), EDN);
    }
    assert_same(format!("[{}]", JSON.trim_end().replace('\n', ",\n")).as_bytes(), JSON);
}

#[test]
fn a_damaged_line_is_reported_by_number() {
    for file in [EDN, TEXT, JSON, &prefixed(TEXT, "INFO  jepsen.util - ")] {
        let line = file.lines().nth(1).unwrap();
        for damaged in [&line[..line.len() - 1], "garbage", &line.replace("ok", "okay"), &format!("{line} 5")]
        {
            let error = read(file.replacen(line, damaged, 1).as_bytes(), &Options::default()).unwrap_err();
            assert!(error.text(Lang::En).starts_with("Line 2: "), "{damaged}: {error:?}");
        }
    }
}

#[test]
fn what_could_be_misread_gets_no_verdict() {
    let cases: [(&str, u32, Problem); 17] = [
        ("0 :invoke :incr 1", 1, Problem::UnknownFunction("incr".into())),
        ("0 :ok :read 1", 1, Problem::NoInvocation { process: "0".into() }),
        (
            "0 :invoke :read nil\n0 :invoke :read nil",
            2,
            Problem::StillPending { process: "0".into(), line: 1 },
        ),
        ("0 :invoke :read nil\n0 :ok :write 1", 2, Problem::Differs { field: "f", line: 1 }),
        ("0 :invoke :cas [1 2]\n0 :ok :cas false", 2, Problem::Differs { field: "value", line: 1 }),
        ("0 :invoke :read [1 nil]\n0 :ok :read [2 1]", 2, Problem::Differs { field: "key", line: 1 }),
        ("0 :invoke :read [1 nil]\n1 :invoke :write 3", 2, Problem::MissingKey),
        ("0 :invoke :write [1 2]\n1 :invoke :read nil", 1, Problem::AmbiguousModel),
        ("0 :invoke :cas 1", 1, Problem::CasShape),
        ("0 :invoke :append 1", 1, Problem::NotAString),
        (&format!("[{EDN}"), 1, Problem::Unclosed),
        (&EDN.repeat(2), 17, Problem::OutOfOrder("index")),
        (&JSON.repeat(2), 15, Problem::OutOfOrder("time")),
        (&LOG.repeat(2), 34, Problem::SecondHistory),
        (r#"{"value": 1, "value": 2}"#, 1, Problem::RepeatedField("value".into())),
        (r#"{"value": 123456789012345678901}"#, 1, Problem::InexactNumber),
        (&format!("{{:value {}{}}}", "[".repeat(20_000), "]".repeat(20_000)), 1, Problem::EventTooLarge),
    ];
    for (file, line, problem) in cases {
        assert_eq!(read(file.as_bytes(), &Options::default()).unwrap_err(), problem.at(line));
    }
    let register = Options { model: Some(Model::Register), ..Options::default() };
    assert_eq!(read(EDN.as_bytes(), &register).unwrap_err(), Problem::UnexpectedKey.at(9));
    assert_eq!(read(b"\n0 :invoke :write \"\xe9\"", &register).unwrap_err(), Problem::Encoding.at(2));
    assert_eq!(read(b"", &register).unwrap_err(), Problem::NoEvents.into());
}

#[test]
fn big_numbers_compare_as_in_clojure() {
    for (written, read, is_same) in [("5N", "5", true), ("1.50M", "1.5M", true), ("1.5M", "1.6M", false)] {
        let history = format!(
            "0 :invoke :write {written}|0 :ok :write {written}|0 :invoke :read nil|0 :ok :read {read}"
        );
        assert_eq!(is_valid(&history, &Options::default()), is_same, "{history}");
    }
}

#[test]
fn a_transaction_needs_its_process_if_others_have_one_and_its_result_if_it_succeeded() {
    let error = |file: &str| read(file.as_bytes(), &Options::default()).unwrap_err();
    let invocation = "{:process 0, :type :invoke, :value [[:r 1]]}";
    let unnamed = format!("{invocation}\n{{:type :ok, :value [[:r 1 nil]]}}");
    assert_eq!(error(&unnamed), Problem::MissingField("process").at(2));
    let without_result = format!("{invocation}\n{}", invocation.replace("invoke", "ok"));
    assert!(matches!(error(&without_result).problem, Problem::TransactionShape { .. }));
}

#[test]
fn info_may_take_effect_later_and_fail_never_does() {
    let history = |kind| {
        format!(
            "0 :invoke :write 1|0 :{kind} :write 1|1 :invoke :read nil|1 :ok :read nil|1 :invoke :read nil|1 :ok :read 1"
        )
    };
    assert_eq!(
        ["info", "fail", "ok"].map(|kind| is_valid(&history(kind), &Options::default())),
        [true, false, false]
    );
    assert!(report(history("fail").replace('|', "\n")).contains("A tried to write 1, but reported failure."));
}

#[test]
fn each_option_changes_the_verdict_that_it_should() {
    let plain = Options::default;
    let strict = Options { strict_cas: true, ..plain() };
    let failed_cas = "0 :invoke :cas [nil 1]|0 :ok :cas [nil 1]|0 :invoke :read nil|0 :ok :read 1|0 :invoke :cas [1 2]|0 :fail :cas [1 2]";
    assert!(is_valid(failed_cas, &plain()) && !is_valid(failed_cas, &strict));
    assert!(is_valid(&format!("{failed_cas} :no-leader"), &strict));
    let zero = "0 :invoke :read nil|0 :ok :read 0|0 :invoke :write 1|0 :ok :write 1|0 :invoke :read nil|0 :ok :read 1";
    assert!(!is_valid(zero, &plain()) && is_valid(zero, &Options { initial: Some("0".into()), ..plain() }));
    let lost = "0 :invoke :write 1|0 :ok :write 1|0 :invoke :read nil|0 :ok :read nil";
    let (found, lenient) =
        (format!("{lost}|0 :invoke :read nil|0 :ok :read 1"), Options { ignore_nil_reads: true, ..plain() });
    assert!(!is_valid(&found, &plain()) && is_valid(&found, &lenient));
    assert!(!is_valid(lost, &lenient), "an ignored read is no evidence");
    let pairs = "0 :invoke :write [1 1]|0 :ok :write [1 1]|0 :invoke :write [2 2]|0 :ok :write [2 2]|0 :invoke :read nil|0 :ok :read [1 1]";
    assert_eq!(
        [Model::Kv, Model::Register].map(|model| is_valid(pairs, &Options { model: Some(model), ..plain() })),
        [true, false]
    );
}

#[test]
fn a_deleted_key_reads_as_the_empty_string_and_a_lost_append_is_named() {
    let get = "0 :invoke :get nil\n0 :ok :get \"\"";
    assert!(is_valid(
        &format!(
            "0 :invoke :put 1|0 :ok :put 1|0 :invoke :get nil|0 :ok :get 1|0 :invoke :delete nil|0 :ok :delete nil|{get}"
        ),
        &Options::default()
    ));
    assert!(
        report(format!("0 :invoke :append \"a\"\n0 :ok :append \"a\"\n{get}"))
            .contains("its text is missing from what B saw")
    );
}

#[test]
fn faults_last_until_their_repair() {
    let bands = |names: &str| {
        let text =
            String::from_iter(names.split(' ').map(|name| format!(":nemesis :info :{name} nil\n").repeat(2)));
        let faults = read(text.as_bytes(), &Options::default()).unwrap().faults;
        Vec::from_iter(faults.iter().map(|fault| (fault.start.line, fault.end.map(|end| end.line))))
    };
    assert_eq!(bands("start stop start"), [(1, Some(4)), (5, None)]);
    assert_eq!(
        bands("kill start-partition start compact stop-partition"),
        [(1, Some(6)), (3, Some(10)), (7, Some(8))]
    );
    assert_eq!(bands("pause bump-clock resume reset-clock"), [(1, Some(6)), (3, Some(8))]);
}

#[test]
fn lamplights_own_files_are_not_histories() {
    for file in [
        r#"{"format":1,"protocol":"raft","description":"INFO jepsen.util 0 :ok :read {:process 0, :type :ok, :f :read}"}"#,
        r#"{"description":"\"process\" \"type\" }","options":{"tape":[{"process":0,"type":"invoke","f":"read"}]},"protocol":"lab"}"#,
        "{\"format\":1,\"protocol\":\"raft\"}\n{\"step\":0,\"type\":\"ok\",\"f\":1}",
        "# 0 :invoke :read nil\n# {:process 0, :type :ok}\nscenario raft/calm\ncrash n1",
        "",
    ] {
        assert!(!is_history(file.as_bytes()), "{file}");
    }
}

#[test]
fn each_sample_is_recognized_and_explained() {
    for (file, part) in [
        (LISTS, "T3 → T1 (rw): T3 read key :x and did not see 2, which T1 appended."),
        (&LISTS.replace(":f :txn,", ""), "Anomalies found: G-single\n"),
        (include_str!("samples/rw-register.ndjson"), "Anomalies found: G2\n"),
        (SET, "The final read B lacks 2, although A added it"),
        (COUNTER, "The adds allow A to read only 2 to 5."),
    ] {
        assert!(is_history(file.as_bytes()) && report(file).contains(part), "{}", report(file));
    }
}

#[test]
fn a_set_keeps_what_it_acknowledged_and_invents_nothing() {
    let whole = SET.replace("1 3}", "1 2 3}");
    for (file, part) in [
        (whole.clone(), "No anomalies"),
        (SET.replace("1 3}", "1 2}"), "No anomalies"),
        (format!("{SET}2 :invoke :read nil\n2 :ok :read [1 2]"), "No anomalies"),
        (SET.replace("1 3}", "1 2 4}"), "A read 4, which no process had added."),
        (whole.replace("info", "fail"), "B read 3, although A failed"),
        (whole + "0 :invoke :add 4\n0 :ok :add 4", "Undecided"),
        (SET.replace("2\t:ok", "2\t:fail"), "Undecided"),
    ] {
        assert!(report(&file).contains(part), "{file}");
    }
}

#[test]
fn a_count_is_within_bounds_and_a_final_one_is_a_sum() {
    let valid = |file: &str, mark: &str| {
        Vec::from_iter(
            (-3..9)
                .filter(|count| is_valid(&file.replace('8', &format!("{count}{mark}")), &Options::default())),
        )
    };
    assert_eq!(valid(COUNTER, ""), [2, 3, 4, 5]);
    assert_eq!(valid(COUNTER, r#", "final?": true"#), [2, 5]);
    assert_eq!(valid(&COUNTER.replace('3', "-3"), ""), [-1, 1, 2], "a read of 0 shows no update");
    assert_eq!(valid(&COUNTER.replace("info", "fail"), ""), [2]);
}

#[test]
fn a_history_that_proves_nothing_is_undecided_with_the_reason() {
    let only_initial = "The reads show only the initial value";
    let no_final_read = "a successful final read after them";
    // Each operation is its invocation, and then its completion.
    for (model, operations, reason) in [
        (Model::Counter, "add 1>ok :add 1", no_final_read),
        (Model::Counter, "read nil>ok :read 0|add 1>ok :add 1", no_final_read),
        (Model::Counter, "add 0>ok :add 0|read nil>ok :read 0", only_initial),
        (Model::Counter, "add 1>ok :add 1|add -1>ok :add -1|read nil>ok :read 0", only_initial),
        (Model::Counter, "add 0>ok :add 0|add 1>info :add 1|read nil>ok :read 1", no_final_read),
        (Model::Set, "add 1>ok :add 1", no_final_read),
        (Model::Register, "read nil>ok :read nil", only_initial),
        (Model::Register, "read nil>ok :read nil|write 1>ok :write 1", only_initial),
        (Model::Register, "cas [nil 1]>ok :cas [nil 1]", only_initial),
        (Model::Register, "put 1>ok :put 1|delete nil>ok :delete nil|get nil>ok :get \"\"", only_initial),
        (Model::Kv, "write [1 1]>ok :write [1 1]|read [2 nil]>ok :read [2 nil]", only_initial),
        (
            Model::Register,
            "write 1>ok :write 1|read nil>ok :read 1|cas [1 2]>info :cas [1 2]",
            "No cas succeeded",
        ),
        (Model::ListAppend, "txn [[:append 1 1]]>ok :txn [[:append 1 1]]", "read another's write"),
    ] {
        let lines = |(process, operation): (usize, &str)| {
            format!("{process} :invoke :{}\n", operation.replace('>', &format!("\n{process} :")))
        };
        let file = String::from_iter(operations.split('|').enumerate().map(lines));
        let history = read(file.as_bytes(), &Options { model: Some(model), ..Options::default() }).unwrap();
        let report = check(&history, BUDGET_DEFAULT, Lang::En).to_string();
        assert!(report.starts_with("Undecided\n") && report.contains(reason), "{file}{report}");
    }
}

#[test]
fn other_workloads_and_malformed_transactions_are_refused() {
    for (file, model, part) in [
        ("0 :invoke :transfer {:from 0, :to 1, :amount 2}", None, "the bank workload"),
        ("0 :invoke :read nil\n0 :ok :read {0 60, 1 40}", None, "the bank workload"),
        ("0 :invoke :txn [[:poll]]", None, "the kafka workload"),
        (LISTS, Some(Model::RwRegister), "list-append, not rw-register"),
        (COUNTER, Some(Model::Set), "counter, not set"),
        ("0 :invoke :add 1\n1 :invoke :remove 1", None, "no function `remove`"),
        ("0 :invoke :add [1 1]\n1 :invoke :read [1 nil]", None, "independent keys"),
        ("0 :invoke :txn [[:w 1 1] [:w 1 1]]", None, "unique values"),
        ("0 :invoke :txn [[:w 1]]", None, "found `[:w 1]`"),
        ("0 :invoke :txn [[:r 1 nil]]\n0 :ok :txn [[:r 2 nil]]", None, "Line 2: The `value` differs"),
    ] {
        let error = read(file.as_bytes(), &Options { model, ..Options::default() }).unwrap_err();
        assert!(error.text(Lang::En).contains(part), "{error:?}");
    }
}

#[test]
fn an_unwritten_register_value_is_an_anomaly_once_the_initial_value_is_known() {
    let file = "0 :invoke :txn [[:w 1 1]]\n0 :ok :txn [[:w 1 1]]\n0 :invoke :txn [[:r 1 nil] [:r 2 nil]]\n0 :ok :txn [[:r 1 1] [:r 2 0]]";
    assert!(report(file).contains("checked as initial values: 2 = 0."));
    let is_valid = |initial: Option<&str>| {
        is_valid(file, &Options { initial: initial.map(Into::into), ..Options::default() })
    };
    assert_eq!([None, Some("nil"), Some("0")].map(is_valid), [true, false, true]);
}

#[test]
fn a_key_has_one_unknown_initial_value_and_its_reads_are_checked() {
    let serial = |ops: &[&str]| {
        String::from_iter(ops.iter().map(|op| format!("0 :invoke :txn [[{op}]]\n0 :ok :txn [[{op}]]\n")))
    };
    let valid = serial(&[":r 1 999", ":r 2 7", ":w 1 1", ":r 1 1"]);
    assert!(is_valid(&valid, &Options::default()));
    for (ops, anomaly) in [
        ([":w 1 1", ":r 1 1", ":r 1 999", ":r 1 1"], "G-single"),
        ([":r 1 7", ":r 1 999", ":w 1 1", ":r 1 1"], "garbage-read"),
        ([":r 1 999", ":r 1 nil", ":w 1 1", ":r 1 1"], "garbage-read"),
    ] {
        let report = report(serial(&ops));
        assert!(report.contains(anomaly), "{report}");
    }
}

#[test]
fn a_log_message_can_have_another_encoding() {
    for file in [EDN, LOG] {
        let with = |message: &[u8]| report([file.as_bytes(), b"WARN jepsen.db: ", message].concat());
        assert_eq!(with(b"\xb3\xac\xca\xb1"), with(b"timeout"));
    }
}

#[test]
fn a_history_with_only_faults_is_no_pass() {
    let file = "{:process :nemesis, :type :info, :f :start}\n{:process :nemesis, :type :info, :f :stop}";
    assert!(!is_valid(file, &Options::default()));
    assert!(report(file).contains("no client operations"));
}

#[test]
fn no_model_passes_if_no_operation_succeeded() {
    for (model, write, read) in [
        (Model::Register, ":write 1", ":read nil"),
        (Model::Kv, ":write [1 1]", ":read [1 nil]"),
        (Model::ListAppend, ":txn [[:append 1 1]]", ":txn [[:r 1 nil]]"),
        (Model::RwRegister, ":txn [[:w 1 1]]", ":txn [[:r 1 nil]]"),
        (Model::Set, ":add 1", ":read nil"),
        (Model::Counter, ":add 1", ":read nil"),
    ] {
        for calls in [&[write, read][..], &[write]] {
            for end in [None, Some("info"), Some("fail")] {
                let lines = |(process, call)| {
                    let completion = end.map(|end| format!("{process} :{end} {call}\n")).unwrap_or_default();
                    format!("{process} :invoke {call}\n{completion}")
                };
                let file = String::from_iter(calls.iter().enumerate().map(lines));
                let options = Options { model: Some(model), ..Options::default() };
                let history = crate::read(file.as_bytes(), &options).unwrap();
                let report = check(&history, BUDGET_DEFAULT, Lang::En).to_string();
                assert!(report.starts_with("Undecided\n"), "{file}{report}");
            }
        }
    }
}

#[test]
fn a_register_passes_only_if_both_its_reads_and_its_writes_worked() {
    for (write, read, part) in [
        (":ok :write 1", ":info :read nil", "No successful read or cas"),
        (":info :write 1", ":ok :read nil", "only the initial value"),
        (":fail :write 1", ":ok :read nil", "only the initial value"),
        (":info :write 1", ":ok :read 1", "Linearizable"),
        (":ok :write 1", ":ok :read 1", "Linearizable"),
    ] {
        let report = report(format!("0 :invoke :write 1\n0 {write}\n1 :invoke :read nil\n1 {read}"));
        assert!(report.contains(part), "{report}");
        assert_eq!(report.starts_with("Undecided"), part != "Linearizable", "{report}");
    }
}
