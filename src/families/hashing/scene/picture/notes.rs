//! What is beside one key's walk: the quorums and the versions.

use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Text, Tile};
use lamplight_scene::{say, word};

use super::walk::Walk;
use crate::protocol::store::{Options, Siblings};
use crate::scene::key::{dot_text, vector_text};

const VERSIONS_MAX: usize = 3;
const VERSION_WIDTH: u16 = 250;

impl Walk<'_> {
    /// The options that decide what a read can return.
    pub(super) fn rules(&self) -> Block {
        let options = self.moment.options();
        let lang = self.moment.lang;
        let Options { replicas, read_quorum, write_quorum, .. } = *options;
        let quorums = format!("N = {replicas}, W = {write_quorum}, R = {read_quorum}");
        let (guarantee, tone) = self.guarantee();
        let mut texts = vec![Text::new(Label::or(format!("{quorums} ({guarantee})"), quorums)).tone(tone)];
        let hidden = self.moment.cluster.nodes().len() - self.order.len();
        texts.extend((hidden > 0).then(|| {
            Text::new(say!(
                lang,
                "{hidden} more node{} not drawn",
                "另有 {hidden} 个节点未画出{:.0}",
                plural(hidden)
            ))
        }));
        Block::column(texts.into_iter().map(Text::block).collect()).gaps(0, 1)
    }

    /// The stored versions with their version vectors, which show whether one supersedes another.
    pub(super) fn versions(&self) -> Block {
        let latest = &self.copies.latest;
        let lang = self.moment.lang;
        let mut versions = latest.iter().chain(self.copies.stale());
        let title = if latest.is_empty() { "" } else { word!(lang, "version vectors", "版本向量") };
        let mut rows = vec![Text::new(title).block()];
        rows.extend((0..VERSIONS_MAX).map(|_| {
            let Some(version) = versions.next() else { return Slots::default().block() };
            // Of two siblings with one coordinator, the higher counter would seem to supersede the lower.
            let peers = latest.iter().filter(|other| other.dot.writer == version.dot.writer);
            let shares_writer = peers.count() > 1;
            let tone = self.copies.version_tone(version);
            let age = if tone == Tone::Bad { word!(lang, "stale: ", "过时：") } else { "" };
            let name = format!("{age}“{}”", self.name(version));
            let with_vector = self.moment.label(|names| {
                if shares_writer {
                    let (dot, seen) = (dot_text(version.dot, names), vector_text(&version.context, names));
                    say!(lang, "{name} ({dot}), saw {seen}", "{name} ({dot})，基于 {seen}")
                } else {
                    format!("{name} {}", vector_text(&Siblings::of(version.clone()).context(), names))
                }
            });
            let tile = Tile::new(with_vector.or_else(&name), Fill::Filled, tone);
            Slots::new(VERSION_WIDTH, [Content::Tile(tile).into()]).block()
        }));
        Block::column(rows).gaps(0, 3)
    }

    fn guarantee(&self) -> (String, Tone) {
        let options = self.moment.options();
        let lang = self.moment.lang;
        let factor = f64::from(options.read_load_factor_thousandths) / 1_000.0;
        if factor > 0.0 {
            (say!(lang, "load ≤ {factor} × share", "负载 ≤ 份额 × {factor}"), Tone::Plain)
        } else if self.shows_load {
            (say!(lang, "unbounded load", "负载无上限"), Tone::Plain)
        } else if options.sloppy_quorum {
            (say!(lang, "sloppy quorum", "宽松法定人数"), Tone::Plain)
        } else if options.quorums_intersect() {
            ("R + W > N".to_owned(), Tone::Good)
        } else {
            ("R + W ≤ N".to_owned(), Tone::Bad)
        }
    }
}
