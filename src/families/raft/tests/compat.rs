//! What [`Raft`] does with the features that its types cannot represent.

use lamplight_protocol::key_value::Command;
use lamplight_protocol::key_value::{Outcome, Store};
use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{
    ClientId, EffectBody, Effects, Input, NodeId, NodeSet, Participant, RequestId, Setup, Surroundings,
    SyncId,
};
use lamplight_raft::group::{self, Configuration, Host, MessageOf, RecordOf};
use lamplight_raft::protocol::message::InstallSnapshot;
use lamplight_raft::protocol::{Machine, Message, Options, Payload, Reason, Timer};
use lamplight_raft::{Raft, Server};
use lamplight_scene::Lang;
use lamplight_scene::portray::Portray;
use lamplight_scene::scenario::Presets;
use rand::SeedableRng;
use rand_pcg::Pcg64Mcg;

const ID: NodeId = NodeId(0);
const NODES: u16 = 3;

#[derive(Default)]
struct Notes {
    notes: Vec<group::Reason>,
    sync: Option<SyncId>,
}

impl Host<Store, Payload> for Notes {
    fn send(&mut self, _: NodeId, _: MessageOf<Payload>, _: group::Reason) {}
    fn set_timer(&mut self, _: Timer, _: u64, _: group::Reason) {}
    fn cancel_timer(&mut self, _: Timer, _: group::Reason) {}
    fn append(&mut self, _: RecordOf<Store, Payload>, _: group::Reason) {}
    fn rewrite(&mut self, _: Vec<RecordOf<Store, Payload>>, _: group::Reason) {}
    fn sync(&mut self, sync: SyncId, _: group::Reason) {
        self.sync = Some(sync);
    }
    fn reply(&mut self, _: ClientId, _: RequestId, _: group::Answer<Outcome>, _: group::Reason) {}
    fn note(&mut self, why: group::Reason) {
        self.notes.push(why);
    }
}

/// A node with an instant disk that is driven both as a `Group` and as a `Participant`.
struct Node {
    raft: Raft,
    options: group::Options,
    random: Pcg64Mcg,
}

impl Node {
    fn new(voters: Option<NodeSet>) -> Node {
        let (mut options, mut random) = (group::Options::default(), Pcg64Mcg::seed_from_u64(1));
        options.voters = voters;
        let setup = || Setup { id: ID, nodes: NODES, options: &options };
        let disk = Recovered { records: Raft::initial_records(setup()), tail: Tail::Clean };
        let surroundings = &mut Surroundings { now_us: 0, random: &mut random };
        let raft = Raft::open(setup(), disk, surroundings, &mut Notes::default());
        let mut node = Node { raft, options, random };
        node.step(group::Input::Synced(SyncId(0)));
        node
    }

    fn step(&mut self, input: group::Input<Store, Payload>) -> Vec<group::Reason> {
        let (mut host, mut next) = (Notes::default(), Some(input));
        while let Some(input) = next {
            let setup = Setup { id: ID, nodes: NODES, options: &self.options };
            self.raft.step(
                setup,
                input,
                &mut Surroundings { now_us: 0, random: &mut self.random },
                &mut host,
            );
            next = host.sync.take().map(group::Input::Synced);
        }
        host.notes
    }

    fn handle(&mut self, input: Input<Raft>) -> Effects<Raft> {
        let (setup, mut effects) =
            (Setup { id: ID, nodes: NODES, options: &Options::default() }, Effects::new());
        self.raft.handle(
            setup,
            input,
            &mut Surroundings { now_us: 0, random: &mut self.random },
            &mut effects,
        );
        effects
    }
}

#[test]
fn a_leader_refuses_entries_that_its_log_cannot_hold() {
    let mut node = Node::new(Some(NodeSet::of(ID)));
    node.step(group::Input::Timer(Timer::Election));
    assert!(node.raft.is_ready());
    for input in [
        group::Input::ProposeOwn(Command::Get { key: "a".into() }),
        group::Input::Operation(group::Operation::AddVoter { node: NodeId(1) }),
    ] {
        assert_eq!(node.step(input), [group::Reason::UnsupportedEntry]);
        assert_eq!((node.raft.log().last_index(), node.raft.requested_configuration()), (1, None));
    }
}

#[test]
fn a_snapshot_is_refused_if_it_has_a_configuration() {
    let configuration = (2_u64, Configuration::new(NodeSet::all(2), NodeSet::EMPTY));
    let state = postcard::to_allocvec(&Machine::default()).unwrap();
    let with_configuration = [state.clone(), postcard::to_allocvec(&configuration).unwrap()].concat();
    for (data, is_refused) in [(state, false), (with_configuration, true)] {
        let message = Message::InstallSnapshot(InstallSnapshot {
            term: 0,
            last_included_index: 5,
            last_included_term: 0,
            offset_bytes: 0,
            total_bytes: data.len() as u32,
            data: data.into(),
        });
        let mut node = Node::new(None);
        let effects = node.handle(Input::Message { from: NodeId(1), message });
        assert_eq!(
            effects.as_slice().iter().any(|effect| effect.why == Reason::SnapshotUnreadable),
            is_refused
        );
        assert_eq!(node.raft.commit_index(), if is_refused { 0 } else { 5 });
    }
}

#[test]
fn an_effect_is_kept_if_only_its_reason_cannot_be_represented() {
    let mut node = Node::new(Some(NodeSet::all(2)));
    node.step(group::Input::Timer(Timer::Election));
    let from = NodeId(1);
    node.step(group::Input::Message {
        from,
        message: MessageOf::PreVoteResponse { term: 1, vote_granted: true },
    });
    node.step(group::Input::Message {
        from,
        message: MessageOf::RequestVoteResponse { term: 1, vote_granted: true },
    });
    assert!(node.raft.is_leader());
    let message = Message::PreVote { term: 2, last_log_index: 0, last_log_term: 0 };
    let effects = node.handle(Input::Message { from: NodeId(2), message });
    let [ignored] = effects.as_slice() else { panic!("{effects:?}") };
    assert_eq!(ignored.why, Reason::ImpossibleMessage { from: ID, term: 1 });
    assert!(ignored.at.file().ends_with("election.rs"), "{}", ignored.at);
}

#[test]
fn a_message_that_cannot_be_represented_is_reported_at_its_rule() {
    let mut node = Node::new(Some(NodeSet::all(2)));
    node.step(group::Input::Timer(Timer::Election));
    let from = NodeId(1);
    for message in [
        MessageOf::PreVoteResponse { term: 1, vote_granted: true },
        MessageOf::RequestVoteResponse { term: 1, vote_granted: true },
        MessageOf::ReadIndex { term: 1, read: 7 },
    ] {
        node.step(group::Input::Message { from, message });
    }
    // A leader that steps down refuses the waiting read with a ReadIndexResponse.
    let message = Message::RequestVoteResponse { term: 2, vote_granted: false };
    let effects = node.handle(Input::Message { from, message });
    let report =
        effects.as_slice().iter().find(|effect| effect.at.file().ends_with("read_index.rs")).unwrap();
    assert_eq!(
        (&report.body, report.why),
        (&EffectBody::Note, Reason::ImpossibleMessage { from: ID, term: 1 })
    );
}

#[test]
fn membership_changes_are_neither_offered_nor_parsed() {
    let mut node = Node::new(Some(NodeSet::of(ID)));
    node.step(group::Input::Timer(Timer::Election));
    assert!(node.raft.is_leader() && node.raft.operations(ID, NODES, Lang::En).is_empty());
    assert!(Raft::parse_operation("add n2", Lang::En).is_err());
    assert!(Server::parse_operation("add n2", Lang::En).is_ok());
}

#[test]
fn every_scenario_is_valid_and_has_its_point() {
    let names: Vec<String> = Raft::presets().iter().map(|preset| format!("raft/{}", preset.name)).collect();
    assert_eq!(names, Raft::POINTS.iter().map(|(name, _)| *name).collect::<Vec<_>>());
    assert_eq!(names.last().unwrap(), "raft/first-write");
    assert!(Raft::presets().iter().all(|preset| (preset.setup)().validate().is_ok()));
}
