//! What the pictures of both file systems share.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Part, Text};
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Address;
use serde::Serialize;

/// A remark in a color.
#[derive(Clone)]
pub(super) struct Note {
    pub(super) label: Label,
    pub(super) tone: Tone,
}

impl Note {
    pub(super) fn new(label: impl Into<Label>, tone: Tone) -> Note {
        Note { label: label.into(), tone }
    }

    pub(super) fn empty() -> Note {
        Note::new("", Tone::Plain)
    }

    pub(super) fn text(self) -> Text {
        Text::new(self.label).tone(self.tone)
    }
}

pub(super) fn card(node: NodeId, title: impl Into<Label>, status: Note) -> Card {
    Card::new([Address::Node(node)], title).status(status.label, status.tone)
}

/// Nodes by their numbers within their role, whose first node is `first`.
pub(super) fn numbers(nodes: impl IntoIterator<Item = NodeId>, first: u16, separator: &str) -> String {
    Vec::from_iter(nodes.into_iter().map(|node| (node.0.saturating_sub(first) + 1).to_string()))
        .join(separator)
}

pub(super) fn comma(lang: Lang) -> &'static str {
    word!(lang, ", ", "、")
}

/// Blocks in rows of this length.
pub(super) fn rows_of(length: usize, blocks: Vec<Block>) -> Block {
    Block::column(blocks.chunks(length.max(1)).map(|row| Block::row(row.to_vec()).gaps(8, 8)).collect())
}

/// Blocks side by side, with room for messages between them that grows with the stage. A space has the weight 1.
pub(super) fn spaced(blocks: impl IntoIterator<Item = Block>) -> Block {
    let blocks = blocks.into_iter().flat_map(|block| [Part::Space.into(), block]).skip(1);
    Block::row(blocks.collect()).gaps(0, 0)
}

/// One small card for all clients, which only pass commands in.
pub(super) fn clients<P: Portray>(moment: &Moment<'_, P>) -> Option<Block> {
    let (clients, lang) = (moment.cluster.clients(), moment.lang);
    let title = if clients.len() == 1 {
        say!(lang, "client", "客户端")
    } else {
        say!(lang, "clients", "客户端")
    };
    let card = Card::new(clients.iter().map(|client| Address::Client(client.id)), title);
    (!clients.is_empty()).then(|| card.style(CardStyle::Supporting).block().width(84))
}

/// Names the first rule that is broken on purpose.
pub(super) fn broken_rule<P: Portray>(break_rules: &impl Serialize, lang: Lang) -> Option<Block> {
    let switches = serde_json::to_value(break_rules).ok()?;
    let name = P::RULES.iter().map(|rule| rule.name).find(|name| switches.get(name) == Some(&true.into()))?;
    let meaning = P::rule_text(name, lang)?;
    let label = label!(
        lang,
        "Broken rule: {meaning}",
        "被破坏的规则：{meaning}",
        "Broken rule: {name}",
        "被破坏的规则：{name}"
    );
    Some(Text::new(label).tone(Tone::Bad).centered().block().secondary())
}
