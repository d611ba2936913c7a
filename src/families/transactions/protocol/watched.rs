//! A node's standing, and the steps that are worth a stop.

use std::mem::discriminant;

use lamplight_protocol::{Lane, Standing, Watched};
use lamplight_raft::protocol::group::Group;

use super::{KeyResponse, Reason, Transactions};

impl Watched for Transactions {
    fn lane(&self) -> Lane {
        self.raft().map_or(Lane { standing: Standing::Member, era: 0 }, Group::lane)
    }

    fn is_milestone(why: &Reason) -> bool {
        use Reason as R;
        match why {
            R::Executes { has_changed, response, .. } => {
                *has_changed || !matches!(response, KeyResponse::Prewritten | KeyResponse::Value { .. })
            }
            R::Opens { .. }
            | R::Reads { .. }
            | R::Prewrites { .. }
            | R::ReportsCommit { .. }
            | R::EndsReadOnly { .. }
            | R::Declines { .. }
            | R::Aborts { .. }
            | R::Freezes { .. }
            | R::Installs { .. }
            | R::Publishes(_)
            | R::Collects { deleted: 1.., .. } => true,
            _ => false,
        }
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        let execution = |why: &Reason| match why {
            Reason::Executes { request, response, has_changed } => {
                Some((discriminant(&request.action), discriminant(response), *has_changed))
            }
            _ => None,
        };
        discriminant(first) == discriminant(second) && execution(first) == execution(second)
    }
}
