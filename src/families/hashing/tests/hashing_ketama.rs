//! Ketama, byte for byte: against two deployed clients and a published crate, on 100,000 keys and pools of 1 to
//! 50 servers. The clients' answers are in `tests/oracles`, with the script that asked them.

use std::cell::RefCell;

use lamplight_hashing::protocol::ketama::{KetamaShare, digests_of_share};
use lamplight_hashing::protocol::{Ketama, Node, Placement};
use lamplight_protocol::NodeId;
use md5::{Digest, Md5};

const KEYS: u32 = 100_000;

fn weight(pool: &str, server: u16) -> u32 {
    if pool == "equal" { 1 } else { 1 + 7 * u32::from(server) % 5 }
}

fn name(server: u16) -> String {
    format!("10.0.1.{}:11212", server + 1)
}

fn ring(share: KetamaShare, pool: &str, servers: u16) -> Ketama {
    let nodes: Vec<Node> = (0..servers)
        .map(|server| Node::new(server, name(server)).with_weight(weight(pool, server)))
        .collect();
    let mut ring = Ketama::new(share);
    ring.add_nodes(&nodes).unwrap();
    ring
}

/// The pools of an oracle's file whose digest is not that of our answers.
fn differing(
    answers: &str,
    share: KetamaShare,
    owner: impl Fn(&Ketama, &[u8]) -> Option<NodeId>,
) -> Vec<(String, u16)> {
    let mut differing = Vec::new();
    assert_eq!(answers.lines().count(), 100);
    for line in answers.lines() {
        let [pool, servers, expected] = line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        let servers = servers.parse().unwrap();
        let ring = ring(share, pool, servers);
        let mut digest = Md5::new();
        for key in 0..KEYS {
            digest.update([owner(&ring, format!("key-{key}").as_bytes()).unwrap().0 as u8]);
        }
        let digest: String = digest.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
        if digest != expected {
            differing.push((pool.to_owned(), servers));
        }
    }
    differing
}

/// The mapping of libmemcached 1.0.16, with `MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED`: all 100 pools.
#[test]
fn equals_libmemcached() {
    let answers = include_str!("oracles/ketama_libmemcached.tsv");
    assert_eq!(differing(answers, KetamaShare::Libmemcached, |ring, key| ring.node_for_key(key)), []);
}

/// uhashring computes shares in whole numbers, which is libketama's formula without its rounding; up to 50
/// servers with these weights the roundings never matter.
///
/// It differs in one thing: a key that hashes exactly onto a point goes to the point after it, where libketama
/// and libmemcached stop at the point itself. Of all keys here that is one, in one pool of 100.
#[test]
fn equals_uhashring_but_for_a_key_on_a_point() {
    let answers = include_str!("oracles/ketama_uhashring.tsv");
    let on_a_point = RefCell::new(Vec::new());
    let differing = differing(answers, KetamaShare::Libketama, |ring, key| {
        let position = u64::from(Ketama::key_point(key)) << 32;
        let after = ring.circle().successor(position + 1).map(|point| point.node);
        if after != ring.node_for_key(key) {
            on_a_point.borrow_mut().push((ring.roster().len(), String::from_utf8(key.to_vec()).unwrap()));
        }
        after
    });
    assert_eq!(differing, []);
    assert_eq!(on_a_point.take(), [(50, "key-12148".to_owned())]);
}

/// The two libraries do not agree with each other: in a pool of 25, 47 or 50 equal servers the single precision
/// of libmemcached loses one of the 40 digests of every server.
#[test]
fn the_two_libraries_differ_where_their_roundings_do() {
    let libmemcached = include_str!("oracles/ketama_libmemcached.tsv").lines();
    let uhashring = include_str!("oracles/ketama_uhashring.tsv").lines();
    let differing = libmemcached.zip(uhashring).filter(|(a, b)| a != b);
    let pools: Vec<&str> = differing.map(|(line, _)| line.rsplit_once('\t').unwrap().0).collect();
    assert_eq!(pools, ["equal\t25", "equal\t47", "equal\t50", "weighted\t25", "weighted\t50"]);
    for servers in 1..=60 {
        let share = |library| digests_of_share(library, 1, servers as u64, servers);
        assert_eq!(share(KetamaShare::Libketama), 40);
        assert_eq!(
            share(KetamaShare::Libmemcached),
            if [25, 47, 50, 55].contains(&servers) { 39 } else { 40 }
        );
    }
    assert_eq!(digests_of_share(KetamaShare::Libketama, 1, 61, 61), 39);
}

/// The crate `ketama` agrees while all servers are equal.
#[test]
fn equals_the_crate_ketama_for_equal_servers() {
    for servers in 1..=50 {
        let ours = ring(KetamaShare::Libketama, "equal", servers);
        let names: Vec<String> = (0..servers).map(name).collect();
        let theirs = ketama::Ring::build(&names.iter().map(String::as_str).collect::<Vec<_>>());
        for key in 0..KEYS {
            let key = format!("key-{key}");
            let theirs = NodeId(theirs.route(key.as_bytes()) as u16);
            assert_eq!(ours.node_for_key(key.as_bytes()), Some(theirs), "{key} of {servers}");
        }
    }
}

/// With weights the crate `ketama` is not compatible: it gives 160 points to a unit of weight, where both C
/// libraries share out 160 points times the number of servers. With weights 1 and 3, 160 and 480 points stand
/// against 80 and 240, and libmemcached's answers are ours, not its.
#[test]
fn the_crate_ketama_deviates_with_weights() {
    let pool = [Node::new(0, name(0)), Node::new(1, name(1)).with_weight(3)];
    let mut ours = Ketama::new(KetamaShare::Libmemcached);
    ours.add_nodes(&pool).unwrap();
    let theirs = ketama::RingBuilder::new().node(&name(0), 1).node(&name(1), 3).build();
    assert_eq!((ours.circle().points().len(), theirs.point_count()), (320, 640));
    // What libmemcached answers for key-0 to key-11, asked as in `tests/oracles/ketama.py`.
    let libmemcached = [0, 1, 1, 1, 1, 1, 1, 1, 0, 1, 1, 1];
    let key = |number| format!("key-{number}");
    let answers: Vec<u16> =
        (0..12).map(|number| ours.node_for_key(key(number).as_bytes()).unwrap().0).collect();
    assert_eq!(answers, libmemcached);
    let differing = (0..10_000).filter(|&number| {
        let key = key(number);
        theirs.route(key.as_bytes()) as u16 != ours.node_for_key(key.as_bytes()).unwrap().0
    });
    assert!(differing.count() > 100);
}

/// RFC 1321, appendix A.5: the digest of "abc" begins 90 01 50 98, read as a little-endian word.
#[test]
fn a_key_hashes_to_the_first_word_of_its_digest() {
    assert_eq!(Ketama::key_point(b"abc"), 0x9850_0190);
}
