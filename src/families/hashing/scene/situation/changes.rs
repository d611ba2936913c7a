//! A join, a leave or a restart, and what keeps one from finishing.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, State, Words, running};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Intervention;

use super::reach::{common, latest, set, those};
use super::{Absent, Blamed, Reach, Situation};
use crate::protocol::Algorithm;
use crate::protocol::store::{Entry, LeaveObstacle, Reason, Server, Status};
use crate::scene::circle::has_ranges;

#[derive(PartialEq, Debug)]
pub enum Change {
    Stalled {
        node: NodeId,
        task: Task,
        wait: Wait,
    },
    /// It is leaving, like every other member.
    NoSuccessor(NodeId),
    /// The members have changed, but the keys have not all followed.
    Members(Event),
    /// It counts copies. With one replica, those are keys.
    Moved {
        event: Event,
        moved: usize,
        all: usize,
        are_keys: bool,
        rule: Rule,
    },
    /// The move has restarted a member, and its keys can be read.
    Back {
        node: NodeId,
        was_wiped: bool,
        has_keys: bool,
    },
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Task {
    Join,
    Leave,
    Refill,
    TakeOver,
}

#[derive(PartialEq, Debug)]
pub enum Wait {
    /// The server itself is down or paused.
    Stopped(Absent),
    /// It lost its disk, and reaches no server that knows the members.
    Membership,
    For(Absent),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Event {
    Joined(NodeId),
    Left(NodeId),
    Removed(NodeId),
    Several(NodeSet),
}

/// Which keys have moved.
#[derive(PartialEq, Debug)]
pub enum Rule {
    /// The divisor before and after.
    Modulo(u16, u16),
    /// Only those of the server that has joined or left the ring.
    Own,
    Other,
}

fn task(entry: Entry) -> Task {
    match entry.status {
        Status::Joining => Task::Join,
        Status::Leaving => Task::Leave,
        _ if entry.refilling => Task::Refill,
        _ => Task::TakeOver,
    }
}

fn reaches_informed(reach: &Reach<'_>, node: NodeId) -> bool {
    reach.by(node).iter().any(|id| reach.moment.cluster.node(id).is_some_and(Server::knows_the_ring))
}

/// `None` if a server has no change to finish, or may still finish it.
fn stall(reach: &Reach<'_>, id: NodeId) -> Option<Change> {
    let absent = |nodes| Absent::default().with(reach, id, nodes);
    let Some(node) = reach.moment.cluster.node(id).filter(|_| reach.running.contains(id)) else {
        let task = Some(task(reach.latest?.membership().get(id)))
            .filter(|it| matches!(it, Task::Join | Task::Leave))?;
        return Some(Change::Stalled { node: id, task, wait: Wait::Stopped(absent(NodeSet::of(id))) });
    };
    let stalled = |wait| Change::Stalled { node: id, task: task(node.entry()), wait };
    if !node.knows_the_ring() {
        return (!reaches_informed(reach, id)).then(|| stalled(Wait::Membership));
    }
    let members = set(node.ring().members());
    let awaited = match node.leave_obstacle() {
        Some(LeaveObstacle::NoSuccessor) => return Some(Change::NoSuccessor(id)),
        Some(LeaveObstacle::Handoff(nodes)) => set(&nodes),
        Some(LeaveObstacle::Unannounced)
            if common(members, reach.by(id)).len() < reach.moment.options().write_quorum =>
        {
            members
        }
        // A transfer can spare some sources, so it is stuck only once it has heard from all that it reaches.
        _ => Some(set(&node.transfer()?.awaited())).filter(|it| common(*it, reach.by(id)).is_empty())?,
    };
    let awaited = awaited.without(reach.by(id));
    // It is about to hear of a removal that a server in its reach knows of.
    let informant = reach.latest.filter(|it| reach.by(id).contains(it.id()));
    let is_released = |other| {
        informant.is_some_and(|it| it.membership().get(other).is_removed)
            && !node.membership().get(other).is_removed
    };
    (!awaited.is_empty() && !awaited.iter().any(is_released)).then(|| stalled(Wait::For(absent(awaited))))
}

/// One stalled change stands for all: that of the server with the latest operation, or else the first.
pub(super) fn stalled(reach: &Reach<'_>) -> Blamed<Change> {
    let all = NodeSet::all(reach.moment.cluster.setup().nodes);
    let nodes = those(all, &|id| stall(reach, id).is_some());
    let first = nodes.first()?;
    let operated = reach.moment.past_actions().rev().find_map(|action| match action {
        Intervention::Operation { node, .. } if nodes.contains(*node) => Some(*node),
        _ => None,
    });
    let change = stall(reach, operated.unwrap_or(first))?;
    // A change asks every member, and the servers may disagree on who those are. So any fault can be the next in its way.
    let faults = if matches!(change, Change::Stalled { .. }) { reach.faults.clone() } else { Vec::new() };
    Some((change, faults))
}

/// Whether a running server is about to get further by itself.
fn is_busy(now: &Situation<'_>, node: &Server) -> bool {
    let (reach, id) = (&now.reach, node.id());
    let is_changing = node.transfer().is_some() || node.entry().status == Status::Leaving;
    let hands_off = matches!(node.leave_obstacle(), Some(LeaveObstacle::Handoff(to)) if !common(set(&to), reach.by(id)).is_empty());
    // A server that was removed while it was down returns its keys once it reaches the members.
    let returns_keys = node.data().len() > 0
        && !reach.members().contains(id)
        && reach.members().without(reach.by(id)).is_empty();
    node.is_recovering()
        || hands_off
        || !node.knows_the_ring() && reaches_informed(reach, id)
        // One server may wait for another that is stalled.
        || now.stalled.is_none() && (is_changing || returns_keys && reach.latest.is_some())
}

pub(super) fn find_since(made: &Move<'_, Server>, now: &Situation<'_>, facts: &mut Facts<Server>) {
    let (reach, before) = (&now.reach, made.before);
    if running(reach.moment.cluster).any(|(_, node)| is_busy(now, node)) {
        return facts.leave_open();
    }
    if let Some((old, new)) = latest(before.cluster).zip(reach.latest) {
        find_moves(made, old, new, now, facts);
    }
    let restarted =
        made.revived().filter(|id| before.cluster.node(*id).is_none() && reach.running.contains(*id));
    let is_serving = |node: &&Server| {
        node.entry().owns()
            && node.transfer().is_none()
            && !node.data().any(|(place, _)| now.is_unavailable(place.position))
    };
    if let Some(node) = restarted.filter_map(|id| reach.moment.cluster.node(id)).find(is_serving) {
        let was_wiped = before.state(node.id()).is_some_and(|it| it.entry().refilling)
            || made.damaged().any(|id| id == node.id());
        facts.add(
            Kind::Outcome(State::Done),
            Change::Back { node: node.id(), was_wiped, has_keys: node.data().len() > 0 },
        );
    }
}

fn find_moves(
    made: &Move<'_, Server>,
    old: &Server,
    new: &Server,
    now: &Situation<'_>,
    facts: &mut Facts<Server>,
) {
    let (reach, options) = (&now.reach, now.reach.moment.options());
    let (before, after) = (set(old.ring().members()), reach.members());
    // A crash can take the only server that knew of a change, which does not undo the change.
    let is_news = |id| new.membership().get(id).replaces(&old.membership().get(id));
    let changed = those(before.without(after).union(after.without(before)), &is_news);
    let Some(node) = changed.first() else { return };
    let event = match changed.len() {
        2.. => Event::Several(changed),
        _ if after.contains(node) => Event::Joined(node),
        _ if new.membership().get(node).is_removed => Event::Removed(node),
        _ => Event::Left(node),
    };
    if now.stalled.is_some() {
        // The lead must be something that is stuck, so that its cause is told. A waiting request already is.
        let kind = if made.request.is_some() { Kind::Outcome(State::Done) } else { Kind::Noted };
        return facts.add(kind, Change::Members(event));
    }
    let (mut moved, mut all, mut are_own) = (0, 0, has_ranges(options.algorithm) && changed.len() == 1);
    reach.each_key(&mut |place, holders| {
        let (from, to) = (set(&old.ring().owners(place, options)), set(&new.ring().owners(place, options)));
        // A key has moved once its new servers have it, and its old ones have deleted it.
        for holder in common(holders.without(to), reach.running).iter() {
            let reached = reach.by(holder);
            if !common(to.without(holders), reached).is_empty()
                || from.contains(holder) && to.without(reached).is_empty()
            {
                facts.leave_open();
            }
        }
        are_own &= to.without(from).without(changed).is_empty() || from.without(to) == changed;
        (moved, all) = (moved + usize::from(to.without(from).len()), all + usize::from(to.len()));
    });
    let rule = match options.algorithm {
        Algorithm::Modulo if before.len() != after.len() => Rule::Modulo(before.len(), after.len()),
        _ if are_own => Rule::Own,
        _ => Rule::Other,
    };
    facts.add(
        Kind::Outcome(State::Done),
        Change::Moved { event, moved, all, are_keys: options.replicas == 1, rule },
    );
}

impl Event {
    fn nodes(self) -> NodeSet {
        match self {
            Event::Joined(node) | Event::Left(node) | Event::Removed(node) => NodeSet::of(node),
            Event::Several(nodes) => nodes,
        }
    }

    fn text(self, names: &dyn Names) -> String {
        let lang = names.lang();
        match self {
            Event::Joined(node) => say!(lang, "{} has joined", "{} 已加入", names.of(node)),
            Event::Left(node) => say!(lang, "{} has left", "{} 已离开", names.of(node)),
            Event::Removed(node) => say!(lang, "{} is removed", "{} 已被移除", names.of(node)),
            Event::Several(_) => say!(lang, "The members have changed", "成员已变更"),
        }
    }
}

fn cannot_finish(node: NodeId, task: Task, names: &dyn Names) -> Words {
    let (lang, id) = (names.lang(), names.of(node));
    let sentence = match task {
        Task::Join => say!(lang, "{id} cannot finish joining", "{id} 无法完成加入"),
        Task::Leave => say!(lang, "{id} cannot finish leaving", "{id} 无法完成离开"),
        Task::Refill => say!(lang, "{id} cannot refill its disk", "{id} 无法补齐磁盘上的数据"),
        Task::TakeOver => say!(lang, "{id} cannot take over its new keys", "{id} 无法接管新分到的键"),
    };
    Words::new(word!(lang, "blocked", "受阻"), sentence).about(NodeSet::of(node).iter()).explained(say!(
        lang,
        "A server answers for its new keys only once it has them on disk. Until then the old servers keep them, so a change that is blocked loses nothing.",
        "服务器只有把新分到的键存到磁盘之后，才为它们提供服务。在此之前原来的服务器会保留这些键，所以变更受阻不会丢失数据。"
    ))
}

fn divisor(before: u16, after: u16, lang: Lang) -> String {
    say!(lang, "the divisor went from {before} to {after}", "除数从 {before} 变成了 {after}")
}

impl Fact<Server> for Change {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match *self {
            Change::Stalled { node, task, ref wait } => {
                let (words, id) = (cannot_finish(node, task, names), names.of(node));
                let (Wait::Stopped(absent) | Wait::For(absent)) = wait else {
                    return words.detail(say!(
                        lang,
                        "it reaches no server that knows the members",
                        "它连不上任何知道成员名单的服务器"
                    ));
                };
                let (words, (listed, state)) =
                    (words.about(absent.nodes.union(NodeSet::of(node)).iter()), absent.described(names));
                if matches!(wait, Wait::Stopped(_)) {
                    let headline = say!(
                        lang,
                        "{id} {state} during a membership change.",
                        "成员变更尚未完成，{id} {state}。"
                    );
                    return words
                        .detail(say!(lang, "it {state}", "它{state}"))
                        .headline(headline, Tone::Plain);
                }
                let words = words.detail(say!(
                    lang,
                    "it waits for {listed}, which {state}",
                    "它要等待的 {listed} {state}"
                ));
                if task != Task::Leave || absent.nodes.len() > 1 {
                    return words;
                }
                let headline = say!(
                    lang,
                    "{id} cannot leave until {listed} is back or removed.",
                    "{listed} 恢复或被移除后，{id} 才能离开。"
                );
                words.headline(headline, Tone::Plain)
            }
            Change::NoSuccessor(node) => cannot_finish(node, Task::Leave, names).detail(say!(
                lang,
                "no member stays to take its keys",
                "没有成员留下来接管它的键"
            )),
            Change::Members(event) => Words::new(word!(lang, "changed", "已变更"), event.text(names)),
            Change::Moved { event, moved, all, are_keys, ref rule } => {
                let what =
                    if are_keys { word!(lang, "keys", "键") } else { word!(lang, "copies", "副本") };
                let text = event.text(names);
                let sentence = say!(
                    lang,
                    "{text}, and {moved} of {all} {what} changed servers",
                    "{text}，{all} 个{what}中有 {moved} 个换了服务器"
                );
                let words = Words::new(say!(lang, "{moved} moved", "迁移 {moved} 个"), sentence)
                    .about(event.nodes().iter());
                match *rule {
                    Rule::Modulo(before, after) => words.detail(divisor(before, after, lang)).explained(say!(
                        lang,
                        "A key stays only if its new remainder picks the same server as the old one did. With n + 1 servers, that holds for about one key in n + 1.",
                        "只有新余数选中的服务器与原来相同，键才留在原处。有 n + 1 台服务器时，大约每 n + 1 个键中只有一个如此。"
                    )),
                    Rule::Own => words
                        .detail(match event {
                            // Its ranges on the ring show only the keys for which it is the first replica.
                            _ if !are_keys => say!(lang, "only its own copies move", "只有属于它的副本需要迁移"),
                            Event::Joined(_) => say!(lang, "only keys in its new ranges move", "只有落在它新区间里的键需要迁移"),
                            _ => say!(lang, "only keys in its old ranges move", "只有落在它原区间里的键需要迁移"),
                        })
                        .explained(say!(
                            lang,
                            "A key belongs to the next server clockwise, and no other server's position changes. So a key moves only if its walk meets the server that joins or leaves.",
                            "键属于顺时针方向的第一台服务器，而其他服务器的位置都没有变。所以只有查找途中遇到这台服务器的键才会迁移。"
                        )),
                    Rule::Other => words.explained(say!(
                        lang,
                        "Every server computes the placement from the list of members. When that list changes, each key goes to the servers that the new placement picks.",
                        "每台服务器都根据成员名单计算键的位置。名单一变，每个键就迁往新的计算结果所选中的服务器。"
                    )),
                }
            }
            Change::Back { node, was_wiped, has_keys } => {
                let id = names.of(node);
                let sentence = match (was_wiped, has_keys) {
                    (false, _) => say!(lang, "{id} serves its keys again", "{id} 重新为它的键提供服务"),
                    (true, false) => {
                        say!(lang, "{id} is back with an empty disk", "{id} 已恢复，但磁盘是空的")
                    }
                    (true, true) => say!(lang, "{id} has refilled its disk", "{id} 已补齐磁盘上的数据"),
                };
                Words::new(word!(lang, "back", "已恢复"), sentence).about(NodeSet::of(node).iter()).explained(match was_wiped {
                    false => say!(
                        lang,
                        "A crashed server keeps its place, so no key moves. It reads its keys from its disk when it restarts.",
                        "崩溃的服务器仍保留原来的位置，所以没有键需要迁移。它重启时从磁盘读回自己的键。"
                    ),
                    true => say!(
                        lang,
                        "A server that lost its disk keeps its place. It fetches its keys from the other servers, and answers no reads until it has them.",
                        "丢失磁盘的服务器仍保留原来的位置。它从其他服务器拉取自己的键，拉取完成之前不响应读请求。"
                    ),
                })
            }
        }
    }

    fn cause(&self, by: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let lang = names.lang();
        Some(Cause::new(match (self, reason) {
            (&Change::Moved { event, rule: Rule::Modulo(before, after), .. }, _) => {
                let changed = match *reason {
                    Reason::Joined { .. } | Reason::Left { .. } => by,
                    Reason::Removes { node } => node,
                    _ => return None,
                };
                event.nodes().contains(changed).then(|| divisor(before, after, lang))?
            }
            (Change::Back { node, .. }, _) if *node != by => return None,
            (Change::Back { was_wiped: false, .. }, Reason::Started { .. }) => {
                say!(lang, "its disk survived the crash", "它的磁盘在崩溃后完好无损")
            }
            (Change::Back { has_keys: false, .. }, Reason::Refilled { keys: 0 }) => {
                say!(lang, "no other server had keys for it", "其他服务器上没有属于它的键")
            }
            (Change::Back { has_keys: true, .. }, Reason::Refilled { keys: 1.. }) => {
                say!(lang, "other servers had copies of its keys", "其他服务器上有这些键的副本")
            }
            _ => return None,
        }))
    }
}
