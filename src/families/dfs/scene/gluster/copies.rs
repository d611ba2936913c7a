//! A brick's copy of a file, and whom it blames.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::{Lang, say};

use crate::protocol::gluster::{FileCopy, Options};

/// The bricks that a copy on this brick blames.
pub(super) fn blamed(brick: NodeId, copy: &FileCopy, options: &Options) -> NodeSet {
    let set = options.set(brick.0.saturating_sub(options.mounts + 1) / options.replica);
    set.iter().filter(|other| copy.blames(*other, options)).collect()
}

pub(super) fn copy_text(copy: &FileCopy, lang: Lang) -> String {
    let (FileCopy { dirty, pending: [a, b, c], .. }, text) = (copy, copy.content.text);
    say!(lang, "“{text}”, dirty {dirty}, pending {a} {b} {c}", "“{text}”，dirty {dirty}，pending {a} {b} {c}")
}
