//! The most important fact about the store: harm first, then what is changing, and else how things stand.

use lamplight_protocol::NodeSet;
use lamplight_scene::circle::ratio_text;
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::say;
use lamplight_scene::situation::stated;
use lamplight_scene::telling::listed;

use super::assignment::{Assignment, Replicas, virtual_nodes};
use super::spread::{Focus, Spread};
use super::walk::Walk;
use super::{bars, requests, shares};
use crate::protocol::store::Server;
use crate::scene::headline;
use crate::scene::situation::Situation;

const MANY_VIRTUAL_NODES: u32 = 50;
const FEW_KEYS_PER_SERVER: u32 = 100;

pub(super) fn detail(moment: &Moment<'_, Server>) -> String {
    headline::text(&headline::of(moment.cluster), moment.names())
}

pub(super) fn not_running(moment: &Moment<'_, Server>) -> Option<(String, Tone)> {
    let cluster = moment.cluster;
    if cluster.steps() < cluster.setup().nodes.into() {
        return Some((say!(moment.lang, "The nodes are starting.", "节点正在启动。"), Tone::Plain));
    }
    cluster.nodes().iter().all(Option::is_none).then(|| (detail(moment), Tone::Bad))
}

/// `other` is the assignment of the algorithm that the picture compares with.
pub(super) fn of_spread(spread: &Spread<'_>, other: Option<&Assignment>) -> (String, Tone) {
    let is_typed = matches!(spread.focus, Focus::Key { is_sent: false, .. });
    let (moment, now) = (spread.moment, spread.situation.as_ref().filter(|_| !is_typed));
    not_running(moment)
        .or_else(|| Some(stated(&now?.outage.as_ref()?.0, moment)))
        .or_else(|| Some(stated(&now?.stalled.as_ref()?.0, moment)))
        .or_else(|| Some((now.and_then(|_| missing_keys(spread))?, Tone::Bad)))
        // The store lives with a loss, so a later join or leave gets the line.
        .or_else(|| loss(now.filter(|_| spread.focus != Focus::Change)?, moment))
        .or_else(|| Some(stated(&now?.stranded.as_ref()?.0, moment)))
        .or_else(|| Some((crashed_member(spread, now?)?, Tone::Plain)))
        .or_else(|| moves(spread, other))
        .unwrap_or_else(|| match spread.focus {
            Focus::Key { name, .. } => (replicas(spread, name), Tone::Plain),
            _ if now.is_some_and(|now| now.reach.is_split()) => (
                say!(moment.lang, "A partition separates the servers.", "网络分区隔开了服务器。"),
                Tone::Plain,
            ),
            _ => (balance(spread), Tone::Plain),
        })
}

fn loss(now: &Situation<'_>, moment: &Moment<'_, Server>) -> Option<(String, Tone)> {
    Some(stated(now.loss.as_ref().filter(|loss| !loss.disks.is_empty())?, moment))
}

fn missing_keys(spread: &Spread<'_>) -> Option<String> {
    let (moment, own, lang) = (spread.moment, &spread.own, spread.moment.lang);
    if let Some(node) = moment.cluster.nodes().iter().flatten().find(|node| node.entry().refilling) {
        let id = moment.names().of(node.id());
        return Some(say!(
            lang,
            "{id} lost its disk, and must fetch its keys again.",
            "{id} 磁盘丢失，必须重新拉取键。"
        ));
    }
    // Old members receive their new keys only after the change, which `moves` reports.
    let id = own
        .change
        .node()
        .filter(|id| own.change.after.contains(*id) && spread.placed.members.now.contains(id))?;
    let lacks = |(key, holders): &(&Replicas, &NodeSet)| key.primary == id && !holders.contains(id);
    let (missing, id) = (own.keys.iter().zip(&spread.holders).filter(lacks).count(), moment.names().of(id));
    (missing > 0).then(|| {
        say!(lang, "{id} still lacks {missing} of the keys that it owns.", "{id} 负责的键还缺 {missing} 个。")
    })
}

/// A crash that blocks nothing.
fn crashed_member(spread: &Spread<'_>, now: &Situation<'_>) -> Option<String> {
    let (members, lang) = (&spread.placed.members, spread.moment.lang);
    let id = members.now.iter().chain(&members.then).find(|id| !spread.running.contains(**id))?;
    let id = spread.moment.names().of(*id);
    if members.now != members.then {
        return Some(say!(
            lang,
            "{id} is down during a membership change.",
            "成员变更尚未完成，{id} 已宕机。"
        ));
    }
    // A live copy across a partition may be of no use.
    (now.loss.is_none() && !now.reach.is_split()).then(|| {
        say!(lang, "{id} is down, but its keys have live copies.", "{id} 已宕机，但它的键都有可用副本。")
    })
}

fn moves(spread: &Spread<'_>, other: Option<&Assignment>) -> Option<(String, Tone)> {
    let (own, lang) = (&spread.own, spread.moment.lang);
    let node = own.change.node()?;
    let (id, moved, all) = (spread.moment.names().of(node), own.moved(), own.copies());
    let count = match own.options.replicas {
        1 => say!(lang, "{moved} of {all} keys", "{all} 个键中的 {moved} 个"),
        _ => say!(lang, "{moved} of {all} copies", "{all} 个副本中的 {moved} 个"),
    };
    let tone = if own.moves_needlessly() { Tone::Bad } else { Tone::Plain };
    let text = match (spread.has_arrived(), other) {
        (false, _) if own.change.changed().len() > 1 => {
            say!(lang, "The members change, so {count} move.", "成员变更，{count}需要迁移。")
        }
        (false, _) if own.change.after.contains(node) => {
            say!(lang, "{id} joins, so {count} move.", "{id} 加入，{count}需要迁移。")
        }
        (false, _) if !spread.running.contains(node) => {
            say!(lang, "{id} is removed, so {count} move.", "{id} 被移除，{count}需要迁移。")
        }
        (false, _) => say!(lang, "{id} leaves, so {count} move.", "{id} 离开，{count}需要迁移。"),
        (true, Some(other)) => {
            let [own_name, name] = [&**own, other].map(|it| bars::name(it.options.algorithm, lang));
            let would = other.moved();
            say!(
                lang,
                "{own_name} moved {count}. {name} would move {would}.",
                "{own_name}迁移了 {count}。{name}：{would} 个。"
            )
        }
        (true, None) if tone == Tone::Bad => {
            say!(lang, "{count} moved; {} would be enough.", "{count}已迁移，其实 {} 个就够了。", own.ideal())
        }
        (true, None) => say!(lang, "{count} moved.", "{count}已迁移。"),
    };
    Some((text, tone))
}

fn replicas(spread: &Spread<'_>, key: &str) -> String {
    let (own, lang) = (&spread.own, spread.moment.lang);
    let nodes = own.placement.preference_list(key.as_bytes(), own.options.replicas.into());
    let nodes = listed(&Vec::from_iter(nodes.iter().map(|node| spread.moment.names().of(*node))), lang);
    match is_quotable(key) {
        true if spread.placed.members.now != spread.placed.members.then => {
            say!(lang, "“{key}” will belong to {nodes}.", "“{key}”将属于 {nodes}。")
        }
        true => say!(lang, "“{key}” belongs to {nodes}.", "“{key}”属于 {nodes}。"),
        false => say!(lang, "This key belongs to {nodes}.", "这个键属于 {nodes}。"),
    }
}

fn balance(spread: &Spread<'_>) -> String {
    let (own, lang) = (&spread.own, spread.moment.lang);
    let Some((id, most)) = own.fullest() else {
        return say!(lang, "The store has no keys.", "存储中没有键。");
    };
    let (name, all) = (spread.moment.names().of(id), own.copies());
    if own.options.weights.is_empty() {
        let ratio = ratio_text(most as usize, all as usize, own.change.after.len().into());
        // More virtual nodes cannot even out what is only the keys' own randomness.
        let has_many_ranges = virtual_nodes(&own.options).is_some_and(|count| count >= MANY_VIRTUAL_NODES);
        let members = u32::from(own.change.after.len());
        if has_many_ranges && all < FEW_KEYS_PER_SERVER * members && 10 * most * members > 11 * all {
            let keys = own.keys.len();
            return say!(
                lang,
                "{name} has {ratio} times the mean: {keys} keys are too few to even out.",
                "{name} 是平均值的 {ratio} 倍：{keys} 个键太少，无法均衡。"
            );
        }
        if most * members == all {
            return say!(lang, "The keys are spread evenly.", "键的分布完全均匀。");
        }
        return say!(
            lang,
            "{name} has the most keys, {ratio} times the mean.",
            "{name} 的键最多，是平均值的 {ratio} 倍。"
        );
    }
    let weight = own.options.weight(id);
    match own.options.replicas {
        1 => say!(
            lang,
            "With weight {weight}, {name} has {most} of {all} keys.",
            "{name} 的权重为 {weight}，存有 {all} 个键中的 {most} 个。"
        ),
        _ => say!(
            lang,
            "With weight {weight}, {name} has {most} of {all} copies.",
            "{name} 的权重为 {weight}，存有 {all} 个副本中的 {most} 个。"
        ),
    }
}

pub(super) fn of_walk(walk: &Walk<'_>) -> (String, Tone) {
    let lang = walk.moment.lang;
    let key = &walk.place.key;
    let urgent = not_running(walk.moment).or_else(|| Some((requests::harm(walk)?, Tone::Bad)));
    let alarm = || {
        let now = Situation::of(walk.moment);
        let outage = now.outage.as_ref().filter(|_| now.is_unavailable(walk.place.position));
        // The line is about the followed key, and a loss is beside the point while that has a value.
        let loss = || loss(&now, walk.moment).filter(|_| walk.copies.latest.is_empty());
        outage.map(|(outage, _)| stated(outage, walk.moment)).or_else(loss)
    };
    urgent.or_else(alarm).or_else(|| load(walk)).unwrap_or_else(|| {
        let text = match (walk.copies.hints().next(), walk.copies.latest.len()) {
            (Some((fallback, replica)), _) => say!(
                lang,
                "{} keeps “{key}” on behalf of {}.",
                "{} 替 {} 暂存着“{key}”。",
                walk.moment.names().of(fallback),
                walk.moment.names().of(replica)
            ),
            (_, count @ 2..) => say!(
                lang,
                "Concurrent writes have left {count} versions of “{key}”.",
                "并发写入给“{key}”留下了 {count} 个版本。"
            ),
            _ => freshness(walk),
        };
        (text, Tone::Plain)
    })
}

fn load(walk: &Walk<'_>) -> Option<(String, Tone)> {
    let lang = walk.moment.lang;
    let busy = || walk.moment.node_ids().filter(|id| walk.requests(*id) > 0);
    let id = busy().max_by_key(|id| walk.requests(*id)).filter(|_| walk.shows_load)?;
    let total = busy().map(|id| walk.requests(id)).sum();
    if shares::is_hot(walk.requests(id), total, walk.members.len()) {
        let percent = (100 * walk.requests(id)).checked_div(total)?;
        let id = walk.moment.names().of(id);
        return Some((
            say!(
                lang,
                "{id} is a hot spot, with {percent}% of the requests.",
                "{id} 成为热点，承担了 {percent}% 的请求。"
            ),
            Tone::Bad,
        ));
    }
    let count = busy().count();
    let s = plural(count);
    Some((
        say!(lang, "The requests have gone to {count} node{s}.", "请求落在 {count} 个节点上。"),
        Tone::Plain,
    ))
}

pub(super) fn freshness(walk: &Walk<'_>) -> String {
    let lang = walk.moment.lang;
    let key = &walk.place.key;
    let copies = &walk.copies;
    let all = copies.replicas.len();
    match copies.replicas.iter().filter(|node| !copies.is_behind(**node)).count() {
        _ if copies.latest.is_empty() => {
            say!(lang, "No node has a value for “{key}”.", "还没有节点保存“{key}”的值。")
        }
        fresh if fresh == all => {
            say!(lang, "Every replica has the latest “{key}”.", "所有副本都有最新的“{key}”。")
        }
        fresh => say!(
            lang,
            "The latest “{key}” is on {fresh} of {all} replicas.",
            "{all} 个副本中，{fresh} 个有最新的“{key}”。"
        ),
    }
}
