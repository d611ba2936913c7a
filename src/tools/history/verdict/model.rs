//! A register with compare-and-set and append, as a model for the linearizability checker.
//!
//! Ten concurrent appends can produce millions of strings, of which clients see a few. So a state is not a value, but the
//! set of observed values that start with it. All values that lead to no observed one are a single state.

use std::borrow::Cow;

use lamplight_check::linearizability::Model;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum State {
    /// Any value: the search starts in the middle of a history.
    Any,
    Unobserved,
    /// The first `length` bytes of the observed values in `from..to`.
    Prefix {
        from: usize,
        to: usize,
        length: usize,
    },
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Command<'a> {
    Read(State),
    /// A compare-and-set that found another value than this.
    Mismatch(State),
    Write(State),
    Cas {
        from: State,
        to: State,
    },
    Append(&'a str),
}

/// Whether a command took effect by its deadline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Effect {
    Certain,
    Optional,
}

#[derive(Clone)]
pub(super) struct RegisterModel<'a> {
    /// Every value that a command compares the register with, sorted.
    pub observed: Vec<Cow<'a, str>>,
    pub initial: State,
}

impl RegisterModel<'_> {
    pub(super) fn state(&self, value: &str) -> State {
        self.append(State::Prefix { from: 0, to: self.observed.len(), length: 0 }, value)
    }

    fn append(&self, state: State, suffix: &str) -> State {
        let State::Prefix { from, to, length } = state else { return state };
        let candidates = self.observed.get(from..to).unwrap_or_default();
        let compare = |value: &str| {
            let rest = value.as_bytes().get(length..).unwrap_or_default();
            rest.get(..suffix.len()).unwrap_or(rest).cmp(suffix.as_bytes())
        };
        let to = from + candidates.partition_point(|value| compare(value).is_le());
        let from = from + candidates.partition_point(|value| compare(value).is_lt());
        if from == to { State::Unobserved } else { State::Prefix { from, to, length: length + suffix.len() } }
    }
}

impl<'a> Model for RegisterModel<'a> {
    type Command = Command<'a>;
    type Answer = Effect;
    type Part = ();
    type State = State;

    fn part(&self, _: &Command<'a>) {}

    fn initial(&self, (): &()) -> State {
        self.initial
    }

    fn apply(
        &self,
        state: &State,
        command: &Command<'a>,
        effect: Option<&Effect>,
    ) -> impl IntoIterator<Item = State> {
        let holds = |value: State| *state == value || *state == State::Any;
        let applied = match *command {
            Command::Read(value) => holds(value).then_some(value),
            Command::Mismatch(value) => (*state != value).then_some(*state),
            Command::Write(value) => Some(value),
            Command::Cas { from, to } => holds(from).then_some(to),
            Command::Append(suffix) => Some(self.append(*state, suffix)),
        };
        // The checker itself considers that a command without a deadline never happens.
        applied.into_iter().chain((effect == Some(&Effect::Optional)).then_some(*state))
    }

    fn is_read(&self, command: &Command<'a>) -> bool {
        matches!(command, Command::Read(_) | Command::Mismatch(_))
    }

    /// The checker applies such commands as early as it can. A read narrows `Any`, so it does not qualify then.
    fn left_unchanged(&self, command: &Command<'a>, _: &Effect) -> bool {
        self.is_read(command) && self.initial != State::Any
    }
}
