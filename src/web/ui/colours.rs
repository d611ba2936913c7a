//! The colours of the style sheet, for what is painted on a canvas.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::dom;
use crate::scene::draw::Paint;

/// The colours as they are at present, in light or dark.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Colours {
    /// In the order of [`Paint::ALL`].
    paints: Vec<String>,
    /// The typeface of the page.
    pub font: String,
}

impl Colours {
    /// Reads them from the document: the style sheet computes them, `light-dark()` and all.
    pub(crate) fn read() -> Colours {
        let Some(probe) = probe() else { return Colours::default() };
        let style = dom::window().get_computed_style(&probe).ok().flatten();
        let computed =
            |name| style.as_ref().and_then(|style| style.get_property_value(name).ok()).unwrap_or_default();
        let read = |paint: &Paint| {
            let _ = probe.style().set_property("color", &format!("var(--{})", paint.name()));
            computed("color")
        };
        let colours =
            Colours { paints: Paint::ALL.iter().map(read).collect(), font: computed("font-family") };
        probe.remove();
        colours
    }

    /// The CSS colour of a palette entry.
    pub(crate) fn paint(&self, paint: Paint) -> &str {
        self.paints.get(paint as usize).map_or("", String::as_str)
    }
}

fn probe() -> Option<HtmlElement> {
    let probe: HtmlElement = dom::document().create_element("span").ok()?.dyn_into().ok()?;
    probe.set_attribute("hidden", "").ok()?;
    // Where the system forces colours, the style sheet maps ours to them; forced, all would read the same.
    let _ = probe.style().set_property("forced-color-adjust", "none");
    gloo::utils::body().append_child(&probe).ok()?;
    Some(probe)
}
