//! Two branches at the same moment: where they part, and what differs.

use std::borrow::Cow;
use std::rc::Rc;

use lamplight_draw::sort::CompactSort;
use serde::{Deserialize, Serialize};

use super::circle::Circle;
use super::detail::Detail;
use super::model::{Field, Sentence};
use super::names::{Names, RunNames, run_names};
use super::portray::Portray;
use super::{Lang, inspect, telling};
use crate::protocol::NodeId;
use crate::sim::{Address, Cluster, History, Recording};
use crate::word;

/// How many steps the other branch is recorded on at a time to come to the same moment.
const STEPS_AHEAD: u32 = 20_000;

/// Two branches at the same moment: first the one that is shown, then the other.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Comparison {
    /// How many steps they have in common.
    pub common_steps: u32,
    /// When they part.
    pub parts_us: u64,
    /// The first step of each that the other does not have.
    pub first: [Option<Sentence>; 2],
    /// The moment that is compared.
    pub at_us: u64,
    /// Their circles of keys, where keys are placed on one.
    #[serde(skip)]
    pub circles: [Option<Rc<Circle>>; 2],
    /// What differs in the state of the nodes.
    pub differences: Vec<Difference>,
}

/// A field of a node that differs between two branches. Those that a node names first come first, of all nodes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Difference {
    /// Which node.
    pub address: Address,
    /// What it is called.
    pub party: String,
    /// The key of the field; `party_role` for what the stage says that the node does.
    pub key: Cow<'static, str>,
    /// The name of the field.
    pub field: String,
    /// Its value in both.
    pub values: [String; 2],
}

/// Compares the branch that is shown with another one, at the moment of the cursor. The first has this circle of keys
/// then, where keys are placed on one.
pub fn compare<P: Portray>(
    history: &mut History<P>,
    circle: Option<Rc<Circle>>,
    other: usize,
    lang: Lang,
) -> Option<Comparison> {
    let names = run_names(history.cluster().setup(), lang);
    with_names(history, circle, other, &names)
}

pub(crate) fn with_names<P: Portray>(
    history: &mut History<P>,
    circle: Option<Rc<Circle>>,
    other: usize,
    names: &RunNames,
) -> Option<Comparison> {
    let at_us = history.cluster().now_us();
    // At a limit the other branch simply ends earlier.
    let _ = history.record_in(other, at_us, STEPS_AHEAD);
    let common_steps = history.common_steps(history.current(), other);
    let here = history.recording()?;
    let there = &history.branches().get(other)?.recording;
    let cluster = there.at(there.steps_at(at_us));
    // Most of it is that of the first.
    let around = circle.as_deref().and_then(|known| inspect::circle(&cluster, Some(known)).map(Rc::new));
    Some(Comparison {
        common_steps,
        parts_us: here.time_at(common_steps),
        first: [first(here, common_steps, names), first(there, common_steps, names)],
        at_us,
        circles: [circle, around],
        differences: differences(history.cluster(), &cluster, names),
    })
}

/// What a branch does first after these steps.
fn first<P: Portray>(recording: &Recording<P>, steps: u32, names: &dyn Names) -> Option<Sentence> {
    let detail = Detail::of(recording, steps)?;
    Some(telling::whole_sentence(&detail, names))
}

fn differences<P: Portray>(here: &Cluster<P>, there: &Cluster<P>, names: &dyn Names) -> Vec<Difference> {
    let lang = names.lang();
    let mut differences: Vec<(usize, Difference)> = Vec::new();
    for node in (0..here.setup().nodes).map(NodeId) {
        let (mine, other) = (fields(here, node, lang), fields(there, node, lang));
        let only_there = other.iter().filter(|field| !mine.iter().any(|known| known.key == field.key));
        let party = names.of(node);
        differences.extend(mine.iter().chain(only_there).enumerate().filter_map(|(rank, field)| {
            let value = |fields: &[Field]| {
                let found = fields.iter().find(|other| other.key == field.key);
                found.map_or_else(|| "–".to_owned(), |found| found.value.clone())
            };
            let values = [value(&mine), value(&other)];
            (values[0] != values[1]).then(|| {
                let (address, party) = (Address::Node(node), party.clone());
                let (key, field) = (field.key.clone(), field.name.clone());
                (rank, Difference { address, party, key, field, values })
            })
        }));
    }
    differences.compact_sort_by_key(|(rank, _)| *rank);
    differences.into_iter().map(|(_, difference)| difference).collect()
}

/// A node's role and fields. Of a node that is down there is only the role.
fn fields<P: Portray>(cluster: &Cluster<P>, node: NodeId, lang: Lang) -> Vec<Field> {
    let options = &cluster.setup().options;
    let role = |role: String| Field::new("party_role", word!(lang, "role", "角色"), role);
    let Some(process) = cluster.node(node) else {
        return vec![role(word!(lang, "crashed", "已崩溃").to_owned())];
    };
    let mut fields = vec![role(process.portrait(node, options, lang).role)];
    fields.extend(process.fields(options, &lang));
    fields
}
