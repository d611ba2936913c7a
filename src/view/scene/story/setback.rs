//! What can go wrong in a run that violates no property.

use super::PassageKind;
use super::passages::Turn;
use crate::verdict::Hazard;
use crate::{Lang, say, word};

/// A hazard, a bad outcome that the protocol allows, or a failed expectation.
pub(crate) struct Setback {
    /// The step that shows it, counted from 1.
    pub step: u32,
    pub headline: String,
    /// What a reader needs besides the headline.
    pub detail: String,
}

impl Setback {
    pub(super) fn of_hazard(Hazard { step, text }: Hazard, lang: Lang) -> Setback {
        Setback { step, headline: say!(lang, "Hazard: {text}.", "后果：{text}。"), detail: String::new() }
    }

    pub(super) fn turn(&self, lang: Lang) -> Turn {
        Turn {
            index: self.step.saturating_sub(1),
            kind: PassageKind::Failure,
            label: word!(lang, "The result.", "结果。"),
            before: String::new(),
            after: self.headline.clone(),
            warning: None,
            is_deadline: false,
        }
    }
}
