//! Notices and warnings. They go to standard error, so that standard output holds only the result.

use std::fmt::Display;
use std::io::{self, Write};

use crate::lang::Lang;
use crate::scene::Workbench;

/// How many warnings about one scenario are printed. The rest are counted.
const WARNINGS_MAX: usize = 10;

/// Prints one line. Unlike `eprintln!`, it does not panic if standard error is a closed pipe.
pub(super) fn notice(text: impl Display) {
    let _ = writeln!(io::stderr(), "lamplight: {text}");
}

/// Reports input that is used although it is probably not what the user meant.
pub(super) fn warn(text: impl Display) {
    notice(format_args!("warning: {text}"));
}

/// Prints the warnings about a scenario that was just opened.
pub(super) fn warn_about(bench: &dyn Workbench) {
    let warnings = [bench.notices(Lang::En), bench.warnings(Lang::En)].concat();
    warnings.iter().take(WARNINGS_MAX).for_each(warn);
    if warnings.len() > WARNINGS_MAX {
        warn(format_args!("further warnings: {}", warnings.len() - WARNINGS_MAX));
    }
}
