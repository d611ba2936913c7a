//! Figures whose script is a fenced block `lamplight`, or the file that `src` names.

use std::path::Path;

use base64::Engine as _;
use encoding_rs::UTF_8;
use lamplight_scenario::script::without_comments;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

use super::{Figure, find};
use crate::lang::Lang;
use crate::scene::ink::escape;
use crate::scene::player::ScriptSource;
use crate::scene::script::protocol_of;
use crate::scene::settings::{Setting, overrides};
use lamplight::scene::registry::PROTOCOLS;

/// What a `figure` line can set, as in `src/web/embed/figure-line.ts`.
const SCRIPT_ATTRIBUTES: &str = "start end until speed autoplay loop controls views drawing theme lang loading caption point challenge height";

/// The fences of a Markdown text. The `tag` of each is the whole block.
pub(in crate::cli) fn fences(markdown: &str, options: Options) -> Vec<Figure> {
    let mut figures = Vec::new();
    let mut open = None;
    for (event, tag) in Parser::new_ext(markdown, options).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                open = attributes_after("lamplight", &plain_info(&info)).map(|figure| Figure {
                    tag,
                    room: None,
                    is_fence: true,
                    ..figure
                });
            }
            Event::Text(text) => {
                if let Some(figure) = &mut open {
                    figure.file.get_or_insert_default().push_str(&text);
                }
            }
            Event::End(TagEnd::CodeBlock) => figures.extend(open.take()),
            _ => {}
        }
    }
    figures
}

/// A fence's info string with its language first, as `fenceInfo` in `src/web/embed/fence-marks.ts` reads it.
fn plain_info(info: &str) -> String {
    let braced = info.trim().strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or_default();
    let braced = braced.trim_start_matches(':');
    if !braced.split_whitespace().any(|word| [".lamplight", ".language-lamplight"].contains(&word)) {
        return info.to_owned();
    }
    let attributes = braced.split(' ').filter(|word| !word.starts_with(['.', '#']));
    format!("lamplight {}", Vec::from_iter(attributes).join(" "))
}

fn as_entity(letter: char) -> String {
    match letter {
        '&' | '<' | '>' | '"' | '*' | '_' | '`' | '[' | '\\' | '~' | '{' | '\n' => {
            format!("&#{};", u32::from(letter))
        }
        _ => letter.to_string(),
    }
}

/// Reads a line that is a word and then HTML attributes.
fn attributes_after(word: &str, line: &str) -> Option<Figure> {
    let (first, attributes) = line.trim().split_once([' ', '\t', ',']).unwrap_or((line.trim(), ""));
    first
        .eq_ignore_ascii_case(word)
        .then(|| find(&format!("<div><lamplight-cluster {attributes}></lamplight-cluster>")).pop())?
}

impl Figure {
    /// Whether its script is at an address that only the browser can resolve.
    pub(in crate::cli) fn is_remote(&self) -> bool {
        self.get("src").is_some_and(|src| src.starts_with('/') || src.contains(':'))
    }

    /// Reads `src` from beside the chapter, and adds the attributes of the script's `figure` lines.
    pub(in crate::cli) fn load(&mut self, chapter: &Path) -> Result<(), String> {
        if let Some(src) = self.get("src").filter(|_| !self.is_remote()) {
            let bytes =
                std::fs::read(chapter.with_file_name(src)).map_err(|why| format!("src={src:?}: {why}"))?;
            let (text, _, is_malformed) = UTF_8.decode(&bytes);
            if is_malformed {
                return Err(format!("src={src:?}: this is not text in UTF-8. Save it as UTF-8"));
            }
            self.file = Some(text.into_owned());
        }
        for line in self.file.iter().flat_map(|file| file.lines()) {
            let line = line.replace("\\\"", "&quot;").replace(['“', '”'], "\"");
            let line = line
                .rsplit_once(" #")
                .filter(|(_, rest)| !rest.contains('"'))
                .map_or(&*line, |(code, _)| code);
            for (name, value) in attributes_after("figure", line).into_iter().flat_map(|it| it.attributes) {
                if !SCRIPT_ATTRIBUTES.split(' ').any(|allowed| allowed == name) {
                    return Err(format!(
                        "unknown attribute {name:?} in a `figure` line; expected one of {SCRIPT_ATTRIBUTES}"
                    ));
                }
                if self.attributes.iter().all(|(written, _)| *written != name) {
                    self.attributes.push((name, value));
                }
            }
        }
        Ok(())
    }

    /// Refuses a false `expect`. An inline script without stops only gets a warning, because books of earlier releases can
    /// have one.
    pub(super) fn check_claims(&self, seed: Option<u64>, changes: &[Setting]) -> Result<(), String> {
        let Some(script) = self.file.as_deref().filter(|file| protocol_of(file).is_some()) else {
            return Ok(());
        };
        let mut report =
            ScriptSource::new(PROTOCOLS, script, seed).with_settings(overrides(changes)).run(Lang::En);
        report.run_forks(Lang::En);
        let has_stops = report.tour.is_some();
        if let Some(error) = report.error.take().filter(|_| has_stops) {
            return Err(error.text);
        }
        let is_strict = has_stops || self.is_fence || self.get("src").is_some();
        let failed = report.expectations.iter().find(|expectation| is_strict && !expectation.holds);
        failed.map_or(Ok(()), |failed| Err(failed.message.clone()))
    }

    /// Adds a guided figure's captions to its first picture. `src/tools/site/package/figures/still.ts` writes the same markup.
    pub(in crate::cli) fn with_captions(&self, image: String, captions: &[String]) -> String {
        if captions.is_empty() {
            return image;
        }
        // Markdown would read the text of an inline element again.
        let text = |text: &str| String::from_iter(text.chars().map(as_entity));
        let items =
            captions.iter().map(|caption| format!(r#"<span role="listitem">{}</span> "#, text(caption)));
        let items = String::from_iter(items);
        let title =
            self.get("caption").map(|title| format!("<small>{}</small>", text(title))).unwrap_or_default();
        let controls = self.get("controls").unwrap_or("transport");
        format!(
            r#"<span slot="still" class="lamplight-still" data-controls="{controls}">{image}<span role="list">{items}</span>{title}</span>"#
        )
    }

    /// The element that replaces a fence. It takes one line, so that Markdown cannot change the script.
    /// The script's comments stay private.
    pub(in crate::cli) fn in_place_of_fence(&self, markdown: &str, image: &str) -> Option<String> {
        let file = self.file.as_ref().filter(|_| self.is_fence)?;
        let published = if protocol_of(file).is_some() { without_comments(file) } else { file.clone() };
        let script = base64::engine::general_purpose::STANDARD.encode(published);
        let attributes = self.attributes.iter().filter(|(name, _)| name != "src");
        let attributes =
            String::from_iter(attributes.map(|(name, value)| format!(" {name}=\"{}\"", escape(value))));
        // A blank line ends the HTML block, but not a quote around it.
        let prefix =
            markdown.get(..self.tag.start)?.rsplit('\n').next()?.replace(|letter| letter != '>', " ");
        Some(format!(
            "<div><lamplight-cluster{attributes} src=\"data:text/plain;base64,{script}\">{image}</lamplight-cluster></div>\n{prefix}"
        ))
    }
}
