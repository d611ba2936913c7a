//! The scenarios' outcomes, sessions across failures, and invalid input.

use lamplight_protocol::NodeId;
use lamplight_scene::registry::open_among;
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, Portray};
use lamplight_sim::step::{Body, Event};
use lamplight_sim::{Address, ClusterSetup, DiskOptions, Intervention};
use lamplight_zab::protocol::{Error, EventKind, Message, Reason, Reply, SyncKind, WATCHES_MAX, Zxid};
use lamplight_zab::{PROTOCOLS, Zab};

use crate::driver::{Driver, crash};

fn played(name: &str) -> Driver {
    let preset = Zab::preset(name).unwrap();
    let mut driver = Driver::new((preset.setup)(), preset.seed);
    driver.until(|driver| driver.cluster.now_us() >= 2_000_000);
    driver
}

#[test]
fn each_bug_violates_its_invariant_and_its_fix_does_not() {
    for (name, invariant) in [
        ("early-ack", "PrimaryIntegrity"),
        ("epoch-first", "PrimaryIntegrity"),
        ("late-joiner", "Agreement"),
        ("log-hole", "TotalOrder"),
        ("stale-sync", "Linearizability"),
    ] {
        assert_eq!(played(name).seen.violations, [""; 0], "{name}");
        let broken = played(&format!("{name}-broken"));
        assert_eq!(broken.seen.violations.first().map(String::as_str), Some(invariant), "{name}");
    }
}

#[test]
fn a_hole_also_reaches_a_diff_that_is_made_from_the_transaction_log() {
    let preset = Zab::preset("log-hole-broken").unwrap();
    let mut setup = (preset.setup)();
    setup.options.separate_committed_log = false;
    let mut driver = Driver::new(setup, preset.seed);
    driver.until(|driver| !driver.seen.violations.is_empty());
    assert_eq!(driver.seen.violations[0], "TotalOrder");
}

#[test]
fn the_read_after_sync_is_stale_only_without_a_quorum() {
    for (name, expected) in [("stale-sync", "new"), ("stale-sync-broken", "old")] {
        let driver = played(name);
        let result = &driver.application(3).completions().1.unwrap().result;
        assert!(matches!(result, Ok(Reply::Data { data, .. }) if **data == *expected), "{name}: {result:?}");
    }
}

#[test]
fn one_recovery_uses_diff_snap_and_trunc() {
    let driver = played("catch-up");
    let received = driver.seen.reasons.iter().filter_map(|(node, why)| match why {
        Reason::ReceivesHistory(kind) if node.0 < 3 => Some((node.to_string(), *kind)),
        _ => None,
    });
    let last = Zxid { epoch: 1, counter: 4 };
    let expected = [("n3", SyncKind::Diff), ("n1", SyncKind::Snap(last)), ("n2", SyncKind::Trunc(last))];
    assert_eq!(received.collect::<Vec<_>>(), expected.map(|(node, kind)| (node.to_owned(), kind)));
    assert!(driver.is_converged());
}

#[test]
fn a_session_keeps_its_znodes_and_watches_when_it_moves() {
    let mut driver = Driver::established(|_| {});
    driver.run(3, "create -e /mine").result.unwrap();
    assert_eq!(driver.run(3, "exists -w /theirs").result, Ok(Reply::Absent));
    let session = driver.application(3).session().clone();
    driver.act(crash(session.server().unwrap().0));
    // The change happens while the client is cut off from its watch.
    driver.run(4, "create /theirs").result.unwrap();
    assert_eq!(driver.application(3).notifications().0, 0);
    driver.until(|driver| driver.application(3).notifications().0 == 1);
    assert_eq!(driver.application(3).notifications().1.unwrap().kind, EventKind::NodeCreated);
    let found = driver.run(3, "exists /mine").result;
    assert!(matches!(found, Ok(Reply::Stat(stat)) if stat.ephemeral_owner == session.id()), "{found:?}");
}

#[test]
fn an_isolated_client_learns_of_its_expiry_only_when_it_reconnects() {
    let mut driver = Driver::established(|_| {});
    driver.run(3, "create -e /mine").result.unwrap();
    driver.until(Driver::is_converged);
    driver.act(Intervention::Partition { groups: vec![vec![NodeId(3)]] });
    driver.until(|driver| driver.server(0).tree().unwrap().get("/mine").is_none());
    assert!(driver.application(3).session().id().is_some());
    driver.act(Intervention::Heal);
    assert_eq!(driver.run(3, "get /mine").result, Err(Error::SessionExpired));
    assert_eq!(driver.run(3, "get /mine").result, Err(Error::NoNode));
}

#[test]
fn a_write_whose_response_is_lost_is_visible_after_reconnecting() {
    let mut driver = Driver::established(|_| {});
    driver.run(3, "ls /").result.unwrap();
    let from = Address::Node(driver.application(3).session().server().unwrap());
    driver.act(Intervention::Cut { from, to: Address::Node(NodeId(3)), both_ways: false });
    assert_eq!(driver.run(3, "create -s /n").result, Err(Error::ConnectionLoss));
    assert_eq!(driver.run(3, "ls /").result, Ok(Reply::Children(vec!["n0000000000".into()])));
}

#[test]
fn a_server_that_lost_its_disk_does_not_help_to_form_a_quorum() {
    let mut driver = Driver::established(|_| {});
    driver.act(Intervention::LoseDisk { node: NodeId(0) });
    driver.act(Intervention::Restart { node: NodeId(0) });
    driver.act(crash(1));
    driver.until(|driver| driver.server(2).vote().unwrap().0 > 1);
    let since = driver.cluster.now_us();
    driver.until(|driver| driver.cluster.now_us() > since + 3_000_000);
    assert_eq!((driver.server(0).state(), driver.cluster.leader()), (None, None));
}

#[test]
fn watches_are_bounded() {
    let mut driver = Driver::established(|_| {});
    for number in 0..WATCHES_MAX {
        assert_eq!(driver.run(3, &format!("exists -w /{number}")).result, Ok(Reply::Absent));
    }
    assert_eq!(driver.run(3, "exists -w /more").result, Err(Error::LimitExceeded));
    assert_eq!(driver.run(3, "exists -w /0").result, Ok(Reply::Absent));
}

#[test]
fn invalid_options_are_refused_with_the_field_and_the_reason() {
    for (setup, expected) in [
        (r#"{"nodes": 3}"#, "options.servers: must be less than nodes"),
        (r#"{"options": {"sync_limit": 1}}"#, "options.sync_limit: 1 is not between 2 and 1000"),
        (r#"{"options": {"tick_us": 1000000}}"#, "options.session_timeout_us: must be at least four times"),
        (r#"{"options": {"initial_logs": [1]}}"#, "options.initial_logs: must be empty or have one entry"),
    ] {
        let file = format!(r#"{{"format": 1, "protocol": "zab", "setup": {setup}}}"#);
        let cause = open_among(PROTOCOLS, &file, None).err().unwrap().cause.to_string();
        assert!(cause.starts_with(expected), "{cause}");
    }
}

#[test]
fn malformed_commands_are_refused() {
    for text in
        ["", "get", "get a", "get /a/", "get /a b", "ls -e /a", "set -v x /a 1", "sync /a", "create /a/../b"]
    {
        assert!(Zab::parse_command(text, Lang::En).is_err(), "{text}");
    }
    for prompt in Zab::commands(Lang::En) {
        assert_eq!(
            Zab::command_text(&Zab::parse_command(&prompt.example, Lang::En).unwrap()),
            prompt.example
        );
    }
}

#[test]
fn a_deposed_leader_does_not_resume_a_session_of_a_later_epoch() {
    let cut = |from, to| Intervention::Cut {
        from: Address::Node(NodeId(from)),
        to: Address::Node(NodeId(to)),
        both_ways: true,
    };
    let mut driver = Driver::established(|setup| {
        setup.options.sync_limit = 20;
        // The last read waits in the session's queue while the old leader refuses the session.
        setup.options.fail_queued_requests = false;
    });
    driver.run(3, "create /a old").result.unwrap();
    driver.until(Driver::is_converged);
    [Intervention::Pause { node: NodeId(2) }, cut(2, 0), cut(2, 1)]
        .into_iter()
        .for_each(|act| driver.act(act));
    driver.until(|driver| {
        driver.server(1).is_established_leader()
            && driver.application(3).session().server() == Some(NodeId(1))
    });
    driver.act(Intervention::Cut {
        from: Address::Node(NodeId(1)),
        to: Address::Node(NodeId(3)),
        both_ways: false,
    });
    assert_eq!(driver.run(3, "set /a new").result, Err(Error::ConnectionLoss));
    driver.act(Intervention::Resume { node: NodeId(2) });
    let result = driver.run(3, "get /a").result;
    assert!(matches!(&result, Ok(Reply::Data { data, .. }) if &**data == "new"), "{result:?}");
    assert!(driver.seen.reasons.contains(&(NodeId(2), Reason::ClientHasLaterEpoch(NodeId(3), 2))));
}

#[test]
fn a_lossy_link_to_the_leader_does_not_expire_a_session() {
    let mut driver = Driver::established(|setup| setup.options.sync_limit = 20);
    driver.run(3, "create -e /mine").result.unwrap();
    let options = Some(lamplight_sim::LinkOptions { loss_ppm: 300_000, ..Default::default() });
    driver.act(Intervention::Link { from: Address::Node(NodeId(0)), to: Address::Node(NodeId(2)), options });
    driver.until(|driver| driver.cluster.now_us() > 60_000_000);
    assert!(driver.server(2).tree().unwrap().get("/mine").is_some());
}

#[test]
fn the_others_elect_a_leader_if_the_winner_has_a_slow_disk() {
    // initLimit is 500 ms, and a leader needs two fsyncs.
    for (servers, sync_us) in [(3, 260_000), (3, 495_000), (3, 700_000), (3, 5_000_000), (5, 700_000)] {
        let mut setup = ClusterSetup::<Zab> { nodes: servers + 1, clients: 0, ..ClusterSetup::default() };
        setup.options.servers = servers;
        // The write waits in the session's queue until it reaches a server that serves.
        setup.options.fail_queued_requests = false;
        let (mut driver, slow) = (Driver::new(setup, 1), NodeId(servers - 1));
        let options = DiskOptions { sync_us_min: sync_us, sync_us_max: sync_us };
        driver.act(Intervention::Disk { node: Some(slow), options });
        driver.until(|driver| driver.cluster.leader().is_some());
        assert!(driver.seen.reasons.contains(&(slow, Reason::Leads)) && driver.cluster.now_us() < 1_000_000);
        let elected = (driver.cluster.leader(), driver.server(0).current_epoch());
        assert_eq!(elected.0, Some(NodeId(servers - 2)), "{sync_us}");
        driver.run(servers, "create /a").result.unwrap();
        driver.until(|driver| driver.cluster.now_us() > 4_000_000);
        driver.act(Intervention::Disk { node: Some(slow), options: DiskOptions::default() });
        driver.until(Driver::is_converged);
        assert_eq!((driver.cluster.leader(), driver.server(0).current_epoch()), elected, "{sync_us}");
    }
}

/// Makes a copy of the next Connect that arrives this much later. Returns the time of its arrival.
fn duplicate_connect(driver: &mut Driver, after_us: u64) -> u64 {
    let connect = |driver: &Driver| {
        driver.cluster.queue().iter().find_map(|entry| {
            let Event::Message(envelope) = &entry.event else { return None };
            let Body::Peer(Message::Client(segment)) = &envelope.body else { return None };
            segment.is_opening().then_some(entry.id)
        })
    };
    driver.until(|driver| connect(driver).is_some());
    driver.act(Intervention::Duplicate { event: connect(driver).unwrap(), after_us });
    driver.cluster.now_us() + after_us
}

#[test]
fn a_stale_connect_does_not_displace_an_idle_connection() {
    let mut driver = Driver::established(|_| {});
    let operation = Zab::parse_command("close", Lang::En).unwrap();
    driver.act(Intervention::Operation { node: NodeId(3), operation });
    let arrival_us = duplicate_connect(&mut driver, 300_000);
    driver.until(|driver| driver.application(3).completions().0 == 1);
    driver.run(3, "create /a").result.unwrap();
    driver.until(|driver| driver.cluster.now_us() > arrival_us + 20_000);
    driver.run(3, "set /a new").result.unwrap();
    assert!(driver.seen.reasons.contains(&(NodeId(0), Reason::ProbesClient(NodeId(3)))));
}

#[test]
fn a_stale_connect_at_another_server_does_not_take_the_session_back() {
    let mut driver = Driver::established(|_| {});
    driver.run(3, "create /a").result.unwrap();
    let is_at =
        |server| move |driver: &Driver| driver.application(3).session().server() == Some(NodeId(server));
    driver.act(Intervention::Cut {
        from: Address::Node(NodeId(0)),
        to: Address::Node(NodeId(3)),
        both_ways: false,
    });
    let arrival_us = duplicate_connect(&mut driver, 3_000_000);
    driver.until(is_at(1));
    driver.act(Intervention::Cut {
        from: Address::Node(NodeId(1)),
        to: Address::Node(NodeId(3)),
        both_ways: false,
    });
    driver.until(is_at(2));
    driver.until(|driver| driver.cluster.now_us() > arrival_us + 20_000);
    driver.run(3, "set /a new").result.unwrap();
    assert!(driver.seen.reasons.contains(&(NodeId(2), Reason::RefusesCall)));
}

#[test]
fn a_restarted_application_replaces_its_old_connection() {
    let mut driver = Driver::established(|_| {});
    driver.run(3, "create /a").result.unwrap();
    driver.act(crash(3));
    driver.act(Intervention::Restart { node: NodeId(3) });
    driver.run(3, "set /a new").result.unwrap();
    assert_eq!(driver.application(3).session().server(), Some(NodeId(0)));
}
