//! Each role has its timers running, with the durations that the options give.

use lamplight_check::require;
use lamplight_protocol::EffectBody;
use lamplight_sim::host::Host;

use super::turn::Turn;
use super::{Verdict, words};
use crate::group::{Membership, Server, Timer};

pub(super) fn check(turn: &Turn, host: &Host<Server>) -> Verdict {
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
        // The host has not applied this step's effects yet.
        let change = turn.effects.iter().rev().find_map(|effect| match effect.body {
            EffectBody::SetTimer { timer: set, after_us } if set == timer => Some(Some(after_us)),
            EffectBody::CancelTimer { timer: canceled } if canceled == timer => Some(None),
            _ => None,
        });
        let is_running = change.map_or_else(|| host.timer(timer).is_some(), |set| set.is_some());
        require!(
            is_running || !is_needed,
            "{id} has no {} timer running",
            "{id} 没有运行 {} 定时器",
            words::timer(timer)
        );
        if let (Some(Some(set_us)), Some(duration_us)) = (change, duration_us) {
            require!(
                set_us == duration_us,
                "{id} set its {} timer to {set_us} µs instead of {duration_us} µs",
                "{id} 把 {} 定时器设为 {set_us} µs，应为 {duration_us} µs",
                words::timer(timer)
            );
            let begins = match timer {
                Timer::Heartbeat | Timer::CheckQuorum => turn.is_elected(),
                _ => turn.operation().is_some(),
            };
            require!(
                is_needed && (begins || turn.fired(timer)) || turn.before.leads() && !leads,
                "{id} set its {} timer although that was not due",
                "{id} 在不该设置时设置了 {} 定时器",
                words::timer(timer)
            );
        }
    }
    Ok(())
}
