//! The circuit breaker opens when enough of the last 20 attempts have failed, and only its probe closes it again.

use std::collections::VecDeque;

use lamplight_check::{evidence, evidence_word};

use super::obligations::{Turn, Verdict, agree};
use crate::protocol::balancer::breaker::Breaker;
use crate::protocol::{AttemptId, Timer};

const WINDOW: usize = 20;

pub(super) enum Circuit {
    /// Whether each of the latest attempts failed.
    Closed(VecDeque<bool>),
    Open,
    AwaitsProbe,
    Probing(AttemptId),
}

impl Circuit {
    pub(super) fn closed() -> Circuit {
        Circuit::Closed(VecDeque::new())
    }

    pub(super) fn is_closed(&self) -> bool {
        matches!(self, Circuit::Closed(_))
    }

    pub(super) fn admits(&self) -> bool {
        matches!(self, Circuit::Closed(_) | Circuit::AwaitsProbe)
    }

    pub(super) fn sent(&mut self, attempt: AttemptId) {
        if matches!(self, Circuit::AwaitsProbe) {
            *self = Circuit::Probing(attempt);
        }
    }

    pub(super) fn ended(&mut self, attempt: AttemptId, failed: bool, turn: &mut Turn<'_>) -> Verdict {
        let percent = turn.options.breaker_percent as usize;
        let because = match self {
            Circuit::Closed(window) if percent > 0 => {
                window.push_front(failed);
                window.truncate(WINDOW);
                if window.len() < WINDOW
                    || window.iter().filter(|failed| **failed).count() * (100 / WINDOW) < percent
                {
                    return Ok(());
                }
                evidence_word!(
                    "enough attempts have failed to open its circuit breaker",
                    "失败的尝试已多到应打开熔断器"
                )
            }
            Circuit::Probing(probe) if *probe == attempt && failed => {
                evidence_word!("the probe of its circuit breaker has failed", "它的熔断器的探测已失败")
            }
            Circuit::Probing(probe) if *probe == attempt => {
                *self = Circuit::closed();
                return Ok(());
            }
            _ => return Ok(()),
        };
        *self = Circuit::Open;
        turn.must_set_to(Timer::Breaker, turn.options.breaker_us, because)
    }

    pub(super) fn compare(&self, breaker: Breaker) -> Verdict {
        let has = match breaker {
            Breaker::Closed { .. } => evidence_word!("closed", "闭合"),
            Breaker::Open => evidence_word!("open", "断开"),
            Breaker::HalfOpen { probe: None } => evidence_word!("half-open", "半开"),
            Breaker::HalfOpen { .. } => evidence_word!("probing", "探测中"),
        };
        let derived = match self {
            Circuit::Closed(_) => evidence_word!("closed", "闭合"),
            Circuit::Open => evidence_word!("open", "断开"),
            Circuit::AwaitsProbe => evidence_word!("half-open", "半开"),
            Circuit::Probing(_) => evidence_word!("probing", "探测中"),
        };
        agree(|| evidence!("the state of its circuit breaker", "熔断器的状态"), has, derived)
    }
}
