//! The membership list: which update overrides which, and how a suspicion ends.

use lamplight_protocol::{NodeId, NodeSet};

use super::{Member, SuspicionTimeout};
use crate::protocol::context::Context;
use crate::protocol::{Belief, Reason, Rule, State, Timer, Update};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Suspicion {
    suspect: NodeId,
    since_us: u64,
    timeout: SuspicionTimeout,
    /// The nodes whose probes of the suspect failed.
    accusers: NodeSet,
}

impl Suspicion {
    fn confirmations(&self) -> u16 {
        self.accusers.len().saturating_sub(1)
    }

    fn timeout_us(&self) -> u64 {
        self.timeout.after(self.confirmations())
    }

    fn deadline_us(&self) -> u64 {
        self.since_us + self.timeout_us()
    }

    #[track_caller]
    fn arm(&self, why: Reason, cx: &mut Context) {
        let after_us = self.deadline_us().saturating_sub(cx.now_us());
        cx.effects.set_timer(Timer::Suspicion(self.suspect), after_us, why);
    }
}

impl Member {
    pub(super) fn set(&mut self, node: NodeId, belief: Belief) {
        if let Some(entry) = self.view.get_mut(node.index()) {
            *entry = belief;
        }
    }

    /// Handles an update from another node.
    pub(super) fn merge(&mut self, from: NodeId, update: Update, cx: &mut Context) {
        if update.node == cx.id {
            self.defend(from, update.belief, cx);
        } else {
            self.apply(update, Reason::Learns { member: update.node, belief: update.belief }, cx);
        }
    }

    /// Accepts and spreads an update about another member, if it overrides the current entry.
    pub(super) fn apply(&mut self, update: Update, why: Reason, cx: &mut Context) {
        let Update { node, belief, accuser } = update;
        let Some(&current) = self.view.get(node.index()) else { return };
        if belief == current {
            return self.confirm(update, cx);
        }
        if belief < current && !(belief.state == State::Alive && cx.breaks(Rule::AcceptStaleAlive)) {
            return;
        }
        // A suspicion is no evidence of life, so it must not readmit a node (`suspectNode` in memberlist's `state.go`).
        if belief.state == State::Suspect && !current.state.is_member() {
            return;
        }
        cx.effects.note(why);
        self.set(node, belief);
        self.broadcasts.push(update);
        self.suspicions.retain(|suspicion| suspicion.suspect != node);
        if belief.state == State::Suspect {
            let timeout = SuspicionTimeout::of(cx.options, self.members(cx).len() + 1);
            let accusers = accuser.into_iter().collect();
            let suspicion = Suspicion { suspect: node, since_us: cx.now_us(), timeout, accusers };
            suspicion.arm(why, cx);
            self.suspicions.push(suspicion);
        } else if current.state == State::Suspect {
            cx.effects.cancel_timer(Timer::Suspicion(node), why);
        }
        let is_accused = |entry: &Belief| matches!(entry.state, State::Suspect | State::Dead);
        if is_accused(&current) && !self.view.iter().any(is_accused) {
            cx.effects.note(Reason::Clears);
        }
    }

    /// Handles a repeated suspicion. In Lifeguard, each new accuser shortens the timeout.
    fn confirm(&mut self, update: Update, cx: &mut Context) {
        let suspect = update.node;
        let Some(suspicion) = self.suspicions.iter_mut().find(|known| known.suspect == suspect) else {
            return;
        };
        if cx.breaks(Rule::RestartSuspicionTimeout) {
            suspicion.since_us = cx.now_us();
            suspicion.arm(Reason::Prolongs(suspect), cx);
        }
        if let Some(accuser) = update.accuser
            && suspicion.timeout.wants_more_than(suspicion.confirmations())
            && suspicion.accusers.insert(accuser)
        {
            suspicion.arm(Reason::Confirms { suspect, accuser, timeout_us: suspicion.timeout_us() }, cx);
            self.broadcasts.push(update);
        }
    }

    pub(super) fn declare_dead(&mut self, suspect: NodeId, cx: &mut Context) {
        let belief = self.belief(suspect);
        if belief.state == State::Suspect {
            self.apply(Update::new(suspect, belief.with(State::Dead)), Reason::Declares(suspect), cx);
        }
    }

    /// A timer that is a whole period late must not keep a suspect in the group.
    pub(super) fn expire_overdue_suspicions(&mut self, cx: &mut Context) {
        let overdue =
            self.suspicions.iter().filter(|suspicion| suspicion.deadline_us() <= self.period_began_us);
        for suspect in overdue.map(|suspicion| suspicion.suspect).collect::<NodeSet>().iter() {
            self.declare_dead(suspect, cx);
        }
    }

    /// A node that rejoins has missed any refutations, so its suspicions start over.
    pub(super) fn restart_suspicions(&mut self, why: Reason, cx: &mut Context) {
        for suspicion in &mut self.suspicions {
            suspicion.since_us = cx.now_us();
            suspicion.arm(why, cx);
        }
    }
}
