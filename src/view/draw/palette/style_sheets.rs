//! Generates the style sheets of the palette, and checks that the committed files are current.

use std::path::Path;

use super::{CYCLE, Paint, Tone};

const HEADER: &str = "/* Generated from src/view/draw/palette.rs by `LAMPLIGHT_WRITE=1 cargo test -p lamplight-draw palette`. */";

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

/// Rules that define one custom property for each paint. `fallback` overrides `value`, and forced colours
/// override both.
fn properties(selector: &str, value: impl Fn(Paint) -> String, fallback: &str) -> String {
    let paints = || Paint::ALL.iter().copied();
    let normal: String = paints().map(|paint| format!("  --{}: {};\n", paint.name(), value(paint))).collect();
    let forced: String =
        paints().filter_map(|paint| Some(format!("    --{}: {};\n", paint.name(), forced(paint)?))).collect();
    let forced = format!("@media (forced-colors: active) {{\n  {selector} {{\n{forced}  }}\n}}\n");
    format!("{selector} {{\n{normal}}}\n{fallback}{forced}")
}

/// The page's colours for browsers without `light-dark()`, such as Safari before 17.5. Print is always light.
fn page_fallback() -> String {
    let rule = |media: &str, selector: &str, value: fn(Paint) -> &'static str| {
        let values: String =
            Paint::ALL.iter().map(|&paint| format!(" --{}: {};", paint.name(), value(paint))).collect();
        format!("  @media {media} {{ {selector} {{{values} }} }}\n")
    };
    let prefers_dark = "screen and (prefers-color-scheme: dark)";
    let rules = [
        rule("all", ":root", Paint::light),
        rule("screen", ":root:where([data-theme=\"dark\"])", Paint::dark),
        rule(prefers_dark, ":root:where(:not([data-theme=\"light\"]))", Paint::dark),
    ];
    format!("@supports not (color: light-dark(#000,#fff)) {{\n{}}}\n", rules.concat())
}

fn page() -> String {
    let mut css = format!("{HEADER}\n\n:root {{ color-scheme: light dark; }}\n");
    for theme in ["light", "dark"] {
        css += &format!(":root[data-theme=\"{theme}\"] {{ color-scheme: {theme}; }}\n");
    }
    css += &properties(":root", Paint::light_dark, &page_fallback());
    for (name, tone) in tones() {
        let [line, soft, on] =
            [Paint::line, Paint::soft, Paint::on].map(|paint| format!("var(--{})", paint(tone).name()));
        let soft = if tone == Tone::Absent { "transparent" } else { &soft };
        css += &format!(".tone-{name} {{ --tone: {line}; --tone-soft: {soft}; --on-tone: {on}; }}\n");
    }
    css
}

fn constant(name: &str, paint: Paint) -> String {
    format!("export const {name} = \"{}\";\n", paint.light_dark())
}

/// The colours that the widget's loader needs. The public names are not defined on `:host`, where they would hide
/// the values that it inherits. The unprefixed names are defined on `.palette` only, so that they do not shadow
/// the embedding page's own properties in its `::part()` rules.
fn widget_public() -> String {
    let host = PUBLIC
        .map(|(name, paint)| format!("  --_{name}: var(--lamplight-{name}, {});\n", paint.light_dark()))
        .concat();
    let figure = PUBLIC.map(|(name, _)| format!("  --lamplight-{name}: var(--_{name});\n")).concat();
    let palette =
        PUBLIC.map(|(name, paint)| format!("  --{}: var(--lamplight-{name});\n", paint.name())).concat();
    let css = format!(":host {{\n{host}}}\nfigure {{\n{figure}}}\n.palette {{\n{palette}}}\n");
    format!("{HEADER}\n\nexport const PUBLIC_COLOURS = `\n{css}`;\n\n{}", constant("BAD", Paint::Bad))
}

/// All colours of a live figure.
fn widget() -> String {
    let value = |paint: Paint| match PUBLIC.iter().find(|(_, public)| *public == paint) {
        Some((name, _)) => format!("var(--lamplight-{name})"),
        None => paint.light_dark(),
    };
    let css = properties(".palette", value, "");
    let constants = [("GOOD", Paint::Good), ("GOOD_SOFT", Paint::GoodSoft), ("BAD", Paint::Bad)]
        .map(|(name, paint)| constant(name, paint))
        .concat();
    format!("{HEADER}\n\nexport const PALETTE = `\n{css}`;\n\n{constants}")
}

#[test]
fn the_generated_style_sheets_are_current() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let files = [
        ("styles/colours.css", page()),
        ("src/web/embed/public-colours.ts", widget_public()),
        ("src/web/embed/palette.ts", widget()),
    ];
    for (file, expected) in files {
        let path = root.join(file);
        if std::env::var("LAMPLIGHT_WRITE").as_deref() == Ok("1") {
            std::fs::write(&path, &expected).unwrap();
        }
        let found = std::fs::read_to_string(path).unwrap();
        assert!(found == expected, "{file} is stale: run this test with LAMPLIGHT_WRITE=1");
    }
}
