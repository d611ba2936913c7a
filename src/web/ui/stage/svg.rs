//! Elements of the picture that are made and written here, past Yew.

use web_sys::Element;

use crate::ui::dom::{self, set_attribute};

/// An element with these attributes. Nothing if the browser makes none.
pub(crate) fn element(name: &str, attributes: &[(&str, &str)]) -> Option<Element> {
    let element = dom::document().create_element_ns(Some("http://www.w3.org/2000/svg"), name).ok()?;
    for (name, value) in attributes {
        set_attribute(&element, name, value);
    }
    Some(element)
}

/// A length or place, to a tenth of a pixel.
pub(crate) fn tenths(value: f64) -> String {
    // Much quicker than writing it as a fraction.
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    format!("{sign}{}.{}", tenths.abs() / 10, tenths.abs() % 10)
}

/// A part of a whole, to a thousandth of it.
pub(crate) fn thousandths(value: f64) -> String {
    let thousandths = (value * 1000.0).round() as u32;
    format!("{}.{:03}", thousandths / 1000, thousandths % 1000)
}

/// The transformation that moves something to a place.
pub(crate) fn translate((x, y): (f64, f64)) -> String {
    format!("translate({} {})", tenths(x), tenths(y))
}
