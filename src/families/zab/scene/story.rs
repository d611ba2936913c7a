//! Stories follow a transaction or an epoch.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::{Reason as R, Violation as V, Zab};

pub(super) fn topics(clue: Clue<'_, Zab>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Proposes(zxid, _)
            | R::Commits(zxid)
            | R::Acks { zxid, .. }
            | R::Establishes { last_zxid: zxid, .. }
            | R::WritesHistory { last_zxid: zxid, .. }
            | R::Completes { zxid, .. },
        ) => vec![Kind::Transaction.of(&zxid)],
        Clue::Reason(
            R::ProposesEpoch(epoch) | R::WritesEpochFirst(epoch) | R::AcceptsEpoch { epoch, .. },
        ) => vec![Kind::Term.of(&epoch)],
        Clue::Violation(V::Leadership1 { epoch, .. } | V::Leadership2 { epoch, .. }) => {
            vec![Kind::Term.of(epoch)]
        }
        Clue::Violation(
            V::SnapshotContents { zxid, .. }
            | V::Integrity { zxid, .. }
            | V::LocalPrimaryOrder { zxid, .. }
            | V::GlobalPrimaryOrder { zxid, .. }
            | V::PrefixConsistency { expected: zxid, .. }
            | V::Agreement { expected: zxid, .. }
            | V::TotalOrder { expected: zxid, .. }
            | V::PrimaryIntegrity { missing: zxid, .. }
            | V::SessionOrder { seen: zxid, .. }
            | V::Linearizability { completed: zxid, .. },
        ) => vec![Kind::Transaction.of(zxid)],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Zab>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::Linearizability { node, request, .. }) => say!(
            lang,
            "{}'s “{request}” misses a write that had already completed.",
            "{} 的“{request}”没有看到此前已完成的写入。",
            names.of(*node)
        ),
        Harm::Violation(V::PrimaryIntegrity { leader, missing, .. }) => say!(
            lang,
            "The new leader {} lacks the committed transaction {missing}.",
            "新的领导者 {} 缺少已提交的事务 {missing}。",
            names.of(*leader)
        ),
        _ => return None,
    })
}
