//! Chooses the virtual node at which each server is drawn, so that the servers stand apart.

use lamplight_scene::picture::key_ring::Turn;

/// Of more virtual nodes, only an even sample is tried.
const CANDIDATES_MAX: usize = 32;

/// One position for each server, clockwise in the given order, such that the least gap between neighbors is as large as
/// possible. Each server's candidates are sorted, and counted from a key that needs room too. `None` if no choice has that order.
pub(super) fn widest(candidates: &[Vec<Turn>]) -> Option<Vec<Turn>> {
    // For each candidate of the latest server, the best choices that end with it, and their least gap.
    let mut chains = vec![(Turn::MAX, Vec::new())];
    for own in candidates {
        let best = |&position: &Turn| {
            let gap = |chain: &[Turn]| match chain.last() {
                Some(last) => position.checked_sub(*last),
                None => Some(position.saturating_mul(2)),
            };
            let longer = chains.iter().filter_map(|(least, chain)| Some((gap(chain)?.min(*least), chain)));
            let (least, chain) = longer.max_by_key(|(least, _)| *least)?;
            Some((least, [chain.as_slice(), &[position]].concat()))
        };
        chains = own.iter().step_by(own.len().div_ceil(CANDIDATES_MAX).max(1)).filter_map(best).collect();
    }
    let to_the_key = |chain: &[Turn]| (Turn::MAX - chain.last().unwrap_or(&0)).saturating_mul(2);
    chains.into_iter().max_by_key(|(least, chain)| to_the_key(chain).min(*least)).map(|(_, chain)| chain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_servers_keep_their_order_and_stand_apart() {
        let tenths = |own: &[Turn]| Vec::from_iter(own.iter().map(|it| it * (Turn::MAX / 10)));
        let candidates = [tenths(&[1, 2, 8]), tenths(&[1, 3, 5]), tenths(&[4, 6, 8])];
        assert_eq!(widest(&candidates), Some(tenths(&[2, 5, 8])));
        assert_eq!(widest(&[tenths(&[5]), tenths(&[3])]), None);
    }
}
