//! A whole story as one picture, with its passages beside the diagram.

use super::layout::arrange;
use super::model::{Passage, PassageKind, Story};
use super::sheet::line;
use crate::Lang;
use crate::list::{Anchor, DisplayList, Font, Item, Layer};
use crate::palette::Paint;
use crate::svg::{Theme, document};

const MARGIN: f64 = 24.0;
const TEXT_LEFT: f64 = 60.0;
const DIAGRAM_LEFT: f64 = 530.0;
const TEXT_WIDTH: f64 = DIAGRAM_LEFT - TEXT_LEFT - 10.0;
const HEADLINE: Font = Font::bold(19.0);
const CAUSE: Font = Font::regular(16.0);
const BODY: Font = Font::regular(14.0);
const LABEL: Font = Font::bold(14.0);
const SMALL: Font = Font::regular(13.0);
const LEADING: f64 = 1.4;

/// A complete SVG document.
pub fn svg(story: &Story, theme: Theme, lang: Lang) -> String {
    document(&picture(story, lang), theme)
}

/// Lines of text, from top to bottom.
struct Text {
    items: Vec<Item>,
    left: f64,
    width: f64,
    bottom: f64,
}

impl Text {
    fn write(&mut self, text: &str, font: Font, paint: Paint) {
        let height = (font.size * LEADING).round();
        for text in font.wrap(text, self.width) {
            self.items
                .push(line((self.left, self.bottom + height / 2.0), text, font, Anchor::Start).fill(paint));
            self.bottom += height;
        }
    }
}

/// The colors of a passage that stands out: its background, its label and badge, and its number.
fn emphasis(kind: PassageKind) -> Option<(Paint, Paint, Paint)> {
    match kind {
        PassageKind::Plain => None,
        PassageKind::Rule | PassageKind::Failure => Some((Paint::BadSoft, Paint::Bad, Paint::OnBad)),
        PassageKind::Subject => Some((Paint::Marker, Paint::Ink, Paint::Paper)),
    }
}

fn prose(passage: &Passage) -> Text {
    let mut text = Text { items: Vec::new(), left: TEXT_LEFT, width: TEXT_WIDTH, bottom: 0.0 };
    text.write(&passage.label, LABEL, emphasis(passage.kind).map_or(Paint::Ink, |(_, label, _)| label));
    text.write(&passage.text, BODY, Paint::Ink);
    text
}

fn embedded(list: DisplayList, x: f64, y: f64) -> Item {
    Item::group(list.layers.into_iter().flat_map(|layer| layer.items).collect()).at((x, y))
}

pub(super) fn picture(story: &Story, lang: Lang) -> DisplayList {
    let diagram_width = (story.lanes.len() as f64 * 210.0).clamp(630.0, 1_260.0);
    let layout = arrange(story, diagram_width, |passage| prose(passage).bottom.max(24.0) + 20.0, 0.0, lang);
    let width = DIAGRAM_LEFT + layout.header.width + 8.0;
    let rule = |y: f64| Item::line((0.0, y), (width, y)).stroke(Paint::Hairline, 1.0);

    let mut page = Text { items: Vec::new(), left: MARGIN, width: width - 2.0 * MARGIN, bottom: 14.0 };
    page.write(&story.headline, HEADLINE, Paint::Ink);
    page.write(&story.cause, CAUSE, Paint::Ink);
    page.write(&story.summary, SMALL, Paint::Muted);
    let mut y = page.bottom + 8.0 + layout.header.height;
    let mut items = vec![embedded(layout.header, DIAGRAM_LEFT, page.bottom + 8.0)];
    for ((passage, strip), number) in story.passages.iter().zip(layout.strips).zip(1_u32..) {
        let (height, text) = (strip.height, prose(passage));
        let center = (MARGIN + 12.0, y + height / 2.0);
        let (badge, ink) = match emphasis(passage.kind) {
            Some((background, badge, ink)) => {
                items.push(Item::rect((0.0, y), width, height, 0.0).fill(background));
                (Item::circle(center, 12.0).fill(badge), ink)
            }
            None => (Item::circle(center, 11.5).stroke(Paint::Ink, 1.0), Paint::Ink),
        };
        items.extend([
            rule(y),
            badge,
            line(center, number.to_string(), Font::bold(12.5), Anchor::Middle).fill(ink),
            Item::group(text.items).at((0.0, y + (height - text.bottom) / 2.0)),
            embedded(strip, DIAGRAM_LEFT, y),
        ]);
        y += height;
    }
    page.bottom = y + 12.0 + layout.key.height;
    items.extend([rule(y), embedded(layout.key, MARGIN, y + 10.0)]);
    page.write(&story.footer, SMALL, Paint::Muted);
    if let Some(restored) = &story.restored {
        page.write(&restored.outcome, SMALL, Paint::Muted);
    }

    let mut list = DisplayList::new(width, page.bottom + 12.0, &story.headline);
    let background = Item::rect((0.0, 0.0), width, list.height, 0.0).fill(Paint::Paper);
    list.layers = vec![
        Layer::new("background", vec![background]),
        Layer::new("text", page.items),
        Layer::new("passages", items),
    ];
    list
}
