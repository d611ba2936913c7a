//! A child process that exchanges lines. No call blocks for longer than its caller allows.

use std::io::{self, BufRead, BufReader, BufWriter, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread::{self, JoinHandle, Thread};
use std::time::{Duration, Instant};

use super::{Settings, Stderr};
use crate::guest::output::{ErrorKind, OUTPUT_BYTES_MAX, ProgramError};
use crate::tape::MESSAGES_PER_SECOND_MAX;

/// With more unread input, a program must read some within the response timeout.
const INPUT_LINES_MAX: usize = 10_000;
/// With more unread output, the program's writes block. Until then, its speed does not depend on the simulator's.
const UNREAD_BYTES_MAX: usize = 8 * 1024 * 1024;
/// For how long a program can save up its allowance of messages, as it does while our reader is held up.
const SAVED_MAX: Duration = Duration::from_secs(4);
/// How long a program that has closed its output may take to exit.
const EXIT_WAIT: Duration = Duration::from_secs(2);

/// What the threads on standard input and output report.
#[derive(Default)]
struct Pipes {
    written_lines: AtomicUsize,
    unread_bytes: AtomicUsize,
    is_flooded: AtomicBool,
    is_closed: AtomicBool,
}

impl Pipes {
    fn write(&self, lines: &Receiver<String>, stdin: impl Write) -> io::Result<()> {
        let mut stdin = BufWriter::new(stdin);
        for first in lines {
            for line in [first].into_iter().chain(lines.try_iter()) {
                writeln!(stdin, "{line}")?;
                self.written_lines.fetch_add(1, SeqCst);
            }
            stdin.flush()?;
        }
        Ok(())
    }

    /// Measures the rate against the wall clock, with a token bucket that starts with one second's worth.
    fn read(&self, stdout: impl Read, sender: Sender<String>, started: Instant, caller: &Thread) {
        let second = Duration::from_secs(1);
        let mut spent = Duration::ZERO;
        for line in lines(stdout) {
            let elapsed = started.elapsed();
            spent = spent.max(elapsed.saturating_sub(SAVED_MAX)) + second / MESSAGES_PER_SECOND_MAX;
            self.is_flooded.fetch_or(spent > elapsed + second, SeqCst);
            self.unread_bytes.fetch_add(line.len(), SeqCst);
            if sender.send(line).is_err() {
                return;
            }
            caller.unpark();
            while self.unread_bytes.load(SeqCst) > UNREAD_BYTES_MAX && !self.is_closed.load(SeqCst) {
                thread::sleep(Duration::from_millis(1));
            }
        }
        self.is_closed.store(true, SeqCst);
    }
}

pub(super) struct Process {
    child: Child,
    guard: Option<Child>,
    input: Sender<String>,
    output: Receiver<String>,
    pipes: Arc<Pipes>,
    sent_lines: usize,
    /// How many of them had been written when the program last kept up, and when that was.
    progress: (usize, Instant),
    pub timeout: Duration,
    pub stderr: Stderr,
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
    pub(super) fn start(settings: &Settings, stderr: Stderr) -> io::Result<Process> {
        let mut command = Command::new(&settings.program);
        command.args(&settings.arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        if settings.lock_step {
            // Otherwise Python orders a set of strings differently in each process.
            command.env("PYTHONHASHSEED", "0");
        }
        let guard = guard(&mut command)?;
        let started = Instant::now();
        let mut child = command.spawn()?;
        let pipes = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((stdin, stdout), errors) = pipes.ok_or(io::ErrorKind::BrokenPipe)?;
        let pipes = Arc::new(Pipes::default());
        let (input, unwritten) = channel();
        let writer = pipes.clone();
        thread::Builder::new().spawn(move || writer.write(&unwritten, stdin))?;
        let (sender, output) = channel();
        let reader = pipes.clone();
        let caller = thread::current();
        thread::Builder::new().spawn(move || reader.read(stdout, sender, started, &caller))?;
        let log = stderr.clone();
        let on_stderr = settings.on_stderr;
        let stderr_reader = thread::Builder::new().spawn(move || {
            for line in lines(errors) {
                on_stderr.inspect(|print| print(&format!("{}: {line}", log.node_id)));
                log.push(line);
            }
        })?;
        Ok(Process {
            child,
            guard,
            input,
            output,
            pipes,
            sent_lines: 0,
            progress: (0, started),
            timeout: settings.response_timeout,
            stderr,
            stderr_reader,
        })
    }

    /// The limit on a run's output also bounds the lines that wait here.
    pub(super) fn write(&mut self, line: String) -> Result<(), ProgramError> {
        let written = self.pipes.written_lines.load(SeqCst);
        if written > self.progress.0 || self.sent_lines < written + INPUT_LINES_MAX {
            self.progress = (written, Instant::now());
        } else if self.progress.1.elapsed() > self.timeout {
            return Err(ProgramError::new(ErrorKind::Deaf, ""));
        }
        // `read` reports an exit, after the lines that preceded it.
        self.sent_lines += usize::from(self.input.send(line).is_ok());
        Ok(())
    }

    /// Whether it has printed more than [`MESSAGES_PER_SECOND_MAX`] lines in some second.
    pub(super) fn has_flooded(&self) -> bool {
        self.pipes.is_flooded.load(SeqCst)
    }

    pub(super) fn is_silent(&self) -> bool {
        self.pipes.unread_bytes.load(SeqCst) == 0 && !self.pipes.is_closed.load(SeqCst)
    }

    /// The next line, if one arrives in time.
    pub(super) fn read(&mut self, wait: Duration) -> Result<Option<String>, ProgramError> {
        if wait.is_zero() && self.is_silent() {
            return Ok(None);
        }
        let line = self.output.recv_timeout(wait);
        self.pipes.unread_bytes.fetch_sub(line.as_ref().map_or(0, String::len), SeqCst);
        match line {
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
}

impl Drop for Process {
    fn drop(&mut self) {
        // `wait` first closes the guard's input. An error means that the process is gone.
        drop(self.guard.take().map(|mut guard| guard.wait()));
        drop(self.child.kill().and_then(|()| self.child.wait()));
        self.pipes.is_closed.store(true, SeqCst);
        wait_for(|| self.stderr_reader.is_finished().then_some(()));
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
