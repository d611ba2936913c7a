//! A child process that exchanges lines. No call blocks for longer than its caller allows.

use std::collections::VecDeque;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, TrySendError, sync_channel};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use super::Settings;
use crate::guest::output::{ErrorKind, OUTPUT_BYTES_MAX, ProgramError};
use crate::text::clipped;

const INPUT_LINES_MAX: usize = 10_000;
/// With more unread lines, the program's writes block.
const OUTPUT_LINES_MAX: usize = 256;
const STDERR_LINES_MAX: usize = 30;
const STDERR_CHARS_MAX: usize = 300;
/// How long a program that has closed its output may take to exit.
const EXIT_WAIT: Duration = Duration::from_secs(2);

#[derive(Default)]
struct Stderr {
    lines: VecDeque<String>,
    unread: usize,
}

pub(super) struct Process {
    child: Child,
    guard: Option<Child>,
    input: SyncSender<String>,
    output: Receiver<String>,
    stderr: Arc<Mutex<Stderr>>,
    stderr_reader: JoinHandle<()>,
}

/// Puts the command into a new process group, whose leader kills the group when its input closes. That also happens
/// if this process is killed, which no signal handler could cover.
#[cfg(unix)]
fn guard(command: &mut Command) -> io::Result<Option<Child>> {
    use std::os::unix::process::CommandExt;
    let guard = Command::new("/bin/sh")
        .args(["-c", "trap '' HUP INT TERM; read -r line; kill -s KILL 0"])
        .process_group(0)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()?;
    command.process_group(guard.id().cast_signed());
    Ok(Some(guard))
}

#[cfg(not(unix))]
fn guard(_: &mut Command) -> io::Result<Option<Child>> {
    Ok(None)
}

/// The lines that are not blank. One above the limit arrives in pieces, of which the first is too long.
fn lines(stream: impl Read) -> impl Iterator<Item = String> {
    let mut reader = BufReader::new(stream);
    let next = move || {
        let mut line = Vec::new();
        reader
            .by_ref()
            .take(OUTPUT_BYTES_MAX as u64 + 1)
            .read_until(b'\n', &mut line)
            .ok()
            .filter(|it| *it > 0)?;
        Some(
            String::from_utf8_lossy(&line)
                .trim_start_matches('\u{feff}')
                .trim_end_matches(['\n', '\r'])
                .to_owned(),
        )
    };
    std::iter::from_fn(next).filter(|line| !line.trim().is_empty())
}

impl Process {
    /// Each line of output unparks the calling thread.
    pub(super) fn start(settings: &Settings) -> io::Result<Process> {
        let mut command = Command::new(&settings.program);
        command.args(&settings.arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        if settings.lock_step {
            // Otherwise Python orders a set of strings differently in each process.
            command.env("PYTHONHASHSEED", "0");
        }
        let guard = guard(&mut command)?;
        let mut child = command.spawn()?;
        let pipes = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((mut stdin, stdout), errors) = pipes.ok_or(io::ErrorKind::BrokenPipe)?;
        let (input, unwritten) = sync_channel::<String>(INPUT_LINES_MAX);
        thread::Builder::new()
            .spawn(move || unwritten.iter().try_for_each(|line| stdin.write_all((line + "\n").as_bytes())))?;
        let ((sender, output), caller) = (sync_channel(OUTPUT_LINES_MAX), thread::current());
        thread::Builder::new()
            .spawn(move || lines(stdout).try_for_each(|line| sender.send(line).map(|()| caller.unpark())))?;
        let stderr = Arc::new(Mutex::new(Stderr::default()));
        let shared = stderr.clone();
        let stderr_reader = thread::Builder::new().spawn(move || {
            for line in lines(errors) {
                let Ok(mut stderr) = shared.lock() else { return };
                if stderr.lines.len() == STDERR_LINES_MAX {
                    stderr.lines.pop_front();
                }
                stderr.lines.push_back(clipped(&line, STDERR_CHARS_MAX));
                stderr.unread = stderr.lines.len().min(stderr.unread + 1);
            }
        })?;
        Ok(Process { child, guard, input, output, stderr, stderr_reader })
    }

    pub(super) fn write(&self, line: String) -> Result<(), ProgramError> {
        match self.input.try_send(line) {
            Err(TrySendError::Full(_)) => Err(ProgramError::new(ErrorKind::Deaf, "")),
            // `read` reports an exit, after the lines that preceded it.
            _ => Ok(()),
        }
    }

    /// The next line, if one arrives in time.
    pub(super) fn read(&mut self, wait: Duration) -> Result<Option<String>, ProgramError> {
        match self.output.recv_timeout(wait) {
            Ok(line) if line.len() > OUTPUT_BYTES_MAX => Err(ProgramError::new(ErrorKind::Output, "")),
            Ok(line) => Ok(Some(line)),
            Err(RecvTimeoutError::Timeout) => Ok(None),
            Err(RecvTimeoutError::Disconnected) => {
                let status = wait_for(|| self.child.try_wait().ok().flatten());
                Err(ProgramError::new(
                    ErrorKind::Exit,
                    &status.map_or("it closed its standard output".to_owned(), |it| it.to_string()),
                ))
            }
        }
    }

    /// The lines of standard error since the last call.
    pub(super) fn new_stderr(&self) -> Vec<String> {
        let Ok(mut stderr) = self.stderr.lock() else { return Vec::new() };
        let unread = std::mem::take(&mut stderr.unread);
        stderr.lines.iter().skip(stderr.lines.len() - unread).cloned().collect()
    }

    /// Ends the process, and returns the last lines of its standard error.
    pub(super) fn final_stderr(&mut self) -> String {
        self.kill();
        wait_for(|| self.stderr_reader.is_finished().then_some(()));
        self.stderr.lock().map(|mut it| it.lines.make_contiguous().join("\n")).unwrap_or_default()
    }

    fn kill(&mut self) {
        // `wait` first closes the guard's input. An error means that the process is gone.
        drop(self.guard.take().map(|mut guard| guard.wait()));
        drop(self.child.kill().and_then(|()| self.child.wait()));
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

fn wait_for<T>(mut poll: impl FnMut() -> Option<T>) -> Option<T> {
    let started = Instant::now();
    loop {
        match poll() {
            None if started.elapsed() < EXIT_WAIT => thread::sleep(Duration::from_millis(1)),
            result => return result,
        }
    }
}
