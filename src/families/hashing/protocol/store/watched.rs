//! How a node of the store stands, and what is worth a stop.

use lamplight_protocol::{Lane, Standing, Watched};

use super::{Reason, Server, Status};

impl Watched for Server {
    fn lane(&self) -> Lane {
        let own = self.membership.get(self.id);
        let standing = match own.status {
            _ if own.refilling => Standing::Out,
            Status::Joining => Standing::Contender,
            Status::Leaving => Standing::Blocked,
            Status::Member | Status::Outside => Standing::Member,
        };
        Lane { standing, era: self.membership.era() }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(
            why,
            Reason::DiskLost { .. }
                | Reason::Joins { .. }
                | Reason::Joined { .. }
                | Reason::Leaves { .. }
                | Reason::Left { .. }
                | Reason::Refilled { .. }
                | Reason::Removes { .. }
                | Reason::Filled { .. }
                | Reason::TombstonesCollected { .. }
                | Reason::WriteAcknowledged { .. }
                | Reason::Dropped { .. }
                | Reason::ReadRepair { .. }
                | Reason::KeepsHint { .. }
                | Reason::HintDelivered { .. }
        )
    }

    fn is_told_for_all(why: &Reason) -> bool {
        matches!(
            why,
            Reason::TombstonesCollected { .. }
                | Reason::WriteAcknowledged { .. }
                | Reason::Dropped { .. }
                | Reason::ReadRepair { .. }
                | Reason::KeepsHint { .. }
                | Reason::HintDelivered { .. }
        )
    }
}
