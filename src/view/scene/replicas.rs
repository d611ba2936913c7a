//! What the pictures of replicated key-value stores share: commands in log cells, applied states, and the reader's card.

use crate::key_value::is_quotable;
use crate::lang::plural;
use crate::model::Tone;
use crate::moment::Moment;
use crate::picture::{Block, Fill, Label, Picture, Tile};
use crate::protocol::key_value::{Command, Store};
use crate::{Portray, narration, say};

/// How many keys a state lists at most.
const KEYS_MAX: usize = 3;

/// What a log's cell says. It has a value only if a person has chosen that.
pub fn command_label<P: Portray<Command = Command>>(moment: &Moment<'_, P>, command: &Command) -> Label {
    if let Some(text) = narration::in_authors_words(moment.names(), |it| it.entry(&P::command_text(command)))
    {
        return text.into();
    }
    match command {
        Command::Put { key, value } if is_quotable(value) => {
            Label::or(format!("{key}={value}"), value.to_string())
        }
        Command::Put { key, .. } => Label::or(format!("put {key}"), "put"),
        Command::Get { key } => format!("get {key}").into(),
        Command::Delete { key } => Label::or(format!("delete {key}"), format!("del {key}")).or_else("del"),
        Command::CompareAndSet { key, .. } => Label::or(format!("cas {key}"), "cas"),
    }
}

/// A server's state machine, or `None` after a crash. The key of the reader's last command comes first.
pub fn state<P: Portray<Command = Command>>(moment: &Moment<'_, P>, store: Option<&Store>) -> Tile {
    let lang = moment.lang;
    let Some(store) = store.filter(|store| store.entries().len() > 0) else {
        return Tile::new("–", Fill::Bare, Tone::Plain);
    };
    let own = moment.reader_command().and_then(|command| Some((command.key(), store.get(command.key())?)));
    let others = store.entries().map(|(key, value)| (&**key, value.clone()));
    let others = others.filter(|(key, _)| own.as_ref().is_none_or(|(own, _)| own != key));
    let pairs = own.clone().into_iter().chain(others).take(KEYS_MAX).filter(|(_, value)| is_quotable(value));
    let (pairs, values): (Vec<String>, Vec<String>) =
        pairs.map(|(key, value)| (format!("{key}={value}"), value.to_string())).unzip();
    let count = store.entries().len();
    let more = |shown: usize| if shown < count { format!(", +{}", count - shown) } else { String::new() };
    let listing = |shown: usize| pairs.get(..shown).unwrap_or_default().join(", ") + &more(shown);
    let keys = say!(lang, "{count} key{}", "{count} 个键{:.0}", plural(count));
    let value = values.first().map(|value| value.clone() + &more(1));
    let text = Label::of_forms((1..=pairs.len()).rev().map(listing).chain(value).chain([keys]).collect());
    let hint = if pairs.is_empty() { String::new() } else { listing(pairs.len()) };
    Tile::new(text, Fill::Filled, Tone::Plain).hint(hint)
}

/// It never overwrites the reader's value.
fn suggest(last: Option<&Command>) -> String {
    last.map_or_else(|| "put x hello".to_owned(), |command| format!("get {}", command.key()))
}

/// Gives a picture without the reader's card a box below it.
pub fn with_command_row<P: Portray<Command = Command>>(
    moment: &Moment<'_, P>,
    mut picture: Picture,
) -> Picture {
    picture.command_row = moment.command_row(suggest).filter(|_| !picture.root.has_controls());
    picture
}

/// The reader's card, if no other client has anything to do.
pub fn reader_card<P: Portray<Command = Command>>(moment: &Moment<'_, P>) -> Option<Block> {
    let reader = moment.reader().filter(|reader| !moment.has_other_clients(*reader))?;
    Some(moment.reader_card(moment.command_box(reader, suggest)).block())
}
