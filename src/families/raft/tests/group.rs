//! A [`Group`] over another state machine, driven by hand, in a cluster where only some nodes are members.

use std::collections::VecDeque;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{ClientId, Effects, NodeId, NodeSet, RequestId, Setup, Surroundings, SyncId};
use lamplight_raft::Server;
use lamplight_raft::protocol::group::{
    Answer, Embedded, Group, Host, Input, Message, Operation, Options, Reason, Record, Rule, StateMachine,
    Timer, Unavailable,
};
use rand::SeedableRng;
use rand_pcg::Pcg64Mcg;
use serde::{Deserialize, Serialize};

pub(crate) const NODES: u16 = 6;

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Sum(pub(crate) u64);

impl StateMachine for Sum {
    type Command = u64;
    type Query = ();
    type Output = u64;

    fn apply(&mut self, _: u64, _: Option<(ClientId, RequestId)>, amount: &u64) -> u64 {
        self.0 += amount;
        self.0
    }

    fn query(&self, (): &()) -> u64 {
        self.0
    }
}

/// Everything that one node has asked of its host.
#[derive(Default)]
pub(crate) struct Recorder {
    outbox: Vec<(NodeId, Message<Sum>)>,
    disk: Vec<Record<Sum>>,
    sync: Option<SyncId>,
    pub(crate) has_election_timer: bool,
    pub(crate) answers: Vec<Answer<u64>>,
    pub(crate) notes: Vec<Reason>,
    applied: Vec<(bool, u64)>,
    restored: Option<u64>,
}

impl Host<Sum> for Recorder {
    fn send(&mut self, to: NodeId, message: Message<Sum>, _: Reason) {
        self.outbox.push((to, message));
    }
    fn set_timer(&mut self, timer: Timer, _: u64, _: Reason) {
        self.has_election_timer |= timer == Timer::Election;
    }
    fn cancel_timer(&mut self, timer: Timer, _: Reason) {
        self.has_election_timer &= timer != Timer::Election;
    }
    fn append(&mut self, record: Record<Sum>, _: Reason) {
        self.disk.push(record);
    }
    fn rewrite(&mut self, records: Vec<Record<Sum>>, _: Reason) {
        self.disk = records;
    }
    fn sync(&mut self, sync: SyncId, _: Reason) {
        self.sync = Some(sync);
    }
    fn reply(&mut self, _: ClientId, _: RequestId, answer: Answer<u64>, _: Reason) {
        self.answers.push(answer);
    }
    fn note(&mut self, why: Reason) {
        self.notes.push(why);
    }
    fn applied(&mut self, _: u64, origin: Option<(ClientId, RequestId)>, amount: &u64, _: &u64) {
        self.applied.push((origin.is_some(), *amount));
    }
    fn restored(&mut self, index: u64) {
        self.restored = Some(index);
    }
}

/// Nodes with instant disks. Time passes and timers fire only when a test says so.
pub(crate) struct Net {
    options: Options,
    random: Pcg64Mcg,
    requests: u64,
    in_flight: VecDeque<(u16, u16, Message<Sum>)>,
    pub(crate) now_us: u64,
    /// Messages to and from these nodes are lost.
    pub(crate) isolated: NodeSet,
    pub(crate) nodes: Vec<Group<Sum>>,
    pub(crate) hosts: Vec<Recorder>,
}

pub(crate) fn set(nodes: &[u16]) -> NodeSet {
    nodes.iter().copied().map(NodeId).collect()
}

impl Net {
    /// A cluster whose first voter leads.
    pub(crate) fn new(voters: &[u16], adjust: impl FnOnce(&mut Options)) -> Net {
        let mut options = Options { voters: Some(set(voters)), ..Options::default() };
        adjust(&mut options);
        options.validate(NODES).unwrap();
        let (random, in_flight, isolated) = (Pcg64Mcg::seed_from_u64(1), VecDeque::new(), NodeSet::EMPTY);
        let mut net = Net {
            options,
            random,
            requests: 0,
            in_flight,
            now_us: 0,
            isolated,
            nodes: vec![],
            hosts: vec![],
        };
        for id in 0..NODES {
            let disk = Group::initial_records(Setup { id: NodeId(id), nodes: NODES, options: &net.options });
            net.hosts.push(Recorder { disk, ..Recorder::default() });
            let node = net.open(id);
            net.nodes.push(node);
        }
        net.time_out(voters[0]);
        assert!(net.node(voters[0]).is_ready());
        net
    }

    fn open(&mut self, id: u16) -> Group<Sum> {
        let (setup, host) = (
            Setup { id: NodeId(id), nodes: NODES, options: &self.options },
            &mut self.hosts[usize::from(id)],
        );
        // The records pass through their encoding, as on a disk.
        let records = postcard::from_bytes(&postcard::to_allocvec(&host.disk).unwrap()).unwrap();
        host.has_election_timer = false;
        let surroundings = &mut Surroundings { now_us: self.now_us, random: &mut self.random };
        Group::open(setup, Recovered { records, tail: Tail::Clean }, surroundings, host)
    }

    pub(crate) fn restart(&mut self, id: u16) {
        self.nodes[usize::from(id)] = self.open(id);
    }

    pub(crate) fn lose_disk(&mut self, id: u16) {
        self.hosts[usize::from(id)].disk.clear();
        self.restart(id);
    }

    pub(crate) fn node(&self, id: u16) -> &Group<Sum> {
        &self.nodes[usize::from(id)]
    }

    /// Handles an input, and leaves the resulting messages in flight.
    pub(crate) fn step(&mut self, id: u16, input: Input<Sum>) {
        let (setup, host) = (
            Setup { id: NodeId(id), nodes: NODES, options: &self.options },
            &mut self.hosts[usize::from(id)],
        );
        let mut next = Some(input);
        while let Some(input) = next {
            let surroundings = &mut Surroundings { now_us: self.now_us, random: &mut self.random };
            self.nodes[usize::from(id)].step(setup.clone(), input, surroundings, host);
            next = host.sync.take().map(Input::Synced);
        }
        self.in_flight.extend(host.outbox.drain(..).map(|(to, message)| (id, to.0, message)));
    }

    /// Delivers messages until `stop` holds or none is left.
    pub(crate) fn deliver_until(&mut self, stop: impl Fn(&Net) -> bool) {
        while !stop(self)
            && let Some((from, to, message)) = self.in_flight.pop_front()
        {
            if !self.isolated.contains(NodeId(from)) && !self.isolated.contains(NodeId(to)) {
                self.step(to, Input::Message { from: NodeId(from), message });
            }
        }
    }

    pub(crate) fn run(&mut self, id: u16, input: Input<Sum>) {
        self.step(id, input);
        self.deliver_until(|_| false);
    }

    pub(crate) fn time_out(&mut self, id: u16) {
        self.now_us += self.options.election_timeout_us_max;
        self.run(id, Input::Timer(Timer::Election));
    }

    pub(crate) fn heartbeat(&mut self, id: u16) {
        self.run(id, Input::Timer(Timer::Heartbeat));
    }

    /// Returns the reply, if there is one once all messages are delivered.
    fn ask(&mut self, id: u16, input: impl FnOnce(ClientId, RequestId) -> Input<Sum>) -> Option<Answer<u64>> {
        self.requests += 1;
        self.hosts[usize::from(id)].answers.clear();
        self.run(id, input(ClientId(0), RequestId(self.requests)));
        self.hosts[usize::from(id)].answers.pop()
    }

    pub(crate) fn add(&mut self, id: u16, command: u64) -> Option<Answer<u64>> {
        self.ask(id, |client, request| Input::Propose { client, request, command })
    }

    pub(crate) fn read(&mut self, id: u16) -> Option<Answer<u64>> {
        self.ask(id, |client, request| Input::Read { client, request, query: () })
    }
}

#[test]
fn a_group_on_some_nodes_replicates_another_state_machine() {
    let mut net = Net::new(&[2, 4, 5], |_| {});
    assert_eq!(net.add(2, 5), Some(Answer::Done(5)));
    net.run(2, Input::ProposeOwn(7));
    net.run(4, Input::ProposeOwn(100));
    assert_eq!(net.read(2), Some(Answer::Done(12)));
    assert_eq!(net.add(4, 1), Some(Answer::NotLeader { hint: Some(NodeId(2)) }));
    for member in [2, 4, 5] {
        assert_eq!(net.hosts[member].applied, [(true, 5), (false, 7)]);
    }
    for other in [0, 1, 3] {
        assert_eq!((net.nodes[other].term(), net.hosts[other].has_election_timer), (0, false));
    }
}

#[test]
fn a_host_learns_that_a_snapshot_replaced_the_state() {
    let mut net =
        Net::new(&[0, 1, 2], |options| (options.snapshot_every_entries, options.log_tail_entries) = (2, 0));
    net.isolated = set(&[2]);
    for _ in 0..5 {
        net.add(0, 1);
    }
    net.isolated = NodeSet::EMPTY;
    (0..3).for_each(|_| net.heartbeat(0));
    assert_eq!((net.hosts[2].restored, net.node(2).state()), (Some(6), &Sum(5)));
}

#[test]
fn invalid_options_name_the_field() {
    let fields = |voters: &[u16], drift| {
        let options = Options { voters: Some(set(voters)), clock_drift_ppm_max: drift, ..Options::default() };
        options.validate(3).unwrap_err().into_iter().map(|invalid| invalid.field).collect::<Vec<_>>()
    };
    assert_eq!(fields(&[], 0), ["voters"]);
    assert_eq!(fields(&[0, 3], 1_000_000), ["voters", "clock_drift_ppm_max"]);
}

#[test]
fn an_embedded_group_reports_the_rules_that_its_owner_lists() {
    let reached = |position: Option<fn(Rule) -> Option<u8>>| {
        let setup = Setup { id: NodeId(0), nodes: 3, options: &Options::default() };
        let disk = Recovered { records: Server::initial_records(setup.clone()), tail: Tail::Clean };
        let mut effects = Effects::<Server>::default();
        let host = Embedded::new(&mut effects);
        let mut host = if let Some(position) = position { host.with_rules(position) } else { host };
        let surroundings = &mut Surroundings { now_us: 0, random: &mut Pcg64Mcg::seed_from_u64(1) };
        Server::open(setup, disk, surroundings, &mut host);
        effects.rules_reached().iter().collect::<Vec<_>>()
    };
    assert_eq!(reached(Some(|rule| (rule == Rule::TrustPageCache).then_some(5))), [5]);
    assert!(reached(Some(|_| None)).is_empty() && reached(None).is_empty());
}

#[test]
fn a_damaged_file_gives_a_number_of_voters_only_if_nothing_shows_that_they_change() {
    let last_note = |records: &[Record<Sum>], voters| {
        let (mut options, mut host) = (Options::default(), Recorder::default());
        options.voters = voters;
        let setup = Setup { id: NodeId(1), nodes: NODES, options: &options };
        let disk = Recovered { records: records.to_vec(), tail: Tail::Damaged { at: 99 } };
        let surroundings = &mut Surroundings { now_us: 0, random: &mut Pcg64Mcg::seed_from_u64(1) };
        Group::open(setup, disk, surroundings, &mut host);
        host.notes.pop().unwrap()
    };
    let unknown = Reason::DamagedFileHidesVoters { at: 99 };
    for snapshot_every in [0, 1] {
        let mut net = Net::new(&[0, 1, 2, 3, 4, 5], |options| {
            (options.snapshot_every_entries, options.log_tail_entries) = (snapshot_every, 0);
        });
        let fixed = Reason::DamagedFileKept { at: 99, needed: 4 };
        assert_eq!(last_note(&net.hosts[1].disk, None), fixed);
        assert_eq!(last_note(&net.hosts[1].disk, Some(set(&[0, 1, 2]))), unknown);
        net.run(0, Input::Operation(Operation::ChangeVoters { voters: set(&[0, 1, 2]).iter().collect() }));
        net.heartbeat(0);
        assert_eq!(last_note(&net.hosts[1].disk, None), unknown);
    }
}

#[test]
fn proposals_that_are_handled_together_share_one_message_and_keep_their_checks() {
    let mut net = Net::new(&[0, 1, 2], |options| options.uncommitted_entries_max = 3);
    // The second is a retry of the first, and the last exceeds the limit.
    let proposals = [(0, 1), (0, 1), (1, 2), (2, 4), (3, 8)]
        .map(|(client, amount)| (ClientId(client), RequestId(1), amount));
    for id in [0, 1] {
        let setup = Setup { id: NodeId(id as u16), nodes: NODES, options: &net.options };
        let surroundings = &mut Surroundings { now_us: net.now_us, random: &mut net.random };
        net.nodes[id].propose_all(setup, proposals, surroundings, &mut net.hosts[id]);
    }
    assert_eq!((net.hosts[0].outbox.len(), net.node(0).syncs_outstanding()), (2, 1));
    let sync = net.hosts[0].sync.take().unwrap();
    net.run(0, Input::Synced(sync));
    let refused = Answer::Unavailable(Unavailable::Overloaded);
    assert_eq!(net.hosts[0].answers, [refused, Answer::Done(1), Answer::Done(3), Answer::Done(7)]);
    assert_eq!(net.hosts[1].answers, vec![Answer::NotLeader { hint: Some(NodeId(0)) }; 5]);
}
