//! Expands `{{#include …}}` as mdBook does, and remembers where each line came from. Unless `book.toml` says
//! `after = ["links"]`, mdBook runs this preprocessor before it expands them itself.

use std::fs;
use std::path::Path;
use std::rc::Rc;

/// mdBook stops at the same depth.
const DEPTH_MAX: usize = 10;

/// A chapter that has grown to this size includes nothing more.
const BYTES_MAX: usize = 16 << 20;

/// A line of a file, or the part of one before or after a directive.
struct Segment {
    /// Its offset in the expanded text.
    start: usize,
    path: Rc<Path>,
    line: usize,
    /// Its offset in the chapter, unless it was included.
    own: Option<usize>,
}

/// A chapter with the text of the files that it includes.
#[derive(Default)]
pub(super) struct Expanded {
    pub text: String,
    segments: Vec<Segment>,
}

/// A file, and the lines or anchor that a directive selects in it.
type Target = (Rc<Path>, String);

impl Expanded {
    /// Expands the text of the chapter at `path`.
    pub(super) fn new(chapter: &str, path: &Path) -> Expanded {
        Expanded::of(chapter, path, true)
    }

    /// A chapter that mdBook has expanded. Any directive that is left in it was escaped.
    pub(super) fn unchanged(chapter: &str, path: &Path) -> Expanded {
        Expanded::of(chapter, path, false)
    }

    fn of(chapter: &str, path: &Path, expands: bool) -> Expanded {
        let (mut expanded, path, mut offset) = (Expanded::default(), Rc::from(path), 0);
        for (number, line) in (1..).zip(chapter.split_inclusive('\n')) {
            if expands {
                expanded.expand_line(line, &path, number, Some(offset), &mut Vec::new());
            } else {
                expanded.push(line, &path, number, Some(offset));
            }
            offset += line.len();
        }
        expanded
    }

    fn push(&mut self, text: &str, path: &Rc<Path>, line: usize, own: Option<usize>) {
        self.segments.push(Segment { start: self.text.len(), path: Rc::clone(path), line, own });
        self.text.push_str(text);
    }

    /// `open` lists the includes that led to this line.
    fn expand_line(
        &mut self,
        line: &str,
        path: &Rc<Path>,
        number: usize,
        own: Option<usize>,
        open: &mut Vec<Target>,
    ) {
        let mut done = 0;
        for (at, _) in line.match_indices("{{") {
            let Some(before) = line.get(done..at).filter(|before| !before.ends_with('\\')) else { continue };
            let Some((length, argument)) = line.get(at..).and_then(directive) else { continue };
            let (name, part) = argument.split_once(':').unwrap_or((argument, ""));
            let target: Target = (path.with_file_name(name).into(), part.to_owned());
            if open.len() == DEPTH_MAX || open.contains(&target) || self.text.len() > BYTES_MAX {
                continue;
            }
            // mdBook itself reports a file that cannot be read.
            let Ok(text) = fs::read_to_string(&target.0) else { continue };
            self.push(before, path, number, own.map(|own| own + done));
            let file = Rc::clone(&target.0);
            open.push(target);
            for (index, (number, line)) in select(&text, part).into_iter().enumerate() {
                if index > 0 {
                    self.text.push('\n');
                }
                self.expand_line(line, &file, number, None, open);
            }
            open.pop();
            done = at + length;
        }
        self.push(line.get(done..).unwrap_or_default(), path, number, own.map(|own| own + done));
    }

    fn segment(&self, at: usize) -> Option<&Segment> {
        self.segments.get(self.segments.partition_point(|segment| segment.start <= at).checked_sub(1)?)
    }

    /// The file and line of an offset, as `src/a.md:3`.
    pub(super) fn place(&self, at: usize) -> String {
        self.segment(at)
            .map(|segment| format!("{}:{}", segment.path.display(), segment.line))
            .unwrap_or_default()
    }

    /// The same offset in the chapter before expansion, unless it lies in included text.
    pub(super) fn own_offset(&self, at: usize) -> Option<usize> {
        let segment = self.segment(at)?;
        Some(segment.own? + (at - segment.start))
    }
}

/// The length and the argument of the `{{#include …}}` that a text starts with.
fn directive(text: &str) -> Option<(usize, &str)> {
    let after = text.strip_prefix("{{")?.trim_start().strip_prefix("#include")?;
    let (arguments, rest) = after.strip_prefix(char::is_whitespace)?.split_once("}}")?;
    Some((text.len() - rest.len(), arguments.split_whitespace().next()?))
}

/// The numbered lines that `part` selects: all, `2`, `2:`, `:5`, `2:5`, or those of an anchor.
fn select<'a>(text: &'a str, part: &str) -> Vec<(usize, &'a str)> {
    let lines = (1..).zip(text.lines());
    let (first, last) = part.split_once(':').unwrap_or((part, part));
    if first.is_empty() || first.parse::<usize>().is_ok() {
        let range = first.parse().unwrap_or(1)..=last.parse().unwrap_or(usize::MAX);
        return lines.filter(|(number, _)| range.contains(number)).collect();
    }
    lines
        .skip_while(|(_, line)| anchor(line, "ANCHOR:") != Some(first))
        .take_while(|(_, line)| anchor(line, "ANCHOR_END:") != Some(first))
        .filter(|(_, line)| anchor(line, "ANCHOR:").or(anchor(line, "ANCHOR_END:")).is_none())
        .collect()
}

/// The name that follows a marker in a line.
fn anchor<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    let after = line.split_once(marker)?.1.trim_start();
    let name = after.split(|letter: char| !letter.is_alphanumeric() && !matches!(letter, '_' | '-')).next();
    name.filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directive_selects_lines_or_an_anchor() {
        let text = "a\n# ANCHOR: outer\nb\n# ANCHOR: inner\nc\n# ANCHOR_END: inner\n# ANCHOR_END: outer\nd\n";
        for (part, expected) in [
            ("", &[1, 2, 3, 4, 5, 6, 7, 8][..]),
            ("3", &[3]),
            ("7:", &[7, 8]),
            (":2", &[1, 2]),
            ("2:4", &[2, 3, 4]),
            ("outer", &[3, 5]),
            ("inner", &[5]),
            ("out", &[]),
        ] {
            let numbers: Vec<usize> = select(text, part).into_iter().map(|(number, _)| number).collect();
            assert_eq!(numbers, expected, "{part}");
        }
    }
}
