//! A story as plain text.

use crate::Lang;
use crate::story::{EventKind, Row, Story};

/// The passages, each followed by its messages and events.
pub fn story_text(story: &Story, lang: Lang) -> String {
    let mut lines = vec![story.headline.clone(), story.cause.replace('\n', " "), story.summary.clone()];
    lines.retain(|line| !line.is_empty());
    for (number, passage) in (1..).zip(&story.passages) {
        let text = [passage.label.as_str(), &passage.text].join(" ");
        lines.extend([String::new(), format!("{number}. {}", text.trim())]);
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
    Some(match row {
        Row::Message(message) => {
            format!("{} → {}: {}", story.name(message.from), story.name(message.to), message.label(lang))
        }
        Row::Event { kind: EventKind::Warning, .. } => return None,
        Row::Event { .. } | Row::State { .. } => story.describe(row, lang),
        Row::Gap { text } => format!("({text})"),
    })
}
