//! A node's standard error, across its restarts.

use std::collections::VecDeque;
use std::io::{self, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::text::clipped;

/// Beyond this, the oldest lines are dropped.
const BYTES_MAX: usize = 16 * 1024 * 1024;
const SHOWN_LINES_MAX: usize = 30;
const SHOWN_CHARS_MAX: usize = 300;

#[derive(Default)]
struct Lines {
    kept: VecDeque<String>,
    bytes: usize,
    dropped: u64,
    unread: usize,
}

impl Lines {
    fn last(&self, count: usize) -> Vec<String> {
        let first = self.kept.len().saturating_sub(count.min(SHOWN_LINES_MAX));
        self.kept.range(first..).map(|it| clipped(it, SHOWN_CHARS_MAX)).collect()
    }
}

/// Clones share their lines.
#[derive(Clone)]
pub struct Stderr {
    /// The program's name for the node.
    pub node_id: String,
    lines: Arc<Mutex<Lines>>,
}

impl Stderr {
    pub(super) fn new(node_id: String) -> Stderr {
        Stderr { node_id, lines: Arc::default() }
    }

    fn lines(&self) -> MutexGuard<'_, Lines> {
        self.lines.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn push(&self, line: String) {
        let weight = |line: &str| line.len() + size_of::<String>();
        let mut lines = self.lines();
        lines.bytes += weight(&line);
        lines.unread += 1;
        lines.kept.push_back(line);
        while lines.bytes > BYTES_MAX
            && let Some(oldest) = lines.kept.pop_front()
        {
            lines.bytes -= weight(&oldest);
            lines.dropped += 1;
        }
    }

    /// The lines since the last call.
    pub(super) fn unread(&self) -> Vec<String> {
        let mut lines = self.lines();
        let count = std::mem::take(&mut lines.unread);
        lines.last(count)
    }

    pub(super) fn tail(&self) -> String {
        self.lines().last(SHOWN_LINES_MAX).join("\n")
    }

    /// Writes all that was kept.
    ///
    /// # Errors
    /// Those of the file.
    pub fn write(&self, file: &mut dyn Write) -> io::Result<()> {
        let lines = self.lines();
        if lines.dropped > 0 {
            writeln!(file, "[Lamplight dropped the first {} lines.]", lines.dropped)?;
        }
        lines.kept.iter().try_for_each(|line| writeln!(file, "{line}"))
    }
}
