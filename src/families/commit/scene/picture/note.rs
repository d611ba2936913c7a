//! The note that gives a transaction's outcome, in the pictures of all three protocols.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Text};
use lamplight_scene::{Lang, say};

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
            titled(say!(lang, "{t} both committed and aborted", "{t} 既提交又中止"), lang),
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
        match outcome {
            Outcome::Commit => {
                Verdict::new(titled(say!(lang, "{t} commits", "{t} 提交"), lang), Tone::Good, reason)
            }
            Outcome::Abort => {
                let title = Label::or(
                    say!(lang, "Transaction {t} aborts: no money moved", "事务 {t} 中止：钱没有转出"),
                    say!(lang, "{t} aborts", "{t} 中止"),
                );
                Verdict::new(title, Tone::Plain, reason)
            }
        }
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

    fn reason(&self, lines: u8) -> Text {
        let tone = if self.tone == Tone::Bad { Tone::Bad } else { Tone::Plain };
        Text::new(self.reason.clone()).lines(lines).tone(tone)
    }
}
