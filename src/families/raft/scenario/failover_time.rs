//! The experiment of the Raft paper's §9.3 and Figure 16: how long it takes to replace a crashed leader.

use lamplight_protocol::NodeId;
use lamplight_scene::scenario::preset::Preset;
use lamplight_scene::{Lang, word};
use lamplight_sim::LinkOptions;

use super::{Act, Setup, at, crash, from_leader, group, preset, put, slow_clock};
use crate::protocol::{Options, Server};

pub(super) fn figure_16() -> Preset<Server> {
    preset(
        "figure-16",
        |l| word!(l, "Time to elect a leader (Figure 16)", "选出领导者的时间（图 16）"),
        text,
        127,
        setup,
    )
}

fn text(lang: Lang) -> &'static str {
    word!(
        lang,
        "The leader crashes right after a broadcast. With only 5 ms of randomness in their timeouts, the followers split the vote.",
        "领导者在一次广播之后立即崩溃。选举超时只有 5 ms 的随机性，跟随者因此瓜分选票。"
    )
}

fn setup() -> Setup {
    let options = Options {
        election_timeout_us_min: 150_000,
        election_timeout_us_max: 155_000,
        heartbeat_interval_us: 75_000,
        pre_vote: false,
        check_quorum: false,
        ..Options::default()
    };
    // A round trip and an fsync take 15 ms on average, the paper's broadcast time.
    let network = LinkOptions { latency_us_min: 6_500, jitter_us_mean: 500, ..LinkOptions::default() };
    // Slow clocks let n1 win the first election, however little randomness there is.
    let mut script: Vec<_> = (1..5).map(slow_clock).collect();
    script
        .extend((1..5).map(|node| at(350_000, Act::Clock { node: NodeId(node), skew_us: 0, drift_ppm: 0 })));
    script.extend([
        at(400_000, put(0, "a", "1")),
        // Two followers miss an entry, so they cannot win.
        from_leader(595_000, Act::Partition { groups: group(&[3, 4]) }),
        at(600_000, put(0, "b", "2")),
        // The AppendEntries of this write resets all election timers at once.
        at(640_000, put(0, "c", "3")),
        at(645_000, Act::Heal),
        from_leader(650_000, crash(0)),
    ]);
    Setup { options, network, script, ..Setup::default() }
}
