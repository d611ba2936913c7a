//! What a leader knows of its followers, as fields of the inspector and as a table.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::Lang;
use lamplight_scene::model::{Cell, Field, Row, Table, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use crate::protocol::Server;

use crate::protocol::progress::ProgressState;

/// With more followers than this, those of whom the leader knows the same share a field.
const APART_MAX: usize = 12;

/// What the key of each of these fields begins with; the follower's name comes next.
const KEY: &str = "progress ";

/// A field for each follower.
pub(super) fn fields(node: &Server, names: &dyn Names) -> impl Iterator<Item = Field> {
    let lang = names.lang();
    (0..100).map(NodeId).filter_map(move |follower| {
        let progress = node.progress(follower)?;
        let state = match &progress.state {
            ProgressState::Probe { .. } => word!(lang, "probe", "探测"),
            ProgressState::Pipeline { .. } => word!(lang, "pipeline", "流水线"),
            ProgressState::Snapshot(_) => word!(lang, "snapshot", "快照"),
        };
        let (matched, next) = (progress.match_index, progress.next_index);
        let name = say!(lang, "progress of {}", "{} 的进度", names.of(follower));
        let value = say!(
            lang,
            "matchIndex {matched}, nextIndex {next}, {state}",
            "matchIndex {matched}，nextIndex {next}，{state}"
        );
        let hint = word!(
            lang,
            "matchIndex: the last entry known to be replicated; nextIndex: the next entry to send",
            "matchIndex：已知已复制的最后一个条目；nextIndex：下一个要发送的条目"
        );
        Some(Field::new(format!("{KEY}{follower}"), name, value).hint(hint))
    })
}

/// The latest leader's nextIndex and matchIndex for each follower, beside each node's own commitIndex and snapshot.
pub(super) fn table(nodes: &[Option<Server>], lang: Lang) -> Table {
    let all = || (0..).map(NodeId).zip(nodes);
    let leaders = all().filter_map(|(id, node)| Some((id, node.as_ref().filter(|node| node.is_leader())?)));
    let leader = leaders.max_by_key(|(_, node)| node.term());
    let snapshot = |node: &Server| Some(node.snapshot().last_included_index).filter(|index| *index > 0);
    let mut columns = ["nextIndex", "matchIndex", "commitIndex"].map(str::to_owned).to_vec();
    if nodes.iter().flatten().any(|node| snapshot(node).is_some()) {
        columns.push(word!(lang, "snapshot", "快照").to_owned());
    }
    let cell = |index: u64| Cell {
        text: index.to_string(),
        tone: Tone::Plain,
        settled: true,
        changed: false,
        hint: String::new(),
    };
    let rows = all().map(|(id, node)| {
        let progress = leader.and_then(|(_, leader)| leader.progress(id));
        let indexes = [
            progress.map(|progress| progress.next_index),
            progress.map(|progress| progress.match_index),
            node.as_ref().map(Server::commit_index),
            node.as_ref().and_then(snapshot),
        ];
        Row {
            name: id.to_string(),
            address: Some(Address::Node(id)),
            faint: node.is_none(),
            key: None,
            is_current: false,
            cells: indexes.into_iter().take(columns.len()).map(|index| index.map(cell)).collect(),
        }
    });
    Table {
        chart: None,
        title: word!(lang, "Replication", "复制进度").to_owned(),
        note: match leader {
            Some((leader, _)) => say!(lang, "tracked by leader {leader}", "由领导者 {leader} 维护"),
            None => word!(lang, "no leader", "没有领导者").to_owned(),
        },
        rows: rows.collect(),
        columns,
    }
}

/// Where there are many followers, one field speaks for all of whom the leader knows the same, and names them in its hint. Whoever
/// lags behind stands out then, and so does the one that the step is about.
pub(super) fn share(fields: &mut Vec<Field>, lang: Lang) {
    let follower = |field: &Field| field.key.strip_prefix(KEY).map(str::to_owned);
    if fields.iter().filter_map(follower).count() <= APART_MAX {
        return;
    }
    let mut kept: Vec<(Field, Vec<String>)> = Vec::new();
    for field in fields.drain(..) {
        let says_same = |other: &Field| (&other.value, &other.before) == (&field.value, &field.before);
        let name = follower(&field);
        let same = kept.iter_mut().find(|(other, names)| !names.is_empty() && says_same(other));
        match (name, same) {
            (Some(name), Some((_, names))) => names.push(name),
            (name, _) => kept.push((field, name.into_iter().collect())),
        }
    }
    fields.extend(kept.into_iter().map(|(field, names)| match names.as_slice() {
        [first, _, ..] => {
            let (count, others, all) = (names.len(), names.len() - 1, names.join(" "));
            let name = say!(lang, "progress of {first} and {others} more", "{first} 等 {count} 个节点的进度");
            Field { name, hint: format!("{all} · {}", field.hint), ..field }
        }
        _ => field,
    }));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known(follower: usize, value: &str) -> Field {
        Field::new(format!("{KEY}n{follower}"), format!("progress of n{follower}"), value)
            .hint("what it means")
    }

    #[test]
    fn followers_of_whom_a_leader_knows_the_same_share_a_field() {
        let mut fields = vec![Field::new("term", "term", "match 7")];
        fields.extend(
            (2..=20).map(|follower| known(follower, if follower == 9 { "match 3" } else { "match 7" })),
        );
        fields[4].before = Some("match 6".to_owned());
        share(&mut fields, Lang::En);
        let shown: Vec<String> =
            fields.iter().map(|field| format!("{}: {}", field.name, field.value)).collect();
        let expected = [
            "term: match 7",
            "progress of n2 and 16 more: match 7",
            "progress of n5: match 7",
            "progress of n9: match 3",
        ];
        assert_eq!(shown, expected);
        assert!(fields[1].hint.starts_with("n2 n3 n4 n6 n7 n8 n10 "), "{}", fields[1].hint);
    }

    #[test]
    fn a_few_followers_have_a_field_each() {
        let all: Vec<Field> = (0..APART_MAX).map(|follower| known(follower, "match 7")).collect();
        let mut fields = all.clone();
        share(&mut fields, Lang::En);
        assert_eq!(fields, all);
    }
}
