//! The note that gives a transaction's outcome, in the pictures of all three protocols.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Text};
use lamplight_scene::{Lang, say, word};

use super::parts::lines;
use crate::protocol::{Outcome, TransactionId};

/// A title that begins with a transaction's ID, which it introduces where there is room.
fn titled(title: String, lang: Lang) -> Label {
    Label::or(say!(lang, "Transaction {title}", "事务 {title}"), title)
}

/// The state of the transaction in a few words, and the reason for it.
pub(crate) struct Verdict {
    pub title: Label,
    pub tone: Tone,
    pub reason: Label,
}

impl Verdict {
    pub(crate) fn new(title: impl Into<Label>, tone: Tone, reason: impl Into<Label>) -> Verdict {
        Verdict { title: title.into(), tone, reason: reason.into() }
    }

    pub(crate) fn violated(t: TransactionId, reason: impl Into<Label>, lang: Lang) -> Verdict {
        Verdict::new(
            titled(say!(lang, "{t}: atomicity violated", "{t}：原子性被破坏"), lang),
            Tone::Bad,
            reason,
        )
    }

    pub(crate) fn decided(
        t: TransactionId,
        outcome: Outcome,
        reason: impl Into<Label>,
        lang: Lang,
    ) -> Verdict {
        let (title, tone) = match outcome {
            Outcome::Commit => (say!(lang, "{t} commits", "{t} 提交"), Tone::Good),
            Outcome::Abort => (say!(lang, "{t} aborts", "{t} 中止"), Tone::Plain),
        };
        Verdict::new(titled(title, lang), tone, reason)
    }

    pub(crate) fn undecided(t: TransactionId, reason: impl Into<Label>, lang: Lang) -> Verdict {
        Verdict::new(titled(say!(lang, "{t} is undecided", "{t} 尚未决定"), lang), Tone::Plain, reason)
    }

    pub(crate) fn blocked(t: TransactionId, reason: impl Into<Label>, lang: Lang) -> Verdict {
        Verdict::new(titled(say!(lang, "{t} is blocked", "{t} 被阻塞"), lang), Tone::Bad, reason)
    }

    pub(crate) fn block(&self, reason_lines: u8) -> Block {
        lines(vec![Text::new(self.title.clone()).bold().tone(self.tone), self.reason(reason_lines)])
    }

    /// For a panel of its own.
    pub(crate) fn panel(&self, lang: Lang) -> Block {
        let status = Some(self.title.clone());
        let card = Card { status, tone: self.tone, ..Card::new([], word!(lang, "outcome", "结果")) };
        card.style(CardStyle::Zone).with(self.reason(5)).block()
    }

    fn reason(&self, lines: u8) -> Text {
        let tone = if self.tone == Tone::Bad { Tone::Bad } else { Tone::Plain };
        Text::new(self.reason.clone()).lines(lines).tone(tone)
    }
}
