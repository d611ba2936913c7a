//! What the coordinator's log obliges it to do after a restart.

use std::collections::BTreeMap;

use lamplight_protocol::{ClientId, NodeSet, RequestId};

use super::{Config, set_of};
use crate::protocol::{Outcome, Presumption, Record, TransactionId};

pub(super) type Request = (ClientId, RequestId);

/// Each client's latest request that has ended.
#[derive(Default)]
pub(super) struct Sessions(pub(super) BTreeMap<ClientId, RequestId>);

impl Sessions {
    pub(super) fn end(&mut self, (client, request): Request) {
        let latest = self.0.entry(client).or_insert(request);
        *latest = request.max(*latest);
    }

    pub(super) fn has_ended(&self, (client, request): Request) -> bool {
        self.0.get(&client) >= Some(&request)
    }
}

/// A transaction that the coordinator must complete.
#[derive(Default)]
pub(super) struct Logged {
    pub(super) outcome: Option<Outcome>,
    pub(super) sites: NodeSet,
    pub(super) request: Option<Request>,
}

pub(super) fn read(records: &[Record], config: Config<'_>) -> (BTreeMap<TransactionId, Logged>, Sessions) {
    let (mut open, mut sessions) = (BTreeMap::<TransactionId, Logged>::new(), Sessions::default());
    for record in records {
        match record {
            Record::Initiation { transaction, participants, origin } => {
                let request = Some((origin.client, origin.request));
                open.insert(*transaction, Logged { outcome: None, sites: set_of(participants), request });
            }
            Record::Commit { transaction, participants, origin } => {
                let request = origin.as_ref().map(|origin| (origin.client, origin.request));
                open.insert(
                    *transaction,
                    Logged { outcome: Some(Outcome::Commit), sites: set_of(participants), request },
                );
            }
            Record::Abort { transaction, participants } => {
                let logged = open.entry(*transaction).or_default();
                (logged.outcome, logged.sites) = (Some(Outcome::Abort), set_of(participants));
            }
            Record::End { transaction } => {
                open.remove(transaction)
                    .and_then(|logged| logged.request)
                    .into_iter()
                    .for_each(|it| sessions.end(it));
            }
            Record::Refused(session) => {
                sessions.end((session.client, session.request));
                if let Some(logged) = open.get_mut(&session.transaction) {
                    logged.outcome.get_or_insert(Outcome::Abort);
                }
            }
            Record::Checkpoint(checkpoint) => {
                checkpoint.sessions.iter().for_each(|it| sessions.end((it.client, it.request)))
            }
            Record::Started { .. }
            | Record::Update { .. }
            | Record::Prepared { .. }
            | Record::Heuristic { .. } => {}
        }
    }
    open.retain(|_, logged| {
        // Under presumed commit, a begin record without a commit record means abort.
        if config.presumption == Presumption::Commit && !logged.sites.is_empty() {
            logged.outcome.get_or_insert(Outcome::Abort);
        }
        logged.outcome.and(logged.request).into_iter().for_each(|request| sessions.end(request));
        !logged.sites.is_empty() && logged.outcome.is_none_or(|outcome| config.acknowledges(outcome))
    });
    (open, sessions)
}
