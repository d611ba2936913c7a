//! A step in a few words, as Watch's captions have it.

use super::Narrator;
use crate::detail::Detail;
use crate::names::{self, Names};
use crate::narration;
use crate::playback::Parties;
use crate::playback::because::Grounds;
use crate::portray::DECISION_WEIGHT;
use crate::protocol::EffectBody;
use crate::sim::{Address, Happening, Intervention};
use crate::story::log::Record;
use crate::story::passages::first_sentence;
use crate::story::select::{Need, Selection};
use crate::{Portray, say, telling};

impl<P: Portray> Narrator<'_, P> {
    /// `None` for a step that needs its full sentence.
    pub(super) fn brief(&self, record: &Record, detail: &Detail<P>, selection: &Selection) -> Option<String> {
        let (lang, party) = (self.names.lang(), detail.party?);
        let is_rule_step = selection.rule_steps.contains(&record.index);
        let write = |names: &dyn Names| match &detail.happening {
            Happening::Answered { command, answer, .. } if detail.cause.is_some() => {
                let (command, answer) = (P::command_text(command), narration::answer::<P>(answer, names));
                let send = self.log.first_attempt(record).and_then(|index| selection.picks.get(&index));
                let (party, is_told) = (names.party(party), send.is_some_and(|it| it.need > Need::None));
                Some(match is_told {
                    true => say!(lang, "{party} is told: {answer}.", "{party} 收到响应：{answer}。"),
                    false => say!(
                        lang,
                        "{party}'s “{command}” returns: {answer}.",
                        "{party} 的“{command}”返回：{answer}。"
                    ),
                })
            }
            Happening::Intervention { act: Intervention::Restart { node }, .. } if !is_rule_step => {
                Some(say!(lang, "{} restarts.", "{} 重启。", crate::telling::machine(*node, names)))
            }
            Happening::Input { .. } if !record.is_intervention() => {
                let leading = telling::leading_effect(&detail.effects)?;
                let who = Parties::new(vec![party], names);
                let cue = || {
                    let EffectBody::Send { message, .. } = &leading.body else { return None };
                    let receivers = detail.effects.iter().filter_map(|effect| match &effect.body {
                        EffectBody::Send { to, message: sent } if sent == message => Some(Address::Node(*to)),
                        _ => None,
                    });
                    Some(P::cue(message, &who, &Parties::new(receivers.collect(), names), lang)?.action)
                };
                let breaks_rule = record.broken.iter().next().is_some();
                let grounds =
                    Grounds::new(detail.party, &detail.happening, &detail.effects, false, breaks_rule)?;
                // An outcome is worded to be true with any rule broken, so it would hide the mistake. It also leaves
                // a replica group's state to the stage, and the diagram does not show that.
                let is_decision = P::reason_weight(&leading.why) >= DECISION_WEIGHT;
                let caption = grounds
                    .outcome(&who, names)
                    .filter(|_| is_decision)
                    .or_else(|| P::outcome(&leading.why, &who, lang))
                    .or_else(cue);
                caption
                    .filter(|_| !is_rule_step && self.log.group(Some(party)).is_none())
                    .or_else(|| Some(first_sentence(&self.sentence(record, detail, false)).into()))
            }
            _ => None,
        };
        Some(names::sentence(&self.names, &|names| write(names).unwrap_or_default()))
            .filter(|it| !it.is_empty())
    }
}
