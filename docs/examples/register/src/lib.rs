//! A replicated register in the style of ABD: each operation queries a majority, then stores at a majority.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use lamplight_sdk::*;

/// A version and a value. The value breaks ties between concurrent writes.
#[data]
#[derive(Copy, Default, Eq, PartialOrd, Ord)]
struct Entry(u64, u64);

#[data]
enum Message {
    Query(RequestId),
    QueryOk(RequestId, Entry),
    Store(RequestId, Entry),
    StoreOk(RequestId),
}

#[data]
enum Request {
    Read,
    Write(u64),
}

#[data]
#[derive(Default, Eq, PartialOrd, Ord)]
struct Value(u64);

#[data]
#[derive(Copy, Eq)]
struct GiveUp(RequestId);

#[state]
#[derive(Default)]
struct Register {
    entry: Entry,
    querying: BTreeMap<RequestId, (Request, BTreeMap<NodeId, Entry>)>,
    storing: BTreeMap<RequestId, (Value, BTreeSet<NodeId>)>,
}

impl Protocol for Register {
    type Message = Message;
    type Timer = GiveUp;
    type Record = Entry;
    type Request = Request;
    type Response = Value;

    const NAME: &str = "register";
    const TITLE: &str = "Quorum register";
    const PROPERTIES: &[Property<Self>] = &[Property::linearizable::<Value>()];
    const BUGS: &[Bug] = &[Bug::new("skip_write_back", "A read returns without storing its value.")];
    const SCENARIOS: &[Scenario] = &[Scenario::new(
        "missed-write",
        "A replica misses a write",
        "nodes 3\n crash n3\n c1 write 7\n at 50ms: restart n3\n c3 read\n expect c3.result = \"Value(7)\"",
    )];

    fn start(_: &mut Context<Self>, records: Vec<Entry>) -> Self {
        Register { entry: records.last().copied().unwrap_or_default(), ..Register::default() }
    }

    fn on_request(&mut self, cx: &mut Context<Self>, id: RequestId, request: Request) {
        self.querying.insert(id, (request, BTreeMap::new()));
        cx.send_all(cx.nodes(), Message::Query(id));
        cx.set_timer(GiveUp(id), Duration::from_millis(400));
    }

    fn on_message(&mut self, cx: &mut Context<Self>, from: NodeId, message: Message) {
        match message {
            Message::Query(id) => cx.send(from, Message::QueryOk(id, self.entry)),
            Message::QueryOk(id, entry) => {
                let Some((request, entries)) = self.querying.get_mut(&id) else { return };
                entries.insert(from, entry);
                if entries.len() == cx.majority() {
                    let latest = entries.values().copied().fold(entry, Entry::max);
                    let entry = match *request {
                        Request::Write(value) => Entry(latest.0 + 1, value),
                        Request::Read if cx.has_bug("skip_write_back") => {
                            return cx.reply(id, Value(latest.1));
                        }
                        Request::Read => latest,
                    };
                    self.querying.remove(&id);
                    self.storing.insert(id, (Value(entry.1), BTreeSet::new()));
                    cx.send_all(cx.nodes(), Message::Store(id, entry));
                }
            }
            Message::Store(id, entry) => {
                if entry > self.entry {
                    self.entry = entry;
                    cx.append(entry);
                    cx.sync();
                }
                cx.send(from, Message::StoreOk(id));
            }
            Message::StoreOk(id) => {
                let Some((value, stored)) = self.storing.get_mut(&id) else { return };
                if stored.insert(from) && stored.len() == cx.majority() {
                    cx.reply(id, value.clone());
                    cx.cancel_timer(GiveUp(id));
                    self.storing.remove(&id);
                }
            }
        }
    }

    fn on_timer(&mut self, _: &mut Context<Self>, GiveUp(id): GiveUp) {
        self.querying.remove(&id);
        self.storing.remove(&id);
    }

    fn workload(random: &mut Random) -> Option<Request> {
        Some(if random.one_in(2) { Request::Write(random.unique()) } else { Request::Read })
    }
}

impl Sequential<Register> for Value {
    fn apply(&mut self, request: &Request) -> Value {
        if let Request::Write(value) = *request {
            self.0 = value;
        }
        self.clone()
    }

    fn is_read(request: &Request) -> bool {
        *request == Request::Read
    }
}

engine!(Register);

#[test]
fn it_is_linearizable() {
    check::<Register>();
}

#[test]
fn reads_must_write_back() {
    let failure = Check::new().bug("skip_write_back").run::<Register>().unwrap_err();
    assert_eq!(failure.property.as_deref(), Some("Linearizability"), "{failure}");
    println!("{failure}");
}
