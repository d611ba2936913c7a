//! What a reader can type or adjust: operations, the slider and the options.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Prompt;
use lamplight_scene::scenario::spelling::with_milliseconds;
use lamplight_scene::slider::Slider;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use crate::protocol::{Operation, State, Swim};

const SLIDER_MS_MAX: u32 = 2_000;

pub(super) fn prompt(label: &str, example: &str) -> Prompt {
    Prompt { label: label.to_owned(), example: example.to_owned() }
}

pub(super) fn operation_text(operation: Operation) -> String {
    match operation {
        Operation::Leave => "leave".to_owned(),
        Operation::Join => "join".to_owned(),
        Operation::Slow { ms, stalls: 0 } => format!("slow {ms}"),
        Operation::Slow { ms, stalls } => format!("slow {ms} {stalls}"),
    }
}

pub(super) fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
    let slow =
        |ms: &str, stalls: &str| Some(Operation::Slow { ms: ms.parse().ok()?, stalls: stalls.parse().ok()? });
    let text = with_milliseconds(text, "slow").to_ascii_lowercase();
    let operation = match text.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["leave"] => Some(Operation::Leave),
        ["join"] => Some(Operation::Join),
        ["slow", ms] => slow(ms, "0"),
        ["slow", ms, stalls] => slow(ms, stalls),
        _ => None,
    };
    operation.ok_or_else(|| {
        say!(
            lang,
            "Type “leave”, “join”, “slow MS” or “slow MS STALLS”, with whole numbers up to 65535.",
            "请输入 leave、join、“slow 毫秒数”或“slow 毫秒数 停滞次数”，数字为不超过 65535 的整数。"
        )
    })
}

pub(super) fn operations(node: &Swim, lang: Lang) -> Vec<Prompt> {
    let speed = match node.slow_ms() {
        0 => prompt(word!(lang, "Slow down", "变慢"), "slow 1000"),
        _ => prompt(word!(lang, "Restore speed", "恢复速度"), "slow 0"),
    };
    let membership = node.own().map(|own| match own.state {
        State::Left => prompt(word!(lang, "Rejoin", "重新加入"), "join"),
        _ => prompt(word!(lang, "Leave the group", "退出成员组"), "leave"),
    });
    [speed].into_iter().chain(membership).collect()
}

pub(super) fn slider(cluster: &Cluster<Swim>, lang: Lang) -> Slider {
    let first = cluster.node(NodeId(0));
    let (nodes, ms) = (Vec::from_iter(first.map(|_| NodeId(0))), u32::from(first.map_or(0, Swim::slow_ms)));
    Slider::new(word!(lang, "n1 stall", "n1 停滞"), "slow", nodes, 0..=SLIDER_MS_MAX.max(ms), ms)
        .in_steps_of(100, "ms")
}

pub(super) fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "detector" => word!(lang, "Failure detector", "故障检测器"),
        "period_us" => word!(lang, "Period", "周期"),
        "timeout_us" => word!(lang, "Fixed timeout", "固定超时"),
        "phi_threshold" => word!(lang, "φ threshold", "φ 阈值"),
        "phi_window" => word!(lang, "φ window, samples", "φ 窗口（样本数）"),
        "phi_deviation_us_min" => word!(lang, "φ min deviation", "φ 最小标准差"),
        "phi_pause_us" => word!(lang, "φ acceptable pause", "φ 可接受停顿"),
        "ack_timeout_us" => word!(lang, "Ack timeout", "Ack 超时"),
        "fixed_ack_timeout" => word!(lang, "Fixed Ack timeout", "固定 Ack 超时"),
        "indirect_probes" => word!(lang, "Indirect probes", "间接探测数"),
        "suspicion_periods" => word!(lang, "Suspicion timeout, periods", "怀疑超时（周期数）"),
        "confirmations" => word!(lang, "Lifeguard confirmations", "Lifeguard 确认数"),
        "gossip_fanout" => word!(lang, "Gossip fanout", "Gossip 扇出"),
        "push_pull_periods" => word!(lang, "Push-pull interval, periods", "Push-pull 间隔（周期数）"),
        _ => return None,
    })
}
