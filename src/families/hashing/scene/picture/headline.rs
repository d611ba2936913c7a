//! The most important fact about the store: harm first, then what is changing, and else how things stand.

use lamplight_scene::circle::{Placed, ratio_text};
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::say;

use super::walk::Walk;
use super::{requests, shares};
use crate::protocol::store::{Dynamo, Place, Status};
use crate::scene::headline;

pub(super) fn detail(moment: &Moment<'_, Dynamo>) -> String {
    headline::text(&headline::of(moment.cluster), moment.names())
}

fn not_running(moment: &Moment<'_, Dynamo>) -> Option<(String, Tone)> {
    let cluster = moment.cluster;
    if cluster.steps() < cluster.setup().nodes.into() {
        return Some((say!(moment.lang, "The nodes are starting.", "节点正在启动。"), Tone::Plain));
    }
    cluster.nodes().iter().all(Option::is_none).then(|| (detail(moment), Tone::Bad))
}

pub(super) fn of_spread(moment: &Moment<'_, Dynamo>, placed: &Placed) -> (String, Tone) {
    not_running(moment)
        .or_else(|| Some((missing_keys(moment, placed)?, Tone::Bad)))
        .or_else(|| change(moment, placed))
        .unwrap_or_else(|| (balance(moment, placed), Tone::Plain))
}

fn missing_keys(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Option<String> {
    let lang = moment.lang;
    let running = || moment.cluster.nodes().iter().flatten();
    let orphans = placed.keys.iter().filter(|key| moment.cluster.node(key.owners.now).is_none());
    let places = orphans.map(|key| Place { position: key.position, key: key.name.clone() });
    let lost = places.filter(|place| running().all(|node| node.held(place).is_none())).count();
    if lost > 0 {
        let keys = placed.keys.len();
        return Some(say!(
            lang,
            "No running node holds {lost} of the {keys} keys.",
            "{keys} 个键中有 {lost} 个没有可用副本。"
        ));
    }
    if let Some(id) = running().find(|node| node.entry().refilling).map(Dynamo::id) {
        let id = moment.names().of(id);
        return Some(say!(
            lang,
            "{id} lost its disk, and must fetch its keys again.",
            "{id} 磁盘丢失，必须重新拉取键。"
        ));
    }
    let shares = shares::shares(moment, placed);
    // Old members receive their new keys only after the change, which `change` reports.
    running()
        .filter(|node| !node.is_recovering() && !placed.members.before.contains(&node.id()))
        .map(Dynamo::id)
        .find_map(|id| {
            let missing = shares.get(id.index())?.missing;
            (missing > 0).then(|| {
                let id = moment.names().of(id);
                say!(
                    lang,
                    "{id} still lacks {missing} of the keys that it owns.",
                    "{id} 负责的键还缺 {missing} 个。"
                )
            })
        })
}

fn change(moment: &Moment<'_, Dynamo>, placed: &Placed) -> Option<(String, Tone)> {
    let lang = moment.lang;
    let members = &placed.members;
    if let Some(id) = members.now.iter().chain(&members.then).find(|id| moment.cluster.node(**id).is_none()) {
        let id = moment.names().of(*id);
        let text = match members.now == members.then {
            true => say!(
                lang,
                "{id} is down, but its keys have live copies.",
                "{id} 已宕机，但它的键都有可用副本。"
            ),
            false => {
                say!(lang, "{id} is down during a membership change.", "成员变更尚未完成，{id} 已宕机。")
            }
        };
        return Some((text, Tone::Plain));
    }
    placed.has_change().then(|| moves(moment, placed))
}

fn moves(moment: &Moment<'_, Dynamo>, placed: &Placed) -> (String, Tone) {
    let lang = moment.lang;
    let moved = placed.moved;
    let keys = placed.keys.len();
    let ideal = placed.ideal.round();
    let has_arrived = moment.circle.is_some_and(|circle| circle.moved_and_arrived() == moved);
    let count = match has_arrived && placed.members.now == placed.members.then {
        true => say!(lang, "{moved} of {keys} keys moved", "{keys} 个键中 {moved} 个已迁移"),
        false => say!(lang, "{moved} of {keys} keys move", "{keys} 个键中 {moved} 个需迁移"),
    };
    // Twice the ideal number of moves is more than randomness explains.
    if moved as f64 > 2.0 * placed.ideal {
        return (
            say!(lang, "{count}; {ideal} would be enough.", "{count}，其实 {ideal} 个就够了。"),
            Tone::Bad,
        );
    }
    let is_joining = |id| moment.cluster.node(id).is_some_and(|node| node.entry().status == Status::Joining);
    let only = if 4 * moved <= keys { "Only " } else { "" };
    let names = moment.names();
    let text = match (shares::sole(placed, |it| it.then), shares::sole(placed, |it| it.before)) {
        (Some(id), _) if has_arrived && is_joining(id) && moment.options().replicas > 1 => say!(
            lang,
            "{} has its own keys, and is fetching copies of others.",
            "{} 自己的键已到齐，还在拉取其他键的副本。",
            names.of(id)
        ),
        (Some(id), _) => say!(
            lang,
            "{only}{count}: those that now map to {}.",
            "{count}，它们现在映射到 {}。",
            names.of(id)
        ),
        (_, Some(id)) => say!(lang, "{only}{count}, all from {}.", "{count}，全部来自 {}。", names.of(id)),
        _ => say!(lang, "{only}{count}.", "{count}。"),
    };
    (text, Tone::Plain)
}

fn balance(moment: &Moment<'_, Dynamo>, placed: &Placed) -> String {
    let lang = moment.lang;
    let keys = placed.keys.len();
    let loads = placed.loads(moment.cluster.nodes().len(), |owners| owners.now);
    let Some((id, most @ 1..)) = moment.node_ids().zip(loads).max_by_key(|(_, load)| *load) else {
        return say!(lang, "The store has no keys.", "存储中没有键。");
    };
    let name = moment.names().of(id);
    if moment.options().weights.is_empty() {
        let ratio = ratio_text(most, keys, placed.members.now.len());
        return say!(
            lang,
            "{name} owns the most keys, {ratio} times the mean.",
            "{name} 的键最多，是平均值的 {ratio} 倍。"
        );
    }
    let weight = moment.options().weight(id);
    say!(
        lang,
        "With weight {weight}, {name} owns {most} of {keys} keys.",
        "{name} 的权重为 {weight}，负责 {keys} 个键中的 {most} 个。"
    )
}

pub(super) fn of_walk(walk: &Walk<'_>) -> (String, Tone) {
    let lang = walk.moment.lang;
    let key = &walk.place.key;
    let urgent = not_running(walk.moment).or_else(|| Some((requests::harm(walk)?, Tone::Bad)));
    urgent.or_else(|| load(walk)).unwrap_or_else(|| {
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
