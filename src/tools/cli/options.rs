//! `lamplight options`: the settings of a protocol's cluster, from the schema of scenario files.

use std::io::Write;

use clap::Args;
use serde_json::Value;

use super::CliError;
use super::input::Changes;
use super::listing::{entry_named, print_rows};
use crate::protocol::HasSchema;
use crate::scenario::Presets;
use crate::scenario::schema::{Part, document, part};

#[derive(Args, Clone, Debug)]
pub(super) struct OptionsArgs {
    /// A protocol, such as raft
    protocol: String,
    /// Print the list as JSON
    #[arg(long)]
    json: bool,
}

type PartOf = fn() -> Part;

const fn line<P: Presets + HasSchema>() -> (&'static str, PartOf) {
    (P::NAME, part::<P>)
}

const PARTS: &[(&str, PartOf)] = &crate::families::each_protocol!(line);

/// `lamplight rules` lists the first. The second holds timed actions, and is not a setting.
const OMITTED: [&str; 2] = ["options.break_rules", "script"];

pub(super) fn run(args: &OptionsArgs, output: &mut dyn Write) -> Result<(), CliError> {
    let (name, part) = entry_named(PARTS, &args.protocol, |(name, _)| name)?;
    let schema = document(&[part()]);
    // Some defaults depend on the protocol or on its options, so they come from a new script's cluster.
    let file: Value = Changes::default().default_cluster(name)?.json().parse().unwrap_or_default();
    let mut settings = Settings { schema: &schema, rows: Vec::new() };
    if let Some(setup) = schema.pointer("/allOf/0/then/properties/setup") {
        settings.add("", setup, file.get("setup"));
    }
    settings.rows.sort_by_key(|[path, ..]| !path.as_str().is_some_and(|path| path.starts_with("options.")));
    print_rows(["path", "default", "values", "description"], settings.rows, args.json, output)
}

struct Settings<'a> {
    schema: &'a Value,
    rows: Vec<[Value; 4]>,
}

impl<'a> Settings<'a> {
    /// The type of a field, behind any reference and without the alternative `null`.
    fn type_of(&self, field: &'a Value) -> &'a Value {
        let field = field.pointer("/anyOf/0").unwrap_or(field);
        let pointer = field.get("$ref").and_then(Value::as_str).and_then(|path| path.strip_prefix('#'));
        pointer.and_then(|pointer| self.schema.pointer(pointer)).unwrap_or(field)
    }

    /// Adds a row for a field, or the rows of the fields inside it. `value` is what the default cluster has there.
    fn add(&mut self, path: &str, field: &'a Value, value: Option<&Value>) {
        if OMITTED.contains(&path) {
            return;
        }
        let kind = self.type_of(field);
        let value = value.or(field.get("default"));
        if let Some(fields) = kind.get("properties").and_then(Value::as_object) {
            for (name, inner) in fields {
                let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                self.add(&path, inner, value.and_then(|value| value.get(name)));
            }
            return;
        }
        let description = field.get("description").and_then(Value::as_str).unwrap_or_default();
        let description = Vec::from_iter(description.split_whitespace()).join(" ");
        // Files leave out the newer fields while they have their defaults, which for a switch is always off.
        let is_switch = kind.get("type").is_some_and(|kind| kind == "boolean");
        let default = value.cloned().unwrap_or(if is_switch { false.into() } else { Value::Null });
        self.rows.push([path.into(), default, values(field, kind).into(), description.into()]);
    }
}

/// The choices of a field, or the range of a number. A range that is only that of the integer type is left out.
fn values(field: &Value, kind: &Value) -> String {
    let alternatives = kind.get("oneOf").and_then(Value::as_array).into_iter().flatten();
    let words = Vec::from_iter(alternatives.filter_map(|it| it.get("const")?.as_str()));
    let type_limits = [u8::MAX.into(), u16::MAX.into(), u32::MAX.into(), i64::MAX];
    match ["minimum", "maximum"].map(|bound| field.get(bound).and_then(Value::as_i64)) {
        [Some(min), Some(max)] if min > 0 || !type_limits.contains(&max) => {
            format!("{} to {}", with_separators(min), with_separators(max))
        }
        _ => words.join(", "),
    }
}

fn with_separators(number: i64) -> String {
    format!("{}{}", if number < 0 { "-" } else { "" }, indicatif::HumanCount(number.unsigned_abs()))
}
