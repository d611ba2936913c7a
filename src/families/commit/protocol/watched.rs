//! How a node of atomic commit stands, and what is worth a stop.

use lamplight_protocol::{Lane, Standing, Watched};

use super::{COORDINATOR, Duty, Node, Reason, Variant};

impl<V: Variant> Watched for Node<V> {
    fn lane(&self) -> Lane {
        let standing = match self.duty {
            Duty::Out(_) => Standing::Out,
            _ if self.id == COORDINATOR => Standing::Leader,
            _ if self.site.leads_termination() => Standing::Leader,
            _ if self.site.in_doubt().next().is_some() => Standing::Blocked,
            _ => Standing::Member,
        };
        Lane { standing, era: u64::from(self.incarnation) }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(
            why,
            Reason::VotesNo { .. }
                | Reason::DecidesCommit { .. }
                | Reason::DecidesOnMajority { .. }
                | Reason::DecidesAbort { .. }
                | Reason::DecidesAlone { .. }
                | Reason::GivesWorkUp { .. }
                | Reason::CommitsReadOnly { .. }
                | Reason::CommitsAfterPreCommit { .. }
                | Reason::BreaksDeadlock { .. }
                | Reason::Blocked { .. }
                | Reason::Presumes { .. }
                | Reason::AbortsAloneInDoubt { .. }
                | Reason::TakesOver { .. }
                | Reason::AllUncertain { .. }
                | Reason::SomeCommittable { .. }
                | Reason::TotalFailure { .. }
                | Reason::Contradiction { .. }
                | Reason::LearnsDecision { .. }
                | Reason::TakesPart { incarnation: 2.., .. }
                | Reason::DiskLost
                | Reason::DiskDamaged { .. }
                | Reason::DecidesHeuristically { .. }
                | Reason::ReleasesAfterHeuristic { .. }
                | Reason::HeuristicMatches { .. }
                | Reason::FindsDamage { .. }
                | Reason::HidesDamage { .. }
                | Reason::LearnsOfDamage { .. }
                | Reason::ForgetsReport { .. }
                | Reason::ForgetsHeuristic { .. }
        )
    }

    fn is_told_for_all(why: &Reason) -> bool {
        match why {
            Reason::Blocked { .. } => true,
            // To hear of it from another participant is a thing of its own.
            Reason::LearnsDecision { from, .. } => *from == COORDINATOR,
            _ => false,
        }
    }
}
