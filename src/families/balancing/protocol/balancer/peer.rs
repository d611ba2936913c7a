//! What one balancer knows about one server.

use lamplight_protocol::NodeId;

use super::ewma::PeakEwma;
use crate::protocol::{Context, ContextExt, Reason, Timer};

/// The longest ejection, as a multiple of the first.
const EJECTIONS_MAX: u64 = 10;
/// The probability that a server takes part in a pick when its slow start begins.
const SLOW_START_PERCENT_MIN: u64 = 10;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Peer {
    pub(crate) id: NodeId,
    pub(crate) in_flight: u32,
    pub(crate) reported_load: u32,
    pub(crate) latency: PeakEwma,

    // Weights and failures, under nginx's names.
    pub(crate) weight: u32,
    pub(crate) effective_weight: u32,
    pub(crate) current_weight: i32,
    pub(crate) fails: u32,
    accessed_us: u64,
    pub(crate) checked_us: u64,

    // Health checks.
    pub(crate) is_healthy: bool,
    pub(super) awaits_check: bool,
    /// Consecutive checks that contradict `is_healthy`.
    streak: u32,

    // Outlier detection.
    pub(crate) is_ejected: bool,
    pub(super) consecutive_failures: u32,
    ejections: u64,
    readmitted_us: u64,

    pub(crate) slow_start_ends_us: u64,
}

impl Peer {
    pub(super) fn new(id: NodeId, weight: u32) -> Peer {
        Peer {
            id,
            in_flight: 0,
            reported_load: 0,
            latency: PeakEwma::INITIAL,
            weight,
            effective_weight: weight,
            current_weight: 0,
            fails: 0,
            accessed_us: 0,
            checked_us: 0,
            is_healthy: true,
            awaits_check: false,
            streak: 0,
            is_ejected: false,
            consecutive_failures: 0,
            ejections: 0,
            readmitted_us: 0,
            slow_start_ends_us: 0,
        }
    }

    pub(crate) fn is_available(&self) -> bool {
        self.is_healthy && !self.is_ejected
    }

    pub(super) fn load(&self, cx: &Context) -> u32 {
        if cx.options.load_reports { self.reported_load } else { self.in_flight }
    }

    /// Whether `max_fails` keeps it out.
    pub(super) fn is_suspended(&self, cx: &Context) -> bool {
        (1..=self.fails).contains(&cx.options.max_fails)
            && cx.since_us(self.checked_us) <= cx.options.fail_timeout_us
    }

    /// Draws whether slow start keeps it out of this pick.
    pub(super) fn sits_out(&self, cx: &mut Context) -> bool {
        let left_us = self.slow_start_ends_us.saturating_sub(cx.now_us());
        left_us > 0
            && cx.below(100) < left_us * (100 - SLOW_START_PERCENT_MIN) / cx.options.slow_start_us.max(1)
    }

    pub(super) fn on_pick(&mut self, cx: &Context) {
        self.in_flight += 1;
        // A suspended server gets one trial attempt per `fail_timeout`.
        if cx.since_us(self.checked_us) > cx.options.fail_timeout_us {
            self.checked_us = cx.now_us();
        }
    }

    /// Counts an outcome toward `max_fails`, as `ngx_http_upstream_free_round_robin_peer` does.
    pub(super) fn count_fails(&mut self, failed: bool, cx: &mut Context) {
        if !failed {
            if self.accessed_us < self.checked_us {
                self.fails = 0;
            }
        } else if let Some(penalty) = self.weight.checked_div(cx.options.max_fails) {
            self.fails = self.fails.saturating_add(1);
            (self.accessed_us, self.checked_us) = (cx.now_us(), cx.now_us());
            self.effective_weight = self.effective_weight.saturating_sub(penalty);
            if self.fails >= cx.options.max_fails {
                let for_us = cx.options.fail_timeout_us;
                cx.effects.note(Reason::Suspends { server: self.id, fails: self.fails, for_us });
            }
        }
    }

    pub(super) fn count_check(&mut self, passed: bool, cx: &mut Context) {
        self.streak = if passed == self.is_healthy { 0 } else { self.streak + 1 };
        let (server, checks) = (self.id, if passed { cx.options.check_rise } else { cx.options.check_fall });
        if self.streak < checks {
            return;
        }
        (self.is_healthy, self.streak) = (passed, 0);
        if passed {
            self.slow_start_ends_us = cx.now_us() + cx.options.slow_start_us;
            cx.effects.note(Reason::MarksHealthy { server, checks });
        } else {
            cx.effects.note(Reason::MarksUnhealthy { server, checks });
        }
    }

    /// Each ejection lasts one `ejection_us` longer than the previous one. Each such period in service undoes one step.
    pub(super) fn eject(&mut self, cx: &mut Context) {
        let forgiven = cx.since_us(self.readmitted_us) / cx.options.ejection_us.max(1);
        self.ejections = EJECTIONS_MAX.min(self.ejections.saturating_sub(forgiven) + 1);
        self.is_ejected = true;
        let for_us = self.ejections * cx.options.ejection_us;
        let why = Reason::Ejects { server: self.id, failures: self.consecutive_failures, for_us };
        cx.effects.set_timer(Timer::Ejection(self.id), for_us, why);
    }

    pub(super) fn readmit(&mut self, why: Reason, cx: &mut Context) {
        (self.is_ejected, self.consecutive_failures, self.readmitted_us) = (false, 0, cx.now_us());
        self.slow_start_ends_us = cx.now_us() + cx.options.slow_start_us;
        cx.effects.note(why);
    }
}
