//! `lamplight search`: the page's counterexample search (`docs/guides/SEARCH.md`).

use std::io::Write;
use std::path::Path;

use clap::Args;
use lamplight_scenario::aliases;
use lamplight_search::{Job, SearchRequest};

use super::input::{Changes, Input, with_addresses};
use super::{CliError, Ending, language_of, shrink, values};
use crate::check::Checkable;
use crate::lang::Lang;
use crate::scene::Portray;

#[derive(Args, Clone, Debug)]
pub(super) struct SearchArgs {
    /// A protocol, or the run to start from: a built-in scenario, a file (- for standard input) or a link
    subject: String,
    /// Break this rule; repeat it for several
    #[arg(long = "break", value_name = "RULE")]
    rules: Vec<String>,
    /// Change a setting, such as nodes=3; can be repeated. A protocol then starts from its defaults
    #[arg(long, value_name = "PATH=VALUE", value_parser = values::assignment)]
    set: Vec<(String, String)>,
    /// Find a step at which this holds, instead of a violation
    #[arg(long, value_name = "CONDITION")]
    condition: Option<String>,
    /// Another seed searches other runs
    #[arg(long, value_name = "N", default_value_t = 0, value_parser = values::number::<u64>, allow_negative_numbers = true)]
    seed: u64,
    /// Give up after simulating about this many steps
    #[arg(long, value_name = "N", default_value_t = SearchRequest::default().steps_max, value_parser = values::number::<u64>, allow_negative_numbers = true)]
    budget: u64,
    /// Language of the narration: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print the result as JSON, or null if nothing is found
    #[arg(long)]
    json: bool,
}

type Start = fn(&SearchRequest, Lang) -> Result<Job, String>;

const fn line<P: Checkable + Portray>() -> (&'static str, Start) {
    (P::NAME, Job::search::<P>)
}

const PROTOCOLS: &[(&str, Start)] = &crate::families::each_protocol!(line);

pub(super) fn run(args: &SearchArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let lang = language_of(&args.lang);
    let named = aliases::find(PROTOCOLS, &args.subject, |(name, _)| name);
    let changes = Changes { set: args.set.clone(), ..Changes::default() };
    let mut condition = args.condition.clone();
    let (protocol, source) = match named.filter(|_| !Path::new(&args.subject).is_file()) {
        Some((name, _)) if args.set.is_empty() => (*name, None),
        Some((name, _)) => (*name, Some(changes.default_cluster(name)?.link())),
        None => {
            let (run, link, is_script) = Input { changes, ..Input::plain(&args.subject) }.open_linked()?;
            if is_script {
                condition = condition.map(|text| with_addresses(&text, run.as_ref(), lang)).transpose()?;
            }
            (run.protocol(), Some(link))
        }
    };
    let Some((_, start)) = PROTOCOLS.iter().find(|(name, _)| *name == protocol) else {
        return Err(CliError::Input(format!("{protocol} cannot be checked")));
    };
    let mut request = SearchRequest::default();
    request.source = source;
    request.rules = args.rules.iter().map(|rule| values::rule(rule)).collect();
    request.condition = condition;
    (request.seed, request.steps_max, request.story) = (args.seed, args.budget, true);
    let job = start(&request, lang).map_err(CliError::Input)?;
    shrink::print(shrink::finish(job, args.budget, lang), args.json, lang, output)
}
