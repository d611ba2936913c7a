//! Parses the statements that inject a fault or change a setting.

use serde_json::Value;

use super::header::sentence;
use super::report::Parsed;
use super::statement::Parser;
use super::words::{Words, echo};
use crate::form_error::{FormCause, FormError};
use crate::json::{set, value_of};
use crate::naming::Site;
use crate::plan::{Action, Party, Statement, settings};
use crate::protocol::{NodeId, NodeSet};
use crate::sim::Address;
use crate::spelling::join_words;
use crate::word;

/// The parties that one action names, in order.
#[derive(Default)]
pub(super) struct NamedParties {
    count: usize,
    variables: Vec<(usize, Party)>,
}

impl NamedParties {
    /// The address to put into the action. That of the leader or a label is replaced when the plan runs.
    pub(super) fn add(&mut self, party: Party) -> Address {
        self.count += 1;
        match party {
            Party::Fixed(address) => address,
            Party::Leader | Party::LeaderOf(_) | Party::Label(_) => {
                self.variables.push((self.count - 1, party));
                Address::Node(NodeId(0))
            }
        }
    }

    pub(super) fn statement(self, action: Action) -> Statement {
        Statement::Act { action, variables: self.variables }
    }
}

impl<'t> Parser<'_, 't> {
    /// What follows the verb of a fault.
    pub(super) fn fault(&self, verb: &str, words: &mut Words<'t>) -> Parsed<Statement> {
        let is_all_disks = verb == "disk" && words.peek().eq_ignore_ascii_case("all");
        if let Some(action) = on_one_node(verb).filter(|_| !is_all_disks) {
            return self.node_fault(action, words);
        }
        if matches!(verb, "cut" | "mend" | "link") {
            return self.link_fault(verb, words);
        }
        let mut named = NamedParties::default();
        let action = self.required_part(verb, words, &mut named)?;
        let (action, fields) = optional_part(action, words)?;
        Ok(named.statement(action).only(&fields))
    }

    /// `all` or a list of nodes, and then the action's fields.
    fn node_fault(&self, action: Action, words: &mut Words<'t>) -> Parsed<Statement> {
        if words.takes("all") {
            let (action, fields) = optional_part(action, words)?;
            return Ok(Statement::OnAll(action).only(&fields));
        }
        let mut earlier = Vec::new();
        let mut last = self.target(words)?;
        while words.takes("and")
            || self.party(&mut { *words })?.is_some()
            || self.group(&mut { *words }).is_some()
            || self.site(&mut { *words }).is_some()
        {
            earlier.push(std::mem::replace(&mut last, self.target(words)?));
        }
        let (action, fields) = optional_part(action, words)?;
        let statement = |target| match target {
            Target::Node(node) => Statement::on(node, action.clone()).only(&fields),
            Target::Group(members) => Statement::OnGroup { members, action: action.clone() }.only(&fields),
        };
        self.leading.borrow_mut().extend(earlier.into_iter().map(statement));
        Ok(statement(last))
    }

    /// Two machines or groups, and then the link's fields. It stands for one action on each link between them.
    fn link_fault(&self, verb: &str, words: &mut Words<'t>) -> Parsed<Statement> {
        words.takes("from");
        let senders = self.required_parties(words)?;
        let is_one_way = verb != "mend" && words.takes("to");
        if !is_one_way && verb == "link" {
            return Err(words.expected("`to`"));
        }
        words.takes("and");
        let receivers = self.required_parties(words)?;
        let options = if verb == "link" { unless_off(words) } else { None };
        let (fields, is_one_pair) = (*words, senders.len() == 1 && receivers.len() == 1);
        let mut statements = Vec::new();
        for (from, to) in senders.iter().flat_map(|from| receivers.iter().map(move |to| (from, to))) {
            let mut named = NamedParties::default();
            let [from, to] = [*from, *to].map(|party| named.add(party));
            let action = match verb {
                _ if !is_one_pair && (from == to || from.node().or(to.node()).is_none()) => continue,
                "cut" => Action::Cut { from, to, both_ways: !is_one_way },
                "mend" => Action::Mend { from, to },
                _ => Action::Link { from, to, options },
            };
            *words = fields;
            let (action, changed) = optional_part(action, words)?;
            statements.push(named.statement(action).only(&changed));
        }
        let last = statements.pop().ok_or_else(|| fields.expected(word!(fields.lang, "a node", "节点")))?;
        self.leading.borrow_mut().extend(statements);
        Ok(last)
    }

    /// An action that is not on one node, with its parties, and defaults for everything else.
    fn required_part(&self, verb: &str, words: &mut Words<'t>, named: &mut NamedParties) -> Parsed<Action> {
        Ok(match verb {
            "heal" => Action::Heal,
            "partition" => {
                let (mut groups, mut group) = (Vec::new(), Vec::new());
                // A group can be empty, as in a scenario file.
                while groups.is_empty() && group.is_empty() || !words.rest.is_empty() {
                    match words.takes("|") {
                        true => groups.push(std::mem::take(&mut group)),
                        false => {
                            let is_separator = ["from", "vs", "against"].contains(&words.peek());
                            let separator = is_separator.then(|| words.expected("`|`"));
                            let target = self.target(words).map_err(|error| separator.unwrap_or(error))?;
                            group
                                .extend(target.nodes().into_iter().filter_map(|node| named.add(node).node()));
                        }
                    }
                }
                groups.push(group);
                Action::Partition { groups }
            }
            "network" => Action::Network { options: Default::default() },
            "workload" => Action::Workload { workload: unless_off(words) },
            "chaos" => Action::Chaos { chaos: unless_off(words) },
            "disk" if words.takes("all") => Action::Disk { node: None, options: Default::default() },
            _ => return Err(words.expected(word!(words.lang, "a statement", "语句"))),
        })
    }

    pub(super) fn node(&self, words: &mut Words<'t>) -> Parsed<Party> {
        let start = *words;
        let node = self.party(words)?.filter(|party| !matches!(party, Party::Fixed(Address::Client(_))));
        node.ok_or_else(|| self.no_party(start, word!(start.lang, "a node", "节点")))
    }

    /// A group, a replica group, `NODE` or `NODE as LABEL`.
    fn target(&self, words: &mut Words<'t>) -> Parsed<Target> {
        if let Some(members) = self.site(words).map(Site::nodes).or_else(|| self.group(words)) {
            return Ok(Target::Group(members));
        }
        let node = self.node(words)?;
        if words.takes("as") {
            let statement = self.remember(node, words)?;
            self.leading.borrow_mut().push(statement);
        }
        Ok(Target::Node(node))
    }
}

fn unless_off<T: Default>(words: &mut Words<'_>) -> Option<T> {
    (!words.takes("off")).then(T::default)
}

enum Target {
    Node(Party),
    Group(NodeSet),
}

impl Target {
    fn nodes(self) -> Vec<Party> {
        match self {
            Target::Node(node) => vec![node],
            Target::Group(members) => members.iter().map(|node| Party::Fixed(Address::Node(node))).collect(),
        }
    }
}

/// The action of a verb that takes one node, with defaults for its node and its fields.
fn on_one_node(verb: &str) -> Option<Action> {
    let node = NodeId(0);
    Some(match verb {
        "crash" => Action::Crash { node, unsynced: Default::default(), unsent: 0 },
        "restart" => Action::Restart { node },
        "pause" => Action::Pause { node },
        "resume" => Action::Resume { node },
        "wipe" => Action::LoseDisk { node },
        "corrupt" => Action::CorruptTail { node },
        "clock" => Action::Clock { node, skew_us: 0, drift_ppm: 0 },
        "disk" => Action::Disk { node: Some(node), options: Default::default() },
        _ => return None,
    })
}

/// The action with the fields that follow, if it takes any, and the names of the settings among them. Each field is
/// checked as it is set, so that an error has its column.
fn optional_part(mut action: Action, words: &mut Words<'_>) -> Parsed<(Action, Vec<String>)> {
    let settings = settings::path_of(&action);
    let mut fields = Vec::new();
    let Some(holder) = settings.or(matches!(action, Action::Crash { .. }).then_some("crash")) else {
        return Ok((action, fields));
    };
    while !words.rest.is_empty() {
        let at = *words;
        if !words.rest.contains('=') {
            words.end()?;
        }
        let (name, given) = words.field()?;
        if name.contains('.') {
            return Err(at.expected(word!(at.lang, "a name", "名称")));
        }
        let path = format!("{holder}.{name}");
        let changed = |value: Value| {
            let mut fields = value_of(&action);
            set(&mut fields, &path, value);
            serde_json::from_value(fields)
                .map_err(|error| FormError::new(echo(name), FormCause::Data(error.to_string())))
        };
        let changed = given.as_given(&path, &[]).and_then(changed);
        action = changed.map_err(|error| at.invalid(sentence(at, &error.text(at.lang))))?;
        let field = join_words(name, '_');
        if settings.is_some() && !fields.contains(&field) {
            fields.push(field);
        }
    }
    Ok((action, fields))
}
