//! A story as a Mermaid sequence diagram.

use super::mermaid::{CHARS_MAX, connector, escape, truncation_note};
use crate::protocol::NodeId;
use crate::scene::Lang;
use crate::scene::story::{EventKind, Passage, PassageKind, Row, Story, cells_text};
use crate::sim::Address;

/// Each passage is a note across all lanes, followed by its rows. The passages that stand out are tinted.
pub fn story_mermaid(story: &Story, lang: Lang) -> String {
    let mut text = String::from("sequenceDiagram\n");
    for lane in &story.lanes {
        text += &format!("    participant {} as {}\n", lane.address, escape(&lane.name));
    }
    let all = match story.lanes.as_slice() {
        [] => Address::Node(NodeId(0)).to_string(),
        [only] => only.address.to_string(),
        [first, .., last] => format!("{},{}", first.address, last.address),
    };
    text += &note(
        &all,
        &format!("{} {}", [story.headline.as_str(), &story.cause].join(" ").trim_end(), story.summary),
    );
    for (passage, number) in story.passages.iter().zip(1..) {
        let (start, end) = tint(passage);
        let words = [passage.label.as_str(), &passage.text].join(" ");
        let heading = start.to_owned() + &note(&all, &format!("{number}. {}", words.trim()));
        let lines = [heading].into_iter().chain(passage.rows.iter().map(|row| line(row, &all, lang)));
        for (index, line) in lines.enumerate() {
            if text.len() + line.len() > CHARS_MAX {
                return text + if index > 0 { end } else { "" } + &note(&all, truncation_note(lang));
            }
            text += &line;
        }
        text += end;
    }
    if !story.footer.is_empty() {
        text += &note(&all, &story.footer);
    }
    text
}

/// The lines around a passage. The colors are translucent, to suit Mermaid's light and dark themes.
fn tint(passage: &Passage) -> (&'static str, &'static str) {
    match passage.kind {
        PassageKind::Plain => ("", ""),
        PassageKind::Rule | PassageKind::Failure => ("    rect rgba(195, 56, 33, 0.12)\n", "    end\n"),
        PassageKind::Subject => ("    rect rgba(247, 181, 56, 0.2)\n", "    end\n"),
    }
}

fn note(over: &str, text: &str) -> String {
    format!("    Note over {over}:wrap: {}\n", escape(text.trim()))
}

fn line(row: &Row, all: &str, lang: Lang) -> String {
    match row {
        Row::Message(message) => {
            let connector = connector(message.is_response, message.is_lost);
            format!("    {}{connector}{}: {}\n", message.from, message.to, escape(&message.label(lang)))
        }
        Row::Event { party, kind, text } => {
            let sign = if *kind == EventKind::Warning { "⚠ " } else { "" };
            note(&party.map_or_else(|| all.to_owned(), |party| party.to_string()), &[sign, text].concat())
        }
        Row::State { party, cells } => note(&party.to_string(), &format!("[{}]", cells_text(cells, lang))),
        Row::Gap { text } => note(all, text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::story::{Lane, StoryMessage};

    fn story(messages: usize) -> Story {
        let [from, to] = [0, 1].map(|index| Address::Node(NodeId(index)));
        let (name, gist) = ("Vote".into(), "a;b\nend".into());
        let message = StoryMessage {
            from,
            to,
            name,
            gist,
            is_response: true,
            is_lost: true,
            is_in_flight: false,
            note: String::new(),
            is_wrong: false,
        };
        let rows = vec![Row::Message(message); messages];
        let (label, text) = ("The harm.".into(), "It is lost.".into());
        Story {
            headline: "A write is lost.".into(),
            lanes: vec![
                Lane { address: from, name: "broker 1".into() },
                Lane { address: to, name: "n2".into() },
            ],
            passages: vec![Passage { kind: PassageKind::Failure, label, text, step: 9, rows }],
            ..Story::default()
        }
    }

    #[test]
    fn a_story_has_its_names_passages_and_escaped_messages() {
        let expected = [
            "sequenceDiagram",
            "participant n1 as broker 1",
            "participant n2 as n2",
            "Note over n1,n2:wrap: A write is lost.",
            "rect rgba(195, 56, 33, 0.12)",
            "Note over n1,n2:wrap: 1. The harm. It is lost.",
            "n1--xn2: Vote a#59;b end (lost)",
            "end\n",
        ];
        assert_eq!(story_mermaid(&story(1), Lang::En), expected.join("\n    "));
    }

    #[test]
    fn a_truncated_story_closes_its_block() {
        let text = story_mermaid(&story(5_000), Lang::En);
        assert!(text.len() < 50_000);
        assert!(
            text.ends_with("    end\n    Note over n1,n2:wrap: Truncated at Mermaid's text size limit.\n")
        );
    }
}
