//! A member's own entry: recovery, refutation, leaving and joining. The entry is durable before it is announced.

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{NodeId, SyncId};

use super::Member;
use crate::protocol::context::{Context, ContextExt};
use crate::protocol::{Belief, Kind, Reason, Rule, State, Timer, Update};

/// How many members hear of a new entry directly. The others learn of it by gossip.
const ANNOUNCE_FANOUT: u16 = 3;

impl Member {
    pub(in crate::protocol) fn start(disk: &Recovered<Belief>, cx: &mut Context) -> Member {
        let mut member = Member {
            view: vec![Belief::default(); usize::from(cx.nodes)],
            // A late Ack for an earlier process must not match a probe of this one.
            sequence: cx.surroundings.random_between(0, 1 << 30) as u32,
            ..Member::default()
        };
        match disk.records.last().filter(|_| !matches!(disk.tail, Tail::Damaged { .. })) {
            Some(entry) => {
                member.written = *entry;
                if entry.incarnation > 0 && cx.breaks(Rule::ForgetIncarnation) {
                    member.written.incarnation = 0;
                }
                // The previous process may have been killed before its sync.
                cx.effects.sync(SyncId(member.sync), Reason::Recovers(member.written));
            }
            // Its peers remember its incarnation, and it will overtake that as soon as it hears from them.
            None => member.write(Belief::default(), Reason::LostDisk, cx),
        }
        member.set(cx.id, member.written);
        member
    }

    #[track_caller]
    fn write(&mut self, entry: Belief, why: Reason, cx: &mut Context) {
        self.written = entry;
        self.sync += 1;
        cx.effects.rewrite(vec![entry], why);
        cx.effects.sync(SyncId(self.sync), why);
    }

    pub(in crate::protocol) fn leave_or_join(&mut self, leaves: bool, cx: &mut Context) {
        let entry = match (leaves, self.written.state) {
            (true, State::Alive) => self.written.with(State::Left),
            (false, State::Left) => self.written.refuted(),
            _ => return cx.effects.note(Reason::Refuses),
        };
        self.write(entry, Reason::Writes(entry), cx);
    }

    /// Handles an update about this node.
    pub(super) fn defend(&mut self, from: NodeId, claim: Belief, cx: &mut Context) {
        if self.written.state == State::Left {
            return;
        }
        let announced = self.belief(cx.id);
        if claim <= announced {
            if claim.state != State::Alive {
                // The sender has missed the refutation.
                self.broadcasts.push(Update::new(cx.id, announced));
            }
            return;
        }
        if cx.breaks(Rule::NeverRefute) {
            return;
        }
        self.informants.insert(from);
        if claim > self.written {
            self.write(claim.refuted(), Reason::IsAccused(claim), cx);
            self.adjust_health(1, cx);
            if cx.breaks(Rule::AnnounceBeforeSync) {
                self.announce(cx);
            }
        }
    }

    /// Acts on the written entry.
    pub(super) fn announce(&mut self, cx: &mut Context) {
        let (entry, is_news) = (self.written, self.written != self.belief(cx.id));
        let joins = !self.is_active && entry.state == State::Alive;
        self.set(cx.id, entry);
        self.is_active = entry.state == State::Alive;
        let why = match entry.state {
            State::Alive if joins => Reason::Joins(entry.incarnation),
            State::Alive => Reason::Refutes(entry.incarnation),
            _ => Reason::Leaves,
        };
        if is_news {
            self.broadcasts.push(Update::new(cx.id, entry));
            let informants = std::mem::take(&mut self.informants);
            let others = cx.sample(
                self.members(cx).without(informants),
                ANNOUNCE_FANOUT.saturating_sub(informants.len()),
            );
            cx.effects.note(why);
            for member in informants.iter().chain(others) {
                self.send(member, Kind::Gossip, why, cx);
            }
        }
        if joins {
            self.probe = None;
            self.restart_suspicions(why, cx);
            let stagger_us = cx.stagger_us();
            cx.effects.set_timer(Timer::Period, stagger_us, why);
            // Its list is empty or stale, so the first period fetches another node's.
            self.periods_until_push_pull = 1;
        }
    }
}
