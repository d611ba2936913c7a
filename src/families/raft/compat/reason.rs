//! Why a [`Raft`](crate::Raft) node does what it does.

use crate::group;
pub use crate::group::base_reason::{DiskLoss, Reason};

impl Reason {
    /// Whether a step with this reason is a milestone.
    #[deprecated(note = "use `Watched::is_milestone`")]
    pub fn is_milestone(&self) -> bool {
        group::Reason::Base(*self).is_milestone()
    }

    /// The closest reason of this type. A fixed configuration with ReadIndex always has one.
    #[inline]
    pub(super) fn narrow(why: group::Reason) -> Option<Reason> {
        Some(match why {
            group::Reason::Base(why) => why,
            group::Reason::GrantedAgainstRule { candidate, term, pre_vote: true, .. } => {
                Reason::PreVoteGranted { candidate, term }
            }
            group::Reason::GrantedAgainstRule { candidate, term, .. } => {
                Reason::VoteGranted { candidate, term }
            }
            group::Reason::CommittedWithoutMajority { index, term, terms_since, stored } => {
                let own_term = term.saturating_add(terms_since.into());
                Reason::Committed { index, term, own_term, nodes: stored.voters }
            }
            _ => return None,
        })
    }
}
