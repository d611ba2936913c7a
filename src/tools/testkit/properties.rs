//! The lists of properties, rules and example conditions are complete, in both languages.

use lamplight_check::Checkable;
use lamplight_check::run::Finding;
use lamplight_scene::condition::{Vocabulary, parse_with_roles};
use lamplight_scene::names::naming;
use lamplight_scene::property::PropertyKind;
use lamplight_scene::{Lang, Portray};

use crate::rules::Counterexample;

fn is_chinese(text: &str) -> bool {
    text.contains(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter))
}

/// Every rule and property has a Chinese text, and every example condition parses in the first scenario.
pub fn are_described<P: Portray>() {
    let untranslated =
        P::RULES.iter().filter(|rule| !P::rule_text(rule.name, Lang::Zh).is_some_and(is_chinese));
    let untranslated: Vec<_> = untranslated.map(|rule| rule.name).collect();
    assert!(untranslated.is_empty(), "{}: rules without a Chinese text: {untranslated:?}", P::NAME);

    for preset in P::presets() {
        let [english, chinese] = Lang::ALL.map(|lang| P::properties(&(preset.setup)(), lang));
        let histories = english.iter().filter(|property| property.kind == PropertyKind::ClientHistory);
        assert_eq!(
            histories.count(),
            1,
            "{}: declare exactly one `Property::client_history`, which `judge` decides",
            P::NAME
        );
        assert_eq!(english.len(), chinese.len());
        for (english, chinese) in english.iter().zip(&chinese) {
            let mut texts = chinese.not_guaranteed.into_iter().chain([chinese.statement]);
            assert!(texts.all(is_chinese), "{}: {} is not translated", P::NAME, english.name);
        }
        for list in [english, chinese] {
            for (index, property) in list.iter().enumerate() {
                let is_repeated = list[..index].iter().any(|other| other.name == property.name);
                assert!(!is_repeated, "{}: {} is listed twice", P::NAME, property.name);
            }
        }
    }

    let setup = (P::presets()[0].setup)();
    let vocabulary = Vocabulary::of::<P>(setup.nodes, setup.clients);
    let roles = naming::<P>(setup.nodes, &setup.options);
    let examples = P::example_conditions(Lang::Zh);
    assert!(!examples.is_empty(), "{}: no example conditions", P::NAME);
    for prompt in examples {
        assert!(is_chinese(&prompt.label), "{}: {} is not translated", P::NAME, prompt.label);
        if let Err(error) = parse_with_roles(&prompt.example, &vocabulary, &roles) {
            panic!("{}: {}: {error}", P::NAME, prompt.example);
        }
    }
}

/// Each invariant that one of these runs violates is listed under the name that its violation has.
pub fn name_the_violations_of<P: Portray + Checkable>(runs: &[Counterexample<P>]) {
    for Counterexample { rule, failure, .. } in runs {
        let Finding::Invariant(violation) = &failure.finding else { continue };
        for lang in Lang::ALL {
            let (name, _) = P::violation_text(violation, &lang);
            let listed = P::properties(&failure.setup, lang);
            assert!(
                listed
                    .iter()
                    .any(|property| property.kind == PropertyKind::Invariant && property.name == name),
                "{}: {rule} violates {name}, which is not among the properties",
                P::NAME
            );
        }
    }
}
