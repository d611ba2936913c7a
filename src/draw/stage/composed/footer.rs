//! What comes and goes beside the key: the marks of faults, the violation, and the earlier faults.
//!
//! It has a line of its own above the key and the rest of the key's last row, so it never moves the picture.

use super::Composed;
use super::cuts::{CutLink, broken_line};
use super::key::{self, ENDS, Entry, ROW, SYMBOL};
use super::messages::{lost_arrow, plain_arrow};
use super::partition::side_box;
use super::rect::Rect;
use super::sheet::{BOLD, Sheet, TEXT, line};
use crate::kit::picture::Label;
use crate::list::{Anchor, Item};
use crate::model::{Fate, Tone};
use crate::palette::Paint;
use crate::path::Path;
use crate::sim::Address;
use crate::stage::glyphs;
use crate::{Lang, say, word};

const GAP: f64 = 10.0;

/// The room that is left.
struct Strips {
    own_line: Rect,
    after_key: Rect,
}

impl Strips {
    /// Takes a place at the end of either strip, and leaves `kept` of the own line free.
    fn take(&mut self, width: f64, kept: f64) -> Option<Rect> {
        let strips = [(&mut self.after_key, 0.0), (&mut self.own_line, kept)];
        let (strip, _) = strips.into_iter().find(|(strip, kept)| width + kept <= strip.width)?;
        let place = Rect::new(strip.right() - width, strip.y, width, strip.height);
        strip.width -= width + GAP;
        Some(place)
    }

    /// Places an entry. Its long form must leave `kept` of the own line free, and its short form `kept_at_least`.
    fn entry(&mut self, entry: Entry, (kept, kept_at_least): (f64, f64)) -> Option<Item> {
        let Label { text, short } = &entry.meaning;
        let forms = [(text, kept), (short.as_ref().unwrap_or(text), kept_at_least)];
        let (text, place) = forms
            .into_iter()
            .find_map(|(text, kept)| Some((text.clone(), self.take(entry.width_with(text), kept)?)))?;
        Some(entry.item(text, (place.x, place.center().1)))
    }
}

impl Composed {
    /// The key, below the line of earlier faults.
    pub(super) fn footer(&self, sheet: &Sheet<'_>, width: f64) -> Vec<Item> {
        let lang = sheet.view.lang;
        let has_lost = sheet.frame.stage.messages.iter().any(|message| message.fate == Fate::Lost)
            && (self.wires.is_empty() || self.wires.iter().any(|wire| wire.is(Fate::Lost)));
        let (mut items, after_key) = key::draw(sheet, &self.picture, width, has_lost);
        let mut strips = Strips { own_line: Rect::new(0.0, 0.0, width, ROW), after_key };
        let mut entries = self.entries_of_faults(sheet, width);
        entries.extend((has_lost && !key::lists_lost(width)).then(|| key::lost(lang)));
        let missing = self.missing_pill(lang).map(|text| {
            let is_lost = self.wires.first().is_some_and(|wire| wire.is(Fate::Lost));
            let arrow = if is_lost { lost_arrow(&ENDS) } else { plain_arrow(&ENDS, Paint::Member) };
            Entry::new("unnamed", Item::group(arrow), SYMBOL, text)
        });
        let faults = &self.picture.faults;
        let kept = earlier(faults, 1, true, lang).map_or(0.0, |text| TEXT.width(&text) + GAP);
        let for_entries: f64 = entries.iter().map(|entry| entry.least_width() + GAP).sum();
        items.extend(banner(sheet, &mut strips, for_entries, kept));
        // On a narrow stage, a long entry would leave no room for the others.
        let for_all = if width < super::MEDIUM_MIN { width } else { kept + for_entries };
        items.extend(
            entries.into_iter().chain(missing).filter_map(|entry| strips.entry(entry, (for_all, 0.0))),
        );
        // More faults are better than their times.
        let counts = (1..=faults.len().min(6)).rev().flat_map(|count| [(count, false), (count, true)]);
        let mut texts = counts.filter_map(|(count, is_short)| earlier(faults, count, is_short, lang));
        if let Some(text) = texts.find(|text| TEXT.width(text) <= strips.own_line.width) {
            let place = strips.own_line.take_left(TEXT.width(&text) + GAP);
            items.push(line((place.x, place.center().1), text, TEXT, Anchor::Start).class("faults"));
        }
        if !self.picture.links.is_empty() {
            let symbol = Item::path(Path::through(ENDS)).stroke(Paint::Lane, 2.0);
            let entry = Entry::new("mesh", symbol, SYMBOL, word!(lang, "data path", "数据路径"));
            items.extend(strips.entry(entry, (0.0, 0.0)));
        }
        items.extend(self.undrawn(sheet, &mut strips));
        items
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
        if !self.cuts.is_empty() {
            let name = word!(lang, "cut link", "链路切断");
            let list = |name_of: &dyn Fn(Address) -> String| {
                let ends = self.cuts.iter().map(|CutLink { cut, .. }| {
                    format!(
                        "{}{}{}",
                        name_of(cut.from),
                        if cut.both_ways { "–" } else { "→" },
                        name_of(cut.to)
                    )
                });
                ends.collect::<Vec<_>>().join(", ")
            };
            let names = Some(list(&|at| self.name_of(at))).filter(|names| TEXT.width(names) <= width / 3.0);
            let ends = names.unwrap_or_else(|| list(&|at| at.to_string()));
            let meaning = match self.cuts.len() {
                ..=3 => Label::or(format!("{name} {ends}"), name),
                _ => name.into(),
            };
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
        let count =
            self.visible(messages, view).len().saturating_sub(self.riders(&self.wires, messages, view).len());
        let text = match count {
            0 => return None,
            1 => word!(view.lang, "1 more message", "另有 1 条消息").to_owned(),
            _ => say!(view.lang, "{count} more messages", "另有 {count} 条消息"),
        };
        let place = strips.take(TEXT.width(&text), 0.0)?;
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

/// Names the violation or hazard, in a form that leaves room for the entries and the latest fault. A violation is named
/// even if none does, because the red frame needs words.
fn banner(sheet: &Sheet<'_>, strips: &mut Strips, for_entries: f64, for_fault: f64) -> Option<Item> {
    let (lang, annotations) = (sheet.view.lang, &sheet.frame.annotations);
    let kept = for_entries + for_fault;
    let (forms, tone, class) = match (annotations.violated(), annotations.hazard()) {
        (Some(name), _) => {
            let forms = vec![
                (say!(lang, "Property “{name}” violated", "违反了性质“{name}”"), kept),
                (say!(lang, "Property violated", "违反了性质"), kept),
                (say!(lang, "Violation", "违反性质"), 0.0),
            ];
            (forms, Tone::Bad, "violation")
        }
        (None, hazard) => {
            let long = say!(lang, "Hazard: {}", "隐患：{}", hazard?);
            (vec![(long, kept), (say!(lang, "Hazard", "隐患"), kept)], Tone::Leader, "hazard")
        }
    };
    let (place, text) = forms
        .into_iter()
        .find_map(|(text, kept)| Some((strips.take(BOLD.width(&text) + 12.0, kept)?, text)))?;
    let text = line(place.center(), text, BOLD, Anchor::Middle).fill(Paint::on(tone));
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
