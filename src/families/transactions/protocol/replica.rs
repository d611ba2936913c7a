//! A replica of PD or of a shard: a member of a Raft group that serves RPCs while it leads.
//!
//! A leader responds to a write when it applies the entry, which is durable on a majority by then. It serves a read
//! through ReadIndex, so that a deposed leader cannot miss a lock.

use std::sync::Arc;

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{ClientId, Input, NodeId, NodeSet, RequestId, Setup};
use lamplight_raft::protocol::group::{self, Embedded, Group};

use super::driver::Driver;
use super::{
    Answer, CallId, Context, Entry, GroupId, Machine, Message, Operation, Options, Output, Reason, Record,
    Request, Response, Rule, Timer, Transactions,
};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Replica {
    pub id: GroupId,
    pub raft: Group<Machine>,
    raft_options: Arc<group::Options>,
    /// The wall clock at the latest input, in µs.
    pub(super) wall_us: u64,
    /// Set while it leads and has applied the entries of earlier terms.
    leadership: Option<Leadership>,
}

#[derive(Clone, PartialEq, Debug)]
struct Leadership {
    term: u64,
    /// The RPCs that it has appended and not yet applied. Raft bounds the number of such entries.
    pending: SortedSet<(NodeId, CallId)>,
    has_proposed_bootstrap: bool,
    driver: Option<Box<Driver>>,
}

fn raft_options(id: GroupId, nodes: u16, options: &Options) -> group::Options {
    let members = options.members(id, nodes);
    group::Options {
        voters: Some(NodeSet::all(members.end).without(NodeSet::all(members.start))),
        snapshot_every_entries: options.snapshot_every_entries,
        log_tail_entries: options.snapshot_every_entries / 4,
        ..group::Options::default()
    }
}

impl Replica {
    pub(super) fn format(id: GroupId, setup: Setup<'_, Options>) -> Vec<Record> {
        let options = &raft_options(id, setup.nodes, setup.options);
        Group::<Machine>::initial_records(Setup { id: setup.id, nodes: setup.nodes, options })
    }

    pub(super) fn start(id: GroupId, disk: Recovered<Record>, cx: &mut Context) -> Replica {
        let raft_options = Arc::new(raft_options(id, cx.nodes, cx.options));
        let setup = Setup { id: cx.id, nodes: cx.nodes, options: &*raft_options };
        let raft = Group::open(setup, disk, cx.surroundings, &mut Embedded::new(cx.effects));
        Replica { id, raft, raft_options, wall_us: 0, leadership: None }
    }

    pub(super) fn handle(&mut self, input: Input<Transactions>, cx: &mut Context) {
        let driver = self.leadership.as_mut().and_then(|leadership| leadership.driver.as_deref_mut());
        match (input, driver.zip(self.raft.state().directory())) {
            (Input::Message { from, message: Message::Request { id, request } }, _) => {
                self.on_request(from, id, request, cx);
            }
            (Input::Message { from, message: Message::Raft(message) }, _)
                if cx.options.group_of(from, cx.nodes) == Some(self.id) =>
            {
                self.step(group::Input::Message { from, message }, cx);
            }
            (Input::Timer(Timer::Raft(timer)), _) => self.step(group::Input::Timer(timer), cx),
            (Input::Synced(sync), _) => self.step(group::Input::Synced(sync), cx),
            (
                Input::Message { from, message: Message::Response { id, response } },
                Some((driver, directory)),
            ) => {
                driver.on_response(from, id, response, directory, cx);
            }
            (Input::Message { message: Message::MinStartTs { start_ts }, .. }, Some((driver, _))) => {
                driver.hold_safe_point(start_ts, cx);
            }
            (Input::Timer(timer), Some((driver, directory))) => driver.on_timer(timer, directory, cx),
            (Input::Operation(Operation::Readmit), _) => {
                self.step(group::Input::Operation(group::Operation::Readmit), cx);
            }
            (Input::Operation(_), _) => cx.effects.note(Reason::RefusesOperation),
            (Input::Request { client, request, .. }, _) => {
                cx.effects.reply(client, request, Answer::NoTransaction, Reason::RefusesCommand { client });
            }
            (Input::Message { message: Message::Response { .. }, .. }, None) => {
                cx.effects.note(Reason::IgnoresResponse)
            }
            (Input::Message { .. } | Input::Timer(_), _) => cx.effects.note(Reason::Ignores),
        }
        self.lead(cx);
    }

    fn on_request(&mut self, caller: NodeId, id: CallId, request: Request, cx: &mut Context) {
        let Some(leadership) = self.leadership.as_mut().filter(|_| self.raft.state().is_bootstrapped())
        else {
            return self.redirect(caller, id, cx);
        };
        let kind = request.kind();
        let about = if let Request::Key(request) = request { Some(request) } else { None };
        if request.is_read() {
            cx.effects.note(Reason::ConfirmsRead { kind, caller, request: about });
            let (client, query) = (ClientId(caller.0), request);
            return self.step(group::Input::Read { client, request: RequestId(id.0), query }, cx);
        }
        let clock_us = leadership.driver.as_ref().map_or(0, |driver| driver.clock_us(cx));
        if let (Request::Timestamp, Some(driver)) = (&request, &mut leadership.driver)
            && cx.breaks(Rule::ReuseTimestamps)
        {
            let ts = driver.issue_unlogged_timestamp();
            let response = Response::Timestamp { ts, clock_us };
            return cx.effects.send(
                caller,
                Message::Response { id, response },
                Reason::IssuesTimestamp { ts },
            );
        }
        if !leadership.pending.insert((caller, id)) {
            return cx.effects.note(Reason::AlreadyProposed { kind, caller });
        }
        let why = Reason::Proposes { kind, caller, request: about };
        if !self.propose(Entry::Call { caller, id, request, clock_us }, why, cx) {
            self.finish_call(caller, id);
            self.redirect(caller, id, cx);
        }
    }

    /// Returns whether Raft has appended the entry. It refuses while too many are uncommitted.
    #[track_caller]
    fn propose(&mut self, entry: Entry, why: Reason, cx: &mut Context) -> bool {
        let uncommitted = self.raft.log().last_index() - self.raft.commit_index();
        let has_room = uncommitted < u64::from(self.raft_options.uncommitted_entries_max);
        if has_room {
            cx.effects.note(why);
            self.step(group::Input::ProposeOwn(entry), cx);
        }
        has_room
    }

    #[track_caller]
    fn redirect(&self, caller: NodeId, id: CallId, cx: &mut Context) {
        let hint = self.raft.leader().filter(|leader| *leader != cx.id);
        let response = Response::NotLeader { hint };
        cx.effects.send(caller, Message::Response { id, response }, Reason::Redirects { hint });
    }

    fn step(&mut self, input: group::Input<Machine>, cx: &mut Context) {
        let setup = Setup { id: cx.id, nodes: cx.nodes, options: &*self.raft_options };
        let mut host = Embedded::new(cx.effects);
        self.raft.step(setup, input, cx.surroundings, &mut host);
        for event in host.into_events() {
            match event {
                group::Event::Applied { command: Entry::Call { caller, id, .. }, output, .. }
                    if self.finish_call(caller, id) =>
                {
                    respond(caller, id, output, cx);
                }
                // Followers compute the same results, so only the leader explains them.
                group::Event::Applied { output, .. } if self.leadership.is_some() => {
                    cx.effects.note(output.why)
                }
                group::Event::Reply { client, request, answer, .. } => {
                    let (caller, id) = (NodeId(client.0), CallId(request.0));
                    match answer {
                        group::Answer::Done(output) => respond(caller, id, output, cx),
                        _ => self.redirect(caller, id, cx),
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns whether the caller waits for this replica's response.
    fn finish_call(&mut self, caller: NodeId, id: CallId) -> bool {
        self.leadership.as_mut().is_some_and(|leadership| leadership.pending.remove(&(caller, id)))
    }

    /// Starts or stops the work of a leader, and proposes the entries that it needs.
    fn lead(&mut self, cx: &mut Context) {
        let term = self.raft.is_ready().then(|| self.raft.term());
        if let Some(ended) = self.leadership.take_if(|leadership| Some(leadership.term) != term)
            && let Some(driver) = ended.driver
        {
            driver.stop(cx);
        }
        let Some(term) = term else { return };
        let leadership = self.leadership.get_or_insert_with(|| Leadership {
            term,
            pending: SortedSet::default(),
            has_proposed_bootstrap: false,
            driver: None,
        });
        if let Some(directory) = self.raft.state().directory() {
            let driver =
                leadership.driver.get_or_insert_with(|| Box::new(Driver::start(directory, self.wall_us, cx)));
            if let Some((entry, why)) = driver.advance(directory, cx)
                && self.propose(entry, why, cx)
                && let Some(Leadership { driver: Some(driver), .. }) = &mut self.leadership
            {
                driver.on_proposed();
            }
        } else if !self.raft.state().is_bootstrapped()
            && !std::mem::replace(&mut leadership.has_proposed_bootstrap, true)
        {
            let initial = Arc::new(Machine::initial(self.id, cx.options));
            self.propose(Entry::Bootstrap(initial), Reason::ProposesBootstrap, cx);
        }
    }
}

#[track_caller]
fn respond(caller: NodeId, id: CallId, output: Output, cx: &mut Context) {
    output.reached.iter().for_each(|rule| cx.effects.reached(rule));
    cx.effects.send(caller, Message::Response { id, response: output.response }, output.why);
}
