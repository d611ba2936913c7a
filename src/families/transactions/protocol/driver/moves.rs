//! Moves slots: freeze them at the old owner, install them at the new one, publish the routes, and release the old copy.
//!
//! The freeze is in the old owner's log before the new owner can have the data, so a slot never has two owners. This is
//! Lamplight's own design. TiKV moves a Region by changing the members of its Raft group.

use crate::protocol::rpc::{Client, Task};
use crate::protocol::{Context, Directory, Entry, GroupId, Move, Reason, Request, Response, ShardId};

#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct Mover {
    stage: Stage,
    /// The latest move whose old owner is known to have deleted its copy.
    released_epoch: u64,
}

#[derive(Clone, Copy, PartialEq, Debug, Default)]
enum Stage {
    #[default]
    Idle,
    /// Raft has not yet accepted the entry that begins the move.
    Planned(Move),
    Beginning(Move),
    Freezing(Move),
    Installing(Move),
    /// Raft has not yet accepted the entry that publishes the move.
    Installed(Move),
    Publishing(Move),
    Releasing(Move),
}

impl Mover {
    pub(super) fn advance(
        &mut self,
        directory: &Directory,
        rpc: &mut Client,
        cx: &mut Context,
    ) -> Option<(Entry, Reason)> {
        match self.stage {
            Stage::Beginning(next) if directory.last_move == Some(next) => self.stage = Stage::Idle,
            Stage::Publishing(_) if directory.moving().is_none() => self.stage = Stage::Idle,
            _ => {}
        }
        if self.stage == Stage::Idle {
            self.resume(directory, rpc, cx);
        }
        match self.stage {
            Stage::Planned(next) => Some((Entry::BeginMove(next), Reason::ProposesMove(next))),
            Stage::Installed(current) => {
                Some((Entry::Publish { epoch: current.epoch }, Reason::ProposesPublish(current)))
            }
            _ => None,
        }
    }

    /// Takes the next step that the replicated state calls for.
    fn resume(&mut self, directory: &Directory, rpc: &mut Client, cx: &mut Context) {
        if let Some(current @ Move { epoch, slots, from, .. }) = directory.moving() {
            self.stage = Stage::Freezing(current);
            let why = Reason::RequestsFreeze(current);
            rpc.call(GroupId::Shard(from), Request::Freeze { epoch, slots }, Task::Move, why, cx);
        } else if let Some(last) = directory.last_move.filter(|last| last.epoch > self.released_epoch) {
            // A shard remembers only one frozen set, so the next move waits for this.
            self.stage = Stage::Releasing(last);
            let why = Reason::RequestsRelease(last);
            rpc.call(GroupId::Shard(last.from), Request::Release { epoch: last.epoch }, Task::Move, why, cx);
        } else if cx.options.probe_destination {
            // A move cannot be undone once its Install may have arrived. A dead destination must not delay the others.
            for shard in cx.options.shard_ids() {
                if rpc.count(Task::Probe(shard)) == 0 && directory.next_move(Some(shard)).is_some() {
                    let why = Reason::Probes { shard };
                    rpc.call(GroupId::Shard(shard), Request::Probe, Task::Probe(shard), why, cx);
                }
            }
        } else if let Some(next) = directory.next_move(None) {
            self.stage = Stage::Planned(next);
        }
    }

    /// A shard that responds during another move is probed again after it.
    pub(super) fn on_probed(&mut self, shard: ShardId, directory: &Directory) {
        if self.stage == Stage::Idle
            && let Some(next) = directory.next_move(Some(shard))
        {
            self.stage = Stage::Planned(next);
        }
    }

    pub(super) fn on_proposed(&mut self) {
        match self.stage {
            Stage::Planned(next) => self.stage = Stage::Beginning(next),
            Stage::Installed(current) => self.stage = Stage::Publishing(current),
            _ => {}
        }
    }

    pub(super) fn on_response(&mut self, response: Response, rpc: &mut Client, cx: &mut Context) {
        match (self.stage, response) {
            (Stage::Freezing(current), Response::Frozen(handover)) => {
                self.stage = Stage::Installing(current);
                let why = Reason::RequestsInstall(current);
                rpc.call(GroupId::Shard(current.to), Request::Install(handover), Task::Move, why, cx);
            }
            (Stage::Installing(current), Response::Done) => self.stage = Stage::Installed(current),
            (Stage::Releasing(last), Response::Done) => {
                (self.stage, self.released_epoch) = (Stage::Idle, last.epoch);
                cx.effects.note(Reason::EndsMove(last));
            }
            // A stale freeze: a newer leader has finished the move, and this one is about to step down.
            _ => cx.effects.note(Reason::IgnoresResponse),
        }
    }
}
