//! The parts of a picture that an author has chosen, so that a figure can reveal one thing at a time.

use std::cell::RefCell;

use lamplight_scenario::script::{Stop, StopParts};
use serde::Deserialize;

use super::picture::{Block, Importance, Shown};

const NAMES_MAX: usize = 64;

/// A choice among a picture's optional parts.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct Parts {
    shown: Vec<String>,
    /// These appear later. They keep their room, so that nothing moves then.
    reserved: Vec<String>,
    /// A picture declares its parts by asking for them, so no list can disagree with it.
    #[serde(skip)]
    offered: RefCell<Vec<String>>,
}

impl Parts {
    pub fn of_stop(stop: &Stop) -> Option<Parts> {
        let StopParts { shown, reserved } = stop.parts.clone()?;
        Some(Parts { shown, reserved, ..Parts::default() })
    }

    /// The parts of the pictures that were composed with this choice.
    pub fn into_offered(self) -> Vec<String> {
        self.offered.into_inner()
    }

    pub(crate) fn shows(&self, name: &str) -> bool {
        if let Ok(mut offered) = self.offered.try_borrow_mut()
            && offered.len() < NAMES_MAX
            && !has(&offered, name)
        {
            offered.push(name.to_owned());
        }
        has(&self.shown, name)
    }

    pub(crate) fn has_room_for(&self, name: &str) -> bool {
        self.shows(name) || has(&self.reserved, name)
    }

    /// The text points at a chosen part, so a small stage never drops it.
    pub(crate) fn apply(&self, name: &str, block: Block) -> Block {
        if self.has_room_for(name) {
            Block {
                importance: Importance::Essential,
                is_blank: block.is_blank || !self.shows(name),
                ..block
            }
        } else {
            Block { shown: Shown::Never, ..block }
        }
    }
}

fn has(names: &[String], name: &str) -> bool {
    names.iter().any(|known| known == name)
}
