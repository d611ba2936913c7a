//! Opening a tour and returning to it. The URL's query names the tour and the reader's place, and its fragment has their fork.

use super::page::Page;
use super::{Entry, Sequel};
use crate::scene::commentary::{Commentary, Press};
use crate::scene::control::Adjustment;
use crate::scene::player::TourPlace;
use crate::scene::tour::TourView;
use crate::ui::prefs::Mode;
use crate::ui::session::{self, Wanted};
use crate::ui::tours;
use crate::{say, word};

/// A tour of the site, and a place in it.
#[derive(Clone)]
pub(super) struct TourRequest {
    name: String,
    place: TourPlace,
    /// See [`Wanted::afresh`].
    afresh: bool,
}

impl TourRequest {
    /// The same in a new engine.
    pub(super) fn afresh(self) -> TourRequest {
        TourRequest { afresh: true, ..self }
    }
}

/// The tour that the URL asks for.
pub(super) fn requested_tour() -> Option<TourRequest> {
    let name = tours::requested().filter(|name| tours::exists(name))?;
    let place = tours::requested_place(&name);
    Some(TourRequest { name, place, afresh: false })
}

impl Page {
    /// The reader's place, while Watch shows a script with stops.
    pub(super) fn shown_tour(&self) -> Option<&TourView> {
        self.shot.annotations.tour.as_ref().filter(|_| self.mode == Mode::Watch)
    }

    /// Tells the reader if the URL asks for a tour, or a revision of one, that the site does not have.
    pub(super) async fn report_missing_tour(&mut self) {
        if tours::has_outdated_fork() && self.failure.is_none() {
            self.set_mode(Mode::Watch).await;
            let text = word!(
                self.ui.lang,
                "The tour has changed since this link was made, so your run opens without it.",
                "生成这个链接之后导览已有改动，因此只打开你的运行。"
            );
            self.toast(text.to_owned());
        }
        if let Some(name) = tours::requested().filter(|name| !tours::exists(name)) {
            self.toast(say!(self.ui.lang, "There is no tour of “{name}”.", "没有“{name}”的导览。"));
        }
    }

    pub(super) async fn start_tour(&mut self, name: String) -> bool {
        self.open_tour(TourRequest { name, place: TourPlace::default(), afresh: false }, Entry::New).await
    }

    pub(super) async fn open_tour(&mut self, request: TourRequest, entry: Entry) -> bool {
        match session::tour_script(&request.name, self.ui.lang).await {
            Ok(script) => {
                let wanted = Wanted { afresh: request.afresh, ..Wanted::text(script) };
                self.open_with(wanted, entry, Sequel::Tour(request)).await
            }
            Err(failure) => {
                self.fail(failure, entry, Sequel::Tour(request));
                true
            }
        }
    }

    /// Goes to a place in the tour whose script has just been opened.
    pub(super) async fn enter_tour(&mut self, request: &TourRequest) {
        self.tour = Some(request.name.clone());
        self.set_mode(Mode::Watch).await;
        let Some(run) = self.run.clone() else { return };
        self.toasts.clear();
        self.is_unsaid = true;
        let change = run.enter_tour(Some(request.place.clone())).await;
        self.follow(change).await;
        let is_shown = request.place.own_run.as_ref().is_some_and(|run| run.is_shown);
        if (is_shown || request.place.what_if.is_some())
            && self.shown_tour().is_some_and(TourView::is_on_script)
        {
            let text = word!(
                self.ui.lang,
                "The run in this link could not be read, so the tour opens without it.",
                "无法读取链接中的运行，因此只打开导览。"
            );
            self.toast(text.to_owned());
        }
    }

    pub(super) async fn press(&mut self, press: Press) -> bool {
        let Some(run) = self.run.clone() else { return false };
        self.is_fault_said = false;
        // The hint for a refused command would cover the next picture.
        self.toasts.retain(|_| self.shot.annotations.commentary.is_none());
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
        self.shot.annotations.commentary.as_ref()
    }

    pub(super) fn write_tour_query(&self) {
        tours::write_query(self.tour.as_deref().zip(self.tour_place.as_ref()));
    }
}
