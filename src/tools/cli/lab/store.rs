//! Where the files of a run go. No default replaces a file, which may be the only record of a rare failure.

use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use lamplight_lab::Workload;
use lamplight_lab::external::Run;
use serde_json::Value;

use super::flags::Flags;
use crate::cli::CliError;
use crate::cli::files::{self, Content, Output, write_file};
use crate::cli::notices::warn;
use crate::scenario::json::{TAPE_BYTES_MAX, value_of};

pub(super) struct Store {
    workload: String,
    folder: Option<PathBuf>,
    tape: Option<PathBuf>,
}

impl Store {
    /// Checks the paths before the run, because a paced run cannot be repeated.
    pub(super) fn open(flags: &Flags, workload: Workload) -> Result<Store, CliError> {
        files::check_outputs(&flags.program_files(), &[Output::new("--tape", &flags.tape, Content::Text)])?;
        if let Some(path) = &flags.tape
            && (path.is_dir() || !Path::new(".").join(path).parent().is_some_and(Path::is_dir))
        {
            return Err(CliError::Input(format!(
                "--tape: {} is not a file in an existing directory",
                path.display()
            )));
        }
        let workload = value_of(&workload).as_str().unwrap_or_default().to_owned();
        let create = |root: &PathBuf| {
            new_folder(root, &workload).map_err(|error| CliError::File { path: root.clone(), error })
        };
        let folder = flags.store.as_ref().map(create).transpose()?;
        Ok(Store { workload, folder, tape: flags.tape.clone() })
    }

    /// Returns their folder.
    pub(super) fn save_results(&self, run: &Run, results: &Value) -> Result<Option<&Path>, CliError> {
        let Some(folder) = &self.folder else { return Ok(None) };
        write_file(&folder.join("results.json"), |file| writeln!(file, "{results:#}"))?;
        // Some file systems have no links, and the command prints the folder anyway.
        #[cfg(unix)]
        link_latest(folder);
        write_file(&folder.join("history.edn"), |file| file.write_all(run.whole().history_edn().as_bytes()))?;
        run.logs().iter().try_for_each(|log| {
            write_file(&folder.join(format!("node-logs/{}.log", log.node_id)), |file| log.write(file))
        })?;
        Ok(Some(folder))
    }

    pub(super) fn save_tape(
        &self,
        tape: &str,
        has_failed: bool,
        output: &mut dyn Write,
    ) -> Result<(), CliError> {
        let path = self.tape.clone().unwrap_or_else(|| self.free_name());
        write_file(&path, |file| file.write_all(tape.as_bytes()))?;
        if tape.len() > TAPE_BYTES_MAX {
            warn(format_args!(
                "saved the tape as {}, but Lamplight cannot open it: it has {} bytes, and the limit is {TAPE_BYTES_MAX}; lower --rate or --time-limit",
                path.display(),
                tape.len()
            ));
            return Ok(());
        }
        let command = if has_failed { "explain --all" } else { "run --narrate" };
        Ok(writeln!(
            output,
            "Saved the tape as {}. Drop it on the workbench to step through it, or pass it to `lamplight {command}`.",
            path.display()
        )?)
    }

    fn free_name(&self) -> PathBuf {
        let folder = self.folder.clone().unwrap_or_default();
        let suffixes = [String::new()].into_iter().chain((2..u32::MAX).map(|number| format!("-{number}")));
        let mut names = suffixes.map(|suffix| folder.join(format!("{}{suffix}.tape.json", self.workload)));
        names.find(|name| !name.exists()).unwrap_or_default()
    }
}

/// As in Maelstrom's store, `latest` links to the newest results.
#[cfg(unix)]
fn link_latest(folder: &Path) -> Option<()> {
    let root = folder.parent()?.parent()?;
    let latest = root.join("latest");
    drop(latest.is_symlink().then(|| fs::remove_file(&latest)));
    std::os::unix::fs::symlink(folder.strip_prefix(root).ok()?, latest).ok()
}

/// `WORKLOAD/NUMBER`.
fn new_folder(root: &Path, workload: &str) -> io::Result<PathBuf> {
    fs::create_dir_all(root.join(workload))?;
    for number in 1..u32::MAX {
        let name = Path::new(workload).join(number.to_string());
        match fs::create_dir(root.join(&name)) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => continue,
            created => created?,
        }
        fs::create_dir(root.join(&name).join("node-logs"))?;
        return Ok(root.join(name));
    }
    Err(io::ErrorKind::AlreadyExists.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tape_that_is_too_large_to_open_is_still_saved() {
        let path = std::env::temp_dir().join(format!("lamplight-{}.tape.json", std::process::id()));
        let store = Store { workload: String::new(), folder: None, tape: Some(path.clone()) };
        store.save_tape(&" ".repeat(TAPE_BYTES_MAX + 1), true, &mut io::sink()).unwrap();
        let bytes = fs::metadata(&path).unwrap().len();
        fs::remove_file(path).unwrap();
        assert_eq!(bytes, TAPE_BYTES_MAX as u64 + 1);
    }
}
