//! Conditions over a run: when something is so for the first time.
//!
//! A condition is a text such as `n3 leads and not violated`. It is read with bounds into a tree, for
//! the protocol and the cluster that it is about, so that a name that does not exist is refused with those that do.
//! Whether it holds is asked of a moment: the cluster at a cursor position, and the step that led there.
//!
//! ```text
//! condition = both { "or" both }
//! both      = single { "and" single }
//! single    = "not" single | "(" condition ")" | claim
//! claim     = parties "." FACT [ compare operand ]    only a fact that is yes or no stands alone
//!           | parties VERB [ operand ]                leads, is down, is in doubt, accepted tea
//!           | parties "is" [ "a" | "an" | "the" ] WORD     a word of a fact: n2 is candidate
//!           | parties ( "shows" | "got" ) FIELD compare ( VALUE | party ( "shows" | "got" ) FIELD )     only in labs
//!           | "time" compare TIME | "step" compare NUMBER | "answers" compare NUMBER
//!           | "violated" | "at rest"
//!           | ( "delivers" | "sends" ) KIND { "to" NODE | "from" NODE }
//! operand   = VALUE | ( NODE | CLIENT | "cluster" ) "." FACT
//! parties   = NODE | CLIENT | "cluster" | "any" noun | "every" noun | "no" noun | "a majority"
//!           | [ "at least" | "at most" | "exactly" ] NUMBER noun
//! noun      = "node" | "nodes" | "client" | "clients"
//! compare   = "=" | "!=" | "<" | "<=" | ">" | ">=" | "has"
//! ```
//!
//! A NODE can also be `leader`, or a label that a script has given to a node. A number without more is exactly so many:
//! `2 nodes lead`. Nothing is true of a node that is down, but that it is down.
//! `docs/reference/CONDITIONS.md` is the same for readers, with the facts and verbs of each protocol.

mod claims;
mod evaluate;
mod latest;
mod parse;
mod plan;
mod problem;
mod requests;
mod tokens;
mod values;

use std::fmt;

use super::facts::{FactName, FactValue, Verb};
use crate::naming::{Naming, leader_name};
use crate::protocol::{ClientId, NodeId, NodeSet};

pub use claims::Claim;
pub use evaluate::{FactTables, Walk, cluster_facts, holds_at_head, of_every_node, until};
pub use latest::ClientProgress;
pub use parse::parse;
pub(crate) use parse::parse_with_labels;
pub(crate) use plan::label_name;
pub use problem::{ConditionError, ConditionProblem, Wanted};

/// The longest condition, in bytes.
pub const BYTES_MAX: usize = 2_000;
/// How deep parentheses and negations can be nested.
pub const DEPTH_MAX: u32 = 32;
/// The most claims of a condition.
pub const CLAIMS_MAX: usize = 64;

/// The names that a condition can use: those of a protocol, in a cluster of this size.
#[derive(Clone, Copy, Debug)]
pub struct Names<'a> {
    /// The facts of its nodes, without those that every node has.
    pub facts: &'a [FactName],
    /// The facts of the whole cluster, without those that every cluster has.
    pub cluster: &'a [FactName],
    /// Its verbs, without those that every node has.
    pub verbs: &'static [Verb],
    /// The kinds of its messages.
    pub kinds: &'static [&'static str],
    /// Other names of nodes.
    pub named: &'static [(&'static str, NodeId)],
    /// The role names of its nodes. Every other name takes precedence.
    pub roles: &'a Naming,
    /// The number of nodes.
    pub nodes: u16,
    /// The number of clients.
    pub clients: u16,
}

/// A condition that was read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Condition {
    tree: Tree,
    /// What is asked of parties; the tree holds positions in it.
    tests: Vec<Test>,
    /// What is asked of messages; the tree holds positions in it.
    letters: Vec<Letter>,
    /// How far the clients were when a script claimed it. Empty in any other condition.
    clients: Vec<ClientProgress>,
}

impl Condition {
    /// Whether what happens in a step is asked for, and not only how things stand after it.
    pub fn asks_for_steps(&self) -> bool {
        !self.letters.is_empty()
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Tree {
    All(Vec<Tree>),
    Any(Vec<Tree>),
    Not(Box<Tree>),
    Parties { who: Who, test: usize },
    Letter(usize),
    Time(Operator, u64),
    Step(Operator, u64),
    Answers(Operator, u64),
    Violated,
    AtRest,
}

/// What is asked of each of some parties.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Test {
    of: Whom,
    fact: &'static str,
    /// The path of a program's field, which is read instead of the fact.
    field: Option<String>,
    operator: Operator,
    value: Operand,
}

/// What a fact is compared with.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Operand {
    Value(FactValue),
    /// That of the verb `was answered`: 1, unless the condition is about the latest commands.
    Response,
    /// The leader, or a node with a label.
    Node(Who),
    /// A fact of one party.
    Fact {
        who: Who,
        of: Whom,
        fact: &'static str,
        field: Option<String>,
    },
}

/// A message that comes or goes in the step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Letter {
    is_delivered: bool,
    kind: u8,
    /// Its name, to be written again.
    name: &'static str,
    from: Option<Who>,
    to: Option<Who>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Whom {
    Nodes,
    Clients,
    /// All of it; there is one.
    Cluster,
}

/// Which parties, and how many of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Who {
    /// This one, by its position.
    One(u16),
    /// The node that leads at the moment, if there is one.
    Leader,
    /// The same within this replica group.
    LeaderOf(NodeSet),
    /// The node that a script gave this label. A plan replaces it before the condition is evaluated.
    Label(u8),
    Every,
    Majority,
    /// So many, compared in this way.
    Count(Operator, u16),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Operator {
    Is,
    IsNot,
    Less,
    AtMost,
    More,
    AtLeast,
    Has,
}

impl Operator {
    const fn text(self) -> &'static str {
        match self {
            Operator::Is => "=",
            Operator::IsNot => "!=",
            Operator::Less => "<",
            Operator::AtMost => "<=",
            Operator::More => ">",
            Operator::AtLeast => ">=",
            Operator::Has => "has",
        }
    }

    /// Whether it asks which of two is larger.
    fn orders(self) -> bool {
        matches!(self, Operator::Less | Operator::AtMost | Operator::More | Operator::AtLeast)
    }

    fn holds_for_order(self, order: std::cmp::Ordering) -> bool {
        match self {
            Operator::Is => order.is_eq(),
            Operator::IsNot => order.is_ne(),
            Operator::Less => order.is_lt(),
            Operator::AtMost => order.is_le(),
            Operator::More => order.is_gt(),
            Operator::AtLeast => order.is_ge(),
            Operator::Has => false,
        }
    }

    fn holds_for(self, value: &FactValue, other: &FactValue) -> bool {
        match self {
            Operator::Is => value.is(other),
            Operator::IsNot => !value.is(other),
            Operator::Has => value.has(other),
            _ => value.order(other).is_some_and(|order| self.holds_for_order(order)),
        }
    }
}

impl fmt::Display for Condition {
    /// The condition in its plainest form, without the verbs that only abbreviate a comparison. It reads as the same condition again.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(&self.tree, f)
    }
}

impl Condition {
    fn write(&self, tree: &Tree, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match tree {
            Tree::All(parts) => {
                self.write_list(parts, " and ", |part| matches!(part, Tree::All(_) | Tree::Any(_)), f)
            }
            Tree::Any(parts) => self.write_list(parts, " or ", |part| matches!(part, Tree::Any(_)), f),
            Tree::Not(part) => {
                f.write_str("not ")?;
                self.write_part(part, matches!(**part, Tree::All(_) | Tree::Any(_)), f)
            }
            Tree::Parties { who, test } => match self.tests.get(*test) {
                Some(test) => write_claim(*who, test, f),
                None => Ok(()),
            },
            Tree::Letter(at) => self.letters.get(*at).map_or(Ok(()), |letter| write!(f, "{letter}")),
            Tree::Time(operator, us) => write!(f, "time {} {us}us", operator.text()),
            Tree::Step(operator, step) => write!(f, "step {} {step}", operator.text()),
            Tree::Answers(operator, count) => write!(f, "answers {} {count}", operator.text()),
            Tree::Violated => f.write_str("violated"),
            Tree::AtRest => f.write_str("at rest"),
        }
    }

    fn write_list(
        &self,
        parts: &[Tree],
        between: &str,
        is_wrapped: fn(&Tree) -> bool,
        f: &mut fmt::Formatter<'_>,
    ) -> fmt::Result {
        for (at, part) in parts.iter().enumerate() {
            if at > 0 {
                f.write_str(between)?;
            }
            self.write_part(part, is_wrapped(part), f)?;
        }
        Ok(())
    }

    fn write_part(&self, part: &Tree, is_wrapped: bool, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !is_wrapped {
            return self.write(part, f);
        }
        f.write_str("(")?;
        self.write(part, f)?;
        f.write_str(")")
    }
}

fn write_claim(who: Who, test: &Test, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    write_parties(who, test.of, f)?;
    if test.value != Operand::Response {
        write_fact(test.of, test.fact, test.field.as_deref(), f)?;
        write!(f, " {} ", test.operator.text())?;
    }
    let is_plural = matches!(who, Who::Count(_, 2..));
    match &test.value {
        Operand::Response if is_plural => f.write_str(" were answered"),
        Operand::Response => f.write_str(" was answered"),
        Operand::Value(value) => write!(f, "{value}"),
        Operand::Node(who) => write_parties(*who, Whom::Nodes, f),
        Operand::Fact { who, of, fact, field } => {
            write_parties(*who, *of, f)?;
            write_fact(*of, fact, field.as_deref(), f)
        }
    }
}

fn write_fact(of: Whom, fact: &str, field: Option<&str>, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let Some(path) = field else { return write!(f, ".{fact}") };
    let verb = if of == Whom::Clients { "got" } else { "shows" };
    write!(f, " {verb} {}", FactValue::Text(path.to_owned()))
}

fn write_parties(who: Who, of: Whom, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let (one, many) = match of {
        Whom::Nodes => ("node", "nodes"),
        Whom::Clients => ("client", "clients"),
        Whom::Cluster => ("cluster", "clusters"),
    };
    match (who, of) {
        (Who::One(at), Whom::Nodes) => write!(f, "{}", NodeId(at)),
        (Who::One(at), Whom::Clients) => write!(f, "{}", ClientId(at)),
        (Who::One(_), Whom::Cluster) => f.write_str("cluster"),
        (Who::Leader, _) => f.write_str("leader"),
        (Who::LeaderOf(group), _) => f.write_str(&leader_name(group)),
        (Who::Label(label), _) => f.write_str(&label_name(label)),
        (Who::Every, _) => write!(f, "every {one}"),
        (Who::Majority, _) => write!(f, "a majority"),
        (Who::Count(Operator::AtLeast, 1), _) => write!(f, "any {one}"),
        (Who::Count(Operator::Is, 0), _) => write!(f, "no {one}"),
        (Who::Count(Operator::AtLeast, count), _) => write!(f, "at least {count} {many}"),
        (Who::Count(Operator::AtMost, count), _) => write!(f, "at most {count} {many}"),
        (Who::Count(_, count), _) => write!(f, "{count} {many}"),
    }
}

impl fmt::Display for Letter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", if self.is_delivered { "delivers" } else { "sends" }, self.name)?;
        if let Some(to) = self.to {
            f.write_str(" to ")?;
            write_parties(to, Whom::Nodes, f)?;
        }
        if let Some(from) = self.from {
            f.write_str(" from ")?;
            write_parties(from, Whom::Nodes, f)?;
        }
        Ok(())
    }
}
