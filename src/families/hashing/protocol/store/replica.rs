//! A replica stores what it is sent and answers once that is on its disk (§4.5, §4.6).

use std::sync::Arc;

use lamplight_protocol::NodeId;

use super::disk::Action;
use super::message::{Item, Message, RequestNumber};
use super::options::{Options, Rule};
use super::reason::Reason;
use super::ring::Place;
use super::storage::Held;
use super::version::Siblings;
use super::{Context, Server};

impl Server {
    pub(super) fn on_read(&mut self, from: NodeId, number: RequestNumber, place: &Place, cx: &mut Context) {
        let position = place.position;
        if !self.may_answer_reads(place, cx) {
            return;
        }
        let (siblings, is_owner) = (self.read_here(place, cx), self.is_read_from(number, place, cx.options));
        let why = Reason::AnswersRead { position, versions: siblings.len() as u16 };
        cx.effects.send(from, Message::ReadAnswer { number, siblings, is_owner }, why);
        self.reconcile_rings(from, number, cx);
    }

    /// A node that holds less than it is supposed to hold must not count in a read.
    pub(super) fn may_answer_reads(&mut self, place: &Place, cx: &mut Context) -> bool {
        let lacks = self.membership.get(self.id).refilling || !self.knows_the_ring();
        if lacks && !cx.breaks(Rule::RefillingAnswersReads) {
            cx.effects.note(Reason::RefillingAnswersNoReads { position: place.position });
            return false;
        }
        true
    }

    /// What others may read here of a key: what is on disk.
    pub(super) fn read_here(&mut self, place: &Place, cx: &mut Context) -> Siblings {
        let Some(held) = self.data.get(place) else { return Siblings::default() };
        let is_broken = held.siblings != held.durable && cx.breaks(Rule::ReadFromMemory);
        if is_broken { held.siblings.clone() } else { held.durable.clone() }
    }

    pub(super) fn on_write(
        &mut self,
        from: NodeId,
        asked: Option<(RequestNumber, Arc<[NodeId]>)>,
        place: &Place,
        siblings: &Siblings,
        hint: Option<NodeId>,
        cx: &mut Context,
    ) {
        if *place != Place::of(&place.key) {
            return;
        }
        if self.is_about_to_go(cx.options) {
            cx.effects.note(Reason::LeavesWritesToOthers);
            return;
        }
        let position = place.position;
        if self.refuses_hint(place, hint, cx).is_some() {
            return;
        }
        let why = match hint.filter(|owner| *owner != self.id) {
            Some(owner) => Reason::KeepsHint { position, owner },
            None => Reason::Stores { position, from },
        };
        if asked.is_none()
            && hint.is_none()
            && self.siblings_of(place).merge(siblings) != *siblings
            && cx.breaks(Rule::RepairOverwrites)
            && let Some(held) = Arc::make_mut(&mut self.data).get_mut(place)
        {
            held.siblings = Siblings::default();
        }
        self.store(place, siblings, hint, why, cx);
        if let Some((number, owners)) = asked {
            if !self.has_all_on_disk(&(place.clone(), siblings.clone()))
                && cx.breaks(Rule::AcknowledgedBeforeDurable)
            {
                let answer = self.write_answer(number, place, &owners, cx.options);
                cx.effects.send(from, answer, Reason::StoredDurably { position });
                return;
            }
            let item = (place.clone(), siblings.clone());
            self.when_durable(Action::Acknowledge { to: from, number, item, owners }, cx);
        }
    }

    /// Why it does not stand in with one more key, if it does not: it would keep as many as it is sent while an owner is
    /// out of reach. What it keeps already, it goes on keeping. Whoever asked looks for another node.
    pub(super) fn refuses_hint(
        &mut self,
        place: &Place,
        hint: Option<NodeId>,
        cx: &mut Context,
    ) -> Option<Reason> {
        let owner = hint.filter(|owner| *owner != self.id)?;
        let most = cx.options.hinted_keys_max as usize;
        let is_hinted = |held: &Held| !held.hints.is_empty();
        if most == 0 || self.data.len() < most || self.data.get(place).is_some_and(is_hinted) {
            return None;
        }
        let keys = self.data.values().filter(|held| is_hinted(held)).count();
        if keys < most {
            return None;
        }
        let why = Reason::TooManyHints { position: place.position, owner, keys: keys as u32 };
        cx.effects.note(why);
        Some(why)
    }

    /// What was written is on disk; unless it was given away again meanwhile.
    pub(super) fn acknowledge_write(
        &mut self,
        to: NodeId,
        number: RequestNumber,
        item: &Item,
        owners: &[NodeId],
        cx: &mut Context,
    ) {
        if self.has_all_on_disk(item) {
            let why = Reason::StoredDurably { position: item.0.position };
            let answer = self.write_answer(number, &item.0, owners, cx.options);
            cx.effects.send(to, answer, why);
            self.reconcile_rings(to, number, cx);
        }
    }

    /// The coordinator may not have heard of an owner that this node knows. One of those that it hears from does know: a
    /// node that joins has told all but W − 1 of the owners.
    fn write_answer(
        &self,
        number: RequestNumber,
        place: &Place,
        owners: &[NodeId],
        options: &Options,
    ) -> Message {
        let is_owner = self.is_written_to(number, place, options);
        let mut missed = self.who_must_have(place, options);
        missed.retain(|node| *node != self.id && !owners.contains(node));
        Message::WriteAnswer { number, is_owner, missed }
    }
}
