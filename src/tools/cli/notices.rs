//! Notices and warnings. They go to standard error, so that standard output holds only the result.

use std::fmt::Display;
use std::io::{self, Write};

use super::printable::Printable;
use crate::lang::Lang;
use crate::scene::Workbench;

/// How many warnings about one scenario are printed. The rest are counted.
const WARNINGS_MAX: usize = 10;

/// Prints one line, whatever the text holds. Unlike `eprintln!`, it does not panic if standard error is a closed pipe.
pub(super) fn print_line(text: impl Display) {
    let line = text.to_string().replace('\n', " ") + "\n";
    let _ = Printable(io::stderr().lock()).write_all(line.as_bytes());
}

/// Prints one line that starts with the program's name.
pub(super) fn notice(text: impl Display) {
    print_line(format_args!("lamplight: {text}"));
}

/// Reports input that is used although it is probably not what the user meant.
pub(super) fn warn(text: impl Display) {
    notice(format_args!("warning: {text}"));
}

/// Prints the warnings about a scenario that was just opened.
pub(super) fn warn_about(bench: &dyn Workbench) {
    warn_all(&[bench.notices(Lang::En), bench.warnings(Lang::En)].concat());
}

/// Prints the first few warnings, and counts the rest.
pub(super) fn warn_all(warnings: &[String]) {
    warnings.iter().take(WARNINGS_MAX).for_each(warn);
    if warnings.len() > WARNINGS_MAX {
        warn(format_args!("further warnings: {}", warnings.len() - WARNINGS_MAX));
    }
}
