//! Shorter forms of an author's names. Each form stands for one machine only.

use super::MachineName;
use crate::sim::Address;
use crate::spelling::whole_number;

const SEPARATORS: [char; 8] = ['-', '_', '.', '@', ' ', ':', '/', '#'];
/// A run of letters that is longer than the first number is cut to the second.
const CUTS: [(usize, usize); 3] = [(6, 5), (4, 3), (2, 2)];

/// For each name, its forms from the longest to the shortest. The first is the name itself.
pub(super) fn forms(names: &[MachineName]) -> Vec<Vec<String>> {
    let candidates: Vec<Vec<String>> = names.iter().map(|name| candidates(name, names)).collect();
    let unique = |(index, (name, own)): (usize, (&MachineName, &Vec<String>))| {
        let others = || candidates.iter().enumerate().filter(|(at, _)| *at != index).flat_map(|(_, it)| it);
        let mut forms = vec![name.name.clone()];
        for form in own {
            let is_chosen = name.short.as_ref() == Some(form);
            let is_clear = !is_address(form) && others().all(|other| !other.eq_ignore_ascii_case(form));
            let is_shorter = forms.last().is_some_and(|last| form.chars().count() < last.chars().count());
            if !form.is_empty() && is_shorter && (is_chosen || is_clear) {
                forms.push(form.clone());
            }
        }
        forms
    };
    names.iter().zip(&candidates).enumerate().map(unique).collect()
}

fn candidates(name: &MachineName, all: &[MachineName]) -> Vec<String> {
    let is_node = |address: Address| address.node().is_some();
    let peers = all.iter().filter(|other| is_node(other.address) == is_node(name.address));
    let peers: Vec<&str> = peers.map(|other| other.name.as_str()).collect();
    let mut forms = vec![name.name.clone()];
    match &name.short {
        Some(short) => forms.push(short.clone()),
        None if peers.len() > 1 => forms.extend(without_shared_ends(&name.name, &peers)),
        None => {}
    }
    let base = forms.last().cloned().unwrap_or_default();
    forms.extend(CUTS.map(|(longest, kept)| cut_words(&base, longest, kept)));
    forms.push(cut_words(&base, 1, 1).replace(SEPARATORS, ""));
    // Names that differ only near their ends, as `Alexander` and `Alexandra` do.
    let letters: Vec<char> = base.chars().collect();
    let ends = letters.first().filter(|_| letters.len() > 4).zip(letters.last_chunk::<2>());
    forms.extend(ends.map(|(first, [second_last, last])| format!("{first}…{second_last}{last}")));
    forms
}

/// The name without the words that all peers end with, and then also without those that all start with.
fn without_shared_ends(name: &str, peers: &[&str]) -> [String; 2] {
    let is_shared_end = |end: &&str| peers.iter().all(|peer| peer.len() > end.len() && peer.ends_with(*end));
    let mut ends = name.match_indices(SEPARATORS).filter_map(|(at, _)| name.get(at..));
    let end = ends.find(is_shared_end).unwrap_or_default();
    let stem = name.strip_suffix(end).unwrap_or(name);
    let is_shared_start = |start: &&str| {
        peers.iter().all(|peer| peer.len() > start.len() + end.len() && peer.starts_with(*start))
    };
    let mut starts = stem.rmatch_indices(SEPARATORS).filter_map(|(at, _)| stem.get(..=at));
    let start = starts.find(is_shared_start).unwrap_or_default();
    // People write the last part of `10.0.0.1` as `.1`, and that of `Ingester #1` as `#1`.
    let start = start.strip_suffix(['.', '#']).unwrap_or(start);
    [stem, stem.strip_prefix(start).unwrap_or(stem)].map(str::to_owned)
}

fn cut_words(name: &str, longest: usize, kept: usize) -> String {
    let letters: Vec<char> = name.chars().collect();
    let runs = letters.chunk_by(|one, next| one.is_alphabetic() && next.is_alphabetic());
    runs.flat_map(|run| run.iter().take(if run.len() > longest { kept } else { run.len() })).collect()
}

/// A reader would take `n2` for the second node.
fn is_address(form: &str) -> bool {
    form.strip_prefix(['n', 'c', 'N', 'C']).and_then(whole_number).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::NodeId;

    fn shortened(names: &[&str]) -> Vec<Vec<String>> {
        let named = |(node, name): (u16, &&str)| MachineName {
            address: Address::Node(NodeId(node)),
            name: (*name).to_owned(),
            short: None,
        };
        forms(&(0..).zip(names).map(named).collect::<Vec<_>>())
    }

    #[test]
    fn shared_words_are_dropped_first() {
        assert_eq!(shortened(&["rabbit@node1", "rabbit@node2"])[0], ["rabbit@node1", "node1", "no1"]);
        assert_eq!(shortened(&["10.0.0.1", "10.0.0.2"])[1], ["10.0.0.2", ".2", "2"]);
        let pods = shortened(&["etcd-0.etcd.default", "etcd-1.etcd.default"]);
        assert_eq!(pods[0], ["etcd-0.etcd.default", "etcd-0", "0"]);
    }

    #[test]
    fn no_form_stands_for_two_machines() {
        let zones = shortened(&["us-east1-a", "us-east1-b", "us-west1-a", "europe-west1-a"]);
        assert_eq!(zones[3], ["europe-west1-a", "eur-west1-a", "eu-we1-a", "ew1a"]);
        assert_eq!(shortened(&["Alexander", "Alexandra"]), [["Alexander", "A…er"], ["Alexandra", "A…ra"]]);
        assert_eq!(shortened(&["db-n2", "db-n1"])[0], ["db-n2"]);
    }
}
