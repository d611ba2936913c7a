//! Facts for conditions, and the inspector's fields.

use lamplight_scene::facts::{ClusterFactOf, FactKind, FactOf, FactValue};
use lamplight_scene::model::Field;
use lamplight_scene::{Lang, meaning, word};

use super::copies::copy_text;
use crate::protocol::gluster::{Fop, Gluster, Role};
use crate::scene::cluster_fact;

/// The role's name in conditions, and in the reader's language.
pub(super) fn role(node: &Gluster, lang: Lang) -> (&'static str, &'static str) {
    match node.0 {
        Role::Mount(_) => ("mount", word!(lang, "mount", "挂载点")),
        Role::Healer(_) => ("healer", word!(lang, "self-heal", "自愈")),
        Role::Brick(_) | Role::Lost => ("brick", word!(lang, "brick", "brick")),
    }
}

pub(super) fn phase(node: &Gluster) -> Option<&'static str> {
    let transaction = match &node.0 {
        Role::Mount(mount) => &mount.transaction,
        Role::Healer(healer) => &healer.transaction,
        Role::Brick(_) | Role::Lost => return None,
    };
    Some(match transaction.as_ref()?.fop {
        Fop::Lookup => "lookup",
        Fop::Read => "read",
        Fop::Lock | Fop::BlockingLock => "lock",
        Fop::PreOp => "pre-op",
        Fop::Write(_) => "write",
        Fop::PostOp { .. } => "post-op",
        Fop::Unlock => "backoff",
    })
}

pub(super) const FACTS: &[FactOf<Gluster>] = &[
    FactOf::<Gluster>::new(
        "role",
        FactKind::Word(&["mount", "healer", "brick"]),
        |lang| word!(lang, "its role", "它的角色"),
        |node, _| FactValue::Word(role(node, Lang::En).0),
    ),
    FactOf::<Gluster>::new(
        "phase",
        FactKind::Word(&["lookup", "read", "lock", "pre-op", "write", "post-op", "backoff"]),
        |lang| {
            word!(
                lang,
                "the phase of a mount's or the self-heal daemon's transaction",
                "挂载点或自愈守护进程的事务所处的阶段"
            )
        },
        |node, _| FactValue::word(phase(node)),
    ),
    FactOf::<Gluster>::new(
        "files",
        FactKind::Names,
        |lang| word!(lang, "the names of a brick's files", "brick 上的文件名"),
        |node, _| FactValue::Names(node.files().map(|(name, _)| name.to_string()).collect()),
    ),
    FactOf::<Gluster>::new(
        "content",
        FactKind::Text,
        |lang| {
            word!(
                lang,
                "the contents of the brick's file whose name sorts first",
                "brick 上按名称排在最前的文件的内容"
            )
        },
        |node, _| {
            node.files()
                .next()
                .map_or(FactValue::None, |(_, copy)| FactValue::Text(copy.content.text.to_string()))
        },
    ),
    FactOf::<Gluster>::new(
        "dirty",
        FactKind::Flag,
        |lang| word!(lang, "whether a brick has a dirty file", "brick 上是否有脏文件"),
        |node, _| FactValue::Flag(node.files().any(|(_, copy)| copy.dirty > 0)),
    ),
    FactOf::<Gluster>::new(
        "accuses",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether a brick blames another for any file",
                "brick 是否把其他 brick 上的某个文件标记为待修复"
            )
        },
        |node, _| FactValue::Flag(node.files().any(|(_, copy)| copy.pending.iter().any(|count| *count > 0))),
    ),
];

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Gluster>] = &[
    cluster_fact::<Gluster>(
        "hazard",
        FactKind::Flag,
        |lang| word!(lang, "whether a file is in split brain", "是否有文件处于脑裂状态"),
        |monitor, _| FactValue::Flag(!monitor.split.is_empty()),
    ),
    cluster_fact::<Gluster>(
        "stale_reads",
        FactKind::Number,
        |lang| {
            word!(lang, "how many reads returned text that had been replaced", "返回已被覆盖文本的读取次数")
        },
        |monitor, _| FactValue::number(monitor.stale_reads),
    ),
    cluster_fact::<Gluster>(
        "heals",
        FactKind::Number,
        |lang| word!(lang, "how many heals have finished", "已完成的修复次数"),
        |monitor, _| FactValue::number(monitor.heals),
    ),
    cluster_fact::<Gluster>(
        "failures",
        FactKind::Number,
        |lang| word!(lang, "how many reads and writes have failed", "失败的读写次数"),
        |monitor, _| FactValue::number(monitor.failures),
    ),
];

pub(super) fn fields(node: &Gluster, lang: Lang) -> Vec<Field> {
    let mut fields = vec![Field::new("role", word!(lang, "role", "角色"), role(node, lang).1)];
    if matches!(node.0, Role::Mount(_) | Role::Healer(_)) {
        fields.push(Field::new("phase", word!(lang, "phase", "阶段"), phase(node).unwrap_or("–")));
    }
    fields.extend(node.files().map(|(name, copy)| {
        Field::new(format!("file {name}"), name.to_string(), copy_text(&copy, lang))
            .hint(meaning!(lang, "afr-changelog"))
    }));
    fields
}
