//! What people call the settings of a run. Their names in scenario files stand in tooltips.

use std::collections::BTreeMap;

/// The labels of the open protocol's settings, by field name.
pub(crate) type Labels = BTreeMap<String, String>;

/// A text in which settings go by their plain names, too.
pub(crate) fn with_plain_names(text: &str, labels: &Labels) -> String {
    let plain = |word: &str| match labels.get(word) {
        Some(plain) if word.contains('_') => format!("“{plain}”"),
        _ => word.to_owned(),
    };
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let (mut told, mut word) = (String::with_capacity(text.len()), String::new());
    for letter in text.chars() {
        if is_part(letter) {
            word.push(letter);
        } else {
            told.push_str(&plain(&std::mem::take(&mut word)));
            told.push(letter);
        }
    }
    told + &plain(&word)
}
