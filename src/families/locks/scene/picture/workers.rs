//! A worker's card: what it believes, and what it is about to write.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Card, Label, Text};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::lines;
use super::loss::Loss;
use crate::protocol::worker::{Phase, Worker};
use crate::protocol::{Locks, Service};
use crate::scene::{facts, roles, token_text};

pub(super) fn card(moment: &Moment<'_, Locks>, id: NodeId) -> Card {
    let (lang, monitor) = (moment.lang, moment.cluster.monitor());
    let worker = moment.cluster.node(id).and_then(Locks::worker);
    let label = |text, short| Label::or(text, short);
    let (belief, tone) = match (monitor.believers.contains(id), monitor.holder == Some(id)) {
        (true, true) if has_stolen(moment, id) => (
            label(word!(lang, "holds a stolen lock", "持有抢来的锁"), word!(lang, "stolen lock", "抢走了锁")),
            Tone::Bad,
        ),
        (true, true) if has_expired(moment, id) => {
            (label(word!(lang, "key expired", "键过期"), word!(lang, "expired", "键过期")), Tone::Bad)
        }
        (true, true) => {
            (label(word!(lang, "holds the lock", "持有锁"), word!(lang, "holder", "持有锁")), Tone::Good)
        }
        (true, false) => (false_belief(moment, id), Tone::Bad),
        (false, true) if worker.is_some_and(Worker::is_waiting) => (
            label(
                word!(lang, "granted the lock, but not yet told", "已获授锁，但尚未得知"),
                word!(lang, "granted", "已获授锁"),
            ),
            Tone::Contender,
        ),
        (false, true) => (
            label(
                word!(lang, "listed as the owner, but not using the lock", "是记录的持有者，但未使用锁"),
                word!(lang, "unused", "未使用锁"),
            ),
            Tone::Contender,
        ),
        _ if worker.is_some_and(Worker::is_waiting) => (
            label(word!(lang, "waits for the lock", "等待锁"), word!(lang, "waiting", "等待锁")),
            Tone::Contender,
        ),
        _ => (
            label(word!(lang, "does not hold the lock", "未持有锁"), word!(lang, "no lock", "未持有锁")),
            Tone::Plain,
        ),
    };
    let status = worker.map_or_else(Label::default, |worker| {
        let phase = match worker.phase {
            Phase::Working(value) => {
                say!(lang, "read {}, adding 1", "读到 {}，正在加一", value.saturating_sub(1))
            }
            Phase::Writing(value) => say!(lang, "writing counter = {value}", "写入计数器 = {value}"),
            Phase::Unconfirmed => say!(lang, "awaits its write's result", "等待写入结果"),
            phase => facts::phase(phase, lang).1.to_owned(),
        };
        match token_text(worker.token, lang) {
            token if token.is_empty() || !worker.believes() => {
                Label::or(phase, facts::phase(worker.phase, lang).1)
            }
            token => Label::or(format!("{phase} · {token}"), token),
        }
    });
    Card::new([Address::Node(id)], roles::worker(id, lang))
        .status(status, if tone == Tone::Bad { Tone::Bad } else { Tone::Plain })
        .with(lines([Text::new(belief).tone(tone).bold()]))
}

/// Whether its lock depends on a Redis key that has expired. The monitor counts such a key until the server deletes it.
pub(super) fn has_expired(moment: &Moment<'_, Locks>, id: NodeId) -> bool {
    let (cluster, options) = (moment.cluster, moment.options());
    let servers = || options.servers(cluster.setup().nodes).map(NodeId);
    let is_expired = |server| {
        let key = cluster.node(server)?.redis()?.keys.lock.filter(|key| key.owner.node == id)?;
        Some(key.expires_us? < cluster.host(server)?.clock.reading_us(cluster.now_us()))
    };
    // A server that is down may still have the key.
    let valid =
        servers().filter(|server| cluster.node(*server).is_none() || is_expired(*server) == Some(false));
    (options.service == Service::Redlock || servers().len() == 1)
        && servers().any(|server| is_expired(server) == Some(true))
        && 2 * valid.count() <= servers().len()
}

/// Whether it overwrote the key of a worker that still believes it holds the lock.
fn has_stolen(moment: &Moment<'_, Locks>, id: NodeId) -> bool {
    let monitor = moment.cluster.monitor();
    let loss = |other| Loss::latest(other, &monitor.history, moment.options());
    monitor.believers.iter().any(|other| loss(other) == Some(Loss::Overwritten(id)))
}

/// Says how the worker lost its lock, so that it does not look like the culprit when it is the victim.
fn false_belief(moment: &Moment<'_, Locks>, id: NodeId) -> Label {
    let (lang, options) = (moment.lang, moment.options());
    let (text, short) = match Loss::latest(id, &moment.cluster.monitor().history, options) {
        Some(Loss::Expired) => (
            say!(lang, "unaware that its lock has expired", "不知道自己的锁已过期"),
            word!(lang, "lock expired", "锁已过期"),
        ),
        Some(Loss::Overwritten(other)) => (
            say!(lang, "unaware that {} stole its lock", "不知道锁已被{} 抢走", roles::worker(other, lang)),
            word!(lang, "lock was stolen", "锁被抢走"),
        ),
        Some(Loss::ReleasedEarly) => (
            say!(lang, "works although it has unlocked", "已经解锁，却仍在工作"),
            word!(lang, "works unlocked", "无锁工作"),
        ),
        Some(Loss::Other) if options.service == Service::Redlock => (
            say!(lang, "unaware that it lost its majority", "不知道自己已失去多数"),
            word!(lang, "lost its majority", "已失去多数"),
        ),
        Some(Loss::Other) | None => (
            say!(lang, "wrongly believes it holds the lock", "误以为自己持有锁"),
            word!(lang, "lock is gone", "锁已丢失"),
        ),
    };
    Label::or(text, if options.workers <= 2 { short } else { word!(lang, "stale lock", "误以为持锁") })
}

pub(super) fn summary(moment: &Moment<'_, Locks>, ids: &[NodeId]) -> [Text; 2] {
    let lang = moment.lang;
    let count = |is: fn(&Worker) -> bool| {
        ids.iter().filter(|id| moment.cluster.node(**id).and_then(Locks::worker).is_some_and(is)).count()
    };
    let (monitor, working) = (moment.cluster.monitor(), count(Worker::believes));
    let holder =
        monitor.holder.filter(|id| working == 1 && ids.contains(id) && monitor.believers.contains(*id));
    let holder = holder.map(|id| {
        let text = say!(lang, "{} holds it", "{} 持有锁", roles::worker(id, lang));
        Text::new(Label::or(text, say!(lang, "#{} holds it", "#{} 持有锁", id.0 + 1))).tone(Tone::Good)
    });
    [
        holder.unwrap_or_else(|| Text::new(say!(lang, "{working} working", "{working} 个工作中"))),
        Text::new(say!(lang, "{} waiting", "{} 个等待", count(Worker::is_waiting))),
    ]
}
