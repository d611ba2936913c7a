//! Compares the step in which a broken rule acts with the same step under the intact rule.

use lamplight_draw::sort::CompactSort;

use super::passages::join;
use crate::detail::Detail;
use crate::model::Field;
use crate::names::{self, Names};
use crate::narration;
use crate::protocol::{EffectBody, NodeId};
use crate::{Portray, say, telling};

/// A field with a longer value is not quoted.
const VALUE_CHARS_MAX: usize = 48;
const REWORDED_MAX: usize = 2;

/// What a step did, in words.
pub(super) struct Account {
    node: NodeId,
    /// The sentences of its effects, most important first.
    reasons: Vec<String>,
    /// The same as they are worded while no rule is broken.
    usual_reasons: Vec<String>,
    /// What it sent and wrote, as predicates.
    outputs: Vec<String>,
    /// The node's state after it.
    fields: Vec<Field>,
}

impl Account {
    /// `None` for a step of a client.
    pub(super) fn of<P: Portray>(
        detail: &Detail<P>,
        options: &P::Options,
        [names, usual]: [&dyn Names; 2],
    ) -> Option<Account> {
        let node = detail.party?.node()?;
        let (mut reasons, mut usual_reasons, mut outputs) = (Vec::new(), Vec::new(), Vec::new());
        for effect in &detail.effects {
            let write = |names: &dyn Names| narration::reason(&effect.why, node, detail, names);
            reasons.push((P::reason_weight(&effect.why), names::sentence(names, &write)));
            usual_reasons.push((P::reason_weight(&effect.why), names::sentence(usual, &write)));
            if matches!(
                effect.body,
                EffectBody::Send { .. }
                    | EffectBody::Reply { .. }
                    | EffectBody::Append { .. }
                    | EffectBody::Rewrite { .. }
            ) {
                outputs.push(telling::named_effect(effect, names));
            }
        }
        let mut fields =
            detail.after.as_ref().map(|node| node.fields(options, &names.lang())).unwrap_or_default();
        fields.iter_mut().for_each(|field| narration::name_ballots(&mut field.value, names));
        Some(Account {
            node,
            reasons: by_weight(reasons),
            usual_reasons: by_weight(usual_reasons),
            outputs,
            fields,
        })
    }

    /// What only this step does, and what only the intact one does. `None` if they do not differ.
    pub(super) fn against(&self, intact: &Account, is_brief: bool, names: &dyn Names) -> Option<[String; 2]> {
        let lang = names.lang();
        let about =
            |text: &dyn Fn(&str) -> String| names::sentence(names, &|names| text(&names.of(self.node)));
        // A sentence that exists only for the broken rule says most about it.
        let pairs = self.reasons.iter().zip(&self.usual_reasons);
        let mut reworded =
            Vec::from_iter(pairs.filter(|(it, usual)| it != usual && Some(*it) != self.reasons.first()));
        reworded.dedup();
        reworded.truncate(REWORDED_MAX);
        let wrong = match first_missing(&self.reasons, &intact.reasons) {
            // In a brief story, it replaces the step's own sentence.
            Some(reason) if is_brief => Some(reason.clone()),
            _ if !reworded.is_empty() => Some(join(reworded.iter().map(|(it, _)| it.as_str()), lang)),
            // The step's own sentence already says it.
            Some(reason) => (Some(reason) != self.reasons.first()).then(|| reason.clone()),
            None => first_missing(&self.outputs, &intact.outputs).map(|output| {
                about(&|node| {
                    say!(lang, "Because of the bug, {node} {output}.", "由于该缺陷，{node} {output}。")
                })
            }),
        };
        // A decision that is only worded differently says less than a difference in the state.
        let right = reworded
            .iter()
            .map(|(_, usual)| *usual)
            .rfind(|usual| intact.reasons.contains(usual))
            .or_else(|| first_missing(&intact.reasons, &self.usual_reasons))
            .cloned()
            .or_else(|| self.other_state(intact, names))
            .or_else(|| first_missing(&intact.reasons, &self.reasons).cloned())
            .or_else(|| intact.reasons.first().filter(|it| Some(*it) != self.reasons.first()).cloned())
            .or_else(|| {
                let output = first_missing(&intact.outputs, &self.outputs)?;
                Some(about(&|node| say!(lang, "{node} {output}.", "{node} {output}。")))
            })
            .map(|text| say!(lang, "With the rule intact: {text}", "如果遵守规则：{text}"));
        (wrong.is_some() || right.is_some()).then(|| [wrong, right].map(Option::unwrap_or_default))
    }

    /// The first field that has another value after the intact step.
    fn other_state(&self, intact: &Account, names: &dyn Names) -> Option<String> {
        self.fields.iter().find_map(|field| {
            let right = &intact.fields.iter().find(|other| other.key == field.key)?.value;
            let (name, wrong) = (&field.name, &field.value);
            let is_short = [right, wrong].iter().all(|value| value.chars().count() <= VALUE_CHARS_MAX);
            let write = |names: &dyn Names| {
                say!(
                    names.lang(),
                    "{}'s “{name}” is “{right}”, not “{wrong}”.",
                    "{} 的“{name}”为“{right}”，而不是“{wrong}”。",
                    names.of(self.node)
                )
            };
            (right != wrong && is_short).then(|| names::sentence(names, &write))
        })
    }
}

fn by_weight(mut reasons: Vec<(u8, String)>) -> Vec<String> {
    reasons.compact_sort_by_key(|(weight, _)| std::cmp::Reverse(*weight));
    reasons.into_iter().map(|(_, sentence)| sentence).collect()
}

fn first_missing<'a>(texts: &'a [String], others: &[String]) -> Option<&'a String> {
    texts.iter().find(|text| !others.contains(text))
}
