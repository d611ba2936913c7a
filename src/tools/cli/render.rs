//! `lamplight render`: the system's picture as a still or an animation.

use std::io::Write;
use std::path::PathBuf;

use clap::Args;

use super::files::{self, Content, Output, file_of, write_file};
use super::input::Input;
use super::notices::notice;
use super::{CliError, Ending, language_of, poster, seek, seek_until, values};
use crate::lang::Lang;
use crate::scene::{animation, svg};

#[derive(Args, Debug)]
pub(super) struct RenderArgs {
    #[command(flatten)]
    input: Input,
    /// Draw the state after this many steps
    #[arg(long, value_name = "N", required_unless_present_any = ["until", "animate"], value_parser = values::number::<u32>, allow_negative_numbers = true)]
    step: Option<u32>,
    /// Draw the first step at which a condition holds, such as "n3 leads"
    #[arg(long, value_name = "CONDITION", conflicts_with = "step")]
    until: Option<String>,
    /// Animate the script's `say` stops, or else the run up to that step
    #[arg(long)]
    animate: bool,
    /// Width of the animation in pixels [default: 720]
    #[arg(long, value_name = "N", requires = "animate", value_parser = values::number::<u16>, allow_negative_numbers = true)]
    width: Option<u16>,
    /// Least height of the animation's stage in pixels
    #[arg(long, value_name = "N", requires = "animate", value_parser = values::number::<u16>, allow_negative_numbers = true)]
    height: Option<u16>,
    /// Length of the animation [default: about 20 with `say` stops]
    #[arg(long, value_name = "N", requires = "animate", value_parser = values::number::<u16>, allow_negative_numbers = true)]
    seconds: Option<u16>,
    /// Make the colors follow the light or dark theme of the page that shows the image
    #[arg(long)]
    poster: bool,
    /// Language of the labels: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Write to this file instead of standard output
    #[arg(long, value_name = "FILE.svg")]
    output: Option<PathBuf>,
}

pub(super) fn run(args: &RenderArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    files::check_outputs(&[&args.input.scenario], &[Output::new("--output", &args.output, Content::Svg)])?;
    let (mut bench, report) = args.input.open(Lang::En)?;
    let is_script = report.is_some();
    let report = report.unwrap_or_default();
    let has_stops = report.tour.is_some();
    if report.expectations.iter().any(|expectation| !expectation.holds) {
        notice("an `expect` line failed; nothing was written");
        return Ok(Ending::Never);
    }
    match (args.step, &args.until) {
        (None, None) => {}
        _ if args.animate && has_stops => {
            return Err(CliError::Input(
                "this animation ends at the script's last `say`; omit --step and --until".to_owned(),
            ));
        }
        (Some(step), _) => seek(bench.as_mut(), step)?,
        (None, Some(condition)) => {
            // A script opens at its end, where the condition may no longer hold.
            if args.animate || is_script {
                bench.seek(0);
            }
            seek_until(bench.as_mut(), condition)?;
        }
    }
    let lang = language_of(&args.lang);
    let picture = if args.animate {
        let steps = u32::from(bench.nodes())..bench.cursor();
        if steps.is_empty() && !has_stops {
            return Err(CliError::Input(
                "nothing happens before the animation ends; choose its end with --step or --until".to_owned(),
            ));
        }
        let request = animation::Request {
            width: args.width.unwrap_or(animation::WIDTH),
            height: args.height,
            steps,
            lang,
            has_controls: false,
        };
        let length = args.seconds.map_or(animation::Length::Brief, animation::Length::Seconds);
        report.animate(bench.as_ref(), &request, length).map_err(CliError::Input)?.svg
    } else if args.poster {
        poster::in_both_themes(&svg::render_poster(&*bench, lang))
    } else {
        svg::render(&*bench, lang)
    };
    match file_of(&args.output) {
        Some(path) => write_file(path, |file| file.write_all(picture.as_bytes()))?,
        None => output.write_all(picture.as_bytes())?,
    }
    Ok(Ending::Well)
}
