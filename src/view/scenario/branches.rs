//! The branches of a run, of which a link has only the one that is shown.
//!
//! They end a link as `.branches1.` and compressed JSON in URL-safe base64. A reader that does not know them takes the
//! full stop for the end of the link, and opens the branch that was shown.

use std::sync::Arc;

use lamplight_saved::attachment::{appended, attached};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::json::{text_of, value_of};
use crate::link::LinkError;
use crate::saved::Evidence;
use crate::sim::history::Branch;
use crate::sim::{History, Target, limits};
use crate::sorted::SortedMap;
use crate::{About, Presets, SavedReplay, Scenario};

const MARKER: &str = ".branches1.";
/// How many steps all branches together record on opening, unless their interventions need more. The rest is recorded
/// when the reader goes there.
const OPENING_STEPS_MAX: u32 = 200_000;

/// All branches of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SavedBranches {
    /// The position of the branch that the link itself has.
    shown: usize,
    branches: Vec<SavedBranch>,
}

/// A [`Branch`] with its interventions in place of its recording.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct SavedBranch {
    name: String,
    parent: Option<usize>,
    forked_at: u32,
    deleted: bool,
    steps: u32,
    interventions: Vec<SavedIntervention>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct SavedIntervention {
    step: u32,
    act: Value,
    target: Option<String>,
}

/// A link without its branches.
pub fn without_branches(link: &str) -> &str {
    link.split_once(MARKER).map_or(link, |(run, _)| run)
}

impl SavedBranches {
    /// `None` if the history has no other branch.
    pub fn of<P: Presets>(history: &History<P>) -> Option<SavedBranches> {
        let has_others = history.branches().iter().filter(|branch| !branch.deleted).count() > 1;
        has_others.then(|| SavedBranches {
            shown: history.current(),
            branches: history.branches().iter().map(SavedBranch::of).collect(),
        })
    }

    /// The link with these branches, or without them if both together would be too long to open.
    pub fn appended_to(&self, link: String) -> String {
        appended(link, MARKER, &text_of(self))
    }

    /// The branches of a link, if it has any.
    ///
    /// # Errors
    /// Characters of them are missing or were changed.
    pub fn in_link(text: &str) -> Result<Option<SavedBranches>, LinkError> {
        attached(text, MARKER)
    }

    /// Adds the other branches to the history that the link has opened, whose scenario is `shown`.
    ///
    /// # Errors
    /// They are not branches of that run. The history is unchanged then.
    pub fn restore<P: Presets>(
        &self,
        shown: &Scenario<P>,
        history: &mut History<P>,
    ) -> Result<(), LinkError> {
        let count = u32::try_from(self.branches.len()).ok().filter(|count| *count <= limits::BRANCHES_MAX);
        let steps_max = count.and_then(|count| OPENING_STEPS_MAX.checked_div(count));
        let steps_max = steps_max.ok_or(LinkError::Damaged)?;
        let restore = |(position, saved): (usize, &SavedBranch)| {
            let recording = if position == self.shown {
                history.recording().map(|recording| recording.fork(recording.steps()))?
            } else {
                saved.replay(shown, steps_max)?.finish().0
            };
            let SavedBranch { parent, forked_at, deleted, .. } = *saved;
            Some(Branch { name: String::new(), parent, forked_at, recording, deleted })
        };
        let branches: Option<Vec<_>> = self.branches.iter().enumerate().map(restore).collect();
        let restored = branches.and_then(|branches| History::of_branches(branches, self.shown));
        let mut restored = restored.ok_or(LinkError::Damaged)?;
        for (position, saved) in self.branches.iter().enumerate() {
            restored.rename(position, &saved.name);
        }
        restored.seek(history.cursor());
        *history = restored;
        Ok(())
    }
}

impl SavedBranch {
    fn of<P: Presets>(branch: &Branch<P>) -> SavedBranch {
        let Branch { parent, forked_at, deleted, .. } = *branch;
        let recording = &branch.recording;
        let interventions = recording.interventions().iter().map(|(step, act)| SavedIntervention {
            step: *step,
            act: value_of(act),
            target: recording.target(*step).map(ToString::to_string),
        });
        SavedBranch {
            name: branch.name.clone(),
            parent,
            forked_at,
            deleted,
            steps: recording.steps(),
            interventions: interventions.collect(),
        }
    }

    /// `None` if an intervention is not one of this protocol.
    fn replay<P: Presets>(&self, shown: &Scenario<P>, steps_max: u32) -> Option<SavedReplay<P>> {
        let mut evidence = Evidence::default();
        let mut scenario = Scenario::<P> {
            preset: shown.preset,
            setup: Arc::clone(&shown.setup),
            seed: shown.seed,
            interventions: SortedMap::new(),
            cursor: self.steps.min(steps_max),
            about: About::default(),
        };
        for SavedIntervention { step, act, target } in &self.interventions {
            // Reading from text shares its code with the links.
            scenario.interventions.insert(*step, serde_json::from_str(&act.to_string()).ok()?);
            if let Some(target) = target {
                evidence.targets.insert(*step, Target::from(target.as_str()));
            }
        }
        let mut replay = SavedReplay::new(&scenario, evidence);
        while !replay.go_on(OPENING_STEPS_MAX).ok()? {}
        Some(replay)
    }
}
