//! Findings are in the reader's language, and name commands as the reader knows them.

use lamplight_check::evidence::in_language;
use lamplight_locks::Locks;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{finding_without, preset};

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh]
        .map(|lang| in_language(lang, || finding_without::<Locks>(preset("no-nx"), |_| false)));
    assert!(english.contains(" instead of SET lock n") && english.contains(" NX PX "), "{english}");
    assert!(chinese.contains("，而不是 SET lock n"), "{chinese}");
}

/// With fencing, an overlap or a misordered token need not affect the counter.
#[test]
fn clients_see_only_what_happens_to_the_counter() {
    let properties = Locks::properties(&preset("set-nx"), Lang::En);
    let visible: Vec<_> = properties.iter().filter(|it| it.is_client_visible).map(|it| it.name).collect();
    assert_eq!(visible, ["No Lost Update", "Durability", "Linearizable counter"]);
}
