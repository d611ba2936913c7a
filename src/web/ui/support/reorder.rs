//! Reorders the children of an element with the fewest moves.

/// Which elements stay where they are, given their old places in their new order: the longest sequence that is in order
/// already. Moving an element is slow and drops its focus, so that sequence includes the `focused` place.
pub fn staying(places: &[Option<usize>], focused: Option<usize>) -> Vec<bool> {
    let focus = focused.zip(places.iter().position(|place| *place == focused));
    // For each length, the best end of such a sequence; and for each element, the one before it.
    let mut ends: Vec<(usize, usize)> = Vec::new();
    let mut previous = vec![None; places.len()];
    for ((index, place), before) in places.iter().enumerate().zip(&mut previous) {
        let fits = |place: &usize| focus.is_none_or(|(own, at)| place.cmp(&own) == index.cmp(&at));
        let Some(place) = place.filter(fits) else { continue };
        let length = ends.partition_point(|(end, _)| *end < place);
        *before = length.checked_sub(1).and_then(|at| ends.get(at)).map(|(_, index)| *index);
        match ends.get_mut(length) {
            Some(end) => *end = (place, index),
            None => ends.push((place, index)),
        }
    }
    let mut staying = vec![false; places.len()];
    for index in std::iter::successors(ends.last().map(|(_, index)| *index), |index| *previous.get(*index)?) {
        staying.get_mut(index).into_iter().for_each(|stays| *stays = true);
    }
    staying
}

#[cfg(test)]
mod tests {
    use super::staying;

    #[test]
    fn one_element_from_far_behind_does_not_move_the_others() {
        let places = [Some(3), Some(0), None, Some(1), Some(2)];
        assert_eq!(staying(&places, None), [false, true, false, true, true]);
        assert_eq!(staying(&places, Some(3)), [true, false, false, false, false]);
    }
}
