//! Finds the mistakes in a protocol's declarations that the compiler cannot.

use lamplight_protocol::NODES_MAX;
use lamplight_scenario::aliases;

use crate::command::samples;
use crate::options::BREAK_RULES;
use crate::presets::SCENARIOS_MAX;
use crate::{Data, Protocol};

const NAME_BYTES_MAX: usize = 40;

pub(crate) fn validate<P: Protocol>() -> Result<(), String> {
    names("protocol", &[P::NAME], '-')?;
    names("scenario", &Vec::from_iter(P::SCENARIOS.iter().map(|it| it.name)), '-')?;
    names("bug", &Vec::from_iter(P::BUGS.iter().map(|it| it.name)), '_')?;
    names("setting", &Vec::from_iter(P::SETTINGS.iter().map(|it| it.name).chain([BREAK_RULES])), '_')?;
    distinct(
        "invariant",
        &Vec::from_iter(P::PROPERTIES.iter().filter(|it| it.is_invariant()).map(|it| it.name)),
    )?;
    Err(if aliases::resolve(P::NAME) != P::NAME {
        format!("The name `{}` belongs to a built-in protocol. Choose another NAME.", P::NAME)
    } else if let Some(kind) = P::Message::VARIANTS.iter().find(|kind| ["Request", "Answer"].contains(kind)) {
        format!("The message kind `{kind}` is reserved for clients. Rename it.")
    } else if let Some(setting) = P::SETTINGS.iter().find(|it| !it.range.contains(&it.default)) {
        format!("The default of the setting `{}` is outside its range.", setting.name)
    } else if P::SCENARIOS.len() > SCENARIOS_MAX {
        format!("A protocol has at most {SCENARIOS_MAX} scenarios.")
    } else if !(1..=NODES_MAX).contains(&P::MIN_NODES) {
        format!("MIN_NODES must be from 1 to {NODES_MAX}.")
    } else if !P::CLIENTS_RETRY && (P::MIN_NODES..=NODES_MAX).any(|nodes| P::tolerated_crashes(nodes) > 0) {
        "tolerated_crashes needs CLIENTS_RETRY, because a client must be able to leave a crashed node."
            .to_owned()
    } else if !P::Request::VARIANTS.is_empty() && samples::<P>().is_empty() {
        "The protocol has requests, but no client would send one. Implement `workload`.".to_owned()
    } else {
        return Ok(());
    })
}

fn names(kind: &str, names: &[&str], separator: char) -> Result<(), String> {
    let is_valid = |name: &str| {
        name.len() <= NAME_BYTES_MAX
            && name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == separator)
    };
    match names.iter().find(|name| !is_valid(name)) {
        Some(name) => Err(format!(
            "Invalid {kind} name {name:?}. Use up to {NAME_BYTES_MAX} lowercase letters, digits and `{separator}`, \
             starting with a letter."
        )),
        None => distinct(kind, names),
    }
}

fn distinct(kind: &str, names: &[&str]) -> Result<(), String> {
    let repeated = names.iter().find(|name| names.iter().filter(|other| other == name).count() > 1);
    repeated.map_or(Ok(()), |name| Err(format!("The {kind} name `{name}` is used twice.")))
}

#[cfg(test)]
mod tests {
    use super::names;

    #[test]
    fn a_name_must_fit_into_a_url_and_be_unique() {
        assert_eq!(names("scenario", &["calm", "figure-8"], '-'), Ok(()));
        for name in ["", "Calm", "a/b", "a_b", "-a", &"a".repeat(41)] {
            assert!(
                names("scenario", &[name], '-').unwrap_err().starts_with("Invalid scenario name"),
                "{name}"
            );
        }
        assert_eq!(names("bug", &["a", "b", "a"], '_').unwrap_err(), "The bug name `a` is used twice.");
    }
}
