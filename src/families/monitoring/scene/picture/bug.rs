//! The line that names a deliberately broken rule.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Text};
use lamplight_scene::{say, word};

use super::View;

/// Names the first broken rule, if there is one.
pub(super) fn line(view: &View) -> Option<Block> {
    let (lang, rules) = (view.lang, &view.options.break_rules);
    let bugs = [
        (rules.ignore_counter_resets, word!(lang, "rate() ignores counter resets", "rate() 忽略计数器重置")),
        (rules.skip_stale_markers, word!(lang, "failed scrapes keep old values", "抓取失败后沿用旧值")),
        (rules.query_before_sync, word!(lang, "queries read unsynced samples", "查询读取未持久化的样本")),
        (rules.fire_without_for, word!(lang, "alerts fire without waiting", "告警不等待就触发")),
        (
            rules.stay_pending_through_gaps,
            word!(lang, "gaps do not reset pending alerts", "中断不会重置待定的告警"),
        ),
        (rules.non_cumulative_buckets, word!(lang, "buckets are not cumulative", "直方图的桶不累计")),
        (rules.discard_after_send, word!(lang, "lines are dropped once sent", "日志行发出后即丢弃")),
        (
            rules.acknowledge_before_sync,
            word!(lang, "unsynced lines are acknowledged", "日志行未持久化就确认"),
        ),
        (rules.forget_ids_on_restart, word!(lang, "the index forgets IDs on restart", "索引重启后忘记 ID")),
    ];
    let (_, bug) = bugs.into_iter().find(|(is_broken, _)| *is_broken)?;
    let label = Label::or(say!(lang, "Deliberate bug: {bug}", "故意引入的错误：{bug}"), bug);
    Some(Text::new(label).tone(Tone::Bad).block())
}
