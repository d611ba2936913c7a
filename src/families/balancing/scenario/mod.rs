//! The built-in scenarios. Each failure is followed by its remedies.

mod setups;

use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{FieldKind, Preset, Presets};
use lamplight_scene::word;
use setups::with;

use crate::protocol::{Balancing, Policy};

impl Presets for Balancing {
    const FIELD_KINDS: &'static [(&'static str, FieldKind)] = &[
        ("arrivals", FieldKind::Choice),
        ("discipline", FieldKind::Choice),
        ("policy", FieldKind::Choice),
        ("service", FieldKind::Choice),
    ];

    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("balancing/round-robin", "time >= 2s"),
        ("balancing/bunched", "violated"),
        ("balancing/weighted", "time >= 2s"),
        ("balancing/slow-server", "time >= 8s and n3.queued >= 12"),
        ("balancing/least-connections", "time >= 8s and n3.queued <= 1"),
        ("balancing/peak-ewma", "time >= 8s and n3.queued = 0"),
        ("balancing/herding", "time >= 6s and any node.queued >= 25"),
        ("balancing/two-choices", "time >= 8s and cluster.worst_latency_ms < 1500"),
        ("balancing/dead-server", "time >= 6s and cluster.success_percent < 75"),
        ("balancing/health-checks", "time >= 6s and cluster.success_percent = 100"),
        ("balancing/max-fails", "time >= 6s and cluster.failed = 0"),
        ("balancing/consistent-hash", "time >= 4s and n2.unhealthy has n3"),
        ("balancing/black-hole", "time >= 6s and cluster.success_percent < 55"),
        ("balancing/outlier-ejection", "time >= 4s and n2.ejected has n3 and cluster.success_percent = 100"),
        ("balancing/early-readmission", "time >= 4s and cluster.failed >= 7"),
        ("balancing/cascade", "time >= 8s and cluster.goodput = 0"),
        ("balancing/panic-threshold", "time >= 6s and n2 panics and cluster.success_percent = 100"),
        ("balancing/cold-start", "time >= 6s and cluster.worst_latency_ms > 1200"),
        ("balancing/slow-start", "time >= 8s and cluster.worst_latency_ms < 900"),
        ("balancing/tail-latency", "time >= 4s and cluster.latency_max_ms > 800"),
        ("balancing/hedging", "time >= 4s and cluster.latency_max_ms < 300"),
        ("balancing/retry-storm", "time >= 12s and cluster.goodput = 0"),
        ("balancing/retry-budget", "time >= 10s and cluster.success_percent = 100"),
        ("balancing/circuit-breaker", "time >= 10s and cluster.success_percent = 100"),
        ("balancing/load-shedding", "time >= 8s and cluster.success_percent = 100"),
        ("balancing/connection-refused", "time >= 4s and cluster.retries >= 10 and cluster.failed = 0"),
        (
            "balancing/log-normal",
            "time >= 4s and cluster.latency_p50_ms < 120 and cluster.latency_p99_ms > 350",
        ),
        ("balancing/hot-key", "time >= 6s and any node.queued >= 8"),
    ];

    fn presets() -> Vec<Preset<Balancing>> {
        vec![
            Preset {
                name: "round-robin",
                title: Caption::new(|lang| word!(lang, "Round robin", "轮询")),
                look_for: |lang| {
                    word!(
                        lang,
                        "The balancer sends requests to three equal servers in turn. Raise the load above 30/s and watch the queues grow.",
                        "负载均衡器把请求轮流发给三台相同的服务器。把负载调到每秒 30 个以上，看队列如何增长。"
                    )
                },
                seed: 1,
                setup: setups::calm,
            },
            Preset {
                name: "bunched",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: weights in bursts", "错误写法：按权重连续分配")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "With weights 5, 1 and 1, server 1 gets five requests in a row. For the fix, see “Smooth weighted round robin”.",
                        "权重为 5、1、1 时，服务器 1 连续收到五个请求。修正见“平滑加权轮询”。"
                    )
                },
                seed: 1,
                setup: || with(setups::weighted(), |options| options.break_rules.bunch_weights = true),
            },
            Preset {
                name: "weighted",
                title: Caption::new(|lang| word!(lang, "Smooth weighted round robin", "平滑加权轮询")),
                look_for: |lang| {
                    word!(
                        lang,
                        "As in nginx, weights 5, 1 and 1 pick the servers in the order 1, 1, 2, 1, 3, 1, 1.",
                        "与 nginx 一样，权重 5、1、1 选出的服务器依次是 1、1、2、1、3、1、1。"
                    )
                },
                seed: 1,
                setup: setups::weighted,
            },
            Preset {
                name: "slow-server",
                title: Caption::new(|lang| {
                    word!(lang, "One slow server under round robin", "轮询遇到慢服务器")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 becomes four times slower but still gets every third request, so its queue fills. For fixes, see “Least connections” and “Peak EWMA”.",
                        "服务器 1 的处理时间变为四倍，却仍收到三分之一的请求，队列逐渐排满。修正见“最少连接”和“峰值 EWMA”。"
                    )
                },
                seed: 1,
                setup: || setups::slow_server(Policy::RoundRobin),
            },
            Preset {
                name: "least-connections",
                title: Caption::new(|lang| word!(lang, "Least connections", "最少连接")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Requests stay in flight longer at the slow server, so it gets fewer of them and its queue stays short.",
                        "请求在变慢的服务器上停留得更久，于是它分到的请求更少，队列一直很短。"
                    )
                },
                seed: 1,
                setup: || setups::slow_server(Policy::LeastConnections),
            },
            Preset {
                name: "peak-ewma",
                title: Caption::new(|lang| word!(lang, "Peak EWMA", "峰值 EWMA")),
                look_for: |lang| {
                    word!(
                        lang,
                        "The balancer remembers that server 1 was slow, and sends it fewer requests than least connections does.",
                        "负载均衡器记得服务器 1 很慢，发给它的请求比最少连接策略更少。"
                    )
                },
                seed: 1,
                setup: || setups::slow_server(Policy::PeakEwma),
            },
            Preset {
                name: "herding",
                title: Caption::new(|lang| {
                    word!(lang, "Herding on stale load reports", "过期的负载报告引发羊群效应")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Three balancers learn the servers' loads once a second. All rush to the emptiest servers, and overload them. For the fix, see “The power of two choices”.",
                        "三个负载均衡器每秒才得知一次服务器的负载。它们一起涌向最空闲的服务器，使其过载。修正见“两次随机选择”。"
                    )
                },
                seed: 1,
                setup: || setups::herd(Policy::LeastConnections),
            },
            Preset {
                name: "two-choices",
                title: Caption::new(|lang| word!(lang, "The power of two choices", "两次随机选择")),
                look_for: |lang| {
                    word!(
                        lang,
                        "With the same stale reports, each pick compares only two random servers, so the requests spread out.",
                        "报告同样过期，但每次只比较随机抽出的两台服务器，请求便分散开来。"
                    )
                },
                seed: 1,
                setup: || setups::herd(Policy::TwoChoices),
            },
            Preset {
                name: "dead-server",
                title: Caption::new(|lang| {
                    word!(lang, "A dead server stays in rotation", "崩溃的服务器仍在轮询中")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 crashes, and every third request times out. For fixes, see “Health checks” and “nginx's max_fails”.",
                        "服务器 1 崩溃后，每三个请求就有一个超时。修正见“健康检查”和“nginx 的 max_fails”。"
                    )
                },
                seed: 1,
                setup: || setups::dead_server(Policy::RoundRobin),
            },
            Preset {
                name: "health-checks",
                title: Caption::new(|lang| word!(lang, "Health checks", "健康检查")),
                look_for: |lang| {
                    word!(
                        lang,
                        "After two missed checks, the balancer stops sending requests to the crashed server.",
                        "连续两次检查没有响应后，负载均衡器不再向崩溃的服务器发送请求。"
                    )
                },
                seed: 1,
                setup: || with(setups::dead_server(Policy::RoundRobin), |options| options.check_us = 500_000),
            },
            Preset {
                name: "max-fails",
                title: Caption::new(|lang| word!(lang, "nginx's max_fails", "nginx 的 max_fails")),
                look_for: |lang| {
                    word!(
                        lang,
                        "A timeout takes the crashed server out of rotation for 10 s, and failed attempts are retried elsewhere. No request fails.",
                        "一次超时就让崩溃的服务器停用 10 秒，失败的尝试改到别处重试。没有请求失败。"
                    )
                },
                seed: 1,
                setup: || {
                    with(setups::dead_server(Policy::Weighted), |options| {
                        (options.max_fails, options.retries) = (1, 1)
                    })
                },
            },
            Preset {
                name: "consistent-hash",
                title: Caption::new(|lang| word!(lang, "Consistent hashing", "一致性哈希")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Requests for the same key go to the same server. When the crashed server is marked unhealthy, only its keys move.",
                        "同一个键的请求发往同一台服务器。崩溃的服务器被判为不健康后，只有它的键改变去向。"
                    )
                },
                seed: 1,
                setup: || {
                    with(setups::dead_server(Policy::ConsistentHash), |options| {
                        (options.check_us, options.keys, options.rate) = (500_000, 12, 10)
                    })
                },
            },
            Preset {
                name: "black-hole",
                title: Caption::new(|lang| word!(lang, "The black hole", "黑洞")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 fails requests instantly but passes health checks. It looks idle, so least connections sends it about half of them. For the fix, see “Outlier ejection”.",
                        "服务器 1 立即返回错误，却能通过健康检查。它看起来总是空闲，于是最少连接把大约一半的请求发给它。修正见“异常实例摘除”。"
                    )
                },
                seed: 1,
                setup: setups::black_hole,
            },
            Preset {
                name: "outlier-ejection",
                title: Caption::new(|lang| word!(lang, "Outlier ejection", "异常实例摘除")),
                look_for: |lang| {
                    word!(
                        lang,
                        "After three consecutive errors, the balancer ejects server 1. Each further ejection lasts longer.",
                        "连续三次错误后，负载均衡器摘除服务器 1。之后每次摘除的时间都更长。"
                    )
                },
                seed: 1,
                setup: || {
                    with(setups::black_hole(), |options| {
                        options.eject_after = 3;
                        // Server 1 passes its checks, so with Envoy's default no ejection would last.
                        options.check_ends_ejection = false;
                    })
                },
            },
            Preset {
                name: "early-readmission",
                title: Caption::new(|lang| word!(lang, "Health checks undo an ejection", "健康检查撤销摘除")),
                look_for: |lang| {
                    word!(
                        lang,
                        "As in Envoy by default, a passed health check ends an ejection. Server 1 still fails requests, so errors return every second.",
                        "与 Envoy 的默认行为一样，通过健康检查即结束摘除。服务器 1 仍对请求返回错误，于是错误每秒都会重现。"
                    )
                },
                seed: 1,
                setup: || with(setups::black_hole(), |options| options.eject_after = 3),
            },
            Preset {
                name: "cascade",
                title: Caption::new(|lang| {
                    word!(lang, "Health checks overload the last server", "健康检查压垮最后一台服务器")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Servers 1 and 2 fail their checks, although they could serve. Server 3 gets all traffic, and requests time out. For the fix, see “The panic threshold”.",
                        "服务器 1 和 2 仍能处理请求，却通不过检查。服务器 3 承担全部流量，请求纷纷超时。修正见“恐慌阈值”。"
                    )
                },
                seed: 1,
                setup: || with(setups::failing_checks(), |options| options.panic_percent = 0),
            },
            Preset {
                name: "panic-threshold",
                title: Caption::new(|lang| word!(lang, "The panic threshold", "恐慌阈值")),
                look_for: |lang| {
                    word!(
                        lang,
                        "With fewer than half of the servers healthy, the balancer ignores the checks and uses all three.",
                        "健康的服务器不足一半时，负载均衡器不再理会检查结果，三台都用。"
                    )
                },
                seed: 1,
                setup: setups::failing_checks,
            },
            Preset {
                name: "cold-start",
                title: Caption::new(|lang| {
                    word!(lang, "A cold server gets its full share", "冷启动的服务器承担全额流量")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1 restarts and is slow for 6 s. It gets a third of the traffic as soon as it passes its checks, and a queue builds. For the fix, see “Slow start”.",
                        "服务器 1 重启后的 6 秒内处理较慢。它一通过检查就分到三分之一的流量，队列随之堆积。修正见“慢启动”。"
                    )
                },
                seed: 1,
                setup: setups::cold_start,
            },
            Preset {
                name: "slow-start",
                title: Caption::new(|lang| word!(lang, "Slow start", "慢启动")),
                look_for: |lang| {
                    word!(
                        lang,
                        "The balancer ramps up server 1's traffic over 10 s, so it warms up without a long queue.",
                        "负载均衡器在 10 秒内逐步增加服务器 1 的流量，它得以预热而不积压。"
                    )
                },
                seed: 1,
                setup: || with(setups::cold_start(), |options| options.slow_start_us = 10_000_000),
            },
            Preset {
                name: "tail-latency",
                title: Caption::new(|lang| {
                    word!(lang, "One straggler sets the tail latency", "一个慢节点决定尾延迟")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The servers have spare capacity, but every request that goes to server 1 takes 800 ms. For the fix, see “Hedged requests”.",
                        "服务器的容量很充裕，但发往服务器 1 的请求每个都要 800 ms。修正见“对冲请求”。"
                    )
                },
                seed: 1,
                setup: setups::tail,
            },
            Preset {
                name: "hedging",
                title: Caption::new(|lang| word!(lang, "Hedged requests", "对冲请求")),
                look_for: |lang| {
                    word!(
                        lang,
                        "After 150 ms without a result, the balancer sends a second attempt elsewhere. The slowest requests take under 300 ms.",
                        "150 ms 内没有结果，负载均衡器就向别处再发一次。最慢的请求也不到 300 ms。"
                    )
                },
                seed: 1,
                setup: || with(setups::tail(), |options| options.hedge_us = 150_000),
            },
            Preset {
                name: "retry-storm",
                title: Caption::new(|lang| {
                    word!(lang, "A retry storm outlives its trigger", "重试风暴在诱因消失后持续")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "A load spike ends at 5 s, but retries keep the queues full and goodput at zero. For fixes, see “A retry budget”, “A circuit breaker” and “Load shedding”.",
                        "流量高峰在第 5 秒结束，但重试让队列一直满着，有效吞吐量为零。修正见“重试预算”、“熔断器”和“过载丢弃”。"
                    )
                },
                seed: 1,
                setup: setups::storm,
            },
            Preset {
                name: "retry-budget",
                title: Caption::new(|lang| word!(lang, "A retry budget", "重试预算")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Retries are limited to 10% of requests. After the same spike, attempts fall below capacity and the queues drain.",
                        "重试被限制在请求数的 10%。同样的高峰过后，尝试数降到容量以下，队列得以排空。"
                    )
                },
                seed: 1,
                setup: || with(setups::storm(), |options| options.retry_budget_percent = 10),
            },
            Preset {
                name: "circuit-breaker",
                title: Caption::new(|lang| word!(lang, "A circuit breaker", "熔断器")),
                look_for: |lang| {
                    word!(
                        lang,
                        "When half of the attempts fail, the balancer rejects everything for 2 s. The queues drain, and a probe closes the breaker.",
                        "一半的尝试失败时，负载均衡器在 2 秒内拒绝所有请求。队列排空后，一次探测让熔断器关闭。"
                    )
                },
                seed: 1,
                setup: || with(setups::storm(), |options| options.breaker_percent = 50),
            },
            Preset {
                name: "load-shedding",
                title: Caption::new(|lang| word!(lang, "Load shedding", "过载丢弃")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Servers drop requests that have waited over 400 ms, so they do no work that will time out. Goodput stays near capacity during the spike.",
                        "服务器丢弃等待超过 400 ms 的请求，不做注定超时的工作。高峰期间，有效吞吐量接近容量。"
                    )
                },
                seed: 1,
                setup: || with(setups::storm(), |options| options.shed_after_us = 400_000),
            },
            Preset {
                name: "connection-refused",
                title: Caption::new(|lang| {
                    word!(lang, "A stopped process refuses connections", "进程停止后连接被拒绝")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Server 1's process stops, but its host stays up. An attempt there fails after one round trip instead of a 1 s timeout, so a retry hides the failure.",
                        "服务器 1 的进程停止，但主机仍在运行。发往它的尝试一个往返后就失败，不必等 1 秒超时，因此一次重试就能掩盖故障。"
                    )
                },
                seed: 1,
                setup: setups::stopped_server,
            },
            Preset {
                name: "log-normal",
                title: Caption::new(|lang| word!(lang, "Service times with a long tail", "长尾的处理时间")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Service times are log-normal with a mean of 100 ms. No server is faulty, yet the slowest requests take several times as long as the median.",
                        "处理时间服从对数正态分布，平均 100 ms。没有服务器出故障，但最慢的请求耗时是中位数的好几倍。"
                    )
                },
                seed: 1,
                setup: setups::long_tail,
            },
            Preset {
                name: "hot-key",
                title: Caption::new(|lang| {
                    word!(lang, "A hot key overloads one server", "热点键压垮一台服务器")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Keys follow Zipf's law, and consistent hashing sends each key to one server. The owner of the hottest key builds a queue, although the cluster has spare capacity.",
                        "键服从 Zipf 分布，一致性哈希把每个键固定发给一台服务器。集群的容量还有富余，最热的键所在的服务器却排起了队。"
                    )
                },
                seed: 1,
                setup: setups::hot_key,
            },
        ]
    }
}
