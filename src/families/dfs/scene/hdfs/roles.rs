//! What the machines of HDFS are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Form;
use lamplight_scene::{Lang, say, word};

use crate::protocol::hdfs::{NAME_NODE, Options};

pub(super) fn name(node: NodeId, options: &Options, lang: Lang) -> String {
    match node.0.checked_sub(options.writers) {
        _ if node == NAME_NODE => "NameNode".to_owned(),
        Some(number @ 1..) => format!("DataNode {number}"),
        _ if options.writers == 1 => say!(lang, "writer", "写入者"),
        _ => say!(lang, "writer {}", "写入者 {}", node.0),
    }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, options: &Options, lang: Lang) -> Form {
    match node.0.checked_sub(options.writers) {
        Some(1..) => Form::Member { many: word!(lang, "DataNodes", "个 DataNode") },
        _ if node == NAME_NODE || options.writers == 1 => Form::Definite,
        _ => Form::Member { many: word!(lang, "writers", "个写入者") },
    }
}
