//! `lamplight explain`: the story of a run's failure, or of one of its steps (`docs/guides/STORIES.md`).

use std::io::Write;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use lamplight_scenario::attachment::Attachment;
use lamplight_scenario::script::Guide;

use super::files::{self, Content, Output, file_of, write_file};
use super::input::Input;
use super::notices::notice;
use super::{CliError, Ending, language_of, seek, values};
use crate::scenario::json::text_of;
use crate::scene::draw::svg::Theme;
use crate::scene::export::{story_mermaid, story_text};
use crate::scene::story::{self, StoryRequest};

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum Format {
    /// Numbered passages, each with its messages
    Text,
    /// The passages beside a sequence diagram
    Svg,
    /// A Mermaid sequence diagram
    Mermaid,
    /// The story as data
    Json,
}

#[derive(Args, Clone, Debug)]
pub(super) struct ExplainArgs {
    #[command(flatten)]
    input: Input,
    /// Explain this step instead of the run's failure
    #[arg(long, value_name = "N", value_parser = values::step, allow_negative_numbers = true)]
    step: Option<u32>,
    /// Also show the messages that do not matter, and the full narration
    #[arg(long)]
    all: bool,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text", ignore_case = true)]
    format: Format,
    /// The same as --format json
    #[arg(long, conflicts_with = "format")]
    json: bool,
    /// Language of the story: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Write to this file instead of standard output
    #[arg(long, value_name = "FILE")]
    output: Option<PathBuf>,
}

pub(super) fn run(args: &ExplainArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let content = if matches!(args.format, Format::Svg) { Content::Svg } else { Content::Text };
    files::check_outputs(&[&args.input.scenario], &[Output::new("--output", &args.output, content)])?;
    let lang = language_of(&args.lang);
    let (mut bench, _) = args.input.open(lang)?;
    let mut guide = Guide::default();
    guide.names = Attachment::names_in(&args.input.scenario, &bench.naming());
    if !guide.names.is_empty() {
        bench.name_after(&guide);
    }
    if let Some(step) = args.step {
        seek(bench.as_mut(), step)?;
    }
    let Some(story) = bench.story(StoryRequest { step: args.step, shows_all: args.all }, lang) else {
        notice("this run shows no failure; use --step N to explain one of its steps");
        return Ok(Ending::Never);
    };
    let text = match if args.json { Format::Json } else { args.format } {
        Format::Text => story_text(&story, lang),
        Format::Svg => story::svg(&story, Theme::Light, lang),
        Format::Mermaid => story_mermaid(&story, lang),
        Format::Json => text_of(&story) + "\n",
    };
    match file_of(&args.output) {
        Some(path) => write_file(path, |file| file.write_all(text.as_bytes()))?,
        None => output.write_all(text.as_bytes())?,
    }
    Ok(Ending::Well)
}
