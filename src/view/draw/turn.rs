//! Places on a circle.
//!
//! The sine comes from `libm`, because that of the standard library differs between machines in its last digits.

use std::f64::consts::FRAC_PI_2;

/// The place at a turn and a distance from the centre. A turn begins at the top, goes clockwise, and a whole one is 1.
pub fn at((x, y): (f64, f64), radius: f64, turn: f64) -> (f64, f64) {
    let quarters = turn.rem_euclid(1.0) * 4.0;
    // Reducing to one quadrant makes the places on the axes exact.
    let (along, across) = libm::sincos(quarters.fract() * FRAC_PI_2);
    let (right, up) = match quarters as u8 {
        0 => (along, across),
        1 => (across, -along),
        2 => (-along, -across),
        _ => (-across, along),
    };
    (x + radius * right, y - radius * up)
}

#[cfg(test)]
mod tests {
    use super::at;

    #[test]
    fn a_turn_begins_at_the_top_and_goes_clockwise() {
        for (turn, x, y) in
            [(0.0, 0.0, -1.0), (0.25, 1.0, 0.0), (0.5, 0.0, 1.0), (0.75, -1.0, 0.0), (1.0, 0.0, -1.0)]
        {
            let place = at((0.0, 0.0), 1.0, turn);
            assert!((place.0 - x).abs() < 1e-9 && (place.1 - y).abs() < 1e-9, "{turn}: {place:?}");
        }
    }

    #[test]
    fn every_place_is_where_the_library_has_it() {
        for step in -500..1_500 {
            let turn = f64::from(step) / 997.0;
            let (sin, cos) = (turn * std::f64::consts::TAU).sin_cos();
            let (x, y) = at((3.0, 4.0), 2.0, turn);
            assert!((x - 3.0 - 2.0 * sin).abs() < 1e-8 && (y - 4.0 + 2.0 * cos).abs() < 1e-8, "{turn}");
        }
    }
}
