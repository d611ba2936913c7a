//! The scenarios of lease reads and follower reads.

use lamplight_protocol::key_value::Command;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::scenario::preset::Preset;
use lamplight_scene::word;
use lamplight_sim::ClientOptions;

use super::{Act, Setup, at, from_leader, group, preset, put};
use crate::Server;
use crate::protocol::{Options, ReadPolicy};

pub(super) fn presets() -> [Preset<Server>; 3] {
    [
        preset(
            "follower-read",
            |l| word!(l, "A read at a follower", "在跟随者上读取"),
            |l| {
                word!(
                    l,
                    "n2 asks the leader for a read index, applies its log that far, and then serves c2's read itself.",
                    "n2 向领导者请求读索引，把日志应用到该位置后，自己响应 c2 的读请求。"
                )
            },
            7,
            follower_read,
        ),
        preset(
            "lease-drift",
            |l| word!(l, "A lease that allows for drift", "考虑了时钟漂移的租约"),
            |l| {
                word!(
                    l,
                    "The leader's clock runs 50% slow, but the lease is short enough for that. It expires before a new leader is elected.",
                    "领导者的时钟慢了 50%，但租约已相应缩短，在新领导者当选之前就已到期。"
                )
            },
            7,
            || lease_drift(500_000),
        ),
        preset(
            "lease-drift-broken",
            |l| word!(l, "Clock drift breaks a lease", "时钟漂移破坏租约"),
            |l| {
                word!(
                    l,
                    "The lease allows for 10% drift, but the leader's clock runs 50% slow. It serves a stale read after it was replaced.",
                    "租约只容许 10% 的漂移，领导者的时钟却慢了 50%。它在被取代之后仍返回了过时的值。"
                )
            },
            7,
            || lease_drift(100_000),
        ),
    ]
}

fn get(client: u16) -> Act {
    Act::Command { client: ClientId(client), command: Command::Get { key: "a".into() } }
}

fn follower_read() -> Setup {
    let options = Options { follower_reads: true, ..Options::default() };
    let script = vec![at(250_000, put(0, "a", "1")), at(330_000, get(1))];
    Setup { nodes: 3, clients: 2, options, script, ..Setup::default() }
}

/// The leader's clock slows down, and then the leader is isolated. c1 writes through its successor, and c2 reads from it.
fn lease_drift(clock_drift_ppm_max: u32) -> Setup {
    let options = Options {
        reads: ReadPolicy::Lease,
        clock_drift_ppm_max,
        election_timeout_us_min: 400_000,
        election_timeout_us_max: 480_000,
        ..Options::default()
    };
    let script = vec![
        at(520_000, put(0, "a", "old")),
        at(600_000, get(1)),
        from_leader(640_000, Act::Clock { node: NodeId(0), skew_us: 0, drift_ppm: -500_000 }),
        from_leader(700_000, Act::Partition { groups: group(&[0]) }),
        at(1_100_000, put(0, "a", "new")),
        at(1_200_000, get(1)),
        at(1_800_000, Act::Heal),
    ];
    let client = ClientOptions { timeout_us: 50_000, backoff_us: 20_000 };
    Setup { nodes: 3, clients: 2, options, client, script, ..Setup::default() }
}
