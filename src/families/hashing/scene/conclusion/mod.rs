//! The verdict on a reader's move: what became of their request, which keys have moved, and which are unavailable or lost.

mod changes;
pub(super) mod health;
mod requests;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::lang::plural;
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Intervention;

use self::changes::Progress;
use self::health::{Health, Obstacle, Outage};
use super::losses;
use crate::protocol::store::Server;

struct Case<'a> {
    made: &'a Move<'a, Server>,
    moment: &'a Moment<'a, Server>,
    health: Health<'a>,
    lang: Lang,
    /// How many keys have lost an acknowledged write.
    lost: usize,
}

pub(super) fn of<'a>(made: &'a Move<'a, Server>, moment: &'a Moment<'a, Server>) -> Conclusion {
    let client = made.request.as_ref().map(|request| request.client).or(moment.reader());
    let (health, lost) = (Health::of(moment, client), losses::lost_keys(moment));
    let case = Case { made, moment, health, lang: moment.lang, lost };
    if let Some(harm) = case.wiped_keys() {
        return harm;
    }
    if let Some((request, response)) = made.request.as_ref().and_then(|it| Some((it, it.response?))) {
        return made.with_earlier_responses(case.answered(request, response));
    }
    match (case.progress(), &made.request) {
        (Progress::Running, _) => Conclusion::undecided(),
        (progress, Some(request)) => case.while_waiting(progress, request),
        (Progress::Blocked(stuck), None) => stuck,
        (Progress::Settled, None) => case.settled(),
    }
}

impl Case<'_> {
    fn name(&self, node: NodeId) -> String {
        self.made.names.of(node)
    }

    fn loss_note(&self) -> String {
        match self.lost {
            0 => say!(self.lang, "Nothing is lost.", "没有丢失任何数据。"),
            1 => say!(self.lang, "1 key remains lost.", "此前丢失的 1 个键无法找回。"),
            lost => say!(self.lang, "{lost} keys remain lost.", "此前丢失的 {lost} 个键无法找回。"),
        }
    }

    /// The loss that the move itself has caused.
    fn wiped_keys(&self) -> Option<Conclusion> {
        let wiped = self.made.actions.iter().filter_map(|action| match action {
            Intervention::LoseDisk { node } => Some(*node),
            _ => None,
        });
        let (lang, wiped) = (self.lang, wiped.collect::<NodeSet>());
        let before = self.made.before.monitor().lost_keys(losses::empty_disks(self.moment).without(wiped));
        let count = self.lost.checked_sub(before).filter(|count| *count > 0 && !wiped.is_empty())?;
        let (nodes, their) = (self.made.listed(wiped.iter()), if count == 1 { "its" } else { "their" });
        let outcome = match count {
            1 => say!(lang, "1 key is lost", "1 个键丢失了"),
            _ => say!(lang, "{count} keys are lost", "{count} 个键丢失了"),
        };
        let cause =
            say!(lang, "{their} only copy was on the disk of {nodes}", "仅有的副本就在 {nodes} 的磁盘上");
        Some(Conclusion::new(State::Harmed, word!(lang, "keys lost", "键已丢失"), outcome).because(cause).about(wiped.iter()).explained(say!(
            lang,
            "Hashing only decides where a key belongs. A key survives the loss of a disk only if another server has a copy, which is what replicas are for.",
            "哈希只决定键放在哪里。只有别的服务器也存有副本，键才能在磁盘丢失后幸存，这正是多副本的用途。"
        )))
    }

    /// A join or a leave gets its own verdict, even if an earlier request has no response.
    fn while_waiting(&self, progress: Progress, request: &Request<'_, Server>) -> Conclusion {
        let (lang, unanswered) = (self.lang, self.unanswered(request));
        if self.made.operation().is_none() || self.made.sends_command() || unanswered.state != State::Stuck {
            return unanswered;
        }
        let mut change = match (progress, self.changed_members()) {
            (Progress::Blocked(stuck), _) => stuck,
            (_, None) => return unanswered,
            (_, Some(changed)) if changed.state == State::Undecided => return changed,
            (_, Some(mut changed)) => {
                // The client's card shows this label too.
                changed.label = unanswered.label;
                changed
            }
        };
        change.state = State::Stuck;
        let request = if request.command.is_read() {
            word!(lang, "read", "读取")
        } else {
            word!(lang, "write", "写入")
        };
        change.note(match self.lost {
            0 => say!(
                lang,
                "Your {request} still waits, but nothing is lost.",
                "你的{request}仍在等待，但没有丢失数据。"
            ),
            _ => self.loss_note(),
        })
    }

    /// No request waits, and no server is joining, leaving or refilling its disk.
    fn settled(&self) -> Conclusion {
        let lang = self.lang;
        match (self.changed_members(), self.health.outage()) {
            (Some(changed), _) if changed.state == State::Undecided => changed,
            (Some(changed), None) => changed,
            (Some(mut changed), Some(Outage { keys, .. })) => {
                let are = if keys == 1 { "key is" } else { "keys are" };
                changed.state = State::Stuck;
                changed.note(say!(lang, "{keys} {are} unavailable.", "{keys} 个键不可用。"))
            }
            (None, Some(outage)) => self.unavailable(&outage),
            (None, None) => self.revived().unwrap_or_else(|| self.available()).note(self.loss_note()),
        }
    }

    fn unavailable(&self, &Outage { keys, all, nodes, obstacle, are_replicas }: &Outage) -> Conclusion {
        let (lang, options) = (self.lang, self.moment.options());
        let (are, they_are, they_belong) =
            if keys == 1 { ("is", "it is", "it belongs") } else { ("are", "they are", "they belong") };
        let (s, it) = (plural(all), if keys == 1 { "它" } else { "它们" });
        let outcome =
            say!(lang, "{keys} of {all} key{s} {are} unavailable", "{all} 个键中有 {keys} 个不可用");
        let (listed, state) = (self.made.listed(nodes.iter()), obstacle.text(nodes.len(), lang));
        let cause = match (nodes.is_empty(), are_replicas, options.replicas) {
            (true, ..) => self.no_server(),
            (_, false, _) => say!(
                lang,
                "{they_are} only on {listed}, which {state}",
                "{it}只存放在 {listed} 上，而该服务器{state}"
            ),
            (_, _, 1) => {
                say!(lang, "{they_belong} to {listed}, which {state}", "{it}所属的 {listed} {state}")
            }
            _ => self.too_few_replicas(true, nodes, obstacle),
        };
        Conclusion::new(State::Stuck, word!(lang, "unavailable", "不可用"), outcome)
            .because(cause)
            .note(self.loss_note())
            .about(nodes.iter())
            .explained(self.why_unavailable())
    }

    fn no_server(&self) -> String {
        say!(self.lang, "your client reaches no working server", "你的客户端连不上任何正常工作的服务器")
    }

    fn too_few_replicas(&self, is_read: bool, nodes: NodeSet, obstacle: Obstacle) -> String {
        let (lang, options) = (self.lang, self.moment.options());
        let (request, needed) = match is_read {
            true => (word!(lang, "read", "读取"), options.read_quorum),
            false => (word!(lang, "write", "写入"), options.write_quorum),
        };
        let (all, listed, state) =
            (options.replicas, self.made.listed(nodes.iter()), obstacle.text(nodes.len(), lang));
        say!(
            lang,
            "a {request} needs {needed} of {all} replicas, and {listed} {state}",
            "{request}需要 {all} 个副本中的 {needed} 个，而 {listed} {state}"
        )
    }

    fn why_unavailable(&self) -> String {
        match self.moment.options().replicas {
            1 => say!(
                self.lang,
                "Each key has one copy, so no other server can answer for it. A silent server keeps its keys, because it may be back soon.",
                "每个键只有一个副本，别的服务器无法代为响应。没有响应的服务器仍然保留它的键，因为它可能很快恢复。"
            ),
            _ => say!(
                self.lang,
                "A read waits for R replicas, and a write for W. With fewer, a read could miss the latest write, so the store keeps the client waiting.",
                "读取要等 R 个副本，写入要等 W 个。副本不够时，读取可能错过最新的写入，所以存储宁可让客户端等待。"
            ),
        }
    }

    fn available(&self) -> Conclusion {
        let (lang, options) = (self.lang, self.moment.options());
        let outcome = match self.lost {
            0 => say!(lang, "Every key can be read", "每个键都可以读取"),
            _ => say!(lang, "Every remaining key can be read", "剩下的每个键都可以读取"),
        };
        let (needed, all) = (options.read_quorum, options.replicas);
        let cause = match self.health.is_whole() {
            true => say!(lang, "all members are up and connected", "所有成员都在运行，且彼此连通"),
            false if needed < all => say!(
                lang,
                "a read needs only {needed} of {all} copies",
                "读取只需要 {all} 个副本中的 {needed} 个"
            ),
            false => say!(
                lang,
                "your client still reaches the servers that have keys",
                "你的客户端仍能连上存有键的服务器"
            ),
        };
        Conclusion::new(State::Done, word!(lang, "available", "可用"), outcome).because(cause).explained(say!(
            lang,
            "The store has no leader. Each key depends only on its own replicas, so a fault matters only to the keys that it leaves with too few.",
            "这个存储没有领导者。每个键只依赖它自己的副本，所以故障只影响那些因此而副本不足的键。"
        ))
    }
}
