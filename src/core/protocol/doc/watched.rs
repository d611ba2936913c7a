// The impl of `watched.md`, for the other examples to include.

use lamplight_protocol::*;

impl Watched for Max {
    fn lane(&self) -> Lane {
        Lane { standing: Standing::Member, era: u64::from(self.0) }
    }

    fn is_milestone(is_raised: &bool) -> bool {
        *is_raised
    }
}
