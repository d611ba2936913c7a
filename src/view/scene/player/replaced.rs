//! The reader's previous run. A move after a rewind, or from the tour, replaces their run, and they can bring it back.

use std::rc::Rc;

use super::own_run::OwnRun;
use super::{Change, Player, SavedRun, Shown};
use crate::commentary::{Button, Press};
use crate::{Lang, Workbench, say};

pub(super) struct ReplacedRun {
    pub bench: Box<dyn Workbench>,
    pub own: OwnRun,
}

impl ReplacedRun {
    /// It names the run after its last move.
    pub(super) fn button(&self, lang: Lang) -> Button {
        let referee = self.bench.referee();
        let last =
            referee.and_then(|referee| Some(referee.label(referee.moves_from(self.own.from).pop()?, lang)));
        let label = match last {
            Some(last) => {
                say!(lang, "Bring back the run that ended with “{last}”", "找回以“{last}”结束的运行")
            }
            None => say!(lang, "Bring back your other setup", "找回你的另一组设置"),
        };
        Button::new(label, Press::BringBack)
    }

    pub(super) fn saved(&self) -> SavedRun {
        SavedRun { link: Some(self.bench.link()), ..self.own.saved(false) }
    }
}

impl Player {
    /// Keeps the moves of the last snapshot if what follows it replaces them: after a rewind, or in a new run.
    pub(super) fn keep_replaced(&mut self, is_new_run: bool) {
        let Some((before, own)) = self.undo.last().and_then(|it| Some((it, it.own.as_ref()?))) else {
            return;
        };
        // The stop of a new setup has no steps.
        let last = own.stops().last().map(|stop| &stop.judged.steps).filter(|steps| !steps.is_empty());
        let is_new_run = is_new_run || before.shown != Shown::Own;
        if last.is_some_and(|last| is_new_run || before.bench.cursor() < last.end)
            && let Some(bench) = before.parked.as_ref().unwrap_or(&before.bench).copy()
        {
            self.replaced = Some(Rc::new(ReplacedRun { bench, own: own.clone() }));
        }
    }

    /// Shows the replaced run at its last verdict. The run that was shown becomes the replaced one.
    pub(super) fn bring_back(&mut self) -> Option<Change> {
        let other = self.replaced.clone().filter(|_| self.shown == Shown::Own)?;
        let shown = ReplacedRun { bench: self.bench.copy()?, own: self.own.clone()? };
        self.remember(other.bench.copy()?);
        self.replaced = Some(Rc::new(shown));
        self.own = Some(other.own.clone());
        // The tour resumes where this run left it.
        self.tour.iter_mut().for_each(|tour| tour.select(other.own.origin, false));
        self.go_by_beats(false);
        (self.selection, self.awaited, self.moves_made) = (None, None, self.moves_made.wrapping_add(1));
        // A run from an earlier visit has no stops yet.
        self.update();
        let mut change = self.jump_to_stop(usize::MAX);
        change.merge(Change::everything());
        Some(change)
    }
}
