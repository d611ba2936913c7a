//! The seeds of a student's variants. `src/web/lesson/variant.js` derives the same ones, and submitted links depend on them.

use unicode_normalization::UnicodeNormalization;

const SEEDS_PER_STUDENT: u64 = 256;

/// Ignores what differs between a student's typing and a spreadsheet: case, width, spaces, punctuation, leading zeros and a final `.0`.
fn folded(student: &str) -> String {
    let mut text = String::from_iter(student.nfkc()).to_lowercase();
    if let Some(number) = text.trim().strip_suffix(".0") {
        text = number.to_owned();
    }
    text.retain(char::is_alphanumeric);
    text.trim_start_matches('0').to_owned()
}

pub(super) fn belongs_to(student: &str, seed: u64) -> bool {
    // FNV-1a.
    let hash = folded(student)
        .bytes()
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    seed / SEEDS_PER_STUDENT == u64::from(hash)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_seeds_are_those_of_the_page() {
        let cases: Vec<(String, u64)> =
            serde_json::from_str(include_str!("../../../../tests/fixtures/variant-seeds.json")).unwrap();
        for (student, first) in cases {
            assert_eq!(
                [first - 1, first, first + 255, first + 256].map(|seed| super::belongs_to(&student, seed)),
                [false, true, true, false],
                "{student}"
            );
        }
    }
}
