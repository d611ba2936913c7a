//! A znode in words.

use lamplight_scene::{Lang, say};

use crate::protocol::Znode;

const DATA_CHARS_MAX: usize = 16;

pub(super) fn shorten(data: &str) -> String {
    match data.char_indices().nth(DATA_CHARS_MAX) {
        Some((end, _)) => format!("{}…", data.get(..end).unwrap_or_default()),
        None => data.to_owned(),
    }
}

pub(super) fn znode_hint(path: &str, znode: &Znode, lang: Lang) -> String {
    let (data, stat) = (shorten(&znode.data), znode.stat);
    let (version, czxid, mzxid) = (stat.version, stat.czxid, stat.mzxid);
    let owner = stat
        .ephemeral_owner
        .map(|id| say!(lang, ", ephemeral in session {id}", "，属于会话 {id} 的临时 znode"));
    let owner = owner.unwrap_or_default();
    say!(
        lang,
        "{path} = “{data}”, version {version}, czxid {czxid}, mzxid {mzxid}{owner}",
        "{path} = “{data}”，版本 {version}，czxid {czxid}，mzxid {mzxid}{owner}"
    )
}
