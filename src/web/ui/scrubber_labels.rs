//! The words above the scrubber's markers, as many as fit without overlapping.

use std::rc::Rc;

use yew::prelude::*;

use super::stage::px;
use crate::scene::Lang;
use crate::scene::model::{Mark, MarkKind};
use crate::scene::names::around;
use crate::sim::Address;
use crate::{say, word};

/// What the stage calls each node and client.
pub(crate) type Names = Rc<[(Address, String)]>;

/// The least space between two labels, in pixels.
const GAP: f64 = 8.0;

/// The horizontal extent of a label, in pixels.
pub(crate) struct Label {
    pub from: f64,
    pub to: f64,
}

/// A generous estimate of a label's width, in pixels.
pub(crate) fn text_width(text: &str) -> f64 {
    text.chars().map(|letter| if letter.is_ascii() { 6.8 } else { 12.0 }).sum()
}

/// Labels markers, each given with its position, in the space that `taken` leaves. Violations are placed first.
pub(crate) fn of_marks(
    marks: &[(f64, &Mark)],
    mut taken: Vec<Label>,
    names: &Names,
    width: f64,
    lang: Lang,
) -> Html {
    let (violations, others): (Vec<_>, Vec<_>) =
        marks.iter().partition(|(_, mark)| mark.kind == MarkKind::Violation);
    let place = |(x, mark): &(f64, &Mark)| {
        let text = text(mark, names, lang)?;
        let length = text_width(&text);
        let is_free = |from: &f64| {
            *from >= 0.0
                && from + length <= width
                && taken.iter().all(|other| from + length + GAP <= other.from || other.to + GAP <= *from)
        };
        let from = [x - length / 2.0, x - GAP, x + GAP - length].into_iter().find(is_free)?;
        taken.push(Label { from, to: from + length });
        let is_harm = matches!(mark.kind, MarkKind::Crash | MarkKind::Violation);
        let class = classes!("tape-label", is_harm.then_some("is-bad"));
        Some(html! { <text {class} x={px(from + length / 2.0)} y="13" text-anchor="middle">{ text }</text> })
    };
    violations.into_iter().chain(others).filter_map(place).collect()
}

fn text(mark: &Mark, names: &Names, lang: Lang) -> Option<String> {
    let name = names.iter().find(|(address, _)| Some(*address) == mark.address).map(|(_, name)| name);
    Some(match (mark.kind, name) {
        (MarkKind::Crash, Some(name)) => {
            around(name, lang, &|name| say!(lang, "{name} crashes", "{name} 崩溃"))
        }
        (MarkKind::Restart, Some(name)) => {
            around(name, lang, &|name| say!(lang, "{name} restarts", "{name} 重启"))
        }
        (MarkKind::Network, _) => word!(lang, "network changes", "网络变化").to_owned(),
        (MarkKind::Violation, _) => word!(lang, "violation", "违反不变式").to_owned(),
        _ => return None,
    })
}
