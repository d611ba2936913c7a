//! Each role has its timers running, with the durations that the options give.

use lamplight_check::evidence::quote;
use lamplight_check::require;

use super::Verdict;
use super::turn::Turn;
use crate::protocol::{Membership, Timer};

pub(super) fn check(turn: &Turn) -> Verdict {
    let (id, options, leads) = (turn.id, turn.options, turn.after.leads());
    let asks =
        matches!(turn.node.membership(), Membership::Out(out) if out.may_ask && out.returning.is_none());
    let timeout_us = Some(options.election_timeout_us_max);
    let timers = [
        (Timer::Election, turn.after.awaits_leader(), None),
        (Timer::Heartbeat, leads, Some(options.heartbeat_interval_us)),
        (Timer::CheckQuorum, leads && options.check_quorum, timeout_us),
        (Timer::Transfer, turn.node.transferring_to().is_some(), timeout_us),
        (Timer::Readmit, asks, timeout_us),
    ];
    for (timer, is_needed, duration_us) in timers {
        require!(
            turn.is_running(timer) || !is_needed,
            "{id} has no {} timer running",
            "{id} 没有运行 {} 定时器",
            quote(&timer)
        );
        if let (Some(set_us), Some(duration_us)) = (turn.timer_started(timer), duration_us) {
            require!(
                set_us == duration_us,
                "{id} set its {} timer to {set_us} µs instead of {duration_us} µs",
                "{id} 把 {} 定时器设为 {set_us} µs，应为 {duration_us} µs",
                quote(&timer)
            );
            let begins = match timer {
                Timer::Heartbeat | Timer::CheckQuorum => turn.is_elected(),
                _ => turn.operation().is_some(),
            };
            require!(
                is_needed && (begins || turn.fired(timer)) || turn.before.leads() && !leads,
                "{id} set its {} timer although that was not due",
                "{id} 在不该设置时设置了 {} 定时器",
                quote(&timer)
            );
        }
    }
    Ok(())
}
