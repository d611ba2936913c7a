//! Whether a disk hangs: it has been at work for so long that nothing will come of it, it seems.
//!
//! Whoever cannot write must not count for a leader, be it the leader itself: one that nobody else can replace, and that gets
//! nothing done, would stay. A disk that is merely slow must not cost the leader its office.

/// After how many of the longest election time-outs a disk that finishes nothing counts as one that hangs.
const HANGS_AFTER: u64 = 4;

/// The longest that anybody waits for a disk, in µs.
pub fn patience_us(election_timeout_us_max: u64) -> u64 {
    election_timeout_us_max.saturating_mul(HANGS_AFTER)
}

/// When a disk finished something.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct DiskClock {
    /// When it last finished a sync, or had none to finish, in µs.
    answered_us: u64,
    /// How long it took for that sync, or since the one before, in µs.
    took_us: u64,
}

impl DiskClock {
    /// A disk that has nothing to do yet.
    pub fn starting_at(now_us: u64) -> DiskClock {
        DiskClock { answered_us: now_us, took_us: 0 }
    }

    /// An input has come, perhaps that a sync has finished.
    pub fn look(&mut self, is_synced: bool, is_idle: bool, now_us: u64) {
        if is_synced {
            self.took_us = now_us.saturating_sub(self.answered_us);
        }
        if is_synced || is_idle {
            self.answered_us = now_us;
        }
    }

    /// Whether it hangs. One that took long for the last sync is given twice as long for the next.
    pub fn hangs(&self, now_us: u64, election_timeout_us_max: u64) -> bool {
        let patience_us = patience_us(election_timeout_us_max).max(self.took_us.saturating_mul(2));
        now_us.saturating_sub(self.answered_us) >= patience_us
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_hangs_that_finishes_nothing_for_much_longer_than_before() {
        let mut disk = DiskClock::starting_at(1_000);
        assert!(!disk.hangs(4_999, 1_000) && disk.hangs(5_000, 1_000));
        disk.look(true, false, 6_000);
        assert!(!disk.hangs(15_999, 1_000), "it took 5,000 µs for the last sync, so it is slow");
        assert!(disk.hangs(16_000, 1_000));
        disk.look(true, false, 6_100);
        assert!(disk.hangs(10_100, 1_000), "and now it is quick again");
        disk.look(false, true, 20_000);
        assert!(!disk.hangs(20_001, 1_000), "who has nothing to do does not hang");
    }
}
