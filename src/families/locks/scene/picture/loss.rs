//! Why the lock service stopped listing a worker as the owner.

use lamplight_protocol::NodeId;
use lamplight_scene::names::sentence;
use lamplight_scene::{Lang, say, word};

use super::Moment;
use crate::protocol::history::{Event, History, Period, State};
use crate::protocol::{Options, Rule};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Loss {
    Expired,
    /// This other worker's SET replaced its key.
    Overwritten(NodeId),
    ReleasedEarly,
    /// Any other cause, including an ordinary release.
    Other,
}

impl Loss {
    pub(super) fn word(self, lang: Lang) -> &'static str {
        match self {
            Loss::Expired => word!(lang, "expired", "已过期"),
            Loss::Overwritten(_) => word!(lang, "stolen", "被抢走"),
            Loss::ReleasedEarly => word!(lang, "unlocked", "已解锁"),
            Loss::Other => word!(lang, "lock lost", "锁丢失"),
        }
    }

    /// About a worker that is still in its critical section.
    pub(super) fn sentence(self, moment: &Moment, worker: NodeId) -> String {
        let lang = moment.lang;
        sentence(moment.names(), &|names| {
            let worker = names.of(worker);
            match self {
                Loss::Expired => {
                    say!(
                        lang,
                        "{worker} is unaware that its lock has expired.",
                        "{worker} 不知道自己的锁已过期。"
                    )
                }
                Loss::Overwritten(other) => say!(
                    lang,
                    "{worker} is unaware that {} stole its lock.",
                    "{worker} 不知道锁已被 {} 抢走。",
                    names.of(other)
                ),
                Loss::ReleasedEarly => {
                    say!(
                        lang,
                        "{worker} has unlocked before finishing its work.",
                        "{worker} 还没做完就解锁了。"
                    )
                }
                Loss::Other => {
                    say!(lang, "{worker} wrongly believes it holds the lock.", "{worker} 误以为自己持有锁。")
                }
            }
        })
    }

    /// How a period of holding the lock ended.
    pub(super) fn of(held: &Period, history: &History, options: &Options) -> Loss {
        let rules = &options.break_rules;
        let can_overwrite =
            options.uses_redis() && (rules.breaks(Rule::CheckThenSet) || rules.breaks(Rule::SetWithoutNx));
        let mut periods = history.closed.iter().chain(&history.open);
        let successor = periods.find(|next| {
            next.state == State::Holds && next.worker != held.worker && next.from_us == held.to_us
        });
        match successor.filter(|_| can_overwrite) {
            _ if has_expired(held, history, options) => Loss::Expired,
            Some(next) => Loss::Overwritten(next.worker),
            None if rules.breaks(Rule::ReleaseBeforeWork) => Loss::ReleasedEarly,
            None => Loss::Other,
        }
    }

    /// How the worker lost the lock that it requested last.
    pub(super) fn latest(worker: NodeId, history: &History, options: &Options) -> Option<Loss> {
        let last =
            |state| history.closed.iter().rfind(|period| period.worker == worker && period.state == state);
        let held = last(State::Holds)?;
        let requested = last(State::Requested)?;
        (held.from_us >= requested.from_us).then(|| Loss::of(held, history, options))
    }
}

fn has_expired(held: &Period, history: &History, options: &Options) -> bool {
    if options.uses_redis() {
        // Workers do not extend a Redis lock, so one that lasted for its whole TTL has expired.
        let is_whole =
            held.to_us.saturating_sub(held.from_us).abs_diff(options.ttl_us) <= options.ttl_us / 100;
        return is_whole && !options.break_rules.breaks(Rule::SetWithoutExpiry);
    }
    // A worker that is paused or has crashed in its critical section has not released the lock.
    let was = |state| {
        history.closed.iter().chain(&history.open).any(|other| {
            (other.worker, other.state) == (held.worker, state)
                && (other.from_us..other.to_us).contains(&held.to_us)
        })
    };
    let crashes =
        history.events.iter().filter(|(_, worker, event)| (*worker, *event) == (held.worker, Event::Crashed));
    let ends_belief = |at_us| {
        history
            .closed
            .iter()
            .any(|other| (other.worker, other.state, other.to_us) == (held.worker, State::Believes, at_us))
    };
    let has_crashed = crashes
        .map(|(at_us, ..)| *at_us)
        .any(|at_us| (held.from_us..held.to_us).contains(&at_us) && ends_belief(at_us));
    !options.break_rules.breaks(Rule::ReleaseBeforeWork)
        && (has_crashed || (was(State::Paused) && was(State::Believes)))
}
