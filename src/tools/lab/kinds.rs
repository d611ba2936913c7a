//! The kinds of a program's messages, which label and color them.

use std::cell::RefCell;

/// Each type has a second kind for its response, and a protocol has at most 64 kinds.
const TYPES_MAX: usize = 31;
const TYPE_BYTES_MAX: usize = 40;
/// Names of kinds must be `'static`, so each distinct table is leaked. This bounds the leak.
const TABLES_MAX: usize = 4_096;
/// The kinds of a program that names no types.
pub(crate) const BASE_KINDS: Kinds = &["other", "error"];

/// Requests at even positions, each followed by its response.
pub(crate) type Kinds = &'static [&'static str];

pub(crate) fn kinds_of<'a>(types: impl Iterator<Item = &'a str>) -> Kinds {
    let mut kinds = Vec::from_iter(BASE_KINDS.iter().map(|kind| (*kind).to_owned()));
    for name in types {
        let name = name.trim_end_matches("_ok");
        let is_word = (1..=TYPE_BYTES_MAX).contains(&name.len())
            && name.chars().all(|c| c.is_alphanumeric() || "_-".contains(c));
        if is_word && kinds.len() <= 2 * TYPES_MAX && kinds.iter().all(|known| known != name) {
            kinds.extend([name.to_owned(), format!("{name}_ok")]);
        }
    }
    interned(kinds)
}

fn interned(kinds: Vec<String>) -> Kinds {
    thread_local!(static TABLES: RefCell<Vec<Kinds>> = const { RefCell::new(Vec::new()) });
    TABLES.with_borrow_mut(|tables| match tables.iter().find(|table| ***table == *kinds) {
        Some(table) => table,
        None if tables.len() >= TABLES_MAX => BASE_KINDS,
        None => {
            let table: Kinds = Vec::from_iter(kinds.into_iter().map(|kind| &*kind.leak())).leak();
            tables.push(table);
            table
        }
    })
}
