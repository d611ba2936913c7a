//! A controller: a member of the Raft group that holds the metadata.
//!
//! The Raft leader is the active controller. It applies each decision to a draft, and proposes the draft as the next
//! version whenever the previous one has been committed. Other nodes see only committed versions.

mod brokers;
mod coordinator;

use std::sync::Arc;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{Input, NodeId, NodeSet, Setup};
use lamplight_raft::protocol::group::{self, Embedded, Group};

use super::{
    Context, ContextExt, Image, LogEnd, Message, Metadata, Operation, Options, Queue, Reason, Record, Timer,
};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Controller {
    pub raft: Group<Image>,
    raft_options: group::Options,
    pub committed: Arc<Metadata>,
    active: Option<Active>,
}

/// What only the active controller has. A new one gives every broker and consumer a full session.
#[derive(Clone, PartialEq, Debug)]
struct Active {
    term: u64,
    /// Its version is that of the last proposal.
    draft: Metadata,
    /// The time and the content of each broker's last heartbeat.
    brokers: Vec<(u64, Vec<LogEnd>)>,
    /// Each member's ID, and the time of its last heartbeat.
    members: Vec<(u64, u64)>,
}

fn raft_options(nodes: u16, options: &Options) -> group::Options {
    group::Options {
        voters: Some(NodeSet::all(nodes).without(NodeSet::all(options.first_controller()))),
        // A snapshot is no larger than one entry.
        snapshot_every_entries: 32,
        log_tail_entries: 8,
        ..group::Options::default()
    }
}

impl Controller {
    pub(super) fn format(Setup { id, nodes, options }: Setup<'_, Options>) -> Vec<Record> {
        let setup = Setup { id, nodes, options: &raft_options(nodes, options) };
        Group::<Image>::initial_records(setup).into_iter().map(Record::Raft).collect()
    }

    pub(super) fn start(disk: Recovered<Record>, cx: &mut Context) -> Controller {
        let of_raft = |record| if let Record::Raft(record) = record { Some(record) } else { None };
        let disk =
            Recovered { records: disk.records.into_iter().filter_map(of_raft).collect(), tail: disk.tail };
        let raft_options = raft_options(cx.nodes, cx.options);
        let setup = Setup { id: cx.id, nodes: cx.nodes, options: &raft_options };
        let raft: Group<Image> = Group::open(setup, disk, cx.surroundings, &mut Embedded::new(cx.effects));
        let committed = raft.state().0.clone().unwrap_or_else(|| Metadata::initial(cx.options));
        Controller { raft, raft_options, committed, active: None }
    }

    pub(super) fn handle(&mut self, input: Input<Queue>, cx: &mut Context) {
        match (input, &mut self.active) {
            (Input::Message { from, message: Message::Raft(message) }, _) => {
                self.step(group::Input::Message { from, message }, cx);
            }
            (Input::Timer(Timer::Raft(timer)), _) => self.step(group::Input::Timer(timer), cx),
            (Input::Synced(sync), _) => self.step(group::Input::Synced(sync), cx),
            (Input::Operation(Operation::Readmit), _) => {
                self.step(group::Input::Operation(group::Operation::Readmit), cx);
            }
            (Input::Timer(Timer::Tick), Some(active)) => {
                cx.set_tick(Reason::ChecksSessions);
                active.fence_silent_brokers(cx);
                active.expel_silent_members(cx);
            }
            (Input::Message { from, message }, Some(active)) => {
                if active.on_request(from, message, cx) {
                    cx.effects.send(from, Message::Metadata(self.committed.clone()), Reason::Responds(from));
                }
            }
            _ => cx.effects.note(Reason::NotActive),
        }
        if let Some(Active { draft, .. }) = &mut self.active
            && draft.version == self.committed.version
            && *draft != *self.committed
        {
            draft.version += 1;
            let proposal = Arc::new(draft.clone());
            self.step(group::Input::ProposeOwn(proposal), cx);
        }
    }

    /// The active controller's metadata, with the decisions that are not committed yet.
    #[cfg(feature = "check")]
    pub(crate) fn draft(&self) -> Option<&Metadata> {
        self.active.as_ref().map(|active| &active.draft)
    }

    fn step(&mut self, input: group::Input<Image>, cx: &mut Context) {
        let setup = Setup { id: cx.id, nodes: cx.nodes, options: &self.raft_options };
        self.raft.step(setup, input, cx.surroundings, &mut Embedded::new(cx.effects));
        let term = self.raft.term();
        self.active.take_if(|active| !self.raft.is_ready() || active.term != term);
        if let Some(new) = self.raft.state().0.as_ref().filter(|new| new.version > self.committed.version) {
            let old = std::mem::replace(&mut self.committed, new.clone());
            if self.active.is_some() {
                self.publish(&old, cx);
            }
        }
        if self.active.is_none() && self.raft.is_ready() {
            let draft = Metadata::clone(&self.committed);
            let brokers = vec![(cx.now_us(), Vec::new()); draft.brokers.len()];
            let members = draft.group.members.iter().map(|member| (member.id, cx.now_us())).collect();
            self.active = Some(Active { term, draft, brokers, members });
            cx.set_tick(Reason::TakesOver);
            for node in 0..cx.options.first_controller() {
                cx.effects.send(NodeId(node), Message::Metadata(self.committed.clone()), Reason::TakesOver);
            }
        }
    }

    /// Sends a new version to the nodes that it concerns. Those that miss it get it with their next heartbeat.
    fn publish(&self, old: &Metadata, cx: &mut Context) {
        let new = &self.committed;
        let mut nodes: NodeSet = new.group.members.iter().map(|member| member.node).collect();
        if old.brokers != new.brokers || old.partitions != new.partitions {
            nodes = nodes.union(NodeSet::all(cx.options.brokers));
        }
        for node in nodes.iter() {
            cx.effects.send(node, Message::Metadata(new.clone()), Reason::Publishes { version: new.version });
        }
    }
}

impl Active {
    /// Returns whether to respond at once. Otherwise the sender sees the outcome in a later version.
    fn on_request(&mut self, from: NodeId, message: Message, cx: &mut Context) -> bool {
        match message {
            Message::BrokerRegistration(incarnation) => self.register(from, incarnation, cx),
            Message::BrokerHeartbeat(epoch, ends) => self.on_broker_heartbeat(from, epoch, ends, cx),
            Message::GroupHeartbeat(member) => self.on_group_heartbeat(member, cx),
            Message::OffsetCommit(commit) => return !self.commit_offset(from, commit, cx),
            Message::AlterPartition(request) => {
                self.alter_partition(&request, cx);
                return false;
            }
            Message::JoinGroup(member, generation) => {
                self.join(from, member, generation, cx);
                return false;
            }
            _ => {}
        }
        true
    }
}
