//! Names, quotes and quantities as people type them. Scenario files, conditions and command-line flags share these rules.

/// Whether two names differ only in case and word separators: `commitIndex`, `commit-index` and `commit_index`.
pub fn same_name(one: &str, other: &str) -> bool {
    fn letters(name: &str) -> impl Iterator<Item = u8> {
        name.bytes().filter(|byte| !matches!(byte, b'_' | b'-' | b' ')).map(|byte| byte.to_ascii_lowercase())
    }
    letters(one).eq(letters(other))
}

/// The words of a name in lower case, joined by `separator`: `phase1Quorum` becomes `phase_1_quorum`.
pub fn join_words(name: &str, separator: char) -> String {
    let mut joined = String::new();
    let mut previous = ' ';
    for letter in name.trim().chars() {
        let starts_word = letter.is_ascii_uppercase()
            && (previous.is_ascii_lowercase() || previous.is_ascii_digit())
            || letter.is_ascii_digit() && previous.is_ascii_alphabetic();
        if starts_word {
            joined.push(separator);
        }
        joined.push(if matches!(letter, '_' | '-' | ' ') { separator } else { letter.to_ascii_lowercase() });
        previous = letter;
    }
    joined
}

/// The characters that close a quotation which `opening` starts. Empty if it is not a quotation mark.
///
/// Word processors often curl a mark the wrong way or curl only one of a pair, so any mark of the same kind closes.
pub fn closing_quotes(opening: char) -> &'static [char] {
    match opening {
        '"' => &['"'],
        '\'' => &['\''],
        '“' | '”' | '„' => &['”', '“', '"'],
        '‘' | '’' => &['’', '‘', '\''],
        '«' => &['»'],
        '「' => &['」'],
        _ => &[],
    }
}

/// The text without surrounding white space and without one pair of quotation marks around all of it.
pub fn unquote(text: &str) -> &str {
    let text = text.trim();
    let mut letters = text.chars();
    let closing = letters.next().map_or(&[][..], closing_quotes);
    letters.as_str().strip_suffix(closing).unwrap_or(text)
}

/// A duration with a unit, in µs: `500ms`, `500 ms`, `1.5s`, `2 min`.
///
/// `None` if the unit is missing or unknown, or if the result is not a whole number of microseconds.
pub fn duration_us(text: &str) -> Option<u64> {
    let (number, unit) = text.split_at_checked(text.find(|letter| !matches!(letter, '0'..='9' | '.'))?)?;
    let unit_us = match unit.trim().to_ascii_lowercase().as_str() {
        "us" | "µs" | "μs" | "microsecond" | "microseconds" => 1,
        "ms" | "millisecond" | "milliseconds" => 1_000,
        "s" | "sec" | "second" | "seconds" => 1_000_000,
        "min" | "minute" | "minutes" => 60_000_000,
        "h" | "hour" | "hours" => 3_600_000_000,
        _ => return None,
    };
    scaled(number, unit_us)
}

/// An operation whose duration has become a number of milliseconds, if it has this verb: `ttl 2s` is `ttl 2000`.
pub fn with_milliseconds(text: &str, verb: &str) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    let converted = |count: usize| {
        let (first, rest) = words.split_first()?;
        let (duration, rest) = rest.split_at_checked(count).filter(|_| first.eq_ignore_ascii_case(verb))?;
        let us = duration_us(&duration.join(" ")).filter(|us| us.is_multiple_of(1_000))?;
        Some(format!("{verb} {} {}", us / 1_000, rest.join(" ")))
    };
    converted(1).or_else(|| converted(2)).unwrap_or_else(|| text.to_owned())
}

/// A decimal number times `factor`, if that is a whole number.
pub fn scaled(number: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let scale = 10_u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    let fraction = digits(fraction)?.checked_mul(factor).filter(|fraction| fraction.is_multiple_of(scale))?;
    digits(whole)?.checked_mul(factor)?.checked_add(fraction.checked_div(scale)?)
}

fn digits(text: &str) -> Option<u64> {
    text.parse().ok().filter(|_| !text.starts_with('+'))
}

/// A whole number, with or without thousands separators: `1000000`, `1_000_000`, `1,000,000`, `1 000 000`, `1e6`.
///
/// A full stop is never a thousands separator, and `1.000` is refused because it has two readings.
pub fn whole_number(text: &str) -> Option<u64> {
    let text = text.trim();
    let text = text.strip_prefix('+').unwrap_or(text);
    if let Some((mantissa, exponent)) = text.split_once(['e', 'E']) {
        return scaled(mantissa, 10_u64.checked_pow(u32::try_from(digits(exponent)?).ok()?)?);
    }
    let mut groups = text.split(['_', ',', ' ', '\u{a0}', '\u{202f}']);
    let first = groups.next()?;
    groups.try_fold(digits(first)?, |number, group| {
        let is_grouped = group.len() == 3 && first.len() <= 3 && number > 0;
        number.checked_mul(1_000)?.checked_add(digits(group).filter(|_| is_grouped)?)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_has_a_unit_and_is_a_whole_number_of_microseconds() {
        for (text, us) in [
            ("500ms", 500_000),
            ("500 ms", 500_000),
            ("500\u{a0}MS", 500_000),
            ("1.5s", 1_500_000),
            ("250us", 250),
            ("0.001ms", 1),
            ("2µs", 2),
            ("2 minutes", 120_000_000),
        ] {
            assert_eq!(duration_us(text), Some(us), "{text}");
        }
        for text in [
            "",
            "500",
            "ms",
            ".5s",
            "1.s",
            "1.5us",
            "1.0000001s",
            "99999999999999999999s",
            "1.2.3s",
            "1,5s",
            "5m",
        ] {
            assert_eq!(duration_us(text), None, "{text}");
        }
    }

    #[test]
    fn separators_are_accepted_only_between_thousands() {
        for text in ["1500000", "+1500000", "1_500_000", "1,500,000", " 1 500 000 ", "1.5e6"] {
            assert_eq!(whole_number(text), Some(1_500_000), "{text}");
        }
        for text in ["", "1,5", "0,500", "1.000", "1000,000", "1,+00", "-1", "1e-1", "1e20", "1.25e1", "e"] {
            assert_eq!(whole_number(text), None, "{text}");
        }
    }

    #[test]
    fn names_are_split_into_words() {
        for name in ["phase1Quorum", "Phase 1 Quorum", "PHASE_1_QUORUM", "phase-1-quorum", "phase_1_quorum"] {
            assert_eq!(join_words(name, '_'), "phase_1_quorum");
            assert!(same_name(name, "phase_1_quorum") && !same_name(name, "phase_2_quorum"));
        }
    }

    #[test]
    fn only_a_pair_of_quotes_is_removed() {
        for text in ["tea", "'tea'", " \"tea\" ", "“tea”", "‘tea’", "„tea“", "「tea」"] {
            assert_eq!(unquote(text), "tea");
        }
        for text in ["", "'", "'tea", "tea'", "'tea\""] {
            assert_eq!(unquote(text), text);
        }
    }
}
