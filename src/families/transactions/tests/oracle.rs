//! Runs the schedules that `oracle/record` ran on a real PostgreSQL, on whole clusters, and compares the outcomes.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_transactions::protocol::{Answer, Command, Isolation, Key, Options};
use serde::Deserialize;

use crate::store::Store;

/// The keys that take the place of the transcript's x, y and z.
const KEYS: [(&str, &str); 3] = [("x", "alice"), ("y", "bob"), ("z", "carol")];

#[derive(Deserialize, Debug)]
struct Schedule {
    name: String,
    level: String,
    steps: Vec<Step>,
    #[serde(rename = "final")]
    values: Vec<i64>,
}

#[derive(Deserialize, Debug)]
struct Step {
    txn: u16,
    op: String,
    key: Option<String>,
    value: Option<i64>,
    read: Option<i64>,
    /// The SQLSTATE of a statement that failed.
    error: Option<String>,
}

#[derive(PartialEq, Debug)]
struct Outcome {
    reads: Vec<i64>,
    committed: BTreeSet<u16>,
    values: Vec<i64>,
}

fn schedules() -> impl Iterator<Item = Schedule> {
    // The first line has the server's version.
    include_str!("../oracle/postgres.ndjson").lines().skip(1).map(|line| serde_json::from_str(line).unwrap())
}

fn key(name: &str) -> Key {
    KEYS.iter().find(|(theirs, _)| *theirs == name).unwrap().1.parse().unwrap()
}

fn theirs(schedule: &Schedule) -> Outcome {
    let has_failed = |txn| schedule.steps.iter().any(|step| step.txn == txn && step.error.is_some());
    let commits = schedule.steps.iter().filter(|step| step.op == "commit" && !has_failed(step.txn));
    Outcome {
        reads: schedule.steps.iter().filter_map(|step| step.read).collect(),
        committed: commits.map(|step| step.txn).collect(),
        values: schedule.values.clone(),
    }
}

fn ours(schedule: &Schedule, seed: u64) -> Outcome {
    let mut options = Options::default();
    options.isolation =
        if schedule.level == "serializable" { Isolation::Serializable } else { Isolation::Snapshot };
    let mut store = Store::new(options, seed);
    let (mut begun, mut reads, mut committed) = (BTreeMap::new(), Vec::new(), BTreeSet::new());
    for step in &schedule.steps {
        let client = step.txn - 1;
        begun.entry(client).or_insert_with(|| store.execute(client, Command::Begin));
        let command = match (step.op.as_str(), step.key.as_deref().map(key)) {
            ("get", Some(key)) => Command::Get { key },
            ("put", Some(key)) => Command::Put { key, value: step.value.unwrap() },
            ("commit", _) => Command::Commit,
            _ => Command::Rollback,
        };
        match store.execute(client, command) {
            // PostgreSQL reports a conflict at the write and executes nothing after it. We report it at the commit.
            Answer::Value(read) if step.error.is_none() => reads.push(read.value.unwrap()),
            Answer::Committed { .. } => assert!(committed.insert(step.txn)),
            Answer::Value(_) | Answer::Buffered | Answer::Aborted(_) => {}
            other => panic!("{other:?} in {schedule:?}"),
        }
    }
    let values = store.read(&KEYS.map(|(name, _)| key(name))).into_iter().flatten().collect();
    Outcome { reads, committed, values }
}

/// The transactions that commit here, where an optimistic design must differ.
fn expected_difference(schedule: &Schedule) -> Option<BTreeSet<u16>> {
    match (schedule.name.as_str(), schedule.level.as_str()) {
        // PostgreSQL's first writer holds a row lock, and wins. Here the first committer wins.
        ("the second writer commits first", _) => Some([2].into()),
        // PostgreSQL can order the reader before the writer. Here the order is that of the commit timestamps.
        ("a read is overwritten", "serializable") => Some([2].into()),
        _ => None,
    }
}

#[test]
fn hermitage_and_random_schedules_end_as_in_postgresql() {
    let (mut compared, mut with_conflict) = (0, 0);
    for (seed, schedule) in
        (0..).zip(schedules()).filter(|(_, schedule)| expected_difference(schedule).is_none())
    {
        assert_eq!(ours(&schedule, seed), theirs(&schedule), "{schedule:?}");
        compared += 1;
        with_conflict += usize::from(schedule.steps.iter().any(|step| step.error.is_some()));
    }
    assert!(compared == 219 && with_conflict >= 30, "{compared} schedules, {with_conflict} with a conflict");
}

#[test]
fn the_documented_differences_are_real() {
    let differences: Vec<_> =
        schedules().filter_map(|schedule| Some((expected_difference(&schedule)?, schedule))).collect();
    assert_eq!(differences.len(), 3);
    for (committed, schedule) in differences {
        assert_eq!(ours(&schedule, 1).committed, committed, "{schedule:?}");
        assert_ne!(theirs(&schedule).committed, committed, "{schedule:?}");
    }
}
