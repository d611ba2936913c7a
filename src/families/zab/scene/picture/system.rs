//! The line that names the system, and the rule that is broken on purpose.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Label, Text};
use lamplight_scene::{Lang, say, word};

use super::ensemble::Ensemble;
use crate::protocol::Options;

/// A bug takes this many lines.
pub(super) fn line(ensemble: &Ensemble<'_>, lines: u8) -> Text {
    let lang = ensemble.lang;
    let Some(bug) = bug(ensemble.moment.options(), lang) else {
        return Text::new(word!(
            lang,
            "ZooKeeper, replicated by the Zab protocol",
            "ZooKeeper，由 Zab 协议复制"
        ));
    };
    let short = say!(lang, "Deliberate bug: {bug}.", "故意引入的缺陷：{bug}。");
    let text = Label::or(say!(lang, "ZooKeeper. {short}", "ZooKeeper。{short}"), short);
    Text::new(text).tone(Tone::Bad).lines(lines)
}

pub(super) fn bug(options: &Options, lang: Lang) -> Option<&'static str> {
    let rules = options.break_rules;
    let bugs = [
        (
            rules.ack_before_fsync,
            word!(lang, "followers acknowledge before writing to disk", "跟随者在写盘之前就确认"),
        ),
        (
            rules.ack_newleader_before_fsync,
            word!(
                lang,
                "followers acknowledge a history before it is on disk",
                "跟随者在历史落盘之前就确认它"
            ),
        ),
        (
            rules.epoch_before_history,
            word!(lang, "followers store the epoch before its history", "跟随者先保存纪元，后保存历史"),
        ),
        (
            rules.skip_truncation,
            word!(lang, "the leader does not truncate a diverged log", "领导者不截断有分歧的日志"),
        ),
        (rules.hole_in_committed_log, word!(lang, "catching up can skip transactions", "追赶时可能漏掉事务")),
        (
            rules.propose_only_to_synced,
            word!(lang, "joining followers get no proposals", "加入中的跟随者收不到提议"),
        ),
        (rules.elect_by_id, word!(lang, "elections ignore the servers' histories", "选举忽略服务器的历史")),
        (
            rules.sync_without_quorum,
            word!(lang, "the leader answers sync without a quorum", "领导者不询问法定人数就响应 sync"),
        ),
        (
            rules.connect_without_zxid_check,
            word!(lang, "servers accept clients that are ahead of them", "服务器接受比自己更新的客户端"),
        ),
        (
            rules.skip_missed_watches,
            word!(lang, "watches miss changes during a reconnect", "监视会漏掉重连期间的变更"),
        ),
        (
            options.forget_accepted_epoch,
            word!(lang, "a restart forgets the promised epoch", "重启后忘记已承诺的纪元"),
        ),
    ];
    bugs.into_iter().find_map(|(is_on, text)| is_on.then_some(text))
}
