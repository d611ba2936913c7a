//! Collects [`Presets::POINTS`] of all protocols.

use lamplight_scene::scenario::Presets;

type Point = (&'static str, &'static str);

const fn points_of<P: Presets>() -> &'static [Point] {
    P::POINTS
}

const BY_PROTOCOL: &[&[Point]] = &crate::families::each_protocol!(points_of);

const fn count(lists: &[&[Point]]) -> usize {
    match lists {
        [] => 0,
        [first, rest @ ..] => first.len() + count(rest),
    }
}

const fn concatenate(lists: &[&[Point]], output: &mut [Point]) {
    if let [first, rest @ ..] = lists {
        let (head, tail) = output.split_at_mut(first.len());
        head.copy_from_slice(first);
        concatenate(rest, tail);
    }
}

/// The scenarios by name, each with its point.
pub const POINTS: &[(&str, &str)] = &{
    let mut all = [("", ""); count(BY_PROTOCOL)];
    concatenate(BY_PROTOCOL, &mut all);
    all
};
