//! The picture of each stop of a script, as a figure shows it, and what is wrong with those pictures.

use lamplight_draw::defect::Defect;
use lamplight_draw::{Frame, StageLayout, View};

use crate::names::Names;
use crate::parts::Parts;
use crate::script::Stop;
use crate::{Lang, Workbench, say};

/// The stage of a figure on a phone, in a docs column, and across a laptop's window.
pub const STAGES: [(f64, f64); 3] = [(343.0, 400.0), (688.0, 360.0), (1_340.0, 420.0)];

/// A stop's picture with everything in place.
pub struct Still {
    pub frame: Frame,
    pub view: View,
    pub layout: StageLayout,
}

impl Still {
    /// Moves the cursor of the stop's run. `None` if that run is missing.
    pub fn of(runs: &mut [Box<dyn Workbench>], stop: &Stop, view: &View) -> Option<Still> {
        let bench = runs.get_mut(stop.run)?;
        bench.seek(stop.step);
        let mut frame = bench.frame_with(&Parts::at_stop(stop), view.lang);
        frame.annotations.is_guided = true;
        let mut view = view.clone();
        view.keeps_machines_clear = true;
        view.highlighted.clone_from(&stop.highlighted);
        let mut layout = StageLayout::default();
        layout.update_for(&frame, &view);
        Some(Still { frame, view, layout })
    }

    pub fn defects(&self) -> Vec<Defect> {
        self.layout.defects(&self.frame, &self.view)
    }
}

/// The view of a figure's stage.
pub fn figure_view((width, height): (f64, f64), lang: Lang) -> View {
    let mut view = View::new(width, height, lang);
    (view.composed, view.draws_headline, view.has_controls) = (true, true, true);
    view.can_grow = true;
    view
}

/// Each defect with its stop's line, in a sentence that names the stop and the widths.
pub fn warnings(runs: &mut [Box<dyn Workbench>], stops: &[Stop], lang: Lang) -> Vec<(u32, String)> {
    let mut warnings = Vec::new();
    for (number, stop) in (1..).zip(stops) {
        let mut found: Vec<(Defect, Vec<String>)> = Vec::new();
        for size @ (width, _) in STAGES {
            let still = Still::of(runs, stop, &figure_view(size, lang));
            for defect in still.iter().flat_map(Still::defects) {
                match found.iter_mut().find(|(known, _)| *known == defect) {
                    Some((_, widths)) => widths.push(width.to_string()),
                    None => found.push((defect, vec![width.to_string()])),
                }
            }
        }
        let Some(names) = runs.get(stop.run).map(|run| run.naming().names(lang)) else { continue };
        warnings.extend(found.into_iter().map(|(defect, widths)| {
            let (text, widths) = (defect.text(&|machine| names.party(machine), lang), widths.join(", "));
            (
                stop.line,
                say!(lang, "Stop {number} at {widths} px: {text}", "讲解点 {number}，宽 {widths} px：{text}"),
            )
        }));
    }
    warnings
}
