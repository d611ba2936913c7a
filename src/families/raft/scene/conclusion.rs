//! The verdict on a reader's move: whether the cluster still serves, who leads it, and whether anything is lost.

use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, Portray, key_value, say, word};
use lamplight_sim::{Address, Cluster, Intervention};

use super::picture::situation::Situation;
use super::picture::{recovery, verdict};
use crate::Server;
use crate::group::quorum::majority;
use crate::group::server::Answer;
use crate::group::{Index, LogPayload, Operation, PayloadRef, ReadPolicy, Role, Term};

/// How many of the latest entries are searched for the reader's write.
const ENTRIES_SEARCHED: u64 = 256;
/// After this many election timeouts without a leader, the elections are failing.
const TIMEOUTS_WAITED: u64 = 5;

struct Case<'a> {
    made: &'a Move<'a, Server>,
    now: Situation<'a>,
    lang: Lang,
    /// The leader that can commit.
    leader: Option<&'a Server>,
}

pub(super) fn of<'a>(made: &'a Move<'a, Server>, moment: &'a Moment<'a, Server>) -> Conclusion {
    let now = Situation::of(moment);
    let leader = now
        .leader()
        .filter(|leader| is_running(moment.cluster, leader) && verdict::reaches_quorum(&now, leader));
    let case = Case { made, now, lang: moment.lang, leader };
    if let Some(harm) = case.harm() {
        return harm;
    }
    match (&made.request, leader) {
        (Some(request @ Request { response: Some(Answer::Done(outcome)), .. }), _) => {
            case.served(request, outcome)
        }
        (_, None) => case.without_leader(),
        (Some(request), Some(leader)) if request.is_waiting => case.unserved(request, leader),
        (_, Some(leader)) => case.with_leader(leader),
    }
}

fn is_running(cluster: &Cluster<Server>, node: &Server) -> bool {
    !node.is_out() && cluster.host(node.id()).is_some_and(|host| !host.paused)
}

fn holds(node: &Server, index: Index, term: Term) -> bool {
    node.log().base_index() >= index || node.log().term(index) == Some(term)
}

/// Whether a node's configuration is joint, and the set has no majority of its old voters.
fn lacks_old_voters(node: &Server, set: NodeSet) -> bool {
    let old = node.configuration().old_voters;
    node.configuration().is_joint() && usize::from(old.len() - old.without(set).len()) < majority(old.len())
}

/// The leader with the latest term, whether it can commit or not.
fn latest_leader(cluster: &Cluster<Server>) -> Option<&Server> {
    let leaders = cluster.nodes().iter().flatten().filter(|node| node.is_leader());
    leaders.max_by_key(|node| (node.cluster(), node.term()))
}

impl<'a> Case<'a> {
    fn name(&self, node: NodeId) -> String {
        self.made.names.of(node)
    }

    fn running(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        let cluster = self.now.moment.cluster;
        cluster.nodes().iter().flatten().filter(|node| is_running(cluster, node))
    }

    /// How many of a node's voters are in a set, how many it has, and how many make a majority. In a joint configuration, it
    /// counts the old voters if those fall short.
    fn count(&self, node: &Server, set: NodeSet) -> (u16, u16, usize) {
        let configuration = node.configuration();
        let voters =
            if lacks_old_voters(node, set) { configuration.old_voters } else { configuration.voters };
        (voters.len() - voters.without(set).len(), voters.len(), majority(voters.len()))
    }

    fn harm(&self) -> Option<Conclusion> {
        let (lang, cluster) = (self.lang, self.now.moment.cluster);
        let harmed = |label: &str, outcome: String| Conclusion::new(State::Harmed, label, outcome);
        if let Some(((index, _), leader)) =
            self.now.lost_entry().zip(self.now.leader()).filter(|_| !self.made.follows_violation)
        {
            let id = self.name(leader.id());
            let outcome = say!(lang, "The committed entry {index} is lost", "已提交的条目 {index} 丢失了");
            let cause = say!(lang, "{id} was elected without it", "没有它的 {id} 当选了");
            return Some(
                harmed(word!(lang, "entry lost", "条目丢失"), outcome).because(cause).about([leader.id()]),
            );
        }
        let has_grown = Server::hazard(cluster, lang) != Server::hazard(self.made.before, lang);
        if let Some(leader) = self.now.leader().filter(|_| has_grown) {
            let split = recovery::split_brain(&self.now, leader)
                .map(|(text, _)| (word!(lang, "split brain", "脑裂"), text));
            let lost =
                || Some((word!(lang, "write lost", "写入丢失"), recovery::lost_write(&self.now, leader)?.0));
            if let Some((label, text)) = split.or_else(lost) {
                return Some(harmed(label, text).explained(say!(
                    lang,
                    "A forced recovery overrides the majority rule. The survivor keeps only its own log, and the old members do not know that they were replaced.",
                    "强制恢复绕过了多数派规则。幸存者只保留自己的日志，而旧成员并不知道自己已被取代。"
                )));
            }
        }
        let monitor = cluster.monitor();
        let index = Some(monitor.committed_index()).filter(|_| !monitor.has_forks())?;
        let (term, _) = monitor.commitment(index)?;
        let mut disks = self.now.moment.node_ids().filter_map(|id| self.now.moment.state(id));
        (!disks.any(|node| holds(node, index, term))).then(|| {
            let outcome = say!(lang, "The committed entry {index} is lost", "已提交的条目 {index} 丢失了");
            harmed(word!(lang, "entry lost", "条目丢失"), outcome)
                .because(say!(lang, "every server that stored it has lost its disk", "存有它的服务器都丢失了磁盘"))
                .explained(say!(
                    lang,
                    "A committed entry is on a majority of the disks. It survives any crash, but not the loss of all those disks.",
                    "已提交的条目存放在多数派的磁盘上。它经得起任何崩溃，但经不起这些磁盘全部丢失。"
                ))
        })
    }

    fn served(&self, request: &Request<'_, Server>, outcome: &Outcome) -> Conclusion {
        let (lang, moment) = (self.lang, self.now.moment);
        let served = key_value::served(request.command, outcome, lang);
        let client = moment.cluster.clients().get(request.client.index());
        let Some(server) = client.and_then(|client| moment.state(client.target)) else { return served };
        let is_new =
            |leader: &&Server| latest_leader(self.made.before).is_none_or(|it| it.term() != leader.term());
        let note = self
            .leader
            .filter(is_new)
            .map(|leader| say!(lang, "{} now leads.", "现在由 {} 领导。", self.name(leader.id())));
        let asked = self.made.before.clients().get(request.client.index()).map(|client| client.target);
        let was_silent = |node: &NodeId| {
            *node != server.id() && self.made.before.node(*node).is_none_or(Server::is_leader)
        };
        let retry = asked.filter(was_silent).map(|node| {
            let (first, second) = (self.name(node), self.name(server.id()));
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
            _ if options.breaks_any() => return served,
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
            matches!(log.get(*index).map(|entry| entry.payload.view()),
                Some(PayloadRef::Command(Some((client, _)), command)) if client == request.client && command == request.command)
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
    fn unserved(&self, request: &Request<'_, Server>, leader: &Server) -> Conclusion {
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
        .note(say!(lang, "Nothing is lost.", "没有丢失任何数据。"))
        .about([client, server])
    }

    fn without_leader(&self) -> Conclusion {
        let (lang, moment) = (self.lang, self.now.moment);
        let reach = |node: &Server| verdict::reachable(&self.now, node);
        let is_voter = |node: &&Server| node.configuration().is_voter(node.id());
        let can_win = |node: &Server| {
            node.configuration().is_quorum(reach(node)) && !verdict::was_removed(&self.now, node)
        };
        if self.running().filter(is_voter).any(can_win) {
            return self.failed_elections();
        }
        let stale =
            self.running().filter(|node| node.is_leader()).max_by_key(|node| (node.cluster(), node.term()));
        let disks = moment.node_ids().filter_map(|id| moment.state(id)).filter(|node| !node.is_blank());
        let newest =
            disks.max_by_key(|node| (node.cluster(), node.configuration_index(), node.log().last_index()));
        let Some(member) = stale.or(newest) else { return Conclusion::undecided() };
        let running: NodeSet =
            self.running().filter(|node| node.cluster() == member.cluster()).map(Server::id).collect();
        let (up, voters, needed) = self.count(member, running);
        let (are, run) = if up == 1 { ("is", "runs") } else { ("are", "run") };
        let has_lost_disks = moment.cluster.nodes().iter().flatten().any(Server::is_out);
        let cause = match stale {
            Some(leader) => {
                let (id, (count, voters, needed)) =
                    (self.name(leader.id()), self.count(leader, reach(leader)));
                let configuration = leader.configuration();
                let servers = match configuration.is_joint() {
                    false => word!(lang, "servers", "服务器"),
                    true if lacks_old_voters(leader, reach(leader)) => {
                        word!(lang, "old voters", "旧投票成员")
                    }
                    true => word!(lang, "new voters", "新投票成员"),
                };
                say!(
                    lang,
                    "{id} reaches only {count} of {voters} {servers}, and needs {needed}",
                    "{id} 只能联系到 {voters} 台{servers}中的 {count} 台，而它需要 {needed} 台"
                )
            }
            None if usize::from(up) >= needed => say!(
                lang,
                "no server reaches {needed} of the {voters}, which an election needs",
                "选举需要 {voters} 台中的 {needed} 台，而没有哪台服务器能联系到这么多"
            ),
            None if has_lost_disks => say!(
                lang,
                "only {up} of {voters} servers {run} with intact data, and an election needs {needed}",
                "{voters} 台服务器中只有 {up} 台带着数据在运行，而选举需要 {needed} 台"
            ),
            None => say!(
                lang,
                "only {up} of {voters} servers {are} running, and an election needs {needed}",
                "{voters} 台服务器中只有 {up} 台在运行，而选举需要 {needed} 台"
            ),
        };
        let outcome = match self.made.request.as_ref().filter(|request| request.is_waiting) {
            Some(request) => key_value::unanswered(request.command, lang),
            None if stale.is_some() => say!(lang, "Nothing can commit", "任何写入都无法提交"),
            None => say!(lang, "The cluster has no leader", "集群没有领导者"),
        };
        let label = if stale.is_some() {
            word!(lang, "no majority", "没有多数派")
        } else {
            word!(lang, "no leader", "没有领导者")
        };
        Conclusion::new(State::Stuck, label, outcome)
            .because(cause)
            .note(self.reassurance())
            .about(stale.map(Server::id))
            .explained(say!(
                lang,
                "Electing a leader and committing a write both take a majority. If a minority were enough, two sides of a partition could accept different writes. So Raft waits.",
                "选出领导者和提交写入都需要多数派。如果少数派就够，分区的两侧就可能各自接受不同的写入。所以 Raft 宁可等待。"
            ))
    }

    /// A majority can communicate, so this is only a verdict once several timeouts have passed without any leader.
    fn failed_elections(&self) -> Conclusion {
        let (lang, before, cluster) = (self.lang, self.made.before, self.now.moment.cluster);
        // A new leader begins with an entry of its term.
        let last_term = cluster.nodes().iter().flatten().map(|node| node.log().last_term()).max();
        let newest_before =
            self.now.moment.node_ids().filter_map(|id| before.node(id)).map(Server::term).max();
        let patience_us = TIMEOUTS_WAITED * self.now.moment.options().election_timeout_us_max;
        let has_led = last_term > newest_before || self.running().any(Server::is_leader);
        if has_led || cluster.now_us() < before.now_us() + patience_us {
            return Conclusion::undecided();
        }
        let mut campaigning = self.running().filter(|node| node.role() != Role::Follower);
        let loser =
            campaigning.next().filter(|it| campaigning.next().is_none() && !verdict::can_win(&self.now, it));
        let cause = match loser.map(|node| self.name(node.id())) {
            Some(id) => say!(
                lang,
                "only {id} ever campaigns, and its log is too old to win",
                "始终只有 {id} 在竞选，而它的日志太旧，无法当选"
            ),
            None => say!(lang, "every election ends without a majority", "每次选举都没有人得到多数票"),
        };
        let outcome = match self.made.request.as_ref().filter(|request| request.is_waiting) {
            Some(request) => key_value::unanswered(request.command, lang),
            None => say!(lang, "The cluster has no leader", "集群没有领导者"),
        };
        Conclusion::new(State::Stuck, word!(lang, "no leader", "没有领导者"), outcome)
            .because(cause)
            .note(self.reassurance())
            .about(loser.map(Server::id))
            .explained(say!(
                lang,
                "Raft never elects two leaders in a term, but it cannot promise to elect one. A server with an up-to-date log must time out, and collect its votes before another timer runs out.",
                "Raft 不会在一个任期内选出两个领导者，但也无法保证一定选得出。必须有一台日志足够新的服务器超时，并赶在别的定时器到期之前收齐选票。"
            ))
    }

    /// [`Case::harm`] has found no new loss.
    fn reassurance(&self) -> String {
        match Server::hazard(self.now.moment.cluster, self.lang) {
            Some(_) => String::new(),
            None => say!(self.lang, "Nothing is lost.", "没有丢失任何数据。"),
        }
    }

    /// Whether every member that the leader reaches follows it, and has what is committed.
    fn is_in_step(&self, leader: &Server) -> bool {
        let cluster = self.now.moment.cluster;
        let committed_before =
            self.made.before.monitor().of_cluster(leader.cluster()).map_or(0, |it| it.committed_index());
        // Under a workload, the followers are always a little behind.
        let wanted = if cluster.workload().is_some() { committed_before } else { leader.log().last_index() };
        let (reached, members) = (verdict::reachable(&self.now, leader), leader.configuration().members());
        let mut followers =
            self.running().filter(|node| reached.contains(node.id()) && members.contains(node.id()));
        leader.is_ready()
            && followers.all(|node| node.term() == leader.term() && node.commit_index() >= wanted)
    }

    /// A replaced leader has learned of this one.
    fn stepped_down(&self, leader: &Server) -> Option<Conclusion> {
        let lang = self.lang;
        let before = |node: &Server| {
            self.made.before.node(node.id()).filter(|it| it.is_leader() && it.cluster() == leader.cluster())
        };
        let (node, former) =
            self.running().find_map(|node| Some((node, before(node)?)).filter(|_| !node.is_leader()))?;
        let (name, id, last) = (self.name(node.id()), self.name(leader.id()), former.log().last_index());
        let note = match holds(node, last, former.log().last_term()) {
            true => self.reassurance(),
            false => {
                say!(lang, "Its uncommitted entry {last} is replaced.", "它未提交的条目 {last} 被替换了。")
            }
        };
        let outcome = say!(lang, "{name} steps down", "{name} 退位了");
        let conclusion = Conclusion::new(State::Done, say!(lang, "{name} steps down", "{name} 退位"), outcome)
            .because(say!(lang, "{id} leads a newer term", "{id} 领导着更新的任期"))
            .note(note)
            .about([node.id()])
            .explained(say!(
                lang,
                "A higher term proves that an election has happened since. A server that sees one becomes a follower, and where the two logs differ, the new leader's wins.",
                "更高的任期证明此后又进行过选举。服务器一见到它就成为跟随者；两份日志不一致的地方，以新领导者的为准。"
            ));
        Some(conclusion)
    }

    fn with_leader(&self, leader: &'a Server) -> Conclusion {
        let (lang, id) = (self.lang, self.name(leader.id()));
        if let Some((text, _)) = verdict::stalled_change(&self.now, leader) {
            return Conclusion::new(State::Stuck, word!(lang, "change waits", "变更等待中"), text)
                .about([leader.id()]);
        }
        let configuration = leader.configuration();
        if !self.is_in_step(leader) || configuration.is_joint() || leader.requested_configuration().is_some()
        {
            return Conclusion::undecided();
        }
        let former = latest_leader(self.made.before);
        let (count, voters, needed) = self.count(leader, verdict::reachable(&self.now, leader));
        let before = |node: NodeId| self.made.before.node(node);
        let is_out = |node: &&Server| node.is_out() && !before(node.id()).is_some_and(Server::is_out);
        let has_returned = |node: &&Server| {
            // A restart forgets the commit index, even if the same move has crashed the node.
            let was_behind = self.made.actions.contains(&Intervention::Restart { node: node.id() })
                || before(node.id())
                    .is_none_or(|it| it.is_out() || it.commit_index() < leader.commit_index());
            let is_back = self.made.revived().any(|it| it == node.id())
                || before(node.id()).is_some_and(Server::is_out);
            is_back
                && was_behind
                && !node.is_leader()
                && configuration.members().contains(node.id())
                && self.now.obstacle(leader.id(), node.id()).is_none()
        };
        let done = |label: String, outcome: String| {
            Conclusion::new(State::Done, label, outcome).note(self.reassurance())
        };
        if let Some(node) = self.now.moment.cluster.nodes().iter().flatten().find(is_out) {
            let name = self.name(node.id());
            return done(say!(lang, "{name} stays out", "{name} 被排除"), say!(lang, "{name} may not vote until it is readmitted", "{name} 在重新接纳之前不能投票"))
                .because(say!(lang, "it has lost data that others relied on", "它丢失了别人所依赖的数据"))
                .about([node.id()])
                .explained(say!(
                    lang,
                    "Its disk held its vote and the entries that it acknowledged. Without them it could vote twice, or help elect a leader that lacks a committed write. Its menu can readmit it.",
                    "它的磁盘上存着投过的票和确认过的条目。丢了这些，它就可能重复投票，或帮助缺少已提交写入的服务器当选。可以在它的菜单中重新接纳它。"
                ));
        }
        if former.is_some_and(|former| former.configuration() != configuration)
            && self.made.operation().is_some()
        {
            let voters = self.made.listed(configuration.voters.iter());
            let outcome = match configuration.learners.is_empty() {
                true => say!(lang, "The voters are now {voters}", "现在的投票成员是 {voters}"),
                false => say!(
                    lang,
                    "The members have changed (voters: {voters}; learners: {})",
                    "成员已变更（投票成员：{voters}；学习者：{}）",
                    self.made.listed(configuration.learners.iter())
                ),
            };
            return done(say!(lang, "new members", "成员已变更"), outcome)
                .because(say!(lang, "the new configuration is committed", "新配置已提交"))
                .about([leader.id()])
                .explained(say!(
                    lang,
                    "A configuration is an entry in the log. The voters change in steps whose majorities overlap, so two leaders can never be elected in one term.",
                    "配置也是日志中的条目。投票成员分步变更，每一步前后的多数派都有交集，所以同一任期不会选出两个领导者。"
                ));
        }
        if former.is_none_or(|former| former.id() != leader.id()) {
            let nodes = self.now.moment.cluster.nodes().iter().flatten();
            let deposed = Vec::from_iter(nodes.filter(|node| self.now.is_deposed(node)).map(Server::id));
            let (old, acts) =
                (self.made.listed(deposed.iter().copied()), if deposed.len() == 1 { "acts" } else { "act" });
            let note = (!deposed.is_empty()).then(|| {
                say!(
                    lang,
                    "{old} still {acts} as leader, but can commit nothing.",
                    "{old} 仍以领导者自居，但什么也提交不了。"
                )
            });
            return done(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "{id} now leads", "现在由 {id} 领导"))
                .because(say!(lang, "a majority elected it in term {}", "多数派在任期 {} 选出了它", leader.term()))
                .note(note.unwrap_or_else(|| self.reassurance()))
                .about([leader.id()])
                .explained(say!(
                    lang,
                    "A server votes only for a candidate whose log is at least as up to date as its own. Every majority includes a server with all committed entries, so the winner has them too.",
                    "服务器只投票给日志不比自己旧的候选人。任何多数派中都有一台存有全部已提交的条目，所以当选者一定也有。"
                ));
        }
        if let Some((_, Operation::TransferLeadership { to })) = self.made.operation()
            && let Some(obstacle) = self.now.obstacle(leader.id(), *to)
            && leader.id() != *to
        {
            let name = self.name(*to);
            return Conclusion::new(
                State::Refused,
                say!(lang, "no transfer", "移交失败"),
                say!(lang, "The transfer to {name} has failed", "向 {name} 的移交失败了"),
            )
            .because(say!(lang, "{name} ({obstacle}) cannot take over", "{name}（{obstacle}）无法接任"))
            .note(say!(lang, "{id} still leads.", "{id} 仍是领导者。"))
            .about([*to]);
        }
        if let Some(conclusion) = self.stepped_down(leader) {
            return conclusion;
        }
        if let Some(node) = self.running().find(has_returned) {
            let name = self.name(node.id());
            return done(say!(lang, "{name} catches up", "{name} 已追上"), say!(lang, "{name} has caught up", "{name} 已追上进度"))
                .because(say!(lang, "the leader, {id}, sent it what it had missed", "领导者 {id} 补发了它错过的内容"))
                .about([node.id()])
                .explained(say!(
                    lang,
                    "The leader finds the last entry on which both logs agree, and sends everything after it. Its messages also say how much is committed.",
                    "领导者找到两份日志一致的最后一个条目，再发送其后的全部条目。它的消息还会说明已提交到哪里。"
                ));
        }
        done(say!(lang, "{id} still leads", "{id} 仍领导"), say!(lang, "{id} still leads", "{id} 仍是领导者"))
            .because(say!(
                lang,
                "it reaches {count} of {voters} servers, and needs only {needed}",
                "它能联系到 {voters} 台服务器中的 {count} 台，而只需要 {needed} 台"
            ))
            .about([leader.id()])
            .explained(say!(
                lang,
                "A leader needs only a majority, itself included, to commit. Its heartbeats keep that majority from starting an election.",
                "领导者只需要包括自己在内的多数派就能提交。它的心跳使这个多数派不会发起选举。"
            ))
    }
}
