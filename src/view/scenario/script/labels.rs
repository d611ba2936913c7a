//! Parses the labels that a script gives to nodes: `crash leader as old`.

use super::header::KEYWORDS;
use super::report::Parsed;
use super::statement::{Parser, VERBS};
use super::words::{Words, echo};
use crate::plan::{Party, Statement};
use crate::spelling::same_name;
use crate::{say, word};

/// The most labels of a script.
const LABELS_MAX: usize = 64;

/// The words, besides keywords and verbs, that can stand where a label can.
const RESERVED: &str = "a after all and answers any as by cluster delivers every exactly from majority never no \
    none not now off or sends some step the time to until violated violation within";

pub(super) fn is_reserved(name: &str) -> bool {
    let mut reserved = KEYWORDS.iter().chain(&VERBS).map(|(word, _)| *word).chain(RESERVED.split(' '));
    reserved.any(|word| same_name(word, name))
}

impl<'t> Parser<'_, 't> {
    /// The node with this label, if an earlier statement has given it.
    pub(super) fn labeled(&self, name: &str) -> Option<Party> {
        let label = self.labels.borrow().iter().position(|label| same_name(label, name))?;
        u8::try_from(label).ok().map(Party::Label)
    }

    /// Reads the name after `as`.
    pub(super) fn remember(&self, node: Party, words: &mut Words<'t>) -> Parsed<Statement> {
        let at = words.with_example("crash leader as old");
        let name = at.peek();
        let is_word = name.starts_with(char::is_alphabetic)
            && name.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
        if !is_word {
            return Err(at.expected(word!(at.lang, "a name", "名称")));
        }
        let label = match self.party(&mut { at })? {
            Some(Party::Label(label)) => label,
            None if !is_reserved(name) => {
                let mut labels = self.labels.borrow_mut();
                let label = labels.len();
                if label >= LABELS_MAX {
                    return Err(at.error(
                        say!(
                            at.lang,
                            "A script has at most {LABELS_MAX} labels.",
                            "一个脚本最多有 {LABELS_MAX} 个标签。"
                        ),
                        say!(at.lang, "Use an earlier label again.", "请重用之前的标签。"),
                    ));
                }
                labels.push(name.to_owned());
                label as u8
            }
            _ => {
                return Err(at.invalid(say!(
                    at.lang,
                    "`{}` already has a meaning.",
                    "`{}` 已有其他含义。",
                    echo(name)
                )));
            }
        };
        words.take();
        Ok(Statement::Remember { node, label })
    }
}
