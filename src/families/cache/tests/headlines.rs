//! An independent reading of a run, from the messages that nodes send.

use std::collections::BTreeSet;

use lamplight_cache::protocol::{Key, Lookup, Message, Mode, Violation};
use lamplight_cache::{Cache, Headline};
use lamplight_protocol::NodeId;
use lamplight_sim::Cluster;
use lamplight_testkit::headlines::{Reading, unless};

#[derive(Default)]
pub(crate) struct Heard {
    /// The gets and reads, and the responses that carry a row.
    lookups: u64,
    rows: u64,
    writes: u64,
    /// The versions that responses have carried.
    versions: BTreeSet<(Key, u32)>,
}

impl Reading<Cache> for Heard {
    fn hear(heard: &mut Self, _: NodeId, _: NodeId, message: &Message) {
        match *message {
            Message::Get(..) | Message::Read(..) => heard.lookups += 1,
            Message::Write(..) => heard.writes += 1,
            Message::Row(_, key, row, _) | Message::Lookup(_, key, Lookup::Hit(row)) => {
                heard.rows += 1;
                heard.versions.insert((key, row.version));
            }
            _ => {}
        }
    }

    fn fault(headline: &Headline, cluster: &Cluster<Cache>, heard: &Self) -> Option<&'static str> {
        let may_lose = cluster.setup().options.mode == Mode::WriteBehind && heard.writes > 0;
        unless(headline.reads <= heard.lookups, "it counts reads that were never sent")
            .or(unless(headline.queries <= heard.rows, "it counts queries without a response"))
            .or(unless(headline.queries <= headline.queries_received, "more reads are served than arrived"))
            .or(unless(headline.stale_reads <= headline.reads, "more reads are stale than have returned"))
            .or(unless(headline.stale_reads == 0 || heard.writes > 0, "a read is stale without a write"))
            .or(unless(headline.lost_writes == 0 || may_lose, "a write is lost without write-behind"))
    }

    fn violation_fault(violation: &Violation, _: &Cluster<Cache>, heard: &Self) -> Option<&'static str> {
        let Violation::StaleRead(_, key, row, required) = *violation else { return None };
        let was_returned = heard.versions.contains(&(key, row.version));
        unless(
            was_returned && row.version < required && heard.writes > 0,
            "no response carried that older version",
        )
    }
}
