//! The picture's sentences: how the beliefs differ from the truth, what disturbs the detector, and how it is set.

use lamplight_protocol::{NodeId, Participant};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Text};
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::{Address, Intervention};

use super::{Group, Subject, Truth};
use crate::protocol::{Detector, State, Swim};

fn duration(us: u64) -> String {
    match us / 1_000 {
        ms @ ..10_000 => format!("{ms} ms"),
        ms => format!("{} s", ms / 1_000),
    }
}

fn note(text: String, short: String, tone: Tone) -> Text {
    Text::new(Label::or(text, short)).tone(tone)
}

pub(super) fn verdict(group: &Group) -> Text {
    let verdict = comparison(group);
    // A broken rule may be violated in a way that this line does not cover.
    if verdict.tone == Tone::Good && bug(group).is_some() { verdict.tone(Tone::Plain) } else { verdict }
}

fn comparison(group: &Group) -> Text {
    let lang = group.lang;
    let Some(subject) = group.focus() else {
        let text = say!(lang, "No node is suspected or listed as dead.", "没有节点被怀疑或被记为死亡。");
        return Text::new(text).tone(Tone::Good).bold();
    };
    let wronged = group.subjects.iter().filter(|it| it.truth == Truth::Up && !it.dead_for.is_empty());
    if let count @ 2.. = wronged.count() {
        let text = say!(
            lang,
            "{count} healthy nodes are wrongly listed as dead.",
            "{count} 个健康节点被误记为死亡。"
        );
        let slow = group.subjects.iter().find(|it| it.truth == Truth::Slow && !it.dead_for.is_empty());
        let long = slow.map_or_else(
            || text.clone(),
            |it| {
                say!(
                    lang,
                    "{text} So is {}, which is only slow.",
                    "{text}只是缓慢的 {} 也被记为死亡。",
                    it.id
                )
            },
        );
        return note(long, text, Tone::Bad).bold();
    }
    let Subject { id, truth, alive_for, suspected_by, dead_for } = *subject;
    let all = group.observers.len() - u16::from(group.observers.contains(id));
    let (dead, suspected) = (dead_for.len(), suspected_by.len());
    let unaware = alive_for.len() + suspected;
    let fact = fact(id, truth, lang);
    // The focus is on a healthy node if any is listed as dead.
    if dead > 0 && matches!(truth, Truth::Slow | Truth::Paused) {
        let state = truth.text(lang);
        return note(
            say!(
                lang,
                "{id} is {state}, and listed as dead by {dead} of {all} peers. No healthy node is.",
                "{id} {state}，被 {dead}/{all} 个节点记为死亡。没有健康节点被判死。"
            ),
            say!(lang, "No healthy node is listed as dead.", "没有健康节点被记为死亡。"),
            Tone::Contender,
        )
        .bold();
    }
    let (text, tone) = match truth.is_gone() {
        false if dead > 0 => (
            say!(
                lang,
                "{fact}, but listed as dead by {dead} of {all} peers.",
                "{fact}，却被 {dead}/{all} 个节点记为死亡。"
            ),
            Tone::Bad,
        ),
        false => (
            say!(
                lang,
                "{fact}, but suspected by {suspected} of {all} peers.",
                "{fact}，却被 {suspected}/{all} 个节点怀疑。"
            ),
            Tone::Contender,
        ),
        true if unaware > 0 => (
            say!(
                lang,
                "{fact}: unconfirmed by {unaware} of {all} peers.",
                "{fact}，仍被 {unaware}/{all} 个节点视为成员。"
            ),
            Tone::Contender,
        ),
        true if all == 0 => (say!(lang, "No member is running.", "没有成员在运行。"), Tone::Plain),
        true => (say!(lang, "{fact}, and every member knows.", "{fact}，所有成员都已知道。"), Tone::Good),
    };
    Text::new(Label::or(text, fact)).tone(tone).bold()
}

fn fact(id: NodeId, truth: Truth, lang: Lang) -> String {
    match truth {
        Truth::Down => say!(lang, "{id} has crashed", "{id} 已崩溃"),
        Truth::Left => say!(lang, "{id} has left", "{id} 已退出"),
        Truth::Paused => say!(lang, "{id} is paused", "{id} 只是暂停"),
        Truth::Starting => say!(lang, "{id} is starting", "{id} 正在启动"),
        Truth::Slow => say!(lang, "{id} is only slow", "{id} 只是缓慢"),
        Truth::Up => say!(lang, "{id} is up", "{id} 在运行"),
    }
}

pub(super) fn cause(group: &Group) -> Text {
    let cause = slow_node(group).or_else(|| cut(group)).or_else(|| lasting_split(group));
    cause.or_else(|| jitter(group)).unwrap_or_else(|| record(group))
}

fn slow_node(group: &Group) -> Option<Text> {
    let lang = group.lang;
    let id = group.subjects.iter().find(|subject| subject.truth == Truth::Slow)?.id;
    let node = group.cluster.node(id)?;
    let stall = duration(u64::from(node.slow_ms()) * 1_000);
    let accuses = group.subjects.iter().any(|it| it.truth == Truth::Up && it.dead_for.contains(id));
    Some(match node.health() + 1 {
        1 if accuses && group.options.detector.probes() => note(
            say!(
                lang,
                "{id} is slow, so it misses Acks. Its peers believe its accusations when they hear them.",
                "{id} 很慢，因此错过 Ack。其他节点听到它的指控就会相信。"
            ),
            say!(lang, "Slow {id} misses Acks, and spreads the blame.", "{id} 太慢而错过 Ack，并散布指控。"),
            Tone::Bad,
        ),
        1 => note(
            say!(
                lang,
                "{id} is slow: it sends and receives only once every {stall}.",
                "{id} 很慢：每 {stall} 才收发一次消息。"
            ),
            say!(lang, "{id} handles messages only every {stall}.", "{id} 每 {stall} 才收发一次消息。"),
            Tone::Bad,
        ),
        factor => note(
            say!(
                lang,
                "{id} is slow. Lifeguard makes it doubt itself and probe {factor}× less often.",
                "{id} 很慢。Lifeguard 让它怀疑自己，把探测周期延长到 {factor} 倍。"
            ),
            say!(
                lang,
                "{id} doubts itself, and probes {factor}× less often.",
                "{id} 怀疑自己，探测周期延长到 {factor} 倍。"
            ),
            Tone::Contender,
        ),
    })
}

fn cut(group: &Group) -> Option<Text> {
    let (network, lang) = (group.cluster.network(), group.lang);
    if network.is_whole() {
        return None;
    }
    let is_open = |from, to| from == to || network.is_open(Address::Node(from), Address::Node(to));
    let ids = || group.subjects.iter().map(|subject| subject.id);
    let (from, to) = ids().find_map(|from| Some((from, ids().find(|to| !is_open(from, *to))?)))?;
    if !is_open(to, from) && !ids().any(|via| is_open(from, via) && is_open(via, to)) {
        let is_isolated =
            |id: &NodeId| ids().all(|other| other == *id || !(is_open(*id, other) || is_open(other, *id)));
        let text = match [from, to].into_iter().find(is_isolated) {
            Some(id) => say!(
                lang,
                "A partition isolates {id} from all its peers.",
                "网络分区把 {id} 与其他所有节点隔开。"
            ),
            None => say!(
                lang,
                "A partition separates {from}'s side from {to}'s.",
                "网络分区隔开了 {from} 一侧和 {to} 一侧。"
            ),
        };
        return Some(Text::new(text).tone(Tone::Bad));
    }
    let (lost, link) = if is_open(to, from) {
        (say!(lang, "Messages from {from} to {to} are lost.", "从 {from} 到 {to} 的消息会丢失。"), "→")
    } else {
        (say!(lang, "The {from} – {to} link is cut both ways.", "{from} 与 {to} 之间的链路双向断开。"), "–")
    };
    Some(match group.cluster.monitor().quality.indirect_acks {
        0 => Text::new(lost).tone(Tone::Bad),
        count => note(
            say!(
                lang,
                "{lost} Probes that succeeded through a third node: {count}.",
                "{lost}经第三个节点成功的探测：{count} 次。"
            ),
            say!(
                lang,
                "{from} {link} {to} is cut. Probes via helpers: {count}.",
                "{from} {link} {to} 断开。间接探测成功：{count} 次。"
            ),
            Tone::Contender,
        ),
    })
}

fn lasting_split(group: &Group) -> Option<Text> {
    let (lang, cluster) = (group.lang, group.cluster);
    let is_split = group.subjects.iter().any(|it| it.truth == Truth::Up && !it.dead_for.is_empty());
    if !(is_split && group.options.detector.probes() && group.options.break_rules.never_contact_the_dead) {
        return None;
    }
    let mut past = cluster.setup().script.iter().filter(|scripted| scripted.at_us < cluster.now_us());
    let text = if past.any(|scripted| matches!(scripted.act, Intervention::Partition { .. })) {
        say!(
            lang,
            "The partition is over, but its false alarms remain.",
            "网络分区已经恢复，误报却依然存在。"
        )
    } else {
        say!(lang, "No link is cut now.", "现在网络是连通的。")
    };
    Some(Text::new(text))
}

/// The rule that is broken on purpose.
pub(super) fn bug(group: &Group) -> Option<Text> {
    let (lang, rules) = (group.lang, group.options.break_rules);
    let rule = Swim::RULES.iter().find(|rule| {
        let mut with_rule = rules;
        with_rule.break_rule(rule.index);
        with_rule == rules
    })?;
    let name = match group.options.detector {
        Detector::Heartbeat | Detector::Phi => word!(lang, "Heartbeats", "心跳"),
        Detector::Swim => "SWIM",
        Detector::Lifeguard => "Lifeguard",
    };
    let (sentence, short) = match rule.name {
        "never_contact_the_dead" => (
            word!(
                lang,
                "Nodes never contact those that they list as dead.",
                "节点从不联系已记为死亡的节点。"
            ),
            word!(lang, "“dead” nodes get no pings", "不再联系被判死的节点"),
        ),
        other => (Swim::rule_text(other, lang)?, word!(lang, "a rule is broken", "违反一条规则")),
    };
    let text = say!(lang, "{name}. Deliberate bug: {sentence}", "{name}。故意引入的缺陷：{sentence}");
    Some(note(text, say!(lang, "Deliberate bug: {short}", "故意引入的缺陷：{short}"), Tone::Bad))
}

fn jitter(group: &Group) -> Option<Text> {
    let (lang, jitter_us) = (group.lang, group.cluster.network().options().jitter_us_mean);
    let (jitter, mistakes) = (duration(jitter_us), group.cluster.monitor().quality.false_positives);
    (jitter_us >= group.options.period_us / 10 && jitter_us >= 1_000).then(|| {
        let tone = if mistakes > 0 { Tone::Bad } else { Tone::Plain };
        if let Some(took) = group.cluster.monitor().quality.detection_us.map(duration) {
            let short = say!(
                lang,
                "Detection took {took}. False alarms: {mistakes}.",
                "检测用时 {took}。误报 {mistakes} 次。"
            );
            return note(
                say!(lang, "Mean jitter: {jitter}. {short}", "平均抖动 {jitter}。{short}"),
                short,
                tone,
            );
        }
        note(
            say!(
                lang,
                "Jitter delays messages by {jitter} on average. False alarms so far: {mistakes}.",
                "网络抖动使消息平均延迟 {jitter}。累计误报：{mistakes} 次。"
            ),
            say!(
                lang,
                "Mean jitter: {jitter}. False alarms: {mistakes}.",
                "平均抖动 {jitter}。误报 {mistakes} 次。"
            ),
            tone,
        )
    })
}

/// How the detector has done so far.
fn record(group: &Group) -> Text {
    let (lang, quality) = (group.lang, &group.cluster.monitor().quality);
    let mistakes = quality.false_positives;
    let short = say!(lang, "False alarms: {mistakes}.", "误报 {mistakes} 次。");
    let has_left = |it: &Subject| {
        let lists_as_left =
            |id| group.cluster.node(id)?.view().get(it.id.index()).filter(|it| it.state == State::Left);
        it.truth == Truth::Left && group.observers.iter().any(|id| lists_as_left(id).is_some())
    };
    let text = match (quality.detection_us.map(duration), quality.refutations) {
        _ if group.focus().is_some_and(has_left) => {
            say!(lang, "It announced that it was leaving.", "它主动宣布了退出。")
        }
        (Some(took), _) => say!(lang, "Detection took {took}. {short}", "检测用时 {took}。{short}"),
        (None, count @ 1..) => {
            say!(lang, "Accusations refuted: {count}. {short}", "已反驳 {count} 次指控。{short}")
        }
        (None, 0) => short.clone(),
    };
    note(text, short, Tone::Plain)
}

pub(super) fn detector(group: &Group) -> Label {
    let (options, lang) = (group.options, group.lang);
    let (period, timeout) = (duration(options.period_us), duration(options.timeout_us));
    let (threshold, helpers) = (options.phi_threshold, options.indirect_probes);
    let name = match options.detector {
        Detector::Heartbeat => {
            return Label::or(
                say!(
                    lang,
                    "Heartbeats every {period}. A node is dead after {timeout} of silence.",
                    "每 {period} 一次心跳。静默 {timeout} 即判为死亡。"
                ),
                say!(lang, "Heartbeats, with a fixed timeout of {timeout}", "心跳，固定超时 {timeout}"),
            );
        }
        Detector::Phi => {
            return Label::or(
                say!(
                    lang,
                    "Heartbeats every {period}. φ grows with unusual silence; at {threshold}, a node is dead.",
                    "每 {period} 一次心跳。静默越反常 φ 越大，达到 {threshold} 即判为死亡。"
                ),
                say!(
                    lang,
                    "Heartbeats. A node is dead at φ = {threshold}.",
                    "心跳。φ 达到 {threshold} 即判为死亡。"
                ),
            );
        }
        Detector::Swim => "SWIM",
        Detector::Lifeguard => "Lifeguard",
    };
    let probe = if helpers == 0 {
        word!(lang, "nodes ping each other", "节点互相探测")
    } else {
        word!(lang, "nodes ping each other, directly and then via peers", "节点先直接、再经其他节点互相探测")
    };
    match options.suspicion_periods {
        0 => Label::or(
            say!(lang, "{name}: {probe}. No Ack means dead.", "{name}：{probe}。没有 Ack 即判为死亡。"),
            say!(lang, "{name}: a failed probe means dead.", "{name}：探测不到即判为死亡。"),
        ),
        _ => Label::or(
            say!(
                lang,
                "{name}: {probe}. No Ack: suspect, then dead.",
                "{name}：{probe}。没有 Ack 则先怀疑，后判死。"
            ),
            say!(lang, "{name}: no Ack means suspect, then dead.", "{name}：没有 Ack 则先怀疑，后判死。"),
        ),
    }
}
