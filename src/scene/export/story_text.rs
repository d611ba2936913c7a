//! A story as plain text.

use crate::sim::Address;
use crate::story::{EventKind, Row, Story};
use crate::{Lang, say};

/// The passages, each followed by its messages and events.
pub fn story_text(story: &Story, lang: Lang) -> String {
    let mut lines = vec![story.headline.clone(), story.summary.clone()];
    for (number, passage) in (1..).zip(&story.passages) {
        let text = [passage.label.as_str(), &passage.text].join(" ");
        lines.extend([String::new(), format!("{number}. {}", text.trim_start())]);
        lines.extend(
            passage.rows.iter().filter_map(|row| line(story, row, lang)).map(|it| format!("     {it}")),
        );
    }
    lines.extend([String::new(), story.footer.clone()]);
    if let Some(restored) = &story.restored {
        lines.extend([restored.outcome.clone(), format!("restored: #{}", restored.link)]);
    }
    // Keys and values are the user's text, and must not reach a terminal as control sequences.
    lines.iter().map(|line| line.replace(char::is_control, "\u{fffd}") + "\n").collect()
}

fn line(story: &Story, row: &Row, lang: Lang) -> Option<String> {
    let name = |address: Address| {
        let lane = story.lanes.iter().find(|lane| lane.address == address);
        lane.map_or_else(|| address.to_string(), |lane| lane.name.clone())
    };
    Some(match row {
        Row::Message(message) => {
            let text =
                format!("{} → {}: {} {}", name(message.from), name(message.to), message.name, message.gist);
            let text = text.trim_end();
            if message.is_lost { say!(lang, "{text} (lost)", "{text}（丢失）") } else { text.to_owned() }
        }
        Row::Event { kind: EventKind::Warning, .. } | Row::State { .. } => return None,
        Row::Event { party: Some(party), text, .. } => format!("{}: {text}", name(*party)),
        Row::Event { party: None, text, .. } => text.clone(),
        Row::Gap { text } => format!("({text})"),
    })
}
