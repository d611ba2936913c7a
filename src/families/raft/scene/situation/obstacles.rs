//! What keeps the cluster from electing a leader, committing, or changing its voters.

use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Move, Words, are_linked};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Situation, able_leader, available, states, tally};
use crate::Server;
use crate::protocol::{Reason, Role, Tally};
use crate::scene::picture::situation::{can_win, reachable, was_removed};

/// After this many election timeouts without a leader, the elections are failing.
const TIMEOUTS_WAITED: u64 = 5;

#[derive(PartialEq, Debug)]
pub enum Obstacle {
    /// No server reaches a majority. The tally is of the servers that the leader reaches, or else of those that run.
    NoMajority {
        leader: Option<NodeId>,
        is_deposed: bool,
        tally: Tally,
        counted: Counted,
        is_permanent: bool,
    },
    /// A change of voters begins only once every newcomer and a majority of the new voters respond (thesis §4.2.1).
    ChangeWaits {
        leader: NodeId,
        newcomer: Option<Fault>,
        tally: Tally,
    },
    /// A majority can communicate, but several timeouts have passed without a leader. `loser` alone campaigns, and cannot win.
    ElectionsFail {
        loser: Option<NodeId>,
    },
    ClientCutOff {
        client: ClientId,
        leader: NodeId,
    },
}

/// Which servers a tally is about.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Counted {
    Voters,
    /// Some voters run, but have lost their disks.
    Intact,
    OldVoters,
    NewVoters,
}

fn can_elect(now: &Situation<'_>) -> bool {
    available(now).any(|node| {
        let configuration = node.configuration();
        configuration.is_voter(node.id())
            && configuration.is_quorum(reachable(now, node))
            && !was_removed(now, node)
    })
}

pub(super) fn find(now: &Situation<'_>, facts: &mut Facts<Server>) {
    let found = match able_leader(now) {
        Some(leader) => waiting_change(now, leader),
        None => (!can_elect(now)).then(|| no_majority(now)).flatten(),
    };
    if let Some((obstacle, faults)) = found {
        facts.blame(Kind::Blocked, obstacle, faults);
    }
}

fn waiting_change(now: &Situation<'_>, leader: &Server) -> Option<(Obstacle, Vec<Fault>)> {
    let voters = leader.configuration().voters;
    let target = leader.requested_configuration().filter(|target| target.voters != voters)?;
    let (reached, id) = (reachable(now, leader), leader.id());
    let newcomer = Fault::among(now.moment, id, target.voters.without(voters)).first().copied();
    let awaited = if target.is_quorum(reached) { target.voters.without(voters) } else { target.voters };
    let faults = Fault::among(now.moment, id, awaited);
    (!faults.is_empty())
        .then_some((Obstacle::ChangeWaits { leader: id, newcomer, tally: target.tally(reached) }, faults))
}

fn no_majority(now: &Situation<'_>) -> Option<(Obstacle, Vec<Fault>)> {
    let moment = now.moment;
    let leader =
        available(now).filter(|node| node.is_leader()).max_by_key(|node| (node.cluster(), node.term()));
    let newest = |node: &&Server| {
        (!node.is_blank(), node.cluster(), node.configuration_index(), node.log().last_index())
    };
    let member = leader.or_else(|| states(moment).max_by_key(newest))?;
    let configuration = member.configuration();
    let counting: NodeSet = match leader {
        Some(leader) => reachable(now, leader),
        None => available(now).filter(|node| node.cluster() == member.cluster()).map(Server::id).collect(),
    };
    let counted = match configuration.old_tally(counting) {
        Some(old) if old.is_majority() => Counted::NewVoters,
        Some(_) => Counted::OldVoters,
        None if moment.cluster.nodes().iter().flatten().any(Server::is_out) => Counted::Intact,
        None => Counted::Voters,
    };
    let intact = states(moment).filter(|node| !node.is_out()).map(Server::id).collect();
    let obstacle = Obstacle::NoMajority {
        leader: leader.map(Server::id),
        is_deposed: leader.is_some_and(|leader| now.is_deposed(leader)),
        tally: tally(member, counting),
        counted,
        is_permanent: !configuration.is_quorum(intact),
    };
    let voters = configuration.voters.union(configuration.old_voters);
    // Without a leader, any voter could stand.
    let askers = leader.map_or(voters, |leader| NodeSet::of(leader.id()));
    let faults = Vec::from_iter(askers.iter().flat_map(|asker| Fault::among(moment, asker, voters)));
    // At first, the servers have yet to start.
    (!faults.is_empty() || moment.cluster.now_us() > 0).then_some((obstacle, faults))
}

/// The obstacles that only the reader's request, or the time since their move, can show.
pub(super) fn find_since(made: &Move<'_, Server>, now: &Situation<'_>, facts: &mut Facts<Server>) {
    let (before, cluster) = (made.before.cluster, now.moment.cluster);
    let waiting = made.request.as_ref().filter(|request| request.is_waiting);
    match (able_leader(now).map(Server::id), waiting) {
        (Some(leader), Some(request)) if !are_linked(cluster, request.client, leader) => {
            facts.blame(
                Kind::Blocked,
                Obstacle::ClientCutOff { client: request.client, leader },
                [Fault::CutOff(leader)],
            );
        }
        (Some(_), Some(_)) => facts.leave_open(),
        (None, _) if can_elect(now) => {
            // A new leader begins with an entry of its term.
            let last_term = cluster.nodes().iter().flatten().map(|node| node.log().last_term()).max();
            let has_led = last_term > before.nodes().iter().flatten().map(Server::term).max();
            let patience_us = TIMEOUTS_WAITED * now.moment.options().election_timeout_us_max;
            if has_led
                || available(now).any(Server::is_leader)
                || cluster.now_us() < before.now_us() + patience_us
            {
                return facts.leave_open();
            }
            let mut campaigning = available(now).filter(|node| node.role() != Role::Follower);
            let loser = campaigning.next().filter(|it| campaigning.next().is_none() && !can_win(now, it));
            facts.add(Kind::Blocked, Obstacle::ElectionsFail { loser: loser.map(Server::id) });
        }
        _ => {}
    }
}

impl Fact<Server> for Obstacle {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let no_leader = || {
            Words::new(
                word!(lang, "no leader", "没有领导者"),
                say!(lang, "The cluster has no leader", "集群没有领导者"),
            )
        };
        match *self {
            Obstacle::NoMajority { leader, is_deposed, tally, counted, is_permanent } => {
                let words = match leader.map(|id| names.of(id)) {
                    Some(id) => {
                        let headline = match is_deposed {
                            true => say!(lang, "{id} was replaced, but still acts as leader.", "{id} 已被取代，却仍自认为是领导者。"),
                            false => say!(lang, "{id} leads, but cannot reach a majority.", "领导者 {id} 联系不上多数派。"),
                        };
                        Words::new(word!(lang, "no majority", "没有多数派"), say!(lang, "Nothing can commit", "任何写入都无法提交"))
                            .headline(headline, Tone::Bad)
                    }
                    None => no_leader().headline(say!(lang, "No leader can be elected without a majority.", "没有多数派，就选不出领导者。"), Tone::Bad),
                };
                let detail = match leader.filter(|_| is_deposed).map(|id| names.of(id)) {
                    Some(id) => say!(
                        lang,
                        "{id} was replaced, and no server reaches the {} that an election needs",
                        "{id} 已被取代，而没有哪台服务器能联系到选举所需的 {} 台",
                        tally.needed()
                    ),
                    None => shortfall(leader, tally, counted, names),
                };
                words.detail(detail).about(leader).explained(match is_permanent {
                    true => say!(
                        lang,
                        "A server that lost its disk counts toward no majority until a majority readmits it, and too few are left for that. Only a forced recovery on a survivor helps, and that may lose writes.",
                        "丢失磁盘的服务器要由多数派重新接纳后才能计入多数派，而剩下的服务器已经不够了。只能在幸存的服务器上强制恢复，这可能丢失写入。"
                    ),
                    false => say!(
                        lang,
                        "Electing a leader and committing a write both take a majority. If a minority were enough, two sides of a partition could accept different writes. So Raft waits.",
                        "选出领导者和提交写入都需要多数派。如果少数派就够，分区的两侧就可能各自接受不同的写入。所以 Raft 宁可等待。"
                    ),
                })
            }
            Obstacle::ChangeWaits { leader, newcomer, tally: Tally { count, voters, .. } } => {
                let id = names.of(leader);
                let clause = match newcomer.map(|fault| Fault::described(&[fault], names)) {
                    Some((node, state)) => say!(lang, "{node} must catch up first, and {state}", "{node} 必须先追上日志，而它{state}"),
                    None => say!(lang, "{id} reaches only {count} of the {voters} new voters", "新配置的 {voters} 个投票成员中，{id} 只能联系到 {count} 个"),
                };
                Words::new(word!(lang, "change waits", "变更等待中"), say!(lang, "The change of voters waits", "成员变更等待中"))
                    .headline(say!(lang, "The change of voters waits: {clause}.", "成员变更等待中：{clause}。"), Tone::Contender)
                    .detail(clause)
                    .about([leader])
            }
            Obstacle::ElectionsFail { loser } => no_leader()
                .detail(say!(lang, "every election ends without a majority", "每次选举都没有人得到多数票"))
                .about(loser)
                .explained(say!(
                    lang,
                    "Raft never elects two leaders in a term, but it cannot promise to elect one. A server with an up-to-date log must time out, and collect its votes before another timer runs out.",
                    "Raft 不会在一个任期内选出两个领导者，但也无法保证一定选得出。必须有一台日志足够新的服务器超时，并赶在别的定时器到期之前收齐选票。"
                )),
            Obstacle::ClientCutOff { client, leader } => {
                Words::new(word!(lang, "cut off", "连不上"), say!(lang, "Your client is cut off", "你的客户端连不上"))
                    .detail(say!(lang, "your client cannot reach the leader, {}", "你的客户端连不上领导者 {}", names.of(leader)))
                    .about([Address::Client(client), leader.into()])
            }
        }
    }

    fn cause(&self, _: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let (Reason::RefusedOlderLastTerm { candidate, .. } | Reason::RefusedShorterLog { candidate, .. }) =
            *reason
        else {
            return None;
        };
        let id = names.of(candidate);
        (*self == Obstacle::ElectionsFail { loser: Some(candidate) }).then(|| {
            Cause::new(say!(
                names.lang(),
                "only {id} campaigns, and its log is too old to win",
                "只有 {id} 在竞选，而它的日志太旧，无法当选"
            ))
        })
    }
}

fn shortfall(leader: Option<NodeId>, tally: Tally, counted: Counted, names: &dyn Names) -> String {
    let (lang, count, voters, needed) = (names.lang(), tally.count, tally.voters, tally.needed());
    let (are, run, s) = if count == 1 { ("is", "runs", "") } else { ("are", "run", plural(count)) };
    let servers = match counted {
        Counted::Voters | Counted::Intact => word!(lang, "servers", "服务器"),
        Counted::OldVoters => word!(lang, "old voters", "旧投票成员"),
        Counted::NewVoters => word!(lang, "new voters", "新投票成员"),
    };
    match (leader.map(|id| names.of(id)), counted) {
        (Some(id), Counted::Intact) => say!(
            lang,
            "{id} reaches only {count} server{s} with intact data, and needs {needed}",
            "{id} 只能联系到 {count} 台数据完好的服务器，而它需要 {needed} 台"
        ),
        (Some(id), _) => say!(
            lang,
            "{id} reaches only {count} of {voters} {servers}, and needs {needed}",
            "{id} 只能联系到 {voters} 台{servers}中的 {count} 台，而它需要 {needed} 台"
        ),
        _ if tally.is_majority() => say!(
            lang,
            "no server reaches {needed} of the {voters}, which an election needs",
            "选举需要 {voters} 台中的 {needed} 台，而没有哪台服务器能联系到这么多"
        ),
        _ if count == 0 => say!(lang, "no voter is running with intact data", "没有数据完好的投票成员在运行"),
        (None, Counted::Intact) => say!(
            lang,
            "only {count} of {voters} servers {run} with intact data, and an election needs {needed}",
            "{voters} 台服务器中只有 {count} 台带着数据在运行，而选举需要 {needed} 台"
        ),
        (None, _) => say!(
            lang,
            "only {count} of {voters} {servers} {are} running, and an election needs {needed}",
            "{voters} 台{servers}中只有 {count} 台在运行，而选举需要 {needed} 台"
        ),
    }
}
