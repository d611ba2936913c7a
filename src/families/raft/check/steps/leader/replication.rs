//! What a leader sends: heartbeats, batches, flow control and log repair (Raft §5.3, thesis §10.2).

use lamplight_check::evidence::quote;
use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{NodeId, NodeSet};

use super::super::Verdict;
use super::super::turn::Turn;
use super::peers::{News, Peer, Peers};
use super::snapshots;
use crate::protocol::message::{AppendEntries, AppendResult};
use crate::protocol::progress::{Progress, ProgressState};
use crate::protocol::{Message, Timer};

pub(super) fn check(turn: &Turn, peers: &mut Peers, news: News) -> Verdict {
    let sent = check_sends(turn, peers, news);
    let mut known = Ok(());
    for node in peers.recipients(turn, &turn.after.configuration).iter() {
        let (Some(peer), Some(progress)) = (peers.get_mut(node), turn.node.progress(node)) else { continue };
        known = known.and_then(|()| check_progress(turn, node, peer, progress));
        if let Some((from, Message::AppendEntriesResponse { result, .. })) = turn.message()
            && from == node
            && news.is_append_response
            && peer.next_index > 0
        {
            known = known.and_then(|()| check_reaction(turn, node, peer, progress, *result));
        }
        peer.next_index = progress.next_index;
    }
    sent.and(known)
}

fn check_sends(turn: &Turn, peers: &mut Peers, news: News) -> Verdict {
    let (id, recipients) = (turn.id, peers.recipients(turn, &turn.after.configuration));
    let (mut verdict, mut reached, mut chunk_due) = (Ok(()), NodeSet::EMPTY, news.needs_chunk);
    for (to, message) in turn.sends() {
        let sent = match message {
            Message::AppendEntries(request) => {
                if request.round > peers.round {
                    (peers.round, reached) = (request.round, NodeSet::EMPTY);
                }
                if request.round == peers.round {
                    reached.insert(to);
                }
                peers.get_mut(to).map_or(Ok(()), |peer| check_append(turn, to, peer, request))
            }
            Message::InstallSnapshot(chunk) => snapshots::check_chunk(
                turn,
                peers,
                to,
                chunk,
                chunk_due.take_if(|node| *node == to).is_some(),
            ),
            _ => continue,
        };
        verdict = verdict.and(sent).and_then(|()| {
            require!(
                recipients.contains(to),
                "{id} replicates to {to}, which is not in its configuration",
                "{id} 向不在其配置中的 {to} 复制日志"
            );
            require!(
                message.term() == turn.after.term,
                "{id} replicates to {to} with a term that is not its own",
                "{id} 向 {to} 复制日志时使用的不是自己的任期"
            );
            Ok(())
        });
    }
    verdict?;
    if let Some(to) = chunk_due {
        return Err(evidence!(
            "{id} did not send {to} the snapshot chunk that is due",
            "{id} 没有向 {to} 发送应发的快照分块"
        ));
    }
    let begins_round = peers.round > peers.previous_round;
    if turn.is_elected() || turn.fired(Timer::Heartbeat) || begins_round {
        let served = if begins_round || turn.is_elected() { reached } else { NodeSet::EMPTY };
        let missed = peers.recipients(turn, &turn.before.configuration).without(served);
        require!(
            missed.is_empty(),
            "{id} did not send a new heartbeat to {}",
            "{id} 没有向 {} 发送新的心跳",
            quote(&missed)
        );
    }
    Ok(())
}

fn check_append(turn: &Turn, to: NodeId, peer: &mut Peer, request: &AppendEntries<Store>) -> Verdict {
    let (id, log, previous, count) =
        (turn.id, turn.node.log(), request.previous_log_index, request.entries.len());
    let mut entries = (previous + 1..).zip(request.entries.as_slice());
    require!(
        (previous, request.previous_log_term) == (0, 0) && count == 0
            || log.term(previous) == Some(request.previous_log_term)
                && entries.all(|(index, entry)| log.get(index) == Some(entry)),
        "{id} sent {to} an AppendEntries after entry {previous} that does not match its own log",
        "{id} 发给 {to} 的 AppendEntries（接在条目 {previous} 之后）与自己的日志不符"
    );
    let (announced, commit) = (request.leader_commit, turn.after.commit);
    require!(
        announced == commit,
        "{id} told {to} that its commit index is {announced}, but it is {commit}",
        "{id} 告诉 {to} 自己的 commitIndex 是 {announced}，实际却是 {commit}"
    );
    let matched = peer.match_index;
    require!(
        previous >= matched || (count == 0 && (peer.sending.is_some() || matched < turn.after.base)),
        "{id} sent {to} an AppendEntries after entry {previous}, although {to} has acknowledged entry {matched}",
        "{to} 已确认条目 {matched}，{id} 却向它发送接在条目 {previous} 之后的 AppendEntries"
    );
    if count == 0 {
        return Ok(());
    }
    let is_repeat = previous < peer.sent_index;
    let has_responded = std::mem::take(&mut peer.has_responded);
    if is_repeat {
        peer.in_flight.clear();
    }
    peer.sent_index = previous + count;
    peer.in_flight.push_back(peer.sent_index);
    require!(
        !is_repeat || has_responded,
        "{id} sent {to} entry {} again without a response in between",
        "{id} 未收到响应就再次向 {to} 发送条目 {}",
        previous + 1
    );
    require!(
        peer.sending.is_none(),
        "{id} sent {to} entries during a snapshot transfer",
        "{id} 在传输快照期间向 {to} 发送了条目"
    );
    let (window, limit) =
        (turn.options.messages_in_flight_max, u64::from(turn.options.entries_per_message_max));
    require!(
        peer.in_flight.len() <= window as usize,
        "{id} has more than {window} AppendEntries in flight to {to}",
        "{id} 发往 {to} 的在途 AppendEntries 超过 {window} 条"
    );
    let available = turn.before.end.index.saturating_sub(previous);
    require!(
        (available.min(limit)..=limit).contains(&count),
        "{id} sent {to} {count} entries in one message, with {available} waiting and a limit of {limit}",
        "{id} 在一条消息中向 {to} 发送了 {count} 个条目，而待发送的有 {available} 个，上限为 {limit} 个"
    );
    Ok(())
}

fn check_progress(turn: &Turn, node: NodeId, peer: &Peer, progress: &Progress) -> Verdict {
    let (id, matched, next, last) = (turn.id, peer.match_index, progress.next_index, turn.after.end.index);
    require!(
        (progress.match_index, progress.acknowledged_round, progress.counts)
            == (matched, peer.round, !peer.is_quarantined),
        "{id}'s record of {node} differs from {node}'s responses, which acknowledge entry {matched} and round {}{}",
        "{id} 对 {node} 的记录与 {node} 的响应不符：这些响应确认了条目 {matched} 和第 {} 轮心跳{}",
        peer.round,
        if peer.is_quarantined {
            evidence_word!(" and report a quarantine", "，并报告了隔离停用")
        } else {
            ""
        }
    );
    require!(
        (matched + 1..=last + 1).contains(&next),
        "{id}'s nextIndex for {node} is {next}, with a matchIndex of {matched} and {last} entries",
        "{id} 为 {node} 记录的 nextIndex 是 {next}，而 matchIndex 是 {matched}，日志有 {last} 个条目"
    );
    require!(
        matches!(progress.state, ProgressState::Snapshot(_)) == peer.sending.is_some(),
        "{id}'s record of the snapshot transfer to {node} differs from the chunks and their responses",
        "{id} 对发往 {node} 的快照传输的记录与各分块及其响应不符"
    );
    if let ProgressState::Pipeline { in_flight } = &progress.state {
        let is_full = in_flight.len() >= turn.options.messages_in_flight_max as usize;
        require!(
            in_flight.front().is_none_or(|oldest| *oldest > matched),
            "{id} counts an AppendEntries as in flight that {node} has acknowledged",
            "{id} 把 {node} 已确认的 AppendEntries 算作在途"
        );
        require!(
            is_full || next > last,
            "{id} did not send {node} entry {next}, although its window has room",
            "{id} 的窗口尚有空间，却没有向 {node} 发送条目 {next}"
        );
    }
    Ok(())
}

/// A match ends the probing. A rejection skips back as far as its hint proves necessary, and no further.
fn check_reaction(
    turn: &Turn,
    node: NodeId,
    peer: &Peer,
    progress: &Progress,
    result: AppendResult,
) -> Verdict {
    let (id, log, probe) = (turn.id, turn.node.log(), progress.next_index.saturating_sub(1));
    let held = progress.match_index.max(progress.received_index);
    let is_probing = matches!(progress.state, ProgressState::Probe { .. });
    require!(
        progress.state != ProgressState::Probe { waiting: false },
        "{id} did not send {node} the next probe after its response",
        "{id} 收到 {node} 的响应后没有发送下一次探测"
    );
    let AppendResult::Rejected { previous_log_index, hint_index, hint_term } = result else {
        require!(
            !is_probing || probe > held,
            "{id} keeps probing {node}, although their logs match at entry {probe}",
            "双方日志在条目 {probe} 处已匹配，{id} 却仍在探测 {node}"
        );
        return Ok(());
    };
    if progress.next_index >= peer.next_index {
        require!(
            previous_log_index + 1 != peer.next_index || previous_log_index <= held || peer.sending.is_some(),
            "{id} did not go back after {node} rejected entry {previous_log_index}",
            "{node} 拒绝条目 {previous_log_index} 之后，{id} 没有回退 nextIndex"
        );
        return Ok(());
    }
    require!(
        previous_log_index > held,
        "{id} went back for a rejection that {node} has since superseded",
        "{id} 因 {node} 一次已过时的拒绝而回退了 nextIndex"
    );
    let highest = hint_index.min(previous_log_index - 1);
    let may_match =
        |index| index <= highest && (index <= log.base_index() || log.term(index) <= Some(hint_term));
    require!(
        (probe == held || may_match(probe)) && !may_match(probe + 1),
        "{id} probes {node} at entry {probe}, which does not follow from the hint {hint_index} (term {hint_term})",
        "{id} 在条目 {probe} 处探测 {node}，这与提示索引 {hint_index}（任期 {hint_term}）不符"
    );
    Ok(())
}
