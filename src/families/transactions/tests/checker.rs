//! The monitor and the history checker find anomalies by themselves, without the reference model that `check` also runs.

use std::sync::Arc;

use lamplight_check::evidence::{Lang, in_language};
use lamplight_check::history::{Operation, OperationLog, OperationOf};
use lamplight_check::range::check_audited;
use lamplight_check::run::{Plan, Scope, Subject};
use lamplight_check::{Checkable, Judgement};
use lamplight_protocol::{ClientId, Participant, RequestId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Scratch, Step, Watcher, Workload};
use lamplight_transactions::Transactions;
use lamplight_transactions::protocol::{
    AbortCause, Answer, Command, Isolation, Key, Options, Read, Statement, Violation,
};

type Exchange = (Command, Answer);

fn key(name: &str) -> Key {
    name.parse().unwrap()
}

/// Only the protocol can construct a `Read`, so this changes one from a real run.
fn read(name: &str, value: i64) -> Read {
    static TEMPLATE: std::sync::OnceLock<Read> = std::sync::OnceLock::new();
    let mut read = *TEMPLATE.get_or_init(|| {
        let (nodes, workload) = (Options::default().nodes(1), Some(Workload::default()));
        let mut cluster = Cluster::<Transactions>::new(
            Arc::new(ClusterSetup { nodes, workload, ..ClusterSetup::default() }),
            0,
        );
        let mut log = OperationLog::default();
        (0..2_000).for_each(|_| drop(cluster.step(&mut Scratch::default(), &mut log)));
        let first = log.operations().iter().find_map(|operation| match &operation.answered {
            Some((_, Answer::Committed { reads, .. })) => reads.first().copied(),
            _ => None,
        });
        first.unwrap()
    });
    (read.key, read.value) = (key(name), Some(value));
    read
}

fn run(reads: &[(&str, i64)], writes: &[(&str, i64)]) -> Command {
    let gets = reads.iter().map(|(name, _)| Statement::Get { key: key(name) });
    let puts = writes.iter().map(|(name, value)| Statement::Put { key: key(name), value: *value });
    Command::Run { statements: gets.chain(puts).collect() }
}

fn commits(start_ts: u64, commit_ts: u64, reads: &[(&str, i64)], writes: &[(&str, i64)]) -> Exchange {
    let results = reads.iter().map(|(name, value)| read(name, *value)).collect();
    let commit_ts = (!writes.is_empty()).then_some(commit_ts);
    (run(reads, writes), Answer::Committed { start_ts, commit_ts, reads: results })
}

fn sees(start_ts: u64, reads: &[(&str, i64)]) -> Exchange {
    commits(start_ts, 0, reads, &[])
}

/// Each client's exchanges follow one another, and those at one position overlap. Alice and Bob start with 100 each.
fn judge(isolation: Isolation, clients: &[&[Exchange]]) -> Judgement {
    let mut history: Vec<OperationOf<Transactions>> = Vec::new();
    for (client, exchanges) in (0..).zip(clients) {
        history.extend((1..).zip(*exchanges).map(|(position, (command, answer))| Operation {
            client: ClientId(client),
            request: RequestId(position.into()),
            command: command.clone(),
            asked: 100 * position,
            reached: Vec::new(),
            answered: Some((100 * position + 1 + u32::from(client), answer.clone())),
        }));
    }
    history.sort_by_key(|operation| operation.asked);
    let mut setup = ClusterSetup::<Transactions>::default();
    (setup.options.isolation, setup.options.accounts) = (isolation, 2);
    Transactions::judge(&setup, &history)
}

#[track_caller]
fn assert_anomaly(names: [&str; 2], isolation: Isolation, clients: &[&[Exchange]]) {
    for (lang, name) in [Lang::En, Lang::Zh].into_iter().zip(names) {
        let judgement = in_language(lang, || judge(isolation, clients));
        assert!(
            matches!(&judgement, Judgement::Broken(text) if text.starts_with(name)),
            "{name}: {judgement:?}"
        );
    }
}

#[test]
fn the_anomalies_that_snapshot_isolation_forbids_are_named() {
    let named = |names, clients: &[&[Exchange]]| assert_anomaly(names, Isolation::Snapshot, clients);
    let aborted = (run(&[], &[("alice", 1)]), Answer::Aborted(AbortCause::RolledBack));
    named(["aborted read", "读到已中止的写入"], &[&[aborted, sees(2, &[("alice", 1)])]]);
    let twice = commits(1, 2, &[], &[("alice", 1), ("alice", 2)]);
    named(["intermediate read", "读到中间值"], &[&[twice, sees(3, &[("alice", 1)])]]);
    named(["dirty read", "脏读"], &[&[sees(1, &[("alice", 7)])]]);
    let update = |ts| commits(ts, ts + 2, &[("alice", 100)], &[("alice", 101)]);
    named(["lost update", "更新丢失"], &[&[update(1)], &[update(2)]]);
    named(["lost update", "更新丢失"], &[&[update(1), update(4)]]);
    let both = |ts| commits(ts, ts + 2, &[], &[("alice", 1), ("bob", 2)]);
    named(["write-write conflict", "写写冲突"], &[&[both(1)], &[both(2)]]);
    named(["read skew", "读偏斜"], &[&[both(1), sees(4, &[("alice", 1), ("bob", 100)])]]);
    named(["stale read", "过期读"], &[&[both(1), sees(4, &[("bob", 100)])]]);
    named(["stale snapshot", "过期快照"], &[&[both(1), sees(2, &[("bob", 100)])]]);
    named(["read from the future", "读到未来的值"], &[&[both(1)], &[sees(2, &[("bob", 2)])]]);
    named(["duplicate timestamp", "时间戳重复"], &[&[sees(1, &[])], &[sees(1, &[])]]);
    let begin = || (Command::Begin, Answer::Begun { start_ts: 1 });
    let get = |value| (Command::Get { key: key("bob") }, Answer::Value(read("bob", value)));
    named(["non-repeatable read", "不可重复读"], &[&[begin(), get(100), get(2)]]);
    let put = (Command::Put { key: key("bob"), value: 2 }, Answer::Buffered);
    named(["own write not read", "未读到自己的写入"], &[&[begin(), put, get(100)]]);
}

#[test]
fn an_unknown_outcome_takes_effect_at_most_once_and_entirely() {
    let after =
        |command: &Command, reads: &[Exchange]| [&[(command.clone(), Answer::Unknown)], reads].concat();
    let write = run(&[], &[("alice", 1), ("bob", 2)]);
    let (old, new) = (|ts| sees(ts, &[("alice", 100)]), |ts| sees(ts, &[("alice", 1)]));
    assert_eq!(judge(Isolation::Snapshot, &[&after(&write, &[old(2), new(4), new(5)])]), Judgement::Kept);
    assert_anomaly(["stale read", "过期读"], Isolation::Snapshot, &[&after(&write, &[new(3), old(4)])]);
    let half = sees(3, &[("alice", 1), ("bob", 100)]);
    assert_anomaly(["read skew", "读偏斜"], Isolation::Snapshot, &[&after(&write, &[half])]);
    let transfer = Command::Transfer { from: key("alice"), to: key("bob"), amount: 30 };
    let balances = |bob| after(&transfer, &[sees(3, &[("alice", 70), ("bob", bob)])]);
    assert_eq!(judge(Isolation::Snapshot, &[&balances(130)]), Judgement::Kept);
    assert_anomaly(["wrong total", "总额不符"], Isolation::Snapshot, &[&balances(100)]);
}

#[test]
fn only_the_serializable_level_forbids_write_skew_and_the_read_only_anomaly() {
    let reads = [("alice", 100), ("bob", 100)];
    let skew: [&[Exchange]; 2] =
        [&[commits(1, 3, &reads, &[("alice", 1)])], &[commits(2, 4, &reads, &[("bob", 2)])]];
    assert_eq!(judge(Isolation::Snapshot, &skew), Judgement::Kept);
    assert_anomaly(["write skew", "写偏斜"], Isolation::Serializable, &skew);
    let writers = [commits(1, 5, &reads, &[("alice", 1)]), commits(2, 3, &[], &[("bob", 2)])];
    let reader = [sees(4, &[("alice", 100), ("bob", 2)])];
    assert_eq!(judge(Isolation::Serializable, &[&writers[..1], &writers[1..]]), Judgement::Kept);
    assert_anomaly(
        ["anti-dependency cycle", "反依赖环"],
        Isolation::Serializable,
        &[&writers[..1], &writers[1..], &reader],
    );
}

struct FirstViolation(Option<Violation>);

impl Watcher<Transactions> for FirstViolation {
    fn step(&mut self, _: &Cluster<Transactions>, step: &Step<'_, Transactions>) {
        self.0 = self.0.or(step.violation.copied());
    }
}

/// The monitor's verdict on a run with one replica in each group, random faults and one broken rule.
fn first_violation(rule: u8, seed: u64) -> Option<Violation> {
    let stream = &mut Stream::new(seed, 1 << 40);
    let mut setup = Transactions::draw_setup(1, stream);
    let mut faults = Transactions::fault_model(&setup);
    Transactions::harden(&mut setup, &mut faults, stream);
    (setup.clients, setup.chaos) = (6, Some(faults.draw_chaos(setup.nodes, stream)));
    Transactions::break_rule(&mut setup.options, rule);
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), seed), Scratch::default());
    let mut watcher = FirstViolation(None);
    while watcher.0.is_none() && cluster.steps() < 4_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {
    }
    watcher.0
}

#[test]
fn each_broken_rule_violates_an_invariant() {
    for (rule, name) in (0..).zip(Transactions::RULES) {
        assert!((0..2_000).any(|seed| first_violation(rule, seed).is_some()), "{}", name.name);
    }
}

/// The conformance suite has groups of five.
#[test]
fn groups_of_one_to_four_replicas_are_clean() {
    for nodes in 1..=4 {
        let subject = Subject::<Transactions>::Protocol { nodes, adjust: |_| {}, broken: None };
        let (seeds, plan) = (0..lamplight_testkit::soak::count(12, 1_000), Plan::of::<Transactions>());
        let (report, _) = check_audited(&subject, seeds, plan, Scope::default(), 5, &|| true);
        let found: Vec<_> = report.failures.iter().map(|(seed, failure)| (seed, &failure.finding)).collect();
        assert!(found.is_empty(), "{nodes} replicas: {found:#?}");
    }
}
