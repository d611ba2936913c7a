//! The built-in scenarios. Each failure is followed by its fix.

mod setups;

use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{Preset, Presets};
use lamplight_scene::word;

use crate::protocol::Monitoring;

impl Presets for Monitoring {
    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("monitoring/scrape", "cluster.seen_rate >= 25"),
        ("monitoring/negative-rate", "violated"),
        ("monitoring/counter-reset", "time >= 11s and cluster.counter_resets = 1"),
        ("monitoring/partition-hole", "c1 was answered and cluster.pages = 0"),
        ("monitoring/partition-up", "cluster.pages = 1"),
        ("monitoring/late-alert", "cluster.pages = 1"),
        ("monitoring/prompt-alert", "cluster.pages = 1"),
        ("monitoring/flapping", "cluster.pages = 3"),
        ("monitoring/keep-firing", "time >= 23s and n2.firing = none and cluster.pages = 1"),
        ("monitoring/average", "c1 was answered and cluster.pages = 0"),
        ("monitoring/percentile", "cluster.pages = 1"),
        ("monitoring/dead-scraper", "time >= 15s and cluster.slow_requests >= 20 and cluster.pages = 0"),
        ("monitoring/watchdog", "cluster.pages = 1"),
        ("monitoring/logs-lost", "cluster.logs_lost >= 1"),
        ("monitoring/logs-spooled", "time >= 7s and n3 is up and n5.buffered = 0 and cluster.logs_lost = 0"),
        ("monitoring/logs-duplicated", "c1 was answered"),
        ("monitoring/logs-deduplicated", "c1 was answered"),
        ("monitoring/error-ratio", "cluster.pages = 1"),
    ];

    fn presets() -> Vec<Preset<Monitoring>> {
        vec![
            Preset {
                name: "scrape",
                title: Caption::new(|lang| {
                    word!(lang, "Prometheus scrapes three servers", "Prometheus 抓取三台服务器")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Each second, Prometheus reads the servers' counters and computes a rate. The load rises at 6 s, and the solid line follows the dashed one with a delay.",
                        "Prometheus 每秒读取一次服务器的计数器并计算速率。负载在 6 s 时上升，实线滞后地跟随虚线。"
                    )
                },
                seed: 1,
                setup: setups::scrape,
            },
            Preset {
                name: "negative-rate",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: a restart makes the rate negative", "错误写法：重启使速率变为负数")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 restarts, and its counter starts again at 0. Subtracting the old value gives a negative rate. For the fix, see “rate() survives a counter reset”.",
                        "服务器 1 重启，计数器从 0 重新开始。用新值减去旧值得到负的速率。修正见“rate() 能应对计数器重置”。"
                    )
                },
                seed: 1,
                setup: || setups::counter_reset(true),
            },
            Preset {
                name: "counter-reset",
                title: Caption::new(|lang| {
                    word!(lang, "rate() survives a counter reset", "rate() 能应对计数器重置")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1's counter falls after its restart. rate() treats the fall as a reset, so the graph stays close to the real traffic.",
                        "服务器 1 重启后计数器变小。rate() 把它视为重置，因此曲线仍接近实际流量。"
                    )
                },
                seed: 1,
                setup: || setups::counter_reset(false),
            },
            Preset {
                name: "partition-hole",
                title: Caption::new(|lang| {
                    word!(lang, "A partition leaves a hole in the graph", "网络分区在图上留下缺口")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Prometheus cannot reach the servers while they are slow. Its latency rule has no data, so it never fires. Only the counters, queried later, show that requests went on. For the fix, see “An alert on up == 0 reports the hole”.",
                        "服务器变慢期间，Prometheus 无法访问它们。延迟规则没有数据，因此始终不触发。只有事后查询计数器，才能看出请求一直在继续。修正见“对 up == 0 告警可以发现缺口”。"
                    )
                },
                seed: 1,
                setup: || setups::partition(false),
            },
            Preset {
                name: "partition-up",
                title: Caption::new(|lang| {
                    word!(lang, "An alert on up == 0 reports the hole", "对 up == 0 告警可以发现缺口")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Prometheus itself records up = 0 for each failed scrape, so that series has no hole. TargetDown fires, although the servers are running.",
                        "每次抓取失败，Prometheus 都会自己记录 up = 0，因此这个序列没有缺口。TargetDown 触发，尽管服务器仍在运行。"
                    )
                },
                seed: 1,
                setup: || setups::partition(true),
            },
            Preset {
                name: "late-alert",
                title: Caption::new(|lang| word!(lang, "A late alert", "迟到的告警")),
                look_for: |lang| {
                    word!(
                        lang,
                        "The servers slow down at 10 s. A 15 s average rises slowly, and then the alert is pending for 8 s. For the fix, see “A shorter range and pending time”.",
                        "服务器在 10 s 时变慢。15 s 的平均值上升缓慢，随后告警还要待定 8 s。修正见“更短的窗口和待定时间”。"
                    )
                },
                seed: 1,
                setup: || setups::slowdown("15s", 8),
            },
            Preset {
                name: "prompt-alert",
                title: Caption::new(|lang| {
                    word!(lang, "A shorter range and pending time", "更短的窗口和待定时间")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The same slowdown, with a 3 s average and a pending time (“for”) of 1 s. The page comes within a few seconds.",
                        "服务器同样变慢，但改用 3 s 的平均值和 1 s 的待定时间（for）。几秒之内就会发出告警通知。"
                    )
                },
                seed: 1,
                setup: || setups::slowdown("3s", 1),
            },
            Preset {
                name: "flapping",
                title: Caption::new(|lang| word!(lang, "A flapping alert", "反复抖动的告警")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Latency hovers around the threshold. The alert fires and resolves repeatedly, and pages each time. For the fix, see “keep_firing_for stops the flapping”.",
                        "延迟在阈值附近波动。告警反复触发又解除，每次都会发出告警通知。修正见“keep_firing_for 消除抖动”。"
                    )
                },
                seed: 4,
                setup: || setups::near_threshold(0),
            },
            Preset {
                name: "keep-firing",
                title: Caption::new(|lang| {
                    word!(lang, "keep_firing_for stops the flapping", "keep_firing_for 消除抖动")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The same latency, but the alert keeps firing for 5 s after its expression stops holding. One incident causes one page.",
                        "延迟相同，但告警在条件不再成立后继续触发 5 s。一次故障只通知一次。"
                    )
                },
                seed: 4,
                setup: || setups::near_threshold(5),
            },
            Preset {
                name: "average",
                title: Caption::new(|lang| word!(lang, "An average hides the tail", "平均值掩盖了长尾")),
                look_for: |lang| {
                    word!(
                        lang,
                        "One request in 20 takes over a second. The mean stays far below the 500 ms threshold, so nothing fires. A query for the 99th percentile shows what it missed. For the fix, see “The 99th percentile shows the tail”.",
                        "每 20 个请求中约有一个耗时超过一秒。平均值远低于 500 ms 的阈值，因此没有告警。查询第 99 百分位数才能看到被掩盖的部分。修正见“第 99 百分位数揭示长尾”。"
                    )
                },
                seed: 1,
                setup: || setups::tail(false),
            },
            Preset {
                name: "percentile",
                title: Caption::new(|lang| {
                    word!(lang, "The 99th percentile shows the tail", "第 99 百分位数揭示长尾")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The same requests, through histogram_quantile. The alert fires. The estimate can exceed the real maximum, because it interpolates within a bucket.",
                        "请求相同，改用 histogram_quantile，告警触发。估计值可能超过实际最大值，因为它是在桶内插值得到的。"
                    )
                },
                seed: 1,
                setup: || setups::tail(true),
            },
            Preset {
                name: "dead-scraper",
                title: Caption::new(|lang| {
                    word!(lang, "A dead scraper raises no alert", "Prometheus 宕机后不会有告警")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Prometheus crashes, and then the servers slow down. To the pager, silence looks like health. For the fix, see “A watchdog pages on silence”.",
                        "Prometheus 崩溃，随后服务器变慢。通知器收不到消息，无法把这种情况与一切正常区分开。修正见“心跳中断时看门狗告警”。"
                    )
                },
                seed: 1,
                setup: || setups::dead_scraper(false),
            },
            Preset {
                name: "watchdog",
                title: Caption::new(|lang| {
                    word!(lang, "A watchdog pages on silence", "心跳中断时看门狗告警")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Prometheus notifies the pager after every evaluation. When that stops for 4 s, the pager pages.",
                        "Prometheus 每次求值后都向通知器发送心跳。心跳中断 4 s 后，通知器就通知值班工程师。"
                    )
                },
                seed: 1,
                setup: || setups::dead_scraper(true),
            },
            Preset {
                name: "logs-lost",
                title: Caption::new(|lang| {
                    word!(lang, "Logs lost with a buffer in memory", "内存缓冲区导致日志丢失")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The index is down, so lines pile up in each shipper's memory. Then server 1 crashes, and its lines are gone. For the fix, see “A buffer on disk survives the crash”.",
                        "索引宕机，日志堆积在各采集器的内存中。随后服务器 1 崩溃，它的日志全部丢失。修正见“磁盘缓冲区不怕崩溃”。"
                    )
                },
                seed: 1,
                setup: || setups::index_outage(false),
            },
            Preset {
                name: "logs-spooled",
                title: Caption::new(|lang| {
                    word!(lang, "A buffer on disk survives the crash", "磁盘缓冲区不怕崩溃")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 recovers its buffered lines from disk. Once the index is back, it receives all of them.",
                        "服务器 1 从磁盘恢复缓冲的日志。索引恢复后，这些日志全部送达。"
                    )
                },
                seed: 1,
                setup: || setups::index_outage(true),
            },
            Preset {
                name: "logs-duplicated",
                title: Caption::new(|lang| word!(lang, "Retries duplicate log lines", "重试导致日志重复")),
                look_for: |lang| {
                    word!(
                        lang,
                        "The index's acknowledgments to server 1 are lost, so server 1 resends. A search then finds one request several times. For the fix, see “Document IDs make retries harmless”.",
                        "索引发给服务器 1 的确认丢失，服务器 1 于是重发。之后搜索一个请求会得到多条结果。修正见“文档 ID 让重试无害”。"
                    )
                },
                seed: 1,
                setup: || setups::lost_acks(false),
            },
            Preset {
                name: "logs-deduplicated",
                title: Caption::new(|lang| {
                    word!(lang, "Document IDs make retries harmless", "文档 ID 让重试无害")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The same retries, but the index uses the shipper's ID for each line. The search finds the request once.",
                        "重试相同，但索引使用采集器为每行生成的 ID。搜索该请求只得到一条结果。"
                    )
                },
                seed: 1,
                setup: || setups::lost_acks(true),
            },
            Preset {
                name: "error-ratio",
                title: Caption::new(|lang| {
                    word!(lang, "An alert on the ratio of 5xx responses", "对 5xx 响应的比例告警")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 slows down at 3 s, its queue fills, and it rejects requests with status 503. Every scrape still succeeds. The rule divides the rate of 5xx responses by the rate of all responses, and fires above 5%.",
                        "服务器 1 在 3 s 时变慢，队列排满后以状态码 503 拒绝请求，但每次抓取仍然成功。规则用 5xx 响应的速率除以全部响应的速率，超过 5% 时触发。"
                    )
                },
                seed: 1,
                setup: setups::error_ratio,
            },
        ]
    }
}
