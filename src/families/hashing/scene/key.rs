//! What is known of one key.

use lamplight_scene::Lang;
use lamplight_scene::circle::Circle;
use lamplight_scene::model::{Field, Inspection};
use lamplight_scene::names::Names;
use lamplight_scene::{say, word};

use super::location::Locator;
use super::{siblings_text, tables};
use crate::protocol::store::storage::{COUNT_MAX, START_SHIFT};
use crate::protocol::store::{Dot, Options, Place, Server, VersionVector};

/// A version vector as the paper writes it: `[n1: 3, n2: 1]`. A counter holds the writer's incarnation in its upper bits,
/// which is shown after a restart: `2.1` is the first write of the second incarnation.
pub(super) fn vector_text(vector: &VersionVector, names: &dyn Names) -> String {
    format!("[{}]", vector.iter().map(|dot| dot_text(dot, names)).collect::<Vec<_>>().join(", "))
}

/// One entry of a version vector.
pub(super) fn dot_text(dot: Dot, names: &dyn Names) -> String {
    let writer = names.of(dot.writer.node);
    match (dot.counter >> START_SHIFT, dot.counter & COUNT_MAX) {
        (0 | 1, count) => format!("{writer}: {count}"),
        (incarnation, count) => format!("{writer}: {incarnation}.{count}"),
    }
}

/// A key's hash, its owners, and who holds which versions of it.
pub(super) fn inspection(
    nodes: &[Option<Server>],
    options: &Options,
    circle: &Circle,
    position: u64,
    lang: Lang,
) -> Option<Inspection> {
    let placed = &circle.placed;
    let index = placed.find(position)?;
    let key = placed.keys.get(index)?;
    let place = Place { position, key: key.name.clone() };
    let owners = key.owners;
    let mut first = Field::shown(word!(lang, "primary", "主节点"), owners.then.to_string()).hint(word!(
        lang,
        "before and after the membership change",
        "变更之前与之后"
    ));
    first.before = owners.moves().then(|| owners.before.to_string());
    let (read, write, replicas) = (options.read_quorum, options.write_quorum, options.replicas);
    let locator = Locator::new(options);
    let mut fields = vec![
        Field::shown(locator.label(lang), locator.text(&place, lang)),
        Field::shown(word!(lang, "algorithm", "算法"), tables::algorithm_text(options.algorithm, lang)),
        first,
        Field::shown(word!(lang, "replicas", "副本节点"), placed.walk_text(index)).hint(word!(
            lang,
            "the first N nodes of the preference list",
            "偏好列表的前 N 个节点"
        )),
        Field::shown(
            word!(lang, "quorums", "法定人数"),
            say!(lang, "N = {replicas}, R = {read}, W = {write}", "N = {replicas}，R = {read}，W = {write}"),
        ),
    ];
    if owners.moves() {
        let value = match (circle.is_on_its_way(index), owners.now == owners.then) {
            (true, _) => word!(lang, "in flight", "在途"),
            (false, false) => word!(lang, "copied, not yet served", "已复制，尚未提供服务"),
            (false, true) => word!(lang, "done", "完成"),
        };
        fields.push(Field::shown(word!(lang, "transfer", "迁移"), value));
    }
    for node in nodes.iter().flatten() {
        let Some(held) = node.held(&place).filter(|held| !held.siblings.is_empty()) else { continue };
        let mut value = siblings_text(&held.siblings);
        let context = held.siblings.context();
        if context.iter().len() > 0 {
            value.push(' ');
            value.push_str(&vector_text(&context, &lang));
        }
        if let Some(owner) = held.hints.first() {
            value.push_str(&say!(lang, ", hint for {owner}", "，给 {owner} 的提示"));
        }
        if held.durable != held.siblings && !node.is_recovering() {
            value.push_str(word!(lang, ", not yet on disk", "，尚未落盘"));
        }
        let name = node.id();
        fields.push(Field::shown(say!(lang, "on {name}", "{name} 上"), value).hint(word!(
            lang,
            "the siblings and their version vector",
            "并发版本及其版本向量"
        )));
    }
    let name = &key.name;
    Some(Inspection { title: say!(lang, "key “{name}”", "键“{name}”"), fields })
}
