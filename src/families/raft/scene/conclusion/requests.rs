//! The verdict on the reader's read or write.

use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Request, State};
use lamplight_scene::{key_value, say, word};
use lamplight_sim::{Address, Cluster};

use super::{Case, holds, latest_leader};
use crate::Server;
use crate::protocol::{Index, Payload, ReadPolicy};

/// How many of the latest entries are searched for the reader's write.
const ENTRIES_SEARCHED: u64 = 256;

impl<'a> Case<'a> {
    pub(super) fn served(&self, request: &Request<'_, Server>, outcome: &Outcome) -> Conclusion {
        let (lang, moment) = (self.lang, self.now.moment);
        let served = key_value::served(request.command, outcome, lang);
        let client = moment.cluster.clients().get(request.client.index());
        let Some(server) = client.and_then(|client| moment.state(client.target)) else { return served };
        let is_new =
            |leader: &&Server| latest_leader(self.made.before).is_none_or(|it| it.term() != leader.term());
        let note = self.leader.filter(is_new).map(|leader| {
            let (id, term) = (self.name(leader.id()), leader.term());
            match latest_leader(self.made.before).is_some_and(|former| former.id() == leader.id()) {
                true => say!(
                    lang,
                    "{id} had to be elected again, in term {term}.",
                    "{id} 在任期 {term} 重新当选了一次。"
                ),
                false => say!(lang, "{id} now leads.", "现在由 {id} 领导。"),
            }
        });
        let client = self.made.before.clients().get(request.client.index());
        let asked = client.map(|client| client.target);
        // A client that has been retrying has asked several servers, and the last one is no more to blame than the others.
        let was_retrying = client.and_then(|it| it.outstanding.as_ref()).is_some_and(|it| it.attempts > 1);
        let was_silent = |node: &NodeId| {
            *node != server.id() && self.made.before.node(*node).is_none_or(Server::is_leader)
        };
        let retry = asked.filter(was_silent).map(|node| {
            let (first, second) = (self.name(node), self.name(server.id()));
            if was_retrying {
                return say!(
                    lang,
                    "Your client kept retrying, and found {second}.",
                    "你的客户端不断重试，找到了 {second}。"
                );
            }
            say!(
                lang,
                "Your client gave up on {first}, and found {second}.",
                "你的客户端放弃了 {first}，找到了 {second}。"
            )
        });
        let served = served.note(retry.or(note).unwrap_or_default());
        match (request.command, outcome) {
            (_, Outcome::Stale) => served,
            (Command::Get { key }, Outcome::Value(value)) => self.read(served, server, key, value.as_deref()),
            (Command::CompareAndSet { .. }, Outcome::Swapped(false)) => served,
            _ => self.written(served, server, request),
        }
    }

    fn read(&self, served: Conclusion, server: &Server, key: &str, value: Option<&str>) -> Conclusion {
        let (lang, options, id) = (self.lang, self.now.moment.options(), self.name(server.id()));
        let newest = |cluster: &'a Cluster<Server>| {
            cluster
                .nodes()
                .iter()
                .flatten()
                .filter(|node| node.cluster() == server.cluster())
                .max_by_key(|node| node.applied_index())
        };
        if let Some((before, now)) = newest(self.made.before).zip(newest(self.now.moment.cluster))
            && self.made.sends_command()
            && before.applied_index() == now.applied_index()
            && now.store().get(key).as_deref() != value
        {
            let outcome = say!(lang, "Your read returns a stale value", "你读到了过期的值");
            let cause = say!(
                lang,
                "{id} answered without the latest committed write",
                "{id} 没有最新提交的写入就作了答复"
            );
            return Conclusion::new(State::Harmed, word!(lang, "stale read", "陈旧读"), outcome)
                .because(cause)
                .about([server.id()]);
        }
        let cause = match options.reads {
            _ if options.break_rules.any() => return served,
            _ if options.follower_reads => {
                say!(
                    lang,
                    "{id} has applied everything that the leader had committed",
                    "{id} 已应用领导者此前提交的全部条目"
                )
            }
            ReadPolicy::Lease => say!(
                lang,
                "a majority has recently confirmed that {id} leads",
                "多数派不久前确认过 {id} 是领导者"
            ),
            ReadPolicy::ReadIndex => {
                say!(lang, "a majority confirmed that {id} still leads", "多数派确认了 {id} 仍是领导者")
            }
        };
        served.because(cause).about([server.id()]).explained(say!(
            lang,
            "A leader can be replaced without knowing it, and its data would then be stale. So it answers a read only if a majority still follows it.",
            "领导者可能已被取代而不自知，那样它的数据就过期了。所以只有多数派仍跟随它时，它才答复读请求。"
        ))
    }

    fn written(&self, served: Conclusion, server: &Server, request: &Request<'_, Server>) -> Conclusion {
        let (lang, log, moment) = (self.lang, server.log(), self.now.moment);
        let is_own = |index: &Index| {
            matches!(log.get(*index).map(|entry| &entry.payload),
                Some(Payload::Command { client, command, .. }) if *client == request.client && command == request.command)
        };
        let index = (log.last_index().saturating_sub(ENTRIES_SEARCHED)..=log.last_index()).rev().find(is_own);
        let Some((index, term)) = index.and_then(|index| Some((index, log.term(index)?))) else {
            return served;
        };
        let has_it = |id: &NodeId| {
            moment
                .state(*id)
                .is_some_and(|node| node.cluster() == server.cluster() && holds(node, index, term))
        };
        let holders: NodeSet = moment.node_ids().filter(has_it).collect();
        let (count, voters, needed) = self.count(server, holders);
        if usize::from(count) < needed {
            return served;
        }
        let cause = say!(
            lang,
            "{count} of {voters} servers store it, and a majority is {needed}",
            "{voters} 台服务器中有 {count} 台存下了它，而多数派只需 {needed} 台"
        );
        served.because(cause).about([server.id()]).explained(say!(
            lang,
            "The leader answers a write once a majority has it on disk. Any later leader needs the votes of a majority, and so of at least one server that has the write.",
            "多数派把写入存到磁盘之后，领导者才答复。以后的领导者都需要多数派的选票，其中至少有一台存有这次写入。"
        ))
    }

    /// A leader can commit, so only the client's own links can keep the response away.
    pub(super) fn unserved(&self, request: &Request<'_, Server>, leader: &Server) -> Conclusion {
        let (lang, network) = (self.lang, self.now.moment.cluster.network());
        let (client, server) = (Address::Client(request.client), Address::Node(leader.id()));
        if network.is_open(client, server) && network.is_open(server, client) {
            return Conclusion::undecided();
        }
        let cause = say!(
            lang,
            "your client cannot reach the leader, {}",
            "你的客户端连不上领导者 {}",
            self.name(leader.id())
        );
        Conclusion::new(
            State::Stuck,
            word!(lang, "cut off", "连不上"),
            key_value::unanswered(request.command, lang),
        )
        .because(cause)
        .note(self.reassurance())
        .about([client, server])
    }
}
