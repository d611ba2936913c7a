//! The log index: it stores each batch as a segment, acknowledges it once it is durable, and serves searches.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{AfterSync, Input, NodeId};

use super::journal::Journal;
use super::search::{self, BATCH_MAX, Line, Segment, Term};
use super::{Answer, Command, Context, ContextExt, Message, Monitoring, Reason, Record, Rule};

/// The retention. Older documents can no longer be found or deduplicated.
const SEGMENTS_MAX: usize = 256;
/// Further batches are dropped while this many wait for the disk. Shippers retry.
const WAITING_MAX: usize = 64;
const HITS_MAX: usize = 3;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Index {
    pub(crate) segments: VecDeque<Arc<Segment>>,
    /// How many documents are durable, and so can be found. `None` until the sync at startup has finished.
    pub(crate) durable: Option<u64>,
    recovered: u64,
    /// A number of documents, and the shipper and last line of the batch to acknowledge.
    waiting: AfterSync<(u64, Option<(NodeId, u64)>)>,
    journal: Journal,
}

/// Whether a segment from this document on has the line.
fn has(segments: &VecDeque<Arc<Segment>>, from: u64, line: &Line) -> bool {
    let mut recent = segments.iter().rev().take_while(|segment| segment.first >= from);
    recent.any(|segment| segment.count(&[Term::Id(line.id)]) > 0)
}

/// Adds a segment, and returns how many of its lines were already there.
fn add(segments: &mut VecDeque<Arc<Segment>>, first: u64, lines: Vec<Line>) -> u32 {
    let repeats = lines.iter().filter(|line| has(segments, 0, line)).count() as u32;
    if segments.len() == SEGMENTS_MAX {
        segments.pop_front();
    }
    segments.push_back(Arc::new(Segment::new(first, lines, repeats)));
    repeats
}

impl Index {
    pub(super) fn start(disk: &Recovered<Record>, cx: &mut Context) -> Index {
        let mut segments = VecDeque::new();
        for record in &disk.records {
            if let Record::Segment(first, lines) = record {
                add(&mut segments, *first, lines.clone());
            }
        }
        let documents = segments.back().map_or(0, |segment| segment.end());
        let (journal, sync) = Journal::open(disk, Reason::IndexStarts { documents }, cx);
        let mut waiting = AfterSync::default();
        waiting.hold(sync, (documents, None));
        Index { segments, durable: None, recovered: documents, waiting, journal }
    }

    /// How many documents it has indexed, including those past retention.
    pub(crate) fn documents(&self) -> u64 {
        self.segments.back().map_or(0, |segment| segment.end())
    }

    /// How many retained documents are further copies of a line.
    #[cfg(feature = "scene")]
    pub(crate) fn duplicates(&self) -> u64 {
        self.segments.iter().map(|segment| u64::from(segment.repeats)).sum()
    }

    pub(super) fn handle(&mut self, input: Input<Monitoring>, cx: &mut Context) {
        match input {
            Input::Message { from, message: Message::Bulk(lines) } => self.ingest(from, lines, cx),
            Input::Synced(sync) if self.journal.covers(sync) => {
                cx.effects.note(Reason::Durable);
                while let Some((documents, batch)) = self.waiting.release(sync) {
                    self.durable = Some(documents);
                    if let Some((to, last)) = batch {
                        cx.effects.send(to, Message::BulkAck(last), Reason::Acknowledges { to, documents });
                    }
                }
            }
            Input::Request { client, request, command: Command::Search(text) } => {
                let (answer, why) = self.search(&text);
                cx.effects.reply(client, request, answer, why);
            }
            other => cx.decline(other),
        }
    }

    fn ingest(&mut self, from: NodeId, mut lines: Vec<Line>, cx: &mut Context) {
        lines.truncate(BATCH_MAX);
        let Some(last) = lines.last().map(|line| line.id) else { return cx.effects.note(Reason::Ignores) };
        if self.waiting.len() >= WAITING_MAX {
            return cx.effects.note(Reason::IndexBusy);
        }
        let received = lines.len();
        if cx.options.log_ids {
            let known_from =
                if self.recovered > 0 && cx.breaks(Rule::ForgetIdsOnRestart) { self.recovered } else { 0 };
            lines.retain(|line| !has(&self.segments, known_from, line));
        }
        let skips = Reason::Deduplicates { from, lines: (received - lines.len()) as u32 };
        let sync = if lines.is_empty() {
            // The first copies may not be durable yet.
            self.journal.sync(skips, cx)
        } else {
            let first = self.documents();
            let why = match add(&mut self.segments, first, lines.clone()) {
                0 if lines.len() < received => skips,
                0 => Reason::Indexes { from, lines: received as u32 },
                lines => Reason::Duplicates { from, lines },
            };
            let state =
                || self.segments.iter().map(|it| Record::Segment(it.first, it.lines.clone())).collect();
            self.journal.write(Record::Segment(first, lines), &state, why, cx)
        };
        let (documents, is_early) = (self.documents(), cx.breaks(Rule::AcknowledgeBeforeSync));
        if is_early {
            cx.effects.send(from, Message::BulkAck(last), Reason::Acknowledges { to: from, documents });
        }
        self.waiting.hold(sync, (documents, (!is_early).then_some((from, last))));
    }

    fn search(&self, text: &str) -> (Answer, Reason) {
        let Some(terms) = search::parse(text) else { return (Answer::Invalid, Reason::InvalidCommand) };
        let Some(durable) = self.durable else { return (Answer::Unavailable, Reason::Recovering) };
        let (mut hits, mut newest) = (0, Vec::new());
        for segment in self.segments.iter().rev().filter(|segment| segment.end() <= durable) {
            let count = segment.count(&terms);
            hits += u64::from(count);
            if count > 0 && newest.len() < HITS_MAX {
                newest.extend(segment.find(&terms).take(HITS_MAX - newest.len()));
            }
        }
        (Answer::Hits(hits, newest), Reason::Finds { hits })
    }
}
