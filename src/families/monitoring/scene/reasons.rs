//! A sentence for each reason and each violation.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::{plural, time};
use lamplight_scene::{Lang, say, word};

use super::seconds;
use crate::protocol::{Reason, Violation};

pub(super) fn text(why: &Reason, node: NodeId, lang: Lang) -> String {
    use Reason as R;
    match *why {
        R::DiskLost => say!(
            lang,
            "{node} finds its disk lost or damaged, and starts with what it can still read.",
            "{node} 发现磁盘丢失或损坏，用仍可读取的数据启动。"
        ),
        R::Durable => say!(lang, "{node}'s fsync completes.", "{node} 的 fsync 完成。"),
        R::Ignores => {
            say!(lang, "{node} ignores a late or repeated message.", "{node} 忽略一条迟到或重复的消息。")
        }
        R::RefusesOperation => say!(
            lang,
            "{node} refuses: “rate” (0 to 1,000) is for the source, and “slow” (1 to 100,000) for a server.",
            "{node} 拒绝：rate（0 到 1,000）用于请求源，slow（1 到 100,000）用于服务器。"
        ),
        R::Redirects { to } => {
            say!(lang, "{node} redirects the client to {to}.", "{node} 将客户端重定向到 {to}。")
        }
        R::Recovering => say!(
            lang,
            "{node} is still recovering, so the client must retry.",
            "{node} 仍在恢复，客户端需要重试。"
        ),
        R::InvalidCommand => {
            say!(lang, "{node} cannot parse the client's command.", "{node} 无法解析客户端的命令。")
        }
        R::SendsAt { rate } => say!(
            lang,
            "{node} now sends {rate} request{} per second on average.",
            "{node} 现在平均每秒发送 {rate} 个请求。{:.0}",
            plural(rate)
        ),
        R::Sends { request, to } => {
            say!(lang, "{node} sends request {request} to {to}.", "{node} 向 {to} 发送请求 {request}。")
        }
        R::Completes { request, status } => say!(
            lang,
            "{node} receives status {status} for request {request}.",
            "{node} 收到请求 {request} 的响应，状态码 {status}。"
        ),
        R::ServerStarts { buffered: 0 } => say!(
            lang,
            "{node} starts with all counters at 0 and no buffered log lines.",
            "{node} 启动，所有计数器为 0，缓冲区中没有日志。"
        ),
        R::ServerStarts { buffered } => say!(
            lang,
            "{node} starts with all counters at 0, and recovers {buffered} log line{} from disk.",
            "{node} 启动，所有计数器为 0，并从磁盘恢复了 {buffered} 行日志。{:.0}",
            plural(buffered)
        ),
        R::Slows { percent } => say!(
            lang,
            "{node}'s service time is now {percent}% of normal.",
            "{node} 的服务时间现在是正常值的 {percent}%。"
        ),
        R::Serves { request } => {
            say!(lang, "{node} starts serving request {request}.", "{node} 开始处理请求 {request}。")
        }
        R::Queues { request } => say!(
            lang,
            "{node} has no free slot, so request {request} waits.",
            "{node} 没有空闲槽位，请求 {request} 排队等待。"
        ),
        R::Rejects { request } => say!(
            lang,
            "{node}'s queue is full, so it rejects request {request} with status 503.",
            "{node} 的队列已满，以状态码 503 拒绝请求 {request}。"
        ),
        R::Responds { request, latency_us } => say!(
            lang,
            "{node} responds to request {request} after {}.",
            "{node} 在 {} 后响应请求 {request}。",
            time(latency_us, lang)
        ),
        R::Exposes { requests } => say!(
            lang,
            "{node} returns its metrics: {requests} request{} since it started.",
            "{node} 返回指标：启动以来共 {requests} 个请求。{:.0}",
            plural(requests)
        ),
        R::Logs { .. } => say!(
            lang,
            "{node} adds a log line to its shipper's buffer.",
            "{node} 向采集器的缓冲区写入一行日志。"
        ),
        R::DropsLine => say!(
            lang,
            "{node}'s log buffer is full, so it drops a line.",
            "{node} 的日志缓冲区已满，丢弃一行。"
        ),
        R::Ships { lines } => say!(
            lang,
            "{node} ships {lines} log line{} to the index.",
            "{node} 向索引发送 {lines} 行日志。{:.0}",
            plural(lines)
        ),
        R::Retries { lines } => say!(
            lang,
            "{node} has no acknowledgment yet, so it retries with a batch of {lines}.",
            "{node} 尚未收到确认，于是重试，本批共 {lines} 行。"
        ),
        R::NothingToShip => say!(lang, "{node} has no log lines to ship.", "{node} 没有待发送的日志。"),
        R::Releases { lines } => say!(
            lang,
            "{node} removes {lines} line{} from its log buffer.",
            "{node} 从日志缓冲区移除 {lines} 行。{:.0}",
            plural(lines)
        ),
        R::PrometheusStarts { rounds } => say!(
            lang,
            "{node} starts with {rounds} round{} of samples from its WAL, and no alerts.",
            "{node} 启动，从 WAL 读到 {rounds} 轮样本，没有任何告警。{:.0}",
            plural(rounds)
        ),
        R::Scrapes => say!(lang, "{node} scrapes every server.", "{node} 抓取每个服务器的指标。"),
        R::AwaitsInterval => say!(
            lang,
            "{node} waits for the next scrape interval to start.",
            "{node} 等待下一个抓取周期开始。"
        ),
        R::ClockBehind => say!(
            lang,
            "{node} skips a scrape: by its clock, the samples would be out of order.",
            "{node} 跳过一次抓取：按它的时钟，样本将会乱序。"
        ),
        R::DiskBehind => say!(
            lang,
            "{node} skips a scrape: too many samples await fsync.",
            "{node} 跳过一次抓取：等待 fsync 的样本过多。"
        ),
        R::Scraped { target } => {
            say!(lang, "{node} receives {target}'s metrics.", "{node} 收到 {target} 的指标。")
        }
        R::ScrapeFails { first, count: 1 } => say!(
            lang,
            "{node}'s scrape of {first} times out, so it records up = 0.",
            "{node} 对 {first} 的抓取超时，记录 up = 0。"
        ),
        R::ScrapeFails { count, .. } => say!(
            lang,
            "{node}'s scrapes of {count} servers time out, so it records up = 0 for each.",
            "{node} 对 {count} 个服务器的抓取超时，分别记录 up = 0。"
        ),
        R::CounterReset { target } => say!(
            lang,
            "{node} scrapes a lower request count from {target} than before: a counter reset.",
            "{node} 从 {target} 抓取到的请求数比之前小：计数器已重置。"
        ),
        R::WritesRound => say!(
            lang,
            "{node} has every server's metrics, and writes the samples to its WAL.",
            "{node} 已收到所有服务器的指标，将样本写入 WAL。"
        ),
        R::Evaluates { at_ms } => say!(
            lang,
            "{node} evaluates its rules at the timestamp {}.",
            "{node} 在时间戳 {} 上对规则求值。",
            seconds(at_ms)
        ),
        R::Pending { name, for_ms } => say!(
            lang,
            "{name} is pending at {node}. It fires if its expression holds for {}.",
            "{name} 在 {node} 上进入待定状态。表达式持续成立 {} 后才会触发。",
            seconds(for_ms)
        ),
        R::Cancels { name } => say!(
            lang,
            "{node} cancels the pending alert {name}: its expression no longer holds.",
            "{node} 取消待定的告警 {name}：表达式不再成立。"
        ),
        R::Fires { name } => say!(lang, "{name} starts firing at {node}.", "{name} 在 {node} 上触发。"),
        R::Resolves { name } => say!(lang, "{name} stops firing at {node}.", "{name} 在 {node} 上解除。"),
        R::Notifies => say!(
            lang,
            "{node} tells the pager which rules are firing.",
            "{node} 告知寻呼器哪些规则正在触发。"
        ),
        R::AnswersQuery { series } => say!(
            lang,
            "{node} evaluates the query and returns {series} series.",
            "{node} 对查询求值，返回 {series} 条序列。"
        ),
        R::PagerStarts => say!(lang, "{node} starts and waits for alerts.", "{node} 启动，等待告警。"),
        R::Pages { name } => {
            say!(lang, "{node} pages the on-call engineer about {name}.", "{node} 就 {name} 呼叫值班工程师。")
        }
        R::Clears { name } => {
            say!(lang, "{node} marks {name} as resolved.", "{node} 将 {name} 标记为已解除。")
        }
        R::NoNewAlert => say!(
            lang,
            "{node} hears from Prometheus, and has no new alert to page about.",
            "{node} 收到 Prometheus 的通知，没有需要呼叫的新告警。"
        ),
        R::Expires => say!(
            lang,
            "{node}'s alerts expire, because no notification has renewed them.",
            "没有新的通知为告警续期，{node} 上的告警过期。"
        ),
        R::WatchdogPages => say!(
            lang,
            "{node}'s watchdog times out waiting for Prometheus, and pages the on-call engineer.",
            "{node} 的看门狗等待 Prometheus 超时，呼叫值班工程师。"
        ),
        R::IndexStarts { documents } => say!(
            lang,
            "{node} starts, with a document count of {documents}.",
            "{node} 启动，文档计数为 {documents}。"
        ),
        R::Indexes { from, lines } => say!(
            lang,
            "{node} indexes {lines} log line{} from {from}.",
            "{node} 将来自 {from} 的 {lines} 行日志写入索引。{:.0}",
            plural(lines)
        ),
        R::Duplicates { from, lines } => say!(
            lang,
            "{node} indexes {from}'s batch, and so duplicates {lines} line{}.",
            "{node} 将 {from} 的这批日志写入索引，其中 {lines} 行是重复的。{:.0}",
            plural(lines)
        ),
        R::Deduplicates { from, lines } => say!(
            lang,
            "{node} recognizes {lines} line{} from {from} by ID, and stores no second copy.",
            "{node} 通过 ID 认出来自 {from} 的 {lines} 行日志，不再重复存储。{:.0}",
            plural(lines)
        ),
        R::IndexBusy => say!(
            lang,
            "{node} drops a batch: too many await fsync.",
            "{node} 丢弃一批日志：等待 fsync 的批次过多。"
        ),
        R::Acknowledges { to, .. } => {
            say!(lang, "{node} acknowledges {to}'s batch.", "{node} 确认 {to} 的这批日志。")
        }
        R::Finds { hits } => say!(
            lang,
            "{node} searches its index and finds {hits} document{}.",
            "{node} 搜索索引，找到 {hits} 个文档。{:.0}",
            plural(hits)
        ),
    }
}

/// Ranks the reasons of one step.
pub(super) fn weight(why: &Reason, is_milestone: bool) -> u8 {
    match why {
        Reason::WatchdogPages | Reason::Fires { .. } => 9,
        Reason::Evaluates { .. } => 5,
        _ if is_milestone => 8,
        Reason::WritesRound => 6,
        Reason::Durable => 2,
        _ => 5,
    }
}

pub(super) fn source(why: &Reason) -> &'static str {
    match why {
        Reason::Pending { .. } | Reason::Cancels { .. } | Reason::Fires { .. } | Reason::Resolves { .. } => {
            "Prometheus, Alerting rules"
        }
        Reason::Retries { .. } | Reason::Duplicates { .. } | Reason::Deduplicates { .. } => {
            "Filebeat, Deduplicate data"
        }
        _ => "",
    }
}

pub(super) fn violation(violation: &Violation, lang: Lang) -> (String, String) {
    let (name, facts) = match *violation {
        Violation::NegativeRate { target } => (
            word!(lang, "Non-Negative Rate", "速率非负"),
            say!(
                lang,
                "{target} cannot serve a negative number of requests, but its counter's rate is below 0.",
                "{target} 处理的请求数不可能为负，但其计数器的速率小于 0。"
            ),
        ),
        Violation::Staleness { target } => (
            word!(lang, "Staleness", "序列过期"),
            say!(
                lang,
                "the scrape of {target} failed, but queries still return its old values.",
                "对 {target} 的抓取失败，但查询仍返回它的旧值。"
            ),
        ),
        Violation::CumulativeBuckets { target } => (
            word!(lang, "Cumulative Buckets", "桶的累积性"),
            say!(
                lang,
                "a bucket of {target}'s histogram lacks requests that a lower bucket counts.",
                "{target} 的直方图中，有一个桶缺少更低的桶所统计的请求。"
            ),
        ),
        Violation::SampleDurability { at_ms } => (
            word!(lang, "Sample Durability", "样本持久性"),
            say!(
                lang,
                "Prometheus used the samples of {}, but restarted without them.",
                "Prometheus 使用过 {} 的样本，重启后却没有它们。",
                seconds(at_ms)
            ),
        ),
        Violation::AlertTiming { name, held_ms, for_ms } => {
            let (held, wait) = (seconds(held_ms), seconds(for_ms));
            let facts = if held_ms < for_ms {
                say!(
                    lang,
                    "{name} must wait for {wait}, but fired when its expression had held for {held}.",
                    "{name} 必须等待 {wait}，却在表达式仅成立 {held} 时触发。"
                )
            } else {
                say!(
                    lang,
                    "{name}'s state does not match an expression that has held for {held} of {wait}.",
                    "{name} 的表达式已成立 {held}（需要 {wait}），告警状态却与此不符。"
                )
            };
            (word!(lang, "Alert Timing", "告警时机"), facts)
        }
        Violation::AtLeastOnce { server, lines } => (
            word!(lang, "At-Least-Once Delivery", "至少一次投递"),
            say!(
                lang,
                "{server} discarded {lines} log line{} that the index had not made durable.",
                "{server} 丢弃了 {lines} 行尚未在索引中持久化的日志。{:.0}",
                plural(lines)
            ),
        ),
        Violation::IndexDurability { acknowledged, recovered } => (
            word!(lang, "Index Durability", "索引持久性"),
            say!(
                lang,
                "the index acknowledged a document count of {acknowledged}, but restarted with {recovered}.",
                "索引曾确认 {acknowledged} 个文档，重启后却只有 {recovered} 个。"
            ),
        ),
        Violation::Idempotence { copies } => (
            word!(lang, "Idempotent Indexing", "幂等写入"),
            say!(
                lang,
                "document IDs must be unique, but the index has {copies} duplicate{}.",
                "文档 ID 必须唯一，但索引中有 {copies} 个重复文档。{:.0}",
                plural(copies)
            ),
        ),
        Violation::AlertResolution { name, has_resolved, keep_firing_for_ms } => {
            let keep = seconds(keep_firing_for_ms);
            let facts = if has_resolved {
                say!(
                    lang,
                    "{name} resolved before its expression had stopped holding for {keep}.",
                    "{name} 的表达式不成立的时间还不到 {keep}，告警却已解除。"
                )
            } else {
                say!(
                    lang,
                    "{name} is still firing, although its expression has not held for at least {keep}.",
                    "{name} 的表达式已至少有 {keep} 不成立，告警却仍在触发。"
                )
            };
            (word!(lang, "Alert Resolution", "告警解除"), facts)
        }
        Violation::ResolutionNotSent { name } => (
            word!(lang, "Alert Resolution", "告警解除"),
            say!(
                lang,
                "{name} has resolved, but Prometheus did not notify the pager.",
                "{name} 已解除，但 Prometheus 没有通知寻呼器。"
            ),
        ),
    };
    (name.to_owned(), facts)
}
