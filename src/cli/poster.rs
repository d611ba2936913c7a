//! The static picture that stands where a figure will be: light in a light page and dark in a dark one.

use crate::scene::draw::Paint;
use crate::scene::svg;

/// The picture with a dark colour beside each light one.
pub fn in_both_themes(picture: &str) -> String {
    let picture = picture.replacen("<svg ", r#"<svg style="color-scheme:light dark" "#, 1);
    // Quotes in text are escaped, so only attribute values match.
    Paint::ALL.iter().fold(picture, |picture, paint| {
        picture.replace(&format!("=\"{}\"", paint.light()), &format!("=\"{}\"", paint.light_dark()))
    })
}

/// A picture as an element of HTML that needs no other file, in one line.
pub fn as_image(picture: &str, text: &str) -> String {
    use base64::Engine as _;
    let (width, height) = svg::SIZE;
    let data = base64::engine::general_purpose::STANDARD.encode(in_both_themes(picture));
    let text = crate::scene::ink::escape(text).replace('\n', " ");
    format!(r#"<img width="{width}" height="{height}" alt="{text}" src="data:image/svg+xml;base64,{data}">"#)
}
