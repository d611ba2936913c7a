//! A row of buttons and sliders.

use super::rect::{Extent, Rect};
use super::sheet::{BOLD, Sheet, TEXT, line, whole};
use crate::kit::control::{Input, InputKind};
use crate::kit::picture::key_ring::InputGroup;
use crate::list::{Anchor, Font, Item};
use crate::palette::Paint;

const TITLE_HEIGHT: f64 = 15.0;
const TARGET: f64 = 44.0;
pub(super) const EXTENT: Extent = Extent { min: TITLE_HEIGHT + TARGET, max: TITLE_HEIGHT + TARGET };
/// Both hosts give the native slider a thumb of this width.
const THUMB: f64 = 24.0;
/// A narrower row leaves out the optional groups.
const COMPLETE_MIN: f64 = 440.0;
const FACE: Font = Font::regular(14.0);

fn is_slider(group: &InputGroup) -> bool {
    matches!(group.inputs.as_slice(), [(_, Some(Input { kind: InputKind::Slider { .. }, .. }))])
}

/// The slider takes the width that the buttons leave.
pub(super) fn draw(sheet: &mut Sheet<'_>, groups: &[InputGroup], mut rect: Rect) {
    let is_complete = rect.width >= COMPLETE_MIN;
    let gap = if is_complete { 20.0 } else { 8.0 };
    let groups = Vec::from_iter(groups.iter().filter(|group| is_complete || !group.is_optional));
    let fixed = |group: &InputGroup| TARGET * group.inputs.len() as f64;
    let buttons: f64 = groups.iter().filter(|it| !is_slider(it)).map(|it| fixed(it) + gap).sum();
    let rest = rect.width - buttons;
    sheet.occupy(rect);
    for group in groups {
        let mut place = rect.take_left(if is_slider(group) { rest } else { fixed(group) });
        rect.take_left(gap);
        let title = place.take_top(TITLE_HEIGHT);
        let value = BOLD.width(&group.value);
        let text = whole(&group.title, TEXT, title.width + gap - value - 6.0).unwrap_or_default();
        let y = title.center().1 - 1.0;
        sheet.push(line((title.x, y), text, TEXT, Anchor::Start).fill(Paint::Muted));
        sheet.push(
            line((title.x + TEXT.width(text) + 4.0, y), &group.value, BOLD, Anchor::Start).fill(Paint::Ink),
        );
        if !is_slider(group) {
            sheet.push(place.inset(0.0, 1.0).item(9.0).fill(Paint::Raised).stroke(Paint::Edge, 1.0));
        }
        for (at, (face, input)) in group.inputs.iter().enumerate() {
            let own = place.take_left(if is_slider(group) { rest } else { TARGET });
            draw_input(sheet, face, input.as_ref(), own);
            input.iter().for_each(|input| sheet.place_input(format!("{} {at}", group.key), own, input));
        }
    }
}

fn draw_input(sheet: &mut Sheet<'_>, face: &str, input: Option<&Input>, rect: Rect) {
    match input.map(|input| &input.kind) {
        Some(InputKind::Slider { values, index, .. }) => {
            let (left, length, y) = (rect.x + THUMB / 2.0, rect.width - THUMB, rect.center().1);
            let x = left + length * *index as f64 / values.len().saturating_sub(1).max(1) as f64;
            sheet.push(Item::line((left, y), (left + length, y)).stroke(Paint::Muted, 3.0).round());
            sheet.push(Item::circle((x, y), THUMB / 2.0).fill(Paint::Amber).stroke(Paint::AmberText, 1.2));
        }
        Some(InputKind::Choice { is_chosen: true, .. }) => {
            sheet.push(rect.inset(0.5, 1.5).item(9.0).stroke(Paint::Ink, 1.6));
            sheet.push(line(rect.center(), face, Font::bold(13.0), Anchor::Middle).fill(Paint::Ink));
        }
        kind => {
            let ink = if kind.is_some() { Paint::Ink } else { Paint::Absent };
            sheet.push(line(rect.center(), face, FACE, Anchor::Middle).fill(ink));
        }
    }
}
