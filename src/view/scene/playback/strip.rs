//! The strip under a tour's track, which shows what a fault would lead to after each step.

use lamplight_draw::kit::tour::{Band, StripView, TrackPosition};
use lamplight_scenario::script::{Mood, VerdictId};

use crate::model::Tone;
use crate::script::Forks;
use crate::{Lang, say};

/// The fork that the strip's marker has opened.
#[derive(Clone)]
pub(crate) struct Marker {
    pub cell: usize,
    /// The verdicts, each with the cursor position at which it is reached.
    pub verdicts: Vec<(u32, VerdictId)>,
}

/// `edges` has the position on the track at which each cell starts, and the end of the last.
pub(super) fn view(
    forks: &Forks,
    edges: Vec<TrackPosition>,
    marker: Option<&Marker>,
    lang: Lang,
) -> StripView {
    let block = &forks.block;
    let band = |(row, id): (usize, &VerdictId)| {
        let verdict = block.verdict(*id)?;
        let label = verdict.label.get(lang);
        let tone = match verdict.mood {
            _ if verdict.varies => Tone::Leader,
            Mood::Good => Tone::Good,
            Mood::Neutral => Tone::Plain,
            Mood::Bad => Tone::Bad,
        };
        Some(Band {
            label: if row == 0 { label.to_owned() } else { say!(lang, "then {label}", "随后{label}") },
            tone,
        })
    };
    let count = forks.verdicts().len();
    let method = say!(
        lang,
        "Lamplight ran the protocol again from each of these {count} steps, with the same seed and the actions below. It left out the tour's later actions, except for timed ones.",
        "Lamplight 从这 {count} 个步骤分别重新运行了协议，使用相同的种子和下列操作。导览中后续的操作不再执行，但按固定时刻安排的操作仍会执行。"
    );
    StripView {
        question: block.question.get(lang).to_owned(),
        assumptions: block.assumption.iter().map(|it| it.get(lang).to_owned()).chain([method]).collect(),
        actions: block.actions.clone(),
        cells: forks.verdicts().iter().map(|ids| ids.iter().enumerate().filter_map(band).collect()).collect(),
        edges,
        marker: marker.map(|marker| marker.cell),
        present: None,
        is_relevant: false,
        is_introduced: false,
    }
}
