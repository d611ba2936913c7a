//! The text beside one key's walk: the quorums and the versions.

use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Text};
use lamplight_scene::{say, word};

use super::requests;
use super::walk::Walk;
use crate::protocol::store::{Options, Siblings};
use crate::scene::key::{dot_text, vector_text};

const VERSIONS_MAX: usize = 3;

impl Walk<'_> {
    /// The options that decide what a read can return, and the request in progress.
    pub(super) fn rules(&self) -> Block {
        let (options, lang) = (self.moment.options(), self.moment.lang);
        let Options { replicas, read_quorum, write_quorum, .. } = *options;
        let quorums = Label::or(
            say!(
                lang,
                "Dynamo: N = {replicas} replicas. A write waits for W = {write_quorum}, a read for R = {read_quorum}.",
                "Dynamo：N = {replicas} 个副本。写入等待 W = {write_quorum} 个，读取等待 R = {read_quorum} 个。"
            ),
            say!(
                lang,
                "Dynamo: N={replicas} copies, write W={write_quorum}, read R={read_quorum}",
                "Dynamo：N={replicas} 个副本，写 W={write_quorum}，读 R={read_quorum}"
            ),
        );
        let mut texts = vec![Text::new(quorums).bold(), self.guarantee(), requests::progress(self).lines(2)];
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
        let (latest, lang) = (&self.copies.latest, self.moment.lang);
        let title = Label::or(
            word!(
                lang,
                "Version vectors: [node: writes through it so far]",
                "版本向量：[节点: 经它写入的次数]"
            ),
            word!(lang, "Version vectors: [node: writes]", "版本向量：[节点: 写入次数]"),
        );
        let stale = self.copies.stale().into_iter().map(|version| (version, word!(lang, "stale", "过时")));
        let mut versions = latest.iter().map(|version| (version, word!(lang, "latest", "最新"))).chain(stale);
        let mut texts = vec![Text::new(title).bold()];
        texts.extend((0..VERSIONS_MAX).map(|_| {
            let Some((version, age)) = versions.next() else { return Text::new("") };
            // Of two siblings with one coordinator, the higher counter would seem to supersede the lower.
            let peers = latest.iter().filter(|other| other.dot.writer == version.dot.writer);
            let vector = if peers.count() > 1 {
                let (dot, seen) = (dot_text(version.dot), vector_text(&version.context));
                say!(lang, "({dot}), saw {seen}", "({dot})，基于 {seen}")
            } else {
                vector_text(&Siblings::of(version.clone()).context())
            };
            let (name, writer) = (self.name(version), version.dot.writer.node);
            Text::new(Label::or(
                say!(lang, "{age}: “{name}” {vector}", "{age}：“{name}” {vector}"),
                say!(lang, "{age}: written through {writer}", "{age}：经 {writer} 写入"),
            ))
        }));
        let count = latest.len();
        let remark = Label::or(
            say!(
                lang,
                "{count} siblings: no write saw another, so all are kept",
                "{count} 个并发版本：写入互不知情，因此全部保留"
            ),
            say!(lang, "{count} siblings are kept", "保留 {count} 个并发版本"),
        );
        texts.push(Text::new(if count > 1 { remark } else { Label::default() }).tone(Tone::Contender));
        Block::column(texts.into_iter().map(Text::block).collect()).gaps(0, 3)
    }

    fn guarantee(&self) -> Text {
        let (options, lang) = (self.moment.options(), self.moment.lang);
        let factor = options.read_load_factor_thousandths;
        if factor > 0 {
            let factor = f64::from(factor) / 1_000.0;
            Text::new(Label::or(
                say!(
                    lang,
                    "Bounded loads: reads beyond {factor} × a node's share move on",
                    "有界负载：超过份额 {factor} 倍的读请求顺延"
                ),
                say!(lang, "Bounded loads: {factor} × a node's share", "有界负载：份额的 {factor} 倍"),
            ))
        } else if self.shows_load {
            Text::new(word!(lang, "No bound on a node's share of the reads", "节点承担的读请求没有上限"))
        } else if options.sloppy_quorum {
            Text::new(Label::or(
                word!(
                    lang,
                    "Sloppy quorum: a fallback node keeps a copy, and a hint names its replica",
                    "宽松法定人数：后备节点替不可达的副本暂存写入"
                ),
                word!(lang, "A hint names the replica that a copy is for", "后备节点替不可达的副本暂存写入"),
            ))
        } else if options.quorums_intersect() {
            Text::new(word!(lang, "R + W > N: reads and writes overlap", "R + W > N：读写必相交"))
                .tone(Tone::Good)
        } else {
            Text::new(word!(lang, "R + W ≤ N: overlap is not certain", "R + W ≤ N：读写不一定相交"))
                .tone(Tone::Bad)
        }
    }
}
