//! Which cluster served which request, so that each cluster's part of the client history is judged by itself.
//!
//! After a forced recovery, the history as a whole need not be linearizable. Each part must be, from the state that its
//! cluster started with. The limit on steps bounds what is remembered.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::history::OperationOf;
use lamplight_check::{Judgement, key_value};
use lamplight_protocol::key_value::{Outcome, Store};
use lamplight_protocol::{ClientId, RequestId};

use super::committed::Committed;
use super::outcome;
use crate::protocol::monitor::recovery::recovered_store;
use crate::protocol::{Answer, ClusterId, Server};

type Call = (ClientId, RequestId);

#[derive(Clone, PartialEq, Debug)]
struct Reply {
    cluster: ClusterId,
    step: u32,
    outcome: Outcome,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Served {
    initial: BTreeMap<ClusterId, Store>,
    replies: BTreeMap<Call, Vec<Reply>>,
    /// The requests that a leader of each cluster has received.
    received: BTreeSet<(ClusterId, Call)>,
    /// Each client's latest request before the first recovery. Only that one can still be answered by another cluster.
    latest: BTreeMap<ClientId, RequestId>,
}

impl Served {
    pub(super) fn has_recoveries(&self) -> bool {
        !self.initial.is_empty()
    }

    pub(super) fn recovered_by(&mut self, survivor: &Server) {
        if !self.has_recoveries() {
            self.initial.insert(ClusterId::ORIGINAL, Store::default());
            self.received.extend(
                self.latest.iter().map(|(client, request)| (ClusterId::ORIGINAL, (*client, *request))),
            );
        }
        self.initial.insert(survivor.cluster(), recovered_store(survivor));
    }

    pub(super) fn received(&mut self, cluster: ClusterId, (client, request): Call) {
        if self.has_recoveries() {
            self.received.insert((cluster, (client, request)));
        } else {
            let latest = self.latest.entry(client).or_insert(request);
            *latest = request.max(*latest);
        }
    }

    pub(super) fn replied(&mut self, cluster: ClusterId, step: u32, call: Call, outcome: &Outcome) {
        if self.has_recoveries() {
            self.replies.entry(call).or_default().push(Reply { cluster, step, outcome: outcome.clone() });
        }
    }

    pub(super) fn judge(&self, history: &[OperationOf<Server>], clusters: &[Committed]) -> Judgement {
        if !self.has_recoveries() {
            return key_value::judge(history, outcome);
        }
        let mut judgements = self.initial.iter().map(|(cluster, initial)| {
            let new = history.iter().filter(|operation| !initial.knows(operation.client, operation.request));
            let committed = clusters.iter().find(|committed| committed.cluster == *cluster);
            // Each request with an unknown outcome doubles the search, so those that were never committed are left out.
            let may_matter = |operation: &OperationOf<Server>| {
                operation.answered.is_some()
                    || committed.is_none_or(|it| it.machine.store.knows(operation.client, operation.request))
            };
            let seen = new.filter_map(|operation| self.as_seen_by(*cluster, operation));
            let part: Vec<_> = seen.filter(may_matter).collect();
            key_value::judge_from(initial, &part, outcome)
        });
        judgements.find(|judgement| *judgement != Judgement::Kept).unwrap_or(Judgement::Kept)
    }

    /// A retry can bring a request to this cluster too. Its outcome is then a reply that the client missed, or unknown.
    fn as_seen_by(&self, cluster: ClusterId, operation: &OperationOf<Server>) -> Option<OperationOf<Server>> {
        let call = (operation.client, operation.request);
        let Some((step, Answer::Done(received))) = &operation.answered else {
            return Some(operation.clone());
        };
        let replies = self.replies.get(&call).into_iter().flatten();
        let mut senders = replies.filter(|reply| reply.step < *step && reply.outcome == *received).peekable();
        let has_answered = match senders.peek() {
            // The reply was sent before the first recovery.
            None => cluster == ClusterId::ORIGINAL,
            Some(_) => senders.any(|reply| reply.cluster == cluster),
        };
        if has_answered {
            return Some(operation.clone());
        }
        // A late copy is rejected as stale whether or not an earlier one took effect, so that reply tells nothing.
        let is_telling = |reply: &&Reply| reply.cluster == cluster && reply.outcome != Outcome::Stale;
        let unheard = self.replies.get(&call).into_iter().flatten().find(is_telling);
        let answered = unheard.map(|reply| (reply.step, Answer::Done(reply.outcome.clone())));
        let is_here = answered.is_some() || self.received.contains(&(cluster, call));
        is_here.then(|| OperationOf::<Server> { answered, ..operation.clone() })
    }
}
