//! What a program needs to replicate its own [`StateMachine`] with a [`Group`].

pub use super::{
    Answer, BreakRules, ChangeStep, ClusterId, Configuration, Embedded, Event, Group, Host, Input,
    MESSAGE_KINDS, Message, Operation, Options, Payload, ReadPolicy, Reason, Record, Refusal, Role, Rule,
    StateMachine, Tally, Timer, Unavailable, VoteFlaw,
};
