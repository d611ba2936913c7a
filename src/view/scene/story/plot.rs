//! The turning points of a story: where the broken rule acts, and which failures follow.

use super::PassageKind;
use super::anchors::Goals;
use super::evidence::Evidence;
use super::narrate::Beat;
use super::passages::{Turn, join};
use crate::property::Property;
use crate::verdict::{Verdict, VerdictKind};
use crate::{Lang, say, word};

/// Longer evidence, such as a whole history, is cut.
const EVIDENCE_CHARS_MAX: usize = 360;

/// The failures that a story tells.
pub(super) struct Failures {
    /// The one that it ends with: the first harm, or else the first violated invariant, missed deadline or other finding.
    pub last: Verdict,
    /// An invariant that was violated before that.
    invariant: Option<Verdict>,
    /// What a step checker objected to before that. It shows where the broken rule acted, and is not told.
    objection: Option<Verdict>,
}

impl Failures {
    pub(super) fn of(verdicts: &[Verdict]) -> Option<Failures> {
        let first = |is_wanted: &dyn Fn(&Verdict) -> bool| verdicts.iter().find(|it| is_wanted(it));
        let last = first(&|it| it.is_harm && it.kind != VerdictKind::Liveness)
            .or_else(|| first(&|it| it.is_harm))
            .or_else(|| first(&|it| it.kind == VerdictKind::Invariant))
            .or_else(|| first(&|it| it.kind == VerdictKind::Liveness))
            .or(verdicts.first())?;
        let earlier = |kind| first(&|it| it.kind == kind && it.step <= last.step && it != last).cloned();
        Some(Failures {
            invariant: earlier(VerdictKind::Invariant),
            objection: earlier(VerdictKind::Durability),
            last: last.clone(),
        })
    }

    pub(super) fn goals(&self) -> Goals {
        let index = |step: u32| step.saturating_sub(1);
        Goals {
            end: index(self.last.step),
            is_deadline: self.last.kind == VerdictKind::Liveness,
            failures: self.invariant.iter().map(|verdict| index(verdict.step)).collect(),
            objection: self.objection.as_ref().map(|verdict| index(verdict.step)),
            related: self.last.related_steps.iter().copied().map(index).collect(),
            evidence: Vec::new(),
        }
    }

    /// The names of the violated properties, the last one first.
    pub(super) fn properties(&self) -> impl Iterator<Item = &str> {
        [&self.last].into_iter().chain(&self.invariant).map(|verdict| verdict.property.as_str())
    }

    /// The evidence of a history cites steps of the run, which a reader would otherwise not find among the passages.
    pub(super) fn number_cited_steps(&self, beats: &mut [Beat], lang: Lang) {
        for beat in beats.iter_mut().filter(|_| self.last.kind == VerdictKind::History) {
            let step = beat.record.index + 1;
            if step == self.last.step || self.last.related_steps.contains(&step) {
                beat.sentence = say!(lang, "Step {step}: {}", "第 {step} 步：{}", beat.sentence);
            }
        }
    }

    /// Adds the failures to the turns of the broken rules. `brief` may replace a verdict's explanation and evidence.
    pub(super) fn add_turns(
        &self,
        turns: &mut Vec<Turn>,
        property: Option<&Property>,
        brief: &dyn Fn(&Verdict) -> Option<String>,
        lang: Lang,
    ) {
        if let Some(verdict) = &self.invariant {
            add(
                turns,
                verdict,
                word!(lang, "An invariant breaks.", "违反不变式。"),
                brief(verdict).unwrap_or_else(|| explanation(verdict, lang)),
                lang,
            );
        }
        let text = brief(&self.last).unwrap_or_else(|| explanation(&self.last, lang));
        if self.last.is_harm {
            return add(turns, &self.last, word!(lang, "The harm.", "后果。"), text, lang);
        }
        let statement = property.map(|it| say!(lang, "The guarantee: {}", "协议本应保证：{}", it.statement));
        let caveat = word!(lang, "No harm has been found yet.", "到这一步为止，未发现客户端受到影响。");
        // A cluster that does not settle may leave a client waiting.
        let caveat = if self.last.kind == VerdictKind::Liveness { "" } else { caveat };
        add(
            turns,
            &self.last,
            word!(lang, "The violation.", "违反性质。"),
            join([text.as_str(), statement.as_deref().unwrap_or_default(), caveat], lang),
            lang,
        );
    }
}

/// Failures in the same step share a turn.
fn add(turns: &mut Vec<Turn>, verdict: &Verdict, label: &'static str, text: String, lang: Lang) {
    let index = verdict.step.saturating_sub(1);
    let warning = Some(say!(lang, "violates “{}”", "违反“{}”", verdict.property));
    match turns.iter_mut().find(|turn| turn.index == index && turn.kind == PassageKind::Failure) {
        Some(turn) => {
            (turn.label, turn.after, turn.warning) =
                (label, join([turn.after.as_str(), &text], lang), warning)
        }
        None => turns.push(Turn {
            index,
            kind: PassageKind::Failure,
            label,
            before: String::new(),
            after: text,
            warning,
            is_deadline: verdict.kind == VerdictKind::Liveness,
        }),
    }
}

pub(super) fn add_evidence(
    all: &[Evidence],
    beats: &mut [Beat],
    turns: &mut Vec<Turn>,
    keeps_narration: bool,
    lang: Lang,
) {
    for evidence in all {
        let index = evidence.index();
        let Some(beat) = beats.iter_mut().find(|it| it.record.index == index) else { continue };
        let narration = if keeps_narration { beat.sentence.as_str() } else { "" };
        beat.sentence = join([evidence.text.as_str(), narration], lang);
        turns.extend(turns.iter().all(|it| it.index != index).then(|| Turn {
            index,
            kind: PassageKind::Rule,
            label: word!(lang, "Evidence.", "线索。"),
            before: String::new(),
            after: String::new(),
            warning: (evidence.line > 0).then(|| say!(lang, "line {}", "第 {} 行", evidence.line)),
            is_deadline: false,
        }));
    }
}

fn explanation(verdict: &Verdict, lang: Lang) -> String {
    let evidence = evidence(verdict, lang).unwrap_or_default();
    match verdict.kind {
        // Their explanations only say which checker objects.
        VerdictKind::Durability | VerdictKind::History if !evidence.is_empty() => {
            say!(lang, "“{}” is violated. {evidence}", "违反了“{}”。{evidence}", verdict.property)
        }
        _ => join([verdict.explanation.as_str(), &evidence], lang),
    }
}

/// The evidence as one sentence.
fn evidence(verdict: &Verdict, lang: Lang) -> Option<String> {
    let lines: Vec<&str> = verdict.evidence.as_ref()?.lines().map(str::trim).collect();
    let text = lines.join(word!(lang, "; ", "；")).replace(":; ", ": ").replace("：；", "：");
    let text = text.trim_end_matches(['.', '。']);
    Some(match text.char_indices().nth(EVIDENCE_CHARS_MAX).and_then(|(end, _)| text.get(..end)) {
        Some(start) => say!(lang, "Evidence: {start}…", "证据：{start}……"),
        None => say!(lang, "Evidence: {text}.", "证据：{text}。"),
    })
}
