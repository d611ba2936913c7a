//! What others wrote and ships with the page: under which licences, and nothing of it twice.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

/// Licences that ask for no more than to be named, in the words of SPDX.
const LICENCES: [&str; 9] =
    ["0BSD", "Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "ISC", "MIT", "MIT-0", "Unicode-3.0", "Zlib"];

/// Two versions of these ship, because crates that we depend on have not agreed yet.
/// `promql-parser` brings `bincode` 2 beside `gloo`'s 1, and its parser generator has both versions of `unicode-width`.
/// `petgraph` is on an older `hashbrown` than `indexmap`.
/// `clojure-reader` is on a newer `num-bigint` than its `bigdecimal`.
const TWICE: [&str; 5] = ["bincode", "hashbrown", "num-bigint", "thiserror", "unicode-width"];

/// What cargo prints, about what is built for the page.
fn cargo(args: &[&str]) -> Vec<u8> {
    let mut command = Command::new(env!("CARGO"));
    let output = command.args(args).arg("--locked").current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

/// The packages that the page is built and tested with.
fn packages() -> Vec<Value> {
    let printed = cargo(&["metadata", "--format-version=1", "--filter-platform=wasm32-unknown-unknown"]);
    let metadata: Value = serde_json::from_slice(&printed).unwrap();
    metadata["packages"].as_array().unwrap().clone()
}

fn text<'a>(package: &'a Value, field: &str) -> &'a str {
    package[field].as_str().unwrap_or_default()
}

#[test]
fn every_licence_lets_others_use_the_page() {
    for package in packages() {
        // Before SPDX had expressions, a stroke stood for "or".
        let licence = text(&package, "license").replace('/', " OR ");
        let expression = spdx::Expression::parse(&licence)
            .unwrap_or_else(|error| panic!("{}: {error}", text(&package, "name")));
        let allows =
            expression.evaluate(|one| one.license.id().is_some_and(|id| LICENCES.contains(&id.name)));
        assert!(allows, "{} is under {licence}", text(&package, "name"));
    }
}

#[test]
fn nothing_ships_in_two_versions_without_a_reason() {
    let only =
        ["--edges=normal,no-proc-macro", "--target=wasm32-unknown-unknown", "--depth=0", "--prefix=none"];
    let printed = cargo(
        &[&["tree", "-p", "lamplight", "-p", "lamplight-ui", "--duplicates", "--format={p}"], &only[..]]
            .concat(),
    );
    let text = String::from_utf8(printed).unwrap();
    let names: BTreeSet<&str> = text.lines().filter_map(|line| line.split(' ').next()).collect();
    assert_eq!(names.into_iter().filter(|name| !name.is_empty()).collect::<Vec<_>>(), TWICE);
}

/// Otherwise `make test FAMILY=x` and the tests in `tests/shared/` would compile shared crates again.
#[test]
fn each_family_resolves_the_features_of_the_workspace() {
    let resolved = |selection: &[&str]| -> BTreeSet<String> {
        // Without a target, the tree merges a build dependency with a normal one of the same name.
        let tree = ["tree", "--target=host-tuple", "--prefix=none", "--format={p} {f}"];
        let printed = cargo(&[&tree, selection].concat());
        String::from_utf8(printed).unwrap().lines().map(|line| line.replace(" (*)", "")).collect()
    };
    let workspace = resolved(&["--workspace"]);
    for name in crate::structure::families().iter().map(String::as_str).chain(["shared-tests"]) {
        let alone = resolved(&["-p", &format!("lamplight-{name}"), "-p", "lamplight-workspace-hack"]);
        let differing: Vec<_> = alone.difference(&workspace).collect();
        assert!(
            differing.is_empty(),
            "for {name}, scripts/workspace-hack must add features to {differing:?}"
        );
    }
}
