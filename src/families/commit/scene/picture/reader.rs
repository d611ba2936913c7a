//! The reader's cards, in which Alice pays Bob, and Bob pays Alice.

use lamplight_protocol::ClientId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Argument, Block, Card, CommandBox, Label, Part};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use crate::protocol::{Answer, Command, Node, Outcome};
use crate::scenario::account;
use crate::scene::Drawn;
use crate::scene::causes::ended_text;

/// The payment that a card offers.
struct Payment {
    from: &'static str,
    to: &'static str,
    usual_amount: i64,
    /// The accessible name of the input.
    label: &'static str,
}

impl Payment {
    fn amount_of(&self, command: &Command) -> Option<i64> {
        match command {
            Command::Transfer { from, to, amount }
                if (from, to) == (&account(self.from), &account(self.to)) =>
            {
                Some(*amount)
            }
            _ => None,
        }
    }
}

pub(super) fn card<V: Drawn>(moment: &Moment<'_, Node<V>>) -> Option<Block> {
    let lang = moment.lang;
    let has_both_banks = moment.cluster.setup().nodes > account("bob").site.0;
    let reader = moment.reader().filter(|_| moment.shows("command-box") && has_both_banks)?;
    let label = word!(lang, "Amount that Alice pays Bob", "Alice 转给 Bob 的金额");
    let command_box =
        command_box(moment, reader, &Payment { from: "alice", to: "bob", usual_amount: 30, label });
    let status =
        if command_box.argument.is_some() { word!(lang, "Alice pays Bob", "Alice 转给 Bob") } else { "" };
    Some(moment.reader_card(command_box).status(status, Tone::Plain).block())
}

/// The next client's card, if an author asks for it. A client sends one request at a time, so a deadlock takes two.
pub(super) fn second_card<V: Drawn>(moment: &Moment<'_, Node<V>>) -> Option<Block> {
    let lang = moment.lang;
    let is_wanted = moment.is_chosen("second-box") && moment.shows("second-box");
    let client = moment.cluster.clients().get(moment.reader()?.index() + 1).filter(|_| is_wanted)?.id;
    let label = word!(lang, "Amount that Bob pays Alice", "Bob 转给 Alice 的金额");
    let command_box =
        command_box(moment, client, &Payment { from: "bob", to: "alice", usual_amount: 10, label });
    let title = Label::from(word!(lang, "Bob pays Alice", "Bob 转给 Alice"));
    Some(Card::new([Address::Client(client)], title).with(Part::CommandBox(command_box)).block())
}

/// The reader types only the amount, unless the run has other commands for this client.
fn command_box<V: Drawn>(moment: &Moment<'_, Node<V>>, client: ClientId, payment: &Payment) -> CommandBox {
    let lang = moment.lang;
    let amount_of = |command| payment.amount_of(command);
    let (next, last) = (moment.next_command(client), moment.last_command(client));
    let mut command_box = moment.command_box(client, |last| last.map(Command::to_string).unwrap_or_default());
    let state = moment.cluster.clients().get(client.index());
    let is_queued = state.is_some_and(|it| it.outstanding.is_some() && !it.waiting.is_empty());
    let response = match moment.response(client) {
        Some(Answer::Committed { readings, .. })
            if readings.is_empty() || last.and_then(amount_of).is_some() =>
        {
            Some((format!("✓ {}", ended_text(Outcome::Commit, lang)), Tone::Good))
        }
        Some(Answer::Aborted { .. }) => Some((ended_text(Outcome::Abort, lang).to_owned(), Tone::Plain)),
        Some(Answer::Refused { .. }) => Some((say!(lang, "rejected", "被拒绝"), Tone::Plain)),
        Some(_) => None,
        None if is_queued => Some((say!(lang, "queued", "排队中"), Tone::Plain)),
        // A verdict names one waiting client, but all wait for the same coordinator.
        None => {
            let wait = moment.cluster.clients().iter().find_map(|any| moment.wait_of(any.id));
            wait.filter(|_| last.is_some()).map(|why| (why.to_owned(), Tone::Bad))
        }
    };
    if let Some((response, tone)) = response {
        (command_box.response, command_box.tone) = (response.into(), tone);
    }
    if next.into_iter().chain(last).any(|command| amount_of(command).is_none()) {
        return command_box;
    }
    let argument = Argument {
        before: "transfer ".to_owned(),
        after: format!(" from {} to {}", payment.from, payment.to),
        label: payment.label.to_owned(),
        button: word!(lang, "Pay", "转账").to_owned(),
        is_number: true,
    };
    let paid = last.and_then(amount_of);
    let planned = moment.planned_command(client).and_then(|command| payment.amount_of(&command));
    // Beside an earlier payment, the script's next amount would mislead until its turn has come.
    let next = next.filter(|_| paid.is_none() || moment.is_next_command_due(client));
    CommandBox {
        suggestion: next.and_then(amount_of).or(paid).or(planned).unwrap_or(payment.usual_amount).to_string(),
        argument: Some(argument),
        command: paid.map(|amount| say!(lang, "pay {amount}", "转账 {amount}").into()).unwrap_or_default(),
        ..command_box
    }
}
