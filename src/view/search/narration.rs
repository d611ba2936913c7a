//! Interventions as sentences.

use crate::lang::{Lang, time};
use crate::say;
use crate::scene::names::{Names, phrase, sentence};
use crate::sim::cluster::kind_code;
use crate::subject::{Act, Pending, Simulation};

/// Longer texts, such as a value of the maximum length, are cut.
const QUOTE_CHARS_MAX: usize = 160;

/// A number with its thousands separated.
pub(crate) fn number(value: u64) -> String {
    if value < 1_000 { value.to_string() } else { format!("{},{:03}", number(value / 1_000), value % 1_000) }
}

fn shortened(text: String) -> String {
    match text.char_indices().nth(QUOTE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text,
    }
}

/// An intervention that is about to be applied. Unlike the workbench's sentence, this says what its `event` is.
pub(crate) fn intervention(sim: &dyn Simulation, act: &Act, event: Option<&Pending>, lang: Lang) -> String {
    let Some(event) = event else { return shortened(sim.act_text(act, lang)) };
    let names = sim.names(lang);
    let text = shortened(phrase(&names, &|names| sim.event_text(event.id, names).unwrap_or_default()));
    let text = sim.event_text(event.id, &lang).map(|_| text.as_str());
    if event.label.from.is_some() && text.is_none() {
        return sim.act_text(act, lang);
    }
    sentence(&names, &|names| about_event(act, event, text, names))
}

/// `text` is what a message says, or the name of a timer.
fn about_event(act: &Act, Pending { label, .. }: &Pending, text: Option<&str>, names: &dyn Names) -> String {
    let (lang, to) = (names.lang(), names.party(label.to));
    let what = match (label.from, text) {
        (Some(from), text) => {
            let (from, text) = (names.party(from), text.unwrap_or_default());
            say!(lang, "The message “{text}” from {from} to {to}", "{from} 发往 {to} 的消息“{text}”")
        }
        (None, Some(timer)) => say!(lang, "{to}'s {timer} timer", "{to} 的{timer}定时器"),
        (None, None) if label.kind == kind_code::SYNCED => say!(lang, "{to}'s fsync", "{to} 的 fsync 操作"),
        (None, None) => say!(lang, "{to}'s next request", "{to} 的下一个请求"),
    };
    match act {
        Act::Drop { .. } => say!(lang, "{what} is dropped.", "{what}被丢弃。"),
        Act::Hold { .. } => say!(lang, "{what} is held.", "{what}被扣留。"),
        Act::Release { .. } => say!(lang, "{what} is released.", "{what}被放行。"),
        Act::Delay { by_us, .. } => {
            say!(lang, "{what} is delayed by {}.", "{what}被延迟 {}。", time(*by_us, lang))
        }
        Act::Duplicate { after_us, .. } => say!(
            lang,
            "{what} is duplicated; the copy is due {} later.",
            "{what}被复制，副本将在 {} 后到达。",
            time(*after_us, lang)
        ),
        _ if label.from.is_some() => say!(lang, "{what} is delivered next.", "{what}被立即投递。"),
        _ if label.kind == kind_code::SYNCED => say!(lang, "{what} completes next.", "{what}立即完成。"),
        _ if label.kind == kind_code::ASK => say!(lang, "{what} is sent now.", "{what}被立即发出。"),
        _ => say!(lang, "{what} fires now.", "{what}立即到期。"),
    }
}
