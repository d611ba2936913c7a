//! The meanings of the marks in the queues.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Glyph, Label, Picture, Symbol};
use lamplight_scene::{say, word};

use super::{View, servers};

pub(super) fn explain(view: &View, picture: Picture) -> Picture {
    let lang = view.lang;
    let mark = |tone| Symbol::Glyph(servers::glyph(tone), tone);
    let mut picture = picture
        .explain(mark(Tone::Member), word!(lang, "first try", "首次尝试"))
        .explain(mark(Tone::Contender), word!(lang, "retry", "重试"));
    if view.options.hedge_us > 0 {
        let meaning = word!(lang, "hedge: a second copy", "对冲：第二份请求");
        picture = picture.explain(mark(Tone::Leader), Label::or(meaning, word!(lang, "hedge", "对冲")));
    }
    let abandoned = servers::abandoned(view);
    let wasted = say!(lang, "{abandoned}: work on it is wasted", "{abandoned}：处理它是白费力气");
    let free = Label::or(word!(lang, "room in the queue", "队列空位"), word!(lang, "room", "队列空位"));
    picture
        .explain(mark(Tone::Bad), Label::or(wasted, abandoned))
        .explain(Symbol::Glyph(Glyph::Speck, Tone::Plain), free)
        .explain(Symbol::Worker, Label::or(word!(lang, "service slot", "处理槽位"), ""))
}
