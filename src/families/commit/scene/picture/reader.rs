//! The reader's card, in which Alice pays Bob.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Argument, Block, CommandBox};
use lamplight_scene::{say, word};

use crate::protocol::{Answer, Command, Outcome};
use crate::scenario::account;
use crate::scene::causes::ended_text;
use crate::scene::view::Drawn;

const USUAL_AMOUNT: i64 = 30;

fn amount_to_bob(command: &Command) -> Option<i64> {
    match command {
        Command::Transfer { from, to, amount } if (from, to) == (&account("alice"), &account("bob")) => {
            Some(*amount)
        }
        _ => None,
    }
}

/// The reader types only the amount, unless the run has other commands for their client.
pub(super) fn card<P: Drawn>(moment: &Moment<'_, P>) -> Option<Block> {
    let lang = moment.lang;
    let has_both_banks = moment.cluster.setup().nodes > account("bob").site.0;
    let reader = moment.reader().filter(|_| moment.shows("command-box") && has_both_banks)?;
    let (next, last) = (moment.next_command(reader), moment.last_command(reader));
    let mut command_box = moment.command_box(reader, |last| last.map(Command::to_string).unwrap_or_default());
    match moment.response(reader) {
        Some(Answer::Committed { readings, .. })
            if readings.is_empty() || last.and_then(amount_to_bob).is_some() =>
        {
            command_box.response = format!("✓ {}", ended_text(Outcome::Commit, lang));
        }
        Some(Answer::Aborted { .. }) => {
            (command_box.response, command_box.tone) =
                (ended_text(Outcome::Abort, lang).to_owned(), Tone::Plain);
        }
        _ => {}
    }
    if next.into_iter().chain(last).any(|command| amount_to_bob(command).is_none()) {
        return Some(moment.reader_card(command_box).status("", Tone::Plain).block());
    }
    let argument = Argument {
        before: "transfer ".to_owned(),
        after: " from alice to bob".to_owned(),
        label: word!(lang, "Amount that Alice pays Bob", "Alice 转给 Bob 的金额").to_owned(),
        button: word!(lang, "Pay", "转账").to_owned(),
        is_number: true,
    };
    let paid = last.and_then(amount_to_bob);
    // Beside an earlier payment, the script's next amount would mislead until its turn has come.
    let next = next.filter(|_| paid.is_none() || moment.is_next_command_due(command_box.client));
    let command_box = CommandBox {
        suggestion: next.and_then(amount_to_bob).or(paid).unwrap_or(USUAL_AMOUNT).to_string(),
        argument: Some(argument),
        command: paid.map(|amount| say!(lang, "pay {amount}", "转账 {amount}")).unwrap_or_default(),
        ..command_box
    };
    Some(
        moment
            .reader_card(command_box)
            .status(word!(lang, "Alice pays Bob", "Alice 转给 Bob"), Tone::Plain)
            .block(),
    )
}
