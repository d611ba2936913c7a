//! The properties, breakable rules and example conditions, in words.

use lamplight_scene::model::Prompt;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, word};

pub(super) fn list(lang: Lang) -> Vec<Property> {
    vec![
        Property::invariant(
            word!(lang, "Durability", "持久性"),
            word!(
                lang,
                "A node that keeps its disk never loses an increment that it acknowledged.",
                "只要磁盘还在，节点就不会丢失它确认过的加一操作。"
            ),
        )
        .client_visible(),
        Property::client_history(
            word!(lang, "Distinct increments", "加一互不重复"),
            word!(
                lang,
                "A node never acknowledges two increments with the same count.",
                "节点不会用同一个计数确认两次加一操作。"
            ),
        ),
    ]
}

pub(super) fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
    (name == "acknowledge_before_sync").then_some(word!(
        lang,
        "A node acknowledges an increment before it is durable.",
        "节点在加一操作持久化之前就确认它。"
    ))
}

pub(super) fn examples(lang: Lang) -> Vec<Prompt> {
    let example = |label: &str, condition: &str| Prompt { label: label.into(), example: condition.into() };
    vec![
        example(
            word!(lang, "One replica has missed three increments", "有副本错过了三次加一"),
            "any node.sum >= 3 and any node.sum = 0",
        ),
        example(
            word!(lang, "Every replica has seen five increments", "每个副本都已看到五次加一"),
            "every node.sum >= 5",
        ),
    ]
}
