//! Replays the selected steps, and turns each into a sentence and rows of the diagram.

mod brief;
mod sentences;

use super::log::{Fault, Log, Record, Trigger};
use super::select::{Need, Selection};
use super::transit::{Transit, crash_note};
use super::{EventKind, Row, StoryMessage};
use crate::detail::Detail;
use crate::model::Cell;
use crate::names::{self, Names, RunNames, phrase};
use crate::narration;
use crate::protocol::{EffectBody, Input, NodeId};
use crate::sim::cluster::kind_code;
use crate::sim::{Address, Cluster, EventId, Happening, Intervention, Recording};
use crate::sorted::SortedMap;
use crate::{Portray, say, word};

/// A row shows the end of a log.
const CELLS_MAX: usize = 4;
const IN_FLIGHT_MAX: usize = 2;

/// A selected step.
pub(super) struct Beat {
    pub record: Record,
    pub need: Need,
    pub sentence: String,
    /// The protocol's own summary of the cluster before the step.
    pub headline_before: String,
    pub rows: Vec<Row>,
}

/// How a node was last drawn.
#[derive(Clone, PartialEq, Default)]
struct Look {
    role: Option<(EventKind, String)>,
    cells: Vec<Cell>,
}

pub(super) struct Narrator<'a, P: Portray> {
    recording: &'a Recording<P>,
    log: &'a Log,
    names: RunNames,
    looks: SortedMap<NodeId, Look>,
    is_brief: bool,
}

impl<'a, P: Portray> Narrator<'a, P> {
    pub(super) fn new(recording: &'a Recording<P>, log: &'a Log, is_brief: bool, names: &RunNames) -> Self {
        Narrator { recording, log, names: names.clone(), looks: SortedMap::new(), is_brief }
    }

    /// The roles and logs of these nodes in a cluster.
    pub(super) fn opening(&mut self, cluster: &Cluster<P>, nodes: &[NodeId]) -> Vec<Row> {
        nodes.iter().flat_map(|node| self.changes(*node, cluster.node(*node), false)).collect()
    }

    /// The first messages of a step whose messages are all still in flight when the story ends.
    pub(super) fn in_flight(&self, index: u32) -> Vec<StoryMessage> {
        let has_arrived = self.log.since(index).iter().any(|it| it.is_arrival() && it.cause == Some(index));
        let is_lost = |event| self.log.losses.iter().any(|(loss, _)| loss.event == event);
        let sent =
            self.log.sent.iter().filter(|sent| sent.step == index && !has_arrived && !is_lost(sent.event));
        let unfinished = |message: StoryMessage| StoryMessage { is_in_flight: true, ..message };
        sent.filter_map(|sent| self.message(sent.event)).take(IN_FLIGHT_MAX).map(unfinished).collect()
    }

    pub(super) fn beats(&mut self, selection: &Selection, mut cluster: Cluster<P>) -> Vec<Beat> {
        let (mut beats, mut transit) = (Vec::new(), Transit::default());
        let mut is_partitioned = false;
        for (index, pick) in selection.picks.iter() {
            self.recording.move_to(&mut cluster, *index);
            let headline = P::headline(&cluster);
            let node = self.log.get(*index).and_then(|record| record.party?.node());
            let has_unsynced =
                node.and_then(|node| cluster.host(node)).is_some_and(|host| host.disk.has_unsynced());
            let Some((record, mut detail)) =
                self.log.get(*index).zip(Detail::next(self.recording, &mut cluster))
            else {
                continue;
            };
            // The failure has its own passage.
            detail.violation = None;
            let mut rows: Vec<Row> = Vec::new();
            if let Some(message) = self.arrival(&detail).filter(|_| pick.has_arrow) {
                let note = transit.note(
                    self.log,
                    record,
                    self.sending_effect(&detail).unwrap_or(0),
                    self.names.lang(),
                );
                rows.push(Row::Message(StoryMessage { note: note.unwrap_or_default(), ..message }));
            }
            let brief = self.is_brief.then(|| self.brief(record, &detail, selection)).flatten();
            let mut sentence = brief.unwrap_or_else(|| self.sentence(record, &detail, has_unsynced));
            if record.trigger == Trigger::Timer && pick.need == Need::Landmark {
                self.add_send(&mut sentence, &detail);
            }
            if record.broken.0 != 0 && pick.need == Need::Client {
                sentence +=
                    word!(self.names.lang(), " The bug affects this step.", "这一步受到该缺陷的影响。");
            }
            match detail.happening {
                Happening::Intervention { act: Intervention::Partition { .. }, .. } if is_partitioned => {
                    // The story may have left out the repair.
                    let lang = self.names.lang();
                    sentence += match self.recording.at(*index).network().is_whole() {
                        true => word!(lang, " The earlier partition had healed.", "先前的分区已经恢复。"),
                        false => word!(lang, " It replaces the earlier partition.", "它取代了先前的分区。"),
                    };
                }
                Happening::Intervention { act: Intervention::Partition { .. }, .. } => is_partitioned = true,
                Happening::Intervention { act: Intervention::Heal, .. } => is_partitioned = false,
                _ => {}
            }
            rows.extend(self.event(record, &detail));
            if let Some(node) = detail.party.and_then(Address::node) {
                // What a broken rule fails to change matters as much as what it changes.
                if let Some(look) = self.looks.get_mut(&node).filter(|_| selection.rule_steps.contains(index))
                {
                    look.cells.clear();
                }
                rows.extend(self.changes(node, detail.after.as_ref(), record.new_standing.is_some()));
            }
            for (_, loss) in selection.losses.iter().filter(|(at, _)| at == index) {
                let message =
                    self.message(loss.event).unwrap_or_else(|| self.bare(loss.from, loss.to, loss.kind));
                let note = crash_note(self.log, loss.cause, index + 1, self.names.lang()).unwrap_or_default();
                if P::PROGRAM.is_some() && !matches!(record.trigger, Trigger::Fault(Fault::Drop(_))) {
                    sentence += &self.loss_sentence(loss, &message.name);
                }
                rows.push(Row::Message(StoryMessage { is_lost: true, note, ..message }));
            }
            if selection.rule_steps.contains(index) {
                rows.extend(self.in_flight(*index).into_iter().map(Row::Message));
            }
            let is_silent = matches!(record.trigger, Trigger::Message { .. })
                && pick.has_arrow
                && pick.need < Need::Always
                && detail.effects.is_empty();
            // A reader would assume that the broken rule's own message took effect.
            let is_ignored = is_silent
                && detail.before == detail.after
                && record.cause.is_some_and(|cause| selection.rule_steps.contains(&cause));
            if is_ignored {
                sentence += word!(
                    self.names.lang(),
                    " In its present state, it ignores that.",
                    "在当前状态下，它忽略了这条消息。"
                );
            }
            // After an fsync, a node often gives the reason of the step that asked for it.
            let is_echo = record.trigger == Trigger::Synced
                && P::PROGRAM.is_none()
                && pick.need < Need::Always
                && record.cause.is_some_and(|cause| {
                    selection.rule_steps.contains(&cause)
                        || cause == record.first_alike
                            && selection.picks.get(&cause).is_some_and(|it| it.need >= pick.need)
                });
            beats.push(Beat {
                record: *record,
                // The arrow says all that there is to say about a message without effects.
                need: if is_echo || is_silent && !is_ignored { Need::None } else { pick.need },
                sentence,
                headline_before: names::sentence(&self.names, &|names| {
                    narration::headline::<P>(&headline, names)
                }),
                rows,
            });
        }
        beats
    }

    /// The position of the effect that sent the message of a step.
    fn sending_effect(&self, detail: &Detail<P>) -> Option<usize> {
        let effects = Detail::of(self.recording, detail.cause?)?.effects;
        effects.iter().position(|effect| match (&effect.body, &detail.happening) {
            (
                EffectBody::Send { to, message: sent },
                Happening::Input { input: Some(Input::Message { message, .. }), .. },
            ) => detail.party == Some(Address::Node(*to)) && sent == message,
            _ => false,
        })
    }

    fn event(&self, record: &Record, detail: &Detail<P>) -> Option<Row> {
        let lang = self.names.lang();
        let (kind, text) = match (record.trigger, &detail.happening) {
            (Trigger::Fault(Fault::Drop(_)), _) => return None,
            (Trigger::Fault(Fault::Crash), _) => (EventKind::Crash, word!(lang, "crashes", "崩溃").into()),
            (_, Happening::Intervention { act: Intervention::LoseDisk { node }, .. }) => {
                let text = word!(lang, "loses its disk", "磁盘丢失").into();
                return Some(Row::Event { party: Some(Address::Node(*node)), kind: EventKind::Crash, text });
            }
            (Trigger::Fault(Fault::Restart), _) => {
                (EventKind::Restart, word!(lang, "restarts", "重启").into())
            }
            (_, Happening::Intervention { act, .. }) => {
                (EventKind::Intervention, self.intervention(act).trim_end_matches(['.', '。']).to_owned())
            }
            (_, Happening::Input { input: Some(Input::Operation(operation)), .. }) => {
                (EventKind::Intervention, P::operation_text(operation))
            }
            (_, Happening::Input { input: Some(Input::Timer(timer)), .. }) if P::PROGRAM.is_some() => {
                // A timer that is not drawn is not the program's own.
                P::timer_rank(*timer)?;
                (EventKind::Note, word!(lang, "timeout", "超时").into())
            }
            (_, Happening::Input { input: Some(Input::Timer(timer)), .. }) => {
                let timer = P::timer_name(*timer, self.names.lang());
                (EventKind::Note, say!(lang, "{timer} timer", "{timer}定时器"))
            }
            _ => return None,
        };
        let spans_lanes = matches!(record.trigger, Trigger::Fault(fault) if !matches!(fault, Fault::Crash | Fault::Restart));
        Some(Row::Event { party: detail.party.filter(|_| !spans_lanes), kind, text })
    }

    /// The rows for what has changed about a node since it was last drawn. The role of a replica in a group is drawn
    /// only at the step that changes its standing.
    fn changes(&mut self, node: NodeId, process: Option<&P>, has_new_standing: bool) -> Vec<Row> {
        let Some(process) = process else {
            self.looks.remove(&node);
            return Vec::new();
        };
        let lang = self.names.lang();
        let mut portrait = process.portrait(node, &self.recording.head().setup().options, lang);
        narration::name_ballots(&mut portrait.figure, &self.names);
        let mut cells: Vec<Cell> = portrait.tail;
        cells.drain(..cells.len().saturating_sub(CELLS_MAX));
        // Only the workbench's tables have a key to the marks of forced and non-forced writes.
        cells
            .iter_mut()
            .for_each(|cell| cell.text = cell.text.trim_start_matches(['▪', '▫', ' ']).to_owned());
        let has_era = !P::era_text(process.lane().era, lang).is_empty() && !portrait.figure.is_empty();
        let (party, name) = (Address::Node(node), self.names.party(Address::Node(node)));
        let role = match has_era {
            true if name == portrait.role => portrait.figure,
            true => say!(lang, "{}, {}", "{}，{}", portrait.role, portrait.figure),
            false => portrait.role,
        };
        let look = Look { role: Some((EventKind::Role(portrait.tone), role)), cells };
        let old = self.looks.insert(node, look.clone()).unwrap_or_default();
        // "brick" beside the lane "brick 1" says nothing.
        let role = look.role.filter(|role| Some(role) != old.role.as_ref() && !name.starts_with(&role.1));
        let role = role.filter(|_| has_new_standing || self.log.group(Some(party)).is_none());
        let role = role.map(|(kind, text)| Row::Event { party: Some(party), kind, text });
        let state = (look.cells != old.cells).then_some(Row::State { party, cells: look.cells });
        role.into_iter().chain(state).collect()
    }

    fn arrival(&self, detail: &Detail<P>) -> Option<StoryMessage> {
        let to = detail.party?;
        match &detail.happening {
            Happening::Input { input: Some(Input::Message { from, message }), .. } => {
                Some(self.between_nodes(Address::Node(*from), to, message))
            }
            Happening::Input { input: Some(Input::Request { client, command, .. }), .. } => {
                let request = self.bare(Address::Client(*client), to, kind_code::REQUEST);
                Some(StoryMessage { gist: P::command_text(command), ..request })
            }
            Happening::Answered { answer, .. } => {
                Some(self.response(self.recording.info(detail.cause?)?.party?, to, answer))
            }
            _ => None,
        }
    }

    /// A message that a node sent.
    fn message(&self, event: EventId) -> Option<StoryMessage> {
        let sent = self.log.sent(event)?;
        let detail = Detail::of(self.recording, sent.step)?;
        match &detail.effects.get(sent.effect)?.body {
            EffectBody::Send { to, message } => {
                Some(self.between_nodes(detail.party?, Address::Node(*to), message))
            }
            EffectBody::Reply { client, answer, .. } => {
                Some(self.response(detail.party?, Address::Client(*client), answer))
            }
            _ => None,
        }
    }

    fn between_nodes(&self, from: Address, to: Address, message: &P::Message) -> StoryMessage {
        let gist = narration::named(P::message_gist(message, self.names.lang()), &self.names);
        StoryMessage { gist, ..self.bare(from, to, P::message_kind(message)) }
    }

    fn response(&self, from: Address, to: Address, answer: &P::Answer) -> StoryMessage {
        let gist = phrase(&self.names, &|names| narration::answer::<P>(answer, names));
        StoryMessage { gist, ..self.bare(from, to, kind_code::ANSWER) }
    }

    /// A message of which only the [`kind_code`] is known.
    fn bare(&self, from: Address, to: Address, kind: u8) -> StoryMessage {
        let lang = self.names.lang();
        let (name, is_response) = match kind {
            kind_code::REQUEST => (word!(lang, "Request", "请求"), false),
            kind_code::ANSWER => (word!(lang, "Response", "响应"), true),
            _ => (
                P::message_kinds(&self.recording.head().setup().options)
                    .get(usize::from(kind))
                    .copied()
                    .unwrap_or_default(),
                P::face(kind).answer,
            ),
        };
        let name = if P::PROGRAM.is_some() { name.to_owned() } else { name.replace('_', " ") };
        StoryMessage {
            from,
            to,
            name,
            gist: String::new(),
            note: String::new(),
            is_response,
            is_lost: false,
            is_in_flight: false,
            is_wrong: false,
        }
    }
}
