//! What comes and goes beside the key: the marks of faults, the violation, and the earlier faults.
//!
//! It has a line of its own above the key, the rest of the key's last row, and rows below that, so it never moves the picture.

use super::Composed;
use super::cuts::{CutLink, broken_line};
use super::key::{self, ENDS, Entry, ROW, SYMBOL};
use super::messages::{lost_arrow, plain_arrow};
use super::partition::side_box;
use super::rect::Rect;
use super::sheet::{BOLD, Sheet, TEXT, line};
use super::wires::{SPARSE_MESSAGES_MAX, Wire};
use crate::kit::picture::Label;
use crate::list::{Anchor, Item};
use crate::model::{Fate, Tone};
use crate::palette::Paint;
use crate::path::Path;
use crate::stage::glyphs;
use crate::{Lang, say, word};

const GAP: f64 = 10.0;

pub(super) struct Footer {
    pub items: Vec<Item>,
    pub height: f64,
    pub explains_links: bool,
}

/// The room that is left.
struct Strips {
    own_line: Rect,
    /// The rest of the key's last row, and the rows below it.
    after_key: Vec<Rect>,
    width: f64,
}

impl Strips {
    /// Takes a place at the end of a strip, and leaves `kept` of the own line free.
    fn take(&mut self, width: f64, kept: f64) -> Option<Rect> {
        let mut strips =
            self.after_key.iter_mut().map(|strip| (strip, 0.0)).chain([(&mut self.own_line, kept)]);
        let (strip, _) = strips.find(|(strip, kept)| width + kept <= strip.width)?;
        let place = Rect::new(strip.right() - width, strip.y, width, strip.height);
        strip.width -= width + GAP;
        Some(place)
    }

    /// Places the first of these texts that leaves `kept` of the own line free.
    fn first_of<'a>(
        &mut self,
        forms: &[&'a str],
        width: impl Fn(&str) -> f64,
        kept: f64,
    ) -> Option<(&'a str, Rect)> {
        forms.iter().find_map(|text| Some((*text, self.take(width(text), kept)?)))
    }

    /// Places what a reader needs to understand a mark. It displaces the earlier faults, and then adds a row.
    fn needed(&mut self, entry: Entry, kept: f64) -> Option<Item> {
        let meaning = entry.meaning.clone();
        let (long, short) = (meaning.text.as_str(), meaning.short.as_ref().unwrap_or(&meaning.text).as_str());
        let width = |text: &str| entry.width_with(text);
        // On a narrow stage, a long entry would leave no room for the others.
        let forms = if self.width < super::MEDIUM_MIN { [short, short] } else { [long, short] };
        let found = self.first_of(&forms, width, kept).or_else(|| self.first_of(&[short], width, 0.0));
        let (text, place) = found.or_else(|| {
            self.add_row();
            self.first_of(&[short], width, 0.0)
        })?;
        Some(entry.item(text.to_owned(), (place.x, place.center().1)))
    }

    fn add_row(&mut self) {
        self.after_key.push(Rect::new(0.0, self.bottom(), self.width, ROW));
    }

    fn bottom(&self) -> f64 {
        self.after_key.last().map_or(ROW, |strip| strip.bottom())
    }
}

impl Composed {
    /// The key, below the line of earlier faults.
    pub(super) fn footer(&self, sheet: &Sheet<'_>, width: f64, has_spare_row: bool) -> Footer {
        let (lang, messages) = (sheet.view.lang, &sheet.frame.stage.messages);
        let has_lost = match messages.len() > SPARSE_MESSAGES_MAX {
            true => messages.iter().any(|message| message.fate == Fate::Lost),
            false => self.wires.iter().any(|wire| wire.has(Fate::Lost)),
        };
        let (mut items, after_key) = key::draw(sheet, &self.picture, width, has_lost);
        let mut strips =
            Strips { own_line: Rect::new(0.0, 0.0, width, ROW), after_key: vec![after_key], width };
        if has_spare_row {
            strips.add_row();
        }
        let mut entries = self.entries_of_faults(sheet, width);
        entries.extend((has_lost && !key::lists_lost(width)).then(|| key::lost(lang)));
        entries.extend(self.missing_pill(lang).map(|text| {
            let is_lost =
                self.wires.first().and_then(Wire::first).is_some_and(|first| first.fate == Fate::Lost);
            let arrow = if is_lost { lost_arrow(&ENDS) } else { plain_arrow(&ENDS, Paint::Member) };
            Entry::new("unnamed", Item::group(arrow), SYMBOL, text)
        }));
        let faults = &self.picture.faults;
        let kept = earlier(faults, 1, true, lang).map_or(0.0, |text| TEXT.width(&text) + GAP);
        let for_entries: f64 = entries.iter().map(|entry| entry.least_width() + GAP).sum();
        items.extend(banner(sheet, &mut strips, kept));
        let kept = if width < super::MEDIUM_MIN { kept } else { kept + for_entries };
        items.extend(entries.into_iter().filter_map(|entry| strips.needed(entry, kept)));
        // More faults are better than their times.
        let counts = (1..=faults.len().min(6)).rev().flat_map(|count| [(count, false), (count, true)]);
        let mut texts = counts.filter_map(|(count, is_short)| earlier(faults, count, is_short, lang));
        if let Some(text) = texts.find(|text| TEXT.width(text) <= strips.own_line.width) {
            let place = strips.own_line.take_left(TEXT.width(&text) + GAP);
            items.push(line((place.x, place.center().1), text, TEXT, Anchor::Start).class("faults"));
        }
        let links = self.entry_of_links(&mut strips, lang);
        let explains_links = links.is_some();
        items.extend(links.into_iter().chain(self.undrawn(sheet, &mut strips)));
        Footer { items, height: strips.bottom() + 3.0, explains_links }
    }

    fn entry_of_links(&self, strips: &mut Strips, lang: Lang) -> Option<Item> {
        self.picture.links.first()?;
        let forms =
            [word!(lang, "usual path of messages", "消息的常规路径"), word!(lang, "usual path", "常规路径")];
        let entry = Entry::new("mesh", Item::path(Path::through(ENDS)).stroke(Paint::Lane, 2.0), SYMBOL, "");
        let (text, place) = strips.first_of(&forms, |text| entry.width_with(text), 0.0)?;
        Some(entry.item(text.to_owned(), (place.x, place.center().1)))
    }

    fn entries_of_faults(&self, sheet: &Sheet<'_>, width: f64) -> Vec<Entry> {
        let (lang, mut entries) = (sheet.view.lang, Vec::new());
        if sheet.has_side_tags {
            let half = |(side, x)| side_box(Rect::around((x, 0.0), 8.0, 10.0).item(3.0), side);
            let meaning = Label::or(
                word!(lang, "partition: no message crosses sides", "网络分区：两侧互不相通"),
                word!(lang, "partition", "网络分区"),
            );
            entries.push(Entry::new(
                "side",
                Item::group([(0, -5.0), (1, 5.0)].map(half).into()),
                SYMBOL,
                meaning,
            ));
        }
        let lines: Vec<&CutLink> = self.cuts.iter().filter(|link| link.tag.is_none()).collect();
        if !lines.is_empty() {
            let name = word!(lang, "cut link", "链路切断");
            let ends = lines.iter().map(|CutLink { cut, .. }| {
                let sign = if cut.both_ways { "–" } else { "→" };
                format!("{} {sign} {}", self.name_of(cut.from), self.name_of(cut.to))
            });
            let ends = ends.collect::<Vec<_>>().join(", ");
            let is_short = TEXT.width(&ends) <= width / 3.0;
            let meaning = if is_short { Label::or(format!("{name} {ends}"), name) } else { name.into() };
            entries.push(Entry::new("cut", Item::group(broken_line(&ENDS)), SYMBOL, meaning));
        }
        if sheet.frame.stage.messages.iter().any(|message| message.fate == Fate::Held) {
            entries.push(Entry::new("held", glyphs::pause(), SYMBOL, word!(lang, "held", "已扣留")));
        }
        entries
    }

    /// Counts the messages that had no room.
    fn undrawn(&self, sheet: &Sheet<'_>, strips: &mut Strips) -> Option<Item> {
        let (messages, view) = (&sheet.frame.stage.messages, sheet.view);
        self.wires.first()?;
        let drawn: usize = self.wires.iter().map(|wire| wire.branches.len()).sum();
        let count = self.visible(messages, view).len().checked_sub(drawn).filter(|count| *count > 0)?;
        let (lang, s) = (view.lang, if count == 1 { "" } else { "s" });
        let long = say!(lang, "not drawn: {count} other message{s}", "未画出：另有 {count} 条消息");
        let short = say!(lang, "{count} message{s} not drawn", "{count} 条消息未画出");
        let (text, place) = strips.first_of(&[&long, &short], |text| TEXT.width(text), 0.0)?;
        Some(
            line((place.right(), place.center().1), text, TEXT, Anchor::End)
                .class("undrawn")
                .fill(Paint::Muted),
        )
    }
}

/// The latest faults, oldest first.
fn earlier(faults: &[Label], count: usize, is_short: bool, lang: Lang) -> Option<String> {
    let (older, latest) = faults.split_at_checked(faults.len().checked_sub(count)?)?;
    let texts = latest.iter().map(|fault| fault.short.as_ref().filter(|_| is_short).unwrap_or(&fault.text));
    let texts = (!older.is_empty()).then_some("…").into_iter().chain(texts.map(String::as_str));
    let list = texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" · ");
    Some(say!(lang, "Earlier: {list}", "此前：{list}"))
}

/// Names the violation or hazard. It leaves `kept` of the own line to the latest fault if it has another place.
fn banner(sheet: &Sheet<'_>, strips: &mut Strips, kept: f64) -> Option<Item> {
    let (lang, annotations) = (sheet.view.lang, &sheet.frame.annotations);
    let (long, short, tone, class) = match (annotations.violated(), annotations.hazard()) {
        (Some(name), _) => {
            let long = say!(lang, "Property “{name}” violated", "违反了性质“{name}”");
            (long, say!(lang, "Violated: {name}", "违反：{name}"), Tone::Bad, "violation")
        }
        (None, hazard) => {
            let hazard = hazard?;
            (say!(lang, "Hazard: {hazard}", "隐患：{hazard}"), hazard.to_owned(), Tone::Leader, "hazard")
        }
    };
    let (short, width) = (BOLD.fit(&short, strips.width - 12.0), |text: &str| BOLD.width(text) + 12.0);
    let forms = [long.as_str(), short.as_str()];
    let (text, place) =
        strips.first_of(&forms, width, kept).or_else(|| strips.first_of(&forms, width, 0.0))?;
    // A hazard can name a user's file, which has any length.
    let text = line(place.center(), text, BOLD, Anchor::Middle).class("value").fill(Paint::on(tone));
    Some(Item::group(vec![place.item(5.0).fill(Paint::solid(tone)), text]).class(class))
}

#[cfg(test)]
mod tests {
    use super::{Label, Lang, earlier};

    #[test]
    fn older_faults_give_way_to_the_latest() {
        let faults = [Label::from("1 s n1 crashed"), Label::or("2 s broker 2 paused", "n2 paused")];
        let text = |count, is_short| earlier(&faults, count, is_short, Lang::En);
        assert_eq!(text(2, false).as_deref(), Some("Earlier: 1 s n1 crashed · 2 s broker 2 paused"));
        assert_eq!(text(1, true).as_deref(), Some("Earlier: … · n2 paused"));
        assert_eq!(text(3, true), None);
    }
}
