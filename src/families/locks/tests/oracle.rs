//! Replays the transcripts of real servers that `oracle/record` wrote.

use lamplight_locks::protocol::Owner;
use lamplight_locks::protocol::etcd::{Change, Store};
use lamplight_locks::protocol::redis::{Keyspace, Reply};
use lamplight_protocol::NodeId;
use lamplight_raft::protocol::group::StateMachine;
use serde_json::{Value, json};

/// The first line has the server's version.
fn lines(transcript: &str) -> impl Iterator<Item = Value> {
    transcript.lines().skip(1).map(|line| serde_json::from_str(line).unwrap())
}

#[test]
fn redis_gives_the_same_replies() {
    let (mut keys, mut commands, mut expiries) = (Keyspace::default(), 0, 0);
    for line in lines(include_str!("../oracle/redis.ndjson")) {
        let wall_us = line["wall_us"].as_i64().unwrap();
        expiries += usize::from({ keys }.expire(wall_us).is_some());
        let reply = match keys.execute(serde_json::from_value(line["command"].clone()).unwrap(), wall_us) {
            Reply::Nil => Value::Null,
            Reply::Ok => json!("OK"),
            Reply::Value(owner) => json!(owner.nonce.to_string()),
            Reply::Integer(number) => json!(number),
            other => panic!("a keyspace does not reply {other:?}"),
        };
        assert_eq!(reply, line["reply"], "{line}");
        commands += 1;
    }
    assert!(commands == 1_000 && expiries >= 10, "{commands} commands, {expiries} expiries");
}

#[test]
fn etcd_has_the_same_leases_keys_and_revisions() {
    let (mut store, mut longest_queue) = (Store::default(), 0);
    for line in lines(include_str!("../oracle/etcd.ndjson")) {
        let lease = Owner { node: NodeId(0), nonce: line["lease"].as_u64().unwrap() as u32 };
        let change = match line["change"].as_str().unwrap() {
            "Grant" => Change::Grant(lease),
            "Enqueue" => Change::Enqueue(lease),
            "Revoke" | "Expire" => Change::Revoke(lease),
            other => panic!("unknown change {other}"),
        };
        let status = store.apply(0, None, &change);
        let queue: Vec<_> = store.queue().iter().map(|(lease, created)| (lease.nonce, created)).collect();
        let theirs = json!([line["alive"], line["revision"], line["queue"]]);
        assert_eq!(json!([status.is_alive, status.revision, queue]), theirs, "{line}");
        longest_queue = longest_queue.max(queue.len());
    }
    assert!(longest_queue >= 5, "{longest_queue}");
}
