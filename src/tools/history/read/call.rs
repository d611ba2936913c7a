//! An invocation with its completion.

use super::event::{DETAIL_CHARS, Event, Kind};
use crate::error::{Problem, ReadError};
use crate::history::{Action, Operation, Outcome};
use crate::options::Model;
use crate::status::Status;
use crate::value::{Value, shorten};

pub(super) struct Call<'a> {
    pub invocation: &'a Event,
    pub completion: Option<&'a Event>,
}

impl<'a> Call<'a> {
    pub(super) fn is(&self, function: &str) -> bool {
        &*self.invocation.function == function
    }

    /// `None` if neither event says.
    pub(super) fn is_final(&self) -> Option<bool> {
        self.invocation.is_final.max(self.completion.and_then(|event| event.is_final))
    }

    /// Other completions can have anything as their value, such as `:timed-out`.
    pub(super) fn success(&self) -> Option<&'a Event> {
        self.completion.filter(|event| event.kind == Kind::Ok)
    }

    pub(super) fn result(&self) -> Option<&'a Value> {
        self.success()?.value.as_ref()
    }

    pub(super) fn status(&self) -> Status {
        match self.completion {
            Some(Event { kind: Kind::Ok, at, .. }) => Status::Ok(at.event),
            Some(Event { kind: Kind::Fail, .. }) => Status::Failed,
            _ => Status::Unknown,
        }
    }

    /// Its function, for a model that has the `known` ones and no `key` field.
    pub(super) fn function(&self, known: &[&'static str], model: Model) -> Result<&'static str, ReadError> {
        let Event { function, key, at, .. } = self.invocation;
        match known.iter().find(|name| self.is(name)) {
            None => {
                Err(Problem::ForeignFunction { model, found: shorten(function, DETAIL_CHARS) }.at(at.line))
            }
            Some(_) if key.is_some() => Err(Problem::IndependentKeys(model).at(at.line)),
            Some(name) => Ok(name),
        }
    }

    /// On the first key.
    pub(super) fn operation(&self, function: &'static str, action: Action) -> Operation {
        Operation {
            process: shorten(&self.invocation.process, DETAIL_CHARS).into(),
            function,
            key: 0,
            action,
            outcome: match self.status() {
                Status::Ok(_) => Outcome::Ok,
                Status::Failed => Outcome::Failed,
                Status::Unknown => Outcome::Unknown,
            },
            error: self.completion.and_then(|event| event.error.clone()),
            start: self.invocation.at,
            end: self.completion.map(|event| event.at),
            time: self.invocation.time,
        }
    }
}
