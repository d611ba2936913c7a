//! Setups that pass validation although Raft cannot reach them or cannot work in them.

use lamplight_protocol::sorted::SortedMap;
use lamplight_scene::{Lang, say};
use lamplight_sim::ClusterSetup;

use crate::protocol::Server;

pub(super) fn of_setup(setup: &ClusterSetup<Server>, lang: Lang) -> Vec<String> {
    term_with_two_starts(setup, lang).into_iter().chain(slow_network(setup, lang)).collect()
}

/// A term has one leader, which appends its first entry at one index (Election Safety and Log Matching, Raft §5.2, §5.3).
fn term_with_two_starts(setup: &ClusterSetup<Server>, lang: Lang) -> Option<String> {
    let mut starts = SortedMap::new();
    for (node, terms) in (1_usize..).zip(&setup.options.initial_logs) {
        let mut index = 1;
        for entries in terms.chunk_by(|one, next| one == next) {
            let term = *entries.first()?;
            let (first_node, first_index) = *starts.entry(term).or_insert((node, index));
            if first_index != index {
                return Some(say!(
                    lang,
                    "options.initial_logs: term {term} begins at index {first_index} on n{first_node} and at index \
                     {index} on n{node}, which is impossible with one leader per term",
                    "options.initial_logs：任期 {term} 在 n{first_node} 上始于索引 {first_index}，在 n{node} 上却始于索引 \
                     {index}；每个任期只有一个领导者，这不可能发生"
                ));
            }
            index += entries.len();
        }
    }
    None
}

/// An election needs a round trip within the election timeout (Raft §5.6).
fn slow_network(setup: &ClusterSetup<Server>, lang: Lang) -> Option<String> {
    let round_trip_us = setup.network.latency_us_min.saturating_mul(2);
    let timeout_us = setup.options.election_timeout_us_max;
    (setup.nodes > 1 && round_trip_us > timeout_us).then(|| {
        say!(
            lang,
            "network.latency_us_min: a round trip takes at least {round_trip_us} µs, but election_timeout_us_max is \
             {timeout_us}, so elections time out before their votes arrive",
            "network.latency_us_min：一次往返至少需要 {round_trip_us} µs，而 election_timeout_us_max 为 \
             {timeout_us}，选举会在选票到达之前超时"
        )
    })
}
