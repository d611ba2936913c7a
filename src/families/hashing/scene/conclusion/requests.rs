//! The verdict on the reader's read or write.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Request, State};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::{Lang, say, word};

use super::Case;
use super::health::{Obstacle, Shortfall, latest};
use crate::protocol::store::{Answer, Command, Place, Server, Siblings};
use crate::scene::circle::has_ranges;

fn quoted(key: &str, lang: Lang) -> String {
    if is_quotable(key) { format!("“{key}”") } else { say!(lang, "the key", "这个键") }
}

impl Case<'_> {
    fn replicas(&self, place: &Place) -> Vec<NodeId> {
        let node = latest(self.moment.cluster);
        node.map(|node| node.ring().owners(place, self.moment.options())).unwrap_or_default()
    }

    pub(super) fn answered(&self, request: &Request<'_, Server>, response: &Answer) -> Conclusion {
        let (lang, place) = (self.lang, Place::of(request.command.key()));
        match response {
            Answer::Versions { siblings } => self.read(&place, siblings),
            Answer::Written { .. } => {
                let outcome = match request.command {
                    Command::Delete { .. } => say!(lang, "Your delete is stored", "你的删除已保存"),
                    _ => say!(lang, "Your write is stored", "你的写入已保存"),
                };
                self.served(
                    Conclusion::new(State::Done, word!(lang, "written", "已写入"), outcome),
                    &place,
                    false,
                )
            }
            Answer::TooManySiblings => {
                let outcome = say!(lang, "Your write is refused", "你的写入被拒绝了");
                Conclusion::new(State::Refused, word!(lang, "refused", "被拒绝"), outcome)
                    .because(say!(lang, "the key has too many concurrent versions", "这个键的并发版本太多"))
                    .explained(self.why_siblings())
            }
            Answer::Unavailable => Conclusion::undecided(),
        }
    }

    fn why_siblings(&self) -> String {
        say!(
            self.lang,
            "A write replaces only the versions that it has read. The store keeps all others, because dropping one would lose an acknowledged write. The command “update” reads them first, and so replaces them.",
            "写入只取代它读到过的版本。其余版本全部保留，因为丢掉任何一个都会丢失已确认的写入。update 命令先读后写，所以能取代它们。"
        )
    }

    fn read(&self, place: &Place, siblings: &Siblings) -> Conclusion {
        let lang = self.lang;
        let values = Vec::from_iter(siblings.iter().filter(|it| !it.is_deleted).map(|it| &*it.value));
        let done = |label: &str, outcome: String| Conclusion::new(State::Done, label, outcome);
        let found = match values[..] {
            [] => done(
                word!(lang, "no value", "无值"),
                say!(lang, "Your read finds no value", "你读取的键没有值"),
            ),
            [value] if is_quotable(value) => {
                done(&format!("“{value}”"), say!(lang, "Your read returns “{value}”", "你读到了“{value}”"))
            }
            [_] => done(
                word!(lang, "found", "已找到"),
                say!(lang, "Your read returns a value", "你读到了一个值"),
            ),
            _ => {
                let label = say!(lang, "{} values", "{} 个值", values.len());
                done(&label, say!(lang, "Your read returns {label}", "你读到了 {label}"))
            }
        };
        let missed = Vec::from_iter(self.made.before.monitor().missed_writes(place, siblings));
        let has_write = |id: &NodeId| {
            self.moment
                .state(*id)
                .is_some_and(|node| missed.iter().any(|dot| node.siblings_of(place).include(dot)))
        };
        let keepers: NodeSet = self.moment.node_ids().filter(has_write).collect();
        // A handoff can bring the write to a replica just after that has answered without it.
        let lacked_write = |id: &NodeId| {
            let earlier = self.made.before.node(*id).map(|node| node.siblings_of(place));
            earlier.is_some_and(|siblings| !missed.iter().any(|dot| siblings.include(dot)))
        };
        let latecomers: NodeSet = keepers.iter().filter(lacked_write).collect();
        match !keepers.is_empty() {
            // An earlier request may have begun before another client's writes.
            true if self.made.sends_command() || self.moment.cluster.clients().len() == 1 => {
                let (key, listed) = (quoted(&place.key, lang), self.made.listed(keepers.iter()));
                let note = if !latecomers.is_empty() {
                    let listed = self.made.listed(latecomers.iter());
                    say!(lang, "That has reached {listed} since.", "它随后才到达 {listed}。")
                } else if keepers.iter().all(|id| self.moment.cluster.node(id).is_none()) {
                    let state = Obstacle::Down.text(keepers.len(), lang);
                    say!(
                        lang,
                        "That is only on {listed}, which {state}.",
                        "它只存放在{state}的 {listed} 上。"
                    )
                } else {
                    say!(lang, "That is only on {listed}.", "它只存放在 {listed} 上。")
                };
                let outcome = say!(lang, "Your read of {key} is stale", "你读到的{key}是过期的结果");
                Conclusion::new(State::Harmed, word!(lang, "stale read", "陈旧读"), outcome)
                    .because(say!(lang, "the servers that answered lack an acknowledged write", "作出响应的服务器缺少一次已确认的写入"))
                    .note(note)
                    .explained(say!(
                        lang,
                        "A read is sure to see a write only if the two wait for a common server. That fails if the read and write quorums are too small to overlap, or if the write went to a fallback server or to one that has since been removed.",
                        "只有读和写等到了同一台服务器，读取才一定能看到写入。如果读写法定人数太小而没有交集，或者写入落在了后备服务器或已被移除的服务器上，就做不到这一点。"
                    ))
            }
            false if !missed.is_empty() && self.lost > 0 => {
                let mut lost = found.because(say!(
                    lang,
                    "a write of {} was lost with a disk",
                    "对{}的一次写入已随磁盘丢失",
                    quoted(&place.key, lang)
                ));
                lost.state = State::Refused;
                lost.about(self.replicas(place)).explained(say!(
                    lang,
                    "A server that lost its disk keeps its place, and fetches its keys from the other servers. It cannot get back what only it had.",
                    "丢失磁盘的服务器仍保留原来的位置，并从其他服务器拉取自己的键。只有它自己才有的数据是找不回来的。"
                ))
            }
            _ if values.len() > 1 => found
                .because(say!(lang, "none of those writes saw the others", "这些写入互不知情"))
                .explained(self.why_siblings()),
            _ => self.served(found, place, true),
        }
    }

    /// Names the replicas that lack a write because its coordinator does not reach them.
    fn missed_by(&self, replicas: &[NodeId], place: &Place) -> Option<String> {
        let client = self.made.request.as_ref()?.client;
        let coordinator = self.moment.cluster.clients().get(client.index())?.target;
        let reached = self.health.reached_by(coordinator);
        let versions = |id: NodeId| self.moment.state(id).map(|node| node.siblings_of(place));
        let holder = replicas.iter().copied().find(|id| reached.contains(*id))?;
        let is_missed = |id: &NodeId| !reached.contains(*id) && versions(*id) != versions(holder);
        let missed: NodeSet = replicas.iter().copied().filter(is_missed).collect();
        let (lang, listed) = (self.lang, self.made.listed(missed.iter()));
        let state = self.health.obstacle(missed, reached).text(missed.len(), lang);
        (!missed.is_empty())
            .then(|| say!(lang, "{listed} {state}, and missed it.", "{listed} {state}，没有收到这次写入。"))
    }

    /// Says who has served a request.
    fn served(&self, served: Conclusion, place: &Place, is_read: bool) -> Conclusion {
        let (lang, options, replicas) = (self.lang, self.moment.options(), self.replicas(place));
        if replicas.is_empty() || options.break_rules != Default::default() {
            return served;
        }
        let (key, listed) = (quoted(&place.key, lang), self.made.listed(replicas.iter().copied()));
        let holders = self.health.running.iter().filter_map(|id| self.moment.cluster.node(id));
        let mut hints = holders.filter_map(|node| Some((node.id(), *node.held(place)?.hints.first()?)));
        let note = hints.next().filter(|(_, replica)| !is_read && !self.health.running.contains(*replica));
        let note = note.map(|(node, replica)| {
            say!(
                lang,
                "{} keeps a copy for {}.",
                "{} 替 {} 暂存一个副本。",
                self.name(node),
                self.name(replica)
            )
        });
        let note = note.or_else(|| self.missed_by(&replicas, place).filter(|_| !is_read));
        let needed = if is_read { options.read_quorum } else { options.write_quorum };
        let has_value =
            replicas.iter().filter_map(|id| self.moment.state(*id)).any(|it| it.held(place).is_some());
        let cause = match (options.replicas, is_read) {
            (1, true) if !has_value => {
                say!(lang, "{key} belongs to {listed}, which has none", "{key}属于 {listed}，而它那里没有值")
            }
            (_, true) if !has_value => {
                say!(
                    lang,
                    "{key} belongs to {listed}, which have none",
                    "{key}属于 {listed}，而它们那里都没有值"
                )
            }
            (1, _) if has_value => say!(
                lang,
                "{key} belongs to {listed}, which has it on disk",
                "{key}属于 {listed}，已存放在它的磁盘上"
            ),
            (_, true) => say!(
                lang,
                "{key} belongs to {listed}, and a read needs {needed} of them",
                "{key}属于 {listed}，而读取只需要 {needed} 个响应"
            ),
            (_, false) => say!(
                lang,
                "{key} belongs to {listed}, and a write needs {needed} on disk",
                "{key}属于 {listed}，而写入只需要 {needed} 个副本落盘"
            ),
        };
        let rule = match has_ranges(options.algorithm) {
            true => say!(
                lang,
                "A key belongs to the servers that come first on the ring, clockwise from its hash.",
                "从键的哈希值出发，沿环顺时针最先遇到的服务器负责这个键。"
            ),
            false => say!(
                lang,
                "A key's hash alone decides which servers it belongs to.",
                "键属于哪些服务器，只由它的哈希值决定。"
            ),
        };
        let routing = word!(
            lang,
            " Every server can work that out, so the one that your client asks passes the request on.",
            "每台服务器都能算出这一点，所以接到请求的服务器会把它转过去。"
        );
        served.because(cause).note(note.unwrap_or_default()).about(replicas).explained(rule + routing)
    }

    pub(super) fn unanswered(&self, request: &Request<'_, Server>) -> Conclusion {
        let lang = self.lang;
        let client = self.moment.cluster.clients().get(request.client.index());
        let Some((client, sent)) = client.and_then(|it| Some((it, &it.outstanding.as_ref()?.command))) else {
            return Conclusion::undecided();
        };
        let place = Place::of(sent.key());
        // An update or a delete reads first.
        let phases: &[bool] = match sent {
            Command::Get { .. } => &[true],
            Command::Put { .. } => &[false],
            Command::Update { .. } | Command::Delete { .. } => &[true, false],
        };
        let lack =
            phases.iter().find_map(|is_read| Some((*is_read, self.health.shortfall(&place, *is_read)?)));
        let Some((is_read, Shortfall { nodes, reached, is_for_joiner })) = lack else {
            return Conclusion::undecided();
        };
        let (key, obstacle) = (quoted(&place.key, lang), self.health.obstacle(nodes, reached));
        let (listed, state) = (self.made.listed(nodes.iter()), obstacle.text(nodes.len(), lang));
        let is_queued = !client.waiting.is_empty() && request.command.key() != sent.key();
        let cause = match self.moment.options().replicas {
            _ if nodes == NodeSet::default() => self.no_server(),
            _ if is_queued => say!(
                lang,
                "your client still waits for {key}, and {listed} {state}",
                "你的客户端还在等{key}，而 {listed} {state}"
            ),
            _ if is_for_joiner => say!(
                lang,
                "{key} is moving to {listed}, which {state}",
                "{key}正在迁往 {listed}，而它{state}"
            ),
            1 => say!(lang, "{key} belongs to {listed}, which {state}", "{key}所属的 {listed} {state}"),
            all if is_read && !sent.is_read() => {
                let needed = self.moment.options().read_quorum;
                say!(
                    lang,
                    "it must first read {needed} of {all} replicas, and {listed} {state}",
                    "它要先读取 {all} 个副本中的 {needed} 个，而 {listed} {state}"
                )
            }
            _ => self.too_few_replicas(is_read, nodes, obstacle),
        };
        let outcome = match request.command.is_read() {
            true => say!(lang, "Your read gets no answer", "你的读取得不到答复"),
            false => say!(lang, "Your write gets no answer", "你的写入得不到答复"),
        };
        let explanation = match is_queued {
            true => say!(
                lang,
                "Your client sends one request at a time, and retries it until it succeeds. So one unavailable key holds up every later request.",
                "你的客户端一次只发一个请求，并且一直重试到成功为止。所以一个不可用的键会挡住之后的所有请求。"
            ),
            false => self.why_unavailable(),
        };
        Conclusion::new(State::Stuck, word!(lang, "unavailable", "不可用"), outcome)
            .because(cause)
            .note(self.loss_note())
            .about(nodes.iter())
            .explained(explanation)
    }
}
