//! Rewrites a scenario file as people type it into the canonical JSON that the schema describes.
//!
//! Only a file that cannot be read as it is gets here, so no canonical file changes its meaning. Line breaks stay in
//! place, so errors keep their line numbers. `docs/reference/SCENARIOS.md` lists the accepted forms.

use super::FieldKind;
use super::form_error::{FormCause, FormError};
use super::scanner::{Kind, Scanner, Token, skip_blanks};
use super::spelling::{duration_us, join_words, scaled, unquote, whole_number};

/// Fields that hold the user's own text, which is never reinterpreted.
const TEXT_FIELDS: &[&str] = &["key", "value", "expected", "path", "data", "description", "$schema"];
/// Actions whose `from` and `to` are a node or a client.
const CONNECTION_ACTIONS: &[&str] = &["cut", "mend", "link"];
/// Actions whose only required field is a node.
const NODE_ACTIONS: &[&str] = &["crash", "restart", "pause", "resume", "corrupt_tail", "lose_disk"];
/// The simulator's own fields. Each protocol adds to them with [`Presets::FIELD_KINDS`](super::Presets::FIELD_KINDS).
const COMMON_FIELDS: FieldKinds = &[
    ("node", FieldKind::Nodes),
    ("to", FieldKind::Nodes),
    ("groups", FieldKind::Nodes),
    ("act", FieldKind::Choice),
    ("command", FieldKind::Choice),
    ("operation", FieldKind::Choice),
    ("unsynced", FieldKind::Choice),
    ("jitter", FieldKind::Choice),
];

pub(super) type FieldKinds = &'static [(&'static str, FieldKind)];

fn kind_of(field: &str, own: FieldKinds) -> Option<FieldKind> {
    COMMON_FIELDS.iter().chain(own).find(|(name, _)| *name == field).map(|(_, kind)| *kind)
}

/// The canonical form of `text`, as far as its meaning is clear. Everything else is kept for the parser to refuse.
///
/// # Errors
/// A scripted action names a node although it counts nodes from the leader.
pub(super) fn canonical(text: &str, kinds: FieldKinds) -> Result<String, FormError> {
    rewrite(Scanner::new(text), text, kinds)
}

/// [`canonical`] for the value of one field, such as `setup.network.loss_ppm`.
pub(super) fn canonical_at(path: &str, text: &str, kinds: FieldKinds) -> Result<String, FormError> {
    rewrite(Scanner::at(path, text), text, kinds)
}

fn rewrite(mut scanner: Scanner<'_>, text: &str, kinds: FieldKinds) -> Result<String, FormError> {
    let mut output = String::with_capacity(text.len());
    let (mut copied, mut follows_value) = (0, false);
    // Both describe the current scripted action.
    let (mut names_node, mut from_leader) = (false, false);
    while let Some(token) = scanner.next_token() {
        let gap = text.get(copied..token.start).unwrap_or_default();
        output.extend(gap.chars().map(|letter| if letter.is_ascii_whitespace() { letter } else { ' ' }));
        copied = token.end();
        let rest = text.get(copied..).unwrap_or_default();
        match token.kind {
            Kind::Comma if follows_value && skip_blanks(rest).starts_with(['}', ']']) => output.push(' '),
            Kind::Comma => output.push(','),
            Kind::Colon => output.push(':'),
            Kind::Key => output.push_str(&quoted(scanner.field(0))),
            Kind::Value if is_text(&scanner, kinds) => output.push_str(&literal(token)),
            Kind::Value => {
                let party = party(&scanner, unquote(token.text).trim(), kinds);
                names_node |= party.is_some() && scanner.field(0) != "client" && is_in_action(&scanner);
                let value = party.or_else(|| value(&scanner, token, kinds)).unwrap_or_else(|| literal(token));
                from_leader |= scanner.field(0) == "from_leader" && value == "true";
                output.push_str(&value);
            }
            Kind::Open | Kind::Close => output.push_str(token.text),
        }
        follows_value = matches!(token.kind, Kind::Value | Kind::Close);
        if scanner.field(0) == "script" {
            if names_node && from_leader {
                return Err(FormError::new(scanner.path(), FormCause::NameFromLeader));
            }
            (names_node, from_leader) = (false, false);
        }
    }
    output.push_str(skip_blanks(text.get(copied..).unwrap_or_default()));
    Ok(output)
}

/// Whether the field is part of an action itself. Nodes in a client's command are never counted from the leader.
fn is_in_action(scanner: &Scanner<'_>) -> bool {
    !scanner.path().contains(".command.")
}

/// Whether the protocol declares this field of a command as text. An action's field of the same name keeps its meaning.
fn is_text(scanner: &Scanner<'_>, kinds: FieldKinds) -> bool {
    kinds.iter().any(|(name, kind)| *kind == FieldKind::Text && *name == scanner.field(0))
        && !is_in_action(scanner)
}

/// The canonical form of a name such as `n1` or `c1`, if the field takes one.
fn party(scanner: &Scanner<'_>, name: &str, kinds: FieldKinds) -> Option<String> {
    let (letter, number) = name.split_at_checked(1)?;
    let index = whole_number(number)?.checked_sub(1)?;
    let kind = match letter {
        "n" | "N" => "node",
        "c" | "C" => "client",
        _ => return None,
    };
    let (field, parent) = (scanner.field(0), scanner.field(1));
    let is_address = matches!(field, "from" | "to") && CONNECTION_ACTIONS.contains(&parent);
    if is_address || kind == "node" && parent == "act" && NODE_ACTIONS.contains(&field) {
        return Some(format!("{{\"{kind}\":{index}}}"));
    }
    (field == kind || kind == "node" && kind_of(field, kinds) == Some(FieldKind::Nodes))
        .then(|| index.to_string())
}

/// The canonical form of a choice, a duration, a percentage, or a number or boolean in quotes.
fn value(scanner: &Scanner<'_>, token: Token<'_>, kinds: FieldKinds) -> Option<String> {
    let (field, text) = (scanner.field(0), unquote(token.text).trim());
    let is_bare = text == token.text;
    let word = text.to_ascii_lowercase();
    if kind_of(field, kinds) == Some(FieldKind::Word) && scanner.path().contains("options.") {
        return (is_bare && text.parse::<serde_json::Value>().is_err()).then(|| quoted(text));
    }
    if is_bare && matches!(word.as_str(), "null" | "none") {
        return Some("null".to_owned());
    }
    if TEXT_FIELDS.contains(&field) || is_bare && text.parse::<serde_json::Value>().is_ok() {
        return None;
    }
    match kind_of(field, kinds) {
        Some(FieldKind::Choice) => return Some(quoted(&join_words(text, '_'))),
        Some(FieldKind::HyphenatedChoice) => return Some(quoted(&join_words(text, '-'))),
        Some(FieldKind::Nodes | FieldKind::Text | FieldKind::Word) | None => {}
    }
    match (field, word.as_str()) {
        ("protocol" | "preset", _) => return Some(quoted(text)),
        (_, "true" | "yes" | "on") => return Some("true".to_owned()),
        (_, "false" | "no" | "off") => return Some("false".to_owned()),
        _ => {}
    }
    let (sign, magnitude) = text.strip_prefix(['-', '−']).map_or(("", text), |rest| ("-", rest));
    let number = match magnitude.strip_suffix('%') {
        Some(percent) if has_word(field, "ppm") => scaled(percent.trim(), 10_000),
        _ if has_word(field, "us") => duration_us(magnitude).or_else(|| whole_number(magnitude)),
        _ => whole_number(magnitude),
    };
    Some(format!("{sign}{}", number?))
}

/// Whether `word` is one of the words of a field name in snake case.
pub(super) fn has_word(field: &str, word: &str) -> bool {
    field.split('_').any(|part| part == word)
}

/// A quotation as a JSON string, and anything else unchanged.
fn literal(token: Token<'_>) -> String {
    let inside = unquote(token.text);
    if inside == token.text { inside.to_owned() } else { quoted(inside) }
}

/// A JSON string. Escapes in `inside` are kept, except `\'`, which JSON does not have.
fn quoted(inside: &str) -> String {
    let mut string = String::from('"');
    let mut letters = inside.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '"' => string.push_str("\\\""),
            '\\' => match letters.next() {
                Some('\'') => string.push('\''),
                escaped => string.extend(['\\', escaped.unwrap_or('\\')]),
            },
            _ => string.push(letter),
        }
    }
    string + "\""
}
