//! What checkers find, and the language in which they describe it.
//!
//! [`Evidence`] about an effect is data. Its values come from `Serialize`, so a protocol needs no wording of its own.
//!
//! A finding is a `String` in the checkers' traits, which take no language. Like a locale, the language therefore belongs to
//! the thread. It is English except inside [`in_language`], and it never affects what is found.

mod action;
mod capture;
mod finding;
mod terms;
#[cfg(test)]
mod tests;
mod value;

use std::cell::Cell;

pub use lamplight_lang::{Lang, plural, say, time, word};

pub use self::action::{Action, Describe, Verb, quote};
pub use self::capture::Notation;
pub use self::finding::{Evidence, in_any_order, in_order};
pub use self::value::{Value, list};

thread_local! {
    static LANGUAGE: Cell<Lang> = const { Cell::new(Lang::En) };
}

/// The language of the findings that are made now.
pub fn language() -> Lang {
    LANGUAGE.get()
}

/// Runs checkers so that their findings are in this language. A checker may keep text from earlier steps, so `check`
/// should span all that it sees.
pub fn in_language<T>(lang: Lang, check: impl FnOnce() -> T) -> T {
    struct Restore(Lang);
    impl Drop for Restore {
        fn drop(&mut self) {
            LANGUAGE.set(self.0);
        }
    }
    let _restore = Restore(LANGUAGE.replace(lang));
    check()
}

/// A finding, or a part of one, in the current language: `evidence!("{node} voted twice", "{node} 投了两次票")`.
#[macro_export]
macro_rules! evidence {
    ($en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {
        $crate::evidence::say!($crate::evidence::language(), $en, $zh $(, $argument)*)
    };
}

/// The same for fixed text, as a `&'static str`.
#[macro_export]
macro_rules! evidence_word {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::evidence::word!($crate::evidence::language(), $en, $zh)
    };
}
