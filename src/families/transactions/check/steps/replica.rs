//! A replica appends each write once, responds when it applies it, serves reads from a current state, and otherwise
//! redirects.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lamplight_check::evidence::{Describe, Verb, in_order};
use lamplight_check::node_step::{Stop, Under, Verdict};
use lamplight_check::{agree, evidence, require};
use lamplight_protocol::Input;
use lamplight_raft::protocol::group::{self, Payload};

use super::driver::Driver;
use super::groups::{Group, Rpc};
use super::{Shared, Step, caller};
use crate::check::rule_names::{LEADER_DUTIES, STATE_MACHINE};
use crate::protocol::{
    Action, Answer, Entry, GroupId, KeyRequest, Machine, Message, Request, Response, Transactions,
};

type Raft = group::Group<Machine>;

pub(super) struct Replica {
    id: GroupId,
    applied: u64,
    last_index: u64,
    /// The commands in its log that it has not applied, while it leads. A step can apply an entry and compact it away.
    proposed: BTreeMap<u64, Entry>,
    lead: Option<Lead>,
}

/// A term as leader, from the commit of its first entry on.
struct Lead {
    term: u64,
    is_serving: bool,
    writes: BTreeSet<Rpc>,
    /// Each waiting read, and the highest index that any replica had applied when it arrived.
    reads: BTreeMap<Rpc, (Request, u64)>,
    driver: Option<Driver>,
}

/// The responses of a step that are not yet accounted for.
type Responses<'a> = Vec<(Rpc, &'a Response)>;

fn command(raft: &Raft, index: u64) -> Option<&Entry> {
    if let Payload::OwnCommand(entry) = &raft.log().get(index)?.payload { Some(entry) } else { None }
}

fn take_response(responses: &mut Responses<'_>, rpc: Rpc, expected: &Response) -> Verdict {
    let sent = responses.iter().position(|(to, _)| *to == rpc).map(|position| responses.remove(position).1);
    Ok(in_order(sent, [expected], |response| Transactions::action(Verb::Send(Some(rpc.0)), response))?)
}

impl Replica {
    pub(super) fn new(id: GroupId) -> Replica {
        Replica { id, applied: 0, last_index: 0, proposed: BTreeMap::new(), lead: None }
    }

    pub(super) fn step(&mut self, step: &Step<'_>, shared: &mut Shared) -> Result<(), Stop> {
        let raft =
            step.node.raft().ok_or_else(|| evidence!("is not in its Raft group", "不在它的 Raft 组中"))?;
        let mut responses: Responses<'_> = step
            .sends()
            .filter_map(|(to, message)| match message {
                Message::Response { id, response } => Some(((to, *id), response)),
                _ => None,
            })
            .collect();
        let frontier = shared.groups.entry(self.id).or_default().applied;
        let mut due = Vec::from_iter(self.admit(step, raft, frontier, &mut responses)?);
        self.apply(step, raft, shared, &mut responses).under(STATE_MACHINE)?;
        if let Some(((to, _), response)) = responses.first() {
            return Err(evidence!(
                "sends {to} the response {}, which no applied entry or current read yields",
                "向 {to} 发送了响应 {}，但它既不来自已应用的条目，也不来自对最新状态的读取",
                Transactions::quote(response)
            ))
            .under(STATE_MACHINE);
        }
        due.extend(self.lead(step, raft, shared).under(LEADER_DUTIES)?);
        self.check_proposals(raft, &due)?;
        if let Some(Input::Request { client, request, .. }) = step.input {
            require!(
                step.reply(*client, *request) == Some(&Answer::NoTransaction),
                "is not a gateway, but does not refuse the command of {client}",
                "不是网关，却没有拒绝 {client} 的命令"
            );
        }
        (self.applied, self.last_index) = (raft.applied_index(), raft.log().last_index());
        Ok(())
    }

    /// Follows a request. Returns the entry that it calls for.
    fn admit(
        &mut self,
        step: &Step<'_>,
        raft: &Raft,
        frontier: u64,
        responses: &mut Responses<'_>,
    ) -> Result<Option<Entry>, String> {
        let Some((caller, Message::Request { id, request })) = step.message() else { return Ok(None) };
        let (rpc, limits) = ((caller, *id), group::Options::default());
        let is_read =
            matches!(request, Request::Routes | Request::Key(KeyRequest { action: Action::Get, .. }));
        let has_room =
            self.last_index.saturating_sub(raft.commit_index()) < limits.uncommitted_entries_max.into();
        match self.lead.as_mut().filter(|lead| lead.is_serving) {
            Some(lead) if lead.reads.contains_key(&rpc) || lead.writes.contains(&rpc) => {}
            Some(lead) if is_read && lead.reads.len() < limits.waiting_reads_max as usize => {
                lead.reads.insert(rpc, (request.clone(), frontier));
            }
            Some(lead) if !is_read && has_room => {
                lead.writes.insert(rpc);
                let clock_us = lead.driver.as_ref().map_or(0, |driver| driver.clock_us(step));
                return Ok(Some(Entry::Call { caller, id: *id, request: request.clone(), clock_us }));
            }
            _ => {
                let hint = raft.leader().filter(|leader| *leader != step.id);
                take_response(responses, rpc, &Response::NotLeader { hint })?;
            }
        }
        Ok(None)
    }

    /// Follows the entries that the step applies, and accounts for the responses that they and waiting reads yield.
    fn apply(
        &mut self,
        step: &Step<'_>,
        raft: &Raft,
        shared: &mut Shared,
        responses: &mut Responses<'_>,
    ) -> Verdict {
        let (group, applied) = (shared.groups.entry(self.id).or_default(), raft.applied_index());
        if let Some(lead) = &mut self.lead {
            lead.take_reads(responses, |request, floor, response| match response {
                Response::NotLeader { .. } => !raft.is_leader(),
                // A deposed leader may serve a read that was confirmed in time. The model has moved on by then.
                _ if self.applied < group.applied => applied >= floor,
                _ => group.answers(request, response),
            });
        }
        let is_first = applied > group.applied;
        while group.applied < applied {
            let index = group.applied + 1;
            let entry = if index > raft.log().base_index() {
                command(raft, index)
            } else {
                self.proposed.get(&index)
            };
            group.apply(self.id, entry, step.options, &mut shared.cases);
            if let Some(lead) = &mut self.lead {
                lead.take_reads(responses, |request, _, response| group.answers(request, response));
            }
        }
        if is_first {
            group.compare(raft.state())?;
        }
        match &mut self.lead {
            Some(lead) if applied > self.applied => lead.take_writes(group, self.applied, raft, responses),
            _ => Ok(()),
        }
    }

    /// Follows the start and the end of a leadership. Returns the entry that the leader must propose on its own.
    fn lead(&mut self, step: &Step<'_>, raft: &Raft, shared: &mut Shared) -> Result<Option<Entry>, String> {
        let term = raft.is_ready().then(|| raft.term());
        if let Some(Lead { driver: Some(driver), .. }) = self.lead.take_if(|lead| Some(lead.term) != term) {
            return driver.stop(step, shared).map(|()| None);
        }
        let Some(term) = term else { return caller::check_silence(step).map(|()| None) };
        let is_new = self.lead.is_none();
        let (writes, reads) = Default::default();
        let lead = self.lead.get_or_insert(Lead { term, is_serving: false, writes, reads, driver: None });
        lead.is_serving = raft.state().directory().is_some() || raft.state().shard().is_some();
        agree!(raft.waiting_reads(), lead.reads.len(), "its number of waiting reads", "等待中的读请求数")?;
        if let Some(directory) = raft.state().directory() {
            return lead
                .driver
                .get_or_insert_with(|| Driver::new(directory, step))
                .step(directory, step, shared);
        }
        caller::check_silence(step)?;
        Ok((is_new && !lead.is_serving).then(|| Entry::Bootstrap(Arc::default())))
    }

    fn check_proposals(&mut self, raft: &Raft, due: &[Entry]) -> Verdict {
        self.proposed.retain(|index, _| raft.is_leader() && *index > raft.applied_index());
        if !raft.is_leader() {
            return Ok(());
        }
        let new = || (self.last_index + 1..=raft.log().last_index()).filter_map(|index| command(raft, index));
        for position in 0..due.len().max(new().count()) {
            match (new().nth(position), due.get(position)) {
                // The initial state is compared when it is applied.
                (Some(Entry::Bootstrap(_)), Some(Entry::Bootstrap(_))) => {}
                (appended, due) => {
                    in_order(appended, due, |entry| Transactions::action(Verb::Append, entry))?
                }
            }
        }
        let known = self.proposed.keys().next_back().copied().unwrap_or(raft.applied_index());
        let unknown = known + 1..=raft.log().last_index();
        self.proposed.extend(unknown.filter_map(|index| Some((index, command(raft, index)?.clone()))));
        Ok(())
    }
}

impl Lead {
    /// Accounts for the responses to waiting reads that `is_right` accepts.
    fn take_reads(
        &mut self,
        responses: &mut Responses<'_>,
        is_right: impl Fn(&Request, u64, &Response) -> bool,
    ) {
        responses.retain(|(rpc, response)| {
            let is_due =
                self.reads.get(rpc).is_some_and(|(request, floor)| is_right(request, *floor, response));
            !(is_due && self.reads.remove(rpc).is_some())
        });
    }

    /// Requires a response for each of its own writes that the step applies after the entry at `from`.
    fn take_writes(
        &mut self,
        group: &Group,
        from: u64,
        raft: &Raft,
        responses: &mut Responses<'_>,
    ) -> Verdict {
        for (_, (rpc, response)) in group.results.range(from + 1..=raft.applied_index()) {
            // A deposed leader may skip its entries with a snapshot.
            if self.writes.remove(rpc) && (raft.is_leader() || responses.iter().any(|(to, _)| to == rpc)) {
                take_response(responses, *rpc, response)?;
            }
        }
        Ok(())
    }
}
