//! Limits, invalid input, and the placement of slots.

use lamplight_protocol::{NodeId, Participant};
use lamplight_sim::Intervention;
use lamplight_transactions::Transactions;
use lamplight_transactions::protocol::{
    AbortCause, Answer, Command, Key, Operation, Options, Routes, ShardId, Slot, Statement,
};

use crate::store::Store;

fn key(name: &str) -> Key {
    name.parse().unwrap()
}

fn put(key: Key, value: i64) -> Command {
    Command::Run { statements: vec![Statement::Put { key, value }] }
}

#[test]
fn invalid_options_are_refused_with_their_field() {
    let error = |change: fn(&mut Options), nodes| {
        let mut options = Options::default();
        change(&mut options);
        Transactions::option_errors(&options, nodes).iter().map(ToString::to_string).collect::<String>()
    };
    assert_eq!(error(|_| {}, 11), "");
    assert!(error(|_| {}, 12).starts_with("nodes: must be one of 5, 8, 11, 14, 17"));
    assert!(error(|options| options.shards = 0, 11).starts_with("shards"));
    assert!(error(|options| options.spare_shards = 2, 11).starts_with("spare_shards"));
    assert!(error(|options| options.lock_ttl_us = 0, 11).starts_with("lock_ttl_us"));
}

#[test]
fn a_key_is_a_short_word() {
    assert_eq!(key("account_0001").as_str(), "account_0001");
    for text in ["", "account_00001", "a b", "账户", "<b>"] {
        assert!(text.parse::<Key>().is_err(), "{text}");
        assert!(serde_json::from_value::<Key>(text.into()).is_err(), "{text}");
    }
}

#[test]
fn an_oversized_transaction_is_aborted() {
    let mut store = Store::new(Options::default(), 1);
    let keys: Vec<_> = (0..17).map(|number| key(&format!("k{number}"))).collect();
    assert_eq!(store.execute(0, Command::Read { keys: keys.clone() }), Answer::Aborted(AbortCause::TooLarge));
    store.execute(0, Command::Begin);
    let answers: Vec<_> = keys.iter().map(|&key| store.execute(0, Command::Put { key, value: 1 })).collect();
    assert_eq!(answers[15..], [Answer::Buffered, Answer::Aborted(AbortCause::TooLarge)]);
    assert_eq!(store.execute(0, Command::Commit), Answer::NoTransaction);
    assert_eq!(store.read(&keys[..1]), [None]);
}

#[test]
fn a_full_slot_has_room_again_after_a_deletion_is_collected() {
    let mut options = Options::default();
    options.gc_lifetime_us = 500_000;
    let mut store = Store::new(options, 1);
    let all = (0..).map(|number| key(&format!("k{number}")));
    let keys: Vec<_> = all.filter(|other| Slot::of(*other) == Slot::of(key("alice"))).take(8).collect();
    for key in &keys[..7] {
        assert!(matches!(store.execute(0, put(*key, 1)), Answer::Committed { .. }));
    }
    assert_eq!(store.execute(0, put(keys[7], 1)), Answer::Aborted(AbortCause::Full { key: keys[7] }));
    store.execute(0, Command::Run { statements: vec![Statement::Delete { key: keys[0] }] });
    let owner = Routes::on_ring(2).owner(Slot::of(keys[0])).0;
    store.until(|store| store.shard(owner).is_some_and(|shard| shard.row(keys[0]).is_none()));
    assert!(matches!(store.execute(0, put(keys[7], 1)), Answer::Committed { .. }));
}

#[test]
fn a_key_with_too_many_versions_has_room_again_after_collection() {
    let mut options = Options::default();
    options.gc_lifetime_us = 60_000_000;
    let (mut store, alice) = (Store::new(options, 1), key("alice"));
    // The initial version is the first of 1,024.
    for value in 1..1_024 {
        assert!(matches!(store.execute(0, put(alice, value)), Answer::Committed { .. }));
    }
    assert_eq!(store.execute(0, put(alice, 0)), Answer::Aborted(AbortCause::Full { key: alice }));
    assert_eq!(store.read(&[alice]), [Some(1_023)]);
    store.until(|store| {
        store.shard(0).and_then(|shard| shard.row(alice)).is_some_and(|row| row.writes.len() < 1_024)
    });
    assert!(matches!(store.execute(0, put(alice, 0)), Answer::Committed { .. }));
}

#[test]
fn a_balance_does_not_overflow() {
    let mut store = Store::new(Options::default(), 1);
    let (from, to) = (key("alice"), key("bob"));
    store.execute(0, put(to, i64::MAX));
    assert!(matches!(store.execute(0, Command::Transfer { from, to, amount: 1 }), Answer::Declined { .. }));
    store.execute(0, Command::Transfer { from, to: from, amount: 30 });
    assert_eq!(store.read(&[from, to]), [Some(100), Some(i64::MAX)]);
}

#[test]
fn a_new_shard_takes_slots_only_for_itself() {
    for shards in 1..4 {
        let (before, after) = (Routes::on_ring(shards), Routes::on_ring(shards + 1));
        let moved: Vec<_> =
            (0..64).map(Slot).filter(|slot| before.owner(*slot) != after.owner(*slot)).collect();
        assert!(
            moved.len() >= 8 && moved.iter().all(|slot| after.owner(*slot) == ShardId(shards)),
            "{moved:?}"
        );
    }
}

#[test]
fn a_drained_shard_keeps_nothing_and_no_value_is_lost() {
    let mut store = Store::new(Options::default(), 1);
    let keys: Vec<_> = Options::default().account_keys().collect();
    store.execute(0, Command::Transfer { from: keys[0], to: keys[1], amount: 30 });
    store.operate(Operation::Rebalance { shards: 1 });
    store.until(|store| store.shard(1).is_some_and(|shard| shard.rows().next().is_none()));
    assert_eq!(store.read(&keys), [70, 130, 100, 100].map(Some));
}

#[test]
fn impatient_clients_do_not_keep_a_gateway_at_a_dead_replica() {
    let mut options = Options::default();
    options.rpc_timeout_us = 60_000_000;
    let first_of_pd = NodeId(options.gateways);
    let mut store = Store::with_client_timeout(options, 1, 300_000);
    store.until(|store| store.cluster.node(first_of_pd).is_some());
    store.intervene(&Intervention::Pause { node: first_of_pd });
    let answers: Vec<_> = (0..6).map(|_| store.execute(0, put(key("alice"), 1))).collect();
    assert_eq!(answers[0], Answer::Unknown);
    assert!(matches!(answers[5], Answer::Committed { .. }), "{answers:?}");
}
