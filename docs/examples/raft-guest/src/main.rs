//! A linearizable key-value store on TiKV's unmodified `raft` crate. Reads go through the log, which is never compacted.
//!
//! With the argument `--local-reads`, every node reads its own copy instead, and Lamplight finds a stale read.

use std::collections::{BTreeMap, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::num::NonZeroU32;
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use lamplight_guest::{Context, Guest, Message, Result, Start, Value, json};
use raft::eraftpb::{Entry, Message as RaftMessage};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};

const TICK: NonZeroU32 = NonZeroU32::MIN;
const TICK_TIME: Duration = Duration::from_millis(50);
const ELECTION_TICKS: usize = 5;

struct Store {
    node: RawNode<MemStorage>,
    seed: u32,
    reads_locally: bool,
    values: BTreeMap<String, Value>,
    /// For each sync in progress, the messages that must wait for it.
    unsent: VecDeque<Vec<RaftMessage>>,
}

impl Guest for Store {
    fn start(cx: &mut Context, start: Start) -> Result<Store> {
        let storage = MemStorage::new_with_conf_state((1..=start.ids.len() as u64, []));
        for record in &start.records {
            restore(&storage, &record.parse()?)?;
        }
        let id = start.id.trim_start_matches('n').parse()?;
        let config = Config {
            id,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: 2,
            check_quorum: true,
            max_size_per_msg: 8_192,
            ..Config::default()
        };
        let node = RawNode::new(&config, storage, &slog::Logger::root(slog::Discard, slog::o!()))?;
        cx.set_timer(TICK, TICK_TIME);
        let reads_locally = std::env::args().any(|argument| argument == "--local-reads");
        Ok(Store { node, seed: start.seed, reads_locally, values: BTreeMap::new(), unsent: VecDeque::new() })
    }

    fn receive(&mut self, cx: &mut Context, message: Message) -> Result {
        let raft = &self.node.raft;
        if let Some(bytes) = message.body.get("wire") {
            self.node.step(decode(bytes)?)?;
        } else if self.reads_locally && message.body.get("type") == Some(&json!("read")) {
            cx.reply(&message, self.execute(&message.body));
        // The crate would forward a follower's proposal, which a network that duplicates would then apply twice.
        } else if raft.state != StateRole::Leader {
            cx.reply(&message, json!({ "type": "error", "code": 11, "text": "not the leader" }));
        } else {
            self.node.propose(Vec::new(), serde_json::to_vec(&message)?)?;
        }
        self.advance(cx)
    }

    fn timer(&mut self, cx: &mut Context, _: NonZeroU32) -> Result {
        // The crate draws this timeout from the machine's randomness, with which no seed would repeat.
        let mut hasher = DefaultHasher::new();
        (self.seed, self.node.raft.term).hash(&mut hasher);
        self.node
            .raft
            .set_randomized_election_timeout(ELECTION_TICKS + hasher.finish() as usize % ELECTION_TICKS);
        self.node.tick();
        cx.set_timer(TICK, TICK_TIME);
        self.advance(cx)
    }

    fn synced(&mut self, cx: &mut Context, ready: u64) -> Result {
        self.node.on_persist_ready(ready);
        send(cx, self.unsent.pop_front().unwrap_or_default())?;
        self.advance(cx)
    }

    fn show(&self) -> Value {
        let (raft, log) = (&self.node.raft, &self.node.raft.raft_log);
        let terms = Vec::from_iter((1..=log.last_index()).flat_map(|index| log.term(index)));
        let role = format!("{:?}", raft.state).to_lowercase();
        json!({ "role": role, "term": raft.term, "log": terms, "commit": log.committed, "values": self.values })
    }
}

impl Store {
    /// The crate's loop for asynchronous writes.
    fn advance(&mut self, cx: &mut Context) -> Result {
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            send(cx, ready.take_messages())?;
            let entries = ready.entries().iter().map(|entry| ("entry", encode(entry)));
            for (kind, bytes) in entries.chain(ready.hs().map(|state| ("state", encode(state)))) {
                let record = json!({ kind: bytes? });
                restore(self.node.store(), &record)?;
                cx.append(record);
            }
            for entry in ready.take_committed_entries().iter().filter(|entry| !entry.data.is_empty()) {
                let request: Message = serde_json::from_slice(&entry.data)?;
                let response = self.execute(&request.body);
                if self.node.raft.state == StateRole::Leader && entry.term == self.node.raft.term {
                    cx.reply(&request, response);
                }
            }
            if ready.must_sync() {
                cx.sync(ready.number());
                self.unsent.push_back(Vec::new());
            }
            match self.unsent.back_mut() {
                Some(unsent) => unsent.extend(ready.take_persisted_messages()),
                None => send(cx, ready.take_persisted_messages())?,
            }
            self.node.advance_append_async(ready);
            self.node.advance_apply();
        }
        Ok(())
    }

    fn execute(&mut self, request: &Value) -> Value {
        let field = |name| request.get(name).cloned().unwrap_or_default();
        let key = field("key").to_string();
        let (value, kind) = match (field("type").as_str(), self.values.get(&key)) {
            (Some("write"), _) => (field("value"), "write_ok"),
            (_, None) => return json!({ "type": "error", "code": 20 }),
            (Some("read"), Some(value)) => return json!({ "type": "read_ok", "value": value }),
            (_, Some(value)) if *value == field("from") => (field("to"), "cas_ok"),
            _ => return json!({ "type": "error", "code": 22 }),
        };
        self.values.insert(key, value);
        json!({ "type": kind })
    }
}

/// Applies a record of the disk. An entry replaces those from its index on.
fn restore(storage: &MemStorage, record: &Value) -> Result {
    if let Some(entry) = record.get("entry") {
        storage.wl().append(&[decode::<Entry>(entry)?])?;
    } else if let Some(state) = record.get("state") {
        storage.wl().set_hardstate(decode(state)?);
    }
    Ok(())
}

fn send(cx: &mut Context, messages: Vec<RaftMessage>) -> Result {
    for message in messages {
        let kind = format!("{:?}", message.msg_type).replace("Msg", "").replace("Response", "_ok");
        let body =
            json!({ "type": kind, "term": message.term, "index": message.index, "wire": encode(&message)? });
        cx.send(&format!("n{}", message.to), body);
    }
    Ok(())
}

fn encode(message: &impl protobuf::Message) -> Result<String> {
    Ok(BASE64_STANDARD.encode(message.write_to_bytes()?))
}

fn decode<M: protobuf::Message>(text: &Value) -> Result<M> {
    let bytes = text.as_str().and_then(|text| BASE64_STANDARD.decode(text).ok()).ok_or("expected base64")?;
    Ok(M::parse_from_bytes(&bytes)?)
}

fn main() -> Result {
    lamplight_guest::serve::<Store>()
}
