//! The tours that the site has. The site build links each from the document.

use super::dom;

/// The query parameter that names the protocol whose tour is open.
pub(crate) const PARAMETER: &str = "tour";

fn address(protocol: &str) -> Option<String> {
    let is_name = protocol.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    dom::find(&format!("link[rel=tour][data-protocol=\"{protocol}\"]"))
        .filter(|_| is_name)?
        .get_attribute("href")
}

pub(crate) fn exists(protocol: &str) -> bool {
    address(protocol).is_some()
}

/// The script of a protocol's tour.
pub(crate) async fn fetch(protocol: &str) -> Option<String> {
    dom::fetch_text(&address(protocol)?).await
}
