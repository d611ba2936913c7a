//! Looking for one order that explains a history, depth first.
//!
//! With sixteen writes under way the data can be in some hundred thousand configurations, and one is enough to show that a
//! history is right. This search tries the order of the answers first, goes back where that leads nowhere, and visits no
//! configuration twice (Lowe, "Testing for Linearizability", 2017).

use std::collections::BTreeSet;
use std::iter::successors;

use super::{Event, Model, OperationOf, Walk};

/// Operations that are under way, each with the mask of its bit.
type UnderWay<'a, M> = Vec<(u64, &'a OperationOf<M>)>;

impl<'a, M: Model> Walk<'a, M> {
    /// Whether an order is found that explains all answers. If not, there is none, or it is too much work.
    pub(super) fn has_witness(&self) -> bool {
        self.witness(false).is_some()
    }

    /// The order that was found, as the steps at which its operations were sent. It is empty unless `keeps_order`.
    pub(super) fn witness(&self, keeps_order: bool) -> Option<Vec<u32>> {
        let answers = self.under_way_at_each_answer()?;
        // Each link is an operation and the link before it, so all attempts share their common beginning.
        let mut links: Vec<(u32, Option<usize>)> = Vec::new();
        let mut states = self.states.borrow_mut();
        let mut seen = BTreeSet::new();
        // How many answers are explained, what the data holds, and which of the commands under way have had their effect.
        let mut open = vec![(0, self.start, 0u64, None, None)];
        while let Some((explained, number, mut done, mut last, applied)) = open.pop() {
            let mut append = |asked: u32| {
                if keeps_order {
                    links.push((asked, last.replace(links.len())));
                }
            };
            applied.into_iter().for_each(&mut append);
            let Some(under_way) = answers.get(explained) else {
                let backwards =
                    successors(last.and_then(|at| links.get(at)), |(_, before)| links.get((*before)?));
                let mut order: Vec<u32> = backwards.map(|(asked, _)| *asked).collect();
                order.reverse();
                return Some(order);
            };
            let state = states.get(number).cloned()?;
            let after = |operation: &'a OperationOf<M>| {
                let answer = operation.answered.as_ref().map(|(_, answer)| answer);
                self.model.apply(&state, &operation.command, answer).into_iter()
            };
            for (mask, operation) in under_way {
                if done & mask == 0
                    && let Some((_, answer)) = &operation.answered
                    && self.model.left_unchanged(&operation.command, answer)
                    && after(operation).next().is_some()
                {
                    done |= mask;
                    append(operation.asked);
                }
            }
            if !seen.insert((explained, number, done)) {
                continue;
            }
            if seen.len() > self.work_max || !super::allowance::spend() {
                return None;
            }
            if let Some((answered, _)) = under_way.first().filter(|(mask, _)| done & mask != 0) {
                open.push((explained + 1, number, done & !answered, last, None));
                continue;
            }
            for (mask, operation) in under_way.iter().rev().filter(|(mask, _)| done & mask == 0) {
                open.extend(after(operation).map(|next| {
                    (explained, states.number_of(next), done | mask, last, Some(operation.asked))
                }));
            }
        }
        None
    }

    /// For each answer, the operations under way in the order of their answers, so its own comes first.
    /// `None` if there are more than bits.
    fn under_way_at_each_answer(&self) -> Option<Vec<UnderWay<'a, M>>> {
        let answered_at = |at: usize| self.operations.get(at)?.answered.as_ref().map(|(step, _)| *step);
        let (mut position, mut answers) = (self.first_position(), Vec::new());
        for (_, event) in &self.events {
            match *event {
                Event::Asked(operation) => position.take_up(operation).then_some(())?,
                Event::Answered(operation) => {
                    let mut under_way: Vec<(u32, usize)> = position.under_way().collect();
                    under_way.sort_by_key(|(_, at)| (*at != operation, answered_at(*at).unwrap_or(u32::MAX)));
                    let with_mask = |(bit, at): (u32, usize)| Some((1 << bit, *self.operations.get(at)?));
                    answers.push(under_way.into_iter().map(with_mask).collect::<Option<_>>()?);
                    position.in_use &= !(1 << position.bit_of(operation)?);
                }
            }
        }
        Some(answers)
    }
}
