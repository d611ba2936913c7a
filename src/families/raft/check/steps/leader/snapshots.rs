//! A leader sends a snapshot only to a follower that needs it, one acknowledged chunk after another (Raft §7, Figure 13).

use lamplight_check::require;
use lamplight_protocol::NodeId;

use super::super::Verdict;
use super::super::compaction::Retention;
use super::super::turn::Turn;
use super::peers::Peers;
use crate::protocol::Index;
use crate::protocol::message::InstallSnapshot;

/// During a transfer, the log may grow to so many times its usual length, or by one entry for so many bytes of the snapshot.
const LENGTH_FACTOR: u64 = 8;
const BYTES_PER_ENTRY: u64 = 32;

/// A snapshot that is being sent.
#[derive(Clone, Copy)]
pub(super) struct Sending {
    pub(super) index: Index,
    confirmed_bytes: u32,
    /// The round in which the last chunk was sent.
    round: u64,
}

impl Sending {
    /// A chunk counts as lost once the follower has responded to the second heartbeat after it.
    pub(super) fn is_overdue(&self, acknowledged_round: u64) -> bool {
        acknowledged_round > self.round + 1
    }

    /// Whether the response moves the transfer. Only the response to the latest chunk can move it back.
    pub(super) fn confirm(&mut self, offset_bytes: u32, received_bytes: u32) -> bool {
        let is_current = received_bytes > self.confirmed_bytes || offset_bytes == self.confirmed_bytes;
        is_current && std::mem::replace(&mut self.confirmed_bytes, received_bytes) != received_bytes
    }
}

pub(super) fn retention(turn: &Turn, peers: &Peers) -> Retention {
    if peers.snapshot_bytes_max == 0 {
        return Retention::default();
    }
    let usual = u64::from(turn.options.snapshot_every_entries) + u64::from(turn.options.log_tail_entries);
    let sent = peers.iter().filter_map(|peer| Some(peer.sending?.index));
    Retention {
        needed_after: sent.filter(|index| index + LENGTH_FACTOR * usual >= turn.after.commit).min(),
        entries_max: (LENGTH_FACTOR * usual).max(u64::from(peers.snapshot_bytes_max) / BYTES_PER_ENTRY),
    }
}

/// `is_due` tells whether this step's response calls for a chunk.
pub(super) fn check_chunk(
    turn: &Turn,
    peers: &mut Peers,
    to: NodeId,
    chunk: &InstallSnapshot,
    is_due: bool,
) -> Verdict {
    let (id, index, offset, round) = (turn.id, chunk.last_included_index, chunk.offset_bytes, peers.round);
    peers.snapshot_bytes_max = peers.snapshot_bytes_max.max(chunk.total_bytes);
    let Some(peer) = peers.get_mut(to) else { return Ok(()) };
    peer.in_flight.clear();
    let previous = peer.sending.replace(Sending { index, confirmed_bytes: offset, round });
    require!(
        previous.is_none() || is_due,
        "{id} sent {to} a snapshot chunk while the previous one was in flight",
        "上一个快照分块仍在途，{id} 就向 {to} 发送了新的分块"
    );
    let continued = previous.filter(|sending| sending.index == index);
    let due = continued.map_or(0, |sending| sending.confirmed_bytes);
    require!(
        offset == due,
        "{id} sent {to} the snapshot from byte {offset}, but {to} has confirmed {due} bytes",
        "{id} 从第 {offset} 字节起向 {to} 发送快照，但 {to} 已确认的是 {due} 字节"
    );
    if continued.is_none() {
        require!(
            index == turn.after.snapshot,
            "{id} began to send {to} a snapshot that is not its latest",
            "{id} 开始向 {to} 发送的不是最新的快照"
        );
        let is_needed = match previous {
            Some(replaced) => replaced.confirmed_bytes == 0 && replaced.index < turn.after.base,
            None => turn.node.progress(to).is_none_or(|progress| progress.next_index <= turn.after.base),
        };
        require!(
            is_needed,
            "{id} began to send {to} a snapshot that {to} does not need",
            "{id} 开始向 {to} 发送它并不需要的快照"
        );
    }
    require!(
        chunk.last_included_term == turn.history.term(index),
        "{id} sent {to} the snapshot up to entry {index} with the wrong term",
        "{id} 发给 {to} 的截至条目 {index} 的快照带有错误的任期"
    );
    let (bytes, rest) = (chunk.data.len(), chunk.total_bytes.saturating_sub(offset));
    let due = rest.min(turn.options.snapshot_chunk_bytes_max) as usize;
    require!(
        bytes == due,
        "{id} sent {to} a snapshot chunk of {bytes} bytes instead of {due}",
        "{id} 发给 {to} 的快照分块有 {bytes} 字节，应为 {due} 字节"
    );
    Ok(())
}
