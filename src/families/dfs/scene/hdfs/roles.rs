//! What the machines of HDFS are called.

use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, say};

use crate::protocol::hdfs::{NAME_NODE, Options};

pub(super) fn name(node: NodeId, options: &Options, lang: Lang) -> String {
    match node.0.checked_sub(options.writers) {
        _ if node == NAME_NODE => "NameNode".to_owned(),
        Some(number @ 1..) => format!("DataNode {number}"),
        _ if options.writers == 1 => say!(lang, "writer", "写入者"),
        _ => say!(lang, "writer {}", "写入者 {}", node.0),
    }
}
