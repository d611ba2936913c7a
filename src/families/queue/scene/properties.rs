//! The properties, their violations and the breakable rules, in words.

use lamplight_scene::names::Names;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, say, word};

use crate::protocol::{Acks, Delivery, OffsetReset, Options, Rule, Violation as V};

/// In the order of the variants of `Violation`.
fn invariant_names(lang: Lang) -> [&'static str; 10] {
    [
        word!(lang, "Leader Completeness", "领导者完整性"),
        word!(lang, "Leader Candidate Completeness", "候选领导者完整性"),
        word!(lang, "Log Matching", "日志匹配"),
        word!(lang, "Durability", "持久性"),
        word!(lang, "Consistent Read", "一致读"),
        word!(lang, "No Duplicates", "无重复"),
        word!(lang, "Producer Order", "生产者顺序"),
        word!(lang, "Monotonic Offsets", "位移单调"),
        word!(lang, "At Least Once", "至少一次"),
        word!(lang, "At Most Once", "至多一次"),
    ]
}

pub(super) fn properties(options: &Options, lang: Lang) -> Vec<Property> {
    let [leader, candidate, matching, durability, read, duplicates, order, offsets, at_least, at_most] =
        invariant_names(lang);
    let of_log = |name, statement: &'static str| {
        let why = word!(
            lang,
            "An unclean election can lose committed records.",
            "非同步选举可能丢失已提交的记录。"
        );
        Property::invariant(name, statement).unless(options.unclean_election, why)
    };
    let not_idempotent = word!(lang, "The producers are not idempotent.", "生产者不是幂等的。");
    let is_serial = options.acks == Acks::All && options.max_in_flight == 1;
    let completeness = if options.elect_last_known_leader {
        word!(
            lang,
            "The leader has every committed record, unless it lost unflushed records and is elected as the last known leader.",
            "领导者拥有全部已提交的记录，除非它丢失了未刷盘的记录，又作为最后已知的领导者当选。"
        )
    } else {
        word!(
            lang,
            "The leader has every committed record, unless min_insync_replicas brokers lose unflushed records.",
            "领导者拥有全部已提交的记录，除非有 min_insync_replicas 个 broker 丢失了未刷盘的记录。"
        )
    };
    let (monotonic, once) = if options.auto_offset_reset.is_some() {
        (
            word!(
                lang,
                "A committed offset decreases only after a truncation.",
                "已提交的位移只在日志截断之后才会减小。"
            ),
            word!(
                lang,
                "An offset is processed twice only after a truncation.",
                "位移只在日志截断之后才会被处理两次。"
            ),
        )
    } else {
        (
            word!(lang, "A committed offset never decreases.", "已提交的位移从不减小。"),
            word!(lang, "No offset is processed twice.", "没有位移被处理两次。"),
        )
    };
    let delivered = match options.auto_offset_reset {
        None | Some(OffsetReset::Manual) => word!(
            lang,
            "Every offset below the committed one has been processed.",
            "已提交位移之前的每个位移都被处理过。"
        ),
        Some(OffsetReset::Earliest) => word!(
            lang,
            "Every record before the committed position has been processed, even if it replaced a lost record.",
            "已提交位置之前的每条记录都被处理过，即使它取代了丢失的记录。"
        ),
        Some(OffsetReset::Latest) => word!(
            lang,
            "Every offset from where the group started up to the committed one has been processed.",
            "从消费者组的起点到已提交位移之间的每个位移都被处理过。"
        ),
    };
    vec![
        of_log(leader, completeness).client_visible(),
        of_log(
            candidate,
            word!(
                lang,
                "Every registered broker in the ISR or ELR has every committed record.",
                "ISR 或 ELR 中每个已注册的 broker 都拥有全部已提交的记录。"
            ),
        ),
        of_log(
            matching,
            word!(lang, "Replicas agree below their high watermarks.", "各副本在高水位以下的内容一致。"),
        ),
        of_log(
            durability,
            word!(lang, "Every acknowledged record is committed.", "每条已确认的记录都已提交。"),
        )
        .unless(options.acks != Acks::All, word!(lang, "acks is not all.", "acks 不是 all。")),
        of_log(
            read,
            word!(lang, "Consumers receive only committed records.", "消费者只会收到已提交的记录。"),
        )
        .client_visible(),
        Property::invariant(
            duplicates,
            word!(
                lang,
                "A record is committed at most once, however often its producer retries.",
                "无论生产者重试多少次，一条记录至多提交一次。"
            ),
        )
        .client_visible()
        .unless(!options.idempotent, not_idempotent),
        of_log(
            order,
            word!(
                lang,
                "A partition commits each producer's records in order and without gaps.",
                "分区按顺序、无缺口地提交每个生产者的记录。"
            ),
        )
        .client_visible()
        .unless(!options.idempotent && !is_serial, not_idempotent),
        Property::invariant(offsets, monotonic),
        Property::invariant(at_least, delivered).client_visible().unless(
            options.delivery != Delivery::AtLeastOnce,
            word!(lang, "Consumers commit before they process.", "消费者先提交后处理。"),
        ),
        Property::invariant(at_most, once).client_visible().unless(
            options.delivery != Delivery::AtMostOnce,
            word!(lang, "Consumers process before they commit.", "消费者先处理后提交。"),
        ),
        Property::client_history(
            word!(lang, "Offset Order", "位移顺序"),
            word!(
                lang,
                "A record goes to its key's partition, and one leader's offsets respect real-time order.",
                "记录进入其键所属的分区，同一领导者给出的位移符合实时顺序。"
            ),
        ),
    ]
}

pub(super) fn violation_text(violation: &V, names: &dyn Names) -> (String, String) {
    let lang = names.lang();
    let [leader, candidate, matching, durability, read, duplicates, order, offsets, at_least, at_most] =
        invariant_names(lang);
    let (name, text) = match *violation {
        V::LeaderCompleteness { partition, broker, offset, item } => (
            leader,
            say!(
                lang,
                "{item} was committed at offset {offset} of p{partition}, but the leader, {}, lacks that entry.",
                "{item} 已在 p{partition} 的位移 {offset} 提交，领导者 {} 却没有这个条目。",
                names.of(broker)
            ),
        ),
        V::LeaderCandidateCompleteness { partition, broker, offset, item } => (
            candidate,
            say!(
                lang,
                "{item} was committed at offset {offset} of p{partition}, but {} lacks that entry and could be elected.",
                "{item} 已在 p{partition} 的位移 {offset} 提交，可以当选的 {} 却没有这个条目。",
                names.of(broker)
            ),
        ),
        V::LogMatching { partition, broker, offset, item } => (
            matching,
            say!(
                lang,
                "{item} was committed at offset {offset} of p{partition}, but {} considers another entry committed there.",
                "{item} 已在 p{partition} 的位移 {offset} 提交，{} 却认为那里提交的是另一个条目。",
                names.of(broker)
            ),
        ),
        V::Durability { partition, offset, item } => (
            durability,
            say!(
                lang,
                "{item} was acknowledged with acks=all, but is not committed at offset {offset} of p{partition}.",
                "{item} 已按 acks=all 确认，却没有在 p{partition} 的位移 {offset} 提交。"
            ),
        ),
        V::ConsistentRead { partition, offset, item } => (
            read,
            say!(
                lang,
                "a consumer was sent {item} from offset {offset} of p{partition}, but that entry is not committed.",
                "p{partition} 位移 {offset} 的 {item} 被发给了消费者，但这个条目没有提交。"
            ),
        ),
        V::NoDuplicates { partition, offset, item } => (
            duplicates,
            say!(
                lang,
                "{item} was already committed in p{partition}, and is committed again at offset {offset}.",
                "{item} 已在 p{partition} 提交过，又在位移 {offset} 再次提交。"
            ),
        ),
        V::ProducerOrder { partition, offset, item } => (
            order,
            say!(
                lang,
                "{item} is committed at offset {offset} of p{partition}, but is not its producer's next record.",
                "{item} 在 p{partition} 的位移 {offset} 提交，却不是其生产者的下一条记录。"
            ),
        ),
        V::MonotonicOffsets { partition, from, to } if to >= from => (
            offsets,
            say!(
                lang,
                "the committed offset of p{partition} was {from}, and is now {to} of an earlier leader epoch.",
                "p{partition} 已提交的位移原为 {from}，现在却是更早的领导者纪元中的 {to}。"
            ),
        ),
        V::MonotonicOffsets { partition, from, to } => (
            offsets,
            say!(
                lang,
                "the committed offset of p{partition} was {from}, and is now {to}.",
                "p{partition} 已提交的位移原为 {from}，现在却是 {to}。"
            ),
        ),
        V::AtLeastOnce { partition, offset } => (
            at_least,
            say!(
                lang,
                "the group has committed past offset {offset} of p{partition}, whose record no consumer has processed.",
                "消费者组的提交越过了 p{partition} 的位移 {offset}，却没有消费者处理过那里的记录。"
            ),
        ),
        V::AtMostOnce { partition, offset } => (
            at_most,
            say!(
                lang,
                "offset {offset} of p{partition} was already processed, and is processed again.",
                "p{partition} 的位移 {offset} 已被处理过，又被再次处理。"
            ),
        ),
    };
    (name.to_owned(), text)
}

pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    let chinese = match name {
        "truncate_to_high_watermark" => {
            "跟随者在每个新的领导者纪元都把日志截断到自己的高水位，如同 KIP-101 之前。"
        }
        "ignore_epoch_gaps" => {
            "即使领导者没有跟随者末条纪元的记录，副本也只比较末端位移，如同 KIP-279 之前。"
        }
        "expand_isr_early" => "领导者在跟随者追上之前就把它加入 ISR。",
        "ignore_pending_isr" => "领导者提交时不等待它已请求加入 ISR 的跟随者。",
        "commit_below_min_isr" => "ISR 小于 min_insync_replicas 时，领导者仍然推进高水位。",
        "trust_restarted_broker" => "重启的 broker 可能丢失了未刷盘的记录，控制器却仍允许它当选。",
        "ignore_broker_epoch" => "跟随者追上之后又重启过，控制器却仍把它加入 ISR。",
        "acknowledge_before_commit" => "在 acks=all 下，领导者在记录提交之前就确认它。",
        "accept_duplicates" => "领导者已有该序列号，却仍追加幂等生产者的记录。",
        "accept_sequence_gaps" => "更早的记录还没到，领导者却仍追加幂等生产者的记录。",
        "serve_uncommitted" => "领导者把高水位以上的记录发给消费者。",
        "ignore_generation" => "协调者接受已不再持有该分区的消费者提交的位移。",
        "commit_on_fetch" => "至少一次的消费者一开始处理一批记录，就在后台提交它。",
        "skip_commit_wait" => "至多一次的消费者不等位移提交成功就处理这批记录。",
        _ => return None,
    };
    let english = Rule::NAMES.iter().find(|rule| rule.name == name)?.meaning.trim();
    Some(if lang.language == Lang::Zh.language { chinese } else { english })
}
