//! Text metrics without a browser.

use super::list::Font;

/// Advance widths of printable ASCII in DejaVu Sans, in hundredths of the font size. It is the widest of the common
/// system fonts, so text that fits by this table also fits in the others.
const ADVANCES: [u8; 95] = [
    32, 40, 46, 84, 64, 95, 78, 27, 39, 39, 50, 84, 32, 36, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64,
    34, 34, 84, 84, 84, 53, 100, 68, 69, 70, 77, 63, 58, 77, 75, 29, 29, 66, 56, 86, 75, 79, 60, 79, 69, 63,
    61, 73, 68, 99, 69, 61, 69, 39, 34, 39, 84, 50, 50, 61, 63, 55, 63, 62, 35, 63, 63, 28, 28, 58, 28, 97,
    63, 61, 63, 63, 41, 52, 39, 63, 59, 82, 59, 59, 52, 64, 34, 64, 84,
];

/// How much wider a bold glyph is, in the same unit.
const BOLD_EXTRA: u8 = 8;

impl Font {
    fn advance(self, character: char) -> f64 {
        let extra = if self.weight > 500 { BOLD_EXTRA } else { 0 };
        let ascii = ADVANCES.get((character as usize).wrapping_sub(32));
        f64::from(ascii.map_or(100, |advance| advance + extra)) * self.size / 100.0
    }

    /// The estimated width of a line.
    pub fn width(self, text: &str) -> f64 {
        text.chars().map(|character| self.advance(character)).sum()
    }

    /// Splits a text after its longest prefix that fits.
    fn split(self, text: &str, width: f64) -> (&str, &str) {
        let mut used = 0.0;
        let end = text.find(|character| {
            used += self.advance(character);
            used > width
        });
        end.and_then(|end| text.split_at_checked(end)).unwrap_or((text, ""))
    }

    /// The text, shortened with an ellipsis if it is wider than `width`.
    pub fn fit(self, text: &str, width: f64) -> String {
        if self.width(text) <= width {
            return text.to_owned();
        }
        match self.split(text, width - self.advance('…')).0.trim_end() {
            "" => String::new(),
            start => format!("{start}…"),
        }
    }

    /// Breaks a text into lines no wider than `width`, at spaces or beside ideographs where it can.
    pub fn wrap(self, mut text: &str, width: f64) -> Vec<&str> {
        let mut lines = Vec::new();
        loop {
            let (line, _) = self.split(text, width);
            let ends = line.char_indices().map(|(at, _)| at).chain([line.len()]).rev();
            let mut halves = ends.filter_map(|end| text.split_at_checked(end));
            let line = halves
                .find(|(start, rest)| may_break(start, rest))
                .map_or(line, |(start, _)| start.trim_end());
            if line.is_empty() {
                return lines;
            }
            lines.push(line);
            text = text.get(line.len()..).unwrap_or_default().trim_start();
        }
    }
}

/// No line starts with closing punctuation or ends with an opening one (W3C, Requirements for Chinese Text Layout).
fn may_break(start: &str, rest: &str) -> bool {
    let Some(last) = start.trim_end().chars().next_back() else { return false };
    let Some(next) = rest.trim_start().chars().next() else { return true };
    let is_wide = |character: char| character >= '\u{2e80}';
    let has_gap = start.ends_with(' ') || rest.starts_with(' ') || is_wide(last) || is_wide(next);
    has_gap && !"，。、；：！？）》」”’,;:)%".contains(next) && !"（《「“‘(".contains(last)
}

#[cfg(test)]
mod tests {
    use super::Font;

    const FONT: Font = Font::regular(10.0);

    #[test]
    fn long_text_is_shortened() {
        assert_eq!(FONT.fit("leader", 40.0), "leader");
        assert_eq!(FONT.fit("领导者任期", 40.0), "领导者…");
        assert_eq!(FONT.fit("leader", 5.0), "");
    }

    #[test]
    fn lines_break_at_spaces_or_between_ideographs() {
        assert_eq!(FONT.wrap("of the keys moved", 70.0), ["of the keys", "moved"]);
        assert_eq!(FONT.wrap("的键已移动", 30.0), ["的键已", "移动"]);
        assert_eq!(FONT.wrap("of the “key”", FONT.width("of the “key") + 0.1), ["of the", "“key”"]);
        assert!(FONT.wrap("no room", 0.0).is_empty());
    }

    #[test]
    fn chinese_lines_keep_punctuation_and_latin_words_whole() {
        assert_eq!(FONT.wrap("已提交，完", 30.0), ["已提", "交，完"]);
        assert_eq!(FONT.wrap("提交（二）", 30.0), ["提交", "（二）"]);
        assert_eq!(FONT.wrap("n1 已发送：Prepare", 70.0), ["n1 已发送：", "Prepare"]);
    }
}
