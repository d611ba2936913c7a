//! While a leader's lease runs, no leader of a later term exists in true time (thesis §6.4.1).

use lamplight_check::audit::Audit;
use lamplight_check::evidence;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use crate::check::rule_names as rule;
use crate::protocol::{ReadPolicy, Server};

const PROPERTY: &str = "one leader during a lease";
/// A drifting clock rounds down to whole microseconds.
pub(super) const ROUNDING_US: u64 = 10;

#[derive(Default)]
pub(super) struct LeaseExclusion {
    uses_leases: bool,
    has_drift: bool,
    has_excessive_drift: bool,
}

impl StepChecker<Server> for LeaseExclusion {
    fn rule(&self) -> CheckedRule {
        rule::LEASE_EXCLUSION
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        let options = &cluster.setup().options;
        self.uses_leases = options.reads == ReadPolicy::Lease;
        if let Happening::Intervention { act: Intervention::Clock { drift_ppm, .. }, .. } = step.happening {
            self.has_drift |= *drift_ppm != 0;
            self.has_excessive_drift |= drift_ppm.unsigned_abs() > options.clock_drift_ppm_max;
        }
        let subject = cluster.node(step.party?.node()?)?;
        if !self.uses_leases || self.has_excessive_drift || !subject.is_leader() {
            return None;
        }
        let members = || cluster.nodes().iter().flatten().filter(|node| node.cluster() == subject.cluster());
        let leaders = || members().filter(|node| node.is_leader());
        let newest = leaders().max_by_key(|node| node.term())?;
        leaders().filter(|node| node.term() < newest.term() && node.is_ready()).find_map(|holder| {
            let now_us = cluster.host(holder.id())?.process_us(step.time_us);
            let remaining_us = holder.lease_expires_us()?.saturating_sub(now_us);
            (remaining_us > ROUNDING_US).then(|| {
                evidence!(
                    "{} leads in term {} while {}'s lease from term {} has {remaining_us} µs left",
                    "{} 已是任期 {} 的领导者，而 {} 在任期 {} 的租约还剩 {remaining_us} µs",
                    newest.id(),
                    newest.term(),
                    holder.id(),
                    holder.term()
                )
            })
        })
    }

    fn audit(&self, audit: &mut Audit) {
        match (self.uses_leases, self.has_excessive_drift) {
            (false, _) => audit.skipped(PROPERTY, "the options do not use lease reads"),
            (true, true) => audit.skipped(PROPERTY, "a clock drifted by more than the options allow"),
            (true, false) => audit.checked(PROPERTY),
        }
        let is_tolerated = self.uses_leases && self.has_drift && !self.has_excessive_drift;
        audit.count("runs with leases under tolerated drift", is_tolerated.into());
    }
}
