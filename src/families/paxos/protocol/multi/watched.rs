//! How a node of Multi-Paxos stands, and what is worth a stop.

use lamplight_protocol::{Lane, Standing, Watched};

use super::{MultiPaxos, Reason, Role};

impl Watched for MultiPaxos {
    fn lane(&self) -> Lane {
        let standing = match &self.role {
            _ if !self.trusted => Standing::Out,
            Role::Follower => Standing::Member,
            Role::Recording { .. } | Role::Preparing(_) => Standing::Contender,
            Role::Leading(_) => Standing::Leader,
        };
        let ballot = self.promised.max(self.role.ballot());
        Lane { standing, era: ballot.map_or(0, |ballot| u64::from(ballot.round)) }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(
            why,
            Reason::Leads { .. }
                | Reason::Chosen { .. }
                | Reason::Preempted { .. }
                | Reason::BallotBegun { .. }
                | Reason::TakenOver { .. }
                | Reason::GapFilled { .. }
                | Reason::AcceptedValueIgnored { .. }
                | Reason::PromiseForgotten { .. }
                | Reason::SnapshotInstalled { .. }
                | Reason::Unheard { .. }
                | Reason::LeaderIsHeard { .. }
                | Reason::DiskLost
                | Reason::DiskDamaged
        )
    }
}
