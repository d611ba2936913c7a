//! Finds the recorded reason that made a fact true.

use super::judgment::Evidence;
use crate::protocol::NodeId;
use crate::sim::{Address, Cluster, Recording, Step, Watcher};
use crate::situation::Fact;
use crate::{Lang, Portray};

/// How many links of a response's chain of causes are searched.
const CAUSES_MAX: usize = 12;

/// Keeps the last reason that a fact accepts as its cause.
struct Search<'a, P: Portray> {
    fact: &'a dyn Fact<P>,
    found: Option<Evidence<P>>,
}

impl<P: Portray> Watcher<P> for Search<'_, P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        let accepts = |node: NodeId| {
            let mut reasons = step.effects.iter().map(|effect| effect.why);
            let reason = reasons.find(|reason| self.fact.cause(node, reason, &Lang::En).is_some())?;
            Some(Evidence::Reason { step: step.index, node, reason })
        };
        self.found = step.party.and_then(Address::node).and_then(accepts).or(self.found.take());
    }
}

fn search<P: Portray>(trial: &Recording<P>, fact: &dyn Fact<P>, from: u32, end: u32) -> Option<Evidence<P>> {
    let mut search = Search { fact, found: None };
    trial.run_on(&mut trial.at(from), end, &mut search);
    search.found
}

/// Searches the steps that led to the reader's response, whose index is `response`, and then those from the move at `from` up
/// to the verdict at `end`. The latest counts.
pub(super) fn recorded<P: Portray>(
    trial: &Recording<P>,
    fact: &dyn Fact<P>,
    response: Option<u32>,
    from: u32,
    end: u32,
) -> Option<Evidence<P>> {
    let mut causes = std::iter::successors(response, |index| trial.info(*index)?.cause).take(CAUSES_MAX);
    causes.find_map(|index| search(trial, fact, index, index + 1)).or_else(|| search(trial, fact, from, end))
}
