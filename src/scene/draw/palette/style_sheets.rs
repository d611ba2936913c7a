//! Generates the style sheets of the palette, and checks that the committed files are current.

use std::path::Path;

use super::{CYCLE, Paint, Tone};

const HEADER: &str = "/* Generated from src/scene/draw/palette.rs by `LAMPLIGHT_WRITE=1 cargo test -p lamplight-scene palette`. */";

/// The colours that an embedding page can override, as `--lamplight-NAME`.
const PUBLIC: [(&str, Paint); 8] = [
    ("paper", Paint::Paper),
    ("raised", Paint::Raised),
    ("ink", Paint::Ink),
    ("muted", Paint::Muted),
    ("edge", Paint::Edge),
    ("mesh", Paint::Lane),
    ("focus", Paint::Focus),
    ("accent", Paint::Cursor),
];

fn tones() -> Vec<(String, Tone)> {
    [Tone::Plain, Tone::Member, Tone::Contender, Tone::Leader, Tone::Good, Tone::Bad, Tone::Absent]
        .into_iter()
        .chain((0..).take(CYCLE).map(Tone::Era))
        .chain((0..).take(CYCLE).map(Tone::Owner))
        .map(|tone| (format!("{tone:?}").to_lowercase().replace(['(', ')'], ""), tone))
        .collect()
}

/// The system colour that replaces a paint in forced-colours mode. Browsers do not force SVG or canvas colours.
fn forced(paint: Paint) -> Option<&'static str> {
    use Paint::*;
    match paint {
        Paper | OnMember | OnContender | OnGood | OnBad => Some("Canvas"),
        Ink | Muted | Member | Contender | Good | Bad => Some("CanvasText"),
        Hairline | Lane | Edge | Absent => Some("GrayText"),
        Amber | Cursor | Focus => Some("Highlight"),
        OnAmber | OnCursor => Some("HighlightText"),
        _ if tones().iter().any(|(_, tone)| Paint::soft(*tone) == paint) => Some("Canvas"),
        _ if tones().iter().any(|(_, tone)| Paint::text(*tone) == paint) => Some("CanvasText"),
        _ => None,
    }
}

/// Rules that define one custom property for each paint.
fn properties(selector: &str, value: impl Fn(Paint) -> String) -> String {
    let paints = || Paint::ALL.iter().copied();
    let normal: String = paints().map(|paint| format!("  --{}: {};\n", paint.name(), value(paint))).collect();
    let forced: String =
        paints().filter_map(|paint| Some(format!("    --{}: {};\n", paint.name(), forced(paint)?))).collect();
    format!(
        "{selector} {{\n{normal}}}\n@media (forced-colors: active) {{\n  {selector} {{\n{forced}  }}\n}}\n"
    )
}

fn page() -> String {
    let mut css = format!("{HEADER}\n\n:root {{ color-scheme: light dark; }}\n");
    for theme in ["light", "dark"] {
        css += &format!(":root[data-theme=\"{theme}\"] {{ color-scheme: {theme}; }}\n");
    }
    css += &properties(":root", Paint::light_dark);
    for (name, tone) in tones() {
        let [line, soft, on] =
            [Paint::line, Paint::soft, Paint::on].map(|paint| format!("var(--{})", paint(tone).name()));
        let soft = if tone == Tone::Absent { "transparent" } else { &soft };
        css += &format!(".tone-{name} {{ --tone: {line}; --tone-soft: {soft}; --on-tone: {on}; }}\n");
    }
    css
}

/// The unprefixed names are defined on `.palette` only, so that they do not shadow the embedding page's own
/// properties in its `::part()` rules.
fn widget() -> String {
    let public =
        PUBLIC.map(|(name, paint)| format!("  --lamplight-{name}: {};\n", paint.light_dark())).concat();
    let private = properties(".palette", |paint| match PUBLIC.iter().find(|(_, public)| *public == paint) {
        Some((name, _)) => format!("var(--lamplight-{name})"),
        None => paint.light_dark(),
    });
    let constants = [("GOOD", Paint::Good), ("GOOD_SOFT", Paint::GoodSoft), ("BAD", Paint::Bad)]
        .map(|(name, paint)| format!("export const {name} = \"{}\";\n", paint.light_dark()))
        .concat();
    format!("{HEADER}\n\nexport const PALETTE = `\n:host {{\n{public}}}\n{private}`;\n\n{constants}")
}

#[test]
fn the_generated_style_sheets_are_current() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for (file, expected) in [("styles/colours.css", page()), ("src/embed/palette.ts", widget())] {
        let path = root.join(file);
        if std::env::var("LAMPLIGHT_WRITE").as_deref() == Ok("1") {
            std::fs::write(&path, &expected).unwrap();
        }
        let found = std::fs::read_to_string(path).unwrap();
        assert!(found == expected, "{file} is stale: run this test with LAMPLIGHT_WRITE=1");
    }
}
