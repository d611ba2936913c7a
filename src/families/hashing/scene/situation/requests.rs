//! What became of the reader's read or write.

use std::sync::Arc;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::key_value::{self, Unanswered};
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, Request, State, Words, listed};
use lamplight_scene::{Lang, say, word};

use super::availability::{no_server, too_few, why_stale, why_unavailable};
use super::reach::{set, those};
use super::{Absent, Reach, Situation, quoted};
use crate::protocol::store::{Answer, Command, Dot, Place, Reason, Server, Siblings};
use crate::scene::circle::has_ranges;

#[derive(PartialEq, Debug)]
pub enum Response {
    Read {
        values: Vec<Arc<str>>,
        copies: Copies,
    },
    Written {
        is_delete: bool,
        copies: Copies,
    },
    TooManySiblings,
    /// The read has missed a write that was acknowledged before it began, and that a server still has.
    Stale {
        key: Arc<str>,
    },
    /// These servers have that write, but did not have it on disk when the read began.
    ArrivedAt(NodeSet),
    /// The servers that have that write have had it all along.
    OnlyOn {
        nodes: NodeSet,
        are_down: bool,
    },
    /// The read finds nothing that is current, and an acknowledged write is on no disk.
    Forgotten {
        key: Arc<str>,
        values: Vec<Arc<str>>,
    },
    Hinted {
        fallback: NodeId,
        replica: NodeId,
    },
    /// These replicas lack the write, and no server has a hint for them.
    MissedBy(Absent),
    /// The client's current request lacks a quorum. `absent` has no nodes if the client reaches no server.
    Lacks {
        key: Arc<str>,
        need: Need,
        quorum: (u16, u16),
        absent: Absent,
    },
}

/// Where a key belongs.
#[derive(PartialEq, Debug)]
pub struct Copies {
    pub key: Arc<str>,
    /// The preference list. It is empty with a broken rule, under which a response proves no quorum, and if it has
    /// changed since the move, because the former replicas may have answered.
    pub replicas: Vec<NodeId>,
    /// Whether one of them has a value, or after a write, that write.
    pub is_held: bool,
    pub has_ranges: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Need {
    Read,
    Write,
    /// An update or a delete reads first.
    ReadFirst,
    Joiner,
    /// The reader's command is queued behind one for another key.
    Earlier,
}

pub(super) fn find(made: &Move<'_, Server>, now: &Situation<'_>, facts: &mut Facts<Server>) {
    let Some(request) = &made.request else { return };
    let place = &Place::of(request.command.key());
    match request.response {
        Some(Answer::Versions { siblings }) => read(made, now, place, siblings, facts),
        Some(Answer::Written { dot, .. }) => written(made, request.command, &now.reach, place, dot, facts),
        Some(Answer::TooManySiblings) => facts.add(Kind::Outcome(State::Refused), Response::TooManySiblings),
        _ if request.is_waiting => {
            waiting(request, &Reach::of(now.reach.moment, Some(request.client)), facts)
        }
        _ => {}
    }
}

/// The servers whose versions of a key pass a test. For a crashed server, those are on its disk.
fn having(reach: &Reach<'_>, place: &Place, test: &dyn Fn(&Siblings) -> bool) -> NodeSet {
    let has = |id| {
        reach.moment.state(id).and_then(|node| node.held(place)).is_some_and(|held| test(&held.siblings))
    };
    those(NodeSet::all(reach.moment.cluster.setup().nodes), &has)
}

fn copies(made: &Move<'_, Server>, reach: &Reach<'_>, place: &Place, holders: NodeSet) -> Copies {
    let options = reach.moment.options();
    let [former, replicas] = [Reach::of(made.before, None).latest, reach.latest]
        .map(|informed| informed.map(|node| node.ring().owners(place, options)));
    let is_proof = options.break_rules == Default::default() && (former.is_none() || former == replicas);
    let replicas = replicas.filter(|_| is_proof).unwrap_or_default();
    let is_held = replicas.iter().any(|id| holders.contains(*id));
    Copies { key: place.key.clone(), replicas, is_held, has_ranges: has_ranges(options.algorithm) }
}

fn read(
    made: &Move<'_, Server>,
    now: &Situation<'_>,
    place: &Place,
    siblings: &Siblings,
    facts: &mut Facts<Server>,
) {
    let (reach, before, key) = (&now.reach, made.before.cluster, place.key.clone());
    let values = Vec::from_iter(siblings.iter().filter(|it| !it.is_deleted).map(|it| it.value.clone()));
    // A read that was already in flight need not see what was acknowledged after it began.
    let client = made.request.as_ref().and_then(|request| before.clients().get(request.client.index()));
    let sent = client
        .filter(|it| it.waiting.is_empty() && !made.sends_command())
        .and_then(|it| it.outstanding.as_ref());
    let began = sent
        .zip(made.before.recording)
        .map(|(sent, run)| run.at(run.steps_at(sent.since_us).min(before.steps())));
    let (then, mut has_missed) = (began.as_ref().unwrap_or(before).monitor(), false);
    for missed in then.missed_writes(place, siblings) {
        has_missed = true;
        let nodes = having(reach, place, &|held| held.include(&missed.dot));
        let whereabouts = match nodes.without(missed.holders) {
            _ if nodes.is_empty() => continue,
            NodeSet::EMPTY => Response::OnlyOn {
                nodes,
                are_down: nodes.iter().all(|id| reach.moment.cluster.node(id).is_none()),
            },
            latecomers => Response::ArrivedAt(latecomers),
        };
        facts.add(Kind::Lost, Response::Stale { key });
        return facts.add(Kind::Outcome(State::Done), whereabouts);
    }
    let is_current = |dot| then.copies(place, dot) + reach.moment.cluster.monitor().copies(place, dot) > 0;
    match now
        .loss
        .filter(|loss| has_missed && !loss.disks.is_empty() && !siblings.iter().any(|it| is_current(&it.dot)))
    {
        Some(loss) => {
            facts.blame(Kind::Outcome(State::Refused), Response::Forgotten { key, values }, loss.faults())
        }
        None => {
            let copies = copies(
                made,
                reach,
                place,
                having(reach, place, &|held| held.iter().any(|it| !it.is_deleted)),
            );
            facts.add(Kind::Outcome(State::Done), Response::Read { values, copies });
        }
    }
}

fn written(
    made: &Move<'_, Server>,
    command: &Command,
    reach: &Reach<'_>,
    place: &Place,
    dot: &Dot,
    facts: &mut Facts<Server>,
) {
    let holders = having(reach, place, &|held| held.include(dot));
    let copies = copies(made, reach, place, holders);
    let mut missed = set(&copies.replicas).without(holders).without(reach.by(dot.writer.node));
    let mut add = |fact| facts.add(Kind::Outcome(State::Done), fact);
    add(Response::Written { is_delete: matches!(command, Command::Delete { .. }), copies });
    for fallback in holders.iter() {
        for &replica in
            reach.moment.state(fallback).and_then(|it| it.held(place)).iter().flat_map(|it| it.hints.iter())
        {
            if missed.contains(replica) {
                missed.remove(replica);
                add(Response::Hinted { fallback, replica });
            }
        }
    }
    if !missed.is_empty() {
        add(Response::MissedBy(Absent::default().with(reach, dot.writer.node, missed)));
    }
}

fn waiting(request: &Request<'_, Server>, reach: &Reach<'_>, facts: &mut Facts<Server>) {
    let (options, client) =
        (reach.moment.options(), reach.moment.cluster.clients().get(request.client.index()));
    let Some((client, sent)) = client.and_then(|it| Some((it, it.outstanding.as_ref()?))) else {
        return facts.leave_open();
    };
    let (mut first, mut faults) = (None, Vec::new());
    // Whatever blocks a later phase or a queued command keeps the client waiting too.
    for (at, command) in [&sent.command].into_iter().chain(&client.waiting).enumerate() {
        let needs: &[Need] = match command {
            Command::Get { .. } => &[Need::Read],
            Command::Put { .. } => &[Need::Write],
            Command::Update { .. } | Command::Delete { .. } => &[Need::ReadFirst, Need::Write],
        };
        for &need in needs {
            let Err(lack) = reach.quorum(&Place::of(command.key()), need != Need::Write) else { continue };
            let absent =
                lack.as_ref().map(|it| Absent::default().with(reach, it.gate, it.nodes)).unwrap_or_default();
            faults.extend(absent.blames(reach));
            let quorum = (
                if need == Need::Write { options.write_quorum } else { options.read_quorum },
                options.replicas,
            );
            let need = match lack {
                _ if command.key() != request.command.key() => Need::Earlier,
                Some(lack) if lack.is_for_joiner => Need::Joiner,
                _ => need,
            };
            if at == 0 && first.is_none() {
                first = Some(Response::Lacks { key: command.key().clone(), need, quorum, absent });
            }
        }
    }
    let Some(obstacle) = first else { return facts.leave_open() };
    facts.add(Kind::Outcome(State::Stuck), Unanswered { is_read: request.command.is_read() });
    facts.blame(Kind::Blocked, obstacle, faults);
}

fn returned(values: &[Arc<str>], lang: Lang) -> Words {
    if values.len() < 2 {
        return key_value::read(values.first().map(|value| &**value), lang);
    }
    let label = say!(lang, "{} values", "{} 个值", values.len());
    Words::new(label.clone(), say!(lang, "Your read returns {label}", "你读到了 {label}"))
}

fn why_siblings(lang: Lang) -> String {
    say!(
        lang,
        "A write replaces only the versions that it has read. The store keeps all others, because dropping one would lose an acknowledged write. The command “update” reads them first, and so replaces them.",
        "写入只取代它读到过的版本。其余版本全部保留，因为丢掉任何一个都会丢失已确认的写入。update 命令先读后写，所以能取代它们。"
    )
}

impl Copies {
    fn explain(&self, words: Words, lang: Lang) -> Words {
        let rule = match self.has_ranges {
            true => word!(
                lang,
                "A key belongs to the servers that come first on the ring, clockwise from its hash.",
                "从键的哈希值出发，沿环顺时针最先遇到的服务器负责这个键。"
            ),
            false => word!(
                lang,
                "A key's hash alone decides which servers it belongs to.",
                "键属于哪些服务器，只由它的哈希值决定。"
            ),
        };
        words.about(set(&self.replicas).iter()).explained(say!(
            lang,
            "{rule} Every server can work that out, so the one that your client asks passes the request on.",
            "{rule}每台服务器都能算出这一点，所以接到请求的服务器会把它转过去。"
        ))
    }
}

impl Fact<Server> for Response {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match self {
            Response::Read { values, .. } if values.len() > 1 => returned(values, lang).explained(why_siblings(lang)),
            Response::Read { values, copies } => copies.explain(returned(values, lang), lang),
            Response::Written { is_delete, copies } => {
                let request = if *is_delete { word!(lang, "delete", "删除") } else { word!(lang, "write", "写入") };
                let sentence = say!(lang, "Your {request} is stored", "你的{request}已保存");
                let label = if *is_delete { word!(lang, "deleted", "已删除") } else { word!(lang, "written", "已写入") };
                copies.explain(Words::new(label, sentence), lang)
            }
            Response::TooManySiblings => Words::new(word!(lang, "refused", "被拒绝"), say!(lang, "Your write is refused", "你的写入被拒绝了"))
                .explained(why_siblings(lang)),
            Response::Stale { key } => {
                let sentence = say!(lang, "Your read of {} is stale", "你读到的{}是过期的结果", quoted(key, lang));
                Words::new(word!(lang, "stale read", "陈旧读"), sentence).explained(why_stale(lang))
            }
            Response::ArrivedAt(nodes) => {
                Words::note(say!(lang, "That write has reached {} since", "这次写入随后才到达 {}", listed(nodes.iter(), names)))
            }
            Response::OnlyOn { nodes, are_down } => {
                let (listed, are) = (listed(nodes.iter(), names), if nodes.len() == 1 { "is" } else { "are" });
                Words::note(match are_down {
                    true => say!(lang, "That write is only on {listed}, which {are} down", "这次写入只存放在已宕机的 {listed} 上"),
                    false => say!(lang, "That write is only on {listed}", "这次写入只存放在 {listed} 上"),
                })
            }
            Response::Forgotten { key, values } => returned(values, lang)
                .detail(say!(lang, "a write of {} was lost with a disk", "对{}的一次写入已随磁盘丢失", quoted(key, lang)))
                .explained(say!(
                    lang,
                    "A server that lost its disk keeps its place, and fetches its keys from the other servers. It cannot get back what only it had.",
                    "丢失磁盘的服务器仍保留原来的位置，并从其他服务器拉取自己的键。只有它自己才有的数据是找不回来的。"
                )),
            Response::Hinted { fallback, replica } => {
                Words::note(say!(lang, "{} keeps a copy for {}", "{} 替 {} 暂存一个副本", names.of(*fallback), names.of(*replica)))
            }
            Response::MissedBy(absent) => {
                let (listed, state) = absent.described(names);
                Words::note(say!(lang, "{listed} {state}, and missed it", "{listed} {state}，没有收到这次写入"))
            }
            Response::Lacks { key, need, quorum, absent } => {
                let (key, (needed, all), (listed, state)) = (quoted(key, lang), *quorum, absent.described(names));
                let detail = match need {
                    _ if absent.nodes.is_empty() => no_server(lang),
                    Need::Earlier => say!(lang, "your client still waits for {key}, and {listed} {state}", "你的客户端还在等{key}，而 {listed} {state}"),
                    Need::Joiner => say!(lang, "{key} is moving to {listed}, which {state}", "{key}正在迁往 {listed}，而它{state}"),
                    _ if all == 1 => say!(lang, "{key} belongs to {listed}, which {state}", "{key}所属的 {listed} {state}"),
                    Need::ReadFirst => say!(
                        lang,
                        "it must first read {needed} of {all} replicas, and {listed} {state}",
                        "它要先读取 {all} 个副本中的 {needed} 个，而 {listed} {state}"
                    ),
                    Need::Read => too_few(word!(lang, "read", "读取"), *quorum, absent, names),
                    Need::Write => too_few(word!(lang, "write", "写入"), *quorum, absent, names),
                };
                let explanation = match need {
                    Need::Earlier => say!(
                        lang,
                        "Your client sends one request at a time, and retries it until it succeeds. So one unavailable key holds up every later request.",
                        "你的客户端一次只发一个请求，并且一直重试到成功为止。所以一个不可用的键会挡住之后的所有请求。"
                    ),
                    _ => why_unavailable(all, lang),
                };
                let sentence = say!(lang, "Your client still waits for {key}", "你的客户端还在等{key}");
                Words::new(word!(lang, "unavailable", "不可用"), sentence).detail(detail).about(absent.nodes.iter()).explained(explanation)
            }
        }
    }

    fn cause(&self, _: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let lang = names.lang();
        let only = |clause| Some(Cause::new(clause));
        let (copies, needed, has_value) = match (self, *reason) {
            (Response::TooManySiblings, Reason::TooManySiblings { .. }) => {
                return only(say!(lang, "the key has too many concurrent versions", "这个键的并发版本太多"));
            }
            (Response::Stale { .. }, Reason::ReadAnswered { .. }) => {
                return only(say!(
                    lang,
                    "the servers that answered lack an acknowledged write",
                    "作出响应的服务器缺少一次已确认的写入"
                ));
            }
            (Response::Read { values, .. }, Reason::ReadAnswered { versions: 2.., .. })
                if !values.is_empty() =>
            {
                return only(match values.len() {
                    1 => say!(
                        lang,
                        "the delete of that key had not seen this value",
                        "删除这个键时没有读到这个值"
                    ),
                    _ => say!(
                        lang,
                        "each was written without reading the others",
                        "写入每个值时都没有读到其他值"
                    ),
                });
            }
            (Response::Read { values, copies }, Reason::ReadAnswered { needed, .. }) => {
                (copies, needed, !values.is_empty())
            }
            (Response::Written { copies, .. }, Reason::WriteAcknowledged { needed, .. }) => {
                (copies, needed, true)
            }
            _ => return None,
        };
        let (key, listed) = (quoted(&copies.key, lang), listed(copies.replicas.iter().copied(), names));
        let rest = match (copies.replicas.len(), has_value, copies.is_held, self) {
            (0, ..) => return None,
            (1, false, false, _) => say!(lang, "which has none", "而它那里没有值"),
            (_, false, false, _) => say!(lang, "which have none", "而它们那里都没有值"),
            (1, true, true, _) => say!(lang, "which has it on disk", "已存放在它的磁盘上"),
            (.., Response::Read { .. }) => {
                say!(lang, "and a read needs {needed} of them", "而读取只需要 {needed} 个响应")
            }
            _ => say!(lang, "and a write needs {needed} on disk", "而写入只需要 {needed} 个副本落盘"),
        };
        only(say!(lang, "{key} belongs to {listed}, {rest}", "{key}属于 {listed}，{rest}"))
    }
}
