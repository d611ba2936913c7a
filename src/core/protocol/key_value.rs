//! The replicated state machine that Raft and Multi-Paxos serve: a key-value store with client sessions.
//!
//! A session remembers the last answer that a client was given, so that a command which reached the log twice
//! because its client retried is applied once (Ongaro, "Consensus: Bridging Theory and Practice", §6.3).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::participant::{ClientId, RequestId};
use super::shared;
use super::wal::PAYLOAD_BYTES_MAX;
use crate::sorted::{SharedMap, SortedMap};

/// The longest key or value, in bytes.
pub const TEXT_BYTES_MAX: usize = 1024;

/// How many bytes keys and values may take before nothing is added to them: half of what fits into one record, as which all of a
/// store is written to disk, with the sessions.
const STORE_BYTES_MAX: usize = PAYLOAD_BYTES_MAX / 2;

/// A command for the key-value store.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "KeyValueCommand"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    /// Read a key.
    Get {
        /// The key.
        #[serde(deserialize_with = "shared::text")]
        key: Arc<str>,
    },
    /// Set a key to a value.
    Put {
        /// The key.
        #[serde(deserialize_with = "shared::text")]
        key: Arc<str>,
        /// The new value.
        #[serde(deserialize_with = "shared::text")]
        value: Arc<str>,
    },
    /// Remove a key.
    Delete {
        /// The key.
        #[serde(deserialize_with = "shared::text")]
        key: Arc<str>,
    },
    /// Set a key only if it holds the expected value; `None` expects the key to be absent.
    CompareAndSet {
        /// The key.
        #[serde(deserialize_with = "shared::text")]
        key: Arc<str>,
        /// The expected value.
        #[serde(default, deserialize_with = "shared::optional_text")]
        expected: Option<Arc<str>>,
        /// The new value.
        #[serde(deserialize_with = "shared::text")]
        value: Arc<str>,
    },
}

/// What the store answers.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The value of a key that was read; `None` if it is not there.
    Value(#[serde(deserialize_with = "shared::optional_text")] Option<Arc<str>>),
    /// A put or a delete was applied.
    Applied,
    /// A compare-and-set was applied (`true`), or found something else (`false`).
    Swapped(bool),
    /// The request is older than the last one that its client's session remembers; nothing was done.
    Stale,
}

impl Outcome {
    /// Whether the command did what it was asked to.
    pub fn is_success(&self) -> bool {
        !matches!(self, Outcome::Swapped(false) | Outcome::Stale)
    }
}

impl Command {
    /// The key that it is about.
    pub fn key(&self) -> &str {
        match self {
            Command::Get { key }
            | Command::Put { key, .. }
            | Command::Delete { key }
            | Command::CompareAndSet { key, .. } => key,
        }
    }

    /// Whether it may need more room.
    pub fn adds(&self) -> bool {
        matches!(self, Command::Put { .. } | Command::CompareAndSet { .. })
    }

    /// Whether it leaves the store as it is.
    pub fn is_read(&self) -> bool {
        matches!(self, Command::Get { .. })
    }

    /// A command drawn at random over `keys` keys (at least one): half reads, then puts, compare-and-sets and
    /// a few deletes. Values are unique for a client, so that a history can be checked.
    pub fn random(client: ClientId, keys: u16, random: &mut dyn rand::Rng) -> Command {
        let key: Arc<str> = key_name(random.next_u32() % u32::from(keys.max(1)));
        let value = |random: &mut dyn rand::Rng| -> Arc<str> {
            Arc::from(format!("{client}.{}", random.next_u32() % 10_000))
        };
        match random.next_u32() % 16 {
            0..=7 => Command::Get { key },
            8..=12 => Command::Put { key, value: value(random) },
            13 => Command::Delete { key },
            _ => Command::CompareAndSet { key, expected: None, value: value(random) },
        }
    }
}

/// `a`, `b`, …, `z`, `k26`, `k27`, …
fn key_name(number: u32) -> Arc<str> {
    match u8::try_from(number) {
        Ok(letter @ 0..=25) => Arc::from(char::from(b'a' + letter).to_string()),
        _ => Arc::from(format!("k{number}")),
    }
}

/// What a client was told last.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Session {
    /// The number of its latest request that was applied.
    pub request: RequestId,
    /// The answer to that one.
    pub outcome: Outcome,
}

/// The state machine. Clones share every entry that neither of them changes.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Store {
    /// Behind one pointer, because every log record is as large as the variant that holds a snapshot.
    #[serde(deserialize_with = "shared::value")]
    contents: Arc<Contents>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename = "Store", from = "Saved")]
struct Contents {
    entries: SharedMap<Arc<str>, Arc<str>>,
    sessions: SortedMap<ClientId, Session>,
    /// How many bytes its keys and values take.
    #[serde(skip)]
    bytes: usize,
}

/// A store as it is written.
#[derive(Deserialize)]
struct Saved {
    #[serde(deserialize_with = "shared::text_map")]
    entries: SharedMap<Arc<str>, Arc<str>>,
    sessions: SortedMap<ClientId, Session>,
}

impl From<Saved> for Contents {
    fn from(Saved { entries, sessions }: Saved) -> Contents {
        let bytes = entries.iter().map(|(key, value)| key.len() + value.len()).sum();
        Contents { entries, sessions, bytes }
    }
}

impl Store {
    /// Applies a client's command once, however often it is applied: a repeated request gets its old answer.
    pub fn apply(&mut self, client: ClientId, request: RequestId, command: &Command) -> Outcome {
        if let Some(session) = self.session(client) {
            if session.request == request {
                return session.outcome.clone();
            }
            if session.request > request {
                return Outcome::Stale;
            }
        }
        self.apply_again(client, request, command)
    }

    /// Whether a client's session has gone as far as this request.
    pub fn knows(&self, client: ClientId, request: RequestId) -> bool {
        self.session(client).is_some_and(|session| session.request >= request)
    }

    /// Applies a command whether its session knows it or not: what a store without sessions does. Only for rules that
    /// are broken on purpose.
    pub fn apply_again(&mut self, client: ClientId, request: RequestId, command: &Command) -> Outcome {
        let contents = Arc::make_mut(&mut self.contents);
        let outcome = contents.execute(command);
        contents.sessions.insert_near(client.index(), client, Session { request, outcome: outcome.clone() });
        outcome
    }

    /// The same keys and values, and no sessions. Only for rules that are broken on purpose.
    pub fn without_sessions(&self) -> Store {
        let mut store = self.clone();
        store.forget_sessions();
        store
    }

    /// Reads a key without a session, as a linearizable read does that never entered the log.
    pub fn get(&self, key: &str) -> Option<Arc<str>> {
        self.contents.entries.get(key).cloned()
    }

    /// All keys in order, with their values.
    pub fn entries(&self) -> impl ExactSizeIterator<Item = (&Arc<str>, &Arc<str>)> {
        self.contents.entries.iter()
    }

    /// All sessions, in the order of the clients.
    pub fn sessions(&self) -> impl ExactSizeIterator<Item = (ClientId, &Session)> {
        self.contents.sessions.iter().map(|(client, session)| (*client, session))
    }

    /// The answer that a client's session remembers for this request.
    pub fn remembered(&self, client: ClientId, request: RequestId) -> Option<&Outcome> {
        self.session(client).filter(|session| session.request == request).map(|session| &session.outcome)
    }

    /// Forgets the session of a client: where a rule is broken on purpose.
    pub fn forget_session(&mut self, client: ClientId) {
        Arc::make_mut(&mut self.contents).sessions.remove(&client);
    }

    /// Forgets all sessions: where a rule is broken on purpose.
    pub fn forget_sessions(&mut self) {
        Arc::make_mut(&mut self.contents).sessions.clear();
    }

    /// Whether there is room for a command behind so many that are pending. Who decides what enters the log has to ask; all that is
    /// in the log is applied.
    pub fn has_room_for(&self, command: &Command, pending: usize) -> bool {
        self.contents.bytes + pending * 2 * TEXT_BYTES_MAX < STORE_BYTES_MAX || !command.adds()
    }

    /// Clients are usually numbered from 0 without gaps, so a client's number is the position of its session.
    fn session(&self, client: ClientId) -> Option<&Session> {
        self.contents.sessions.get_near(client.index(), &client)
    }
}

impl Contents {
    fn set(&mut self, key: &Arc<str>, value: &Arc<str>) {
        self.bytes += key.len() + value.len();
        if let Some(former) = self.entries.insert(key.clone(), value.clone()) {
            self.bytes -= key.len() + former.len();
        }
    }

    fn execute(&mut self, command: &Command) -> Outcome {
        match command {
            Command::Get { key } => Outcome::Value(self.entries.get(&**key).cloned()),
            Command::Put { key, value } => {
                self.set(key, value);
                Outcome::Applied
            }
            Command::Delete { key } => {
                if let Some(former) = self.entries.remove(&**key) {
                    self.bytes -= key.len() + former.len();
                }
                Outcome::Applied
            }
            Command::CompareAndSet { key, expected, value } => {
                let matches = self.entries.get(&**key) == expected.as_ref();
                if matches {
                    self.set(key, value);
                }
                Outcome::Swapped(matches)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLIENT: ClientId = ClientId(0);

    fn put(value: &str) -> Command {
        Command::Put { key: "a".into(), value: value.into() }
    }

    #[test]
    fn a_retried_command_is_applied_once_even_after_others_wrote() {
        let mut store = Store::default();
        let compare = Command::CompareAndSet { key: "a".into(), expected: None, value: "1".into() };
        assert_eq!(store.apply(CLIENT, RequestId(1), &compare), Outcome::Swapped(true));
        store.apply(ClientId(1), RequestId(1), &put("2"));
        assert_eq!(store.apply(CLIENT, RequestId(1), &compare), Outcome::Swapped(true), "the old answer");
        assert_eq!(store.get("a").as_deref(), Some("2"), "and no second effect");
    }

    #[test]
    fn sessions_are_found_whatever_the_numbers_of_their_clients() {
        let (mut store, clients) = (Store::default(), [7, 1, 0, u16::MAX, 2].map(ClientId));
        for request in [1, 2].map(RequestId) {
            for client in clients {
                assert!(!store.knows(client, request));
                store.apply(client, request, &put("1"));
                assert_eq!(store.remembered(client, request), Some(&Outcome::Applied));
            }
        }
        assert_eq!(Vec::from_iter(store.sessions().map(|(client, _)| client.0)), [0, 1, 2, 7, u16::MAX]);
    }

    #[test]
    fn a_request_older_than_the_session_is_refused() {
        let mut store = Store::default();
        store.apply(CLIENT, RequestId(2), &put("2"));
        assert_eq!(store.apply(CLIENT, RequestId(1), &put("1")), Outcome::Stale);
        assert_eq!(store.get("a").as_deref(), Some("2"));
    }

    /// A snapshot is one record, and a log with a longer one than [`PAYLOAD_BYTES_MAX`] could not be read again.
    #[test]
    fn a_store_that_is_full_takes_nothing_more_until_something_is_deleted() {
        let mut store = Store::default();
        let value: Arc<str> = "x".repeat(TEXT_BYTES_MAX).into();
        let put = |number: usize| Command::Put { key: format!("{number}").into(), value: value.clone() };
        let fits = (1..).take_while(|number| {
            let has_room = store.has_room_for(&put(*number), 0);
            if has_room {
                store.apply(CLIENT, RequestId(*number as u64), &put(*number));
            }
            has_room
        });
        let last = fits.last().unwrap_or(0);
        let saved = postcard::to_allocvec(&store).unwrap_or_default();
        assert!(saved.len() < PAYLOAD_BYTES_MAX, "{}", saved.len());
        assert_eq!(postcard::from_bytes(&saved), Ok(store.clone()));
        let delete = Command::Delete { key: "1".into() };
        assert!(!store.has_room_for(&put(1), 0) && store.has_room_for(&delete, 0));
        store.apply(CLIENT, RequestId(last as u64 + 1), &delete);
        assert!(store.has_room_for(&put(1), 0) && !store.has_room_for(&put(1), 1));
    }

    #[test]
    fn a_clone_does_not_see_later_writes() {
        let mut store = Store::default();
        store.apply(CLIENT, RequestId(1), &put("1"));
        let before = store.clone();
        store.apply(CLIENT, RequestId(2), &put("2"));
        assert_eq!(before.get("a").as_deref(), Some("1"));
    }
}
