//! What terms mean, in the words of the lessons' glossary.
//!
//! The compiler cuts the first sentence of a term out, so that a program holds only those that it says.

// The compiler interprets these functions for every use of a term, and a function call there is as slow as dozens of
// comparisons. So the loops use slice patterns only.

/// What follows `id}` and the line break, if the text starts with them.
const fn after_id<'a>(mut text: &'a [u8], mut id: &[u8]) -> Option<&'a [u8]> {
    loop {
        match (text, id) {
            ([b'}', b'\n', definition @ ..], []) => return Some(definition),
            ([one, text_rest @ ..], [other, id_rest @ ..]) if *one == *other => {
                (text, id) = (text_rest, id_rest)
            }
            _ => return None,
        }
    }
}

/// The text from the definition of a term on; empty if there is none.
const fn definition<'a>(mut text: &'a [u8], id: &[u8]) -> &'a [u8] {
    loop {
        text = match text {
            [b'{', b'#', rest @ ..] | [_, b'{', b'#', rest @ ..] => match after_id(rest, id) {
                Some(definition) => return definition,
                None => rest,
            },
            [_, _, rest @ ..] => rest,
            _ => return &[],
        }
    }
}

/// Where the first sentence of a term begins, and its length in bytes. A term that is not there does not compile.
pub const fn first_sentence(glossary: &str, id: &str) -> (usize, usize) {
    let definition = definition(glossary.as_bytes(), id.as_bytes());
    assert!(!definition.is_empty(), "unknown glossary term");
    let mut text = definition;
    // The three bytes are a Chinese full stop.
    while !matches!(text, [b'.', b' ' | b'\n', ..] | [0xe3, 0x80, 0x82, ..]) {
        assert!(!text.is_empty(), "the term has no definition");
        if let [_, rest @ ..] = text {
            text = rest;
        }
    }
    (glossary.len() - definition.len(), definition.len() - text.len())
}

/// The bytes of a part of a text, as a value of their own.
pub const fn cut<const LENGTH: usize>(text: &str, from: usize) -> [u8; LENGTH] {
    match text.as_bytes().split_at_checked(from) {
        Some((_, rest)) => match rest.first_chunk::<LENGTH>() {
            Some(part) => *part,
            None => [b' '; LENGTH],
        },
        None => [b' '; LENGTH],
    }
}

/// The definition of a term in the reader's language, for use in a family crate: `meaning!(lang, "term")`.
///
/// The term is in the family's `lessons/glossary.LANG.md` or in the shared `static/lessons/glossary.LANG.md`.
#[macro_export]
macro_rules! meaning {
    (@glossary $tag:literal) => {
        concat!(
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/glossary.", $tag, ".md")),
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/lessons/glossary.", $tag, ".md")),
        )
    };
    ($lang:expr, $id:literal) => {
        $crate::meaning!($lang, $id, $crate::meaning!(@glossary "en"), $crate::meaning!(@glossary "zh"))
    };
    ($lang:expr, $id:literal, $en:expr, $zh:expr) => {{
        const EN: (usize, usize) = $crate::glossary::first_sentence($en, $id);
        const ZH: (usize, usize) = $crate::glossary::first_sentence($zh, $id);
        static IN_ENGLISH: [u8; EN.1] = $crate::glossary::cut($en, EN.0);
        static IN_CHINESE: [u8; ZH.1] = $crate::glossary::cut($zh, ZH.0);
        ::core::str::from_utf8(match $lang.language {
            $crate::lang::Language::En => &IN_ENGLISH,
            $crate::lang::Language::Zh => &IN_CHINESE,
        })
        .unwrap_or_default()
    }};
}
