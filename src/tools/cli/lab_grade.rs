//! `lamplight grade lab/NAME`. Labs have one interpreter, which ships in the npm package, so this runs that package's command.

use std::env;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::{Command, ExitCode};

/// The folder is never searched for, because the working directory may be a learner's submission.
const PACKAGE_VARIABLE: &str = "LAMPLIGHT_PACKAGE";

/// `None` if the arguments do not ask to grade a lab.
pub(super) fn grade() -> Option<Result<ExitCode, String>> {
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    let [command, lab, ..] = arguments.as_slice() else { return None };
    (command == "grade" && lab.to_string_lossy().starts_with("lab/")).then(|| delegate(&arguments))
}

fn delegate(arguments: &[OsString]) -> Result<ExitCode, String> {
    let script = env::var_os(PACKAGE_VARIABLE).map(|folder| PathBuf::from(folder).join("bin/lamplight.mjs"));
    let script = script.filter(|script| script.is_file()).ok_or_else(|| {
        format!("Grading a lab needs Lamplight's npm package. Set {PACKAGE_VARIABLE} to its folder, or run `npx lamplight grade`.")
    })?;
    let status = Command::new("node")
        .arg(script)
        .args(arguments)
        .status()
        .map_err(|error| format!("Cannot start Node.js: {error}"))?;
    Ok(ExitCode::from(status.code().and_then(|code| u8::try_from(code).ok()).unwrap_or(2)))
}
