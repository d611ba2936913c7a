//! `lamplight facts`: what conditions can name, protocol by protocol.

use std::io::{self, Write};

use clap::Args;
use serde_json::{Value, json};

use super::listing::protocols_named;
use super::{CliError, language_of};
use crate::lang::Lang;
use crate::scene::condition::Vocabulary;
use crate::scene::facts::{
    FactKind, FactName, OF_EVERY_CLIENT, OF_EVERY_CLUSTER, OF_EVERY_NODE, VERBS_OF_EVERY_CLIENT,
    VERBS_OF_EVERY_NODE, Verb, VerbTest,
};
use crate::scene::registry::Protocol;

#[derive(Args, Clone, Debug)]
pub(super) struct FactsArgs {
    /// Print only what this protocol's conditions can use
    protocol: Option<String>,
    /// Language of the meanings: en or zh
    #[arg(long, value_name = "TAG", default_value = "en")]
    lang: String,
    /// Print one JSON object for each protocol, which includes the facts that all protocols share
    #[arg(long)]
    json: bool,
}

pub(super) fn run(args: &FactsArgs, output: &mut dyn Write) -> Result<(), CliError> {
    let protocols = protocols_named(args.protocol.as_deref())?;
    let lang = language_of(&args.lang);
    if args.json {
        let list = Value::from_iter(protocols.iter().map(|protocol| to_json(protocol, lang)));
        return Ok(writeln!(output, "{list:#}")?);
    }
    Ok(write_tables(protocols, lang, output)?)
}

fn to_json(protocol: &Protocol, lang: Lang) -> Value {
    let fact = |fact: &FactName| {
        let (kind, words): (&str, &[&str]) = match fact.kind {
            FactKind::Word(words) => ("word", words),
            FactKind::Flag => ("flag", &[]),
            FactKind::Number => ("number", &[]),
            FactKind::Node => ("node", &[]),
            FactKind::Ballot => ("ballot", &[]),
            FactKind::Nodes => ("nodes", &[]),
            FactKind::Names => ("names", &[]),
            FactKind::Text => ("text", &[]),
        };
        json!({ "name": fact.key, "type": kind, "words": words, "description": fact.says.text(lang) })
    };
    let verb = |verb: &Verb| json!({ "singular": verb.one, "plural": verb.many, "fact": verb.fact });
    let own = protocol.vocabulary();
    json!({
        "protocol": protocol.name,
        "node_facts": Value::from_iter(OF_EVERY_NODE.iter().chain(own.facts.iter()).map(fact)),
        "node_verbs": Value::from_iter(VERBS_OF_EVERY_NODE.iter().chain(own.verbs).map(verb)),
        "client_facts": Value::from_iter(OF_EVERY_CLIENT.iter().map(fact)),
        "client_verbs": Value::from_iter(VERBS_OF_EVERY_CLIENT.iter().map(verb)),
        "cluster_facts": Value::from_iter(OF_EVERY_CLUSTER.iter().chain(own.cluster.iter()).map(fact)),
        "messages": own.kinds,
    })
}

fn write_tables(protocols: &[Protocol], lang: Lang, output: &mut dyn Write) -> io::Result<()> {
    let facts = |names: &[FactName], output: &mut dyn Write| facts(names, lang, output);
    writeln!(output, "### Every node\n")?;
    facts(OF_EVERY_NODE, output)?;
    verbs(VERBS_OF_EVERY_NODE, OF_EVERY_NODE, output)?;
    writeln!(output, "\n### Every client\n")?;
    facts(OF_EVERY_CLIENT, output)?;
    verbs(VERBS_OF_EVERY_CLIENT, OF_EVERY_CLIENT, output)?;
    writeln!(output, "\n### Every cluster\n")?;
    facts(OF_EVERY_CLUSTER, output)?;
    for protocol in protocols {
        let Vocabulary { facts: own, cluster, verbs: said, kinds, named, .. } = protocol.vocabulary();
        writeln!(output, "\n### {} (`{}`)\n", protocol.title(lang), protocol.name)?;
        facts(&own, output)?;
        verbs(said, &own, output)?;
        if !cluster.is_empty() {
            writeln!(output, "\nCluster facts:\n")?;
            facts(&cluster, output)?;
        }
        writeln!(output, "\nMessages: {}.", listed(kinds))?;
        for (name, node) in named {
            writeln!(output, "\n`{name}` is `{node}`.")?;
        }
    }
    Ok(())
}

fn facts(names: &[FactName], lang: Lang, output: &mut dyn Write) -> io::Result<()> {
    writeln!(output, "| fact | values | meaning |\n|---|---|---|")?;
    for FactName { key, kind, says } in names {
        writeln!(output, "| `{key}` | {} | {} |", values(*kind), says.text(lang))?;
    }
    Ok(())
}

fn verbs(verbs: &[Verb], facts: &[FactName], output: &mut dyn Write) -> io::Result<()> {
    if verbs.is_empty() {
        return Ok(());
    }
    let is_list = |key: &str| {
        let fact = facts.iter().find(|fact| fact.key == key);
        fact.is_some_and(|fact| matches!(fact.kind, FactKind::Nodes | FactKind::Names))
    };
    writeln!(output, "\n| verb | equivalent to |\n|---|---|")?;
    for Verb { one, many, fact, test } in verbs {
        let forms = if one == many { format!("`{one}`") } else { format!("`{one}`, `{many}`") };
        let (object, test) = match test {
            VerbTest::Is(word) => ("", format!("= {word}")),
            VerbTest::Flag(flag) => ("", format!("= {}", if *flag { "yes" } else { "no" })),
            VerbTest::Some => ("", ">= 1".to_owned()),
            VerbTest::Object if is_list(fact) => (" …", "has …".to_owned()),
            VerbTest::Object => (" …", "= …".to_owned()),
        };
        writeln!(output, "| {forms}{object} | `.{fact} {test}` |")?;
    }
    Ok(())
}

fn listed(names: &[&str]) -> String {
    names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}

fn values(kind: FactKind) -> String {
    match kind {
        FactKind::Flag => "yes or no".to_owned(),
        FactKind::Number => "a number".to_owned(),
        FactKind::Word(words) => listed(words),
        FactKind::Node => "a node".to_owned(),
        FactKind::Ballot => "a ballot".to_owned(),
        FactKind::Nodes => "nodes".to_owned(),
        FactKind::Names => "names".to_owned(),
        FactKind::Text => "a value".to_owned(),
    }
}
