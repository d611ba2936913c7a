//! Adds up what the nodes have recorded, against the total that they must reach.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Tile};
use lamplight_scene::say;

use super::{Scene, values};
use crate::guest::figure::Topic;

const SUM_WIDTH: u16 = 440;

pub(super) struct Snapshot<'a> {
    field: &'a str,
    caught: Option<(&'a str, i64)>,
    sum: i64,
    expected: i64,
    /// How many nodes have not saved.
    missing: usize,
    /// Whether a client has been told this sum.
    is_final: bool,
}

impl<'a> Snapshot<'a> {
    pub(super) fn of(scene: &Scene<'a>) -> Option<Snapshot<'a>> {
        let Some(Topic::Snapshot { field, caught, total }) = &scene.figure.about else { return None };
        let nodes = || scene.moment.node_ids();
        let sum_of =
            |field| nodes().filter_map(|node| scene.integer(node, field)).fold(0, i64::saturating_add);
        let caught = caught.as_deref().map(|field| (field, sum_of(field)));
        let sum = sum_of(field).saturating_add(caught.map_or(0, |it| it.1));
        let mut reported =
            scene.exchanges.latest.iter().filter_map(|it| it.response()?.fields().remove("total"));
        let missing = nodes().filter(|node| scene.integer(*node, field).is_none()).count();
        Some(Snapshot {
            field,
            caught,
            sum,
            expected: *total,
            missing,
            is_final: reported.any(|it| it == sum),
        })
    }

    pub(super) fn sum(&self, scene: &Scene) -> Block {
        let Snapshot { sum, expected, .. } = *self;
        let term = |field, amount: Option<i64>| {
            Content::from(amount.map(|it| values::tile(scene.figure, &it.into(), field, scene.lang)))
        };
        let saved = scene.moment.node_ids().map(|id| {
            term(self.field, scene.integer(id, self.field)).under(scene.moment.name_or(id, id.to_string()))
        });
        let caught =
            self.caught.map(|(field, it)| term(field, (it != 0).then_some(it)).under(scene.label(field)));
        let (mark, fill, tone) = match self.missing {
            0 if sum == expected => ("✓", Fill::Solid, Tone::Good),
            0 if self.is_final => ("✗", Fill::Solid, Tone::Bad),
            _ => ("", Fill::Outlined, Tone::Plain),
        };
        let total = Tile::new(Label::or(format!("= {sum} {mark}").trim_end(), sum.to_string()), fill, tone);
        let total = Content::Tile(total).under(say!(scene.lang, "of {expected}", "应为 {expected}"));
        Block::row(vec![Slots::new(SUM_WIDTH, saved.chain(caught).chain([total])).block().width(SUM_WIDTH)])
    }

    pub(super) fn headline(&self, scene: &Scene) -> (String, Tone) {
        let Snapshot { sum, expected, .. } = *self;
        let lang = scene.lang;
        let text = match self.missing {
            0 if sum == expected => {
                say!(lang, "The snapshot accounts for all {sum}.", "快照合计 {sum}，分毫不差。")
            }
            0 if self.is_final => {
                return (
                    say!(
                        lang,
                        "The snapshot totals {sum}, not {expected}.",
                        "快照合计 {sum}，而不是 {expected}。"
                    ),
                    Tone::Bad,
                );
            }
            _ if sum == 0 => {
                say!(lang, "A snapshot must add up to {expected}.", "快照的总额应为 {expected}。")
            }
            _ => say!(
                lang,
                "So far, the snapshot has {sum} of {expected}.",
                "快照目前记下 {sum}，应为 {expected}。"
            ),
        };
        (text, Tone::Plain)
    }
}
