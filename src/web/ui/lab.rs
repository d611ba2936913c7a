//! The page's side of the lab panel, a script that loads on demand (`src/tools/lab/panel/`). It sends the same requests as the
//! [analysis tools](super::analysis).

use yew::prelude::*;

use super::dom;
use crate::scene::Lang;
use crate::scene::model::SourceSpot;
use crate::word;

pub(crate) const PROTOCOL: &str = "lab";

pub(crate) fn element(lang: Lang, link: &str, cursor: u32, spots: &[SourceSpot]) -> Html {
    let lines = Vec::from_iter(spots.iter().map(|spot| spot.line.to_string())).join(" ");
    html! {
        <lamplight-lab role="region" aria-label={word!(lang, "Lab", "实验")} lang={lang.tag()} link={link.to_owned()}
            cursor={cursor.to_string()} {lines} />
    }
}

/// Whether a source location is in a lab's program, which is not a file of the site.
pub(crate) fn is_program(file: &str) -> bool {
    file.ends_with(".js")
}

/// The program of the open run, once the panel has read it from the link.
pub(crate) fn program() -> Option<String> {
    dom::find("lamplight-lab")?.get_attribute("data-program")
}

/// Tells the panel that the reader wants to share. Returns true if the editor shows another program than the run has:
/// the panel then runs that program, and asks for the dialog itself.
pub(crate) fn runs_edits_to_share() -> bool {
    dom::find("lamplight-lab").is_some_and(|panel| dom::is_prevented(&panel, "lamplight-share"))
}
