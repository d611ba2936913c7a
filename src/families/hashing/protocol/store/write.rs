//! Writes: a new version on W disks (§4.4, §4.5).

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{NodeId, deliberate_bug};

use super::coordinator::{Change, Request, Slot, Work};
use super::disk::Action;
use super::message::{Answer, RequestNumber, Timer};
use super::options::{Rule, SIBLINGS_MAX};
use super::reason::Reason;
use super::storage::{COUNT_MAX, Record, numbered};
use super::version::{Dot, Sessions, Siblings, Version, VersionVector, Writer};
use super::{Context, Server};

impl Server {
    /// Makes the new version and stores it here first: nobody hears of a version that its maker could forget.
    pub(super) fn begin_write(
        &mut self,
        number: RequestNumber,
        mut request: Request,
        read: Siblings,
        mut context: VersionVector,
        change: Change,
        cx: &mut Context,
    ) {
        let position = request.place.position;
        let known = self.siblings_of(&request.place).merge(&read);
        let asked = (request.asked.client, request.asked.request);
        let mut done = known.iter().find(|version| version.sessions.include(asked.0, asked.1));
        if done.is_some() && cx.breaks(Rule::UpdateRepeated) {
            done = None;
        }
        let done = done.map(|version| version.dot);
        let beside = known.iter().filter(|version| !context.covers(&version.dot)).count();
        if beside >= SIBLINGS_MAX && done.is_none() {
            let why = Reason::TooManySiblings { position, siblings: beside as u16 };
            cx.effects.cancel_timer(Timer::Request(number), why);
            self.answer(request.asked, Answer::TooManySiblings, why, cx);
            return;
        }
        request.slots = self.slots(&request.place, false, cx.options);
        let own_slot = request.slots.iter().find(|slot| slot.asked == self.id);
        let hint = own_slot.filter(|slot| slot.is_stand_in()).map(|slot| slot.owner);
        if let Some(why) = self.refuses_hint(&request.place, hint, cx) {
            // Its own copy would be the first one.
            cx.effects.cancel_timer(Timer::Request(number), why);
            self.answer(request.asked, Answer::Unavailable, why, cx);
            return;
        }
        let (dot, siblings, why) = match done {
            Some(dot) => (dot, known, Reason::CarriedOutBefore { position }),
            None => {
                let reads_all = known.iter().all(|version| context.covers(&version.dot));
                if !reads_all && cx.breaks(Rule::ContextCoversUnread) {
                    context.join(&known.context());
                }
                let dot = self.next_dot(cx);
                context.exclude(&dot);
                self.truncate(&mut context, &known, cx);
                let replaced = known.iter().filter(|version| context.covers(&version.dot));
                let sessions = Sessions::after(replaced, asked, cx.options.vector_entries_max as usize);
                let (value, is_deleted) = match change {
                    Change::Value(value) => (value, false),
                    Change::Delete => ("".into(), true),
                };
                let version = Version { dot, context, value, is_deleted, sessions };
                let siblings = known.merge(&Siblings::of(version));
                let why = Reason::NewVersion { position, siblings: siblings.len() as u16 };
                (dot, siblings, why)
            }
        };
        request.work = Work::Write { dot, siblings: siblings.clone(), is_sent: false };
        let (place, slots) = (request.place.clone(), request.slots.len());
        self.requests.insert(number, request);
        if done.is_some() {
            cx.effects.note(why);
        }
        self.store(&place, &siblings, hint, why, cx);
        if slots > 1 {
            cx.effects.reached(Rule::TwoReplicasOnOneNode);
        }
        if cx.breaks(Rule::ToldBeforeOwnDisk) {
            self.send_writes(number, cx);
            return;
        }
        self.when_durable(Action::Coordinate { number }, cx);
    }

    /// The event of a new version. A process that has counted to the end goes on as another writer.
    fn next_dot(&mut self, cx: &mut Context) -> Dot {
        if self.versions_made >= COUNT_MAX {
            (self.versions_made, self.life) = (0, self.life.wrapping_add(1));
            let why = Reason::RemembersStarts { starts: self.starts };
            self.append(Record::Started { starts: self.starts, life: self.life }, why, cx);
        }
        self.versions_made += 1;
        let writer = Writer { node: self.id, life: self.life };
        Dot { writer, counter: numbered(self.starts, self.versions_made) }
    }

    /// Cuts a version vector to its bound (§4.4). What is just being replaced stays covered.
    fn truncate(&self, context: &mut VersionVector, known: &Siblings, cx: &mut Context) {
        let limit = cx.options.vector_entries_max as usize;
        if limit == 0 || context.iter().len() <= limit {
            return;
        }
        let replaced = known.iter().filter(|version| context.covers(&version.dot));
        let keep: SortedSet<Writer> = replaced.map(|version| version.dot.writer).collect();
        let entries = context.truncate(limit, &keep) as u32;
        cx.effects.note(Reason::VectorTruncated { entries });
    }

    /// The coordinator's copy is on disk; now the others are asked.
    pub(super) fn send_writes(&mut self, number: RequestNumber, cx: &mut Context) {
        let Some(request) = self.requests.get_mut(&number) else { return };
        let Work::Write { is_sent, .. } = &mut request.work else { return };
        *is_sent = true;
        let slots: Vec<Slot> = request.slots.clone();
        for slot in &slots {
            self.ask(number, slot, cx);
        }
        self.check_write_quorum(number, cx);
    }

    pub(super) fn on_write_answer(
        &mut self,
        from: NodeId,
        number: RequestNumber,
        is_owner: bool,
        missed: &[NodeId],
        cx: &mut Context,
    ) {
        if let Some(request) = self.requests.get_mut(&number) {
            request.missed.extend(missed.iter().copied());
        }
        let stored = match self.requests.get(&number).map(|request| &request.work) {
            Some(Work::Write { siblings, .. }) => siblings.clone(),
            _ => Siblings::default(),
        };
        let is_owner = is_owner || cx.breaks(Rule::FormerOwnerCounts);
        if self.count_answer(number, from, stored, is_owner, cx) {
            cx.effects.note(Reason::ReplicaWrote { from });
            self.check_write_quorum(number, cx);
        } else {
            cx.effects.note(Reason::LateAnswer { from });
        }
    }

    /// The coordinator acknowledges a write once W replicas have it on disk, its own copy included (Dynamo §4.5). With fewer, the
    /// request waits for its timeout. Beyond the paper, a replica that is joining raises the number that is needed.
    pub(super) fn check_write_quorum(&mut self, number: RequestNumber, cx: &mut Context) {
        let Some(request) = self.requests.get(&number) else { return };
        // The write goes to the other replicas only once the coordinator's own copy is on disk.
        let Work::Write { dot, is_sent: true, .. } = request.work else { return };
        let (have, needed) = self.write_quorum(request, cx);
        let has_quorum = have >= needed;
        deliberate_bug!(have + 1 == needed && cx.breaks(Rule::AcknowledgedByTooFew) => let has_quorum = true);
        if has_quorum && !request.is_answered {
            self.acknowledge_to_client(number, dot, Reason::WriteAcknowledged { have, needed }, cx);
        }
        self.end_write_if_complete(number, cx);
    }

    fn acknowledge_to_client(&mut self, number: RequestNumber, dot: Dot, why: Reason, cx: &mut Context) {
        let Some(request) = self.requests.get_mut(&number) else { return };
        request.is_answered = true;
        let client_request = request.asked;
        let written = Answer::Written { place: request.place.clone(), dot };
        self.answer(client_request, written, why, cx);
    }

    /// An acknowledged request is kept until its late replicas have responded too.
    fn end_write_if_complete(&mut self, number: RequestNumber, cx: &mut Context) {
        let Some(request) = self.requests.get(&number) else { return };
        if request.is_answered && request.slots.iter().all(|slot| slot.answer.is_some()) {
            self.end_request(number, Reason::AllReplicasAnswered, cx);
        }
    }

    /// [`Self::quorum`] for a write. A joining replica raises it, which tells the checker that its rule applies.
    fn write_quorum(&self, request: &Request, cx: &mut Context) -> (u16, u16) {
        if !self.joining_owners(&request.place, cx.options).is_empty() {
            cx.effects.reached(Rule::JoiningOwnerMissed);
        }
        self.quorum(request, cx.options)
    }
}
