//! The committed files that are generated from the protocol list are current. `make generate` rewrites them.

use std::process::Command;

use lamplight::scene::registry::PROTOCOLS;
use lamplight_testkit::generated::assert_current;
use serde_json::Value;

fn output_of(command: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(command.split(' ')).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn catalogue() {
    assert_current("static/catalogue.json", &output_of("manifest"));
}

#[test]
fn sentences() {
    assert_current("tests/fixtures/sentences.txt", &output_of("sentences"));
}

#[test]
fn scenario_schema() {
    assert_current("docs/scenario.schema.json", &output_of("schema"));
}

#[test]
fn api_schema() {
    let names: Vec<_> = PROTOCOLS.iter().map(|protocol| protocol.name).collect();
    assert_current("docs/api.schema.json", &format!("{:#}\n", lamplight_wire::schema::document(&names)));
}

#[test]
fn fact_tables() {
    const MARKER: &str = "<!-- lamplight facts -->\n\n";
    let document = std::fs::read_to_string("docs/reference/CONDITIONS.md").unwrap();
    let (prose, _) = document.split_once(MARKER).unwrap();
    assert_current("docs/reference/CONDITIONS.md", &format!("{prose}{MARKER}{}", output_of("facts")));
}

/// The output of `lamplight options PROTOCOL` or `lamplight rules PROTOCOL`, as a Markdown table.
fn table_of(command: &str) -> String {
    let rows: Vec<Value> = serde_json::from_str(&output_of(&format!("{command} --json"))).unwrap();
    let cell = |row: &Value, column: &str| row[column].as_str().unwrap().replace('|', "\\|");
    if command.starts_with("rules ") {
        let rows =
            rows.iter().map(|row| format!("| `{}` | {} |\n", cell(row, "name"), cell(row, "description")));
        return "| Rule | When it is broken |\n|---|---|\n".to_owned() + &String::from_iter(rows);
    }
    let rows = rows.iter().filter_map(|row| {
        let name = row["path"].as_str()?.strip_prefix("options.")?;
        let default = match &row["default"] {
            Value::Null => "unset".to_owned(),
            Value::String(text) => format!("`{text}`"),
            other => format!("`{other}`"),
        };
        Some(format!("| `{name}` | {default} | {} | {} |\n", cell(row, "values"), cell(row, "description")))
    });
    "| Option | Default | Values | Meaning |\n|---|---|---|---|\n".to_owned() + &String::from_iter(rows)
}

/// The comment `<!-- lamplight options raft -->` on a protocol's page is followed by that command's table.
#[test]
fn option_and_rule_tables() {
    for page in std::fs::read_dir("docs/reference/protocols").unwrap() {
        let path = page.unwrap().path();
        let committed = std::fs::read_to_string(&path).unwrap();
        assert!(committed.contains("<!-- lamplight options "), "{} has no table of options", path.display());
        let mut generated = String::new();
        let mut lines = committed.lines().peekable();
        while let Some(line) = lines.next() {
            generated += &format!("{line}\n");
            if let Some(command) = line.strip_prefix("<!-- lamplight ").and_then(|it| it.strip_suffix(" -->"))
            {
                while lines.next_if(|line| line.is_empty() || line.starts_with('|')).is_some() {}
                generated += &format!("\n{}\n", table_of(command));
            }
        }
        assert_current(path.to_str().unwrap(), &format!("{}\n", generated.trim_end()));
    }
}
