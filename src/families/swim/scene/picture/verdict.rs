//! The headline: how the beliefs differ from the truth, or else what disturbs the detector.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::say;
use lamplight_sim::Address;

use super::{Group, Subject, Truth, duration};

pub(super) fn of(group: &Group) -> (String, Tone) {
    if let Some(text) = false_alarm(group) {
        return (text, Tone::Bad);
    }
    if group.observers.is_empty() {
        return (say!(group.lang, "No node is taking part.", "目前没有节点参与检测。"), Tone::Plain);
    }
    if let Some(subject) = group.focus().filter(|it| it.truth.is_gone()) {
        return departure(group, subject);
    }
    let trouble = slow_node(group).or_else(|| accusation(group)).or_else(|| cut(group));
    trouble.map_or_else(|| (calm(group), Tone::Plain), |text| (text, Tone::Contender))
}

fn false_alarm(group: &Group) -> Option<String> {
    let lang = group.lang;
    let nodes = group.cluster.monitor().wrongly_dead();
    Some(match (group.name(nodes.first()?), nodes.len()) {
        (id, 1) => say!(lang, "{id} is healthy, but wrongly marked dead.", "健康的 {id} 被误判为死亡。"),
        (_, count) => {
            say!(lang, "{count} healthy nodes are wrongly marked dead.", "{count} 个健康节点被误判为死亡。")
        }
    })
}

fn departure(group: &Group, subject: &Subject) -> (String, Tone) {
    let lang = group.lang;
    let fact = match subject.truth {
        Truth::Left => say!(lang, "{} has left", "{} 已退出", group.name(subject.id)),
        _ => say!(lang, "{} has crashed", "{} 已崩溃", group.name(subject.id)),
    };
    let unaware = subject.alive_for.union(subject.suspected_by);
    let text = if unaware.is_empty() {
        return (say!(lang, "{fact}, and every member knows.", "{fact}，所有成员都已知道。"), Tone::Good);
    } else if group.observers.iter().any(|id| id != subject.id && !unaware.contains(id)) {
        say!(lang, "{fact}, but not every member knows yet.", "{fact}，但还有成员不知道。")
    } else if subject.suspected_by.is_empty() {
        say!(lang, "{fact}, but no member knows yet.", "{fact}，但还没有成员知道。")
    } else {
        say!(lang, "{fact}, but stays a suspect until a timeout.", "{fact}，但超时之前只是被怀疑。")
    };
    (text, Tone::Contender)
}

fn slow_node(group: &Group) -> Option<String> {
    let lang = group.lang;
    let id = group.subjects.iter().find(|subject| subject.truth == Truth::Slow)?.id;
    let node = group.cluster.node(id)?;
    let id = group.name(id);
    let stall = duration(u64::from(node.slow_ms()) * 1_000);
    Some(match node.health() + 1 {
        1 => say!(
            lang,
            "Slow {id} handles messages only every {stall}.",
            "{id} 很慢，每 {stall} 才收发一次消息。"
        ),
        factor => say!(
            lang,
            "Slow {id} doubts itself, and probes {factor}× less often.",
            "慢节点 {id} 怀疑自己，探测周期延长到 {factor} 倍。"
        ),
    })
}

fn accusation(group: &Group) -> Option<String> {
    let lang = group.lang;
    let Subject { id, truth, dead_for, .. } = *group.focus()?;
    let (id, state) = (group.name(id), truth.text(lang));
    let count =
        group.subjects.iter().filter(|it| it.truth == Truth::Up && !it.suspected_by.is_empty()).count();
    Some(if !dead_for.is_empty() {
        say!(lang, "{id} is {state}, but marked dead.", "{id} {state}，却被记为死亡。")
    } else if count > 1 {
        say!(
            lang,
            "{count} healthy nodes are suspected, but not marked dead.",
            "{count} 个健康节点被怀疑，但未被记为死亡。"
        )
    } else {
        say!(lang, "{id} is {state}, but under suspicion.", "{id} {state}，却受到怀疑。")
    })
}

fn cut(group: &Group) -> Option<String> {
    let lang = group.lang;
    let network = Some(group.cluster.network()).filter(|network| !network.is_whole())?;
    let is_open = |from, to| from == to || network.is_open(Address::Node(from), Address::Node(to));
    let ids = || group.subjects.iter().map(|subject| subject.id);
    let (from, to) = ids().find_map(|from| Some((from, ids().find(|to| !is_open(from, *to))?)))?;
    let is_isolated =
        |id: &NodeId| ids().all(|other| other == *id || !(is_open(*id, other) || is_open(other, *id)));
    let isolated = [from, to].into_iter().find(is_isolated).map(|id| group.name(id));
    let (is_one_way, has_detour) =
        (is_open(to, from), ids().any(|via| is_open(from, via) && is_open(via, to)));
    let is_named = group.moment.names().role(from).is_some();
    let (from, to) = (group.name(from), group.name(to));
    Some(if let Some(id) = isolated {
        say!(lang, "A partition isolates {id} from all its peers.", "网络分区把 {id} 与其他所有节点隔开。")
    } else if is_one_way && !group.shows_suspicion {
        say!(lang, "{from} cannot reach {to} directly.", "{from} 无法直达 {to}。")
    } else if is_one_way {
        say!(
            lang,
            "{from} cannot reach {to} directly, but neither is suspected.",
            "{from} 无法直达 {to}，但两者都未被怀疑。"
        )
    } else if has_detour && is_named {
        say!(
            lang,
            "The link between {from} and {to} is cut both ways.",
            "{from} 与 {to} 之间的链路双向断开。"
        )
    } else if has_detour {
        say!(lang, "The {from} – {to} link is cut both ways.", "{from} 与 {to} 之间的链路双向断开。")
    } else {
        say!(
            lang,
            "A partition separates {from}'s side from {to}'s.",
            "网络分区隔开了 {from} 一侧和 {to} 一侧。"
        )
    })
}

fn calm(group: &Group) -> String {
    let lang = group.lang;
    let jitter_us = group.cluster.network().options().jitter_us_mean;
    if jitter_us >= (group.options.period_us / 10).max(1_000) {
        say!(
            lang,
            "Jitter delays messages by {} on average.",
            "网络抖动使消息平均延迟 {}。",
            duration(jitter_us)
        )
    } else if !group.shows_suspicion {
        say!(lang, "No node is marked dead.", "没有节点被记为死亡。")
    } else if group.cluster.monitor().quality.refutations > 0 {
        say!(lang, "No node is suspected or marked dead any more.", "已没有节点被怀疑或被记为死亡。")
    } else {
        say!(lang, "No node is suspected or marked dead.", "没有节点被怀疑或被记为死亡。")
    }
}
