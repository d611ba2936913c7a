//! The sentences of a story's steps, where they differ from those of the workbench.

use super::Narrator;
use crate::detail::Detail;
use crate::names::{self, Names};
use crate::narration;
use crate::protocol::{EffectBody, NodeId};
use crate::sim::step::Loss;
use crate::sim::{Address, Happening, Intervention, InterventionOf, Unsynced};
use crate::story::StoryMessage;
use crate::story::log::{Record, Trigger};
use crate::story::passages::join;
use crate::{Portray, say, telling, word};

impl<P: Portray> Narrator<'_, P> {
    pub(super) fn sentence(&self, record: &Record, detail: &Detail<P>, has_unsynced: bool) -> String {
        let lang = self.names.lang();
        let text =
            names::sentence(&self.names, &|names| narration::step::<P>(detail, names).unwrap_or_default());
        if !text.is_empty() && !record.is_forced {
            return text;
        }
        match &detail.happening {
            // The usual sentence would blame the loss of unsynced writes where there are none.
            Happening::Intervention { act: Intervention::Crash { node, unsent: 0, .. }, .. }
                if !has_unsynced =>
            {
                names::sentence(&self.names, &|names| {
                    say!(lang, "{} crashes.", "{} 崩溃。", telling::machine(*node, names))
                })
            }
            Happening::Intervention {
                act: act @ Intervention::Crash { unsynced: Unsynced::Lost, unsent, .. },
                ..
            } if has_unsynced => {
                let last = self
                    .last_write(record)
                    .filter(|_| !self.is_brief)
                    .map(|it| say!(lang, " The last of them is “{it}”.", "其中最后一条是“{it}”。"));
                let loss = word!(lang, " It loses its unsynced writes.", "未持久化的写入全部丢失。");
                self.intervention(act) + if *unsent > 0 { loss } else { "" } + &last.unwrap_or_default()
            }
            // What a node finds on its disk is often the point of the restart.
            Happening::Intervention { act: Intervention::Restart { node }, .. } => {
                let reason = telling::leading_effect(&detail.effects).map(|it| {
                    names::sentence(&self.names, &|names| narration::reason(&it.why, *node, detail, names))
                });
                let restart = names::sentence(&self.names, &|names| {
                    say!(lang, "{} restarts.", "{} 重启。", telling::machine(*node, names))
                });
                join([restart.as_str(), &reason.unwrap_or_default()], lang)
            }
            Happening::Intervention { act, .. } => self.intervention(act),
            Happening::Ask { command, node, retries, .. } => names::sentence(&self.names, &|names| {
                let client = detail.party.map(|party| names.party(party)).unwrap_or_default();
                let note = P::command_note(command, lang).unwrap_or_default();
                let (command, node) = (narration::command::<P>(command, names), names.of(*node));
                let attempt = match retries {
                    0 => String::new(),
                    _ => say!(lang, " (retry {retries})", "（第 {retries} 次重试）"),
                };
                let sends = say!(
                    lang,
                    "Client {client} sends “{command}” to {node}{attempt}.",
                    "客户端 {client} 向 {node} 发送“{command}”{attempt}。"
                );
                join([sends.as_str(), &note], lang)
            }),
            Happening::Answered { command, answer, .. } if detail.cause.is_some() => {
                names::sentence(&self.names, &|names| {
                    let client = detail.party.map(|party| names.party(party)).unwrap_or_default();
                    let (command, answer) =
                        (narration::command::<P>(command, names), narration::answer::<P>(answer, names));
                    say!(
                        lang,
                        "Client {client} gets the response to “{command}”: {answer}.",
                        "客户端 {client} 收到“{command}”的响应：{answer}。"
                    )
                })
            }
            happening if record.trigger == Trigger::Operation && !detail.effects.is_empty() => {
                let request = telling::named_happening(happening, detail.party, &self.names);
                request + word!(lang, " ", "") + &telling::named_sentence(detail, &self.names).text
            }
            _ if record.is_forced => {
                let early = word!(lang, "A timer is made to fire early. ", "一个定时器被提前触发。");
                early.to_owned() + &telling::named_sentence(detail, &self.names).text
            }
            _ => telling::named_sentence(detail, &self.names).text,
        }
    }

    /// Follows the sentence of the step after which a lost message is drawn. It counts the earlier attempts.
    pub(super) fn loss_sentence(&self, loss: &Loss, name: &str) -> String {
        let (lang, from, to) = (self.names.lang(), self.names.party(loss.from), self.names.party(loss.to));
        let is_earlier =
            |it: &Loss| (it.from, it.to, it.kind) == (loss.from, loss.to, loss.kind) && it.event < loss.event;
        match self.log.losses.iter().filter(|(it, _)| is_earlier(it)).count() {
            0 => say!(lang, " The {name} from {from} to {to} is lost.", "{from} 发往 {to} 的 {name} 丢失。"),
            count => say!(
                lang,
                " The {name} from {from} to {to} is lost, like {count} before it.",
                "{from} 发往 {to} 的 {name} 丢失，此前已丢失 {count} 条。"
            ),
        }
    }

    /// A timer often ends one round and starts the next, and its own sentence tells only one of those.
    pub(super) fn add_send(&self, sentence: &mut String, detail: &Detail<P>) {
        let sends = detail.effects.iter().filter(|effect| matches!(effect.body, EffectBody::Send { .. }));
        let send = sends.max_by_key(|effect| P::reason_weight(&effect.why));
        let Some((send, node)) = send.zip(detail.party.and_then(Address::node)) else { return };
        let more = names::sentence(&self.names, &|names| narration::reason(&send.why, node, detail, names));
        if *sentence != more && narration::step::<P>(detail, &self.names).is_none() {
            sentence.extend([word!(self.names.lang(), " ", ""), &more]);
        }
    }

    /// The record that a step's node appended last before it, unless it has rewritten its log since.
    fn last_write(&self, step: &Record) -> Option<String> {
        let detail = Detail::of(self.recording, self.log.own_before(step).find(|it| it.writes)?.index)?;
        detail.effects.iter().rev().find_map(|effect| match &effect.body {
            EffectBody::Append { record } => Some(Some(P::record_text(record, self.names.lang()))),
            EffectBody::Rewrite { .. } => Some(None),
            _ => None,
        })?
    }

    /// An intervention on a message names the message, not its number. A partition names its smaller side.
    pub(super) fn intervention(&self, act: &InterventionOf<P>) -> String {
        if let Intervention::Partition { groups } = act
            && let [group] = groups.as_slice()
        {
            let nodes = (0..self.recording.head().setup().nodes).map(NodeId);
            let others: Vec<NodeId> = nodes.filter(|node| !group.contains(node)).collect();
            if (1..group.len()).contains(&others.len()) {
                return telling::named_act::<P>(
                    &Intervention::Partition { groups: vec![others] },
                    &self.names,
                );
            }
        }
        let Some(event) = act.event() else { return telling::named_act::<P>(act, &self.names) };
        let lost = self.log.losses.iter().map(|(loss, _)| loss).find(|loss| loss.event == event);
        let message = self.message(event).or_else(|| lost.map(|it| self.bare(it.from, it.to, it.kind)));
        let pending = match &message {
            Some(StoryMessage { name, from, to, .. }) => {
                telling::Pending::Message { name, from: *from, to: *to }
            }
            None => {
                let found =
                    self.recording.interventions().iter().find(|(_, other)| other.event() == Some(event));
                let before = found.map(|(step, _)| self.recording.at(*step));
                telling::Pending::local(before.as_ref().and_then(|it| Some(&it.queue().get(event)?.event)))
            }
        };
        telling::event_act::<P>(act, &pending, &self.names)
    }
}
