//! `lamplight history`: checks a history that another tool recorded.

use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use lamplight_history::transactions::Consistency;
use lamplight_history::{BUDGET_DEFAULT, FILE_BYTES_MAX, Model, Options};

use super::{CliError, Ending, language_of, values};

#[derive(Args, Debug)]
pub(super) struct HistoryArgs {
    /// Jepsen's history.edn, history.txt or jepsen.log, a test's folder, or NDJSON (- for standard input)
    file: PathBuf,
    /// What the operations act on [default: inferred from the file]
    #[arg(long, ignore_case = true)]
    model: Option<ModelName>,
    /// What transactions must satisfy, by Elle's names, separated by commas [default: strict-serializable]
    #[arg(long, value_name = "MODELS", value_delimiter = ',')]
    consistency_models: Vec<Consistency>,
    /// What every register holds at first [default: nil, or inferred for each key in transactions]
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<String>,
    /// Accept a read of nil in any state, as Knossos does
    #[arg(long)]
    ignore_nil_reads: bool,
    /// Require that a failed cas saw another value, unless it gives an unrelated error
    #[arg(long)]
    strict_cas: bool,
    /// How many configurations or dependencies to search before the verdict is "undecided"
    #[arg(long, value_name = "N", default_value_t = BUDGET_DEFAULT, value_parser = values::number::<u32>, allow_negative_numbers = true)]
    budget: u32,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
    /// Language of the report: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum ModelName {
    /// One register
    #[value(alias = "cas-register")]
    Register,
    /// One register for each key
    #[value(alias = "lin-kv")]
    Kv,
    /// Lists that transactions read and append to
    #[value(alias = "txn-list-append")]
    ListAppend,
    /// Registers that transactions read and write
    #[value(alias = "txn-rw-register")]
    RwRegister,
    /// One grow-only set
    #[value(aliases = ["g-set", "broadcast"])]
    Set,
    /// One counter
    #[value(aliases = ["g-counter", "pn-counter"])]
    Counter,
}

pub(super) fn run(args: &HistoryArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let lang = language_of(&args.lang);
    let mut options = Options::default();
    options.model = args.model.map(|name| match name {
        ModelName::Register => Model::Register,
        ModelName::Kv => Model::Kv,
        ModelName::ListAppend => Model::ListAppend,
        ModelName::RwRegister => Model::RwRegister,
        ModelName::Set => Model::Set,
        ModelName::Counter => Model::Counter,
    });
    options.consistency_models.clone_from(&args.consistency_models);
    options.initial.clone_from(&args.initial);
    options.ignore_nil_reads = args.ignore_nil_reads;
    options.strict_cas = args.strict_cas;

    let path = if args.file.is_dir() { history_in(&args.file) } else { args.file.clone() };
    let bytes = read_bounded(&path).map_err(|error| CliError::File { path: path.clone(), error })?;
    let history = lamplight_history::read(&bytes, &options)
        .map_err(|error| CliError::Input(format!("{}: {}", path.display(), error.text(lang))))?;
    let report = lamplight_history::check(&history, args.budget, lang);
    if args.json {
        writeln!(output, "{}", serde_json::to_string_pretty(&report).map_err(io::Error::from)?)?;
    } else {
        write!(output, "{report}")?;
    }
    Ok(if report.is_valid() { Ending::Well } else { Ending::Violation })
}

/// Old versions of Jepsen write no `history.edn`, and a test that was interrupted leaves only its log.
fn history_in(folder: &Path) -> PathBuf {
    let [preferred, others @ ..] = ["history.edn", "history.txt", "jepsen.log"].map(|name| folder.join(name));
    others.into_iter().find(|other| !preferred.exists() && other.exists()).unwrap_or(preferred)
}

/// Reads one byte more than a history can have, so that a longer file is refused and not cut short.
fn read_bounded(path: &Path) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> =
        if path.as_os_str() == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    source.take(FILE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}
