//! The committed files that are generated from the protocol list are current. `make generate` rewrites them.

use std::process::Command;

use lamplight::scene::registry::PROTOCOLS;
use lamplight_testkit::generated::assert_current;

fn output_of(command: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_lamplight")).arg(command).output().unwrap();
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
    assert_current("docs/api.schema.json", &format!("{:#}\n", lamplight::wire::schema::document(&names)));
}

#[test]
fn fact_tables() {
    const MARKER: &str = "<!-- lamplight facts -->\n\n";
    let document = std::fs::read_to_string("docs/reference/CONDITIONS.md").unwrap();
    let (prose, _) = document.split_once(MARKER).unwrap();
    assert_current("docs/reference/CONDITIONS.md", &format!("{prose}{MARKER}{}", output_of("facts")));
}
