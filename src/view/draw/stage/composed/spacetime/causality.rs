//! Happens-before, from the messages that arrived. A program's own timestamps play no part, because they may be wrong.

use crate::kit::picture::spacetime::{Outcome, SpaceTime};

/// Each step's direct causes as `(cause, effect)`, in the order of the effects.
pub(super) struct Causality(Vec<(u32, u32)>);

impl Causality {
    pub(super) fn of(part: &SpaceTime) -> Causality {
        let mut links = Vec::new();
        for (at, event) in part.events.iter().enumerate() {
            let previous = part.events.iter().take(at).rfind(|other| other.party == event.party);
            let received = part.flights.iter().find(|it| it.outcome == Outcome::ReceivedAt(event.step));
            links.extend(previous.map(|other| (other.step, event.step)));
            links.extend(received.map(|flight| (flight.sent_step, event.step)));
        }
        Causality(links)
    }

    /// It includes the step itself, as does the future.
    pub(super) fn past(&self, step: u32) -> Vec<u32> {
        reached(step, self.0.iter().rev().map(|(cause, effect)| (*effect, *cause)))
    }

    pub(super) fn future(&self, step: u32) -> Vec<u32> {
        reached(step, self.0.iter().copied())
    }

    /// The steps of one chain, last first. It is empty if there is none.
    pub(super) fn chain(&self, from: u32, to: u32) -> Vec<u32> {
        let future = self.future(from);
        let cause = |step: &u32| {
            let mut links = self.0.iter().filter(|(cause, effect)| effect == step && cause < effect);
            links.find(|(cause, _)| future.contains(cause)).map(|(cause, _)| *cause)
        };
        std::iter::successors(future.contains(&to).then_some(to), cause).collect()
    }
}

fn reached(start: u32, links: impl Iterator<Item = (u32, u32)>) -> Vec<u32> {
    let mut steps = vec![start];
    for (from, to) in links {
        if steps.contains(&from) && !steps.contains(&to) {
            steps.push(to);
        }
    }
    steps
}
