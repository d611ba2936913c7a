//! One card for all clients, with the oldest request that is still open.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Text};
use lamplight_scene::telling::listed;
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Address;
use lamplight_sim::step::{Body, Event};

use crate::protocol::{Answer, Command, Operation, Outcome};
use crate::scene::causes::ended_text;

/// The request wraps into this many `lines`.
pub(crate) fn card<P: Portray<Command = Command, Answer = Answer>>(
    moment: &Moment<'_, P>,
    lines: u8,
) -> Block {
    let (lang, clients) = (moment.lang, moment.cluster.clients());
    let status = match clients.iter().filter(|client| client.outstanding.is_some()).count() {
        0 => say!(lang, "idle", "空闲"),
        waiting => say!(lang, "{waiting} waiting", "{waiting} 个等待"),
    };
    let open = clients.iter().filter_map(|client| Some((client.id, client.outstanding.as_ref()?)));
    let oldest = open.min_by_key(|(_, request)| request.since_us);
    let status = match oldest.and_then(|(id, _)| reply_to(moment, Address::Client(id))) {
        Some(outcome) => Label::or(say!(lang, "reply: {}", "响应：{}", ended_text(outcome, lang)), status),
        None => status.into(),
    };
    let request = oldest.map(|(_, request)| request_text(&request.command, lang)).unwrap_or_default();
    Card::new(clients.iter().map(|client| Address::Client(client.id)), word!(lang, "clients", "客户端"))
        .status(status, Tone::Plain)
        .style(CardStyle::Supporting)
        .with(Text::new(Label::or(request, "")).lines(lines))
        .block()
}

/// The outcome in a reply that is on its way to a client. The whole reply is too long for its pill.
fn reply_to<P: Portray<Answer = Answer>>(moment: &Moment<'_, P>, client: Address) -> Option<Outcome> {
    moment.cluster.queue().iter().find_map(|entry| match &entry.event {
        Event::Message(envelope) if envelope.to == client && !envelope.doomed => match &envelope.body {
            Body::Answer { answer: Answer::Committed { .. }, .. } => Some(Outcome::Commit),
            Body::Answer { answer: Answer::Aborted { .. }, .. } => Some(Outcome::Abort),
            _ => None,
        },
        _ => None,
    })
}

fn request_text(command: &Command, lang: Lang) -> String {
    let text = |operation: &Operation| match operation {
        Operation::Read { at } => say!(lang, "read {}", "读取 {}", at.key),
        Operation::Write { at, value } => say!(lang, "set {} to {value}", "把 {} 设为 {value}", at.key),
        Operation::Add { at, amount: amount @ 0.. } => {
            say!(lang, "{} gets {amount}", "{} 收入 {amount}", at.key)
        }
        Operation::Add { at, amount } => {
            say!(lang, "{} pays {}", "{} 支出 {}", at.key, amount.unsigned_abs())
        }
    };
    match command {
        Command::Transfer { from, to, amount } => {
            say!(lang, "{} pays {amount} to {}", "{} 付 {amount} 给 {}", from.key, to.key)
        }
        Command::Transaction { operations } => listed(&operations.iter().map(text).collect::<Vec<_>>(), lang),
    }
}
