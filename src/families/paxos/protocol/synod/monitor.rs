//! The invariants of the Synod, by name, evaluated after every step.
//!
//! The monitor counts what acceptors *say*: an acceptance that was never told to anybody cannot have made a
//! quorum that anybody knows of, and a promise binds from the moment in which it is given.

use std::ops::Range;
use std::sync::Arc;

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{EffectBody, Monitor, NodeId, NodeSet, Observation};
use serde::Serialize;

use super::{Message, Options, Phase, Proposal, Reason, Synod, Value};
use crate::protocol::backlog::Backlog;
use crate::protocol::{Ballot, Invariant};

/// How many ballots with a proposal are remembered; the lowest are forgotten first. A duel without back-off
/// seldom gets as far as a proposal, so this is more than a run needs.
const BALLOTS_MAX: usize = 256;

/// Two facts that contradict each other.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub enum Violation {
    /// Two values were chosen.
    Agreement {
        /// The proposal that was chosen first.
        first: Proposal,
        /// One with another value that was chosen too.
        second: Proposal,
    },
    /// A value is proposed that no client handed in.
    Unasked {
        /// By whom.
        node: NodeId,
        /// The proposal.
        proposal: Proposal,
    },
    /// Two values are proposed under one ballot.
    TwoValues {
        /// The proposal that was made first.
        first: Proposal,
        /// The other.
        second: Proposal,
    },
    /// A node holds a value to be chosen that no quorum has accepted.
    LearnedOnlyIfChosen {
        /// The node.
        node: NodeId,
        /// The proposal.
        proposal: Proposal,
    },
    /// An acceptor has gone below its promise.
    PromisesKept {
        /// The acceptor.
        node: NodeId,
        /// What it had promised.
        promised: Ballot,
        /// The lower ballot that it has promised or accepted since; `None` if it no longer knows any.
        now: Option<Ballot>,
    },
    /// An acceptor has lost what it had accepted.
    AcceptedNeverGoesBack {
        /// The acceptor.
        node: NodeId,
        /// The ballot that it had accepted.
        accepted: Ballot,
        /// The ballot of what it says to have accepted now.
        now: Option<Ballot>,
    },
    /// A proposal above a chosen one carries another value.
    P2c {
        /// The chosen proposal.
        chosen: Proposal,
        /// The proposal of the higher ballot.
        proposed: Proposal,
    },
}

impl Violation {
    /// The invariant that is violated.
    pub fn invariant(&self) -> Invariant {
        match self {
            Violation::Agreement { .. } => Invariant::Agreement,
            Violation::Unasked { .. } | Violation::TwoValues { .. } => Invariant::Validity,
            Violation::LearnedOnlyIfChosen { .. } => Invariant::LearnedOnlyIfChosen,
            Violation::PromisesKept { .. } => Invariant::PromisesKept,
            Violation::AcceptedNeverGoesBack { .. } => Invariant::AcceptedNeverGoesBack,
            Violation::P2c { .. } => Invariant::P2c,
        }
    }
}

/// What an acceptor has told others.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize)]
struct Told {
    promised: Option<Ballot>,
    accepted: Option<Ballot>,
    #[serde(skip)]
    backlog: Backlog,
}

/// A proposal and who says that it accepted it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
struct Proposed {
    proposal: Proposal,
    votes: NodeSet,
}

/// The monitor of a cluster. What is large is shared between clones.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct SynodMonitor {
    quorum: u16,
    told: Arc<Vec<Told>>,
    wishes: Arc<SortedSet<Value>>,
    /// By ascending ballot.
    proposed: Arc<Vec<Proposed>>,
    chosen: Option<Proposal>,
}

impl SynodMonitor {
    /// The proposal of the lowest ballot that a quorum says to have accepted.
    pub fn chosen(&self) -> Option<&Proposal> {
        self.chosen.as_ref()
    }

    /// Each proposal made so far with the acceptors that say to have accepted it, by ascending ballot.
    pub fn votes(&self) -> impl ExactSizeIterator<Item = (&Proposal, NodeSet)> {
        self.proposed.iter().map(|proposed| (&proposed.proposal, proposed.votes))
    }

    /// The proposals that a quorum has accepted, by ascending ballot.
    pub(crate) fn accepted_by_quorum(&self) -> impl Iterator<Item = &Proposal> {
        self.votes().filter(|(_, votes)| votes.len() >= self.quorum).map(|(proposal, _)| proposal)
    }

    /// The positions of the proposals with this ballot, oldest first. There are several only if a proposer reused it.
    fn positions(&self, ballot: Ballot) -> Range<usize> {
        let start = self.proposed.partition_point(|proposed| proposed.proposal.ballot < ballot);
        start..self.proposed.partition_point(|proposed| proposed.proposal.ballot <= ballot)
    }

    /// The position of the proposal that a vote for `ballot` is for. `accepted` is what the acceptor reports or holds; if
    /// it has moved on to another ballot, the latest proposal is assumed.
    fn position(&self, ballot: Ballot, accepted: Option<&Proposal>) -> Option<usize> {
        let accepted = accepted.filter(|accepted| accepted.ballot == ballot);
        self.positions(ballot).rfind(|at| {
            accepted.is_none_or(|accepted| {
                self.proposed.get(*at).is_some_and(|known| known.proposal == *accepted)
            })
        })
    }

    fn on_proposed(&mut self, node: NodeId, proposal: &Proposal) -> Option<Violation> {
        if self.position(proposal.ballot, Some(proposal)).is_some() {
            return None;
        }
        let same_ballot = self.positions(proposal.ballot);
        let at = same_ballot.end;
        let first = self.proposed.get(same_ballot)?.first().map(|first| first.proposal.clone());
        let list = Arc::make_mut(&mut self.proposed);
        list.insert(at, Proposed { proposal: proposal.clone(), votes: NodeSet::EMPTY });
        if list.len() > BALLOTS_MAX {
            list.remove(0);
        }
        if let Some(first) = first {
            return Some(Violation::TwoValues { first, second: proposal.clone() });
        }
        if !self.wishes.contains(&proposal.value) {
            return Some(Violation::Unasked { node, proposal: proposal.clone() });
        }
        let chosen = self.chosen.as_ref()?;
        (chosen.ballot < proposal.ballot && chosen.value != proposal.value)
            .then(|| Violation::P2c { chosen: chosen.clone(), proposed: proposal.clone() })
    }

    fn on_promised(&mut self, node: NodeId, ballot: Ballot, reported: Option<usize>) -> Option<Violation> {
        // The report is an acceptance too, perhaps the first that anybody hears of it.
        let voted = reported.and_then(|at| self.on_vote(node, at));
        let told = self.told_mut(node)?;
        let before = told.promised;
        if before > Some(ballot) && told.backlog.was_in_order(ballot) {
            return voted;
        }
        told.promised = Some(ballot);
        voted.or_else(|| {
            let promised = before.filter(|before| *before > ballot)?;
            Some(Violation::PromisesKept { node, promised, now: Some(ballot) })
        })
    }

    fn on_accepted(
        &mut self,
        node: NodeId,
        ballot: Ballot,
        accepted: Option<&Proposal>,
    ) -> Option<Violation> {
        let at = self.position(ballot, accepted)?;
        if self.proposed.get(at)?.votes.contains(node) {
            return None;
        }
        let told = self.told_mut(node)?;
        told.accepted = told.accepted.max(Some(ballot));
        let broken =
            told.promised.filter(|promised| *promised > ballot && !told.backlog.was_in_order(ballot));
        // Whoever has accepted a ballot has promised it: nothing below it may follow.
        told.promised = told.promised.max(Some(ballot));
        let voted = self.on_vote(node, at);
        voted.or_else(|| broken.map(|promised| Violation::PromisesKept { node, promised, now: Some(ballot) }))
    }

    fn on_vote(&mut self, node: NodeId, at: usize) -> Option<Violation> {
        if self.proposed.get(at)?.votes.contains(node) {
            return None;
        }
        let proposed = Arc::make_mut(&mut self.proposed).get_mut(at)?;
        proposed.votes.insert(node);
        if proposed.votes.len() != self.quorum {
            return None;
        }
        let now = proposed.proposal.clone();
        if let Some(first) = self.chosen.as_ref().filter(|first| first.value != now.value) {
            return Some(Violation::Agreement { first: first.clone(), second: now });
        }
        if self.chosen.as_ref().is_none_or(|chosen| now.ballot < chosen.ballot) {
            self.chosen = Some(now.clone());
        }
        let above = self.proposed.get(self.positions(now.ballot).end..)?;
        let other = above.iter().find(|higher| higher.proposal.value != now.value)?;
        Some(Violation::P2c { chosen: now, proposed: other.proposal.clone() })
    }

    fn on_learned(&self, node: NodeId, proposal: &Proposal) -> Option<Violation> {
        match &self.chosen {
            Some(chosen) if chosen.value == proposal.value => None,
            Some(chosen) if self.accepted_by_quorum().any(|other| other.value == proposal.value) => {
                Some(Violation::Agreement { first: chosen.clone(), second: proposal.clone() })
            }
            _ => Some(Violation::LearnedOnlyIfChosen { node, proposal: proposal.clone() }),
        }
    }

    fn told_mut(&mut self, node: NodeId) -> Option<&mut Told> {
        Arc::make_mut(&mut self.told).get_mut(node.index())
    }

    /// Whether the acceptor still knows what it has told others.
    fn on_state(&mut self, node: NodeId, subject: &Synod) -> Option<Violation> {
        let told = *self.told.get(node.index())?;
        let acceptor = subject.acceptor();
        if subject.is_out()
            || (acceptor.promised >= told.promised && acceptor.accepted_ballot() >= told.accepted)
        {
            return None;
        }
        // Said once: from now on the acceptor is measured by what it knows now.
        if let Some(told) = self.told_mut(node) {
            told.promised = told.promised.min(acceptor.promised);
            told.accepted = told.accepted.min(acceptor.accepted_ballot());
        }
        let lost_acceptance = told.accepted.filter(|accepted| acceptor.accepted_ballot() < Some(*accepted));
        let now = acceptor.accepted_ballot();
        lost_acceptance.map(|accepted| Violation::AcceptedNeverGoesBack { node, accepted, now }).or_else(
            || {
                told.promised.map(|promised| Violation::PromisesKept {
                    node,
                    promised,
                    now: acceptor.promised,
                })
            },
        )
    }
}

impl Monitor<Synod> for SynodMonitor {
    type Violation = Violation;

    fn new(nodes: u16, options: &Options) -> Self {
        SynodMonitor {
            quorum: options.quorums(nodes).phase_2,
            told: Arc::new(vec![Told::default(); usize::from(nodes)]),
            wishes: Arc::default(),
            proposed: Arc::default(),
            chosen: None,
        }
    }

    fn observe(&mut self, step: &Observation<'_, Synod>) -> Option<Violation> {
        let node = step.node;
        let subject = step.subject()?;
        let held = subject.acceptor().accepted.as_ref();
        let broken = &step.options.break_rules;
        let may_overtake = broken.promise_before_durable || broken.accept_before_durable;
        let mut found = None;
        for effect in step.effects {
            let violation = match (&effect.body, effect.why) {
                (EffectBody::Sync { .. }, Reason::Promised { ballot, .. } | Reason::Accepted { ballot })
                    if may_overtake =>
                {
                    let told = self.told_mut(node)?;
                    told.backlog.decide(ballot, told.promised);
                    None
                }
                (EffectBody::Send { message: Message::Promise { ballot, accepted }, .. }, _) => {
                    let reported = accepted.as_ref().and_then(|it| self.position(it.ballot, Some(it)));
                    self.on_promised(node, *ballot, reported)
                }
                (EffectBody::Note, Reason::Promised { ballot, accepted }) => {
                    self.on_promised(node, ballot, accepted.and_then(|ballot| self.position(ballot, held)))
                }
                (EffectBody::Send { message: Message::Accept(proposal), .. }, _) => {
                    self.on_proposed(node, proposal)
                }
                (
                    EffectBody::Note,
                    Reason::OwnValueProposed { .. }
                    | Reason::AcceptedValueTakenOver { .. }
                    | Reason::AcceptedValueIgnored { .. },
                ) => match &subject.proposer().phase {
                    Phase::Proposing { proposal, .. } => self.on_proposed(node, proposal),
                    _ => None,
                },
                (EffectBody::Send { message: Message::Accepted(proposal), .. }, _) => {
                    self.on_accepted(node, proposal.ballot, Some(proposal))
                }
                // What an acceptor tells the learner in its own process is not sent, the first time or again.
                (EffectBody::Note, Reason::Accepted { ballot } | Reason::AcceptedToldAgain { ballot }) => {
                    self.on_accepted(node, ballot, held)
                }
                (EffectBody::Note, Reason::ValueTaken) => {
                    if let Some(wish) = &subject.proposer().wish {
                        Arc::make_mut(&mut self.wishes).insert(wish.clone());
                    }
                    None
                }
                (EffectBody::Note, Reason::Chosen { .. } | Reason::ChosenHeard { .. }) => {
                    subject.chosen().and_then(|proposal| self.on_learned(node, proposal))
                }
                _ => None,
            };
            found = found.or(violation);
        }
        if may_overtake && subject.waiting_for_disk().len() == 0 {
            self.told_mut(node)?.backlog = Backlog::Empty;
        }
        found.or_else(|| self.on_state(node, subject))
    }
}
