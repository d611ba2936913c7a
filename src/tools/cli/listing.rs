//! `lamplight list` and `lamplight rules`: the built-in scenarios, and the rules that can be broken.

use std::io::Write;
use std::slice;

use clap::Args;
use lamplight_scenario::aliases;
use serde_json::{Map, Value};

use super::{CliError, language_of};
use crate::lang::Lang;
use crate::scenario::spelling::unquote;
use crate::scene::Portray;
use crate::scene::registry::Protocol;
use lamplight::scene::registry::PROTOCOLS;

#[derive(Args, Clone, Debug)]
pub(super) struct ListArgs {
    /// List only this protocol's scenarios
    protocol: Option<String>,
    /// Language of the descriptions: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print the list as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Args, Clone, Debug)]
pub(super) struct RulesArgs {
    /// A protocol, such as raft
    protocol: String,
    /// Language of the descriptions: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print the list as JSON
    #[arg(long)]
    json: bool,
}

/// The entry of the protocol that a user named, in a table with one entry for each protocol.
pub(super) fn entry_named<'a, T>(
    table: &'a [T],
    name: &str,
    name_of: fn(&T) -> &str,
) -> Result<&'a T, CliError> {
    aliases::find(table, unquote(name), name_of).ok_or_else(|| {
        let name: String = name.chars().take(80).collect();
        let names = Vec::from_iter(table.iter().map(name_of)).join(", ");
        CliError::Unknown(format!("unknown protocol {name:?}; the protocols are {names}"))
    })
}

/// The protocol with this name, or all of them.
pub(super) fn protocols_named(name: Option<&str>) -> Result<&'static [Protocol], CliError> {
    name.map_or(Ok(PROTOCOLS), |name| entry_named(PROTOCOLS, name, |it| it.name).map(slice::from_ref))
}

/// Prints rows with tabs between their cells, or as JSON objects with the names of the `columns`.
pub(super) fn print_rows<const N: usize>(
    columns: [&str; N],
    rows: Vec<[Value; N]>,
    as_json: bool,
    output: &mut dyn Write,
) -> Result<(), CliError> {
    if as_json {
        let object = |row| Value::Object(Map::from_iter(columns.map(str::to_owned).into_iter().zip(row)));
        return Ok(writeln!(output, "{:#}", Value::from_iter(rows.into_iter().map(object)))?);
    }
    for row in rows {
        let cells = row.map(|cell| match cell {
            Value::String(text) => text,
            Value::Null => "unset".to_owned(),
            other => other.to_string(),
        });
        writeln!(output, "{}", cells.join("\t"))?;
    }
    Ok(())
}

pub(super) fn scenarios(args: &ListArgs, output: &mut dyn Write) -> Result<(), CliError> {
    let lang = language_of(&args.lang);
    let cards =
        protocols_named(args.protocol.as_deref())?.iter().flat_map(|protocol| protocol.scenarios(lang));
    let rows = cards.map(|card| [card.id.into(), card.look_for.into()]);
    print_rows(["name", "description"], rows.collect(), args.json, output)
}

type Rules = fn(Lang) -> Vec<[Value; 2]>;

const fn line<P: Portray>() -> (&'static str, Rules) {
    (P::NAME, |lang| {
        let text = |name, meaning: &'static str| P::rule_text(name, lang).unwrap_or(meaning.trim());
        P::RULES.iter().map(|rule| [rule.name.into(), text(rule.name, rule.meaning).into()]).collect()
    })
}

const RULES: &[(&str, Rules)] = &crate::families::each_protocol!(line);

pub(super) fn rules(args: &RulesArgs, output: &mut dyn Write) -> Result<(), CliError> {
    let (_, rules) = entry_named(RULES, &args.protocol, |(name, _)| name)?;
    print_rows(["name", "description"], rules(language_of(&args.lang)), args.json, output)
}
