//! Opening a tour, and the controls that a tour shares with the reader's own run.

use super::page::Page;
use super::{Entry, Sequel};
use crate::scene::commentary::{Commentary, Press};
use crate::scene::control::Adjustment;
use crate::scene::tour::TourView;
use crate::ui::destination::{self, Destination};
use crate::ui::prefs::Mode;
use crate::ui::session::{self, Wanted};
use crate::ui::tours;
use crate::{say, word};

impl Page {
    /// The reader's place, while Watch shows a script with stops.
    pub(super) fn shown_tour(&self) -> Option<&TourView> {
        self.shot.shown.tour.as_ref().filter(|_| self.mode == Mode::Watch)
    }

    /// Tells the reader if the URL asks for a tour, or a revision of one, that the site does not have.
    pub(super) async fn report_missing_tour(&mut self) {
        if destination::has_outdated_fork() && self.failure.is_none() {
            self.set_mode(Mode::Watch).await;
            let text = word!(
                self.ui.lang,
                "The tour has changed since this link was made, so your run opens without it.",
                "生成这个链接之后导览已有改动，因此只打开你的运行。"
            );
            self.toast(text.to_owned());
        }
        if let Some(name) = destination::named_tour().filter(|name| !tours::exists(name)) {
            self.toast(say!(self.ui.lang, "There is no tour of “{name}”.", "没有“{name}”的导览。"));
        }
    }

    pub(super) async fn start_tour(&mut self, name: String) -> bool {
        self.open_tour(Destination::of_tour(name), Entry::New, false).await
    }

    /// For `afresh`, see [`Wanted::afresh`].
    pub(super) async fn open_tour(&mut self, destination: Destination, entry: Entry, afresh: bool) -> bool {
        let script =
            session::tour_script(destination.tour.as_deref().unwrap_or_default(), self.ui.lang).await;
        let sequel = Sequel::Place(Box::new(destination));
        match script {
            Ok(script) => self.open_with(Wanted { afresh, ..Wanted::text(script) }, entry, sequel).await,
            Err(failure) => {
                self.fail(failure, entry, sequel);
                true
            }
        }
    }

    pub(super) async fn press(&mut self, press: Press) -> bool {
        let Some(run) = self.run.clone() else { return false };
        self.is_fault_said = false;
        // The hint for a refused command would cover the next picture.
        self.toasts.retain(|_| self.shot.shown.commentary.is_none());
        match run.press(press, !self.reduced_motion, self.ui.lang).await {
            Ok(change) => {
                self.is_unsaid |= change.cursor;
                self.follow(change).await;
                self.keep_moving();
            }
            Err(text) => self.toast(text),
        }
        true
    }

    pub(super) async fn adjust(&mut self, adjustment: Adjustment) -> bool {
        let Some(run) = self.run.clone() else { return false };
        match run.adjust(adjustment, self.ui.lang).await {
            Ok(change) => {
                if change.branches {
                    self.toasts.clear();
                }
                self.is_unsaid = true;
                self.follow(change).await
            }
            Err(text) => {
                self.toast(text);
                true
            }
        }
    }

    pub(super) fn commentary(&self) -> Option<&Commentary> {
        self.shot.shown.commentary.as_ref()
    }
}
