//! Checks attributes against `src/web/embed/attributes.json`, the definition that the element itself reads.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;

/// Attributes that any HTML element may have. So may names with a hyphen or another separator, and event handlers.
const GLOBAL: [&str; 15] = [
    "class",
    "id",
    "style",
    "title",
    "hidden",
    "dir",
    "tabindex",
    "role",
    "slot",
    "part",
    "exportparts",
    "inert",
    "translate",
    "autofocus",
    "markdown",
];

#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Definition {
    Integer {
        min: String,
        max: String,
    },
    Number {
        min: String,
        max: String,
    },
    Word {
        words: Vec<String>,
    },
    List {
        words: Option<Vec<String>>,
        #[serde(default)]
        prefixes: Vec<String>,
    },
    /// The engine checks these when the run is opened.
    #[serde(other)]
    Other,
}

/// The file is part of the program, and a test reads it.
static DEFINITIONS: LazyLock<BTreeMap<String, Definition>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../web/embed/attributes.json")).unwrap_or_default()
});

fn is_between<T: std::str::FromStr + PartialOrd>(value: &str, min: &str, max: &str) -> bool {
    matches!([min, value, max].map(str::parse::<T>), [Ok(min), Ok(value), Ok(max)] if min <= value && value <= max)
}

/// Says what is wrong with an attribute.
pub(super) fn check(name: &str, value: &str) -> Result<(), String> {
    let Some(definition) = DEFINITIONS.get(name) else {
        if GLOBAL.contains(&name) || name.starts_with("on") || name.contains(['-', '_', ':', '@', '.']) {
            return Ok(());
        }
        let names: Vec<&str> = DEFINITIONS.keys().map(String::as_str).collect();
        return Err(format!("unknown attribute {name:?}; expected one of {}", names.join(", ")));
    };
    let not_among = |word: &str, words: &[String]| {
        format!("{name}={value:?}: {word:?} is not one of {}", words.join(", "))
    };
    match definition {
        _ if value.is_empty() => Ok(()),
        Definition::Integer { min, max } if !is_between::<u64>(value, min, max) => {
            Err(format!("{name}={value:?} is not a whole number from {min} to {max}"))
        }
        Definition::Number { min, max } if !is_between::<f64>(value, min, max) => {
            Err(format!("{name} must be a number from {min} to {max}"))
        }
        Definition::Word { words } if !words.iter().any(|word| word == value) => Err(not_among(value, words)),
        Definition::List { words: Some(words), prefixes } => {
            let has_prefix = |item: &str| {
                prefixes.iter().any(|prefix| item.len() > prefix.len() && item.starts_with(prefix))
            };
            let mut items = list(value);
            let unknown = items.find(|item| !words.iter().any(|word| word == item) && !has_prefix(item));
            unknown.map_or(Ok(()), |item| Err(not_among(item, words)))
        }
        _ => Ok(()),
    }
}

/// The items of a list attribute.
pub(super) fn list(value: &str) -> impl Iterator<Item = &str> {
    value.split(|letter: char| letter == ',' || letter.is_whitespace()).filter(|item| !item.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attribute_with_choices_accepts_only_those() {
        for (name, word) in
            [("controls", "faults"), ("views", "diagram"), ("theme", "dark"), ("loading", "eager")]
        {
            assert!(check(name, word).is_ok() && check(name, "other").is_err(), "{name}");
        }
    }
}
