//! Compares what the nodes show with what really happened.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::{say, word};
use lamplight_sim::Address;
use serde_json::Value;

use super::Scene;
use super::snapshot::Snapshot;
use super::values::{bare, items, text};
use crate::guest::figure::Topic;
use crate::node::monitor::exchanges::Exchange;
use crate::text::{VALUE_CHARS_MAX, clipped};

type Headline = (String, Tone);

const GROUPS_MAX: usize = 3;
const CLAUSES_CHARS_MAX: usize = 60;

pub(super) fn of(scene: &Scene) -> Option<Headline> {
    let headline = match scene.figure.about.as_ref()? {
        Topic::Detector { field } => detector(scene, field),
        Topic::Counter { field } => counter(scene, field),
        Topic::Replicas { field } => replicas(scene, field),
        Topic::Decision => Some(decision(scene)),
        Topic::Store { field, .. } => bad_answer(scene)
            .filter(|_| scene.moment.shows("clients"))
            .or_else(|| cut_off(scene).filter(|_| scene.is_about_cap()))
            .or_else(|| replicas(scene, field)),
        Topic::Snapshot { .. } => Snapshot::of(scene).map(|it| it.headline(scene)),
    };
    // Without a headline, the picture would move up.
    let up = scene.moment.cluster.nodes().iter().flatten().count();
    let nodes = scene.moment.cluster.setup().nodes;
    headline.or_else(|| {
        Some((
            say!(scene.lang, "Nodes running: {up} of {nodes}.", "{nodes} 个节点中有 {up} 个在运行。"),
            Tone::Plain,
        ))
    })
}

fn detector(scene: &Scene, field: &str) -> Option<Headline> {
    let lang = scene.lang;
    let judge = |node: NodeId, (name, guess): (Option<&Value>, &Value)| {
        let other = scene.node_named(name?)?;
        let is_up = scene.moment.cluster.node(other).is_some();
        let (node, other) = (scene.name(node), scene.name(other));
        Some(match (guess.as_str(), is_up) {
            (Some("alive"), true) => (
                say!(
                    lang,
                    "{node} thinks {other} is alive, and it is.",
                    "{node} 认为 {other} 还活着，确实如此。"
                ),
                Tone::Plain,
            ),
            (Some("dead"), false) => (
                say!(
                    lang,
                    "{node} thinks {other} is dead, and it is.",
                    "{node} 认为 {other} 已宕机，确实如此。"
                ),
                Tone::Plain,
            ),
            (Some("alive"), false) => (
                say!(
                    lang,
                    "{node} thinks {other} is alive, but it crashed.",
                    "{node} 以为 {other} 还活着，其实它已崩溃。"
                ),
                Tone::Bad,
            ),
            (Some("dead"), true) => (
                say!(
                    lang,
                    "{node} thinks {other} is dead, but it is not.",
                    "{node} 以为 {other} 已宕机，其实并没有。"
                ),
                Tone::Bad,
            ),
            _ => (
                say!(lang, "{node} knows nothing about {other} yet.", "{node} 还不知道 {other} 的状况。"),
                Tone::Plain,
            ),
        })
    };
    let all = scene
        .shown(field)
        .flat_map(|(node, shown)| items(shown).into_iter().filter_map(move |it| judge(node, it)));
    all.min_by_key(|(_, tone)| *tone != Tone::Bad)
}

fn counter(scene: &Scene, field: &str) -> Option<Headline> {
    let lang = scene.lang;
    let delta = |it: &Exchange| it.command.fields().get("delta").and_then(Value::as_i64).unwrap_or(1);
    let updates = || scene.exchanges.latest.iter().filter(|it| it.command.kind() != "read");
    let sent = updates().map(|it| delta(it)).fold(0, i64::saturating_add);
    let counts =
        Vec::from_iter(scene.moment.node_ids().filter_map(|node| Some((node, scene.integer(node, field)?))));
    let &(_, count) = counts.first().filter(|_| !scene.exchanges.is_partial)?;
    let name = scene.label(field);
    if counts.iter().any(|it| it.1 != count) {
        return Some((
            say!(
                lang,
                "Actual {name}: {sent}. The nodes' counts differ.",
                "实际{name}数为 {sent}，各节点的计数不同。"
            ),
            Tone::Plain,
        ));
    }
    // An update without a response may or may not have been counted.
    let open = || updates().filter(|it| it.response().is_none()).map(|it| delta(it));
    let least = open().filter(|it| *it > 0).fold(sent, i64::saturating_sub);
    let most = open().filter(|it| *it < 0).fold(sent, i64::saturating_sub);
    Some(match (least..=most).contains(&count) {
        true => (
            say!(lang, "Actual {name}: {sent}. Counted: {count}.", "实际{name}数为 {sent}，计数为 {count}。"),
            Tone::Plain,
        ),
        false => (
            say!(
                lang,
                "Actual {name}: {sent}, but {count} counted.",
                "实际{name}数为 {sent}，却记成了 {count}。"
            ),
            Tone::Bad,
        ),
    })
}

/// Which running nodes have which values.
fn replicas(scene: &Scene, field: &str) -> Option<Headline> {
    let lang = scene.lang;
    let comma = word!(lang, ", ", "、");
    let keys = Vec::from_iter(scene.shown(field).flat_map(|(_, shown)| items(shown)).map(|(key, _)| key));
    let has_several_keys = keys.iter().any(|key| Some(key) != keys.first());
    let entry = |(key, item): (Option<&Value>, &Value)| {
        let value = text(scene.figure, bare(item), lang);
        match key.filter(|_| has_several_keys) {
            Some(key) => format!("{}={value}", text(scene.figure, key, lang)),
            None => value,
        }
    };
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for (node, shown) in scene.shown(field) {
        let mut values = Vec::from_iter(items(shown).into_iter().map(entry));
        // The order in which keys arrived is no difference between replicas.
        if has_several_keys {
            values.sort();
        }
        let values = values.join(comma);
        match groups.iter_mut().find(|(known, _)| *known == values) {
            Some((_, nodes)) => nodes.push(scene.name(node)),
            None => groups.push((values, vec![scene.name(node)])),
        }
    }
    let clause = |(values, nodes): &(String, Vec<String>)| {
        let (who, has) = match nodes.split_last()? {
            (only, []) => (only.clone(), word!(lang, "has", "上")),
            (last, rest) => {
                (say!(lang, "{} and {last}", "{} 和 {last}", rest.join(comma)), word!(lang, "have", "上"))
            }
        };
        Some(match clipped(values, VALUE_CHARS_MAX).as_str() {
            "" => say!(lang, "{who} {has} nothing", "{who} 是空的"),
            values => say!(lang, "{who} {has} {values}", "{who} {has}存有 {values}"),
        })
    };
    let clauses = Vec::from_iter(groups.iter().filter_map(clause)).join(word!(lang, "; ", "，"));
    match groups.len() {
        0 => None,
        1..=GROUPS_MAX if clauses.chars().count() <= CLAUSES_CHARS_MAX || groups.len() == 1 => {
            Some((say!(lang, "{clauses}.", "{clauses}。"), Tone::Plain))
        }
        _ => Some((say!(lang, "The replicas differ.", "各副本不一致。"), Tone::Plain)),
    }
}

/// A client's name, and the value in its response.
fn told(scene: &Scene, exchange: &Exchange) -> Option<(String, String)> {
    let value = exchange.response()?.fields().remove("value")?;
    Some((scene.name(exchange.client), text(scene.figure, &value, scene.lang)))
}

/// Only a response is a decision. A node's value may be a mere vote.
fn decision(scene: &Scene) -> Headline {
    let lang = scene.lang;
    let mut values = scene.exchanges.latest.iter().filter_map(|it| told(scene, it)).map(|(_, value)| value);
    let Some(first) = values.next() else {
        return (say!(lang, "No decision has been announced.", "还没有宣布任何决定。"), Tone::Plain);
    };
    match values.find(|value| *value != first) {
        Some(second) => (
            say!(lang, "Two decisions: {first}, and also {second}.", "出现了两个决定：{first} 和 {second}。"),
            Tone::Bad,
        ),
        None => (say!(lang, "Announced so far: {first}.", "目前宣布的决定：{first}。"), Tone::Plain),
    }
}

/// A client that waits for an isolated node.
fn cut_off(scene: &Scene) -> Option<Headline> {
    let moment = scene.moment;
    let network = moment.cluster.network();
    let (client, node) = moment.cluster.clients().iter().zip(moment.node_ids()).find(|(client, node)| {
        let mut others = moment.node_ids().filter(|other| other != node);
        client.outstanding.is_some()
            && others.all(|other| !network.is_open(Address::Node(other), Address::Node(*node)))
    })?;
    let (who, node) = (scene.name(client.id), scene.name(node));
    let text = say!(scene.lang, "{who} waits, but {node} is cut off.", "{who} 在等待，{node} 却被隔开了。");
    Some((text, Tone::Plain))
}

/// A failure or a stale read, until the next request.
fn bad_answer(scene: &Scene) -> Option<Headline> {
    let lang = scene.lang;
    let sentence = scene.moment.cluster.clients().iter().find_map(|client| {
        let last = scene.exchanges.latest.iter().rfind(|it| it.client == client.id)?;
        let (answered, _) = last.answered.as_ref()?;
        if scene.exchanges.latest.iter().any(|it| it.asked > *answered) {
            return None;
        }
        if last.has_failed() {
            return Some(say!(
                lang,
                "{}'s request did not complete.",
                "{} 的请求没能完成。",
                scene.name(client.id)
            ));
        }
        let newer = text(scene.figure, &scene.store.as_ref()?.missed_by(last)?, lang);
        let (who, value) = told(scene, last)?;
        Some(say!(
            lang,
            "{who} read {value} after {newer} was saved.",
            "{newer} 已写入，{who} 却读到 {value}。"
        ))
    });
    Some((sentence?, Tone::Bad))
}
