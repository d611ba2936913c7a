//! Findings are in the reader's language, and a sentence states only what was observed.

use lamplight_cache::Cache;
use lamplight_cache::protocol::{Guarantee, Key, Reason, Row, Violation};
use lamplight_check::evidence::in_language;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::{finding_without, preset};

#[test]
fn a_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Cache>(preset("write-then-delete"), |it| {
                matches!(it.why, Reason::Invalidates(..))
            })
        })
    });
    assert!(english.contains("does not send “Delete k"), "{english}");
    assert!(chinese.contains("发送 “Delete k") && chinese.ends_with("尽管这是请求的下一步"), "{chinese}");
}

/// The database may have skipped the invalidation, and a row that does not exist has no version.
#[test]
fn a_stale_read_states_only_what_the_monitor_saw() {
    let violation = Violation::StaleRead(Guarantee::ReadAfterInvalidation, Key(1), Row::default(), 2);
    assert_eq!(
        Cache::violation_text(&violation, &Lang::En).1,
        "a read of k1 found no row, but the database had marked the invalidation for v2 as complete before the read began."
    );
}
