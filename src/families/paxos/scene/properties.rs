//! The properties, breakable rules and example conditions, in words.

use lamplight_scene::lang::Language;
use lamplight_scene::model::Prompt;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};

use super::invariant_name;
use crate::protocol::Invariant;

/// The invariants of one decree. Multi-Paxos has them for each slot.
fn of_an_instance(lang: Lang) -> Vec<Property> {
    let invariant = |which, statement| Property::invariant(invariant_name(which, lang), statement);
    vec![
        invariant(
            Invariant::Agreement,
            word!(
                lang,
                "At most one value is chosen in an instance of Paxos.",
                "一个 Paxos 实例最多选定一个值。"
            ),
        ),
        invariant(
            Invariant::Validity,
            word!(
                lang,
                "A proposal carries a value that was requested, and a ballot has only one value.",
                "提案携带的值必须是有人请求过的，且一个提案编号只对应一个值。"
            ),
        ),
        invariant(
            Invariant::LearnedOnlyIfChosen,
            word!(
                lang,
                "A node learns a value only after a quorum has accepted it.",
                "只有接受某个值的节点达到法定人数，学习者才会认定它已被选定。"
            ),
        ),
        invariant(
            Invariant::PromisesKept,
            word!(
                lang,
                "An acceptor never goes below a ballot that it has promised, even after a restart.",
                "接受者不会退回到低于其承诺的编号，即使重启之后也是如此。"
            ),
        ),
        invariant(
            Invariant::AcceptedNeverGoesBack,
            word!(
                lang,
                "An acceptor replaces an accepted proposal only with one of a higher ballot.",
                "接受者只会用编号更高的提案替换已接受的提案。"
            ),
        ),
        invariant(
            Invariant::P2c,
            word!(
                lang,
                "Once a value is chosen, every proposal with a higher ballot carries that value.",
                "一旦某个值被选定，编号更高的提案都携带这个值。"
            ),
        ),
    ]
}

pub(super) fn of_synod(lang: Lang) -> Vec<Property> {
    let mut all = of_an_instance(lang);
    all.push(Property::client_history(
        word!(lang, "Consensus for clients", "客户端所见的共识"),
        word!(
            lang,
            "All clients are told the same value, and some client proposed it.",
            "所有客户端得到同一个值，且该值由某个客户端提出。"
        ),
    ));
    all
}

pub(super) fn of_multi_paxos(lang: Lang) -> Vec<Property> {
    let mut all = of_an_instance(lang);
    all.extend([
        Property::invariant(
            word!(lang, "Linearizable reads", "线性一致读"),
            word!(
                lang,
                "A read reflects every write that was acknowledged before the read arrived.",
                "读操作能看到在它到达之前已确认的所有写入。"
            ),
        ),
        Property::client_history(
            word!(lang, "Linearizability", "线性一致性"),
            word!(
                lang,
                "Every operation appears to take effect at one moment between its request and its response.",
                "每个操作都像是在其请求与响应之间的某一时刻生效。"
            ),
        ),
    ]);
    all
}

/// A rule without an English text here is shown with its doc comment.
pub(super) fn synod_rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "ignore_accepted_value" => Some(word!(
            lang,
            "A proposer ignores a value that is already accepted, and proposes its own.",
            "提议者不理会已被接受的值，仍然提议自己的值。"
        )),
        "adopt_lowest_ballot" => Some(word!(
            lang,
            "A proposer adopts the reported value with the lowest ballot instead of the highest.",
            "提议者采用所报告的编号最低的值，而不是编号最高的值。"
        )),
        "forget_accepted_at_restart" => {
            chinese("重启的接受者记得自己的承诺，却忘记已接受的提案（违反《Paxos Made Simple》§2.5）。")
        }
        "forget_tried_at_restart" => {
            chinese("重启的提议者忘记用过哪些编号，并重复使用其中一个（违反《Paxos Made Simple》§2.5）。")
        }
        "shorten_promise" => Some(word!(
            lang,
            "An acceptor drops its promise when it compacts its log.",
            "接受者压缩日志时丢弃自己的承诺。"
        )),
        "shorten_accepted" => Some(word!(
            lang,
            "An acceptor drops its accepted proposal when it compacts its log.",
            "接受者压缩日志时丢弃已接受的提案。"
        )),
        "shorten_tried" => Some(word!(
            lang,
            "A proposer drops the highest ballot that it has used when it compacts its log.",
            "提议者压缩日志时丢弃自己用过的最高编号。"
        )),
        "count_mixed_ballots" => Some(word!(
            lang,
            "A node counts Accepted responses for different ballots toward one quorum.",
            "节点把不同编号的 Accepted 响应计入同一个法定人数。"
        )),
        "resend_own_value" => Some(word!(
            lang,
            "A proposer resends Accept with its own value instead of the one it first proposed, so one ballot carries two values.",
            "提议者重发 Accept 时改用自己的值，使一个编号对应两个值。"
        )),
        "learn_from_one" => {
            chinese("学习者只凭一条 Accepted 消息就学习某个值（违反《Paxos Made Simple》§2.3）。")
        }
        _ => shared_rule_text(name, lang),
    }
}

/// A rule without an English text here is shown with its doc comment.
pub(super) fn multi_paxos_rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "ignore_accepted_value" => Some(word!(
            lang,
            "A new leader fills a slot with a no-op although a Promise reported an accepted value.",
            "Promise 报告了已接受的值，新领导者却用空操作填充该槽位。"
        )),
        "adopt_lowest_ballot" => Some(word!(
            lang,
            "A new leader adopts the reported value with the lowest ballot instead of the highest.",
            "新领导者采用所报告的编号最低的值，而不是编号最高的值。"
        )),
        "forget_accepted_at_restart" => chinese(
            "重启的接受者记得自己的承诺，却忘记尚不知是否选定的已接受值（违反《Paxos Made Simple》§2.5）。",
        ),
        "reuse_ballot_after_restart" => {
            chinese("重启的提议者重复使用上一个编号（违反《Paxos Made Simple》§2.5）。")
        }
        "trim_promise" => Some(word!(
            lang,
            "An acceptor drops its promise when it compacts its log.",
            "接受者压缩日志时丢弃自己的承诺。"
        )),
        "trim_accepted" => Some(word!(
            lang,
            "When an acceptor compacts its log, it drops accepted values that it does not know to be chosen.",
            "接受者压缩日志时，丢弃尚不知是否选定的已接受值。"
        )),
        "count_acceptance_of_older_ballot" => Some(word!(
            lang,
            "A leader counts an Accepted response for an earlier ballot toward its current one.",
            "领导者把针对较早编号的 Accepted 响应计入当前编号。"
        )),
        "count_trimmed_promise" => chinese(
            "接受者已压缩掉提议者尚未学习的槽位，提议者却仍计入它的 Promise，因而可能用空操作填充已选定的槽位。",
        ),
        "leave_gaps" => chinese("新领导者不填补日志中的空洞（违反《Paxos Made Simple》§3）。"),
        "apply_over_gaps" => {
            chinese("副本尚未学习之前的所有槽位就应用某个槽位（违反《Paxos Made Moderately Complex》）。")
        }
        "read_without_confirmation" => chinese("领导者不确认自己的领导地位就响应读请求。"),
        "read_before_inherited" => chinese("新领导者尚未应用前任可能已选定的槽位就响应读请求。"),
        "confirm_by_older_round" => Some(word!(
            lang,
            "A leader confirms a read with responses to a heartbeat round that began before the read arrived.",
            "领导者用读请求到达之前就已开始的一轮心跳的响应来确认该读请求。"
        )),
        "ignore_sessions" => Some(word!(
            lang,
            "A replica applies a retried command twice if it is chosen in two slots (violates “Bridging Theory and Practice” §6.3).",
            "重试的命令在两个槽位中被选定时，副本把它应用两次（违反《Bridging Theory and Practice》§6.3）。"
        )),
        "snapshot_without_sessions" => Some(word!(
            lang,
            "A node leaves the client sessions out of the snapshots that it sends.",
            "节点发出的快照不包含客户端会话。"
        )),
        "lead_unheard" => chinese("响应达不到法定人数时，领导者不退位。"),
        _ => shared_rule_text(name, lang),
    }
}

/// A rule without an English text here is shown with its doc comment.
fn shared_rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = |text| (lang.language == Language::Zh).then_some(text);
    match name {
        "forget_promise_at_restart" => chinese("重启的接受者记得已接受的提案，却忘记自己的承诺。"),
        "allow_disjoint_quorums" => Some(word!(
            lang,
            "A proposer uses phase 1 and phase 2 quorums that need not intersect: half of the acceptors each, unless the options set them (violates “Flexible Paxos”).",
            "提议者使用不必相交的第一阶段与第二阶段法定人数：若选项未设置，两者各为接受者的一半（违反《Flexible Paxos》）。"
        )),
        "promise_before_durable" => {
            chinese("接受者在承诺持久化之前就发送 Promise（违反《Paxos Made Simple》§2.5）。")
        }
        "accept_before_durable" => {
            chinese("接受者在提案持久化之前就发送 Accepted（违反《Paxos Made Simple》§2.5）。")
        }
        "prepare_before_durable" => chinese(
            "提议者在编号持久化之前就发送 Prepare，因而崩溃后可能重复使用该编号（违反《Paxos Made Simple》§2.5）。",
        ),
        "promise_below_promise" => Some(word!(
            lang,
            "An acceptor lowers its promise when it receives a Prepare with a lower ballot.",
            "接受者收到编号更低的 Prepare 时降低自己的承诺。"
        )),
        "accept_below_promise" => Some(word!(
            lang,
            "An acceptor accepts a ballot lower than the one it promised.",
            "接受者接受编号低于其承诺的提案。"
        )),
        "accept_without_promise" => chinese(
            "接受者接受提案时不提高承诺，因而之后可能接受编号更低的提案（违反《Paxos Made Simple》§2.2）。",
        ),
        "replay_by_overwriting" => Some(word!(
            lang,
            "A restarted acceptor takes its promise from the last record in its log, even if an earlier record has a higher ballot.",
            "重启的接受者以日志中最后一条记录作为自己的承诺，即使更早的记录编号更高。"
        )),
        "trust_page_cache" => {
            chinese("重启的节点把读到的所有数据都视为已持久化，而其中一部分可能只在页缓存中。")
        }
        "lost_disk_rejoins" => {
            chinese("丢失磁盘的节点重新加入，就像从未作出过承诺一样（违反《Paxos Made Live》§5.1）。")
        }
        "damaged_disk_rejoins" => {
            chinese("日志损坏的节点只凭损坏处之前的记录重新加入（违反《Protocol-Aware Recovery》）。")
        }
        "count_promise_of_older_ballot" => Some(word!(
            lang,
            "A proposer counts a Promise for an earlier ballot toward its current one.",
            "提议者把针对较早编号的 Promise 计入当前编号。"
        )),
        "count_duplicates" => Some(word!(
            lang,
            "A node counts duplicate Accepted responses from one acceptor as if they came from several.",
            "节点把同一接受者重复的 Accepted 响应当作来自多个接受者来计数。"
        )),
        "choose_before_quorum" => Some(word!(
            lang,
            "A proposer needs one acceptance fewer than a quorum to consider a value chosen.",
            "离法定人数还差一个接受者，提议者就认定值已选定。"
        )),
        _ => None,
    }
}

pub(super) fn synod_examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(lang, "Two proposers are in phase 2 at once", "两个提议者同时处于第二阶段"),
            "at least 2 nodes propose",
        ),
        example(
            word!(
                lang,
                "A value is chosen, but no running node knows it",
                "值已选定，但运行中的节点都不知道"
            ),
            "cluster.chosen != none and no node.chosen != none",
        ),
        example(
            word!(lang, "A proposer is preempted and backs off", "提议者被抢占后退避"),
            "any node.role = backing-off",
        ),
    ]
}

pub(super) fn multi_paxos_examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(lang, "Two nodes consider themselves leader", "两个节点都自认为是领导者"),
            "2 nodes lead",
        ),
        example(
            word!(lang, "Two nodes are in phase 1 at once", "两个节点同时处于第一阶段"),
            "at least 2 nodes prepare",
        ),
        example(word!(lang, "A replica needs a snapshot", "副本需要快照"), "delivers snapshot"),
    ]
}
