//! Runs a Rust core as a node of `lamplight lab WORKLOAD --lock-step` (`docs/guides/PROGRAMS.md`).
//!
//! Implement [`Guest`], and call [`serve`] from `main`. Each node is a process of its own, so the core needs neither
//! `Clone` nor a WebAssembly build. Standard output belongs to the simulator: log to standard error.

use std::io::{self, Write};
use std::num::NonZeroU32;
use std::panic::Location;
use std::time::Duration;

use serde::{Deserialize, Serialize};
pub use serde_json::{Value, json};

/// An error ends the process, and fails the run.
pub type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

/// One node. A seed repeats only if it takes time, storage and randomness from its [`Context`] and its [`Start`].
pub trait Guest: Sized {
    /// Starts the node, for the first time or after a crash.
    fn start(cx: &mut Context, start: Start) -> Result<Self>;

    /// Handles a message from a client, a node or a service.
    fn receive(&mut self, cx: &mut Context, message: Message) -> Result;

    /// Handles the expiry of a timer.
    fn timer(&mut self, _cx: &mut Context, _timer: NonZeroU32) -> Result {
        Ok(())
    }

    /// Learns that the records before this [`Context::sync`] are durable. Syncs complete in order.
    fn synced(&mut self, _cx: &mut Context, _sync: u64) -> Result {
        Ok(())
    }

    /// An object whose fields are drawn. `role`, `term`, `log` and `commit` are drawn as in Raft.
    fn show(&self) -> Value {
        Value::Null
    }
}

/// What a process knows at its start.
#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct Start {
    /// Its name, from `n1`.
    pub id: String,
    /// The names of all nodes.
    pub ids: Vec<String>,
    /// For its random numbers. Each start has another one.
    pub seed: u32,
    /// What its disk holds, as JSON text.
    pub records: Vec<String>,
}

/// A message as in Maelstrom.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Message {
    /// Its sender.
    pub src: String,
    /// An object with a `type`.
    pub body: Value,
}

/// The clock of a step, and its effects.
#[derive(Debug, Default, Serialize)]
pub struct Context {
    #[serde(skip)]
    now: Duration,
    effects: Vec<Value>,
    lines: Vec<u32>,
    view: Value,
}

impl Context {
    /// The virtual time since this process started.
    pub fn now(&self) -> Duration {
        self.now
    }

    /// Sends an object with a `type` to a node or a service. It may be lost.
    #[track_caller]
    pub fn send(&mut self, dest: &str, body: Value) {
        self.emit(json!({ "send": { "dest": dest, "body": body } }));
    }

    /// Responds to a request.
    #[track_caller]
    pub fn reply(&mut self, request: &Message, mut body: Value) {
        if let Some((fields, id)) = body.as_object_mut().zip(request.body.get("msg_id")) {
            fields.insert("in_reply_to".to_owned(), id.clone());
        }
        self.send(&request.src, body);
    }

    /// Sets a timer, or replaces it. The shortest is 1 ms.
    #[track_caller]
    pub fn set_timer(&mut self, timer: NonZeroU32, after: Duration) {
        let after_us = u64::try_from(after.as_micros()).unwrap_or(u64::MAX);
        self.emit(json!({ "timer": { "id": timer, "after_us": after_us } }));
    }

    /// Cancels a timer, if it is set.
    #[track_caller]
    pub fn cancel_timer(&mut self, timer: NonZeroU32) {
        self.emit(json!({ "cancel": { "id": timer } }));
    }

    /// Writes a record. A crash may lose it until a later sync has completed.
    #[track_caller]
    pub fn append(&mut self, record: Value) {
        self.emit(json!({ "append": { "record": record } }));
    }

    /// Starts a sync. [`Guest::synced`] later receives the same number.
    #[track_caller]
    pub fn sync(&mut self, sync: u64) {
        self.emit(json!({ "sync": { "id": sync } }));
    }

    /// Sets the sentence of this step.
    #[track_caller]
    pub fn log(&mut self, text: &str) {
        self.emit(json!({ "log": { "text": text } }));
    }

    #[track_caller]
    fn emit(&mut self, effect: Value) {
        self.effects.push(effect);
        self.lines.push(Location::caller().line());
    }
}

#[derive(Deserialize)]
struct Input {
    now: u64,
    #[serde(flatten)]
    event: Event,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Event {
    Start { start: Start },
    Message(Message),
    Timer { timer: NonZeroU32 },
    Synced { synced: u64 },
}

/// Runs a node on standard input and output, until the run ends.
///
/// # Errors
/// The guest returned one, or the input does not come from `lamplight lab --lock-step`.
pub fn serve<G: Guest>() -> Result {
    const USAGE: &str = "start this program with: lamplight lab WORKLOAD --lock-step -- COMMAND";
    let mut guest: Option<G> = None;
    for line in io::stdin().lines() {
        let Input { now, event } =
            serde_json::from_str(&line?).map_err(|error| format!("{error}; {USAGE}"))?;
        let cx = &mut Context { now: Duration::from_micros(now), ..Context::default() };
        match (event, &mut guest) {
            (Event::Start { start }, _) => guest = Some(G::start(cx, start)?),
            (Event::Message(message), Some(guest)) => guest.receive(cx, message)?,
            (Event::Timer { timer }, Some(guest)) => guest.timer(cx, timer)?,
            (Event::Synced { synced }, Some(guest)) => guest.synced(cx, synced)?,
            (_, None) => return Err(USAGE.into()),
        }
        cx.view = guest.as_ref().map(G::show).unwrap_or_default();
        io::stdout().write_all((serde_json::to_string(cx)? + "\n").as_bytes())?;
        io::stdout().flush()?;
    }
    Ok(())
}
