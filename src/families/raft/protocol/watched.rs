//! How a node of Raft stands, and what is worth a stop.

use lamplight_protocol::{Lane, Standing, Watched};

use super::reason::Reason;
use super::state::RoleState;
use super::{Membership, Raft};

impl Watched for Raft {
    fn lane(&self) -> Lane {
        let standing = match (&self.membership, &self.role) {
            (Membership::Out(_), _) => Standing::Out,
            (_, RoleState::Follower) => Standing::Member,
            (_, RoleState::PreCandidate(_) | RoleState::Candidate(_)) => Standing::Contender,
            (_, RoleState::Leader(_)) => Standing::Leader,
        };
        Lane { standing, era: self.term }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(
            why,
            Reason::StandsForElection { .. }
                | Reason::BecameLeader { .. }
                | Reason::SteppedDown { .. }
                | Reason::Committed { .. }
                | Reason::NotCommittedByCounting { .. }
                | Reason::RemovedConflict { .. }
                | Reason::InstalledSnapshot { .. }
                | Reason::ToldToTimeOutNow { .. }
                | Reason::KeptOut { .. }
                | Reason::IsMemberAgain { .. }
        )
    }
}

impl Reason {
    /// Whether a step with this reason is a milestone.
    #[deprecated(note = "use `Watched::is_milestone`")]
    pub fn is_milestone(&self) -> bool {
        <Raft as Watched>::is_milestone(self)
    }
}
