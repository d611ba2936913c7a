//! A sentence for each reason.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::{plural, time};
use lamplight_scene::names::Names;
use lamplight_scene::say;

use super::roles::{index, pager, prometheus, verb_ending};
use super::seconds;
use crate::protocol::Reason;

pub(super) fn text(why: &Reason, id: NodeId, names: &dyn Names) -> String {
    use Reason as R;
    let (lang, node, s) = (names.lang(), names.of(id), verb_ending(id, names));
    match *why {
        R::DiskLost => say!(
            lang,
            "{node} start{s} with what is still readable on a lost or damaged disk.",
            "{node} 发现磁盘丢失或损坏，用仍可读取的数据启动。"
        ),
        R::Durable => say!(lang, "An fsync completes at {node}.", "{node} 的 fsync 完成。"),
        R::Ignores => {
            say!(lang, "{node} ignore{s} a late or repeated message.", "{node} 忽略一条迟到或重复的消息。")
        }
        R::RefusesOperation => say!(
            lang,
            "{node} refuse{s}: “rate” (0 to 1,000) is for the clients, and “slow” (1 to 100,000) for a server.",
            "{node} 拒绝：rate（0 到 1,000）用于客户端，slow（1 到 100,000）用于服务器。"
        ),
        R::Redirects { to } => {
            let to = names.of(to);
            say!(lang, "{node} redirect{s} the command to {to}.", "{node} 将命令重定向到 {to}。")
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
            "{node} now send{s} {rate} request{} per second on average.",
            "{node} 现在平均每秒发送 {rate} 个请求。{:.0}",
            plural(rate)
        ),
        R::Sends { request, to } => {
            let to = names.of(to);
            say!(lang, "{node} send{s} request {request} to {to}.", "{node} 向 {to} 发送请求 {request}。")
        }
        R::Completes { request, status } => say!(
            lang,
            "{node} receive{s} status {status} for request {request}.",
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
            "{node} ships {lines} log line{1} to {0}.",
            "{node} 向{0}发送 {lines} 行日志。{1:.0}",
            index(names),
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
        R::Scrapes => say!(lang, "{node} scrapes every server.", "{node} 抓取每台服务器的指标。"),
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
            let target = names.of(target);
            say!(lang, "{node} receives {target}'s metrics.", "{node} 收到 {target} 的指标。")
        }
        R::ScrapeFails { first, count: 1 } => {
            let first = names.of(first);
            say!(
                lang,
                "{node}'s scrape of {first} times out, so it records up = 0.",
                "{node} 对 {first} 的抓取超时，记录 up = 0。"
            )
        }
        R::ScrapeFails { count, .. } => say!(
            lang,
            "{node}'s scrapes of {count} servers time out, so it records up = 0 for each.",
            "{node} 对 {count} 台服务器的抓取超时，分别记录 up = 0。"
        ),
        R::CounterReset { target } => {
            let target = names.of(target);
            say!(
                lang,
                "{node} scrapes a lower request count from {target} than before: a counter reset.",
                "{node} 从 {target} 抓取到的请求数比之前小：计数器已重置。"
            )
        }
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
            "{node} tells {} which rules are firing.",
            "{node} 告知{}哪些规则正在触发。",
            pager(names)
        ),
        R::AnswersQuery { series } => say!(
            lang,
            "{node} evaluates the query and returns {series} series.",
            "{node} 对查询求值，返回 {series} 条序列。"
        ),
        R::PagerStarts => say!(lang, "{node} starts and waits for alerts.", "{node} 启动，等待告警。"),
        R::Pages { name } => {
            say!(
                lang,
                "{node} pages the on-call engineer about {name}.",
                "{node} 向值班工程师发出 {name} 的告警通知。"
            )
        }
        R::Clears { name } => {
            say!(lang, "{node} marks {name} as resolved.", "{node} 将 {name} 标记为已解除。")
        }
        R::NoNewAlert => say!(
            lang,
            "{node} hears from {}, and has no new alert to page about.",
            "{node} 收到 {} 的消息，没有需要通知的新告警。",
            prometheus(names)
        ),
        R::Expires => say!(
            lang,
            "{node}'s alerts expire, because no notification has renewed them.{:.0}",
            "{} 没有再发来告警，{node} 上的告警过期。",
            prometheus(names)
        ),
        R::WatchdogPages => say!(
            lang,
            "{node}'s watchdog times out waiting for {}, and pages the on-call engineer.",
            "{node} 的看门狗等待 {} 超时，通知值班工程师。",
            prometheus(names)
        ),
        R::IndexStarts { documents } => say!(
            lang,
            "{node} starts, with a document count of {documents}.",
            "{node} 启动，文档计数为 {documents}。"
        ),
        R::Indexes { from, lines } => {
            let from = names.of(from);
            say!(
                lang,
                "{node} stores {lines} log line{} from {from}.",
                "{node} 存入来自 {from} 的 {lines} 行日志。{:.0}",
                plural(lines)
            )
        }
        R::Duplicates { from, lines } => {
            let from = names.of(from);
            say!(
                lang,
                "{node} stores {from}'s batch, and so duplicates {lines} line{}.",
                "{node} 存入 {from} 的这批日志，其中 {lines} 行是重复的。{:.0}",
                plural(lines)
            )
        }
        R::Deduplicates { from, lines } => {
            let from = names.of(from);
            say!(
                lang,
                "{node} recognizes {lines} line{} from {from} by ID, and stores no second copy.",
                "{node} 通过 ID 认出来自 {from} 的 {lines} 行日志，不再重复存储。{:.0}",
                plural(lines)
            )
        }
        R::IndexBusy => say!(
            lang,
            "{node} drops a batch: too many await fsync.",
            "{node} 丢弃一批日志：等待 fsync 的批次过多。"
        ),
        R::Acknowledges { to, .. } => {
            let to = names.of(to);
            say!(lang, "{node} acknowledges {to}'s batch.", "{node} 确认 {to} 的这批日志。")
        }
        R::Finds { hits } => say!(
            lang,
            "{node} runs the search and finds {hits} document{}.",
            "{node} 执行搜索，找到 {hits} 个文档。{:.0}",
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
