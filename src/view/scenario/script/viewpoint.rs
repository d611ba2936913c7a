//! `view` and `decide`: stops that show only what one node knows (`docs/guides/GAMES.md`).

use super::controls::ControlKind;
use super::guide::Guide;
use super::markup::Caption;
use super::report::{Parsed, ScriptError};
use super::statement::Parser;
use super::text::Text;
use super::words::{Line, Words};
use crate::lang::Lang;
use crate::plan::{Party, Statement};
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::{say, word};

/// The part of a picture that names its broken rule. Only a game hides it.
pub const BROKEN_RULE: &str = "broken_rule";

/// The node whose knowledge a picture shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Viewpoint {
    pub node: NodeId,
    /// Whether it has received the input of the next step, and has yet to act on it.
    pub is_deciding: bool,
}

impl<'t> Parser<'_, 't> {
    /// Reads what follows `view`.
    pub(super) fn view(&self, words: &mut Words<'t>, guide: &mut Guide) -> Parsed<()> {
        words.example = "view n1";
        guide.viewpoint = if words.takes("all") { None } else { Some(self.viewing_node(words)?) };
        words.end()
    }

    /// Reads what follows `decide`.
    pub(super) fn decide(&self, words: &mut Words<'t>, guide: &mut Guide) -> Parsed<Statement> {
        words.example = r#"decide n1 "n2 asks for your vote.""#;
        if guide.decision().is_some() {
            return Err(words.error(
                say!(words.lang, "A script has one `decide`.", "一个脚本只有一条 `decide`。"),
                String::new(),
            ));
        }
        let viewpoint = Viewpoint { node: self.viewing_node(words)?, is_deciding: true };
        self.stop(words, guide)?;
        guide.stops.last_mut().into_iter().for_each(|stop| stop.viewpoint = Some(viewpoint));
        guide.viewpoint = None;
        Ok(Statement::Stop(vec![Party::Fixed(Address::Node(viewpoint.node))]))
    }

    fn viewing_node(&self, words: &mut Words<'t>) -> Parsed<NodeId> {
        let at = *words;
        match self.required_party(words)? {
            Party::Fixed(Address::Node(node)) => Ok(node),
            _ => Err(at.expected(word!(at.lang, "a node's name", "节点的名称"))),
        }
    }
}

impl Guide {
    /// The position of the `decide` stop, and its node.
    fn decision(&self) -> Option<(usize, NodeId)> {
        let deciding =
            |at: usize| Some((at, self.stops.get(at)?.viewpoint.filter(|it| it.is_deciding)?.node));
        (0..self.stops.len()).find_map(deciding)
    }

    /// Moves the `decide` stop before its node's latest input. A script that has yet to be decided ends there. Any other
    /// starts there, without fog. `input_before` finds that input's step, given a cursor position.
    ///
    /// # Errors
    /// The script has only one of `decide` and `control decision`, or the node has had no input.
    pub fn place_decision(
        &mut self,
        input_before: &dyn Fn(NodeId, u32) -> Option<u32>,
        lang: Lang,
    ) -> Result<(), ScriptError> {
        let control = self.controls.iter().find(|control| control.kind == ControlKind::Decision);
        let error = |line: u32, cause: String| *Line::new(line, "").words(lang).error(cause, String::new());
        let (Some((position, node)), Some(control)) = (self.decision(), control) else {
            let line = self.decision().and_then(|(at, _)| Some(self.stops.get(at)?.line));
            return line.or(control.map(|control| control.line)).map_or(Ok(()), |line| {
                Err(error(
                    line,
                    say!(
                        lang,
                        "A game needs both a `control decision` and a `decide`.",
                        "游戏需要同时有 `control decision` 和 `decide`。"
                    ),
                ))
            });
        };
        let is_undecided = control.is_undecided();
        let Some(stop) = self.stops.get_mut(position) else { return Ok(()) };
        let step = input_before(node, stop.step).filter(|step| *step >= stop.leg_start).ok_or_else(|| {
            error(
                stop.line,
                say!(
                    lang,
                    "The node has had no message, request or timeout to decide on.",
                    "该节点还没有收到需要它做决定的消息、请求或超时。"
                ),
            )
        })?;
        stop.step = step;
        self.decider = Some((node, step));
        if is_undecided {
            self.stops.truncate(position + 1);
            self.outcomes = Default::default();
        } else {
            (stop.viewpoint, stop.leg_start) = (None, step);
            let lifted = |lang: Lang| {
                Caption::plain(say!(
                    lang,
                    "This is the whole cluster as you decide.",
                    "这是你做决定时整个集群的样子。"
                ))
            };
            stop.narration = Text { original: lifted(Lang::En), chinese: Some(lifted(Lang::Zh)) };
            stop.invitation = None;
            self.stops.drain(..position);
            // The broken rule is the reader's own choice.
            self.stops.iter_mut().for_each(|stop| stop.hidden.push(BROKEN_RULE.to_owned()));
            self.stops.get_mut(1).into_iter().for_each(|next| next.leg_start = step);
        }
        self.chapters.clear();
        Ok(())
    }
}
