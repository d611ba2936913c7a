//! What machines are called in text: by a script's name, by role (`broker 2`), or else by address (`n2`).
//!
//! Text is written as if every name were an address. [`sentence`] and [`phrase`] then fit the role names into it.

use serde::{Deserialize, Serialize};

use crate::lang::{Lang, Language};
use crate::naming::RunNames;
use crate::protocol::{NodeId, RuleSet};
use crate::sim::Address;

/// The grammar of a role name.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Form {
    /// It has no article: `Prometheus`.
    #[default]
    Proper,
    /// It is the only one of its kind: `the coordinator`.
    Definite,
    /// One node stands for many: `clients`.
    Plural,
    /// It is one of a series, as `bank A` is.
    Member {
        /// What follows a count of them: `banks`, or `家银行` with its classifier.
        many: String,
    },
    /// It may be a host name, so it is never capitalized: `etcd-0`.
    Verbatim,
}

/// A node's name by role, in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Role {
    /// As it reads inside a sentence, without an article.
    pub name: String,
    pub form: Form,
    /// The name of its replica group, by which scripts and conditions refer to that: `shard 1`.
    pub group: Option<String>,
}

impl Role {
    pub fn new(name: impl Into<String>, form: Form) -> Role {
        Role { name: name.into(), form, group: None }
    }

    pub fn proper(name: impl Into<String>) -> Role {
        Role::new(name, Form::Proper)
    }

    pub fn definite(name: impl Into<String>) -> Role {
        Role::new(name, Form::Definite)
    }

    /// One of a series, of which several are called `many`.
    pub fn member(name: impl Into<String>, many: &str) -> Role {
        Role::new(name, Form::Member { many: many.to_owned() })
    }
}

/// The reader's language and the names of the nodes. A [`Lang`] by itself names every node by its address.
pub trait Names {
    /// The reader's language.
    fn lang(&self) -> Lang;

    /// The name of a node, only to be written into text: it may carry invisible delimiters. Compare [`Names::role`] instead.
    fn of(&self, node: NodeId) -> String {
        self.role(node).unwrap_or_else(|| node.to_string())
    }

    /// The name of a node, unless that is its address.
    fn role(&self, _node: NodeId) -> Option<String> {
        None
    }

    /// The name of a node or a client.
    fn party(&self, address: Address) -> String {
        match address {
            Address::Node(node) => self.of(node),
            Address::Client(_) => {
                given(address, self.of_run()).map_or_else(|| address.to_string(), str::to_owned)
            }
        }
    }

    /// The grammar of a node's role name.
    fn form(&self, _node: NodeId) -> Form {
        Form::Proper
    }

    /// The rules that the run breaks. A sentence must not claim what only those rules would guarantee.
    fn broken_rules(&self) -> RuleSet {
        RuleSet::default()
    }

    /// The names of the open run that these are, or wrap.
    fn of_run(&self) -> Option<&RunNames> {
        None
    }
}

/// Whether the text stands beside a picture, whose reader must see no generated ID.
pub fn is_for_picture(names: &dyn Names) -> bool {
    names.of_run().is_some_and(RunNames::is_for_picture)
}

fn given(address: Address, names: Option<&RunNames>) -> Option<&str> {
    names?.given(address)
}

impl Names for Lang {
    fn lang(&self) -> Lang {
        *self
    }
}

/// Unicode noncharacters, which are reserved for internal use. They tell a role name from a key or a value that spells one.
const START: char = '\u{fdd0}';
const END: char = '\u{fdd1}';
/// Takes the place of [`START`] before a name that keeps its case.
const VERBATIM: char = '\u{fdd2}';
const DELIMITERS: [char; 3] = [START, END, VERBATIM];

/// Puts each role name between [`START`] and [`END`].
struct Delimited<'a>(&'a dyn Names);

impl Names for Delimited<'_> {
    fn lang(&self) -> Lang {
        self.0.lang()
    }

    fn of(&self, node: NodeId) -> String {
        let start = if self.0.form(node) == Form::Verbatim { VERBATIM } else { START };
        self.0.role(node).map_or_else(|| self.0.of(node), |role| format!("{start}{role}{END}"))
    }

    fn party(&self, address: Address) -> String {
        match (address, given(address, self.of_run())) {
            (Address::Node(node), _) => self.of(node),
            (Address::Client(_), Some(name)) => format!("{VERBATIM}{name}{END}"),
            (Address::Client(_), None) => address.to_string(),
        }
    }

    fn role(&self, node: NodeId) -> Option<String> {
        self.0.role(node)
    }

    fn form(&self, node: NodeId) -> Form {
        self.0.form(node)
    }

    fn broken_rules(&self) -> RuleSet {
        self.0.broken_rules()
    }

    fn of_run(&self) -> Option<&RunNames> {
        self.0.of_run()
    }
}

/// [`with_article`], for text that [`sentence`] or [`phrase`] is writing with other names.
pub fn delimited(party: Address, names: &RunNames) -> String {
    with_article(party, &Delimited(names))
}

/// A party's name with the article that it needs in a sentence.
pub fn with_article(party: Address, names: &dyn Names) -> String {
    let is_definite = party.node().is_some_and(|node| names.form(node) == Form::Definite);
    let article = if is_definite && names.lang().language == Language::En { "the " } else { "" };
    article.to_owned() + &names.party(party)
}

/// Makes the article part of each role name, for text that is written without articles.
pub struct WithArticles<'a>(pub &'a dyn Names);

impl Names for WithArticles<'_> {
    fn lang(&self) -> Lang {
        self.0.lang()
    }

    fn of(&self, node: NodeId) -> String {
        with_article(Address::Node(node), self.0)
    }

    fn party(&self, address: Address) -> String {
        with_article(address, self.0)
    }

    fn role(&self, node: NodeId) -> Option<String> {
        self.0.role(node).map(|_| self.of(node))
    }

    fn form(&self, node: NodeId) -> Form {
        Some(self.0.form(node)).filter(|form| *form != Form::Definite).unwrap_or_default()
    }

    fn broken_rules(&self) -> RuleSet {
        self.0.broken_rules()
    }

    fn of_run(&self) -> Option<&RunNames> {
        self.0.of_run()
    }
}

/// Writes sentences. In English, a role name that starts one is capitalized. In Chinese, names are spaced as in [`phrase`].
pub fn sentence(names: &dyn Names, write: &dyn Fn(&dyn Names) -> String) -> String {
    fitted(write(&Delimited(names)), names.lang(), true)
}

/// Writes text that is not a sentence. In Chinese, a role name is spaced from a Han character only where its own end is a
/// Latin letter or a digit.
pub fn phrase(names: &dyn Names, write: &dyn Fn(&dyn Names) -> String) -> String {
    fitted(write(&Delimited(names)), names.lang(), false)
}

/// Writes a [`phrase`] around a name that is already known.
pub fn around(name: &str, lang: Lang, write: &dyn Fn(&str) -> String) -> String {
    fitted(write(&format!("{START}{name}{END}")), lang, false)
}

/// Makes [`sentence`] and [`phrase`] fit this text in as they do a role name.
pub fn as_name(text: &str) -> String {
    format!("{START}{text}{END}")
}

/// Like [`around`], for two names.
pub fn around_both(names: [&str; 2], lang: Lang, write: &dyn Fn(&str, &str) -> String) -> String {
    let [first, second] = names.map(|name| format!("{START}{name}{END}"));
    fitted(write(&first, &second), lang, false)
}

/// Whether a piece of text ends inside a delimited name, given whether it starts inside one.
pub fn ends_in_name(piece: &str, starts_in_name: bool) -> bool {
    piece.rmatches(DELIMITERS).next().map_or(starts_in_name, |last| !last.starts_with(END))
}

fn fitted(text: String, lang: Lang, is_sentence: bool) -> String {
    if !text.contains(DELIMITERS) {
        return text;
    }
    let mut fitted = String::with_capacity(text.len());
    let mut delimiters = text.matches(DELIMITERS);
    let mut name_starts = Vec::new();
    for part in text.split(DELIMITERS) {
        let precedes_name = delimiters.next().is_some_and(|delimiter| delimiter.starts_with(START));
        match lang.language {
            Language::Zh => push_spaced(&mut fitted, part),
            Language::En => fitted.push_str(part),
        }
        name_starts.extend(precedes_name.then_some(fitted.len()));
    }
    if is_sentence && lang.language == Language::En {
        name_starts.into_iter().for_each(|at| capitalize(&mut fitted, at));
    }
    fitted
}

/// Capitalizes the name at this byte offset, or its article, if that starts a sentence.
fn capitalize(text: &mut str, name_at: usize) {
    let before = text.get(..name_at).unwrap_or_default();
    let before = before.strip_suffix("the ").unwrap_or(before);
    let (at, starts_sentence) =
        (before.len(), before.is_empty() || before.ends_with(". ") || before.ends_with(".) "));
    if let Some(first) = text.get_mut(at..=at).filter(|_| starts_sentence) {
        first.make_ascii_uppercase();
    }
}

/// Joins Chinese text: with no space between two Han characters, and with one between a Han character and Latin text.
fn push_spaced(text: &mut String, part: &str) {
    let is_han = |letter: char| matches!(letter, '\u{4e00}'..='\u{9fff}');
    let (left, right) = (text.trim_end_matches(' '), part.trim_start_matches(' '));
    let gap = match left.chars().next_back().zip(right.chars().next()) {
        Some((last, first)) if is_han(last) && is_han(first) => "",
        Some((last, first)) if is_han(last) && first.is_ascii_alphanumeric() => " ",
        Some((last, first)) if last.is_ascii_alphanumeric() && is_han(first) => " ",
        _ => return text.push_str(part),
    };
    text.truncate(left.len());
    text.extend([gap, right]);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::naming::tests::example;
    use crate::say;

    fn told(lang: Lang, from: u16, to: u16) -> String {
        sentence(&example().names(lang), &|names| {
            let (from, to) = (names.of(NodeId(from)), names.of(NodeId(to)));
            say!(lang, "{from} writes to {to}. {to} waits.", "{from} 向 {to} 写入。{to} 等待。")
        })
    }

    #[test]
    fn only_a_role_name_is_capitalized_and_only_at_the_start_of_a_sentence() {
        assert_eq!(told(Lang::En, 1, 3), "Broker 2 writes to database. Database waits.");
        assert_eq!(told(Lang::En, 9, 1), "n10 writes to broker 2. Broker 2 waits.");
        let roles = example();
        let names = roles.names(Lang::En);
        let key = sentence(&names, &|names| format!("database is a key of {}.", names.of(NodeId(3))));
        assert_eq!(key, "database is a key of database.");
        assert_eq!(
            sentence(&names, &|names| format!("the {} waits.", names.of(NodeId(3)))),
            "The database waits."
        );
        assert_eq!(phrase(&names, &|names| names.of(NodeId(3))), "database");
    }

    #[test]
    fn chinese_has_spaces_only_beside_latin_text() {
        assert_eq!(told(Lang::Zh, 1, 3), "broker 2 向数据库写入。数据库等待。");
        assert_eq!(told(Lang::Zh, 3, 1), "数据库向 broker 2 写入。broker 2 等待。");
        let tight = phrase(&example().names(Lang::Zh), &|names| format!("向{}写入", names.of(NodeId(1))));
        assert_eq!(tight, "向 broker 2 写入");
    }
}
