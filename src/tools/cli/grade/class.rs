//! `lamplight grade --class`: grades a spreadsheet of submissions, and writes it back with the verdicts.

use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use clap::Args;

use super::sheet::{self, Row};
use super::{Challenge, GradeArgs, Verdict, one_line, verdict};
use crate::cli::listing::print_rows;
use crate::cli::{CliError, Ending, Source, open_source};
use crate::scenario::link;

const FILE_BYTES_MAX: u64 = 16 << 20;
const COLUMNS_MAX: usize = 1_000;

#[derive(Args, Clone, Debug)]
pub(in crate::cli) struct ClassArgs {
    /// Grade the links in a CSV or TSV file (- reads standard input), and print it as CSV with a verdict in each row
    #[arg(long, value_name = "FILE", requires = "challenge", conflicts_with = "runs")]
    class: Option<PathBuf>,
    /// Require each student's own variant. COLUMN holds their names or numbers: its heading, or its position from 1
    #[arg(long, value_name = "COLUMN", requires = "class", conflicts_with = "runs")]
    variants: Option<String>,
    /// The column to grade, if several hold links
    #[arg(long, value_name = "COLUMN", requires = "class", conflicts_with = "runs")]
    links: Option<String>,
    /// The file's encoding, such as gbk or windows-1252 [default: detected]
    #[arg(long, value_name = "NAME", requires = "class", conflicts_with = "runs")]
    encoding: Option<String>,
    /// Print the verdicts, or the list of challenges, as JSON
    #[arg(long)]
    json: bool,
}

/// A sheet, and the meaning of its rows and columns.
struct Class {
    rows: Vec<Row>,
    width: usize,
    /// The row of headings. Any rows above it are a title.
    header: Option<usize>,
    links: usize,
    students: Option<usize>,
}

fn cell(row: &Row, column: usize) -> &str {
    row.get(column).map_or("", |cell| cell.trim())
}

fn is_link(cell: &str) -> bool {
    link::fragment_of(cell).is_some()
}

impl Class {
    fn of(rows: Vec<Row>, args: &ClassArgs) -> Result<Class, String> {
        let width = rows.iter().map(Vec::len).max().unwrap_or(0);
        if width > COLUMNS_MAX {
            return Err(format!("it has more than {COLUMNS_MAX} columns"));
        }
        // An unclosed quote would silently make one cell of the rows below it.
        let has_rows =
            |cell: &String| cell.lines().skip(1).any(|line| line.contains([',', ';', '\t']) && is_link(line));
        if let Some(at) = rows.iter().position(|row| row.iter().any(has_rows)) {
            return Err(format!("a cell of row {} includes later rows. Check its quotation marks", at + 1));
        }
        let above_links = || rows.iter().take_while(|row| !row.iter().any(|cell| is_link(cell)));
        let column = |name: &String| {
            let is_named = |cell: &String| cell.trim().to_lowercase() == name.trim().to_lowercase();
            let numbered = || name.parse::<usize>().ok()?.checked_sub(1).filter(|column| *column < width);
            let found = numbered().or_else(|| above_links().find_map(|row| row.iter().position(is_named)));
            found.ok_or_else(|| {
                format!("it has no column {name:?}. Give a heading, or a position from 1 to {width}")
            })
        };
        let with_links =
            Vec::from_iter((0..width).filter(|column| rows.iter().any(|row| is_link(cell(row, *column)))));
        let links = match (&args.links, with_links.as_slice()) {
            (Some(name), _) => column(name)?,
            (None, [only]) => *only,
            (None, []) => return Err("no cell holds a link to a run".to_owned()),
            (None, [first, second, ..]) => {
                return Err(format!(
                    "columns {} and {} both hold links. Choose one with --links",
                    first + 1,
                    second + 1
                ));
            }
        };
        let header = above_links().position(|row| !cell(row, links).is_empty());
        if rows.len() == header.map_or(0, |at| at + 1) {
            return Err("it has headings but no submissions".to_owned());
        }
        let students = args.variants.as_ref().map(column).transpose()?;
        Ok(Class { rows, width, header, links, students })
    }

    fn grade(&self, challenge: &Challenge, row: &Row) -> Result<(Verdict, String), CliError> {
        let (link, student) = (cell(row, self.links), self.students.map(|column| cell(row, column)));
        let problem = match () {
            () if link.is_empty() => return Ok((Verdict::Missing, "no link was submitted".to_owned())),
            // A student's cell must never name a file on the teacher's machine.
            () if !is_link(link) => "this is not a link to a run".to_owned(),
            () if student == Some("") => "the student's name or number is missing".to_owned(),
            () => match open_source(Source::Text(link.to_owned()), None) {
                Ok(mut run) => return verdict(challenge, run.as_mut(), student),
                Err(rejected) => one_line(&rejected.cause.to_string()),
            },
        };
        Ok((Verdict::Unreadable, problem))
    }

    fn write(&self, row: &Row, added: [&str; 2], output: &mut dyn Write) -> io::Result<()> {
        let cells = (0..self.width).map(|column| row.get(column).map_or("", String::as_str)).chain(added);
        // The output takes whole characters only, and the writer's own buffer could end inside one.
        let mut writer =
            csv::WriterBuilder::new().quote_style(csv::QuoteStyle::Always).from_writer(Vec::new());
        writer.write_record(cells.map(sheet::as_text))?;
        writer.flush()?;
        output.write_all(writer.get_ref())
    }
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let input: Box<dyn Read> =
        if path == Path::new("-") { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    if input.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes)? as u64 > FILE_BYTES_MAX {
        return Err(io::Error::other("it is larger than 16 MiB"));
    }
    Ok(bytes)
}

/// Without `--class`, this is [`super::run`].
pub(in crate::cli) fn run(
    args: &GradeArgs,
    options: &ClassArgs,
    output: &mut dyn Write,
) -> Result<Ending, CliError> {
    let (Some(name), Some(path)) = (&args.challenge, &options.class) else {
        return super::run(args, options.json, output);
    };
    let challenge = Challenge::named(name)?;
    let bytes = read(path).map_err(|error| CliError::File { path: path.clone(), error })?;
    let class = sheet::read(&bytes, options.encoding.as_deref()).and_then(|rows| Class::of(rows, options));
    let class = class.map_err(|why| CliError::Input(format!("{}: {why}", path.display())))?;
    let (headings, submissions) = class.rows.split_at(class.header.map_or(0, |at| at + 1));
    if !options.json {
        // Excel needs the byte order mark to read UTF-8.
        write!(output, "\u{feff}")?;
        for (at, row) in headings.iter().enumerate() {
            let added = if Some(at) == class.header { ["verdict", "reason"] } else { ["", ""] };
            class.write(row, added, output)?;
        }
    }
    let mut verdicts = Vec::new();
    let mut objects = Vec::new();
    for row in submissions {
        let (verdict, reason) = class.grade(&challenge, row)?;
        verdicts.push(verdict);
        if options.json {
            objects.push([row.clone().into(), verdict.word().into(), reason.into()]);
        } else {
            class.write(row, [verdict.word(), &reason], output)?;
        }
    }
    if options.json {
        print_rows(["cells", "verdict", "reason"], objects, true, output)?;
    }
    output.flush()?;
    match verdicts.iter().filter(|it| **it == Verdict::Unreadable).count() {
        0 if verdicts.iter().all(|it| *it == Verdict::Solved) => Ok(Ending::Well),
        0 => Ok(Ending::Never),
        count => Err(CliError::Input(format!("{count} of {} submissions could not be read", verdicts.len()))),
    }
}
