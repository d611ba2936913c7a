//! The circle of keys crosses the wire in two parts: what depends on the members and the keys alone is large and seldom
//! changes, so it crosses once and is named by its number afterwards.

use std::collections::VecDeque;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::scene::circle::{Circle, Placed};

/// How many placements both ends remember: those before and after a step.
const REMEMBERED_MAX: usize = 2;

/// A circle on the wire.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CircleUpdate {
    number: u32,
    /// Members, points and keys, unless the other end has them by this number.
    placed: Option<Rc<Placed>>,
    arrived: Vec<bool>,
    sums: Vec<(u64, u64)>,
    requests: Vec<u64>,
}

impl PartialEq for CircleUpdate {
    fn eq(&self, other: &CircleUpdate) -> bool {
        let (number, arrived, sums) = (self.number, &self.arrived, &self.sums);
        (number, arrived, sums) == (other.number, &other.arrived, &other.sums)
            && self.requests == other.requests
    }
}

/// What both ends remember. They see the same updates in the same order, so they remember the same.
#[derive(Debug, Default)]
pub(super) struct Placements {
    numbered: u32,
    known: VecDeque<(u32, Rc<Placed>)>,
}

impl Placements {
    fn remember(&mut self, number: u32, placed: Rc<Placed>) {
        self.known.push_back((number, placed));
        if self.known.len() > REMEMBERED_MAX {
            self.known.pop_front();
        }
    }

    /// The engine's end.
    pub(crate) fn write(&mut self, circle: &Circle) -> CircleUpdate {
        let known = self.known.iter().find(|(_, placed)| Rc::ptr_eq(placed, &circle.placed));
        let (number, placed) = match known {
            Some((number, _)) => (*number, None),
            None => {
                self.numbered = self.numbered.wrapping_add(1);
                self.remember(self.numbered, Rc::clone(&circle.placed));
                (self.numbered, Some(Rc::clone(&circle.placed)))
            }
        };
        let Circle { arrived, sums, requests, .. } = circle.clone();
        CircleUpdate { number, placed, arrived, sums, requests }
    }

    /// The other end. Nothing if the number is not known here.
    pub(crate) fn read(&mut self, update: CircleUpdate) -> Option<Circle> {
        let CircleUpdate { number, placed, arrived, sums, requests } = update;
        let placed = match placed {
            Some(placed) => {
                self.remember(number, Rc::clone(&placed));
                placed
            }
            None => Rc::clone(&self.known.iter().find(|(known, _)| *known == number)?.1),
        };
        Some(Circle { placed, arrived, sums, requests })
    }
}
