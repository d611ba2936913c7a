//! An author's words in place of those in a picture's labels.

use super::{Block, Content, Label, Lanes, Part, Peer, Picture, Shown, Tile};
use crate::kit::traffic::TokenLabel;
use crate::model::Tone;
use crate::sort::CompactSort;

/// The labels that the layout adds, in both languages. They may appear only after a reader's intervention.
pub const ADDED_BY_LAYOUT: [[&str; 2]; 7] = [
    ["crashed", "已崩溃"],
    ["down", "宕机"],
    ["paused", "已暂停"],
    ["lost", "丢失"],
    ["partition", "网络分区"],
    ["client", "客户端"],
    ["messages, fast-forward", "消息（快进）"],
];

/// Our words, each with the author's. An empty replacement leaves them out.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct OwnLabels(Vec<(String, String)>);

/// What a label may contain.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    Ours,
    /// Our words, or a user's value.
    Tile,
}

impl OwnLabels {
    pub fn new<'a>(pairs: impl Iterator<Item = (&'a str, &'a str)>) -> OwnLabels {
        let mut pairs = Vec::from_iter(pairs.map(|(ours, theirs)| (ours.to_owned(), theirs.to_owned())));
        // `in doubt` takes precedence over `doubt`.
        pairs.compact_sort_by_key(|(ours, _)| std::cmp::Reverse(ours.len()));
        OwnLabels(pairs)
    }

    /// The replacement for exactly this text.
    pub fn get(&self, ours: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| known == ours).map(|(_, theirs)| theirs.as_str())
    }

    /// A label that is replaced as a whole loses its shorter forms, which are our words too.
    pub fn label(&self, label: &Label, kind: Kind) -> Label {
        if kind == Kind::Tile && !self.0.iter().any(|(ours, _)| is_in_own_tile(ours, label)) {
            return label.clone();
        }
        let is_whole = self.get(label.text.trim_end_matches('…')).is_some();
        let forms = label.forms().enumerate().filter(|(at, form)| !is_whole || *at == 0 || form.is_empty());
        Label::of_forms(forms.map(|(_, form)| self.replaced(form)).collect())
    }

    /// A message's name and content count as one text, as in `vote yes`. Otherwise only its content is searched.
    pub fn token(&self, label: &TokenLabel) -> TokenLabel {
        match self.get(&label.text()) {
            Some(theirs) => TokenLabel { name: theirs.to_owned(), face: String::new(), tone: label.tone },
            None => TokenLabel { face: self.replaced(&label.face), ..label.clone() },
        }
    }

    /// Replaces whole words in one pass, so that the author's words are never replaced again.
    fn replaced(&self, text: &str) -> String {
        let is_in_word = |letter: char| letter.is_ascii_alphanumeric() || "-_=@./“”\"".contains(letter);
        let (mut replaced, mut rest, mut is_at_start) = (String::new(), text, true);
        while let Some(letter) = rest.chars().next() {
            let found = self.0.iter().filter(|_| is_at_start).find_map(|(ours, theirs)| {
                Some((
                    rest.strip_prefix(ours.as_str()).filter(|after| !after.starts_with(is_in_word))?,
                    theirs,
                ))
            });
            if let Some((after, theirs)) = found {
                replaced.push_str(theirs);
                rest = if theirs.is_empty() { after.trim_start_matches([' ', '…']) } else { after };
            } else {
                replaced.push(letter);
                (rest, is_at_start) =
                    (rest.get(letter.len_utf8()..).unwrap_or_default(), !is_in_word(letter));
            }
        }
        replaced
    }
}

/// Whether a tile has these words as ours: alone, beside a number, or before the value that is its short form.
fn is_in_own_tile(words: &str, label: &Label) -> bool {
    let is_number = |text: &str| text.chars().all(|letter| !letter.is_alphabetic() || letter == 'n');
    label.forms().any(|form| {
        let rest = form.strip_prefix(words).or(form.strip_suffix(words).filter(|_| is_number(words)));
        rest.is_some_and(|rest| {
            is_number(rest) || is_number(words) || label.short.as_deref() == Some(rest.trim())
        })
    })
}

type Visit<'a> = &'a mut dyn FnMut(&mut Label, Kind);

impl Picture {
    /// Commands, successful responses and the names of machines stay as they are.
    pub fn relabel(&mut self, own: OwnLabels) {
        self.visit_labels(&mut |label, kind| *label = own.label(label, kind));
        self.own_labels = own;
    }

    /// The labels that an author can replace.
    pub fn visit_labels(&mut self, visit: Visit<'_>) {
        block(&mut self.root, visit);
        let regions = self.regions.iter_mut().map(|region| &mut region.label);
        ours(self.key.iter_mut().map(|(_, meaning)| meaning).chain(regions), visit);
    }
}

fn ours<'a>(labels: impl IntoIterator<Item = &'a mut Label>, visit: Visit<'_>) {
    labels.into_iter().for_each(|label| visit(label, Kind::Ours));
}

fn tiles<'a>(tiles: impl IntoIterator<Item = &'a mut Tile>, visit: Visit<'_>) {
    tiles.into_iter().for_each(|tile| visit(&mut tile.text, Kind::Tile));
}

fn block(Block { part, shown, .. }: &mut Block, visit: Visit<'_>) {
    match part {
        _ if *shown == Shown::Never => {}
        Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => {
            blocks.iter_mut().for_each(|it| block(it, visit));
        }
        Part::Card(card) => {
            ours(card.status.iter_mut().chain([&mut card.title]), visit);
            card.body.iter_mut().for_each(|it| block(it, visit));
        }
        Part::Text(text) => ours([&mut text.label], visit),
        Part::Figure(figure) => ours([&mut figure.unit], visit),
        Part::Slots(slots) => {
            ours(slots.threshold.iter_mut().map(|(_, label)| label), visit);
            for slot in &mut slots.slots {
                ours(&mut slot.header, visit);
                if let Content::Tile(tile) = &mut slot.content {
                    tiles([tile], visit);
                }
            }
        }
        Part::Lanes(part) => lanes(part, visit),
        Part::Replicas(replicas) => {
            peers(&mut replicas.peers, visit);
            lanes(&mut replicas.logs, visit);
            ours([&mut replicas.state_title], visit);
        }
        Part::Peers(part) => peers(part, visit),
        Part::KeyRing(ring) => {
            ours(ring.notes.iter_mut().map(|(note, _)| note), visit);
            for status in ring.servers.iter_mut().filter_map(|server| server.status.as_mut()) {
                ours([&mut status.caption], visit);
                tiles(&mut status.tiles, visit);
            }
        }
        Part::Buckets(part) => ours(part.buckets.iter_mut().map(|bucket| &mut bucket.caption), visit),
        Part::Bars(bars) => ours([&mut bars.title, &mut bars.figure, &mut bars.figure_note], visit),
        Part::Inputs(groups) => ours(groups.iter_mut().map(|group| &mut group.title), visit),
        Part::Sites(part) => {
            ours(part.round_trips.iter_mut().map(|(_, time)| time), visit);
            for host in part.sites.iter_mut().flat_map(|site| &mut site.hosts) {
                ours([&mut host.name, &mut host.status], visit);
                tiles(host.cells.iter_mut().flatten(), visit);
            }
        }
        // Only a successful response can be a user's value.
        Part::Exchange(exchange) if exchange.tone == Tone::Plain => ours([&mut exchange.response], visit),
        _ => {}
    }
}

fn lanes(lanes: &mut Lanes, visit: Visit<'_>) {
    ours([&mut lanes.title, &mut lanes.axis], visit);
    ours(lanes.lines.iter_mut().flatten().map(|line| &mut line.label), visit);
    for row in &mut lanes.rows {
        ours([&mut row.status, &mut row.note], visit);
        ours(row.address.is_none().then_some(&mut row.name), visit);
        tiles(row.tiles.iter_mut().flatten(), visit);
    }
}

fn peers(peers: &mut [Peer], visit: Visit<'_>) {
    ours(peers.iter_mut().flat_map(|peer| [&mut peer.role, &mut peer.detail, &mut peer.tag]), visit);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn own() -> OwnLabels {
        OwnLabels::new(
            [("leader", "follower"), ("follower", "peer"), ("no-op", ""), ("1.1", "n")].into_iter(),
        )
    }

    #[test]
    fn only_whole_words_are_replaced_and_only_once() {
        assert_eq!(
            own().replaced("leader: follower, leaders, x=leader"),
            "follower: peer, leaders, x=leader"
        );
    }

    #[test]
    fn a_value_that_contains_the_words_stays() {
        for (text, shown) in [
            ("no-op", ""),
            ("leader 2", "follower 2"),
            ("promised 1.1", "promised n"),
            ("our leader", "our leader"),
            ("leader board", "leader board"),
        ] {
            assert_eq!(own().label(&text.into(), Kind::Tile).text, shown);
        }
    }
}
