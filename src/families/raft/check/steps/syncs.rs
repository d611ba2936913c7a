//! A node's unfinished syncs, as its effects and inputs show them.

use std::collections::VecDeque;

use lamplight_check::require;
use lamplight_protocol::{EffectBody, Input, SyncId};

use super::Verdict;
use super::turn::Turn;
use crate::protocol::{Options, Server};

/// With so many unfinished syncs, a node may postpone the next one.
const SYNCS_MAX: usize = 64;
/// A disk is stalled after so many maximum election timeouts without progress.
pub(super) const STALL_TIMEOUTS: u64 = 4;

#[derive(Default)]
pub(super) struct Syncs {
    unfinished: VecDeque<SyncId>,
    has_unsynced_writes: bool,
    /// The sync that completes the latest rewrite, until it finishes.
    rewrite: Option<SyncId>,
    progress_us: u64,
    last_duration_us: u64,
}

impl Syncs {
    pub(super) fn receive(&mut self, input: Option<&Input<Server>>, now_us: u64) {
        if let Some(Input::Synced(finished)) = input {
            (self.last_duration_us, self.progress_us) = (now_us.saturating_sub(self.progress_us), now_us);
            self.unfinished.retain(|sync| sync > finished);
            self.rewrite.take_if(|sync| *sync <= *finished);
        } else if self.is_idle() {
            self.progress_us = now_us;
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.unfinished.is_empty()
    }

    pub(super) fn is_rewriting(&self) -> bool {
        self.rewrite.is_some()
    }

    pub(super) fn is_stalled(&self, now_us: u64, options: &Options) -> bool {
        let patience_us = (STALL_TIMEOUTS * options.election_timeout_us_max).max(2 * self.last_duration_us);
        now_us.saturating_sub(self.progress_us) >= patience_us
    }

    /// The sync after which everything written so far is durable.
    pub(super) fn covering(&self) -> Option<SyncId> {
        self.unfinished.back().map(|last| SyncId(last.0 + u64::from(self.has_unsynced_writes)))
    }

    pub(super) fn check(&mut self, turn: &Turn) -> Verdict {
        // A killed process may have left what this one reads in the page cache only.
        self.has_unsynced_writes |= turn.input.is_none() && !turn.after.is_out;
        let mut has_rewritten = false;
        for effect in turn.effects {
            match effect.body {
                EffectBody::Append { .. } => self.has_unsynced_writes = true,
                EffectBody::Rewrite { .. } => {
                    (self.has_unsynced_writes, has_rewritten) = (true, true);
                    self.unfinished.clear();
                }
                EffectBody::Sync { sync } => {
                    self.has_unsynced_writes = false;
                    self.unfinished.push_back(sync);
                    if std::mem::take(&mut has_rewritten) {
                        self.rewrite = Some(sync);
                    }
                }
                _ => {}
            }
        }
        let (id, durable, last) = (turn.id, turn.node.durable_index(), turn.after.end.index);
        let count = self.unfinished.len();
        require!(
            count <= SYNCS_MAX,
            "{id} has {count} unfinished syncs, but at most {SYNCS_MAX} are allowed",
            "{id} 有 {count} 个未完成的 fsync，但最多允许 {SYNCS_MAX} 个"
        );
        require!(
            !self.has_unsynced_writes || count == SYNCS_MAX,
            "{id} did not call fsync for the records that it wrote or recovered",
            "{id} 没有为它写入或恢复的记录调用 fsync"
        );
        require!(
            durable <= last,
            "{id} treats entry {durable} as durable, but its log ends at {last}",
            "{id} 把条目 {durable} 视为已持久化，但它的日志止于 {last}"
        );
        require!(
            turn.after.is_out || !self.is_idle() || (durable == last && turn.after.hard_state_is_durable),
            "{id} still treats some of its state as not durable, although all of its syncs have finished",
            "{id} 的所有 fsync 都已完成，却仍把部分状态视为未持久化"
        );
        Ok(())
    }
}
