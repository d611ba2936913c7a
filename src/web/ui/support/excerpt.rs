//! Which lines of a source file "The code that ran" shows.

use std::ops::RangeInclusive;

/// The lines before and after a marked one that is in no Rust function.
const AROUND: usize = 3;
const LINES_MAX: usize = 120;

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// The function around a line, with its doc comment. It relies on rustfmt's layout. Lines count from 0.
fn function_at(lines: &[&str], at: usize) -> Option<RangeInclusive<usize>> {
    let is_head =
        |line: &&str| line.split_whitespace().take(3).any(|word| word == "fn") && !line.contains("//");
    let head = lines.get(..=at)?.iter().rposition(is_head)?;
    let depth = indent(lines.get(head)?);
    let length = lines.get(head..)?.iter().position(|line| indent(line) == depth && line.trim() == "}")?;
    let above = lines.get(..head)?.iter().rev();
    let preamble =
        above.take_while(|line| ["///", "#["].iter().any(|it| line.trim_start().starts_with(it))).count();
    (at <= head + length).then_some(head - preamble..=head + length)
}

/// The `deliberate_bug!` statement that starts at a line.
fn bug_at(lines: &[&str], first: usize) -> Option<RangeInclusive<usize>> {
    let rest = lines
        .get(first..)
        .filter(|rest| rest.first().is_some_and(|it| it.trim_start().starts_with("deliberate_bug!(")))?;
    let mut depth = 0isize;
    let is_last = |line: &&str| {
        depth += line.matches('(').count().cast_signed() - line.matches(')').count().cast_signed();
        depth <= 0
    };
    Some(first..=first + rest.iter().position(is_last)?)
}

/// Whether code names a rule, as `Rule::VoteTwice` or as `vote_twice`.
fn names_rule(code: &str, rule: &str) -> bool {
    let plain = |name: &str| name.replace('_', "").to_lowercase();
    code.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .any(|word| plain(word) == plain(rule))
}

/// The whole functions that have the `marked` lines, in that order, with each line's number. A deliberate bug is left out unless
/// it has run, or is among the `broken_rules`.
pub fn excerpt<'a>(text: &'a str, marked: &[usize], broken_rules: &[String]) -> Vec<(usize, &'a str)> {
    let lines = Vec::from_iter(text.lines());
    let is_on = |bug: &RangeInclusive<usize>| {
        let code = lines.get(bug.clone()).unwrap_or_default().join(" ");
        bug.clone().any(|at| marked.contains(&(at + 1)))
            || broken_rules.iter().any(|rule| names_rule(&code, rule))
    };
    let hidden =
        Vec::from_iter((0..lines.len()).filter_map(|at| bug_at(&lines, at)).filter(|bug| !is_on(bug)));
    let mut shown: Vec<(usize, &str)> = Vec::new();
    for at in marked.iter().map(|number| number.saturating_sub(1)) {
        let around = at.saturating_sub(AROUND)..=at + AROUND;
        let range =
            function_at(&lines, at).filter(|range| range.clone().count() <= LINES_MAX).unwrap_or(around);
        for at in range.filter(|at| !hidden.iter().any(|bug| bug.contains(at))) {
            let line = lines.get(at).filter(|line| !line.trim_start().starts_with("#["));
            if let Some(line) = line.filter(|_| shown.iter().all(|(number, _)| *number != at + 1)) {
                shown.push((at + 1, line));
            }
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::excerpt;

    const TEXT: &str = "impl Node {
    fn other(&self) {}

    /// The rule.
    #[inline]
    pub fn vote(
        &mut self,
    ) {
        let mut is_free = self.is_free();
        deliberate_bug!(!is_free && cx.breaks(Rule::VoteTwice) => is_free = true);
        deliberate_bug!(cx.breaks(rule) => {
            self.send();
        });
        self.grant();
    }
}";

    fn numbers(marked: &[usize], broken: &[&str]) -> Vec<usize> {
        let broken = Vec::from_iter(broken.iter().map(ToString::to_string));
        excerpt(TEXT, marked, &broken).into_iter().map(|(number, _)| number).collect()
    }

    #[test]
    fn a_rule_is_shown_whole_without_its_bugs() {
        assert_eq!(numbers(&[14, 9], &["vote"]), [4, 6, 7, 8, 9, 14, 15]);
    }

    #[test]
    fn a_bug_is_shown_if_it_is_on_or_has_run() {
        assert_eq!(numbers(&[14], &["vote_twice"]), [4, 6, 7, 8, 9, 10, 14, 15]);
        assert_eq!(numbers(&[12], &[]), [4, 6, 7, 8, 9, 11, 12, 13, 14, 15]);
    }

    #[test]
    fn another_language_has_the_lines_around_a_mark() {
        let shown = excerpt("1\n2\n3\n4\n5\n6\n7", &[6, 99], &[]);
        assert_eq!(Vec::from_iter(shown.iter().map(|(_, line)| *line)), ["3", "4", "5", "6", "7"]);
    }
}
