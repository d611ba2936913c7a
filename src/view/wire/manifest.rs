//! What there is to choose from, in every language, so that listing it loads no engine. `lamplight manifest` writes it.

use serde::Serialize;

use crate::lang::Lang;

/// A text in every language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Words {
    /// In English.
    pub en: String,
    /// In Simplified Chinese.
    pub zh: String,
}

impl Words {
    /// From what says it in a language.
    pub fn of(say: impl Fn(Lang) -> String) -> Words {
        Words { en: say(Lang::En), zh: say(Lang::Zh) }
    }
}

/// A built-in scenario.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Card {
    /// `raft/calm`.
    pub id: String,
    /// What it is called.
    pub title: Words,
    /// One line that says what to look for.
    pub look_for: Words,
    /// The seed that it is shown with.
    pub seed: u64,
    /// The step at which that is seen, with this seed.
    pub point: u32,
}

/// A protocol with its scenarios.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ProtocolCard {
    /// `raft`.
    pub name: String,
    /// What people call it.
    pub title: Words,
    /// Its scenarios, in the order in which they are offered.
    pub scenarios: Vec<Card>,
}
