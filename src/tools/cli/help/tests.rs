use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::Path;

use clap::Command;
use lamplight_testkit::generated::assert_current;

use super::{Entry, GROUPS, summary_of};
use crate::cli::parser;

fn entries() -> impl Iterator<Item = &'static Entry> {
    GROUPS.iter().flat_map(|group| group.entries)
}

/// The source of a page of the manual, below `docs/`.
fn source_of(page: &str) -> String {
    let (folder, name) = page.split_once('/').unwrap();
    format!("{folder}/{}.md", name.to_uppercase().replace('-', "_"))
}

#[test]
fn every_command_is_listed_with_a_valid_example_and_a_page() {
    let parser = parser();
    assert_eq!(
        BTreeSet::from_iter(entries().map(|entry| entry.name)),
        BTreeSet::from_iter(parser.get_subcommands().map(Command::get_name))
    );
    for Entry { name, example, page } in entries() {
        let arguments = example.split(['<', '>']).next().unwrap();
        let words = shlex::split(&format!("lamplight {name} {arguments}")).unwrap();
        parser.clone().try_get_matches_from(words).unwrap();
        assert!(Path::new("docs").join(source_of(page)).exists(), "{page}");
    }
}

#[test]
fn no_help_names_a_path_in_the_repository() {
    for command in parser().get_subcommands_mut() {
        let help = command.render_long_help().to_string();
        assert!(!help.contains("docs/") && !help.contains("static/"), "{help}");
    }
}

#[test]
fn generated_reference() {
    let mut parser = parser();
    parser.build();
    let mut text = "# Commands\n\n<!-- `make generate` writes this page from src/tools/cli/. -->\n\n\
        This page lists the commands, and `lamplight COMMAND --help` lists a command's flags. [The command line](CLI.md) covers\n\
        installation, shared flags, output and exit statuses.\n"
        .to_owned();
    for group in GROUPS {
        writeln!(text, "\n## {}", group.task).unwrap();
        for Entry { name, example, page } in group.entries {
            let summary = summary_of(&parser, name);
            let more = format!("[More](../{})", source_of(page));
            writeln!(text, "\n### {name}\n\n{summary}, as in `lamplight {name} {example}`. {more}.").unwrap();
        }
    }
    assert_current("docs/reference/FLAGS.md", &text);
}
