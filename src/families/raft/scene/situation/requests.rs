//! What became of the reader's read or write.

use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::key_value::{self, Unanswered};
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, Request, State, Words};
use lamplight_scene::{say, word};
use lamplight_sim::Cluster;

use super::{Situation, holds, states, tally};
use crate::Server;
use crate::protocol::{Answer, Index, Payload, Reason, Tally};

/// How many of the latest entries are searched for the reader's write.
const ENTRIES_SEARCHED: u64 = 256;

#[derive(PartialEq, Debug)]
pub enum Response {
    /// `entry` is the index of a write, with the voters that store it.
    Served {
        command: Command,
        outcome: Outcome,
        server: NodeId,
        entry: Option<(Index, Tally)>,
        has_bug: bool,
    },
    StaleRead {
        server: NodeId,
    },
    /// The client got no answer from its server. `first` is `None` if it had tried several.
    Retried {
        first: Option<NodeId>,
        server: NodeId,
    },
}

/// Returns whether the request has its response.
pub(super) fn find(made: &Move<'_, Server>, now: &Situation<'_>, facts: &mut Facts<Server>) -> bool {
    let Some(request) = &made.request else { return false };
    let (before, cluster) = (made.before.cluster, now.moment.cluster);
    let server = cluster.clients().get(request.client.index()).and_then(|it| now.moment.state(it.target));
    let (Some(Answer::Done(outcome)), Some(server)) = (request.response, server) else {
        if request.is_waiting {
            facts.add(Kind::Outcome(State::Stuck), Unanswered { is_read: request.command.is_read() });
        }
        return false;
    };
    let id = server.id();
    if let (Command::Get { key }, Outcome::Value(value)) = (request.command, outcome)
        && let Some((earlier, newest)) = most_applied(before, server).zip(most_applied(cluster, server))
        && made.sends_command()
        && earlier.applied_index() == newest.applied_index()
        && newest.store().get(key) != *value
    {
        facts.add(Kind::Lost, Response::StaleRead { server: id });
        return true;
    }
    let served = Response::Served {
        command: request.command.clone(),
        outcome: outcome.clone(),
        server: id,
        entry: stored(now, server, request),
        has_bug: now.moment.options().break_rules.any(),
    };
    facts.add(Kind::Outcome(key_value::state_of(outcome)), served);
    if let Some(client) = before.clients().get(request.client.index())
        && client.target != id
        && before.node(client.target).is_none_or(Server::is_leader)
    {
        // The last of several servers is no more to blame than the others.
        let is_first = client.outstanding.as_ref().is_none_or(|it| it.attempts <= 1);
        facts.add(Kind::Noted, Response::Retried { first: is_first.then_some(client.target), server: id });
    }
    true
}

fn most_applied<'a>(cluster: &'a Cluster<Server>, of: &Server) -> Option<&'a Server> {
    cluster
        .nodes()
        .iter()
        .flatten()
        .filter(|node| node.cluster() == of.cluster())
        .max_by_key(|node| node.applied_index())
}

fn stored(now: &Situation<'_>, server: &Server, request: &Request<'_, Server>) -> Option<(Index, Tally)> {
    let log = server.log();
    let is_own = |index: &Index| {
        matches!(log.get(*index).map(|entry| &entry.payload),
            Some(Payload::Command { client, command, .. }) if *client == request.client && command == request.command)
    };
    let last = server.applied_index();
    let index = (last.saturating_sub(ENTRIES_SEARCHED)..=last).rev().find(is_own)?;
    let term = log.term(index)?;
    let holders =
        states(now.moment).filter(|node| node.cluster() == server.cluster() && holds(node, index, term));
    Some((index, tally(server, holders.map(Server::id).collect::<NodeSet>())))
}

impl Fact<Server> for Response {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match self {
            Response::Served { command, outcome, server, .. } => {
                key_value::served(command, outcome, lang).about([*server])
            }
            Response::StaleRead { server } => Words::new(
                word!(lang, "stale read", "陈旧读"),
                say!(lang, "Your read returns a stale value", "你读到了过期的值"),
            )
            .detail(say!(
                lang,
                "{} answered without the latest committed write",
                "{} 没有最新提交的写入就作了答复",
                names.of(*server)
            ))
            .about([*server]),
            Response::Retried { first, server } => {
                let second = names.of(*server);
                Words::note(match first.map(|first| names.of(first)) {
                    Some(first) => say!(
                        lang,
                        "Your client gave up on {first}, and found {second}",
                        "你的客户端放弃了 {first}，找到了 {second}"
                    ),
                    None => say!(
                        lang,
                        "Your client kept retrying, and found {second}",
                        "你的客户端不断重试，找到了 {second}"
                    ),
                })
            }
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let Response::Served { outcome, server, entry, has_bug, .. } = self else { return None };
        let (lang, id) = (names.lang(), names.of(node));
        if let (Outcome::Applied | Outcome::Swapped(true), Some((own, tally))) = (outcome, entry) {
            let (Reason::Committed { index, .. } | Reason::JointCommitted { index, .. }) = reason else {
                return None;
            };
            let (count, voters, needed) = (tally.count, tally.voters, tally.needed());
            let clause = say!(
                lang,
                "{count} of {voters} servers store it, and a majority is {needed}",
                "{voters} 台服务器中有 {count} 台存下了它，而多数派只需 {needed} 台"
            );
            return (index >= own && tally.is_majority()).then_some(Cause::new(clause).explained(say!(
                lang,
                "The leader answers a write once a majority has it on disk. Any later leader needs the votes of a majority, and so of at least one server that has the write.",
                "多数派把写入存到磁盘之后，领导者才答复。以后的领导者都需要多数派的选票，其中至少有一台存有这次写入。"
            )));
        }
        let clause = match reason {
            // A broken rule can record a confirmation that has not happened.
            _ if *has_bug || node != *server || !matches!(outcome, Outcome::Value(_)) => return None,
            Reason::ReadConfirmed { .. } => {
                say!(
                    lang,
                    "that is the state at {id}, and a majority confirmed that it leads",
                    "这是 {id} 上的状态，而多数派确认了它是领导者"
                )
            }
            Reason::LeaseRead { .. } => say!(
                lang,
                "that is the state at {id}, and a majority has recently confirmed that it leads",
                "这是 {id} 上的状态，而多数派不久前确认过它是领导者"
            ),
            Reason::FollowerRead { .. } => {
                say!(
                    lang,
                    "{id} has applied everything that the leader had committed",
                    "{id} 已应用领导者此前提交的全部条目"
                )
            }
            _ => return None,
        };
        Some(Cause::new(clause).explained(say!(
            lang,
            "A leader can be replaced without knowing it, and its data would then be stale. So it answers a read only if a majority still follows it.",
            "领导者可能已被取代而不自知，那样它的数据就过期了。所以只有多数派仍跟随它时，它才答复读请求。"
        )))
    }
}
