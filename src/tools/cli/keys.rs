//! Reads the keys of `lamplight hash`, one on each line.

use std::io::{self, BufRead, BufReader, Read};

use encoding_rs_io::{DecodeReaderBytes, DecodeReaderBytesBuilder};

/// The longest key, in bytes.
const KEY_BYTES_MAX: usize = 1 << 20;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();
/// Ctrl-Z, with which old Windows tools end a file.
const END_OF_FILE: &[u8] = b"\x1a";

type Doubt = (fn(&str) -> bool, &'static str);

/// Keys that are hashed as they are, although the user probably meant something else. A line counts for its first match.
const DOUBTS: [Doubt; 13] = [
    (
        |key| key.contains('\0'),
        "contain NUL bytes; if the input is UTF-16, save it as UTF-8 or with a byte order mark",
    ),
    (|key| key.contains(char::REPLACEMENT_CHARACTER), "are not UTF-8; their bytes are hashed as they are"),
    (is_numbered, "are numbered, and the number is hashed as part of the key; with redis-cli, use --raw"),
    (|key| key.trim() != key, "begin or end with white space, which is hashed as part of the key"),
    (|key| key.contains('\t'), "contain a tab; the whole line is hashed as one key"),
    (|key| key.contains(','), "contain a comma; a whole CSV row is hashed as one key"),
    (is_quoted, "are in quotation marks, which are hashed as part of the key"),
    (|key| key.contains(char::is_whitespace), "contain a space; the whole line is hashed as one key"),
    (|key| key.contains([';', '|']), "contain ; or |; a whole row is hashed as one key"),
    (|key| key.contains(is_invisible), "contain invisible characters, which are hashed as part of the key"),
    (|key| key.starts_with('#'), "begin with #; a comment is hashed as a key"),
    (
        |key| {
            ["[\"", "['", "{\""].iter().any(|start| key.starts_with(start))
                || key.chars().all(|it| "[]{}+-=".contains(it))
        },
        "look like JSON or the border of a table, which is hashed as a key",
    ),
    (
        |key| ["key", "keys"].iter().any(|header| key.eq_ignore_ascii_case(header)),
        "look like a column header, which is hashed as a key",
    ),
];

/// `1) "a"` from redis-cli, or `1. a` from a list.
fn is_numbered(line: &str) -> bool {
    let line = line.trim_start();
    let rest = line.trim_start_matches(|it: char| it.is_ascii_digit());
    rest.len() < line.len() && [") ", ". "].iter().any(|mark| rest.starts_with(mark))
}

/// The prefix is that of Python's `b'key'`.
pub(super) fn is_quoted(text: &str) -> bool {
    const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];
    text.strip_prefix('b').unwrap_or(text).strip_prefix(QUOTES).is_some_and(|rest| rest.ends_with(QUOTES))
}

/// A terminal's color codes, or a zero-width character from a web page.
pub(super) fn is_invisible(letter: char) -> bool {
    letter.is_control() || matches!(letter, '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// How many lines have something in common, and the first of them.
#[derive(Clone, Copy, Default)]
struct Tally {
    count: u64,
    first_line: u64,
}

impl Tally {
    fn add(&mut self, line: u64) {
        if self.count == 0 {
            self.first_line = line;
        }
        self.count += 1;
    }
}

/// Lines end with LF, CRLF or CR. Byte order marks are dropped, and UTF-16 that starts with one becomes UTF-8.
pub(super) struct Keys<R> {
    input: BufReader<DecodeReaderBytes<R, Vec<u8>>>,
    line: Vec<u8>,
    line_number: u64,
    follows_cr: bool,
    blank: Tally,
    doubtful: [Tally; DOUBTS.len()],
}

impl<R: Read> Keys<R> {
    pub(super) fn new(input: R) -> Self {
        Keys {
            input: BufReader::new(
                DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(input),
            ),
            line: Vec::new(),
            line_number: 0,
            follows_cr: false,
            blank: Tally::default(),
            doubtful: Default::default(),
        }
    }

    /// The next line that is not blank, with its number.
    ///
    /// # Errors
    /// The input cannot be read, or a line is too long (`InvalidData`).
    pub(super) fn next_key(&mut self) -> io::Result<Option<(u64, &[u8])>> {
        while self.read_line()? {
            // Concatenated files have a mark at the start of each.
            if self.line.starts_with(BYTE_ORDER_MARK) {
                self.line.drain(..BYTE_ORDER_MARK.len());
            }
            if self.line.trim_ascii().is_empty() || self.line == END_OF_FILE {
                self.blank.add(self.line_number);
                continue;
            }
            let text = String::from_utf8_lossy(&self.line);
            if let Some((_, tally)) =
                DOUBTS.iter().zip(&mut self.doubtful).find(|((applies, _), _)| applies(&text))
            {
                tally.add(self.line_number);
            }
            return Ok(Some((self.line_number, &self.line)));
        }
        Ok(None)
    }

    /// Reads one line without its end. Returns whether there was one.
    fn read_line(&mut self) -> io::Result<bool> {
        self.line.clear();
        self.line_number += 1;
        loop {
            let buffer = self.input.fill_buf()?;
            let Some(first) = buffer.first() else { return Ok(!self.line.is_empty()) };
            if std::mem::take(&mut self.follows_cr) && *first == b'\n' {
                self.input.consume(1);
                continue;
            }
            let length = buffer.iter().position(|byte| matches!(byte, b'\n' | b'\r')).unwrap_or(buffer.len());
            let (part, rest) = buffer.split_at(length);
            let end = rest.first().copied();
            self.line.extend_from_slice(part);
            self.input.consume(length + usize::from(end.is_some()));
            if self.line.len() > KEY_BYTES_MAX {
                let line = self.line_number;
                let message = format!(
                    "line {line}: the key is longer than {KEY_BYTES_MAX} bytes; put one key on each line"
                );
                return Err(io::Error::new(io::ErrorKind::InvalidData, message));
            }
            if let Some(end) = end {
                self.follows_cr = end == b'\r';
                return Ok(true);
            }
        }
    }

    /// One warning for each kind of doubtful line that was read.
    pub(super) fn warnings(&self) -> impl Iterator<Item = String> {
        let doubts = DOUBTS.iter().map(|(_, text)| *text).zip(self.doubtful);
        let all = [("are blank and were skipped", self.blank)].into_iter().chain(doubts);
        all.filter(|(_, tally)| tally.count > 0).map(|(text, Tally { count, first_line })| {
            format!("some lines ({count}, first at line {first_line}) {text}")
        })
    }
}
