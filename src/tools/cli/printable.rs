//! Keeps users' text from acting on a terminal. Keys, values, descriptions and file names reach the output of most
//! commands, so the output streams escape them, not each command.

use std::io::{self, Write};

/// Whether a terminal, or a program that reads lines, would act on a character instead of showing it.
fn is_active(character: char) -> bool {
    match character {
        '\n' | '\t' => false,
        // Line and paragraph separators, and the characters that reorder the rest of a line.
        '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => true,
        other => other.is_control(),
    }
}

/// Writes such characters as `\u001b`. That is JSON's notation, so JSON output keeps its value.
///
/// Each write must hold whole characters, as those of `write!` and `serde_json` do.
pub(super) struct Printable<W>(pub W);

impl<W: Write> Write for Printable<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for chunk in bytes.utf8_chunks() {
            for part in chunk.valid().split_inclusive(is_active) {
                let mut characters = part.chars();
                match characters.next_back().filter(|last| is_active(*last)) {
                    Some(last) => write!(self.0, "{}\\u{:04x}", characters.as_str(), u32::from(last))?,
                    None => self.0.write_all(part.as_bytes())?,
                }
            }
            write!(self.0, "{}", chunk.invalid().escape_ascii())?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_active_characters_and_invalid_bytes_are_escaped() {
        let mut output = Printable(Vec::new());
        output.write_all("a\u{1b}[31m\r\u{9b}\u{202e}\t任期\n".as_bytes()).unwrap();
        output.write_all(b"\x9b2J").unwrap();
        assert_eq!(output.0, "a\\u001b[31m\\u000d\\u009b\\u202e\t任期\n\\x9b2J".as_bytes());
    }
}
