//! A brick stores files and changelogs, and grants locks. It never talks to another brick.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{Input, NodeId};

use super::message::Header;
use super::{Context, FileCopy, Fop, Gluster, Message, Reason, Record, Rule};
use crate::protocol::Word;
use crate::protocol::journal::Journal;

pub(super) const FILES_MAX: usize = 16;
/// A lock whose holder has been silent for this many timeouts can be taken over, as after a lost connection.
const LOCK_TIMEOUTS: u64 = 5;

#[derive(Clone, Copy, PartialEq, Debug)]
struct Lock {
    header: Header,
    heard_us: u64,
    /// The kind of the last operation under it.
    done: u8,
}

/// A blocking request for a lock that is taken.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Waiter {
    node: NodeId,
    header: Header,
    heard_us: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Brick {
    pub(crate) files: SortedMap<Word, FileCopy>,
    locks: SortedMap<Word, Lock>,
    /// In order of arrival, with at most one entry per node.
    waiters: Vec<Waiter>,
    pub(super) journal: Journal<Gluster>,
}

impl Brick {
    /// An empty copy that no brick blames would look like a source, so a brick without its data does not start.
    pub(super) fn start(disk: Recovered<Record>, cx: &mut Context) -> Option<Brick> {
        if disk.records.is_empty() || matches!(disk.tail, Tail::Damaged { .. }) {
            cx.effects.note(Reason::DiskLost);
            return None;
        }
        let (mut files, journal) =
            (SortedMap::new(), Journal::start(disk.records.len(), Reason::Starts, cx.effects));
        for record in disk.records {
            if let Record::File(name, copy) = record {
                files.insert(name, copy);
            }
        }
        Some(Brick { files, locks: SortedMap::new(), waiters: Vec::new(), journal })
    }

    /// The transaction that has a file's lock, and the nodes that are queued for it.
    #[cfg(feature = "scene")]
    pub(crate) fn lock(&self, file: Word) -> Option<(u32, Vec<NodeId>)> {
        let waiters = self.waiters.iter().filter(|waiter| waiter.header.file == file);
        Some((self.locks.get(&file)?.header.transaction, waiters.map(|waiter| waiter.node).collect()))
    }

    pub(super) fn handle(&mut self, input: Input<Gluster>, cx: &mut Context) {
        match input {
            Input::Message { message: Message::Fop(header, Fop::Unlock), .. }
                if self
                    .locks
                    .get(&header.file)
                    .is_some_and(|lock| lock.header.transaction == header.transaction) =>
            {
                self.locks.remove(&header.file);
                cx.effects.note(Reason::Releases(header.file));
                self.grant_to_waiter(header, cx);
            }
            Input::Message { message: Message::Fop(header, Fop::Unlock), .. } => {
                self.waiters.retain(|waiter| waiter.header.transaction != header.transaction);
            }
            Input::Message { from, message: Message::Fop(mut header, fop) } => {
                let why = self.execute(from, &mut header, fop, cx);
                let copy = why
                    .filter(|why| !matches!(why, Reason::QueuesLock(..)))
                    .map(|_| self.files.get(&header.file).copied().unwrap_or_default());
                let why = why.unwrap_or(Reason::Refuses(header.file, from));
                self.journal.send(from, Message::Reply(header, fop.kind(), copy), why, cx.effects);
            }
            Input::Message { from, message: Message::Crawl } => {
                let files = self.files.iter().filter(|(_, copy)| copy.needs_heal());
                let names: Vec<_> = files.map(|(name, _)| *name).collect();
                let why = Reason::Lists(names.len() as u16);
                if names.is_empty() {
                    cx.effects.note(why)
                } else {
                    cx.effects.send(from, Message::Index(names), why)
                }
            }
            Input::Synced(sync) => self.journal.on_synced(sync, Reason::Durable, cx.effects),
            _ => {}
        }
        if self.journal.is_long() {
            let files = self.files.iter().map(|(name, copy)| Record::File(*name, *copy));
            self.journal.replace(
                [Record::VolumeId].into_iter().chain(files).collect(),
                Reason::Compacts,
                cx.effects,
            );
        }
    }

    /// Passes a free lock to the first waiter that is not silent. `request` gets its own response from the caller.
    fn grant_to_waiter(&mut self, request: Header, cx: &mut Context) {
        let file = request.file;
        self.waiters.retain(|waiter| cx.since_us(waiter.heard_us) < LOCK_TIMEOUTS * cx.options.timeout_us);
        let first = self.waiters.iter().position(|waiter| waiter.header.file == file);
        let Some(first) = first.filter(|_| !self.locks.contains_key(&file)) else { return };
        let Waiter { node, header, .. } = self.waiters.remove(first);
        let header = Header { grant: cx.surroundings.random.next_u32(), ..header };
        self.locks.insert(file, Lock { header, heard_us: cx.now_us(), done: 0 });
        if header.transaction != request.transaction {
            let copy = self.files.get(&file).copied().unwrap_or_default();
            let reply = Message::Reply(header, Fop::BlockingLock.kind(), Some(copy));
            self.journal.send(node, reply, Reason::Grants(file, node), cx.effects);
        }
    }

    /// A repeated request keeps its place.
    fn enqueue(&mut self, new: Waiter) {
        let is_same = |waiter: &Waiter| waiter.header.transaction == new.header.transaction;
        self.waiters.retain(|waiter| waiter.node != new.node || is_same(waiter));
        match self.waiters.iter_mut().find(|waiter| is_same(waiter)) {
            Some(waiter) => *waiter = new,
            None => self.waiters.push(new),
        }
    }

    /// Returns `None` if it refuses.
    fn execute(&mut self, from: NodeId, header: &mut Header, fop: Fop, cx: &mut Context) -> Option<Reason> {
        let (file, now_us) = (header.file, cx.surroundings.now_us);
        if matches!(fop, Fop::Lookup | Fop::Read) {
            return Some(Reason::Reports(file));
        }
        if !self.files.contains_key(&file) && self.files.len() >= FILES_MAX {
            return None;
        }
        if matches!(fop, Fop::Lock | Fop::BlockingLock) {
            self.locks.retain(|_, lock| {
                now_us.saturating_sub(lock.heard_us) < LOCK_TIMEOUTS * cx.options.timeout_us
            });
            self.grant_to_waiter(*header, cx);
            let fresh = Header { grant: cx.surroundings.random.next_u32(), ..*header };
            let lock = self.locks.entry(file).or_insert(Lock { header: fresh, heard_us: now_us, done: 0 });
            header.grant = lock.header.grant;
            let is_granted = lock.header == *header || cx.breaks(Rule::IgnoreLocks);
            if fop == Fop::BlockingLock && !is_granted {
                self.enqueue(Waiter { node: from, header: *header, heard_us: now_us });
                return Some(Reason::QueuesLock(file, from));
            }
            if fop == Fop::BlockingLock && lock.header == *header {
                lock.heard_us = now_us;
            }
            return is_granted.then_some(Reason::Grants(file, from));
        }
        match self.locks.get_mut(&file).filter(|lock| lock.header == *header) {
            Some(lock) if lock.done >= fop.kind() => return Some(Reason::RepeatsReply),
            Some(lock) => (lock.done, lock.heard_us) = (fop.kind(), now_us),
            None if cx.breaks(Rule::IgnoreLocks) => {}
            None => return None,
        }
        let copy = self.files.entry(file).or_default();
        let why = match fop {
            Fop::PreOp if cx.breaks(Rule::SkipDirtyMark) => return Some(Reason::Reports(file)),
            Fop::PreOp => {
                copy.dirty = copy.dirty.saturating_add(1);
                Reason::MarksDirty(file)
            }
            Fop::Write(_) if cx.options.is_arbiter(cx.id) => return Some(Reason::SkipsData(file)),
            Fop::Write(content) => {
                copy.content = content;
                Reason::Stores(file, content.text)
            }
            Fop::PostOp { blame, healed } => {
                // Older dirty marks stay until a heal has made all copies equal.
                copy.dirty =
                    if healed.len() == cx.options.replica { 0 } else { copy.dirty.saturating_sub(1) };
                for brick in blame.union(healed).iter() {
                    let count = copy.pending.get_mut(cx.options.place(brick))?;
                    *count = if healed.contains(brick) { 0 } else { count.saturating_add(1) };
                }
                Reason::UpdatesChangelog(file, blame)
            }
            Fop::Lookup | Fop::Read | Fop::Lock | Fop::BlockingLock | Fop::Unlock => return None,
        };
        self.journal.append(Record::File(file, *copy), why, cx.effects);
        self.journal.sync(why, cx.effects);
        Some(why)
    }
}
