//! How a link or a disk differs from the scenario's own settings, in a word.

use crate::sim::{DiskOptions, LinkOptions};
use crate::{Lang, word};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Quality {
    Normal,
    Slow,
    Lossy,
    SlowAndLossy,
    Duplicating,
    Reordering,
    Fast,
    Reliable,
    /// The mean delay is as usual, but its spread is not.
    OtherJitter,
}

impl Quality {
    pub(super) fn of_link(link: LinkOptions, usual: LinkOptions) -> Quality {
        let delay = |link: LinkOptions| link.latency_us_min.saturating_add(link.jitter_us_mean);
        let (is_slow, is_lossy) = (delay(link) > delay(usual), link.loss_ppm > usual.loss_ppm);
        let chances = |link: LinkOptions| (link.loss_ppm, link.duplication_ppm, link.reordering);
        match () {
            () if link == usual => Quality::Normal,
            () if is_slow && is_lossy => Quality::SlowAndLossy,
            () if is_slow => Quality::Slow,
            () if is_lossy => Quality::Lossy,
            () if link.duplication_ppm > usual.duplication_ppm => Quality::Duplicating,
            () if link.reordering && !usual.reordering => Quality::Reordering,
            () if delay(link) < delay(usual) => Quality::Fast,
            () if chances(link) != chances(usual) => Quality::Reliable,
            () => Quality::OtherJitter,
        }
    }

    pub(super) fn of_disk(disk: DiskOptions, usual: DiskOptions) -> Quality {
        let delay = |disk: DiskOptions| disk.sync_us_min.saturating_add(disk.sync_us_max);
        match () {
            () if disk == usual => Quality::Normal,
            () if delay(disk) > delay(usual) => Quality::Slow,
            () if delay(disk) < delay(usual) => Quality::Fast,
            () => Quality::OtherJitter,
        }
    }

    /// What follows the name of the link or disk.
    pub(super) fn verb(self, lang: Lang) -> &'static str {
        match self {
            Quality::Normal => word!(lang, "returned to normal", "恢复正常"),
            Quality::Slow => word!(lang, "became slow", "变慢"),
            Quality::Lossy => word!(lang, "began to lose messages", "开始丢失消息"),
            Quality::SlowAndLossy => word!(lang, "became slow and lossy", "变慢并丢失消息"),
            Quality::Duplicating => word!(lang, "began to duplicate messages", "开始重复投递消息"),
            Quality::Reordering => word!(lang, "began to reorder messages", "开始乱序投递消息"),
            Quality::Fast => word!(lang, "became fast", "变快"),
            Quality::Reliable => word!(lang, "became more reliable", "变得更可靠"),
            Quality::OtherJitter => word!(lang, "changed in jitter", "的抖动改变"),
        }
    }
}
