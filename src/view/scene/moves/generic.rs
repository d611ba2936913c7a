//! The facts that the engine finds for any protocol.

use crate::detail::Detail;
use crate::lang::time;
use crate::names::{Names, phrase, sentence};
use crate::portray::ViolationOf;
use crate::protocol::ClientId;
use crate::refusal::named_refusal;
use crate::sim::Intervention;
use crate::situation::{Fact, Words, joined};
use crate::{Portray, narration, say, telling, word};

/// A note cuts a longer command or response.
const QUOTED_CHARS_MAX: usize = 28;

/// A fact that needs no knowledge of the protocol.
#[derive(PartialEq, Debug)]
pub enum Generic<P: Portray> {
    /// The step in which a node refused the reader's operation.
    Refused(Box<Detail<P>>),
    /// The run's first violation.
    Violated(ViolationOf<P>),
    Answered(P::Answer),
    /// The reader's commands that were queued ahead of the last, with their responses. The client's card keeps only the last.
    AnsweredBefore(Vec<(P::Command, P::Answer)>),
    Unanswered {
        waited_us: u64,
    },
    GaveUp,
    Open {
        elapsed_us: u64,
    },
    /// A workload or a timed action keeps the run going.
    GoesOn,
    Settled,
    Stands(P::Headline),
    /// An obstacle remains on a fork in which every fault that it blames is repaired, except for the lost disks.
    Irreparable,
    /// The verdict's loss or obstacle was exactly the same before the move.
    Unchanged,
}

/// A text that is too long gives way to its short form, if it has one.
fn shortened(text: String, short: Option<String>) -> String {
    let text = short.filter(|_| text.chars().count() > QUOTED_CHARS_MAX).unwrap_or(text);
    match text.char_indices().nth(QUOTED_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text.get(..end).unwrap_or_default()),
        None => text,
    }
}

impl<P: Portray> Fact<P> for Generic<P> {
    fn words(&self, is_new: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let no_response = word!(lang, "no response", "无响应");
        // These texts have their own articles.
        let plain: &dyn Names = names.of_run().map_or(names, |run| run);
        match self {
            Generic::Refused(step) => {
                Words::new(word!(lang, "refused", "被拒绝"), named_refusal(step, names).unwrap_or_default())
            }
            Generic::Violated(violation) if is_new => Words::new(
                word!(lang, "violation", "违反性质"),
                telling::named_violation::<P>(violation, names),
            ),
            Generic::Violated(violation) => {
                let (invariant, _) = P::violation_text(violation, plain);
                Words::note(say!(
                    lang,
                    "An earlier violation of “{invariant}” remains",
                    "此前对“{invariant}”的违反依然存在"
                ))
            }
            Generic::Answered(response) => {
                let text = phrase(plain, &|names| narration::answer::<P>(response, names));
                Words::new(
                    word!(lang, "answered", "已响应"),
                    say!(lang, "You got your response: {text}", "你收到了响应：{text}"),
                )
            }
            Generic::AnsweredBefore(earlier) => {
                let clauses = Vec::from_iter(earlier.iter().map(|(command, response)| {
                    let sent = Intervention::Command { client: ClientId(0), command: command.clone() };
                    let command = shortened(P::command_text(command), P::move_label(&sent, plain));
                    let response = shortened(
                        narration::answer::<P>(response, &lang),
                        P::answer_outcome(response, plain),
                    );
                    say!(lang, "“{command}” was answered ({response})", "“{command}”得到了响应（{response}）")
                }));
                let clauses = joined(clauses, lang);
                Words::note(say!(lang, "Your earlier {clauses}", "你先前的{clauses}"))
            }
            Generic::Unanswered { waited_us } => {
                let waited = time(*waited_us, lang);
                Words::new(
                    no_response,
                    say!(lang, "You get no response within {waited}", "你在 {waited} 内收不到响应"),
                )
            }
            Generic::GaveUp => Words::new(
                no_response,
                say!(lang, "Your client gave up without a response", "你的客户端没有收到响应，已放弃"),
            ),
            Generic::Open { elapsed_us } => {
                let elapsed = time(*elapsed_us, lang);
                let text =
                    say!(lang, "The outcome is still open after {elapsed}", "{elapsed} 之后仍没有结果");
                Words::new(word!(lang, "undecided", "未有结果"), text)
            }
            Generic::GoesOn => {
                Words::new(word!(lang, "goes on", "继续运行"), say!(lang, "The run goes on", "运行仍在继续"))
            }
            Generic::Settled => Words::new(
                word!(lang, "settled", "已稳定"),
                say!(lang, "The cluster has settled", "集群已稳定"),
            ),
            Generic::Stands(headline) => {
                Words::note(sentence(plain, &|names| narration::headline::<P>(headline, names)))
            }
            Generic::Irreparable => Words::note(say!(lang, "No restart can help", "重启也无济于事")),
            Generic::Unchanged => Words::new(
                word!(lang, "no change", "没有变化"),
                say!(lang, "Your move did not change that", "你的操作没有改变这一点"),
            ),
        }
    }
}
