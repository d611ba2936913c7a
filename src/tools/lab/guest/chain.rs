//! A node's state is the chain of its inputs. Outputs are cached by that chain, so a seek runs no program, and a branch
//! replays the chain into a new instance.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::sync::{Arc, Weak};

use siphasher::sip128::SipHasher13;

use super::Interpreter;
use super::figure::Figure;
use super::output::{ErrorKind, Output};
use super::view::View;

/// How many instances run at once. There must be more than a cluster has nodes.
const SLOTS: usize = 12;
/// The weight of the entries that are kept although no run holds them.
const CACHE_BYTES_MAX: usize = 32 * 1024 * 1024;
const CHAIN_BYTES_MAX: usize = 32 * 1024 * 1024;
/// An estimate of an entry's size beyond its text.
const ENTRY_BYTES: usize = 400;
/// The allocator grows WebAssembly's memory by 64 KB at a time, and each growth may make V8 collect garbage. Allocating
/// and freeing this much, once in so many entries, grows it in larger steps.
const HEADROOM_BYTES: usize = 8 * 1024 * 1024;
const HEADROOM_ENTRIES: usize = 512;

/// One input of a node, and its output.
pub(crate) struct Entry {
    parent: Option<Arc<Entry>>,
    /// Of the source and all inputs so far.
    hash: u128,
    input: String,
    output_hash: u128,
    /// The text of all inputs and outputs so far.
    chain_bytes: usize,
    pub output: Output,
    pub view: Arc<View>,
    pub figure: Arc<Figure>,
}

impl Entry {
    /// An entry of a tape, which is never replayed into a program, and so keeps only its parent's view.
    pub(crate) fn detached(parent: Option<&Entry>, input: &str, output: Output) -> Arc<Entry> {
        let entry = |parent, hash, view, output| {
            Arc::new(Entry {
                parent,
                hash,
                input: String::new(),
                output_hash: 0,
                chain_bytes: 0,
                output,
                view,
                figure: Arc::default(),
            })
        };
        let view = output.view.as_ref().or(parent.map(|it| &it.view)).cloned().unwrap_or_default();
        let hash = hash_of(parent.map_or(0, |it| it.hash), input);
        entry(parent.map(|it| entry(None, it.hash, it.view.clone(), Output::default())), hash, view, output)
    }

    pub(crate) fn previous_view(&self) -> Option<&View> {
        self.parent.as_ref().map(|parent| &*parent.view)
    }

    /// This entry and those before it, latest first.
    pub(crate) fn ancestry(&self) -> impl Iterator<Item = &Entry> {
        std::iter::successors(Some(self), |it| it.parent.as_deref())
    }

    fn weight(&self) -> usize {
        ENTRY_BYTES + self.chain_bytes - self.parent.as_ref().map_or(0, |parent| parent.chain_bytes)
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Entry) -> bool {
        self.hash == other.hash
    }
}

impl fmt::Debug for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Entry({:x})", self.hash)
    }
}

impl Drop for Entry {
    /// Dropping a long chain recursively would overflow the stack.
    fn drop(&mut self) {
        let mut next = self.parent.take();
        while let Some(mut entry) = next.and_then(Arc::into_inner) {
            next = entry.parent.take();
        }
    }
}

#[derive(Default)]
struct Store {
    interpreter: Option<Box<dyn Interpreter>>,
    /// Each slot with the hash of its instance's chain, least recently used first.
    slots: Vec<(u32, u128)>,
    entries: BTreeMap<u128, Weak<Entry>>,
    recent: VecDeque<Arc<Entry>>,
    recent_bytes: usize,
}

thread_local!(static STORE: RefCell<Store> = RefCell::default());

pub(super) fn install(interpreter: Box<dyn Interpreter>) {
    STORE.set(Store { interpreter: Some(interpreter), ..Store::default() });
}

pub(crate) fn hash_of(before: u128, text: &str) -> u128 {
    SipHasher13::new_with_key(&before.to_le_bytes()).hash(text.as_bytes()).as_u128()
}

/// The entry that follows `parent`, or the first one of a process.
pub(crate) fn extend(source: &str, parent: Option<&Arc<Entry>>, input: String) -> Arc<Entry> {
    let hash = hash_of(parent.map_or_else(|| hash_of(0, source), |parent| parent.hash), &input);
    STORE.with_borrow_mut(|store| {
        if let Some(entry) = store.entries.get(&hash).and_then(Weak::upgrade) {
            return entry;
        }
        let before = parent.map_or(0, |parent| parent.chain_bytes);
        let text = if before > CHAIN_BYTES_MAX {
            Err(ErrorKind::Volume)
        } else {
            store.run(source, parent, &input, hash)
        };
        let output = text.as_deref().map_or_else(|kind| Output::failed(*kind), Output::parse);
        let text = text.unwrap_or_default();
        let declared = || output.figure.as_ref()?.0.as_ref().ok();
        let entry = Arc::new(Entry {
            figure: parent.map(|parent| &parent.figure).or_else(declared).cloned().unwrap_or_default(),
            parent: parent.cloned(),
            hash,
            output_hash: hash_of(0, &text),
            chain_bytes: before + input.len() + text.len(),
            view: output.view.as_ref().or(parent.map(|parent| &parent.view)).cloned().unwrap_or_default(),
            input,
            output,
        });
        store.keep(&entry);
        entry
    })
}

impl Store {
    fn run(
        &mut self,
        source: &str,
        parent: Option<&Arc<Entry>>,
        input: &str,
        hash: u128,
    ) -> Result<String, ErrorKind> {
        let interpreter = self.interpreter.as_deref_mut().ok_or(ErrorKind::Interpreter)?;
        let live = parent.and_then(|parent| self.slots.iter().position(|(_, at)| *at == parent.hash));
        let slot = match live.or((self.slots.len() == SLOTS).then_some(0)) {
            Some(position) => self.slots.remove(position).0,
            None => self.slots.len() as u32,
        };
        // After an error, the slot is not at this hash. But an entry with an error has no successor.
        self.slots.push((slot, hash));
        if let Some(output) = live.and_then(|_| interpreter.call(slot, input)) {
            return Ok(output);
        }
        interpreter.load(slot, source);
        for entry in Vec::from_iter(std::iter::successors(parent, |entry| entry.parent.as_ref())).iter().rev()
        {
            let again = interpreter.call(slot, &entry.input).ok_or(ErrorKind::Interpreter)?;
            if hash_of(0, &again) != entry.output_hash {
                return Err(Output::parse(&again)
                    .error
                    .map_or(ErrorKind::Nondeterministic, |error| error.kind));
            }
        }
        interpreter.call(slot, input).ok_or(ErrorKind::Interpreter)
    }

    fn keep(&mut self, entry: &Arc<Entry>) {
        self.entries.insert(entry.hash, Arc::downgrade(entry));
        // The interpreter recovers, so only the run that met this error repeats it.
        if entry.output.error.as_ref().is_some_and(|error| error.kind == ErrorKind::Interpreter) {
            return;
        }
        self.recent.push_back(entry.clone());
        self.recent_bytes += entry.weight();
        if self.recent.len().is_multiple_of(HEADROOM_ENTRIES) {
            drop(std::hint::black_box(Vec::<u8>::with_capacity(HEADROOM_BYTES)));
        }
        if self.recent_bytes > CACHE_BYTES_MAX {
            self.recent.drain(..self.recent.len() / 2);
            self.recent_bytes = self.recent.iter().map(|entry| entry.weight()).sum();
            self.entries.retain(|_, entry| entry.strong_count() > 0);
        }
    }
}
