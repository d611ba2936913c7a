//! A lock server's card: the owner, followed by the key's TTL or by the waiters.

use lamplight_protocol::{NodeId, Standing, Watched};
use lamplight_scene::lang::time;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Card, Content, Fill, Label, Slot, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, WORKER_CARDS, optional, server_ids, worker_label};
use crate::protocol::{Locks, Persistence, Service};
use crate::scene::{facts, roles};

pub(super) fn card(moment: &Moment, id: NodeId) -> Card {
    let lang = moment.lang;
    let options = moment.options();
    let node = moment.cluster.node(id);
    let queue = node.map(Locks::queue).unwrap_or_default();
    let owner = queue.first().map(|owner| Tile::new(worker_label(moment, *owner), Fill::Solid, Tone::Member));
    let mut slots = vec![Content::from(owner).under(word!(lang, "lock", "锁"))];
    if options.uses_redis() {
        let header = Label::or(word!(lang, "expires in", "剩余时间"), "TTL");
        slots.extend(optional(moment, "ttl", Content::from(ttl(moment, id)).under(header)));
    } else {
        let places = usize::from(options.workers.clamp(2, WORKER_CARDS));
        slots.extend((1..places).filter_map(|at| {
            let label = match queue.len().saturating_sub(at) {
                rest @ 2.. if at + 1 == places => Some(format!("+{rest}").into()),
                _ => queue.get(at).map(|waiter| worker_label(moment, *waiter)),
            };
            let content = label.map(|label| Tile::new(label, Fill::Outlined, Tone::Contender)).into();
            let header = (at == 1).then(|| word!(lang, "next", "排队").into());
            optional(moment, "queue", Slot { header, content })
        }));
    }
    let name = roles::role(id, options, lang).name;
    let (status, tone) = node.map_or((Label::default(), Tone::Plain), |node| status(moment, id, node));
    Card::new([Address::Node(id)], Label::or(&name, name.replace("ZooKeeper", "ZK")))
        .status(status, tone)
        .with(Slots::new(104, slots))
}

fn status(moment: &Moment, id: NodeId, node: &Locks) -> (Label, Tone) {
    let lang = moment.lang;
    let options = moment.options();
    let skew_us = moment.cluster.host(id).map_or(0, |host| host.clock.skew_us());
    let is_alone = server_ids(moment).len() == 1;
    let (text, tone) = match node.lane().standing {
        Standing::Out if options.uses_redis() => (word!(lang, "delayed", "延迟中"), Tone::Contender),
        Standing::Out => (word!(lang, "bad disk", "已停用"), Tone::Bad),
        _ if options.uses_redis() && skew_us != 0 => {
            let jump =
                format!("{}{}", if skew_us < 0 { "−" } else { "+" }, time(skew_us.unsigned_abs(), lang));
            return (Label::or(say!(lang, "clock {jump}", "时钟 {jump}"), jump), Tone::Bad);
        }
        _ if options.uses_redis() && is_alone && moment.shows("persistence") => match options.persistence {
            Persistence::Off => (word!(lang, "in memory", "仅内存"), Tone::Plain),
            Persistence::Everysec => ("fsync=everysec", Tone::Plain),
            Persistence::Always => ("fsync=always", Tone::Plain),
        },
        _ if is_alone || options.service == Service::Redlock => ("", Tone::Plain),
        Standing::Leader => (facts::role(node, lang).1, Tone::Leader),
        _ => (facts::role(node, lang).1, Tone::Plain),
    };
    (text.into(), tone)
}

/// By the server's own clock.
fn ttl(moment: &Moment, id: NodeId) -> Option<Tile> {
    let lang = moment.lang;
    let bad = |text, short| Tile::new(Label::or(text, short), Fill::Bare, Tone::Bad);
    let Some(expires_us) = moment.cluster.node(id)?.redis()?.keys.lock?.expires_us else {
        return Some(bad(word!(lang, "never", "永不过期"), "∞"));
    };
    let clock_us = moment.cluster.host(id)?.clock.reading_us(moment.cluster.now_us());
    Some(match u64::try_from(expires_us.saturating_sub(clock_us)).map(|us| us.div_ceil(1_000)) {
        Ok(ms) => Tile::new(Label::or(format!("{ms} ms"), ms.to_string()), Fill::Filled, Tone::Plain),
        Err(_) => bad(word!(lang, "key expired", "已过期"), "0"),
    })
}
