//! Each scenario tells the story that its title promises, and what people type reads back.

use lamplight_scene::{Lang, Portray, Workbench};
use lamplight_testkit::open;
use lamplight_transactions::Transactions;

const STEPS_MAX: u32 = 6_000;

/// A scenario, read from the start.
struct Story {
    bench: Box<dyn Workbench>,
    step: u32,
}

impl Story {
    fn of(name: &str) -> Story {
        Story { bench: open::<Transactions>(&format!("transactions/{name}")), step: 1 }
    }

    /// Goes on to the first step at which the condition holds.
    #[track_caller]
    fn until(&mut self, text: &str) -> &mut Story {
        let condition = self.bench.condition(text).unwrap();
        let Some(step) = self.bench.until(&condition, self.step, STEPS_MAX) else { panic!("never: {text}") };
        self.step = step;
        self.holds("not violated")
    }

    #[track_caller]
    fn holds(&mut self, text: &str) -> &mut Story {
        let condition = self.bench.condition(text).unwrap();
        assert!(self.bench.holds_at(&condition, self.step), "step {}: {text}", self.step);
        self
    }

    /// The sentence of this step has these words, and Watch does not skip it.
    #[track_caller]
    fn says(&mut self, words: &str) -> &mut Story {
        let sentence = self.bench.sentence(self.step, Lang::En).unwrap().text;
        assert!(sentence.contains(words), "{sentence}");
        assert_eq!(self.bench.notable_steps(self.step - 1, self.step), [self.step], "routine: {sentence}");
        self
    }

    #[track_caller]
    fn headline(&mut self, expected: &str) -> &mut Story {
        self.bench.seek(self.step);
        assert_eq!(self.bench.stage(Lang::En).headline, expected);
        self
    }
}

#[test]
fn a_transfer_commits_at_its_primary_key_first() {
    Story::of("transfer")
        .until("shard 1a.alice_lock = 1 and shard 2a.bob_lock = 1")
        .holds("PD 1 leads and shard 1a.leads_shard = 1 and shard 2a.leads_shard = 2")
        .headline("T1 holds locks on alice and bob, and is undecided.")
        .until("any node.alice = 70")
        .says("Shard 1a commits alice for T1")
        .headline("T1 is committed at its primary key, alice, and still holds a lock on bob.")
        .until("c1.result = committed")
        .holds("shard 2a.bob = 100 and gateway 1.commit_ts = 2 and gateway 1.primary = alice")
        .until("c2 was answered")
        .holds("c2.result = '70 130' and no node holds locks");
}

#[test]
fn the_headline_follows_a_commit_through_the_raft_log() {
    let mut story = Story::of("transfer");
    story.until("shard 1a.alice_lock = 1 and shard 2a.bob_lock = 1");
    let first = story.step;
    story.until("any node.alice = 70");
    let mut headlines = Vec::from_iter((first..story.step).map(|step| {
        story.bench.seek(step);
        story.bench.stage(Lang::En).headline
    }));
    headlines.dedup();
    assert_eq!(
        headlines,
        [
            "T1 holds locks on alice and bob, and is undecided.",
            "T1 holds locks on alice and bob. Its Commit is in the Raft log, and not applied yet."
        ]
    );
}

#[test]
fn a_reader_rolls_back_a_transfer_whose_gateway_died_before_the_commit() {
    Story::of("crash-before-commit")
        .until("any node holds locks")
        .until("gateway 1 is down")
        .headline("T1 holds locks on alice and bob, and is undecided. No gateway coordinates it.")
        .until("shard 1a.rollback_records = 1")
        .says("has outlived its TTL")
        .holds("time >= 700ms and shard 2a.bob_lock = 1")
        .until("c2 was answered")
        .holds("c2.result = '100 100' and no node.commit_records >= 1 and shard 2a.bob_lock = 0")
        .until("c1.result = unknown");
}

#[test]
fn a_reader_finishes_a_transfer_whose_gateway_died_after_the_commit() {
    Story::of("crash-after-commit")
        .until("any node.alice = 70")
        .until("gateway 1 is down")
        .holds("shard 2a.bob_lock = 1 and c1 waits")
        .until("sends ResolveLock from gateway 2")
        .says("commit bob on T1's behalf")
        .holds("shard 2a.bob = 100")
        .until("c2 was answered")
        .holds("c2.result = '70 130' and time < 700ms")
        .until("c1.result = unknown");
}

#[test]
fn a_new_leader_completes_the_commit() {
    Story::of("leader-crash")
        .until("gateway 1.phase = committing")
        .until("shard 1a is down")
        .holds("no node.alice = 70")
        .headline("No leader is ready in shard 1.")
        .until("any node.alice = 70")
        .holds("gateway 1.phase = committing and shard 1b.leads_shard = 1")
        .until("c1.result = committed")
        .until("shard 2a.bob = 130");
}

#[test]
fn the_rollback_record_refuses_a_late_prewrite() {
    Story::of("late-prewrite")
        .until("shard 1a.rollback_records = 1")
        .holds("gateway 1.phase = prewriting and shard 2a.bob_lock = 1")
        .until("c2.result = 100")
        .until("sends KeyResponse to gateway 1")
        .says("refuses T1's late prewrite of alice")
        .until("c1.result = aborted")
        .holds("shard 1a.alice = 100 and no node holds locks");
}

#[test]
fn the_second_writer_of_a_key_aborts() {
    Story::of("write-conflict")
        .until("shard 1a.alice_lock = 1 and shard 2a.dave_lock = 2")
        .until("gateway 2 aborted")
        .says("got to alice first")
        .until("no node holds locks")
        .holds("c1.result = committed and c2.result = aborted")
        .headline("No key is locked. Balances: alice = 70, bob = 130, carol = 100, dave = 100.");
}

#[test]
fn snapshot_isolation_lets_both_withdrawals_commit() {
    Story::of("write-skew")
        .until("every client.result = committed")
        .holds("cluster.write_skews = 1 and shard 1a.alice = -50 and shard 2a.bob = -50");
}

#[test]
fn serializability_aborts_one_withdrawal() {
    Story::of("serializable")
        .until("shard 2a.bob_lock = 1")
        .says("which only read it")
        .until("every client was answered")
        .holds("c1.result = committed and c2.result = aborted")
        .holds("cluster.write_skews = 0 and shard 1a.alice = -50 and shard 2a.bob = 100");
}

#[test]
fn a_lock_moves_with_its_slot() {
    Story::of("move")
        .until("shard 1a.alice_lock = 1")
        .until("shard 1a.frozen_slots = 1")
        .holds("cluster.alice_shard = 0 and cluster.alice = 100 and cluster.locked = 2")
        .until("shard 2a.alice_lock = 1")
        .holds("cluster.alice_shard = 2 and cluster.locked = 2 and cluster.epoch = 0")
        .says("installs slot 1, with 1 key and 1 lock")
        .holds("shard 1a.frozen_slots = 1 and gateway 1.alice_shard = 1")
        .until("c1.result = committed")
        .holds("gateway 1.alice_shard = 2 and shard 2a.alice = 70 and not shard 1a.stored_keys has alice");
}

#[test]
fn a_new_shard_takes_slots_only_for_itself() {
    Story::of("rebalance")
        .until("shard 1a.slots = 29 and shard 2a.slots = 35 and shard 3a.slots = 0")
        .until("PD 1.epoch = 2")
        .holds("shard 1a.slots = 18 and shard 2a.slots = 29 and shard 3a.slots = 17")
        .holds("shard 3a.stored_keys has carol and shard 3a.stored_keys has dave and gateway 2.epoch = 0")
        .until("c2.result = '100 100'")
        .holds("gateway 2.epoch = 2 and PD 1.epoch = 2");
}

#[test]
fn garbage_collection_refuses_a_read_of_deleted_versions() {
    Story::of("garbage-collection")
        .until("shard 1a.alice_versions = 2")
        .until("shard 1a.alice_versions = 1")
        .says("deletes 1 record")
        .holds("shard 1a.alice = 70 and gateway 2.phase = open and gateway 2.start_ts < shard 1a.safe_point")
        .until("gateway 2 aborted")
        .says("safe point");
}

#[test]
fn every_audit_of_the_bank_adds_up() {
    let mut story = Story::of("bank");
    story.until("any node aborted").until("shard 3a.commit_records >= 1 and shard 3a.safe_point >= 1");
    let mut audits = 0;
    for sentence in story.bench.sentences(1, story.step, Lang::En) {
        let Some((_, balances)) = sentence.text.split_once("response to read alice bob carol dave: ") else {
            continue;
        };
        assert_eq!(
            balances.split([' ', ',', '.']).filter_map(|word| word.parse::<i64>().ok()).sum::<i64>(),
            400
        );
        audits += 1;
    }
    assert!(audits >= 2, "{audits} audits");
}

#[test]
fn heartbeats_are_routine() {
    let mut story = Story::of("transfer");
    let answered = story.until("c2 was answered").step;
    let later = story.until("time >= 2s").step;
    assert!(later > answered + 300);
    assert_eq!(story.bench.notable_steps(answered, later), Vec::<u32>::new());
}

#[test]
fn commands_and_operations_read_back() {
    for prompt in Transactions::commands(Lang::En) {
        let command = Transactions::parse_command(&prompt.example, Lang::En).unwrap();
        assert_eq!(Transactions::command_text(&command), prompt.example);
    }
    for text in ["move alice 2", "rebalance 3", "readmit"] {
        let operation = Transactions::parse_operation(text, Lang::En).unwrap();
        assert_eq!(Transactions::operation_text(&operation), text);
    }
    let typed = Transactions::parse_command(" RUN Get get put put -5,delete a", Lang::En).unwrap();
    assert_eq!(Transactions::command_text(&typed), "run get get, put put -5, delete a");
}

#[test]
fn an_error_names_the_word_that_is_wrong() {
    for (text, hint) in [
        ("transfer alice bob -1", "“-1” is not an amount"),
        ("get a-b", "“a-b” is not a key"),
        ("put alice five", "“five” is not a value"),
        ("run put alice", "put KEY VALUE"),
        ("transfer alice", "transfer FROM TO AMOUNT"),
    ] {
        let error = Transactions::parse_command(text, Lang::En).unwrap_err();
        assert!(error.contains(hint), "{text}: {error}");
    }
    assert!(Transactions::parse_operation("move alice 0", Lang::En).unwrap_err().contains("from 1 to 4"));
}
