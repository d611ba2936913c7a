//! How a node of Raft stands, and what is worth a stop.

use std::mem::discriminant;

use lamplight_protocol::{Lane, Standing, Watched};

use super::state::RoleState;
use super::{Group, Membership, Reason, Server, StateMachine};

impl<M: StateMachine> Group<M> {
    /// Its standing and term, for [`Watched::lane`].
    pub fn lane(&self) -> Lane {
        let standing = match (&self.membership, &self.role) {
            (Membership::Out(_), _) => Standing::Out,
            (_, RoleState::Follower) => Standing::Member,
            (_, RoleState::PreCandidate(_) | RoleState::Candidate(_)) => Standing::Contender,
            (_, RoleState::Leader(_)) => Standing::Leader,
        };
        Lane { standing, era: self.term }
    }
}

impl Watched for Server {
    fn lane(&self) -> Lane {
        Group::lane(self)
    }

    fn is_milestone(why: &Reason) -> bool {
        why.is_milestone()
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        use Reason as R;
        match (*first, *second) {
            (
                R::ConfigurationAppended { index: first, .. },
                R::ConfigurationAppended { index: second, .. },
            )
            | (
                R::ConfigurationCommitted { index: first, .. },
                R::ConfigurationCommitted { index: second, .. },
            ) => first == second,
            (first, second) => discriminant(&first) == discriminant(&second),
        }
    }
}
