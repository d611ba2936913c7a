//! What `lamplight check` draws and verifies for each file system.

mod gluster;
mod hdfs;
mod recovery;

use lamplight_check::audit::{Audit, CONVERGENCE};

/// Records a property that is part of convergence. It counts as skipped if any data was exempt from it.
fn audit_convergence(property: &'static str, exemption: Option<&'static str>, audit: &mut Audit) {
    let is_reached = audit.property(CONVERGENCE).is_some_and(|tally| tally.checked > 0);
    match if is_reached { exemption } else { Some("the run did not reach the convergence phase") } {
        Some(reason) => audit.skipped(property, reason),
        None => audit.checked(property),
    }
}
