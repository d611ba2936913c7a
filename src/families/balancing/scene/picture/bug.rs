//! The line that names a deliberately broken rule.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Text};
use lamplight_scene::{say, word};

use super::View;

/// Names the first broken rule, if there is one.
pub(super) fn line(view: &View) -> Option<Block> {
    let (lang, rules) = (view.lang, &view.options.break_rules);
    let bugs = [
        (rules.bunch_weights, word!(lang, "a server's turns come in a row", "连续选中同一个服务器")),
        (rules.leak_on_timeout, word!(lang, "timed-out attempts stay counted", "超时的尝试仍计为在途")),
        (
            rules.forward_both_results,
            word!(lang, "both hedged results are sent on", "对冲的两个结果都被转发"),
        ),
        (rules.retry_ignores_health, word!(lang, "retries ignore server health", "重试不考虑健康状态")),
        (rules.eject_without_limit, word!(lang, "ejections have no limit", "摘除数量不受限制")),
        (rules.timeouts_skip_budget, word!(lang, "some retries skip the budget", "超时后的重试不计入预算")),
        (rules.retry_past_breaker, word!(lang, "retries bypass the open breaker", "重试绕过熔断器")),
        (rules.ignore_failed_probe, word!(lang, "a failed probe is ignored", "忽略失败的探测请求")),
        (rules.reuse_request_ids, word!(lang, "request IDs are reused", "重复使用请求 ID")),
    ];
    let (_, bug) = bugs.into_iter().find(|(is_broken, _)| *is_broken)?;
    let label = Label::or(say!(lang, "Deliberate bug: {bug}", "故意引入的错误：{bug}"), bug);
    Some(Text::new(label).tone(Tone::Bad).block())
}
