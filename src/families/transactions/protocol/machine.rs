//! The state machine of every Raft group.
//!
//! A request is evaluated when its entry is applied, so the log orders all changes to a key and no latches are needed.

use std::sync::Arc;

use lamplight_protocol::{ClientId, NodeId, RequestId, RuleSet};
use lamplight_raft::protocol::group::StateMachine;
use serde::{Deserialize, Serialize};

use super::{
    CallId, Directory, GroupId, KeyRequest, Move, Options, Reason, Request, Response, Row, Rule, Shard, Slots,
};

/// The state that a Raft group replicates.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Machine {
    /// `None` until the group has applied [`Entry::Bootstrap`].
    contents: Option<Contents>,
    /// The rules that are broken on purpose, one bit each. Raft passes no options to a state machine.
    broken: u64,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
enum Contents {
    Pd(Directory),
    Shard(Shard),
}

/// A command in a group's log.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the sentence above each variant explains its fields")]
#[non_exhaustive]
pub enum Entry {
    /// The initial state, which the first leader proposes.
    Bootstrap(Arc<Machine>),
    /// The request of a caller, and the oracle's clock when the leader of PD received it.
    Call { caller: NodeId, id: CallId, request: Request, clock_us: u64 },
    /// PD starts a move.
    BeginMove(Move),
    /// PD routes the slots of this move to their new owner.
    Publish { epoch: u64 },
}

/// The result of an entry or a read.
#[derive(Clone, PartialEq, Debug)]
pub struct Output {
    pub(crate) response: Response,
    pub(crate) why: Reason,
    pub(crate) reached: RuleSet,
}

/// The rules that are broken, and those that have decided something in one request.
pub(super) struct Switches {
    broken: u64,
    reached: RuleSet,
}

impl Switches {
    pub(super) fn breaks(&mut self, rule: Rule) -> bool {
        self.reached.insert(rule.into());
        self.broken >> u8::from(rule) & 1 == 1
    }
}

impl Machine {
    pub(super) fn initial(group: GroupId, options: &Options) -> Machine {
        let routes = options.initial_routes();
        let contents = match group {
            GroupId::Pd => Contents::Pd(Directory::new(routes)),
            GroupId::Shard(shard) => {
                let rows = options.account_keys().map(|key| (key, Row::initial(options.balance.into())));
                Contents::Shard(Shard::new(routes.slots_of(shard), rows))
            }
        };
        Machine { contents: Some(contents), broken: options.break_rules.broken_set().0 }
    }

    /// The state of PD, if this is its group and it is bootstrapped.
    pub fn directory(&self) -> Option<&Directory> {
        if let Some(Contents::Pd(directory)) = &self.contents { Some(directory) } else { None }
    }

    /// The state of a shard, if this is one and it is bootstrapped.
    pub fn shard(&self) -> Option<&Shard> {
        if let Some(Contents::Shard(shard)) = &self.contents { Some(shard) } else { None }
    }

    pub(super) fn is_bootstrapped(&self) -> bool {
        self.contents.is_some()
    }

    fn execute(&mut self, entry: &Entry, rules: &mut Switches) -> Option<(Response, Reason)> {
        let why = match (&mut self.contents, entry) {
            (None, Entry::Bootstrap(initial)) => {
                *self = Machine::clone(initial);
                Reason::Bootstraps
            }
            (Some(Contents::Shard(shard)), Entry::Call { request, .. }) => {
                return execute_on_shard(shard, request, rules);
            }
            (Some(Contents::Pd(pd)), Entry::Call { request: Request::Timestamp, clock_us, .. }) => {
                let ts = pd.issue_timestamp(*clock_us);
                return Some((
                    Response::Timestamp { ts, clock_us: pd.clock_us },
                    Reason::IssuesTimestamp { ts },
                ));
            }
            (Some(Contents::Pd(pd)), Entry::Call { request: Request::Place { owners }, .. }) => {
                owners.iter().for_each(|(shard, slots)| pd.wanted.assign(*slots, *shard));
                let misplaced =
                    Slots::ALL.iter().filter(|slot| pd.wanted.owner(*slot) != pd.routes.owner(*slot));
                Reason::RecordsPlacement { misplaced: misplaced.count() as u8 }
            }
            (Some(Contents::Pd(pd)), Entry::BeginMove(next)) => {
                pd.begin(*next).then_some(Reason::BeginsMove(*next))?
            }
            (Some(Contents::Pd(pd)), Entry::Publish { epoch }) => Reason::Publishes(pd.publish(*epoch)?),
            _ => return None,
        };
        Some((Response::Done, why))
    }

    fn output(broken: u64, run: impl FnOnce(&mut Switches) -> Option<(Response, Reason)>) -> Output {
        let mut rules = Switches { broken, reached: RuleSet::default() };
        let (response, why) = run(&mut rules).unwrap_or((Response::Stale, Reason::AppliesStaleEntry));
        Output { response, why, reached: rules.reached }
    }
}

fn execute_on_shard(
    shard: &mut Shard,
    request: &Request,
    rules: &mut Switches,
) -> Option<(Response, Reason)> {
    let repeated = (Response::Done, Reason::AppliesStaleEntry);
    Some(match *request {
        Request::Key(request) => {
            let (response, has_changed) = shard.execute(request, rules);
            (Response::Key(response), Reason::Executes { request, response, has_changed })
        }
        Request::Freeze { epoch, slots } => match shard.freeze(epoch, slots, rules) {
            Response::Stale => return None,
            frozen => (frozen, Reason::Freezes { epoch, slots }),
        },
        Request::Install(ref handover) if shard.install(handover) => {
            let locks = handover.rows.iter().filter(|(_, row)| row.lock.is_some()).count() as u16;
            let (slots, keys) = (handover.slots, handover.rows.len() as u16);
            (Response::Done, Reason::Installs { epoch: handover.epoch, slots, keys, locks })
        }
        Request::Release { epoch } if shard.release(epoch) => (Response::Done, Reason::Releases { epoch }),
        Request::Install(_) | Request::Release { .. } => repeated,
        Request::ScanLocks { safe_point } => {
            let locks = shard.scan_locks(safe_point);
            let why = Reason::ScansLocks { safe_point, locks: locks.len() as u16 };
            (Response::Locks { slots: shard.serving, locks }, why)
        }
        Request::Collect { safe_point } => {
            (Response::Done, Reason::Collects { safe_point, deleted: shard.collect(safe_point) as u32 })
        }
        Request::Probe => (Response::Done, Reason::AcknowledgesProbe),
        Request::Timestamp | Request::Routes | Request::Place { .. } => return None,
    })
}

impl StateMachine for Machine {
    type Command = Entry;
    /// [`Request::Routes`], or a [`Request::Key`] that reads.
    type Query = Request;
    type Output = Output;

    fn apply(&mut self, _: u64, _: Option<(ClientId, RequestId)>, entry: &Entry) -> Output {
        Machine::output(self.broken, |rules| self.execute(entry, rules))
    }

    fn query(&self, request: &Request) -> Output {
        Machine::output(self.broken, |rules| match *request {
            Request::Key(request @ KeyRequest { key, start_ts, .. }) => {
                let response = self.shard()?.get(key, start_ts, rules);
                Some((Response::Key(response), Reason::Executes { request, response, has_changed: false }))
            }
            _ => {
                let routes = self.directory()?.routes.clone();
                let why = Reason::SendsRoutes { epoch: routes.epoch };
                Some((Response::Routes(routes), why))
            }
        })
    }
}
