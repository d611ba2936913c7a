//! Digests of 500 runs under chaos. The shipped engines compare all of them, and the native tests and Chromium a sample, with
//! the family's `tests/digests/PROTOCOL.txt`.

use std::sync::Arc;

use lamplight_protocol::{Commands, Watched};
use lamplight_sim::{Chaos, ClusterSetup, Digest, Recording, Workload};

pub(crate) const SEEDS: u64 = 500;
const STEPS: u32 = 600;

/// The digest of a run with every kind of fault.
fn digest_of<P: Watched + Commands>(seed: u64) -> u64 {
    let chaos =
        Chaos { beat_us_mean: 20_000, lose_disk: 1, corrupt_tail: 1, disks_lost_max: 1, ..Chaos::default() };
    let setup = ClusterSetup::<P> {
        clients: 2,
        workload: Some(Workload { think_us_mean: 10_000, ..Workload::default() }),
        chaos: Some(chaos),
        ..ClusterSetup::default()
    };
    let recording = {
        let mut recording = Recording::new(Arc::new(setup), seed);
        recording.record_until(u64::MAX, STEPS).unwrap();
        recording
    };
    let mut digest = Digest::default();
    recording.run_on(&mut recording.at(0), STEPS, &mut digest);
    digest.finish()
}

/// The seed, a tab and the digest of its run.
pub(crate) fn line<P: Watched + Commands>(seed: u64) -> String {
    format!("{seed}\t{:016x}\n", digest_of::<P>(seed))
}

/// One line per seed: the seed, a tab and the digest.
pub fn lines<P: Watched + Commands>() -> String {
    (0..SEEDS).map(line::<P>).collect()
}
