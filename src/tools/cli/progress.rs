//! A progress bar and Ctrl-C handling for long work.
//!
//! While a [`Progress`] exists, the first Ctrl-C only sets a flag. The command polls [`interrupted`], stops, and
//! prints what it has; `main` then exits with [`EXIT_INTERRUPTED`]. A second Ctrl-C exits at once, and so does the
//! first one when no `Progress` exists.

#![expect(clippy::disallowed_types, reason = "how long the user has waited is the machine's time")]

use std::sync::Once;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

/// The exit status after Ctrl-C: 128 + SIGINT, as shells report it.
pub(super) const EXIT_INTERRUPTED: u8 = 130;

/// Work that ends sooner than this shows no bar.
const DELAY: Duration = Duration::from_millis(500);

static ENABLED: AtomicBool = AtomicBool::new(false);
static INTERRUPTED: AtomicBool = AtomicBool::new(false);
/// How many [`Progress`] values exist whose work polls [`interrupted`].
static ACTIVE: AtomicUsize = AtomicUsize::new(0);

/// Allows bars and the signal handler. Only `main` calls it, so a program that calls a command as a library function
/// keeps its own signal handling.
pub(super) fn enable() {
    ENABLED.store(true, Relaxed);
}

/// Whether the user has pressed Ctrl-C.
pub(super) fn interrupted() -> bool {
    INTERRUPTED.load(Relaxed)
}

fn on_ctrl_c() {
    if INTERRUPTED.swap(true, Relaxed) || ACTIVE.load(Relaxed) == 0 {
        std::process::exit(EXIT_INTERRUPTED.into());
    }
}

/// Long work that polls [`interrupted`]. Threads may share it. Dropping it erases the bar.
pub(super) struct Progress {
    bar: ProgressBar,
    started: Instant,
    revealed: Once,
    is_polling: bool,
}

impl Progress {
    /// Starts work on `total` items. `unit` names them in the plural, such as "seeds".
    pub(super) fn start(total: u64, unit: &'static str) -> Progress {
        static HANDLER: Once = Once::new();
        ACTIVE.fetch_add(1, Relaxed);
        if ENABLED.load(Relaxed) {
            // If the handler cannot be installed, Ctrl-C ends the process as usual.
            HANDLER.call_once(|| drop(ctrlc::set_handler(on_ctrl_c)));
        }
        Progress::new(Some(total), "{wide_bar} {human_pos}/{human_len} {msg}, {eta} left", unit)
    }

    /// Counts work of unknown length that does not poll [`interrupted`], so Ctrl-C exits at once.
    pub(super) fn count(unit: &'static str) -> Progress {
        Progress::new(None, "{spinner} {human_pos} {msg}, {elapsed}", unit)
    }

    fn new(total: Option<u64>, template: &str, unit: &'static str) -> Progress {
        let style = ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_bar());
        let bar = ProgressBar::with_draw_target(total, ProgressDrawTarget::hidden());
        Progress {
            bar: bar.with_style(style).with_message(unit),
            started: Instant::now(),
            revealed: Once::new(),
            is_polling: total.is_some(),
        }
    }

    /// Counts `items` more as done.
    pub(super) fn advance(&self, items: u64) {
        if !self.revealed.is_completed() && ENABLED.load(Relaxed) && self.started.elapsed() >= DELAY {
            // This target draws nothing unless standard error is a terminal.
            self.revealed.call_once(|| self.bar.set_draw_target(ProgressDrawTarget::stderr()));
        }
        self.bar.inc(items);
    }

    /// Erases the bar while `print` writes to the terminal. `print` must flush its output.
    pub(super) fn suspend<T>(&self, print: impl FnOnce() -> T) -> T {
        self.bar.suspend(print)
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
        ACTIVE.fetch_sub(self.is_polling.into(), Relaxed);
    }
}
