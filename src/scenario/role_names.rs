//! The role names of one cluster, as data: to show them without the protocol, and to read them where people type a node.

use serde::{Deserialize, Serialize};

use crate::lang::{Lang, Language};
use crate::names::{Form, Names};
use crate::protocol::{ClientId, NodeId, NodeSet};
use crate::sim::Address;
use crate::spelling::same_name;
use crate::{say, word};

/// The most words of a role name.
const WORDS_MAX: usize = 4;
/// How far a role name is looked for in a text, in bytes.
const NAME_BYTES_MAX: usize = 64;
/// Chinese names of earlier releases, each with its replacement. Saved scripts can still have them.
const RENAMED: [(&str, &str); 1] = [("寻呼器", "通知器")];

/// The role names of a cluster, in both languages. A cluster of equal peers has none.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct RoleNames {
    nodes: Vec<Role>,
    /// The name of each node's replica group, such as `shard 1`, if it has one.
    groups: Vec<Role>,
    /// The nodes whose names have these [forms](Form).
    definite: Vec<NodeId>,
    plural: Vec<NodeId>,
    /// The names that a script gives to clients.
    #[serde(skip)]
    clients: Vec<(ClientId, String)>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct Role {
    node: NodeId,
    english: String,
    chinese: String,
}

struct InLanguage<'a> {
    roles: &'a RoleNames,
    lang: Lang,
}

impl Names for InLanguage<'_> {
    fn lang(&self) -> Lang {
        self.lang
    }

    fn role(&self, node: NodeId) -> Option<String> {
        self.roles.get(node, self.lang).map(str::to_owned)
    }

    fn form(&self, node: NodeId) -> Form {
        if self.roles.definite.contains(&node) {
            Form::Definite
        } else if self.roles.plural.contains(&node) {
            Form::Plural
        } else {
            Form::Proper
        }
    }
}

impl RoleNames {
    /// Asks for the name of each of `nodes` nodes.
    pub fn new(nodes: u16, name: &dyn Fn(NodeId, Lang) -> Option<String>) -> RoleNames {
        let role = |node| Some(Role { node, english: name(node, Lang::En)?, chinese: name(node, Lang::Zh)? });
        RoleNames { nodes: (0..nodes).map(NodeId).filter_map(role).collect(), ..RoleNames::default() }
    }

    /// Adds replica groups. `groups` gives each member its group's name.
    pub fn with_groups(self, groups: RoleNames) -> RoleNames {
        RoleNames { groups: groups.nodes, ..self }
    }

    /// Records which names take an article, and which are plural.
    #[doc(hidden)]
    pub fn with_forms(self, form: &dyn Fn(NodeId) -> Form) -> RoleNames {
        let having =
            |wanted| self.nodes.iter().map(|role| role.node).filter(|node| form(*node) == wanted).collect();
        RoleNames { definite: having(Form::Definite), plural: having(Form::Plural), ..self }
    }

    /// Lets a node or a client be found by one more name.
    pub(crate) fn add(&mut self, address: Address, name: String) {
        match address {
            Address::Node(node) => self.nodes.push(Role { node, english: name.clone(), chinese: name }),
            Address::Client(client) => self.clients.push((client, name)),
        }
    }

    pub(crate) fn client(&self, name: &str) -> Option<ClientId> {
        self.clients.iter().find(|(_, known)| same_name(known, name)).map(|(client, _)| *client)
    }

    /// The members of this node's replica group.
    pub(crate) fn group_of(&self, node: NodeId) -> Option<NodeSet> {
        let own = self.groups.iter().find(|role| role.node == node)?;
        Some(self.groups.iter().filter(|role| role.english == own.english).map(|role| role.node).collect())
    }

    /// The groups' names, each of which stands for its first member.
    pub(crate) fn groups(&self) -> RoleNames {
        RoleNames { nodes: self.groups.clone(), ..RoleNames::default() }
    }

    /// Whether no node has a role name.
    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// The role name of a node.
    pub fn get(&self, node: NodeId, lang: Lang) -> Option<&str> {
        let role = self.nodes.iter().find(|role| role.node == node)?;
        Some(match lang.language {
            Language::En => &role.english,
            Language::Zh => &role.chinese,
        })
    }

    /// The names for text in one language.
    pub fn names(&self, lang: Lang) -> impl Names + '_ {
        InLanguage { roles: self, lang }
    }

    /// The node with this name in either language, ignoring case and word separators: `broker 2`, `Broker2`, `broker-2`.
    pub fn find(&self, name: &str) -> Option<NodeId> {
        let named = |name| {
            self.nodes.iter().find(|role| same_name(&role.english, name) || same_name(&role.chinese, name))
        };
        let renamed = || named(RENAMED.iter().find(|(old, _)| same_name(old, name))?.1);
        named(name).or_else(renamed).map(|role| role.node)
    }

    /// The longest name that these words start with: its node, and how many words it has.
    pub fn longest(&self, words: &mut dyn Iterator<Item = &str>) -> Option<(NodeId, usize)> {
        let words = words.take(WORDS_MAX).take_while(|word| word.contains(char::is_alphanumeric));
        let (mut name, mut found) = (String::new(), None);
        for (count, word) in (1..).zip(words) {
            name.push_str(word);
            found = self.find(&name).map(|node| (node, count)).or(found);
        }
        found
    }

    /// The text with an address for each name that follows one of these characters. `None` if it has no such name.
    pub(crate) fn addressed(&self, text: &str, before_name: &[char]) -> Option<String> {
        if self.is_empty() {
            return None;
        }
        let (mut addressed, mut rest) = (String::new(), text);
        while let Some((head, tail)) = rest.find(before_name).and_then(|at| rest.split_at_checked(at + 1)) {
            addressed.push_str(head);
            rest = tail;
            if let Some((node, after)) = self.at_start(tail) {
                addressed.push_str(&node.to_string());
                rest = after;
            }
        }
        Some(addressed + rest).filter(|addressed| addressed != text)
    }

    /// The longest name that a text starts with: its node, and the text after it.
    fn at_start<'t>(&self, text: &'t str) -> Option<(NodeId, &'t str)> {
        let is_end = |at: &usize| matches!(text.as_bytes().get(*at), None | Some(b' ' | b',' | b';'));
        let ends = (0..=text.len().min(NAME_BYTES_MAX)).filter(is_end);
        let splits = ends.take(WORDS_MAX).filter_map(|end| text.split_at_checked(end));
        let names = splits.filter(|(name, _)| name.trim() == *name);
        names.filter_map(|(name, after)| Some((self.find(name)?, after))).last()
    }

    /// A sentence that lists the names, for an error about an unknown node.
    pub fn hint(&self, lang: Lang) -> Option<String> {
        let stem = |role: &Role| role.english.rsplit_once(' ').map(|(stem, _)| stem.to_owned());
        let series = self.nodes.chunk_by(|one, next| stem(one).is_some() && stem(one) == stem(next));
        let mut parts = Vec::new();
        for roles in series {
            match roles {
                [first, _, .., last] => {
                    parts.push(say!(lang, "`{}` to `{}`", "`{}` 到 `{}`", first.english, last.english));
                }
                few => parts.extend(few.iter().map(|role| format!("`{}`", role.english))),
            }
        }
        let list = parts.join(word!(lang, ", ", "、"));
        (!self.is_empty()).then(|| say!(lang, "Role names: {list}.", "角色名：{list}。"))
    }
}

/// The leader of a replica group, as generated scripts and conditions write it.
pub(crate) fn leader_name(group: NodeSet) -> String {
    format!("leader of {}", group.first().unwrap_or(NodeId(0)))
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// `broker 1` to `broker 3`, `database`, `controller` and `controller 2`.
    pub(crate) fn example() -> RoleNames {
        RoleNames::new(6, &|NodeId(index), lang| {
            Some(match index {
                0..3 => format!("broker {}", index + 1),
                3 => say!(lang, "database", "数据库"),
                4 => say!(lang, "controller", "控制器"),
                _ => say!(lang, "controller 2", "控制器 2"),
            })
        })
    }

    #[test]
    fn the_longest_name_of_whole_words_is_taken() {
        let longest = |text: &str| example().longest(&mut text.split(' '));
        assert_eq!(longest("controller 2 leads"), Some((NodeId(5), 2)));
        assert_eq!(longest("Controller 22"), Some((NodeId(4), 1)));
        assert_eq!(longest("BROKER-2 -"), Some((NodeId(1), 1)));
        assert_eq!(longest("数据库"), Some((NodeId(3), 1)));
        assert_eq!(longest("broker 12"), None);
    }

    #[test]
    fn the_hint_abbreviates_a_series() {
        let listed = "Role names: `broker 1` to `broker 3`, `database`, `controller`, `controller 2`.";
        assert_eq!(example().hint(Lang::En).as_deref(), Some(listed));
        assert_eq!(RoleNames::default().hint(Lang::En), None);
    }
}
