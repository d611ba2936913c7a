//! The static picture that stands where a figure will be: light in a light page and dark in a dark one.

use crate::scene::draw::Paint;
use crate::scene::svg;

/// The picture with a dark color for each light one. A viewer that knows no media queries, such as CairoSVG, shows it light.
pub(crate) fn in_both_themes(picture: &str) -> String {
    let mut rules = String::new();
    for (paint, name) in Paint::ALL.iter().flat_map(|paint| [(paint, "fill"), (paint, "stroke")]) {
        let selector = format!(".lamplight-poster [{name}='{}']", paint.light());
        // Quotes in text are escaped, so only attribute values match.
        if picture.contains(&format!(" {name}=\"{}\"", paint.light())) && !rules.contains(&selector) {
            rules += &format!("{selector}{{{name}:{}}}", paint.dark());
        }
    }
    let style = format!("<style>@media (prefers-color-scheme:dark){{{rules}}}</style></svg>");
    picture.replacen("<svg ", r#"<svg class="lamplight-poster" "#, 1).replacen("</svg>", &style, 1)
}

/// A picture as an element of HTML that needs no other file, in one line.
pub(crate) fn as_image(picture: &str, text: &str) -> String {
    use base64::Engine as _;
    let (width, height) = svg::size_of(picture);
    let data = base64::engine::general_purpose::STANDARD.encode(in_both_themes(picture));
    let text = crate::scene::ink::escape(text).replace('\n', " ");
    format!(r#"<img width="{width}" height="{height}" alt="{text}" src="data:image/svg+xml;base64,{data}">"#)
}
