//! Findings are in the reader's language, and a sentence states only what was observed.

use lamplight_check::evidence::in_language;
use lamplight_dfs::protocol::Word;
use lamplight_dfs::protocol::gluster::Violation;
use lamplight_dfs::{Gluster, Hdfs};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::scenario::Presets;
use lamplight_scene::{Lang, Portray};
use lamplight_testkit::step_checkers::finding_without;

#[test]
fn an_hdfs_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Hdfs>((Hdfs::presets()[0].setup)(), |effect| {
                matches!(effect.body, EffectBody::Reply { .. })
            })
        })
    });
    assert!(
        english.contains("does not respond with Written (") && english.contains("offset 0) to c1"),
        "{english}"
    );
    assert!(chinese.contains("没有以 Written") && chinese.contains("位移 0） 响应 c1"), "{chinese}");
}

#[test]
fn a_gluster_finding_is_in_both_languages() {
    let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
        in_language(lang, || {
            finding_without::<Gluster>((Gluster::presets()[0].setup)(), |effect| {
                matches!(effect.body, EffectBody::Append { .. })
            })
        })
    });
    assert!(english.contains("(text “”, write 0), dirty 1, pending (0, 0, 0)) to its log"), "{english}");
    assert!(chinese.contains("脏标记 1，待处理计数 （0，0，0）），尽管每个 brick 应记录"), "{chinese}");
}

#[test]
fn a_stale_read_of_a_missing_file_quotes_no_text() {
    let violation = Violation::StaleRead(NodeId(0), Word::new("doc").unwrap(), Word::default());
    assert_eq!(
        Gluster::violation_text(&violation, &Lang::En).1,
        "n1 found no file doc, but a write to it had been acknowledged."
    );
}
