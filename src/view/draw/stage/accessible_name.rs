//! What assistive technology calls a node or a message.

use crate::list::{Item, Shape};

/// The description, followed by the visible text in its order unless that is part of it (WCAG 2.5.3, Label in Name).
pub(super) fn spoken(description: &str, items: &[Item]) -> String {
    let mut texts = Vec::new();
    collect_texts(items, &mut texts);
    // The document has no space between two texts of a picture, and only punctuation is ignored when the two are compared.
    let visible = texts.join(";");
    if description.contains(&visible) { description.to_owned() } else { format!("{description}; {visible}") }
}

fn collect_texts<'a>(items: &'a [Item], texts: &mut Vec<&'a str>) {
    for item in items {
        match &item.shape {
            Shape::Text { text, .. } if !text.trim().is_empty() => texts.push(text.trim()),
            _ => collect_texts(item.children(), texts),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::list::{Anchor, Font};

    fn row(texts: &[&str]) -> Item {
        let font = Font { size: 12.0, weight: 400 };
        Item::group(texts.iter().map(|text| Item::text((0.0, 0.0), *text, font, Anchor::Start)).collect())
    }

    #[test]
    fn a_name_has_all_visible_text_in_order() {
        let rows = [row(&["shard A"]), row(&["alice", "100 @0"]), row(&["bob", "100 @0"])];
        assert_eq!(spoken("shard A, up", &rows), "shard A, up; shard A;alice;100 @0;bob;100 @0");
        assert_eq!(spoken("shard A, up", &rows[..1]), "shard A, up");
    }
}
