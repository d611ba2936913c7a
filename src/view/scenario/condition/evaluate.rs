//! Whether a condition holds at a moment of a run, and when it does so first.
//!
//! A cluster is run on step by step, and after each one only the party that it happened to is looked at anew: no other
//! one has changed. A [`FactInCluster`] is the exception.

use std::borrow::Cow;

use super::{Condition, Letter, Operand, Operator, Test, Tree, Who, Whom};
use crate::facts::{
    self, ClusterFactOf, Fact, FactInCluster, FactKind, FactOf, FactValue, OF_EVERY_CLUSTER, ReadField,
    ResultText,
};
use crate::protocol::{ClientId, Commands, EffectBody, Input, NodeId, Participant, Watched};
use crate::sim::{Address, Cluster, Happening, History, InputKind, Recording, Step, Watcher};

/// How to read the facts of a protocol.
pub struct FactTables<P: Participant> {
    /// The facts that a node's state determines.
    pub nodes: &'static [FactOf<P>],
    /// A node's facts that depend on the cluster.
    pub in_cluster: &'static [FactInCluster<P>],
    /// The facts of the whole cluster.
    pub cluster: &'static [ClusterFactOf<P>],
    /// A final response as its client's `result`.
    pub result_text: ResultText<P>,
    /// Another spelling of the `result`, which saved scripts may compare with.
    pub former_result_text: fn(&P::Answer) -> Option<String>,
    /// Reads a field of a node's state, if the protocol offers that.
    pub read_field: Option<ReadField<P>>,
}

/// The first cursor position at or after `from` at which a condition holds, among so many that follow. Records what is
/// not yet recorded, one step after the other, as seeking does; where it is asked whether all is at rest, one more.
pub fn until<P: Watched + Commands>(
    history: &mut History<P>,
    condition: &Condition,
    tables: FactTables<P>,
    from: u32,
    steps_max: u32,
) -> Option<u32> {
    let missing = from.saturating_sub(history.recording()?.steps());
    // At a limit there are fewer steps, which is seen below.
    let _ = history.record(u64::MAX, missing);
    let recording = history.recording()?;
    let mut cluster = recording.at(from.saturating_sub(1));
    let mut walk = Walk::new(condition, tables, recording, cluster.steps());
    recording.run_on(&mut cluster, from, &mut walk);
    if cluster.steps() != from {
        return None;
    }
    walk.look_at_all(&cluster);
    let last = from.saturating_add(steps_max);
    loop {
        let at = cluster.steps();
        let is_at_end = |history: &History<P>| history.recording().is_some_and(|all| all.steps() == at);
        let is_at_rest = condition.asks_for_rest()
            && is_at_end(history)
            && history.record(u64::MAX, 1).is_ok()
            && is_at_end(history);
        if walk.holds(&condition.tree, &cluster, is_at_rest) {
            return Some(at);
        }
        if at >= last {
            return None;
        }
        if is_at_end(history) {
            let _ = history.record(u64::MAX, 1);
        }
        history.recording()?.run_on(&mut cluster, at + 1, &mut walk);
        if cluster.steps() == at {
            return None;
        }
        walk.look_again(&cluster);
    }
}

/// Whether a condition holds after the last step of a recording. `trail` is any cluster of that recording. It replays the
/// step if the condition asks about messages, which is cheap if it was left at the step before.
///
/// A condition about the time is evaluated at `clock_us` if that is later than the last step. No message comes or goes then.
pub fn holds_at_head<P: Watched + Commands>(
    recording: &Recording<P>,
    trail: &mut Cluster<P>,
    condition: &Condition,
    tables: FactTables<P>,
    clock_us: u64,
) -> bool {
    let head = recording.head();
    let mut walk = Walk::new(condition, tables, recording, head.steps());
    walk.clock_us = clock_us;
    let is_between_steps =
        clock_us > head.now_us() && condition.claims(|tree| matches!(tree, Tree::Time(..)));
    if condition.asks_for_steps() && !is_between_steps {
        recording.move_to(trail, head.steps().saturating_sub(1));
        recording.run_on(trail, head.steps(), &mut walk);
    }
    walk.look_at_all(head);
    let is_at_rest =
        condition.asks_for_rest() && head.clone().step(&mut Default::default(), &mut ()).is_err();
    walk.holds(&condition.tree, head, is_at_rest)
}

/// The facts of the whole cluster.
pub fn cluster_facts<P: Watched>(cluster: &Cluster<P>, tables: &FactTables<P>) -> Vec<Fact> {
    let own = tables.cluster.iter().map(|fact| fact.name.key);
    let keys = OF_EVERY_CLUSTER.iter().map(|name| name.key).chain(own);
    keys.map(|key| Fact { key, value: facts::of_cluster(cluster, tables.cluster, tables.in_cluster, key) })
        .collect()
}

/// A fact that every node has, running or not.
pub fn of_every_node<P: Participant>(cluster: &Cluster<P>, node: NodeId, key: &str) -> Option<FactValue> {
    match key {
        "up" => Some(FactValue::Flag(cluster.node(node).is_some())),
        "paused" => Some(FactValue::Flag(cluster.host(node)?.paused)),
        _ => None,
    }
}

impl Condition {
    fn asks_for_rest(&self) -> bool {
        self.claims(|tree| *tree == Tree::AtRest)
    }

    /// The condition that it is once a property has been violated. `None` if it does not depend on that.
    pub(crate) fn after_violation(&self) -> Option<Condition> {
        fn replaced(tree: &Tree) -> Tree {
            match tree {
                Tree::All(parts) => Tree::All(parts.iter().map(replaced).collect()),
                Tree::Any(parts) => Tree::Any(parts.iter().map(replaced).collect()),
                Tree::Not(part) => Tree::Not(Box::new(replaced(part))),
                Tree::Violated => Tree::All(Vec::new()),
                other => other.clone(),
            }
        }
        let tree = replaced(&self.tree);
        (tree != self.tree).then(|| Condition { tree, ..self.clone() })
    }

    /// Whether it has such a claim.
    fn claims(&self, is_wanted: fn(&Tree) -> bool) -> bool {
        fn is_in(tree: &Tree, is_wanted: fn(&Tree) -> bool) -> bool {
            match tree {
                Tree::All(parts) | Tree::Any(parts) => parts.iter().any(|part| is_in(part, is_wanted)),
                Tree::Not(part) => is_in(part, is_wanted),
                tree => is_wanted(tree),
            }
        }
        is_in(&self.tree, is_wanted)
    }
}

/// Whom a step may have changed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Touched {
    Node(NodeId),
    NoNode,
    All,
}

/// A condition on its way through a run.
pub struct Walk<'c, P: Participant> {
    condition: &'c Condition,
    tables: FactTables<P>,
    /// The two facts that each test compares; `None` where that is not one of the protocol's node facts.
    facts: Vec<[Option<&'static FactOf<P>>; 2]>,
    /// The time, in µs, if it is later than the last step.
    clock_us: u64,
    /// Which parties pass each test.
    passes: Vec<Vec<bool>>,
    /// Which messages come or go in the last step.
    letters: Vec<bool>,
    is_violated: bool,
    touched: Touched,
}

impl<'c, P: Watched + Commands> Walk<'c, P> {
    fn new(condition: &'c Condition, tables: FactTables<P>, recording: &Recording<P>, steps: u32) -> Self {
        Walk::starting(condition, tables, recording.violations().any(|(step, _)| *step < steps))
    }

    /// Whether the condition holds now, on a cluster whose every step this has watched.
    pub fn holds_now(&mut self, cluster: &Cluster<P>, is_at_rest: bool) -> bool {
        if self.passes.iter().any(Vec::is_empty) {
            self.touched = Touched::All;
        }
        self.look_again(cluster);
        self.holds(&self.condition.tree, cluster, is_at_rest)
    }

    /// Before the first step that it watches.
    pub fn starting(condition: &'c Condition, tables: FactTables<P>, is_violated: bool) -> Self {
        let find =
            |of: Whom, key: &str| tables.nodes.iter().find(|fact| of == Whom::Nodes && fact.name.key == key);
        let facts = condition.tests.iter().map(|test| match test.value {
            Operand::Fact { of, fact, .. } => [find(test.of, test.fact), find(of, fact)],
            _ => [find(test.of, test.fact), None],
        });
        Walk {
            condition,
            facts: facts.collect(),
            tables,
            clock_us: 0,
            passes: vec![Vec::new(); condition.tests.len()],
            letters: vec![false; condition.letters.len()],
            is_violated,
            touched: Touched::All,
        }
    }

    /// A fact of one party. `None` for a node that is down.
    fn read(
        &self,
        cluster: &Cluster<P>,
        (of, party): (Whom, u16),
        key: &str,
        of_protocol: Option<&FactOf<P>>,
    ) -> Option<FactValue> {
        match (of, of_protocol) {
            (Whom::Cluster, _) => {
                Some(facts::of_cluster(cluster, self.tables.cluster, self.tables.in_cluster, key))
            }
            (Whom::Clients, _) => {
                let client = cluster.clients().get(ClientId(party).index());
                client.map(|client| facts::client_fact(cluster, client, key, self.tables.result_text))
            }
            (Whom::Nodes, Some(fact)) => {
                let process = cluster.node(NodeId(party))?;
                Some(match self.in_cluster(key) {
                    Some(fact) => (fact.read)(cluster, NodeId(party)),
                    None => (fact.read)(process, &cluster.setup().options),
                })
            }
            (Whom::Nodes, None) => of_every_node(cluster, NodeId(party), key),
        }
    }

    fn in_cluster(&self, key: &str) -> Option<&'static FactInCluster<P>> {
        self.tables.in_cluster.iter().find(|fact| fact.key == key)
    }

    /// The other spelling of a client's `result`.
    fn former_result(&self, cluster: &Cluster<P>, test: &Test, client: u16) -> Option<FactValue> {
        let answer =
            cluster.result(ClientId(client)).filter(|_| test.of == Whom::Clients && test.fact == "result")?;
        (self.tables.former_result_text)(answer).map(FactValue::Text)
    }

    fn field(
        &self,
        cluster: &Cluster<P>,
        (of, party): (Whom, u16),
        path: &str,
        kind: FactKind,
    ) -> Option<FactValue> {
        let party =
            if of == Whom::Clients { Address::Client(ClientId(party)) } else { Address::Node(NodeId(party)) };
        self.tables.read_field?(cluster, party, path, kind)
    }

    /// Whether a party passes a test.
    fn passes(&self, cluster: &Cluster<P>, at: usize, party: u16) -> bool {
        let Some((test, [own, other])) = self.condition.tests.get(at).zip(self.facts.get(at).copied()) else {
            return false;
        };
        if !self.condition.has_response_for(test, cluster.clients(), party) {
            return false;
        }
        // A program's fields have no declared kind, so the comparison decides it.
        let kind = if test.operator.orders() { FactKind::Number } else { FactKind::Text };
        let operand = match &test.value {
            Operand::Value(value) => Some(Cow::Borrowed(value)),
            Operand::Response => Some(Cow::Owned(FactValue::Number(1))),
            Operand::Node(who) => who.position(cluster).map(|node| Cow::Owned(FactValue::Node(NodeId(node)))),
            Operand::Fact { who, of, fact, field } => who
                .position(cluster)
                .and_then(|party| match field {
                    Some(path) => self.field(cluster, (*of, party), path, kind),
                    None => self.read(cluster, (*of, party), fact, other),
                })
                .map(Cow::Owned),
        };
        let kind = if test.operator == Operator::Has { FactKind::Names } else { kind };
        let value = match &test.field {
            Some(path) => self.field(cluster, (test.of, party), path, kind),
            None => self.read(cluster, (test.of, party), test.fact, own),
        };
        // A saved script may compare with the former text.
        let former = self.former_result(cluster, test, party).filter(|text| Some(text) == operand.as_deref());
        former
            .or(value)
            .zip(operand)
            .is_some_and(|(value, operand)| test.operator.holds_for(&value, &operand))
    }

    /// Looks at all parties.
    fn look_at_all(&mut self, cluster: &Cluster<P>) {
        for (at, test) in self.condition.tests.iter().enumerate() {
            let count = match test.of {
                Whom::Nodes => cluster.setup().nodes,
                Whom::Clients => cluster.setup().clients,
                Whom::Cluster => 1,
            };
            let passes = (0..count).map(|party| self.passes(cluster, at, party)).collect();
            if let Some(known) = self.passes.get_mut(at) {
                *known = passes;
            }
        }
    }

    /// Looks at those whom the last step may have changed.
    fn look_again(&mut self, cluster: &Cluster<P>) {
        let node = match self.touched {
            Touched::All => return self.look_at_all(cluster),
            Touched::Node(node) => Some(node),
            Touched::NoNode => None,
        };
        for (at, test) in self.condition.tests.iter().enumerate() {
            let (first, count) = match (test.of, node) {
                // What each node is compared with may have changed.
                (Whom::Nodes, _) if !matches!(test.value, Operand::Value(_)) => (0, cluster.setup().nodes),
                (Whom::Nodes, _) if self.in_cluster(test.fact).is_some() => (0, cluster.setup().nodes),
                (Whom::Nodes, Some(node)) => (node.0, 1),
                (Whom::Nodes, None) => (0, 0),
                (Whom::Clients, _) => (0, cluster.setup().clients),
                (Whom::Cluster, _) => (0, 1),
            };
            for party in first..first.saturating_add(count) {
                let passes = self.passes(cluster, at, party);
                if let Some(known) =
                    self.passes.get_mut(at).and_then(|known| known.get_mut(usize::from(party)))
                {
                    *known = passes;
                }
            }
        }
    }

    fn holds(&self, tree: &Tree, cluster: &Cluster<P>, is_at_rest: bool) -> bool {
        let figure = |operator: &Operator, is: u64, asked: &u64| operator.holds_for_order(is.cmp(asked));
        match tree {
            Tree::All(parts) => parts.iter().all(|part| self.holds(part, cluster, is_at_rest)),
            Tree::Any(parts) => parts.iter().any(|part| self.holds(part, cluster, is_at_rest)),
            Tree::Not(part) => !self.holds(part, cluster, is_at_rest),
            Tree::Parties { who, test } => {
                self.passes.get(*test).is_some_and(|passes| who.are_enough(passes, cluster))
            }
            Tree::Letter(at) => self.letters.get(*at).copied().unwrap_or_default(),
            Tree::Time(operator, us) => figure(operator, cluster.now_us().max(self.clock_us), us),
            Tree::Step(operator, step) => figure(operator, u64::from(cluster.steps()), step),
            Tree::Answers(operator, count) => {
                let answers = cluster.clients().iter().map(|client| client.answered());
                figure(operator, answers.fold(0, u64::saturating_add), count)
            }
            Tree::Violated => self.is_violated,
            Tree::AtRest => is_at_rest,
        }
    }
}

impl Who {
    /// The position of the one party that is meant, if there is one.
    fn position<P: Watched>(self, cluster: &Cluster<P>) -> Option<u16> {
        match self {
            Who::One(party) => Some(party),
            Who::LeaderOf(group) => cluster.leader_among(&|node| group.contains(node)).map(|node| node.0),
            Who::Leader => cluster.leader().map(|node| node.0),
            _ => None,
        }
    }

    /// Whether those who pass are those who are meant.
    fn are_enough<P: Watched>(self, passes: &[bool], cluster: &Cluster<P>) -> bool {
        let count = passes.iter().filter(|passes| **passes).count();
        match self {
            Who::One(_) | Who::Leader | Who::LeaderOf(_) | Who::Label(_) => {
                self.position(cluster).is_some_and(|party| passes.get(usize::from(party)) == Some(&true))
            }
            Who::Every => count == passes.len(),
            Who::Majority => count * 2 > passes.len(),
            Who::Count(operator, asked) => operator.holds_for_order(count.cmp(&usize::from(asked))),
        }
    }
}

impl Letter {
    /// Whether it comes or goes in this step.
    fn is_in<P: Watched>(&self, cluster: &Cluster<P>, step: &Step<'_, P>) -> bool {
        let Some(party) = step.party.and_then(Address::node) else { return false };
        let is = |asked: Option<Who>, node: NodeId| {
            asked.is_none_or(|asked| asked.position(cluster) == Some(node.0))
        };
        if self.is_delivered {
            let Happening::Input { kind: InputKind::Message(kind), input } = step.happening else {
                return false;
            };
            let comes_from = match input {
                Some(Input::Message { from, .. }) => is(self.from, *from),
                _ => self.from.is_none(),
            };
            return *kind == self.kind && is(self.to, party) && comes_from;
        }
        is(self.from, party)
            && step.effects.iter().any(|effect| match &effect.body {
                EffectBody::Send { to, message } => P::message_kind(message) == self.kind && is(self.to, *to),
                _ => false,
            })
    }
}

impl<P: Watched + Commands> Watcher<P> for Walk<'_, P> {
    fn wants_details(&self) -> bool {
        // Who has sent a message that arrives stands in the input alone.
        self.condition.letters.iter().any(|letter| letter.is_delivered && letter.from.is_some())
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.letters = self.condition.letters.iter().map(|letter| letter.is_in(cluster, step)).collect();
        self.is_violated |= step.violation.is_some();
        self.touched = match (step.happening, step.party) {
            (Happening::Input { .. } | Happening::Boot, Some(Address::Node(node))) => Touched::Node(node),
            (Happening::Ask { .. } | Happening::Answered { .. } | Happening::Ignored { .. }, _) => {
                Touched::NoNode
            }
            // An intervention can reach further than to the party that it names.
            _ => Touched::All,
        };
    }
}
