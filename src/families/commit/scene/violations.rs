//! What contradicts what, where an invariant is violated.

use lamplight_scene::Lang;
use lamplight_scene::names::Names;
use lamplight_scene::{say, word};

use super::beats::transaction_text;
use super::causes::outcome_text;
use crate::protocol::{COORDINATOR, CommitViolation, TransactionId};

/// The invariant's name, and the two facts that contradict each other.
pub(super) fn text(violation: &CommitViolation, names: &dyn Names) -> (String, String) {
    use CommitViolation as V;
    let lang = names.lang();
    let tag = |t: &TransactionId| transaction_text(*t, names);
    let facts = match violation {
        V::SplitDecision { transaction: t, first, decided, second } => {
            let t = tag(t);
            let first = names.of(*first);
            let second = names.of(*second);
            let other = outcome_text(decided.opposite(), lang);
            let decided = outcome_text(*decided, lang);
            say!(
                lang,
                "{first} earlier decided to {decided} {t}, but {second} decided to {other} it.",
                "{first} 曾决定{decided} {t}，而 {second} 决定{other}。"
            )
        }
        V::ReversedDecision { transaction: t, node, decided } => {
            let t = tag(t);
            let node = names.of(*node);
            let decided = outcome_text(*decided, lang);
            say!(
                lang,
                "{node} decided to {decided} {t} and later reversed its decision.",
                "{node} 曾决定{decided} {t}，后来又推翻了该决定。"
            )
        }
        V::CommittedWithoutVote { transaction: t, by, missing, voted_no: true } => {
            let t = tag(t);
            let by = names.of(*by);
            let missing = names.of(*missing);
            say!(
                lang,
                "{by} decided to commit {t}, but {missing} voted no.",
                "{by} 决定提交 {t}，而 {missing} 投了反对票。"
            )
        }
        V::CommittedWithoutVote { transaction: t, by, missing, voted_no: false } => {
            let t = tag(t);
            let by = names.of(*by);
            let missing = names.of(*missing);
            say!(
                lang,
                "{by} decided to commit {t}, but {missing} has not voted.",
                "{by} 决定提交 {t}，而 {missing} 尚未投票。"
            )
        }
        V::NotSerialisable { circle } => {
            let circle: Vec<String> = circle.iter().chain(circle.first()).map(tag).collect();
            let circle = circle.join(" → ");
            say!(
                lang,
                "The committed transactions are not serializable: {circle} is a dependency cycle.",
                "已提交的事务不可串行化：{circle} 构成依赖环。"
            )
        }
        V::DirtyRead { reader, writer, site } => {
            let (reader, writer) = (tag(reader), tag(writer));
            let site = names.of(*site);
            say!(
                lang,
                "{reader} committed after a dirty read at {site}: it read an uncommitted write by {writer}.",
                "{reader} 已提交，但发生了脏读：它在 {site} 上读到了 {writer} 未提交的写入。"
            )
        }
        V::LostDecision { transaction: t, node, decided } if *node != COORDINATOR => {
            let t = tag(t);
            let node = names.of(*node);
            let decided = outcome_text(*decided, lang);
            say!(
                lang,
                "{node} acknowledged the decision to {decided} {t}, but does not know it after a restart.",
                "{node} 曾确认{decided} {t} 的决定，重启后却不知道该决定。"
            )
        }
        V::LostDecision { transaction: t, node, decided } => {
            let t = tag(t);
            let node = names.of(*node);
            let decided = outcome_text(*decided, lang);
            say!(
                lang,
                "{node} decided to {decided} {t}, but does not know that after a restart, while a participant is in doubt.",
                "{node} 曾决定{decided} {t}，重启后却不知道该决定，而仍有参与者存疑。"
            )
        }
        V::LostWrite { site, key, committed, found: Some(found) } => {
            let found = tag(found);
            let committed = tag(committed);
            let site = names.of(*site);
            say!(
                lang,
                "{committed} made the last committed write to {key} at {site}, but after a restart the account holds the value written by {found}.",
                "{site} 上的 {key} 最后一次已提交的写入来自 {committed}，重启后它却是 {found} 写入的值。"
            )
        }
        V::LostWrite { site, key, committed, found: None } => {
            let committed = tag(committed);
            let site = names.of(*site);
            say!(
                lang,
                "{committed} made the last committed write to {key} at {site}, but after a restart the account holds its opening balance.",
                "{site} 上的 {key} 最后一次已提交的写入来自 {committed}，重启后它却是初始余额。"
            )
        }
        V::TwoOutcomes { client, request, first, decided, second, outcome } => {
            let (first, second) = (tag(first), tag(second));
            let number = request.0;
            let (decided, outcome) = (outcome_text(*decided, lang), outcome_text(*outcome, lang));
            say!(
                lang,
                "Request {number} from {client} has two outcomes: {decided} as {first} and {outcome} as {second}.",
                "{client} 的请求 {number} 有两个结果：{first} {decided}，{second} {outcome}。"
            )
        }
        // The monitor first counts the locks after the step of the vote, when they may already be gone.
        V::LockReleasedInDoubt { transaction: t, site, held, left } if left == held => {
            let t = tag(t);
            let site = names.of(*site);
            say!(
                lang,
                "{t} is in doubt at {site}, but lacks the exclusive lock on an account that it wrote.",
                "{t} 在 {site} 上存疑，却没有持有它写过的某个账户的排他锁。"
            )
        }
        V::LockReleasedInDoubt { transaction: t, site, held, left } if left > held => {
            let t = tag(t);
            let site = names.of(*site);
            say!(
                lang,
                "{t} acquired a lock at {site} only after {site} had voted.",
                "{t} 在 {site} 投票之后才在那里获得一把锁。"
            )
        }
        V::LockReleasedInDoubt { transaction: t, site, held, left } => {
            let t = tag(t);
            let site = names.of(*site);
            say!(
                lang,
                "{t} is still in doubt at {site}, but holds only {left} of the {held} locks it held when {site} voted.",
                "{t} 在 {site} 上仍然存疑，投票时持有的 {held} 把锁却只剩 {left} 把。"
            )
        }
    };
    (invariant_text(violation.name(), lang), facts)
}

/// The name of an invariant, as it is printed.
/// Traces, check reports and scripts contain these names, so they cannot change.
fn invariant_text(name: &'static str, lang: Lang) -> String {
    match name {
        "AC1" => word!(lang, "All decide alike (AC1)", "决定一致（AC1）"),
        "AC2" => word!(lang, "What is decided stays decided (AC2)", "决定不可撤销（AC2）"),
        "AC3" => word!(lang, "Commit only if all vote yes (AC3)", "全体赞成才提交（AC3）"),
        "isolation" => word!(lang, "Isolation", "隔离性"),
        "durability" => word!(lang, "Durability", "持久性"),
        "one outcome" => word!(lang, "One outcome for one request", "请求结果唯一"),
        "locks held in doubt" => word!(lang, "Locks held in doubt", "存疑期间持有锁"),
        name => name,
    }
    .to_owned()
}
