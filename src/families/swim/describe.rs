//! Entries and timers in words, for both findings and narration.

use lamplight_check::evidence::{Lang, say, word};

use crate::protocol::{Belief, State, Timer};

pub(crate) fn state(state: State, lang: Lang) -> &'static str {
    match state {
        State::Alive => word!(lang, "alive", "存活"),
        State::Suspect => word!(lang, "suspect", "可疑"),
        State::Dead => word!(lang, "dead", "死亡"),
        State::Left => word!(lang, "left", "已退出"),
    }
}

pub(crate) fn belief(belief: Belief, lang: Lang) -> String {
    let (state, incarnation) = (state(belief.state, lang), belief.incarnation);
    say!(lang, "{state} (incarnation {incarnation})", "{state}（incarnation {incarnation}）")
}

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> String {
    match timer {
        Timer::Period => say!(lang, "period", "周期"),
        Timer::Ack => say!(lang, "Ack", "Ack"),
        Timer::Nack(origin) => say!(lang, "Nack ({origin})", "Nack（{origin}）"),
        Timer::Suspicion(node) => say!(lang, "suspicion ({node})", "怀疑（{node}）"),
        Timer::Silence(node) => say!(lang, "silence ({node})", "静默（{node}）"),
        Timer::Stall => say!(lang, "stall", "停滞"),
    }
}
