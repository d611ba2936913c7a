//! The guarantees of Paxos Commit, their violations, and the rules that can be broken.

use lamplight_scene::lang::Language;
use lamplight_scene::model::Prompt;
use lamplight_scene::names::Names;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, say, word};

use crate::protocol::paxos_commit::Violation;
use crate::scene::beats::transaction_text;
use crate::scene::causes::outcome_text;

/// In the order of [`Violation`]'s variants.
fn invariants(lang: Lang) -> [Property; 5] {
    [
        Property::invariant(
            word!(lang, "Consistency", "一致性"),
            word!(
                lang,
                "No two decisions on a transaction differ, whether a leader or a participant makes them.",
                "无论由领导者还是参与者做出，对同一事务的任意两个决定都相同。"
            ),
        ),
        Property::invariant(
            word!(lang, "Validity", "有效性"),
            word!(
                lang,
                "A transaction commits only if every participant voted Prepared.",
                "只有每个参与者都投了 Prepared，事务才会提交。"
            ),
        ),
        Property::invariant(
            word!(lang, "Paxos agreement", "Paxos 一致性"),
            word!(
                lang,
                "No instance chooses both Prepared and Aborted.",
                "任何实例都不会既选定 Prepared 又选定 Aborted。"
            ),
        ),
        Property::invariant(
            word!(lang, "Durability of votes", "投票的持久性"),
            word!(
                lang,
                "A participant that voted Prepared still has the vote, or the outcome, after a restart.",
                "投了 Prepared 的参与者重启后仍保有该投票或事务的结果。"
            ),
        ),
        Property::invariant(
            word!(lang, "Isolation", "隔离性"),
            word!(lang, "An in-doubt participant keeps its locks.", "存疑的参与者一直持有锁。"),
        ),
    ]
}

pub(super) fn list(lang: Lang) -> Vec<Property> {
    let clients = Property::client_history(
        word!(lang, "Strict serializability", "严格可串行化"),
        word!(
            lang,
            "One serial order of the committed transactions, consistent with real time, explains every response.",
            "存在一个与真实时间一致的已提交事务的串行顺序，能解释所有响应。"
        ),
    );
    invariants(lang).into_iter().chain([clients]).collect()
}

pub(super) fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
    let lang = names.lang();
    let [consistency, validity, agreement, durability, isolation] = invariants(lang);
    let (property, facts) = match *violation {
        Violation::Consistency { t, first, outcome, second } => {
            let t = transaction_text(t, names);
            let first = names.of(first);
            let second = names.of(second);
            let (one, other) = (outcome_text(outcome, lang), outcome_text(outcome.opposite(), lang));
            (
                consistency,
                say!(
                    lang,
                    "{first} decided to {one} {t}, but {second} later decided to {other} it.",
                    "{first} 决定{one} {t}，而 {second} 后来决定{other}。"
                ),
            )
        }
        Violation::Validity { t, by, site } => {
            let t = transaction_text(t, names);
            let by = names.of(by);
            let site = names.of(site);
            (
                validity,
                say!(
                    lang,
                    "{by} decided to commit {t}, but {site} has not voted Prepared.",
                    "{by} 决定提交 {t}，而 {site} 没有投 Prepared。"
                ),
            )
        }
        Violation::Agreement { t, site, prepared, aborted } => {
            let t = transaction_text(t, names);
            let site = names.of(site);
            (
                agreement,
                say!(
                    lang,
                    "{site}'s instance of {t} chose Prepared in ballot {prepared}, and Aborted in ballot {aborted}.",
                    "{t} 中 {site} 的实例在提案 {prepared} 中选定了 Prepared，又在提案 {aborted} 中选定了 Aborted。"
                ),
            )
        }
        Violation::Durability { t, site } => {
            let t = transaction_text(t, names);
            let site = names.of(site);
            (
                durability,
                say!(
                    lang,
                    "{site} voted Prepared on {t}, but restarted without that vote.",
                    "{site} 对 {t} 投了 Prepared，重启后却没有这张票。"
                ),
            )
        }
        Violation::Isolation { t, site } => {
            let t = transaction_text(t, names);
            let site = names.of(site);
            (
                isolation,
                say!(
                    lang,
                    "{site} is in doubt about {t}, but holds no lock for it.",
                    "{site} 对 {t} 存疑，却没有为它持有任何锁。"
                ),
            )
        }
    };
    (property.name.to_owned(), facts)
}

/// The English text is each rule's documentation.
pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = match name {
        "vote_before_durable" => "参与者在投票持久化之前就发出投票。",
        "abort_alone_while_in_doubt" => "存疑的参与者超时后自行中止，而不是请接受者接管。",
        "recover_without_locks" => "参与者恢复时不为存疑事务重新加锁。",
        "promise_before_durable" => "接受者在承诺持久化之前就发送 Phase1b。",
        "accept_before_durable" => "接受者在所接受的投票持久化之前就发送 Phase2b。",
        "accept_below_promise" => "接受者接受编号低于自己所承诺的提案中的投票。",
        "abort_without_ballot" => "领导者超时后像 2PC 协调者那样自行中止，而不发起新一轮提案。",
        "ignore_accepted_votes" => "即使阶段 1 报告了已接受的投票，新领导者仍提议 Aborted。",
        "presume_prepared" => "没有接受者报告某个参与者的投票时，新领导者为它提议 Prepared。",
        "choose_without_majority" => "只要有一个接受者接受了投票，领导者就认为它已被选定。",
        "finish_before_durable" => "参与者在事务结果持久化之前就报告事务已完成。",
        "discard_before_all_finished" => {
            "只要有一个参与者完成了事务，接受者就丢弃它，而其他参与者可能仍然存疑。"
        }
        _ => return None,
    };
    (lang.language == Language::Zh).then_some(chinese)
}

pub(super) fn example_conditions(lang: Lang) -> Vec<Prompt> {
    let prompt = |label: &str, example: &str| Prompt { label: label.to_owned(), example: example.to_owned() };
    vec![
        prompt(
            word!(lang, "A transaction commits while acceptor 1 is down", "接受者 1 宕机时事务仍然提交"),
            "n1 is down and any node.decided = commit",
        ),
        prompt(
            word!(lang, "Two nodes lead at once", "两个节点同时担任领导者"),
            "at least 2 nodes.leading >= 1",
        ),
        prompt(
            word!(lang, "An acceptor has accepted Aborted", "有接受者接受了 Aborted"),
            "any node.accepted_aborted >= 1",
        ),
    ]
}
