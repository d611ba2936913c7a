//! What was probably meant by a name that is not known.

/// A name that takes more changes than this to become the other one is another name.
const CHANGES_MAX: usize = 2;

/// Of these names the one that was probably meant.
pub fn nearest<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    // The distance takes time in proportion to both lengths, and `name` can be as long as a whole file.
    let known =
        known.into_iter().filter(|other| name.len() <= other.len() + CHANGES_MAX * char::MAX.len_utf8());
    let near = known.map(|other| (strsim::osa_distance(name, other), other));
    // Of a short name, so many changes leave nothing.
    let is_near = |(changes, _): &(usize, &str)| *changes <= CHANGES_MAX.min(name.chars().count() / 2);
    near.filter(is_near).min_by_key(|(changes, _)| *changes).map(|(_, other)| other)
}

/// What serde says about a name that it does not know, shorter where one can tell what was meant:
/// ``unknown field `nodess`: did you mean `nodes`? (line 1, column 47)``.
pub fn explained(said: &str) -> String {
    let mut quoted = said.split('`').skip(1).step_by(2);
    let (Some((what, _)), Some(name)) = (said.split_once('`'), quoted.next()) else { return said.to_owned() };
    if !what.starts_with("unknown ") {
        return said.to_owned();
    }
    let Some(meant) = nearest(name, quoted) else { return said.to_owned() };
    let place = said.rsplit_once(" at line ").map(|(_, place)| place.replace(" column", ", column"));
    let place = place.map(|place| format!(" (line {place})")).unwrap_or_default();
    format!("{what}`{name}`: did you mean `{meant}`?{place}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_is_told_with_what_was_meant_and_where_it_stands() {
        let said = "unknown field `nodess`, expected one of `nodes`, `clients` at line 3 column 7";
        assert_eq!(explained(said), "unknown field `nodess`: did you mean `nodes`? (line 3, column 7)");
        let said = "unknown variant `crsh`, expected `crash` or `cut`";
        assert_eq!(explained(said), "unknown variant `crsh`: did you mean `crash`?");
    }

    #[test]
    fn what_is_like_nothing_that_is_known_is_told_with_all_that_is() {
        for said in [
            "unknown field `colour`, expected one of `nodes`, `clients` at line 3 column 7",
            "unknown field `x`, expected `id`",
            "missing field `protocol` at line 1 column 2",
            "EOF while parsing an object",
        ] {
            assert_eq!(explained(said), said);
        }
    }
}
