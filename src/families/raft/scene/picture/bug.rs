//! The line that says which rule is broken on purpose.

use lamplight_protocol::Participant;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Text};
use lamplight_scene::{Lang, Portray, say, word};

use super::situation::Situation;
use crate::Server;

pub(super) fn line(now: &Situation<'_>) -> Option<Text> {
    let (lang, rules) = (now.lang, now.moment.options().break_rules);
    let rule = Server::RULES.iter().find(|rule| {
        let mut with_rule = rules;
        with_rule.break_rule(rule.index);
        with_rule == rules
    })?;
    let sentence = Server::rule_text(rule.name, lang).unwrap_or(rule.meaning).trim();
    let without_source = sentence.split(" (violates").next().unwrap_or(sentence);
    let text = |what: &str| say!(lang, "Deliberate bug: {what}", "故意引入的缺陷：{what}");
    Some(Text::new(Label::or(text(without_source), text(summary(rule.name, lang)))).tone(Tone::Bad))
}

fn summary(name: &str, lang: Lang) -> &'static str {
    match name {
        "commit_earlier_term" => word!(lang, "commits older terms by count", "按副本数提交旧任期条目"),
        "vote_twice" => word!(lang, "nodes vote twice in a term", "一个任期内多次投票"),
        "answer_before_sync" => word!(lang, "replies come before fsync", "落盘之前就响应"),
        "skip_log_check_on_vote" => word!(lang, "voters do not compare logs", "投票时不比较日志"),
        "read_without_round" => word!(lang, "reads skip the leader check", "读取前不确认领导权"),
        "read_after_lease_expiry" => word!(lang, "reads outlast the lease", "租约到期后仍提供读取"),
        "ignore_sessions" => word!(lang, "retries are applied again", "重试的命令被再次执行"),
        "heed_removed_server" => word!(lang, "removed nodes are heeded", "理会已移除节点的拉票"),
        _ => word!(lang, "a rule of Raft is broken", "违反了 Raft 的一条规则"),
    }
}
