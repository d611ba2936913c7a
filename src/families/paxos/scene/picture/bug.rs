//! The note that says which rule is broken on purpose.

use lamplight_scene::model::Tone;
use lamplight_scene::{Lang, Portray, say, word};

use super::Note;

/// What the first broken rule does. Disjoint quorums have [`super::quorum_note`] instead.
pub(in crate::scene) fn bug_note<P: Portray, R: Copy + PartialEq>(
    broken: R,
    break_rule: fn(&mut R, u8),
    lang: Lang,
) -> Option<Note> {
    let rule = P::RULES.iter().find(|rule| {
        let mut with_rule = broken;
        break_rule(&mut with_rule, rule.index);
        with_rule == broken && rule.name != "allow_disjoint_quorums"
    })?;
    let text = P::rule_text(rule.name, lang).unwrap_or(rule.meaning);
    let uncited = [" (violates", "（违反"].iter().find_map(|citation| text.split_once(citation));
    let text = uncited.map_or(text, |(text, _)| text).trim();
    Some(Note::or(
        say!(lang, "Deliberate bug: {text}", "故意引入的缺陷：{text}"),
        say!(lang, "Deliberate bug: {}.", "故意引入的缺陷：{}。", summary(rule.name, lang)),
        Tone::Bad,
    ))
}

fn summary(name: &str, lang: Lang) -> &'static str {
    match name {
        "ignore_accepted_value" => word!(lang, "reported values are ignored", "忽略报告的值"),
        "adopt_lowest_ballot" => word!(lang, "the oldest report is adopted", "沿用最旧的报告"),
        "forget_promise_at_restart" => word!(lang, "a restart erases promises", "重启后忘记承诺"),
        "forget_accepted_at_restart" => word!(lang, "a restart erases values", "重启后忘记已接受的值"),
        "promise_before_durable" | "accept_before_durable" => {
            word!(lang, "replies come before fsync", "落盘之前就响应")
        }
        "promise_below_promise" | "accept_below_promise" => {
            word!(lang, "promises are not kept", "不信守承诺")
        }
        "prepare_before_durable" | "forget_tried_at_restart" | "reuse_ballot_after_restart" => {
            word!(lang, "a ballot can be used twice", "编号可能被重复使用")
        }
        "lost_disk_rejoins" | "damaged_disk_rejoins" => {
            word!(lang, "nodes vote after data loss", "丢失数据后仍然投票")
        }
        _ => word!(lang, "a rule is switched off", "关闭了一条规则"),
    }
}
