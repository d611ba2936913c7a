//! The sentence that opens the story of a failure: what went wrong, in the clients' terms if they saw it.

use lamplight_check::rule::RuleKind;

use super::hints::{Harm, Operation, WrongResponse};
use crate::model::Tone;
use crate::names::{self, Names, RunNames};
use crate::narration;
use crate::portray::ViolationOf;
use crate::protocol::key_value::{Command, Outcome};
use crate::recovered::RecoveryCache;
use crate::sim::Recording;
use crate::verdict::{Verdict, VerdictKind};
use crate::{Lang, Portray, moment, say};

/// The headline, and whether it says all that the verdict's explanation and evidence would.
pub(super) fn of<P: Portray>(
    recording: &Recording<P>,
    verdict: &Verdict,
    history: &[Operation<P>],
    names: &RunNames,
) -> (String, bool) {
    let (index, lang) = (verdict.step.saturating_sub(1), names.lang());
    let write = |text: &dyn Fn(&dyn Names) -> Option<String>| {
        Some(names::sentence(names, &|names| narration::named(text(names).unwrap_or_default(), names)))
            .filter(|it| !it.is_empty())
    };
    let response = || WrongResponse::at(index, history);
    let violation = violation(recording, verdict);
    let (complete, partial) = (|text| (text, true), |text| (text, false));
    let headline = match (verdict.kind, violation) {
        (VerdictKind::Invariant, Some(violation)) => {
            write(&|names| (P::STORY.harm)(Harm::Violation(violation), names))
                // Trouble that the picture showed before this step may be another one.
                .or_else(|| {
                    pictured(recording, verdict.step, names)
                        .filter(|it| Some(it) != pictured(recording, index, names).as_ref())
                })
                .map(partial)
                .or_else(|| facts(recording, verdict, names).map(complete))
        }
        (VerdictKind::History, _) => {
            write(&|names| (P::STORY.harm)(Harm::Response(response()?), names)).map(complete).or_else(|| {
                let wrong = response()?;
                let (client, command) =
                    (names.party(wrong.client), narration::command::<P>(wrong.command, names));
                Some(partial(say!(
                    lang,
                    "Client {client} gets a wrong response to “{command}”.",
                    "客户端 {client} 的“{command}”得到了错误的响应。"
                )))
            })
        }
        (VerdictKind::Liveness, _) if verdict.is_harm => Some(partial(say!(
            lang,
            "The cluster stalls, and the clients' work does not finish.",
            "集群停滞，客户端的操作无法完成。"
        ))),
        (VerdictKind::Liveness, _) => Some(partial(say!(
            lang,
            "The cluster does not settle, although no fault remains.",
            "故障已全部消除，集群却没有收敛。"
        ))),
        (VerdictKind::Durability, _) if verdict.rule.is_some_and(|rule| rule.kind == RuleKind::Model) => {
            Some(partial(say!(
                lang,
                "A node departs from the protocol's reference model.",
                "有节点的行为偏离了协议的参考模型。"
            )))
        }
        (VerdictKind::Durability, _) => Some(partial(say!(
            lang,
            "A node takes a step that the protocol forbids.",
            "有节点执行了协议不允许的操作。"
        ))),
        _ => None,
    };
    headline.unwrap_or_else(|| partial(verdict.explanation.clone()))
}

fn violation<'a, P: Portray>(recording: &'a Recording<P>, verdict: &Verdict) -> Option<&'a ViolationOf<P>> {
    let (_, violation) = recording.violations().find(|(index, _)| index + 1 == verdict.step)?;
    (verdict.kind == VerdictKind::Invariant).then_some(violation)
}

/// What contradicts an invariant, as a sentence without the invariant's name.
pub(super) fn facts<P: Portray>(
    recording: &Recording<P>,
    verdict: &Verdict,
    names: &dyn Names,
) -> Option<String> {
    let violation = violation(recording, verdict)?;
    Some(names::sentence(names, &|names| capitalized(narration::violation::<P>(violation, names).1)))
}

/// The picture's headline after this many steps, if it shows harm.
fn pictured<P: Portray>(recording: &Recording<P>, steps: u32, names: &RunNames) -> Option<String> {
    let cluster = recording.at(steps);
    let circle = P::circle(cluster.nodes(), &cluster.setup().options, None);
    let headline = moment::picture(
        &cluster,
        None,
        circle.as_ref(),
        &RecoveryCache::default(),
        (None, &Default::default()),
        names,
    )?
    .headline?;
    (headline.tone == Tone::Bad).then_some(headline.label.text)
}

/// A name such as `n1` keeps its case.
fn capitalized(mut text: String) -> String {
    let is_word = text.split(' ').next().is_some_and(|it| it.bytes().all(|c| c.is_ascii_lowercase()));
    if let Some(first) = text.get_mut(..1).filter(|_| is_word) {
        first.make_ascii_uppercase();
    }
    text
}

/// [`super::Hints::harm`] for a key-value store.
pub fn missed_write<P: Portray<Command = Command>>(
    harm: Harm<'_, P>,
    outcome: fn(&P::Answer) -> Option<&Outcome>,
    lang: Lang,
) -> Option<String> {
    let Harm::Response(wrong) = harm else { return None };
    let (client, key) = (wrong.client, wrong.command.key());
    let (write, answer) = wrong.last_write(|command, answer| {
        command.key() == key
            && !matches!(command, Command::Get { .. })
            && answer.and_then(outcome) != Some(&Outcome::Swapped(false))
    })?;
    let written = match (write, outcome(answer)?) {
        (
            Command::Put { value, .. } | Command::CompareAndSet { value, .. },
            Outcome::Applied | Outcome::Swapped(true),
        ) => Some(value),
        (Command::Delete { .. }, Outcome::Applied) => None,
        _ => return None,
    };
    let found = match (wrong.command, outcome(wrong.answer)?) {
        (_, Outcome::Value(value))
        | (Command::CompareAndSet { expected: value, .. }, Outcome::Swapped(true)) => value.as_ref(),
        _ => return None,
    };
    let [seen, due] =
        [found, written].map(|it| it.map_or_else(|| say!(lang, "nothing", "空值"), |it| format!("“{it}”")));
    (found != written).then(|| say!(lang,
        "An acknowledged write is missing: client {client} finds {seen} under key {key}, instead of {due}.",
        "已确认的写入丢失：客户端 {client} 读取键 {key} 时得到{seen}，而不是{due}。"))
}
