//! The built-in scenarios.

mod bugs;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::lang::{Caption, Lang};
use lamplight_scene::scenario::{Preset, Presets};
use lamplight_scene::word;
use lamplight_sim::client::ClientOptions;
use lamplight_sim::{ClusterSetup, Intervention, InterventionOf, LinkOptions, Scripted, Unsynced, Workload};

use crate::protocol::{Options, Request, Zab};

type Setup = ClusterSetup<Zab>;
type Act = InterventionOf<Zab>;
type Text = fn(Lang) -> &'static str;

impl Presets for Zab {
    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("zab/calm", "n4.completed >= 1"),
        ("zab/watch", "n5.completed >= 2"),
        ("zab/session-expiry", "n5.notifications >= 1"),
        ("zab/leader-crash", "n3 is down and n2 leads"),
        ("zab/catch-up", "n2.current_epoch = 2"),
        ("zab/early-ack", "n2 leads"),
        ("zab/early-ack-broken", "violated"),
        ("zab/epoch-first", "n2 leads"),
        ("zab/epoch-first-broken", "violated"),
        ("zab/late-joiner", "n3.current_epoch = 2"),
        ("zab/late-joiner-broken", "violated"),
        ("zab/log-hole", "n4.completed >= 1"),
        ("zab/log-hole-broken", "violated"),
        ("zab/stale-sync", "n4.result = new"),
        ("zab/stale-sync-broken", "violated"),
        ("zab/committed-log", "n1.current_epoch = 3"),
        ("zab/committed-log-broken", "violated"),
        ("zab/accepted-epoch", "n2 leads"),
        ("zab/accepted-epoch-broken", "violated"),
    ];

    fn presets() -> Vec<Preset<Zab>> {
        let mut presets = vec![
            preset(
                "calm",
                |l| word!(l, "Normal operation", "正常运行"),
                |l| {
                    word!(
                        l,
                        "Three servers elect a leader. Two applications open sessions; their writes go through the leader, and their reads stay at one server.",
                        "三台服务器选出领导者。两个应用建立会话：写请求经过领导者，读请求只到所连的服务器。"
                    )
                },
                calm,
            ),
            preset(
                "watch",
                |l| word!(l, "A watch fires once", "监视只触发一次"),
                |l| {
                    word!(
                        l,
                        "App 1 watches /a, and app 2 changes it twice. App 1 gets one event, and must read again to see the data.",
                        "应用 1 监视 /a，应用 2 修改它两次。应用 1 只收到一个事件，要再次读取才能看到数据。"
                    )
                },
                watch,
            ),
            preset(
                "session-expiry",
                |l| word!(l, "A session expires", "会话过期"),
                |l| {
                    word!(
                        l,
                        "App 1 creates an ephemeral znode and crashes. The leader expires its session, the znode disappears, and app 2's watch fires.",
                        "应用 1 创建临时 znode 后崩溃。领导者使其会话过期，该 znode 消失，应用 2 的监视被触发。"
                    )
                },
                session_expiry,
            ),
            preset(
                "leader-crash",
                |l| word!(l, "Leader crash", "领导者崩溃"),
                |l| {
                    word!(
                        l,
                        "The leader crashes at 400 ms, as in raft/first-failover. Its successor serves only after discovery and synchronization.",
                        "与 raft/first-failover 一样，领导者在 400 ms 时崩溃。继任者完成发现和同步之后才提供服务。"
                    )
                },
                leader_crash,
            ),
            preset(
                "catch-up",
                |l| word!(l, "DIFF, SNAP and TRUNC", "DIFF、SNAP 与 TRUNC"),
                |l| {
                    word!(
                        l,
                        "n3 lacks one transaction and gets DIFF. n1 is far behind and gets SNAP. n2 has an uncommitted transaction and gets TRUNC.",
                        "n3 缺一个事务，收到 DIFF；n1 落后很多，收到 SNAP；n2 多出一个未提交的事务，收到 TRUNC。"
                    )
                },
                catch_up,
            ),
        ];
        presets.extend(bugs::presets());
        presets
    }
}

fn preset(name: &'static str, title: Text, look_for: Text, setup: fn() -> Setup) -> Preset<Zab> {
    Preset { name, title: Caption::new(title), look_for, seed: 1, setup }
}

/// Servers with these initial logs, or three new ones, and one client for each application.
fn ensemble(initial_logs: &[u32], applications: u16, script: Vec<Scripted<Act>>) -> Setup {
    let servers = (initial_logs.len() as u16).max(3);
    Setup {
        nodes: servers + applications,
        clients: applications,
        options: Options { servers, initial_logs: initial_logs.to_vec(), ..Options::default() },
        network: LinkOptions { reordering: false, ..LinkOptions::default() },
        // The application retries for its client.
        client: ClientOptions { timeout_us: 3_000_000, ..ClientOptions::default() },
        script,
        ..Setup::default()
    }
}

fn at(ms: u64, act: Act) -> Scripted<Act> {
    Scripted { at_us: ms * 1_000, from_leader: false, act }
}

/// Node `n1` is `node(1)`.
fn node(number: u16) -> NodeId {
    NodeId(number - 1)
}

fn crash(number: u16) -> Act {
    Intervention::Crash { node: node(number), unsynced: Unsynced::Lost, unsent: 0 }
}

/// Crashes a server at the start, before its first votes leave.
fn absent(number: u16) -> Scripted<Act> {
    at(0, Intervention::Crash { node: node(number), unsynced: Unsynced::Lost, unsent: 4 })
}

fn restart(number: u16) -> Act {
    Intervention::Restart { node: node(number) }
}

/// A command of client `c1`, `c2`, …
fn command(client: u16, command: Request) -> Act {
    Intervention::Command { client: ClientId(client - 1), command }
}

fn create(path: &str, ephemeral: bool) -> Request {
    Request::Create { path: path.into(), data: "".into(), ephemeral, sequential: false }
}

fn set(path: &str, data: &str) -> Request {
    Request::SetData { path: path.into(), data: data.into(), version: None }
}

fn get(path: &str, watch: bool) -> Request {
    Request::GetData { path: path.into(), watch }
}

fn calm() -> Setup {
    let workload = Workload { keys: 2, begins_at_us: 30_000, ..Workload::default() };
    Setup { workload: Some(workload), ..ensemble(&[2, 2, 2], 2, Vec::new()) }
}

fn watch() -> Setup {
    let script = vec![
        at(50, command(1, get("/a", true))),
        at(70, command(2, set("/a", "1"))),
        at(170, command(2, set("/a", "2"))),
        at(240, command(1, get("/a", true))),
    ];
    ensemble(&[1, 1, 1], 2, script)
}

fn session_expiry() -> Setup {
    let script = vec![
        at(50, command(1, create("/a/owner", true))),
        at(90, command(2, get("/a/owner", true))),
        at(150, crash(4)),
    ];
    let mut setup = ensemble(&[1, 1, 1], 2, script);
    setup.options.session_timeout_us = 300_000;
    setup
}

fn leader_crash() -> Setup {
    let script =
        vec![at(60, command(1, create("/a", false))), at(400, crash(3)), at(760, command(1, set("/a", "1")))];
    ensemble(&[], 1, script)
}

fn catch_up() -> Setup {
    let script = vec![absent(1), absent(2), at(60, restart(1)), at(110, restart(2))];
    let mut setup = ensemble(&[1, 5, 3, 4, 4], 1, script);
    setup.options.committed_log = 2;
    setup
}
