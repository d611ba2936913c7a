//! How a node of the Synod stands, and what is worth a stop.

use lamplight_protocol::{Lane, Standing, Watched};

use super::{Phase, Reason, Synod};

impl Watched for Synod {
    fn lane(&self) -> Lane {
        let standing = match &self.proposer.phase {
            _ if !self.trusted => Standing::Out,
            Phase::Recording { .. } | Phase::Preparing { .. } | Phase::BackingOff => Standing::Contender,
            Phase::Proposing { .. } => Standing::Leader,
            Phase::Idle => Standing::Member,
        };
        let ballot = self.acceptor.promised.max(self.proposer.ballot());
        Lane { standing, era: ballot.map_or(0, |ballot| u64::from(ballot.round)) }
    }

    fn is_milestone(why: &Reason) -> bool {
        match why {
            Reason::Chosen { .. }
            | Reason::Preempted { .. }
            | Reason::AcceptedValueTakenOver { .. }
            | Reason::AcceptedValueIgnored { .. }
            | Reason::PromiseForgotten { .. }
            | Reason::DiskLost
            | Reason::DiskDamaged => true,
            Reason::PromiseCounted { count, needed, .. } => count == needed,
            _ => false,
        }
    }

    fn is_told_for_all(why: &Reason) -> bool {
        matches!(why, Reason::Chosen { .. })
    }
}
