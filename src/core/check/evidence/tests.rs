use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::capture::capture;
use super::*;
use crate::protocol::{ClientId, NodeId, NodeSet};

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Lease {
    owner: Option<NodeId>,
    expires_us: i64,
    is_alive: bool,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Message {
    Prepare { ballot: u32, slot: u64 },
    KeepAlive(Lease),
    Batch(Vec<Message>),
    Ping,
}

const LEASE: Lease = Lease { owner: Some(NodeId(1)), expires_us: 300, is_alive: true };

fn prepare(ballot: u32) -> Message {
    Message::Prepare { ballot, slot: 2 }
}

fn sending(message: &Message) -> Action {
    Action { verb: Verb::Send(Some(NodeId(2))), value: quote(message) }
}

fn told(actual: &[Message], due: &[Message]) -> [String; 2] {
    [Lang::En, Lang::Zh].map(|lang| in_language(lang, || in_order(actual, due, sending).unwrap_err().into()))
}

#[test]
fn findings_are_english_except_inside_another_language() {
    let finding = || crate::evidence!("{} voted twice", "{} 投了两次票", "n1");
    assert_eq!(in_language(Lang::Zh, finding), "n1 投了两次票");
    assert_eq!(finding(), "n1 voted twice");
}

#[test]
fn a_value_has_labels_and_units() {
    let text = || quote(&Message::KeepAlive(LEASE)).to_string();
    assert_eq!(text(), "KeepAlive (owner n2, expires 300 µs, alive: yes)");
    assert_eq!(in_language(Lang::Zh, text), "KeepAlive（持有者 n2，过期时间 300 µs，有效：是）");
    assert_eq!(quote(&(None::<u8>, Ok::<_, u8>("x"))).to_string(), "(none, “x”)");
    assert_eq!(quote(&(Message::Ping, NodeId(1))).to_string(), "Ping (n2)");
}

#[test]
fn nodes_are_recognized_by_their_type() {
    let value = (1u16, &NodeId(1), NodeSet::all(2), BTreeMap::from([(ClientId(0), vec![NodeId(4)])]));
    assert_eq!(quote(&value).to_string(), "(1, n2, [n1, n2], [(c1, [n5])])");
}

#[test]
fn length_and_depth_are_bounded() {
    assert_eq!(quote(&Vec::from_iter(1..100)).to_string(), "[1, 2, 3, 4, 5, 6, …]");
    assert_eq!(list(1..=6), "[1, 2, 3, 4, 5, 6]");
    assert_eq!(quote(&"灯".repeat(500)).to_string(), format!("“{}…”", "灯".repeat(80)));
    let deep = (0..20).fold(Message::Ping, |inner, _| Message::Batch(vec![inner]));
    assert_eq!(quote(&deep).to_string(), "Batch ([Batch ([Batch ([Batch (…)])])])");
}

#[test]
fn missing_and_unexpected_effects_are_quoted_whole() {
    assert_eq!(
        told(&[], &[prepare(3)]),
        ["does not send Prepare (ballot 3, slot 2) to n3", "没有向 n3 发送 Prepare（提案编号 3，槽位 2）"]
    );
    assert_eq!(told(&[Message::Ping], &[])[0], "sends Ping to n3, which no rule calls for");
    let unexpected = Evidence::unexpected(sending(&Message::Ping));
    assert_eq!(unexpected.although("it has left"), "sends Ping to n3, although it has left");
}

#[test]
fn a_mismatch_names_only_the_fields_that_differ() {
    assert_eq!(
        told(&[Message::Ping, prepare(3)], &[Message::Ping, prepare(4)])[0],
        "sends Prepare (ballot 3) to n3, but should send Prepare (ballot 4) to n3"
    );
    assert_eq!(
        told(&[prepare(3)], &[Message::Ping])[0],
        "sends Prepare (ballot 3, slot 2) to n3, but should send Ping to n3"
    );
}

#[test]
fn a_difference_at_the_end_of_a_long_list_is_shown() {
    let finding = crate::agree!(Vec::from_iter(0..50), Vec::from_iter(0..51), "its log", "日志");
    assert_eq!(finding.unwrap_err(), "has […] as its log, but its inputs give […, 50]");
}

#[test]
fn a_notation_receives_the_original_value() {
    let batch = || Message::Batch(vec![prepare(70_000), Message::KeepAlive(LEASE), Message::Ping]);
    let notation = Notation::of(move |it: Message, _| if it == batch() { "same" } else { "other" });
    assert_eq!(capture(&(7, Some(batch())), vec![notation]).to_string(), "(7, same)");
}

#[test]
fn a_notation_does_not_hide_a_difference() {
    let value = |lease| capture(&lease, vec![Notation::of(|_: Lease, _| "a lease")]);
    let evidence =
        Evidence::wrong_state("its lease".into(), value(LEASE), value(Lease { owner: None, ..LEASE }));
    assert_eq!(
        evidence.about(NodeId(0)),
        "n1 has Lease (owner n2) as its lease, but its inputs give Lease (owner: none)"
    );
}

#[test]
fn any_order_counts_duplicates_and_a_pass_quotes_nothing() {
    assert_eq!(in_any_order(&[1, 2], &[2, 1], |_| panic!("quoted")), Ok(()));
    assert_eq!(in_order([1, 2], [1, 2], |_| panic!("quoted")), Ok(()));
    let twice = in_any_order(&[Message::Ping, Message::Ping], &[Message::Ping], sending);
    assert_eq!(twice, Err(Evidence::unexpected(sending(&Message::Ping))));
}
