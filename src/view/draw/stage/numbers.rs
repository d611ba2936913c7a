//! The numbers on the axes of charts.

/// The top of an axis that shows this value: a round number that is at most half as large again.
pub(super) fn ceiling(value: i64) -> i64 {
    let unit = 10_i64.pow(value.ilog10());
    [10, 12, 16, 20, 30, 40, 60, 80, 100]
        .map(|tenths| unit.saturating_mul(tenths) / 10)
        .into_iter()
        .find(|top| *top >= value)
        .unwrap_or(value)
}

/// A fixed-point value in few characters: `0.25`, `12.5`, `1200`, `15k`. It keeps at least three digits, and is rounded.
pub(super) fn number(value: i64, decimals: u8) -> String {
    let (mut digits, mut decimals, mut suffix) = (value.unsigned_abs(), u32::from(decimals.min(9)), "");
    for (least, places, name) in [(1_000_000_000, 9, "G"), (1_000_000, 6, "M"), (10_000, 3, "k")] {
        if suffix.is_empty() && digits / 10_u64.pow(decimals) >= least {
            (decimals, suffix) = (decimals + places, name);
        }
    }
    let excess = digits.checked_ilog10().unwrap_or(0).saturating_sub(2).min(decimals);
    digits = (digits + 10_u64.pow(excess) / 2) / 10_u64.pow(excess);
    decimals -= excess;
    while decimals > 0 && digits.is_multiple_of(10) {
        (digits, decimals) = (digits / 10, decimals - 1);
    }
    let (sign, unit) = (if value < 0 { "-" } else { "" }, 10_u64.pow(decimals));
    match decimals as usize {
        0 => format!("{sign}{digits}{suffix}"),
        places => format!("{sign}{}.{:0places$}{suffix}", digits / unit, digits % unit),
    }
}

#[cfg(test)]
mod tests {
    use super::{ceiling, number};

    #[test]
    fn numbers_are_short_and_rounded() {
        let cases =
            [(0, 2), (5, 2), (150, 2), (12_345, 2), (1_200, 0), (15_049, 0), (2_500_000, 0), (-996, 1)];
        let expected = ["0", "0.05", "1.5", "123", "1200", "15k", "2.5M", "-99.6"];
        assert_eq!(cases.map(|(value, decimals)| number(value, decimals)), expected);
        assert_eq!(number(i64::MIN, u8::MAX), "-9.22G");
    }

    #[test]
    fn the_axis_ends_at_a_round_value() {
        assert_eq!([1, 3, 10, 11, 61, 850, i64::MAX].map(ceiling), [1, 3, 10, 12, 80, 1_000, i64::MAX]);
    }
}
