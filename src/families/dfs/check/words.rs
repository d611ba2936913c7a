//! How findings name messages, records, responses and timers.

use std::fmt::Display;

use lamplight_check::evidence;
use lamplight_protocol::Participant;

pub(super) trait Worded: Participant {
    /// The fields of a message that matter, without its kind. It may be empty.
    fn content_words(message: &Self::Message) -> String;

    fn record_words(record: &Self::Record) -> String;

    fn answer_words(answer: &Self::Answer) -> String;

    fn timer_words(timer: Self::Timer) -> &'static str;

    fn message_words(message: &Self::Message) -> String {
        let (kind, content) = (kind_name::<Self>(Self::message_kind(message)), Self::content_words(message));
        if content.is_empty() {
            kind.to_owned()
        } else {
            evidence!("{kind} ({content})", "{kind}（{content}）")
        }
    }
}

pub(super) fn kind_name<P: Participant>(kind: u8) -> &'static str {
    P::MESSAGE_KINDS.get(usize::from(kind)).copied().unwrap_or_default()
}

/// The items in brackets, so that an empty list is visible.
pub(super) fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    format!("[{}]", Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(", "))
}
