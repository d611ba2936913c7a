//! The language in which checkers describe what they find.
//!
//! A finding is a `String` in the released traits, which take no language. Like a locale, the language therefore belongs to
//! the thread. It is English except inside [`in_language`], and it never affects what is found.

use std::cell::Cell;

pub use lamplight_lang::{Lang, plural, say, time, word};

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
#[doc(hidden)]
#[macro_export]
macro_rules! evidence {
    ($en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {
        $crate::evidence::say!($crate::evidence::language(), $en, $zh $(, $argument)*)
    };
}

/// The same for fixed text, as a `&'static str`.
#[doc(hidden)]
#[macro_export]
macro_rules! evidence_word {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::evidence::word!($crate::evidence::language(), $en, $zh)
    };
}

#[cfg(test)]
mod tests {
    use super::{Lang, in_language};

    #[test]
    fn findings_are_english_except_inside_another_language() {
        let finding = || evidence!("{} voted twice", "{} 投了两次票", "n1");
        assert_eq!(in_language(Lang::Zh, finding), "n1 投了两次票");
        assert_eq!(finding(), "n1 voted twice");
    }
}
