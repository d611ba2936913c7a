//! How an author's own system is laid out, and what they call its messages and commands.

use serde::{Deserialize, Serialize};

use crate::lang::Language;
use crate::names::Names;
use crate::protocol::NodeSet;
use crate::sim::Address;
use crate::spelling::same_name;

/// What a script's `group`, `rtt` and `word` lines say.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Deployment {
    pub sites: Vec<Site>,
    pub round_trips: Vec<RoundTrip>,
    /// Each kind of message with its label.
    pub messages: Vec<(String, String)>,
    pub commands: Vec<CommandWords>,
    pub nouns: Vec<OwnNoun>,
    pub labels: Vec<LabelWords>,
}

/// Words in the picture's labels, with their replacement.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LabelWords {
    pub line: u32,
    pub ours: String,
    pub theirs: String,
}

/// A noun of a protocol's story that an author can replace, such as `bank`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Noun {
    /// How a script refers to it.
    pub singular: &'static str,
    pub plural: &'static str,
    pub chinese: &'static str,
}

/// The author's replacement for a [`Noun`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct OwnNoun {
    /// [`Noun::singular`].
    pub replaces: String,
    pub singular: String,
    pub plural: String,
}

impl Noun {
    pub fn one(&self, names: &dyn Names) -> String {
        self.text(names, self.singular, |own| &own.singular)
    }

    pub fn many(&self, names: &dyn Names) -> String {
        self.text(names, self.plural, |own| &own.plural)
    }

    /// The singular with `a` or `an`, which Chinese does not have.
    pub fn any(&self, names: &dyn Names) -> String {
        let noun = self.one(names);
        match names.lang().language {
            Language::En if noun.starts_with(['a', 'e', 'i', 'o', 'A', 'E', 'I', 'O']) => {
                format!("an {noun}")
            }
            Language::En => format!("a {noun}"),
            Language::Zh => noun,
        }
    }

    /// Chinese text has the noun between Han characters, from which a Latin word needs spaces.
    fn text(&self, names: &dyn Names, english: &str, form: fn(&OwnNoun) -> &String) -> String {
        let own = names.of_run().and_then(|run| run.naming().deployment().noun(self.singular));
        match (own, names.lang().language) {
            (None, Language::En) => english.to_owned(),
            (None, Language::Zh) => self.chinese.to_owned(),
            (Some(own), Language::En) => form(own).clone(),
            (Some(own), Language::Zh) if own.singular.is_ascii() => format!(" {} ", own.singular),
            (Some(own), Language::Zh) => own.singular.clone(),
        }
    }
}

/// A region, zone or rack.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Site {
    pub name: String,
    /// Including those of its inner groups.
    pub members: Vec<Address>,
    /// The index of the group that contains this one. That comes later in [`Deployment::sites`].
    pub outer: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RoundTrip {
    /// Indexes of [`Deployment::sites`], the lower one first.
    pub between: [usize; 2],
    pub us: u64,
}

/// Templates for the commands that start with one verb. `{1}` stands for the first word after it, and so on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct CommandWords {
    pub verb: String,
    pub command: String,
    /// Here, `{}` stands for the protocol's own response.
    pub response: Option<String>,
    /// What a log's cell says.
    pub entry: Option<String>,
}

impl Site {
    pub fn nodes(&self) -> NodeSet {
        self.members.iter().filter_map(|member| member.node()).collect()
    }
}

impl Deployment {
    /// The same for a cluster that may have become smaller.
    pub fn within(&self, nodes: u16, clients: u16) -> Deployment {
        let exists = |member: &Address| match member {
            Address::Node(node) => node.0 < nodes,
            Address::Client(client) => client.0 < clients,
        };
        let mut deployment = self.clone();
        deployment.sites.iter_mut().for_each(|site| site.members.retain(exists));
        deployment
    }

    pub(crate) fn noun(&self, replaced: &str) -> Option<&OwnNoun> {
        self.nouns.iter().find(|own| own.replaces == replaced)
    }

    pub(crate) fn position(&self, name: &str) -> Option<usize> {
        self.sites.iter().position(|site| same_name(&site.name, name))
    }

    pub(crate) fn named(&self, name: &str) -> Option<&Site> {
        self.sites.get(self.position(name)?)
    }

    /// The innermost group of a machine.
    pub fn site_of(&self, machine: Address) -> Option<&Site> {
        self.sites.iter().find(|site| site.members.contains(&machine))
    }

    /// Whether the group at this index contains other groups.
    pub fn has_inner(&self, site: usize) -> bool {
        self.sites.iter().any(|inner| inner.outer == Some(site))
    }

    /// Whether the script has a `word` line.
    pub fn has_words(&self) -> bool {
        !(self.messages.is_empty()
            && self.commands.is_empty()
            && self.nouns.is_empty()
            && self.labels.is_empty())
    }

    pub fn message_label(&self, kind: &str) -> Option<&str> {
        self.messages.iter().find(|(known, _)| known == kind).map(|(_, label)| label.as_str())
    }

    /// A command, given as it is typed, in the author's words.
    pub fn command(&self, typed: &str) -> Option<String> {
        Some(filled(&self.words_for(typed)?.command, typed, ""))
    }

    /// The same for the response to it.
    pub fn response(&self, typed: &str, response: &str) -> Option<String> {
        Some(filled(self.words_for(typed)?.response.as_ref()?, typed, response))
    }

    /// The same for its entry in a log.
    pub fn entry(&self, typed: &str) -> Option<String> {
        Some(filled(self.words_for(typed)?.entry.as_ref()?, typed, ""))
    }

    fn words_for(&self, typed: &str) -> Option<&CommandWords> {
        let verb = typed.split_whitespace().next()?;
        self.commands.iter().find(|words| words.verb == verb)
    }
}

/// Fills a template in one pass, so that braces in a user's value stay text.
fn filled(template: &str, command: &str, response: &str) -> String {
    let mut pieces = template.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let value = piece.split_once('}').and_then(|(place, rest)| match place {
            "" => Some((response, rest)),
            number => Some((command.split_whitespace().nth(number.parse().ok()?).unwrap_or_default(), rest)),
        });
        let (value, rest) = value.unwrap_or(("{", piece));
        text.extend([value, rest]);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::filled;

    #[test]
    fn a_template_keeps_other_braces_and_a_users_text() {
        assert_eq!(filled("{\"{1}\": {2}} {3}{} {x}", "put {2} 7", "ok"), "{\"{2}\": 7} ok {x}");
    }
}
