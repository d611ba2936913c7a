//! What became of the message that a reader has dropped, held, released, delayed, duplicated or hastened.

use crate::detail::Detail;
use crate::names::{Names, RunNames};
use crate::playback::still;
use crate::protocol::EffectBody;
use crate::sim::cluster::body_code;
use crate::sim::step::Event;
use crate::sim::{
    Address, Cluster, EventId, Happening, Intervention, InterventionOf, Recording, Step, Watcher,
};
use crate::situation::{Fact, Words};
use crate::{Portray, say, telling, word};

/// The message of a move, and its fate.
#[derive(PartialEq, Debug)]
pub struct Moved<P: Portray> {
    /// What the picture calls it.
    name: String,
    /// Its sender.
    pub from: Address,
    /// Its receiver.
    pub to: Address,
    /// Whether the fate is that of a copy.
    pub is_copy: bool,
    /// What became of it.
    pub fate: Fate<P>,
}

/// What became of a message.
#[derive(PartialEq, Debug)]
pub enum Fate<P: Portray> {
    /// It was dropped or held, and the sender's next message of its kind arrived in the step with this index.
    SentAgain(u32),
    /// It was dropped or held, and no other of its kind followed.
    NotSentAgain,
    /// The step in which it arrived.
    Arrived(Box<Detail<P>>),
    /// The network or a crash lost it.
    Lost,
    /// It is on its way, or waits at a paused node.
    Pending,
}

/// Finds the step that handles an event.
struct Arrival(EventId, Option<u32>);

impl<P: Portray> Watcher<P> for Arrival {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        if step.event == Some(self.0) && !matches!(step.happening, Happening::Intervention { .. }) {
            self.1 = Some(step.index);
        }
    }
}

impl<P: Portray> Moved<P> {
    /// `None` unless the move is one action on a message. `end` is the last cursor position that counts.
    pub(super) fn of(
        trial: &Recording<P>,
        before: &Cluster<P>,
        actions: &[InterventionOf<P>],
        end: u32,
        names: &RunNames,
    ) -> Option<Self> {
        let [action] = actions else { return None };
        let Event::Message(envelope) = &before.queue().get(action.event()?)?.event else { return None };
        let (from, to, start) = (envelope.from, envelope.to, before.steps());
        let is_copy = matches!(action, Intervention::Duplicate { .. });
        let fate = if matches!(action, Intervention::Drop { .. } | Intervention::Hold { .. }) {
            let is_new =
                |cause: u32| cause > start && trial.info(cause).is_some_and(|it| it.party == Some(from));
            let mut later = trial.infos(start).take_while(|info| info.index < end);
            let kind = (Some(to), body_code(&envelope.body));
            let again = later.find(|info| (info.party, info.kind) == kind && info.cause.is_some_and(is_new));
            again.map_or(Fate::NotSentAgain, |info| Fate::SentAgain(info.index))
        } else {
            let after = trial.at(start + 1);
            let copy =
                after.queue().iter().map(|it| it.id).filter(|id| before.queue().get(*id).is_none()).max();
            let mut arrival = Arrival(copy.filter(|_| is_copy).or(action.event())?, None);
            // Hastening a message is the very step that handles it.
            trial.run_on(&mut before.clone(), end, &mut arrival);
            match arrival.1.and_then(|index| Detail::of(trial, index)) {
                Some(step) => Fate::Arrived(Box::new(step)),
                None if trial.losses_from(before.now_us()).any(|loss| loss.event == arrival.0) => Fate::Lost,
                None => Fate::Pending,
            }
        };
        let name = still::label(envelope, None, before.setup(), names).name.to_string();
        Some(Moved { name, from, to, is_copy, fate })
    }

    /// The first cursor position at which the fate is known, if a step shows it.
    pub(super) fn step(&self) -> Option<u32> {
        match &self.fate {
            Fate::SentAgain(index) => Some(index + 1),
            Fate::Arrived(step) => Some(step.index + 1),
            _ => None,
        }
    }
}

impl<P: Portray> Fact<P> for Moved<P> {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, name) = (names.lang(), format!("“{}”", self.name));
        let (from, to) = (names.party(self.from), names.party(self.to));
        let it = match self.is_copy {
            true => say!(lang, "The second {name}", "重复的{name}"),
            false => say!(lang, "The {name}", "这条{name}"),
        };
        let words = match &self.fate {
            Fate::SentAgain(_) => Words::new(
                word!(lang, "sent again", "已重发"),
                say!(lang, "{from} sent {to} another {name}", "{from} 又向 {to} 发送了一条{name}"),
            ),
            Fate::NotSentAgain => Words::new(
                word!(lang, "not resent", "未重发"),
                say!(lang, "The run went on without that {name}", "没有这条{name}，运行照样继续"),
            ),
            Fate::Arrived(step) if self.is_copy && step.before == step.after && step.before.is_some() => {
                let sends =
                    |body: &EffectBody<P>| matches!(body, EffectBody::Send { .. } | EffectBody::Reply { .. });
                let text = match step.effects.iter().any(|effect| sends(&effect.body)) {
                    true => say!(
                        lang,
                        "{it} changed nothing at {to}, which only replied",
                        "{it}没有改变 {to} 的状态，它只作了回复"
                    ),
                    false => say!(lang, "{it} changed nothing at {to}", "{it}没有改变 {to} 的状态"),
                };
                Words::new(word!(lang, "no effect", "没有影响"), text)
            }
            Fate::Arrived(step) => {
                let told = telling::named_sentence(step, names).text;
                Words::new(
                    word!(lang, "arrived", "已到达"),
                    say!(lang, "{it} arrived: {told}", "{it}已到达：{told}"),
                )
            }
            Fate::Lost => Words::new(
                word!(lang, "lost", "已丢失"),
                say!(lang, "{it} never reached {to}", "{it}没有到达 {to}"),
            ),
            Fate::Pending => Words::new(
                word!(lang, "in flight", "传输中"),
                say!(lang, "{it} has not reached {to} yet", "{it}还没有到达 {to}"),
            ),
        };
        words.explained(say!(
            lang,
            "A network can lose, delay or duplicate any message. So a sender retries until it gets a reply, and a receiver must be able to handle a message twice.",
            "网络可能丢失、延迟或重复任何消息。所以发送方会重试到收到回复为止，接收方也必须能重复处理同一条消息。"
        ))
    }
}
