//! What a reader can choose from: rules, example conditions, the words of conditions, and models.

use serde_json::{Value, json};

use crate::exploration;
use crate::lang::Lang;
use crate::protocol::{ClientId, NodeId};
use crate::scene::facts::{
    FactKind, OF_EVERY_CLIENT, OF_EVERY_CLUSTER, OF_EVERY_NODE, VERBS_OF_EVERY_CLIENT, VERBS_OF_EVERY_NODE,
};
use crate::subject::Subject;

const PARTIES: [&str; 11] = [
    "any node",
    "every node",
    "no node",
    "2 nodes",
    "at least 2 nodes",
    "a majority",
    "any client",
    "every client",
    "no client",
    "cluster",
    "leader",
];
const KEYWORDS: [&str; 14] = [
    "and", "or", "not", "is", "has", "time", "step", "answers", "violated", "at rest", "delivers", "sends",
    "to", "from",
];

/// The `Rules` of `api/search.d.ts`.
pub(crate) fn catalog(subject: &dyn Subject, lang: Lang) -> Value {
    let rules = subject
        .rules()
        .iter()
        .map(|rule| json!({ "name": rule.name, "text": subject.rule_text(rule, lang) }));
    let topics = subject.rule_groups(lang).into_iter();
    let topics = topics
        .map(|group| json!({ "title": group.heading, "rules": group.fields, "is_basic": group.is_basic }));
    let examples = subject.examples(lang).into_iter();
    let examples = examples.map(|prompt| json!({ "label": prompt.label, "condition": prompt.example }));
    let models = subject.models().into_iter().map(|bounds| {
        json!({ "title": exploration::title(&bounds, lang), "bounds": exploration::sentences(&bounds, lang) })
    });
    json!({
        "rules": Value::from_iter(rules),
        "topics": Value::from_iter(topics),
        "examples": Value::from_iter(examples),
        "words": words(subject),
        "models": Value::from_iter(models),
    })
}

fn words(subject: &dyn Subject) -> Vec<Value> {
    let vocabulary = subject.vocabulary(5, 3);
    let mut words = Vec::new();
    let mut add = |kind: &str, text: &str| {
        let word = json!({ "text": text, "kind": kind });
        if !words.contains(&word) {
            words.push(word);
        }
    };
    (0..vocabulary.nodes).for_each(|node| add("party", &NodeId(node).to_string()));
    (0..vocabulary.clients).for_each(|client| add("party", &ClientId(client).to_string()));
    vocabulary.named.iter().map(|(name, _)| *name).chain(PARTIES).for_each(|party| add("party", party));
    for verb in [vocabulary.verbs, VERBS_OF_EVERY_NODE, VERBS_OF_EVERY_CLIENT].into_iter().flatten() {
        add("verb", verb.one);
        add("verb", verb.many);
    }
    let facts = [
        ("node-fact", vocabulary.facts.as_slice()),
        ("node-fact", OF_EVERY_NODE),
        ("cluster-fact", vocabulary.cluster.as_slice()),
        ("cluster-fact", OF_EVERY_CLUSTER),
        ("client-fact", OF_EVERY_CLIENT),
    ];
    for (kind, fact) in facts.into_iter().flat_map(|(kind, facts)| facts.iter().map(move |fact| (kind, fact)))
    {
        add(kind, fact.key);
        if let FactKind::Word(values) = fact.kind {
            values.iter().for_each(|value| add("value", value));
        }
    }
    ["yes", "no", "none"].into_iter().for_each(|value| add("value", value));
    vocabulary.kinds.iter().for_each(|kind| add("message", kind));
    KEYWORDS.into_iter().for_each(|keyword| add("keyword", keyword));
    words
}
