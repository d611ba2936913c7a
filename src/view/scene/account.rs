//! A stretch of a run, told step by step with the messages that arrived and those that did not.

use crate::narration;
use crate::protocol::{Input, Participant};
use crate::scene::detail::Detail;
use crate::scene::metrics::REQUEST_AND_ANSWER;
use crate::scene::model::Sentence;
use crate::scene::names::{Names, Roles, phrase};
use crate::scene::portray::Portray;
use crate::scene::{Lang, telling};
use crate::sim::cluster::kind_code;
use crate::sim::step::Loss;
use crate::sim::{Address, Happening, Recording};
use crate::word;

/// One step.
#[derive(Clone, PartialEq, Debug)]
pub struct Account {
    /// What happened; steps are counted from 1.
    pub sentence: Sentence,
    /// The step that caused it.
    pub cause: Option<u32>,
    /// The message that arrived with it.
    pub arrived: Option<Told>,
    /// The messages that were lost since the step before.
    pub lost: Vec<Told>,
    /// Whether it is worth stopping at.
    pub notable: bool,
}

/// A message.
#[derive(Clone, PartialEq, Debug)]
pub struct Told {
    /// Who sent it.
    pub from: Address,
    /// Who got it, or was to get it.
    pub to: Address,
    /// What it says; of a message that was lost only its kind is known.
    pub text: String,
    /// Whether it answers another one.
    pub answer: bool,
}

/// Tells the steps from one to another, both included and counted from 1.
pub fn account<P: Portray>(recording: &Recording<P>, from: u32, to: u32, lang: Lang) -> Vec<Account> {
    with_names(recording, from, to, &Roles::in_cluster(recording.head().setup(), lang))
}

pub(crate) fn with_names<P: Portray>(
    recording: &Recording<P>,
    from: u32,
    to: u32,
    names: &dyn Names,
) -> Vec<Account> {
    let indexes: Vec<u32> = (from.max(1)..=to.min(recording.steps())).map(|step| step - 1).collect();
    let mut before_us = from.checked_sub(2).and_then(|index| recording.info(index)).map(|info| info.time_us);
    let mut losses = recording.losses_from(before_us.unwrap_or(0)).peekable();
    let tell = |detail: Detail<P>| {
        let mut lost = Vec::new();
        while let Some(loss) = losses.next_if(|loss| loss.time_us <= detail.time_us) {
            if before_us.is_none_or(|before_us| loss.time_us > before_us) {
                lost.push(told_loss::<P>(loss, &recording.head().setup().options));
            }
        }
        before_us = Some(detail.time_us);
        let info = recording.info(detail.index);
        Account {
            sentence: telling::whole_sentence(&detail, names),
            cause: detail.cause.map(|index| index + 1),
            arrived: arrived(recording, &detail, names),
            lost,
            notable: info.is_some_and(|info| info.flags.is_worth_a_stop()),
        }
    };
    Detail::of_all(recording, &indexes).into_iter().map(tell).collect()
}

fn told_loss<P: Portray>(loss: &Loss, options: &P::Options) -> Told {
    let [request, answer] = REQUEST_AND_ANSWER;
    let (text, is_answer) = match loss.kind {
        kind_code::REQUEST => (request, false),
        kind_code::ANSWER => (answer, true),
        code => {
            let kind = code - kind_code::MESSAGE;
            let name = <P as Participant>::message_kinds(options)
                .get(usize::from(kind))
                .copied()
                .unwrap_or_default();
            (name, P::face(kind).answer)
        }
    };
    Told { from: loss.from, to: loss.to, text: text.to_owned(), answer: is_answer }
}

fn arrived<P: Portray>(recording: &Recording<P>, detail: &Detail<P>, names: &dyn Names) -> Option<Told> {
    let to = detail.party?;
    let sender = || recording.info(detail.cause?)?.party;
    Some(match &detail.happening {
        Happening::Input { input: Some(Input::Message { from, message }), .. } => Told {
            from: Address::Node(*from),
            to,
            text: phrase(names, &|names| narration::message::<P>(message, names)),
            answer: P::face(P::message_kind(message)).answer,
        },
        Happening::Input { input: Some(Input::Request { client, command, .. }), .. } => {
            Told { from: Address::Client(*client), to, text: P::command_text(command), answer: false }
        }
        Happening::Answered { answer, .. } => Told {
            from: sender()?,
            to,
            text: phrase(names, &|names| narration::answer::<P>(answer, names)),
            answer: true,
        },
        Happening::Ignored { .. } => Told {
            from: sender()?,
            to,
            text: word!(names.lang(), "a stale response", "过期的响应").to_owned(),
            answer: true,
        },
        _ => return None,
    })
}
