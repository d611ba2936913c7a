//! How an author's own system is laid out, and what they call its messages and commands.

use serde::{Deserialize, Serialize};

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
}

/// A region, zone or rack.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Site {
    pub name: String,
    pub members: Vec<Address>,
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
    pub(crate) fn position(&self, name: &str) -> Option<usize> {
        self.sites.iter().position(|site| same_name(&site.name, name))
    }

    pub(crate) fn named(&self, name: &str) -> Option<&Site> {
        self.sites.get(self.position(name)?)
    }

    pub fn site_of(&self, machine: Address) -> Option<&Site> {
        self.sites.iter().find(|site| site.members.contains(&machine))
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
