//! `lamplight mdbook`: a preprocessor for mdBook. A figure whose scenario, condition or name is misspelt fails the book's
//! build, with file and line; the others get a picture that is shown until they run, and their script.
//!
//! mdBook hands over the book as JSON, and takes it back: <https://rust-lang.github.io/mdBook/for_developers/preprocessors.html>.

mod includes;

use std::collections::BTreeSet;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use pulldown_cmark::Options;
use serde_json::Value;

use self::includes::Expanded;
use super::figure::{self, Figure, Tried};
use super::notices::print_line;
use super::{CliError, Ending, poster};
use crate::lang::Lang;

/// Where the files of the package are, from the book's sources, if `book.toml` does not say so.
const SCRIPT: &str = "lamplight/lamplight.js";

/// Where the single files are, beside the script: browsers refuse modules where a page is opened from a disk.
const SINGLE: &str = "single/lamplight-";

/// What reserves the room of a figure before its script has come.
const STYLE: &str = include_str!("../../web/embed/lamplight.css");

/// Validates a book's figures and adds preview images. To enable it, add to book.toml: [preprocessor.lamplight]
/// command = "lamplight mdbook"
#[derive(Args, Clone, Debug)]
pub(crate) struct MdbookArgs {
    #[command(subcommand)]
    question: Option<Question>,
}

#[derive(Subcommand, Clone, Debug)]
enum Question {
    /// Exit with status 0 if the renderer is supported
    Supports {
        /// The mdBook renderer, such as html
        renderer: String,
    },
}

/// What is said of a whole book.
struct Book {
    sources: PathBuf,
    /// The script of the element, from the book's sources or as a whole address; none where the book brings its own.
    script: Option<String>,
    lang: Lang,
    markdown: Options,
    /// Whether mdBook has already expanded `{{#include …}}`.
    is_expanded: bool,
    wrong: Vec<String>,
}

/// Answers mdBook.
///
/// # Errors
/// What came is no book, or figures in it are wrong: each has been told, in a line of its own.
pub(crate) fn run(args: &MdbookArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    if let Some(Question::Supports { renderer }) = &args.question {
        return Ok(if renderer == "html" { Ending::Well } else { Ending::Never });
    }
    let mut text = String::new();
    io::stdin().lock().read_to_string(&mut text)?;
    let no_book = || {
        CliError::Input("expected a book from mdBook on standard input; add this command to book.toml (see lamplight mdbook --help)".to_owned())
    };
    let given: Value = serde_json::from_str(&text).map_err(|_| no_book())?;
    let Value::Array(given) = given else { return Err(no_book()) };
    let Ok([context, mut content]) = <[Value; 2]>::try_from(given) else { return Err(no_book()) };
    let mut book = Book::new(&context);
    book.walk(&mut content);
    if !book.wrong.is_empty() {
        book.wrong.iter().for_each(print_line);
        return Err(CliError::Input(format!("errors in this book's figures: {}", book.wrong.len())));
    }
    serde_json::to_writer(output, &content).map_err(|error| CliError::Output(error.into()))?;
    Ok(Ending::Well)
}

impl Book {
    fn new(context: &Value) -> Book {
        let text = |at: &str| context.pointer(at).and_then(Value::as_str);
        let sources = Path::new(text("/root").unwrap_or(".")).join(text("/config/book/src").unwrap_or("src"));
        let scripts = context.pointer("/config/output/html/additional-js").and_then(Value::as_array);
        let has_own =
            scripts.into_iter().flatten().filter_map(Value::as_str).any(|name| name.contains("lamplight"));
        let script = text("/config/preprocessor/lamplight/script").map_or(SCRIPT, |script| script);
        let after = context.pointer("/config/preprocessor/lamplight/after").and_then(Value::as_array);
        Book {
            sources,
            script: (!has_own).then(|| script.to_owned()),
            lang: text("/config/book/language").map_or(Lang::En, Lang::from_tag),
            markdown: markdown_options(context),
            is_expanded: after.into_iter().flatten().any(|name| name == "links"),
            wrong: Vec::new(),
        }
    }

    /// Goes through the chapters, wherever this version of mdBook keeps them.
    fn walk(&mut self, value: &mut Value) {
        match value {
            Value::Array(all) => all.iter_mut().for_each(|value| self.walk(value)),
            Value::Object(fields) => {
                if let Some(Value::Object(chapter)) = fields.get_mut("Chapter") {
                    let path =
                        ["source_path", "path"].into_iter().find_map(|name| chapter.get(name)?.as_str());
                    let path = path.unwrap_or_default().to_owned();
                    if let Some(Value::String(content)) = chapter.get_mut("content") {
                        self.chapter(&path, content);
                    }
                }
                fields.values_mut().for_each(|value| self.walk(value));
            }
            _ => {}
        }
    }

    /// Tries the figures of a chapter and of the files that it includes. Those in the chapter itself get their pictures,
    /// and the chapter gets the script.
    fn chapter(&mut self, path: &str, content: &mut String) {
        let file = self.sources.join(path);
        let page = if self.is_expanded {
            Expanded::unchanged(content, &file)
        } else {
            Expanded::new(content, &file)
        };
        let mut figures = figure::find_with(&page.text, self.markdown);
        figures.extend(figure::fences(&page.text, self.markdown));
        figures.sort_by_key(|figure| figure.tag.start);
        if figures.is_empty() {
            return;
        }
        let (mut protocols, mut pictures) = (BTreeSet::new(), Vec::new());
        for figure in &mut figures {
            let loaded = figure.load(&file);
            if figure.is_lab() || figure.has_engine() || figure.is_remote() {
                let outcome = figure.check_markup().and_then(|()| figure.check_end_tag());
                self.wrong
                    .extend(outcome.err().map(|why| format!("{}: {why}", locate(figure, &page, &file))));
                protocols.extend(figure.is_lab().then(|| "lab".to_owned()));
                continue;
            }
            match loaded.and_then(|()| figure.try_out(self.lang)) {
                Ok(Tried { poster, captions, notices }) => {
                    if !notices.is_empty() {
                        print_line(format_args!(
                            "{}: warning: {}",
                            locate(figure, &page, &file),
                            notices.join(" ")
                        ));
                    }
                    let image = figure.with_captions(poster::as_image(&poster.svg, &poster.text), &captions);
                    if let Some(room) = figure.room.and_then(|room| page.own_offset(room)) {
                        pictures.push((room..room, image + &figure.after_poster(&page.text)));
                    } else if let Some((start, end)) =
                        page.own_offset(figure.tag.start).zip(page.own_offset(figure.tag.end))
                    {
                        pictures.extend(
                            figure.in_place_of_fence(&page.text, &image).map(|element| (start..end, element)),
                        );
                    }
                    protocols.insert(poster.protocol);
                }
                Err(why) => self.wrong.push(format!("{}: {why}", locate(figure, &page, &file))),
            }
        }
        // From the last one on, so that an insertion moves none of the others.
        for (room, picture) in pictures.into_iter().rev() {
            content.replace_range(room, &picture);
        }
        let script = self.script_from(path, &protocols);
        let style: String = STYLE.lines().filter(|line| !line.starts_with("/*")).collect();
        *content = format!("<style>{style}</style>\n{script}\n\n{content}");
    }

    /// The script as an element, with its address from a chapter that needs the engines of these protocols.
    fn script_from(&mut self, path: &str, protocols: &BTreeSet<String>) -> String {
        let Some(script) = &self.script else { return String::new() };
        let tag = |address: &str| format!(r#"<script type="module" src="{address}"></script>"#);
        if script.starts_with('/') || script.contains("://") {
            return tag(script);
        }
        let file = self.sources.join(script);
        if !file.is_file() {
            let wrong = format!(
                "{}: file not found. Copy the output of `make package` there, or set another path in book.toml: \
                 [preprocessor.lamplight] script = \"…\"",
                file.display()
            );
            if !self.wrong.contains(&wrong) {
                self.wrong.push(wrong);
            }
        }
        // mdBook also copies a chapter to index.html and print.html at the book's root, so only the page knows the way there.
        let folder = script.rsplit_once('/').map_or(".", |(folder, _)| folder);
        let quoted = |value: Value| value.to_string().replace('<', "\\u003c");
        let singles =
            quoted(protocols.iter().map(|protocol| format!("{folder}/{SINGLE}{protocol}.js")).collect());
        let (module, up) = (quoted(script.as_str().into()), "../".repeat(path.matches('/').count()));
        format!(
            "<script>{{const root=typeof path_to_root===\"string\"?path_to_root:\"{up}\",isFile=location.protocol===\"file:\";\
             for(const file of isFile?{singles}:[{module}])\
             document.head.append(Object.assign(document.createElement(\"script\"),{{src:root+file,type:isFile?\"\":\"module\"}}))}}</script>"
        )
    }
}

/// The Markdown extensions that this book is rendered with.
fn markdown_options(context: &Value) -> Options {
    let is_0_4 =
        context.get("mdbook_version").and_then(Value::as_str).is_some_and(|it| it.starts_with("0.4."));
    let mut options = figure::MDBOOK_OPTIONS;
    for (extension, keys) in [
        (Options::ENABLE_SMART_PUNCTUATION, &["smart-punctuation", "curly-quotes"][..]),
        (Options::ENABLE_DEFINITION_LIST, &["definition-lists"]),
        (Options::ENABLE_GFM, &["admonitions"]),
    ] {
        let chosen = keys.iter().find_map(|key| context.pointer("/config/output/html")?.get(key)?.as_bool());
        options.set(extension, chosen.unwrap_or(!is_0_4));
    }
    options
}

/// The file and line to report for a figure. Preprocessors that ran earlier may have moved it, so its start tag is looked
/// up in the files. A figure that one of them generated is located in the text that this one received.
fn locate(figure: &Figure, page: &Expanded, chapter: &Path) -> String {
    let tag = page.text.get(figure.tag.clone()).unwrap_or_default();
    let earlier = page.text.match_indices(tag).take_while(|(at, _)| *at < figure.tag.start).count();
    let written = Expanded::new(&std::fs::read_to_string(chapter).unwrap_or_default(), chapter);
    let start = written.text.match_indices(tag).nth(earlier).map(|(start, _)| start);
    match start {
        Some(start) => written.place(start + figure.error_offset().saturating_sub(figure.tag.start)),
        None => page.place(figure.error_offset()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn book(config: &Value, chapters: &mut Value) -> Vec<String> {
        let mut book = Book::new(&json!({ "root": "/nowhere", "config": config }));
        book.walk(chapters);
        book.wrong
    }

    #[test]
    fn figures_of_nested_chapters_get_their_pictures_and_a_script_from_where_they_are() {
        let figure = "<lamplight-cluster scenario=\"raft/calm\"></lamplight-cluster>";
        let inner = json!({ "Chapter": { "content": figure, "path": "a/b/c.md", "sub_items": [] } });
        let mut items = json!({ "items": [{ "Chapter": { "content": "# None", "path": "a.md", "sub_items": [inner] } }] });
        let script =
            json!({ "preprocessor": { "lamplight": { "script": "https://docs.example/lamplight.js" } } });
        assert_eq!(book(&script, &mut items), Vec::<String>::new());
        let outer = items.pointer("/items/0/Chapter").unwrap();
        assert_eq!(outer["content"], "# None");
        let content = outer.pointer("/sub_items/0/Chapter/content").and_then(Value::as_str).unwrap();
        assert!(content.contains(r#"src="https://docs.example/lamplight.js""#), "{content}");
        assert!(
            content.contains(r#"scenario="raft/calm"><img width="#)
                && content.ends_with("></lamplight-cluster>")
        );
        // Whoever brings a script of their own gets none.
        let own = json!({ "output": { "html": { "additional-js": ["lamplight-raft.js"] } } });
        let mut again = json!([{ "Chapter": { "content": figure, "path": "a/b/c.md" } }]);
        assert_eq!(book(&own, &mut again), Vec::<String>::new());
        assert!(!again[0]["Chapter"]["content"].as_str().unwrap().contains("<script"));
    }

    #[test]
    fn a_fence_runs_with_its_attributes_and_is_published_without_its_comments() {
        use base64::Engine as _;
        let text = "```lamplight nodes=7\nprotocol raft # secret\nnodes 3\ncrash n7\nsay \"Down.\"\n```\n";
        let mut chapter = json!({ "Chapter": { "content": text, "path": "a.md" } });
        let config = json!({ "preprocessor": { "lamplight": { "script": "/lamplight.js" } } });
        assert_eq!(book(&config, &mut chapter), Vec::<String>::new());
        let published = "protocol raft\nnodes 3\ncrash n7\nsay \"Down.\"\n";
        let source = format!("base64,{}\"", base64::engine::general_purpose::STANDARD.encode(published));
        assert!(chapter["Chapter"]["content"].as_str().unwrap().contains(&source));
    }

    #[test]
    fn what_is_wrong_is_told_in_order_with_file_and_line() {
        let text = "# A\n\n<lamplight-cluster scenario=\"raft/clam\">\n</lamplight-cluster>\n\n<lamplight-cluster until=\"it\">\n";
        let mut chapter = json!({ "Chapter": { "content": text, "path": "a.md" } });
        let wrong = book(&json!({}), &mut chapter);
        assert!(
            wrong[0]
                .starts_with("/nowhere/src/a.md:3: unknown scenario \"raft/clam\"; expected one of raft/")
                && wrong[0].contains("raft/calm")
        );
        assert!(wrong[1].starts_with("/nowhere/src/a.md:6: until=\"it\""), "{wrong:?}");
        assert!(wrong[2].contains("lamplight.js: file not found"), "{wrong:?}");
    }

    #[test]
    fn figures_in_included_files_are_checked_and_get_the_script() {
        let root = std::env::temp_dir().join(format!("lamplight-includes-{}", std::process::id()));
        std::fs::create_dir_all(root.join("src/parts")).unwrap();
        let figure =
            |scenario| format!("\n<lamplight-cluster scenario=\"{scenario}\"></lamplight-cluster>\n");
        for (name, text) in [
            ("good.md", figure("raft/calm")),
            ("bad.md", figure("raft/clam")),
            ("outer.md", "{{#include bad.md}} {{#include outer.md}}".to_owned()),
        ] {
            std::fs::write(root.join("src/parts").join(name), text).unwrap();
        }
        let build = |content: &str| {
            let config = json!({ "preprocessor": { "lamplight": { "script": "/lamplight.js" } } });
            let mut book = Book::new(&json!({ "root": root, "config": config }));
            let mut chapter = json!({ "Chapter": { "content": content, "path": "a.md" } });
            book.walk(&mut chapter);
            (book.wrong, chapter["Chapter"]["content"].as_str().unwrap().contains("<script"))
        };
        assert_eq!(build("{{#include parts/good.md}}"), (Vec::new(), true));
        let (wrong, _) = build("{{ #include parts/outer.md }}");
        assert!(matches!(&wrong[..], [only] if only.contains("bad.md:2: unknown scenario")), "{wrong:?}");
        // The same when mdBook has expanded the chapter first.
        std::fs::write(root.join("src/a.md"), "{{#include parts/outer.md}}").unwrap();
        let (wrong, _) = build(&format!("\n\n{}", figure("raft/clam")));
        assert!(matches!(&wrong[..], [only] if only.contains("bad.md:2: unknown scenario")), "{wrong:?}");
        for text in [
            "```\n{{#include parts/bad.md}}\n```",
            "\\{{#include parts/bad.md}}",
            "<!-- {{#include parts/bad.md}} -->",
        ] {
            assert_eq!(build(text), (Vec::new(), false), "{text}");
        }
        std::fs::remove_dir_all(root).unwrap();
    }
}
