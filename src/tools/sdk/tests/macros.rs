//! What the SDK's macros accept and generate. This runs no check, because that would compile the simulator again.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use lamplight_sdk::*;
use serde_json::{Value, json};

#[data]
struct Unit;

/// A further derive in the macro would conflict with `Default` below.
#[data]
#[derive(Copy, Eq, PartialOrd, Ord, Hash)]
struct Tuple(u64, bool);

impl Default for Tuple {
    fn default() -> Self {
        Tuple(1, true)
    }
}

/// It repeats traits that the macro derives, and its `f64` rules out `Eq`, `Ord` and `Hash`.
#[lamplight_sdk::data]
#[derive(Clone, std::fmt::Debug, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Named {
    r#type: String,
    load_factor: f64,
}

#[data]
enum Timer {
    Election,
    Heartbeat,
}

#[data]
enum Message {
    Ping,
    Store(NodeId, Tuple),
    StoreOk { keys: Vec<String> },
}

/// A field of the state needs only these traits.
#[derive(Clone, PartialEq, Debug, Default)]
struct Opaque(f64);

#[state]
#[derive(Clone, Default)]
struct Server {
    r#type: &'static str,
    term: u64,
    is_ready: bool,
    leader: Option<NodeId>,
    log: Vec<Tuple>,
    queue: VecDeque<Opaque>,
    votes: BTreeSet<NodeId>,
    pending: BTreeMap<RequestId, Opaque>,
    opaque: Opaque,
}

#[lamplight_sdk::state]
struct Stateless;

impl Protocol for Server {
    type Message = Message;
    // Only the macro makes it `Copy` and `Eq`.
    type Timer = Timer;
    type Record = Tuple;
    type Request = Never;
    type Response = Never;

    const NAME: &str = "server";

    fn start(_: &mut Context<Self>, log: Vec<Tuple>) -> Self {
        Server { log, ..Server::default() }
    }

    fn on_message(&mut self, cx: &mut Context<Self>, from: NodeId, message: Message) {
        cx.send(from, message);
    }
}

engine!(Server);

/// Users' links and scripts hold requests in this form.
#[test]
fn data_keeps_its_json() {
    fn assert_json<T: Data>(value: T, expected: Value) {
        assert_eq!(serde_json::to_value(&value).unwrap(), expected);
        assert_eq!(serde_json::from_value::<T>(expected).unwrap(), value);
    }
    assert_json(Unit, json!(null));
    assert_json(Timer::Heartbeat, json!("Heartbeat"));
    assert_json(Named { r#type: "a".into(), load_factor: 0.5 }, json!({"type": "a", "loadFactor": 0.5}));
    assert_json(Message::Ping, json!("Ping"));
    assert_json(Message::Store(NodeId(2), Tuple::default()), json!({"Store": ["n3", [1, true]]}));
    assert_json(Message::StoreOk { keys: vec!["a".into()] }, json!({"StoreOk": {"keys": ["a"]}}));
}

/// Users' conditions compare facts with this text.
#[test]
fn data_keeps_its_debug_text() {
    assert_eq!(format!("{:?}", Message::Store(NodeId(2), Tuple::default())), "Store(n3, Tuple(1, true))");
}

#[test]
fn state_is_cloned_and_compared_by_its_fields() {
    fn cloned<T: State>(state: &T) -> T {
        state.clone()
    }
    let server = Server { term: 2, ..Server::default() };
    assert_eq!(cloned(&server), server);
    assert_ne!(server, Server::default());
    assert_eq!(cloned(&Stateless), Stateless);
}
