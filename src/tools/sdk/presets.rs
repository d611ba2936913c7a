//! The user's scenarios and the standard ones, as presets.

use std::any::{Any, TypeId};
use std::cell::RefCell;
use std::collections::BTreeMap;

use lamplight_scenario::plan::{Plan, Statement};
use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{Preset, Presets};
use lamplight_scene::{Lang, word};
use lamplight_sim::{Chaos, ClusterSetup, Workload};

use crate::node::Node;
use crate::reflect::for_each_index;
use crate::scenario::{Compiled, compile};
use crate::{Data, Protocol, Scenario, fault};

/// What `for_each_index!` leaves beside the standard scenarios.
pub(crate) const SCENARIOS_MAX: usize = 30;

/// A [`Compiled`] for each protocol and scenario.
type Cache = BTreeMap<(TypeId, &'static str), Box<dyn Any>>;

thread_local! {
    /// Compiling runs the script, and the page asks for the presets whenever it writes a link.
    static COMPILED: RefCell<Cache> = RefCell::default();
}

#[derive(Clone, Copy)]
pub(crate) enum Entry {
    Own(Scenario),
    Calm,
    Chaos,
}

pub(crate) fn entries(own: &[Scenario]) -> impl Iterator<Item = Entry> {
    let is_free = |entry: &Entry| own.iter().all(|scenario| scenario.name != entry.name());
    own.iter().copied().map(Entry::Own).chain([Entry::Calm, Entry::Chaos].into_iter().filter(is_free))
}

impl Entry {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Entry::Own(scenario) => scenario.name,
            Entry::Calm => "calm",
            Entry::Chaos => "chaos",
        }
    }

    pub(crate) fn title(self, lang: Lang) -> &'static str {
        match self {
            Entry::Own(scenario) => scenario.title,
            Entry::Calm => word!(lang, "Normal operation", "正常运行"),
            Entry::Chaos => word!(lang, "Random faults", "随机故障"),
        }
    }

    pub(crate) fn look_for(self, lang: Lang) -> &'static str {
        match self {
            Entry::Own(scenario) => scenario.look_for,
            Entry::Calm => word!(lang, "The protocol runs without faults.", "协议在没有故障的情况下运行。"),
            Entry::Chaos => word!(
                lang,
                "Faults that the protocol must survive happen at random.",
                "随机注入协议应当能容忍的故障。"
            ),
        }
    }

    pub(crate) fn compile<P: Protocol>(self) -> Result<Compiled<P>, String> {
        let Entry::Own(Scenario { name, script, .. }) = self else { return Ok(self.standard()) };
        let key = (TypeId::of::<P>(), name);
        if let Some(known) = COMPILED.with_borrow(|all| all.get(&key)?.downcast_ref().cloned()) {
            return Ok(known);
        }
        let compiled = compile::<P>(script).map_err(|error| format!("Scenario `{name}`: {error}"))?;
        COMPILED.with_borrow_mut(|all| all.insert(key, Box::new(compiled.clone())));
        Ok(compiled)
    }

    fn standard<P: Protocol>(self) -> Compiled<P> {
        let nodes = P::MIN_NODES.max(3);
        let workload = (!P::Request::VARIANTS.is_empty()).then(Workload::default);
        let clients = if workload.is_some() { 2 } else { 0 };
        let chaos = matches!(self, Entry::Chaos)
            .then(|| Chaos { victims_max: 1, ..fault::model(P::FAULTS, nodes).chaos });
        // The key moment is soon after the start, whatever the protocol's pace.
        let rest = Plan { timed: Vec::new(), sequence: vec![Statement::UntilStep(u64::from(nodes) + 40)] };
        let setup = ClusterSetup { nodes, clients, workload, chaos, ..ClusterSetup::default() };
        Compiled { setup, seed: 1, rest, expectations: Vec::new() }
    }
}

fn entry(own: &[Scenario], index: usize) -> Entry {
    entries(own).nth(index).unwrap_or(Entry::Calm)
}

/// A scenario that does not compile is left out here. `check` and `lamplight build` report it.
fn preset<P: Protocol, const INDEX: usize>() -> Option<Preset<Node<P>>> {
    let (name, seed) = name_and_seed::<P>(INDEX)?;
    Some(Preset {
        name,
        title: Caption::new(|lang| entry(P::SCENARIOS, INDEX).title(lang)),
        look_for: |lang| entry(P::SCENARIOS, INDEX).look_for(lang),
        seed,
        setup: || setup(INDEX),
    })
}

fn name_and_seed<P: Protocol>(index: usize) -> Option<(&'static str, u64)> {
    let entry = entries(P::SCENARIOS).nth(index)?;
    Some((entry.name(), entry.compile::<P>().ok()?.seed))
}

fn setup<P: Protocol>(index: usize) -> ClusterSetup<Node<P>> {
    entry(P::SCENARIOS, index).compile().map(|compiled| compiled.setup).unwrap_or_default()
}

impl<P: Protocol> Presets for Node<P> {
    fn presets() -> Vec<Preset<Self>> {
        for_each_index!(preset, P).into_iter().flatten().collect()
    }
}
