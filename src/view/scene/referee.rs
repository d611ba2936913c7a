//! What the player can ask a run about a reader's moves, whatever its protocol. `moves/` has the answers.

use std::ops::Range;

use crate::commentary::{Span, State};
use crate::protocol::ClientId;
use crate::sim::Address;
use crate::{Action, Lang, Workbench};

/// A move with its result.
#[derive(Clone, PartialEq, Debug)]
pub struct JudgedMove {
    /// Its interventions, as steps counted from 0.
    pub steps: Range<u32>,
    /// The move in two or three words, and as a sentence.
    pub label: String,
    pub sentence: String,
    /// Whether it only sends commands, and injects no fault.
    pub is_request: bool,
    pub verdict: Verdict,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Verdict {
    /// The first cursor position at which the outcome is known and the picture shows it.
    pub step: u32,
    pub state: State,
    /// Whether something waits for a repair.
    pub is_blocked: bool,
    pub label: String,
    /// The first fact alone, as a sentence.
    pub outcome: String,
    pub caption: Vec<Span>,
    pub explanation: String,
    /// The cursor position after the step that *Why?* explains, if the facts name one.
    pub decisive: Option<u32>,
    pub parties: Vec<Address>,
    /// The reader's client, if it still waits.
    pub waiting: Option<ClientId>,
    /// Whether a workload or a timed action keeps the run going.
    pub goes_on: bool,
    /// The first fault or repair that the scenario itself has made since the move. It is usually empty.
    pub scripted: String,
}

/// Something that would undo a fault.
#[derive(Clone, PartialEq, Debug)]
pub struct Repair {
    pub label: String,
    pub actions: Vec<Action>,
}

/// The step that a sentence is about.
#[derive(Clone, PartialEq, Debug)]
pub struct Subject {
    /// The cursor position after it.
    pub step: u32,
    pub narration: String,
    /// The narration of the step that led to it.
    pub cause: Option<String>,
    pub citation: Option<String>,
    pub party: Option<Address>,
}

/// The same run with one rule broken, and the harm that follows.
pub struct Demonstration {
    /// Its cursor is where it starts to matter.
    pub run: Box<dyn Workbench>,
    /// The way from there to the harm.
    pub harm: JudgedMove,
}

/// A run whose moves can be judged. No method records anything in it.
pub trait Referee {
    /// The moves from a cursor position on.
    fn moves_from(&self, cursor: u32) -> Vec<Range<u32>>;

    /// The commands and operations among some steps, as a reader would type them.
    fn requests(&self, steps: Range<u32>) -> Vec<Action>;

    /// A move in two or three words.
    fn label(&self, steps: Range<u32>, lang: Lang) -> String;

    /// What comes of a move if nothing follows it.
    fn judge(&self, steps: Range<u32>, lang: Lang) -> Option<JudgedMove>;

    /// One repair for each fault that is in effect at a verdict.
    fn repairs(&self, judged: &JudgedMove, lang: Lang) -> Vec<Repair>;

    /// Whether these actions, applied at a verdict, get the run going again.
    fn is_repaired_by(&self, judged: &JudgedMove, actions: &[Action]) -> bool;

    /// The step among these that a sentence about these parties most likely means.
    fn subject(&self, steps: Range<u32>, parties: &[Address], lang: Lang) -> Option<Subject>;

    /// `None` unless a rule decides the step before `subject`, and breaking it violates an invariant in this run. It plays
    /// from about the time of the cursor position `from`.
    fn without_rule(&self, subject: u32, from: u32, lang: Lang) -> Option<Demonstration>;

    /// In the run of a [`Demonstration`], the way from a cursor position to the harm. `None` in a run that breaks no rule.
    fn harm(&self, from: u32, lang: Lang) -> Option<JudgedMove>;
}
