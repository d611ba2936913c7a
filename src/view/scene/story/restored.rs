//! Repeats a run's faults with its broken rules restored, and reports what happens.

use lamplight_scenario::plan::pending;
use lamplight_scenario::saved::Evidence;

use super::Restored;
use super::contrast::Account;
use super::setup::Setup;
use crate::broken_rules::BREAK_RULES;
use crate::detail::Detail;
use crate::lang::{plural, time};
use crate::names::{self, Names, RunNames};
use crate::narration;
use crate::protocol::{Disposition, RuleSet};
use crate::scenario::{Scenario, json, link};
use crate::settings::{Setting, SettingValue, changed_setup};
use crate::sim::cluster::kind_code;
use crate::sim::{Address, Cluster, EventId, Happening, Recording};
use crate::verdict::{Review, named_review};
use crate::{Lang, Portray, say};

/// The restored run is watched for this much longer than the original, in case its failure is only late.
const MARGIN_US: u64 = 1_000_000;
/// A healthy run may take many more steps than the original in the same time, but not more than this.
const EXTRA_STEPS_MAX: u32 = 50_000;
/// How many of the client's responses are searched for the one that corresponds to the harm.
const RESPONSES_MAX: usize = 50;

/// A run with the original's faults, and all rules intact.
pub(super) struct Intact<P: Portray> {
    scenario: Scenario<P>,
    recording: Recording<P>,
    /// The original's last step, counted from 1.
    end: u32,
    /// How many interventions no longer apply.
    skipped: usize,
    /// The time up to which it is recorded.
    checked_us: u64,
    review: Review,
    /// The original's names.
    names: RunNames,
}

impl<P: Portray> Intact<P> {
    /// `None` if no rule is broken.
    pub(super) fn of(
        scenario: &Scenario<P>,
        original: &Recording<P>,
        setup: &Setup,
        end: u32,
        names: &RunNames,
    ) -> Option<Self> {
        setup.broken.first()?;
        let restore = |rule: &&crate::protocol::RuleName| Setting {
            path: format!("options.{BREAK_RULES}.{}", rule.name),
            value: SettingValue::Switch(false),
        };
        let changes: Vec<Setting> = setup.broken.iter().map(restore).collect();
        let scenario =
            Scenario::of_setup(changed_setup::<P>(&json::write(scenario), &changes).ok()?, scenario.seed);
        let (mut recording, skipped) =
            repeat(original, Recording::new(scenario.setup.clone(), scenario.seed), end);
        let (until_us, steps_max) =
            (original.time_at(end).saturating_add(MARGIN_US), end.saturating_add(EXTRA_STEPS_MAX));
        // At a limit, the steps up to it are still checked.
        let is_complete =
            recording.record_until(until_us, steps_max).is_ok() && recording.steps() < steps_max;
        let checked_us = if is_complete { until_us } else { recording.time_at(recording.steps()) };
        let review =
            named_review(&recording, recording.steps(), &names.with_broken_rules(RuleSet::default()));
        Some(Intact { scenario, recording, end, skipped, checked_us, review, names: names.clone() })
    }

    /// How the original's step with this index differs from what the intact rules do in the same state.
    pub(super) fn contrast(
        &self,
        original: &Recording<P>,
        index: u32,
        is_brief: bool,
    ) -> Option<[String; 2]> {
        // Sentences depend on the options, so each side is worded with its own.
        let [names, intact_names] = [self.names.clone(), self.names.with_broken_rules(RuleSet::default())];
        let options = &self.scenario.setup.options;
        let broken = Account::of(
            &Detail::of(original, index)?,
            &original.head().setup().options,
            [&names, &intact_names],
        )?;
        let account = |detail: Option<Detail<P>>| Account::of(&detail?, options, [&intact_names; 2]);
        let repeated = Detail::next(original, &mut original.at(index).with_options(options.clone()));
        broken.against(&account(repeated)?, is_brief, &names).or_else(|| {
            // A node may have copied its options when it started. Then only a run that was intact throughout differs.
            let agrees =
                (0..=index).all(|index| identity(original, index) == identity(&self.recording, index));
            broken.against(&account(Detail::of(&self.recording, index).filter(|_| agrees))?, is_brief, &names)
        })
    }

    /// Whether it violates the property with this name, too.
    pub(super) fn violates(&self, property: &str) -> bool {
        self.review.verdicts.iter().any(|verdict| verdict.property == property)
    }

    /// Its link and its outcome.
    pub(super) fn told(self, original: &Recording<P>, lang: Lang) -> Restored {
        let Intact { scenario: mut intact, recording, end, skipped, checked_us, review, names } = self;
        let end_us = original.time_at(end);
        let response = counterpart(original, &recording, end, &names);
        let mut outcome = outcome(&review, checked_us, lang);
        if let Some((_, sentence)) = &response {
            outcome += sentence;
        }
        if skipped > 0 {
            let s = plural(skipped);
            outcome += &say!(
                lang,
                " The run differs, so {skipped} intervention{s} cannot be repeated.",
                "由于运行过程不同，有 {skipped} 项干预无法重放。"
            );
        }
        intact.interventions.clone_from(recording.interventions());
        let shown = review.verdicts.first().map(|failure| failure.step).or(response.map(|(step, _)| step));
        intact.cursor = shown.unwrap_or_else(|| recording.steps_at(end_us));
        Restored { link: link::write_saved(&intact, &Evidence::of(&recording, intact.cursor)), outcome }
    }
}

/// What the checkers say about the intact run. It is clear only if they have decided everything.
fn outcome(review: &Review, checked_us: u64, lang: Lang) -> String {
    let within = time(checked_us, lang);
    match (review.verdicts.first(), review.undecided.first()) {
        (Some(failure), _) => say!(
            lang,
            "With every rule intact, the same inputs still violate “{}”.",
            "恢复所有规则后，同样的输入仍会违反“{}”。",
            failure.property
        ),
        (None, Some(gap)) => say!(
            lang,
            "With every rule intact, no violation is found within {within}, but the check is incomplete. {gap}",
            "恢复所有规则后，在 {within} 内未发现违反性质的情况，但检查不完整。{gap}"
        ),
        (None, None) => say!(
            lang,
            "With every rule intact, the same inputs violate no property within {within}.",
            "恢复所有规则后，同样的输入在 {within} 内没有违反任何性质。"
        ),
    }
}

/// What must agree for a step to count as the same in two runs.
fn identity<P: Portray>(run: &Recording<P>, index: u32) -> Option<(u64, Option<Address>, u8)> {
    run.info(index).map(|info| (info.time_us, info.party, info.kind))
}

/// Applies each intervention at the same step while both runs agree, and at the same time after that. Also returns how
/// many no longer apply.
pub(crate) fn repeat<P: Portray>(
    original: &Recording<P>,
    mut recording: Recording<P>,
    end: u32,
) -> (Recording<P>, usize) {
    let (mut before, mut skipped, mut agrees) = (original.at(0), 0, true);
    for (step, act) in original.interventions().iter().filter(|(step, _)| **step < end) {
        while agrees && recording.steps() < *step {
            let index = recording.steps();
            agrees = recording.record().is_ok() && identity(&recording, index) == identity(original, index);
            if !agrees {
                recording = recording.fork(index);
            }
        }
        if !agrees {
            let _ = recording.record_until(original.time_at(*step), EXTRA_STEPS_MAX);
        }
        original.move_to(&mut before, *step);
        let act = match act.event() {
            Some(event) => {
                similar_event(&before, event, recording.head()).map(|it| act.clone().with_event(it))
            }
            None => Some(act.clone()),
        };
        if act.is_none_or(|act| recording.intervene(act).is_err()) {
            (skipped, agrees) = (skipped + 1, false);
        }
    }
    (recording, skipped)
}

/// The pending event of the same kind between the same parties that is due closest to the original.
fn similar_event<P: Portray>(original: &Cluster<P>, event: EventId, cluster: &Cluster<P>) -> Option<EventId> {
    let wanted = pending(original, event.0).into_iter().find(|it| it.id == event)?;
    let alike = pending(cluster, 0).into_iter();
    let alike = alike.filter(|it| (it.kind, it.from, it.to) == (wanted.kind, wanted.from, wanted.to));
    alike.min_by_key(|it| it.due_us.abs_diff(wanted.due_us)).map(|it| it.id)
}

/// If the original ends with a response, the step and sentence of the response to the same request, if that differs.
fn counterpart<P: Portray>(
    original: &Recording<P>,
    recording: &Recording<P>,
    end: u32,
    names: &dyn Names,
) -> Option<(u32, String)> {
    let last = Detail::of(original, end.checked_sub(1)?)?;
    let Happening::Answered { request: wanted, command: asked, answer: got, .. } = last.happening else {
        return None;
    };
    let responses = recording.infos(0).filter(|it| it.party == last.party && it.kind == kind_code::ANSWER);
    let indexes: Vec<u32> = responses.map(|info| info.index).take(RESPONSES_MAX).collect();
    Detail::of_all(recording, &indexes).into_iter().find_map(|detail| {
        let Happening::Answered { request, command, answer, .. } = &detail.happening else { return None };
        let is_it = (*request, command) == (wanted, &asked)
            && P::disposition(answer) == Disposition::Done
            && *answer != got;
        let sentence = names::sentence(names, &|names| {
            let (command, answer) = (P::command_text(command), narration::answer::<P>(answer, names));
            say!(
                names.lang(),
                " The response to “{command}” is: {answer}.",
                "“{command}”的响应是：{answer}。"
            )
        });
        is_it.then_some((detail.index + 1, sentence))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_undecided_check_is_no_all_clear() {
        assert!(outcome(&Review::default(), 1_000, Lang::En).contains("violate no property"));
        let review = Review { undecided: vec!["Too much work.".into()], ..Review::default() };
        let text = outcome(&review, 1_000, Lang::En);
        assert!(
            text.ends_with("incomplete. Too much work.") && !text.contains("violate no property"),
            "{text}"
        );
    }
}
