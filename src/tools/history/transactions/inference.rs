//! Groups reads and writes by key, and infers what does not depend on the order of a key's versions.

use std::collections::{BTreeMap, BTreeSet};

use super::anomaly::{Anomaly, Evidence, Order, Reason, Shape, WrongRead};
use super::graph::Graph;
use super::{Consistency, Datatype, Doubt, MicroOp, Transaction, lists, registers};
use crate::status::Status;
use crate::value::Value;

pub(super) struct Write<'a> {
    pub by: usize,
    /// The position in its transaction.
    position: usize,
    /// What the same transaction last wrote to the key.
    pub previous: Option<&'a Value>,
    /// Whether it is the transaction's last write to the key.
    pub is_final: bool,
}

/// A read by a transaction that succeeded.
pub(super) struct Read<'a> {
    pub by: usize,
    position: usize,
    pub value: &'a Value,
    /// The written values that it shows. A register shows at most one.
    pub elements: &'a [Value],
    /// Whether it precedes the transaction's writes to the key.
    is_external: bool,
    /// Whether the transaction writes the key.
    pub is_update: bool,
    /// Whether it agrees with the transaction's earlier steps.
    is_consistent: bool,
}

impl<'a> Read<'a> {
    /// The last write that it shows, or nil.
    pub(super) fn version(&self) -> &'a Value {
        self.elements.last().unwrap_or(&Value::Nil)
    }
}

/// Everything that was done to one key.
#[derive(Default)]
pub(super) struct Accesses<'a> {
    pub writes: BTreeMap<&'a Value, Write<'a>>,
    pub reads: Vec<Read<'a>>,
}

impl<'a> Accesses<'a> {
    /// Adds one transaction's steps on this key.
    fn add(&mut self, by: usize, is_ok: bool, ops: &[&'a MicroOp], datatype: Datatype) -> Result<(), Doubt> {
        let last_write = ops.iter().rposition(|op| matches!(op, MicroOp::Write { .. }));
        let mut previous = None;
        // How the key's elements must end, and whether those are all of them.
        let mut expected = Vec::new();
        let mut is_known = false;
        for (position, op) in ops.iter().enumerate() {
            match op {
                MicroOp::Write { key, value } => {
                    let write = Write { by, position, previous, is_final: last_write == Some(position) };
                    if self.writes.insert(value, write).is_some() || *value == Value::Nil {
                        return Err(Doubt::RepeatedWrite { key: key.clone(), value: value.clone() });
                    }
                    if datatype == Datatype::Register {
                        expected.clear();
                    }
                    expected.push(value);
                    previous = Some(value);
                }
                MicroOp::Read { value, .. } if is_ok => {
                    let elements = match (value, datatype) {
                        (Value::Nil, _) => &[],
                        (Value::List(elements), Datatype::List) => &**elements,
                        _ => std::slice::from_ref(value),
                    };
                    let unknown = if is_known { 0 } else { elements.len().saturating_sub(expected.len()) };
                    self.reads.push(Read {
                        by,
                        position,
                        value,
                        elements,
                        is_external: previous.is_none(),
                        is_update: last_write.is_some(),
                        is_consistent: elements.iter().skip(unknown).eq(expected),
                    });
                    expected = elements.iter().collect();
                    is_known = true;
                }
                MicroOp::Read { .. } => {}
            }
        }
        Ok(())
    }
}

fn by_key(history: &[Transaction], datatype: Datatype) -> Result<BTreeMap<&Value, Accesses<'_>>, Doubt> {
    let mut keys = BTreeMap::<_, Accesses>::new();
    for (by, transaction) in history.iter().enumerate() {
        let mut own = BTreeMap::<_, Vec<_>>::new();
        for op @ (MicroOp::Read { key, .. } | MicroOp::Write { key, .. }) in &*transaction.ops {
            own.entry(key).or_default().push(op);
        }
        for (key, ops) in own {
            keys.entry(key).or_default().add(by, transaction.status.end().is_some(), &ops, datatype)?;
        }
    }
    Ok(keys)
}

pub(super) struct Inference<'a> {
    pub graph: Graph<'a>,
    /// One of each kind that a model forbids.
    pub wrong_reads: BTreeMap<WrongRead, Anomaly>,
    /// Whether a transaction read another's write.
    pub has_evidence: bool,
    committed: Vec<bool>,
    models: &'a [Consistency],
}

impl<'a> Inference<'a> {
    pub(super) fn of(
        history: &'a [Transaction],
        datatype: Datatype,
        models: &'a [Consistency],
    ) -> Result<Self, Doubt> {
        let keys = by_key(history, datatype)?;
        let mut inference = Inference {
            graph: Graph::new(history),
            wrong_reads: BTreeMap::new(),
            has_evidence: false,
            committed: history.iter().map(|transaction| transaction.status.end().is_some()).collect(),
            models,
        };
        for (key, accesses) in &keys {
            accesses.reads.iter().for_each(|read| inference.trace(key, accesses, read));
        }
        let is_required = |order: &Order| models.iter().any(|model| model.forbids_cycle(Shape::G0, *order));
        if let Some(order) = [Order::Realtime, Order::Process].into_iter().find(is_required) {
            inference.graph.require(order, &inference.committed);
        }
        for (key, accesses) in &keys {
            let external = inference.link_reads(key, accesses);
            match datatype {
                Datatype::List => lists::infer(&mut inference, key, accesses, &external),
                Datatype::Register => registers::infer(&mut inference, key, accesses, &external),
            }
        }
        Ok(inference)
    }

    pub(super) fn is_committed(&self, write: &Write) -> bool {
        self.committed.get(write.by) == Some(&true)
    }

    /// The committed transactions among the authors of these writes.
    pub(super) fn writers<'w>(&self, writes: impl Iterator<Item = &'w Write<'w>>) -> BTreeSet<usize> {
        writes.filter(|write| self.is_committed(write)).map(|write| write.by).collect()
    }

    fn forbids(&self, kind: WrongRead) -> bool {
        self.models.iter().any(|model| model.forbids(kind))
    }

    pub(super) fn report(&mut self, kind: WrongRead, transactions: &[usize], key: &Value, value: &Value) {
        if self.forbids(kind) && !self.wrong_reads.contains_key(&kind) {
            let mut transactions = transactions.to_vec();
            transactions.dedup();
            let evidence = Evidence::Read { kind, key: key.clone(), value: value.clone() };
            self.wrong_reads.insert(kind, Anomaly { transactions, evidence });
        }
    }

    /// Finds the writer of each element of a read.
    fn trace(&mut self, key: &Value, accesses: &Accesses, read: &Read) {
        if !read.is_consistent {
            self.report(WrongRead::Internal, &[read.by], key, read.value);
        }
        for element in read.elements {
            let Some(write) = accesses.writes.get(element) else {
                self.report(WrongRead::Garbage, &[read.by], key, element);
                continue;
            };
            self.has_evidence |= write.by != read.by;
            if write.by == read.by && write.position > read.position {
                self.report(WrongRead::Future, &[read.by], key, element);
            }
            match self.graph.history.get(write.by).map(|writer| writer.status) {
                Some(Status::Failed) => self.report(WrongRead::Aborted, &[read.by, write.by], key, element),
                // Where dirty reads are allowed, a read does not prove a commit.
                Some(Status::Unknown) if self.forbids(WrongRead::Aborted) => {
                    if let Some(is_committed) = self.committed.get_mut(write.by) {
                        *is_committed = true;
                    }
                }
                _ => {}
            }
        }
    }

    /// Adds the wr edges. Returns the external reads of the initial state and of committed versions.
    fn link_reads<'r>(&mut self, key: &'a Value, accesses: &'r Accesses<'a>) -> Vec<&'r Read<'a>> {
        let mut external = Vec::new();
        let mut updaters = BTreeMap::new();
        for read in &accesses.reads {
            let value = read.version();
            match accesses.writes.get(value).filter(|write| write.by != read.by) {
                Some(write) if !write.is_final => {
                    self.report(WrongRead::Intermediate, &[read.by, write.by], key, value);
                    continue;
                }
                Some(write) if self.is_committed(write) => {
                    self.graph.link(write.by, read.by, Reason::Wr { key, value })
                }
                None if read.elements.is_empty() => {}
                _ => continue,
            }
            if read.is_external {
                external.push(read);
                if read.is_update
                    && let Some(other) =
                        updaters.insert(read.elements, read.by).filter(|other| *other != read.by)
                {
                    self.report(WrongRead::LostUpdate, &[other, read.by], key, read.value);
                }
            }
        }
        external
    }
}
