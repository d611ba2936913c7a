//! Each anomaly by name, with a model that forbids it and one that allows it.

use super::*;
use crate::history::Workload;
use crate::{BUDGET_DEFAULT, Options, read};

/// `|` separates transactions, which run one after another. Each is `PROCESS OUTCOME STEP, STEP…`.
fn verdict(text: &str, model: &str, budget: u32) -> Verdict {
    let file = String::from_iter(text.split(" | ").map(|transaction| {
        let [process, outcome, steps] = Vec::from_iter(transaction.splitn(3, ' '))[..] else { panic!() };
        let value = format!("[[:{}]]", steps.replace(", ", "] [:"));
        format!("{process} :invoke :txn {value}\n{process} :{outcome} :txn {value}\n")
    }));
    let history = read(file.as_bytes(), &Options::default()).unwrap();
    let Workload::Transactions { transactions, datatype, .. } = history.workload else { panic!() };
    check(&transactions, datatype, &[model.parse().unwrap()], budget)
}

const LONG_FORK: &str = "0 ok w x 1 | 1 ok w y 1 | 2 ok r x 1, r y nil | 3 ok r x nil, r y 1";

#[test]
fn each_anomaly_separates_two_models() {
    let session = "strong-session-serializable";
    for (name, forbids, allows, history) in [
        ("garbage-read", "PL-1", None, "0 ok append x 1 | 1 ok r x [1 2]"),
        ("duplicate-elements", "PL-1", None, "0 ok append x 1 | 1 ok r x [1 1]"),
        ("G0", "PL-1", None, "0 ok append x 1, append x 3 | 1 ok append x 2 | 2 ok r x [1 2 3]"),
        ("G0", "PL-1", None, "0 ok r x 2, w x 1 | 1 ok r x 1, w x 2"),
        ("G1a", "PL-2", Some("PL-1"), "0 fail w x 1 | 1 ok r x 1"),
        ("G1b", "PL-2", Some("PL-1"), "0 ok w x 1, w x 2 | 1 ok r x 1"),
        ("G1c", "PL-2", Some("PL-1"), "0 ok w x 1, r y 1 | 1 ok w y 1, r x 1"),
        ("future-read", "PL-2", None, "0 ok r x 1, w x 1"),
        ("reordered-appends", "PL-2", None, "0 ok append x 1, append x 2 | 1 ok r x [2]"),
        ("incompatible-order", "PL-2", None, "0 ok append x 1, r x [1] | 1 ok append x 2, r x [2]"),
        ("internal", "read-atomic", Some("PL-2"), "0 ok w x 1 | 1 ok w x 2, r x 1"),
        ("garbage-read", "PL-3", None, "0 ok w x 1, r x 7"),
        ("lost-update", "PL-SI", Some("PL-2"), "0 ok w x 1 | 1 ok r x 1, w x 2 | 2 ok r x 1, w x 3"),
        ("G-single", "PL-2+", Some("PL-2"), "0 info w x 1, w y 1 | 1 ok r x nil, r y 1"),
        ("G-nonadjacent", "PL-SI", Some("PL-2+"), LONG_FORK),
        ("G2", "PL-2.99", Some("PL-SI"), "0 ok r x nil, w y 1 | 1 ok r y nil, w x 1 | 2 ok r x 1"),
        ("G-single-process", session, Some("PL-3"), "0 ok w x 1 | 0 ok w x 2 | 0 ok r x 1"),
        ("G-single-process", session, Some("PL-3"), "0 ok w x 1 | 1 ok r x 1 | 1 ok w x 2 | 1 ok r x 1"),
        (
            "G-single-process",
            session,
            Some("strong-PL-2"),
            "0 ok w x 1 | 1 ok w x 2 | 2 ok r x 1 | 2 ok r x 2 | 2 ok r x 1",
        ),
        (
            "G-single-realtime",
            "PL-SS",
            Some(session),
            "0 info w x 1 | 1 info w x 2 | 2 ok r x 1 | 3 ok r x 2 | 4 ok r x 1",
        ),
        ("G-single-realtime", "PL-SS", Some(session), "0 ok w x 1 | 1 ok w x 2 | 2 ok r x 1"),
        ("G1c-realtime", "strong-PL-2", Some(session), "0 ok r x 1 | 1 ok w x 1"),
    ] {
        let Verdict::Invalid(found) = verdict(history, forbids, BUDGET_DEFAULT) else { panic!("{history}") };
        assert_eq!(found[0].name(), name);
        assert!(
            allows.is_none_or(|model| verdict(history, model, BUDGET_DEFAULT) == Verdict::Valid),
            "{name}"
        );
    }
}

#[test]
fn a_pass_needs_evidence() {
    assert_eq!(verdict(LONG_FORK, "consistent-view", 1), Verdict::Undecided(Doubt::Budget));
    assert_eq!(
        verdict("0 ok w x 1, r x 1 | 1 ok r x nil", "PL-2", 100),
        Verdict::Undecided(Doubt::NoEvidence)
    );
    assert!(matches!(verdict(LONG_FORK, "prefix", 100), Verdict::Undecided(Doubt::Partial(_))));
    assert_eq!(verdict("0 ok w x 1 | 1 ok r x 1", "prefix", 100), Verdict::Valid);
}

/// The stale read puts the whole history into one strongly connected component.
#[test]
fn the_search_of_a_long_history_takes_linear_work() {
    const LENGTH: u32 = 5_000;
    for datatype in [Datatype::List, Datatype::Register] {
        let mut state = Default::default();
        let mut history = Vec::from_iter((0..LENGTH).map(|at| {
            let key = |offset| Value::Integer(i64::from(at / 16 + offset));
            let ops = [
                MicroOp::Read { key: key(at % 3), value: Value::Nil },
                MicroOp::Write { key: key(at % 4), value: Value::Integer(at.into()) },
            ];
            let ops = oracle::run(&mut state, &ops, datatype).into();
            Transaction { process: at as usize % 10, start: at, status: Status::Ok(at + 9), ops }
        }));
        assert_eq!(check(&history, datatype, &[], 0), Verdict::Valid);
        let ops = [MicroOp::Read { key: Value::Integer(0), value: Value::Nil }].into();
        history.push(Transaction { process: 10, start: LENGTH, status: Status::Ok(LENGTH + 1), ops });
        let Verdict::Invalid(found) = check(&history, datatype, &[], LENGTH * 16) else { panic!() };
        assert!(
            matches!(&found[0].evidence, Evidence::Cycle { reasons, is_smallest: true } if reasons.len() == 2)
        );
    }
}
