//! The requests of one run, with the values that programs mishandle, such as 0.

use lamplight_protocol::NodeId;
use serde_json::{Value, json};

use super::dice::Dice;
use crate::options::Workload;
use crate::request::Request;

/// [`Request::draw`] takes a request's type from its bits, modulo this.
const CHOICES: u16 = 8;
/// A client queues only so many commands.
const PROBES_MAX: usize = 12;

pub(super) struct Requests {
    workload: Workload,
    nodes: u16,
    dice: Dice,
    serial: u32,
    /// The values that are still to be used, last first. After them, a value is unique by its serial.
    values: Vec<i64>,
    has_two_keys: bool,
    /// Whether every update of a CRDT concerns one element, so that they conflict.
    has_one_element: bool,
    /// The first transaction is 1 or 0.
    id_offset: i64,
    written: Value,
    /// The updates that a client may retry.
    retriable: Vec<Request>,
}

/// What a request should do, as far as the workload has the choice.
#[derive(Clone, Copy)]
pub(super) enum Intent {
    Any,
    Update,
    Read,
}

impl Requests {
    pub(super) fn new(workload: Workload, nodes: u16, mut dice: Dice) -> Requests {
        Requests {
            workload,
            nodes,
            serial: 0,
            values: dice.one_of([[4, 3, 2, 1], [3, 2, 1, 0], [1, -1, 0, 9]]).into(),
            has_two_keys: dice.percent(25),
            has_one_element: workload == Workload::Crdt && dice.percent(60),
            id_offset: dice.percent(30).into(),
            written: Value::Null,
            retriable: Vec::new(),
            dice,
        }
    }

    /// Makes every request conflict with the others.
    pub(super) fn use_one_key(&mut self) {
        self.has_two_keys = false;
    }

    pub(super) fn next(&mut self, node: NodeId, intent: Intent) -> Option<Request> {
        if !matches!(intent, Intent::Read) && !self.retriable.is_empty() && self.dice.percent(25) {
            let age = self.dice.magnitude(self.retriable.len() as u16) - 1;
            return self.retriable.iter().rev().nth(age.into()).cloned();
        }
        let choice = match intent {
            Intent::Any => self.dice.below(CHOICES),
            Intent::Update => self.dice.below(if self.workload == Workload::Crdt { 5 } else { 3 }),
            Intent::Read => CHOICES - 1,
        };
        let bits = u32::from(self.dice.below(u16::MAX)) * u32::from(CHOICES) + u32::from(choice);
        let request = self.varied(Request::draw(self.workload, node, self.nodes, self.serial, bits)?);
        self.serial += 1;
        self.retriable.extend(matches!(request, Request::Increment { .. }).then(|| request.clone()));
        Some(request)
    }

    pub(super) fn probes(&mut self, node: NodeId) -> Vec<Request> {
        let mut probes = Request::probes(self.workload, node, self.nodes, self.serial);
        probes.drain(..probes.len().saturating_sub(PROBES_MAX));
        probes.extend(self.dice.pick(&self.retriable).cloned());
        probes.into_iter().map(|it| self.varied(it)).collect()
    }

    fn value(&mut self) -> i64 {
        self.values.pop().unwrap_or(10 + i64::from(self.serial))
    }

    fn varied(&mut self, mut request: Request) -> Request {
        match &mut request {
            Request::Add { .. } | Request::Insert { .. } | Request::Remove { .. } if self.has_one_element => {
                let element = "a".to_owned();
                return if self.dice.percent(55) {
                    Request::Insert { element }
                } else {
                    Request::Remove { element }
                };
            }
            Request::Echo { echo } if self.dice.percent(30) => {
                *echo = self.dice.pick(&[json!(0), json!(""), json!("0")]).cloned().unwrap_or_default();
            }
            Request::Broadcast { message } => *message = self.value(),
            Request::Propose { value } => *value = self.value().into(),
            Request::Add { delta } if self.dice.percent(5) => *delta = 0,
            // Equal transfers can be told apart only by their number.
            Request::Transfer { amount, .. } if self.dice.percent(40) => {
                *amount = self.dice.one_of([10, 10, 100])
            }
            Request::Txn { id } | Request::Cancel { id } | Request::Status { id: Some(id) } => {
                *id -= self.id_offset
            }
            Request::Write { value, .. } => {
                self.written = self.value().into();
                value.clone_from(&self.written);
            }
            Request::Cas { from, to, .. } => {
                *to = self.value().into();
                if !self.written.is_null() && self.dice.percent(70) {
                    *from = std::mem::replace(&mut self.written, to.clone());
                }
            }
            _ => {}
        }
        if let Request::Read { key: Some(key) } | Request::Write { key, .. } | Request::Cas { key, .. } =
            &mut request
            && self.has_two_keys
            && self.dice.percent(40)
        {
            "y".clone_into(key);
        }
        request
    }
}
