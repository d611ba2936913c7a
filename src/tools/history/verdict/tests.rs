use rand::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::*;
use crate::history::{Action, Outcome};
use crate::options::{BUDGET_DEFAULT, Options};
use crate::value::Value;

#[derive(Clone, Copy)]
struct Workload {
    operations: u32,
    processes: u32,
    values: u32,
    appends: bool,
    timeout_percent: u32,
    bug_percent: u32,
}

/// A history of a register that is correct, except that it sometimes goes back to an earlier value.
fn simulate(seed: u64, workload: Workload) -> String {
    let mut rng = Pcg32::seed_from_u64(seed);
    let mut below = |bound: u32| rng.next_u32() % bound;
    let (mut text, mut past, mut invoked) = (String::new(), vec![String::new()], 0);
    // Each process's function and arguments, and its completion once the operation has been applied.
    let mut pending: Vec<Option<(_, String, String, _)>> = vec![None; workload.processes as usize];
    let argument = |f: &str, from: &str, to: &str| match f {
        "read" => "nil".to_owned(),
        "cas" => format!("[{from:?} {to:?}]"),
        _ => format!("{to:?}"),
    };
    while invoked < workload.operations {
        let process = below(workload.processes) as usize;
        match pending[process].take() {
            None => {
                let f = ["read", "read", "write", "cas", "append", "append"]
                    [below(if workload.appends { 6 } else { 4 }) as usize];
                let from = past[past.len().saturating_sub(1 + below(2) as usize)].clone();
                let to = below(workload.values).to_string();
                text += &format!("{process} :invoke :{f} {}\n", argument(f, &from, &to));
                pending[process] = Some((f, from, to, None));
                invoked += 1;
            }
            Some((f, ..)) if below(100) < workload.timeout_percent => {
                text += &format!("{process} :info :{f} :timed-out\n")
            }
            Some((.., Some(completion))) => text += &format!("{process} {completion}\n"),
            Some((f, from, to, None)) => {
                let at = if below(100) < workload.bug_percent {
                    below(past.len() as u32) as usize
                } else {
                    past.len() - 1
                };
                let (value, echo) = (past[at].clone(), argument(f, &from, &to));
                let (completion, next) = match f {
                    "read" => (format!(":ok :read {value:?}"), value),
                    "cas" if value != from => (format!(":fail :cas {echo}"), value),
                    "append" => (format!(":ok :append {echo}"), value + &to),
                    _ => (format!(":ok :{f} {echo}"), to.clone()),
                };
                past.push(next);
                pending[process] = Some((f, from, to, Some(completion)));
            }
        }
    }
    text
}

fn read(text: &str, strict_cas: bool) -> History {
    crate::read(text.as_bytes(), &Options { initial: Some("\"\"".into()), strict_cas, ..Options::default() })
        .unwrap()
}

/// Tries every order that includes the required operations, on plain strings.
fn brute_force(value: &str, rest: &[&Operation], is_required: &dyn Fn(&Operation) -> bool) -> bool {
    let text = |value: &Value| value.text().unwrap_or_default().to_owned();
    !rest.iter().any(|operation| is_required(operation))
        || rest.iter().any(|next| {
            let others = rest.iter().copied().filter(|other| other.start.event != next.start.event);
            let (skipped, later): (Vec<_>, Vec<_>) =
                others.partition(|other| other.deadline() < next.start.event);
            let after = match (&next.action, next.outcome) {
                (Action::Other(label), _) => panic!("{label} is not on a register"),
                (_, Outcome::Failed) => None,
                (Action::Read(seen), _) => {
                    (is_required(next) && text(seen) == value).then(|| value.to_owned())
                }
                (Action::Cas { from, .. }, Outcome::Mismatch) => {
                    (text(from) != value).then(|| value.to_owned())
                }
                (Action::Cas { from, to }, _) => (text(from) == value).then(|| text(to)),
                (Action::Write(to), _) => Some(text(to)),
                (Action::Append(suffix), _) => Some(value.to_owned() + &text(suffix)),
            };
            !skipped.into_iter().any(is_required)
                && after.is_some_and(|after| brute_force(&after, &later, is_required))
        })
}

#[test]
fn verdicts_explanations_and_shortcuts_agree_with_brute_force() {
    let (mut valid, mut reasons) = (0, Vec::new());
    for seed in 0..3_000 {
        let values = [2, 12, 1_000][seed as usize % 3];
        let text = simulate(
            seed,
            Workload {
                operations: 10,
                processes: 3,
                values,
                appends: seed % 2 == 0,
                timeout_percent: 10,
                bug_percent: 40,
            },
        );
        // A write that falsely reports failure leaves a value that nothing wrote.
        let text = text.replacen(":ok :write", ":fail :write", usize::from(seed % 7 == 0));
        let history = read(&text, seed % 5 == 0);
        let all = Vec::from_iter(&history.operations);
        let expected =
            brute_force("", &all, &|operation| matches!(operation.outcome, Outcome::Ok | Outcome::Mismatch));
        let assert_conflicts = |found: &Contradiction| {
            let is_cited = |operation: &Operation| {
                found.others.iter().chain([&found.culprit]).any(|cited| std::ptr::eq(*cited, operation))
            };
            assert!(!expected && !brute_force("", &all, &is_cited), "{:?}\n{text}", found.reason);
        };
        match decide(&history, BUDGET_DEFAULT) {
            Verdict::Linearizable => {
                assert!(expected, "{text}");
                valid += 1;
            }
            Verdict::Contradiction(found) => {
                assert_conflicts(&found);
                reasons.push(found.reason);
            }
            Verdict::Undecided { .. } => panic!("undecided:\n{text}"),
        }
        // Histories this small rarely reach the incomplete methods by themselves.
        for register in Register::all(&history) {
            stale::all(&register).for_each(|found| assert_conflicts(&found));
            if let Some(narrowed) = Search::whole(&register).with_open_unknowns(1) {
                assert!(
                    expected || !matches!(narrowed.run(10_000, &mut Budget(30_000)), Found::Order),
                    "{text}"
                );
            }
        }
    }
    assert!(valid > 500, "{valid}");
    for reason in [Reason::Unwritten, Reason::Stale, Reason::Conflict] {
        assert!(reasons.iter().filter(|found| **found == reason).count() > 20, "{reason:?}");
    }
}

#[test]
fn hundreds_of_timeouts_on_one_register_are_decided() {
    for (values, appends) in [(5, false), (1_000_000_000, false), (1_000_000_000, true)] {
        let text = simulate(
            1,
            Workload { operations: 4_000, processes: 5, values, appends, timeout_percent: 4, bug_percent: 0 },
        );
        assert!(text.matches(":info").count() > 200);
        assert!(
            matches!(decide(&read(&text, false), BUDGET_DEFAULT), Verdict::Linearizable),
            "{values} {appends}"
        );
        if !appends {
            let history = read(&(text + "9 :invoke :read nil\n9 :ok :read \"\""), false);
            assert!(
                matches!(decide(&history, BUDGET_DEFAULT), Verdict::Contradiction(found) if &*found.culprit.process == "9")
            );
        }
    }
}

/// Concurrent writes to key 0, and then reads of all their values, which only an exhaustive search refutes.
fn hard_key(writers: u32) -> String {
    let writes = |kind| String::from_iter((0..writers).map(|at| format!("{at} :{kind} :write [0 {at}]\n")));
    let invocations = String::from_iter((0..writers).map(|at| format!("{at} :invoke :read [0 nil]\n")));
    writes("invoke") + &writes("ok") + &invocations + &writes("ok").replace("write", "read")
}

#[test]
fn a_limit_leaves_a_history_undecided() {
    let history = read(&hard_key(8), false);
    assert!(matches!(decide(&history, 10), Verdict::Undecided { limit: Limit::Budget, .. }));
    assert!(
        matches!(decide(&history, BUDGET_DEFAULT), Verdict::Contradiction(found) if found.others.len() == 1)
    );
    assert!(matches!(
        decide(&read(&hard_key(65), false), BUDGET_DEFAULT),
        Verdict::Undecided { limit: Limit::Concurrency, .. }
    ));
}

#[test]
fn a_hard_key_does_not_hide_a_contradiction_on_another() {
    let history = read(&(hard_key(40) + &hard_key(2).replace("[0 ", "[1 ")), false);
    assert!(matches!(decide(&history, 10_000), Verdict::Contradiction(found) if found.culprit.key == 1));
}
