//! What the machines of HDFS are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Names, Role, with_article};
use lamplight_scene::{Lang, say, word};

use crate::protocol::hdfs::{NAME_NODE, Options};

pub(super) fn role(node: NodeId, options: &Options, lang: Lang) -> Role {
    match node.0.checked_sub(options.writers) {
        _ if node == NAME_NODE => Role::definite("NameNode"),
        Some(number @ 1..) => {
            Role::member(format!("DataNode {number}"), word!(lang, "DataNodes", "个 DataNode"))
        }
        _ if options.writers == 1 => Role::definite(word!(lang, "writer", "写入者")),
        _ => Role::member(say!(lang, "writer {}", "写入者 {}", node.0), word!(lang, "writers", "个写入者")),
    }
}

/// The NameNode inside a sentence. It never goes by its address.
pub(super) fn name_node(names: &dyn Names) -> String {
    match names.role(NAME_NODE) {
        Some(_) => with_article(NAME_NODE.into(), names),
        None => say!(names.lang(), "the NameNode", "NameNode"),
    }
}
