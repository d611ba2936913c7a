//! The files that a command writes. It checks them before it starts, so that it destroys neither its input nor its own output.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use same_file::Handle;

use super::CliError;

/// The extensions of formats that no command writes.
const FOREIGN_EXTENSIONS: [&str; 11] =
    ["avif", "bmp", "gif", "jpeg", "jpg", "mp4", "pdf", "png", "tiff", "webm", "webp"];
/// The extensions of Lamplight's own text formats.
const TEXT_EXTENSIONS: [&str; 4] = ["csv", "json", "jsonl", "ndjson"];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    Svg,
    Text,
}

/// An option that names an output.
pub(super) struct Output<'a> {
    flag: &'static str,
    /// `None` if the option is not given.
    path: Option<&'a Path>,
    content: Content,
}

impl<'a> Output<'a> {
    pub(super) fn new(flag: &'static str, path: &'a Option<PathBuf>, content: Content) -> Self {
        Output { flag, path: path.as_deref(), content }
    }

    /// Why its content does not belong in a file with this extension.
    fn mismatch(&self, extension: &str) -> Option<&'static str> {
        match (self.content, extension) {
            (Content::Svg, _) if FOREIGN_EXTENSIONS.contains(&extension) => {
                Some("this command writes SVG; `npx lamplight render --stops` writes PNG and PDF")
            }
            (Content::Svg, _) if TEXT_EXTENSIONS.contains(&extension) => Some("this command writes SVG"),
            (_, "lamp") => Some("this command does not write a script"),
            (Content::Text, _) if extension == "svg" || FOREIGN_EXTENSIONS.contains(&extension) => {
                Some("the chosen format is text, not an image")
            }
            _ => None,
        }
    }
}

/// Where a path leads, however it is spelled.
#[derive(PartialEq)]
enum Destination {
    StandardOutput,
    File(Handle),
    NewFile(PathBuf),
}

impl Destination {
    /// `None` for a device such as `/dev/null`, which several outputs may share.
    fn of(path: &Path) -> Option<Destination> {
        if path.as_os_str() == "-" {
            return Some(Destination::StandardOutput);
        }
        if path.exists() {
            return path.is_file().then(|| Handle::from_path(path).ok()).flatten().map(Destination::File);
        }
        let path = std::path::absolute(path).ok()?;
        let path = fs::read_link(&path).map_or(path.clone(), |target| path.with_file_name(target));
        Some(Destination::NewFile(path.parent()?.canonicalize().ok()?.join(path.file_name()?)))
    }
}

/// `inputs` are the arguments that may name a file to read, or standard input.
pub(super) fn check_outputs(inputs: &[impl AsRef<Path>], outputs: &[Output<'_>]) -> Result<(), CliError> {
    let input = |path: &Path| match path.as_os_str() == "-" {
        true => Handle::stdin().ok().map(Destination::File),
        false => Destination::of(path).filter(|_| path.exists()),
    };
    let inputs = Vec::from_iter(inputs.iter().filter_map(|path| input(path.as_ref())));
    let mut taken: Vec<(Destination, &str)> = Vec::new();
    for output in outputs {
        let Some(path) = output.path else { continue };
        let refused = |why: &str| CliError::Input(format!("{} {}: {why}", output.flag, path.display()));
        let extension = path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
        if let Some(why) = output.mismatch(&extension) {
            return Err(refused(why));
        }
        let Some(destination) = Destination::of(path) else { continue };
        if inputs.contains(&destination) {
            return Err(refused("this is the command's input; choose another file"));
        }
        if let Some((_, other)) = taken.iter().find(|(other, _)| *other == destination) {
            return Err(refused(&format!("{other} writes there too; choose another file")));
        }
        taken.push((destination, output.flag));
    }
    Ok(())
}

/// The file that an output option names. `-` names standard output, not a file.
pub(super) fn file_of(option: &Option<PathBuf>) -> Option<&Path> {
    option.as_deref().filter(|path| path.as_os_str() != "-")
}

pub(super) fn write_file(
    path: &Path,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> Result<(), CliError> {
    let failed = |error| CliError::File { path: path.to_owned(), error };
    let mut file = BufWriter::new(File::create(path).map_err(failed)?);
    write(&mut file).and_then(|()| file.flush()).map_err(failed)
}
