//! Opening a tour and returning to it. The URL's query names the tour and the reader's place, and its fragment has their fork.

use super::page::Page;
use super::{Entry, Sequel};
use crate::scene::control::Adjustment;
use crate::scene::tour::TourView;
use crate::ui::prefs::Mode;
use crate::ui::session::Wanted;
use crate::ui::tours::{self, UrlPlace};
use crate::wire::TourPlace;
use crate::{say, word};

/// A tour of the site, and a place in it.
pub(super) struct TourRequest {
    name: String,
    place: TourPlace,
}

/// The tour that the URL asks for.
pub(super) fn requested_tour() -> Option<TourRequest> {
    let name = tours::requested().filter(|name| tours::exists(name))?;
    let place = tours::requested_place(&name);
    Some(TourRequest { name, place })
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
        self.open_tour(TourRequest { name, place: TourPlace::Stop(0) }, Entry::New).await
    }

    pub(super) async fn open_tour(&mut self, request: TourRequest, entry: Entry) -> bool {
        let Some(script) = tours::fetch(&request.name).await else {
            let text =
                word!(self.ui.lang, "The tour could not be loaded. Try again.", "无法加载导览，请重试。");
            self.toast(text.to_owned());
            return true;
        };
        self.open_with(Wanted::text(script), entry, Sequel::Tour(request)).await
    }

    /// Goes to a place in the tour whose script has just been opened.
    pub(super) async fn enter_tour(&mut self, request: &TourRequest) {
        self.tour = Some(request.name.clone());
        self.set_mode(Mode::Watch).await;
        self.resume_tour(request.place.clone()).await;
        let has_fork = self.shown_tour().is_some_and(|tour| tour.fork.is_some());
        if !matches!(request.place, TourPlace::Stop(_)) && !has_fork {
            let text = word!(
                self.ui.lang,
                "The run in this link could not be read, so the tour starts from its beginning.",
                "无法读取链接中的运行，导览将从头开始。"
            );
            self.toast(text.to_owned());
        }
    }

    pub(super) async fn back_to_tour(&mut self) -> bool {
        let Some(tour) = &self.shot.annotations.tour else { return false };
        self.resume_tour(TourPlace::Stop(tour.stop)).await
    }

    pub(super) async fn try_what_if(&mut self, cell: usize) -> bool {
        self.resume_tour(TourPlace::WhatIf { cell, plays: !self.reduced_motion }).await
    }

    pub(super) async fn adjust(&mut self, adjustment: Adjustment) -> bool {
        let Some(run) = self.run.clone() else { return false };
        match run.adjust(adjustment, self.ui.lang).await {
            Ok(change) => {
                if change.branches {
                    self.interrupted.clear();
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

    /// The author's sentence for this moment.
    pub(super) fn authored_caption(&self) -> Option<&TourView> {
        self.shown_tour().filter(|tour| !tour.caption.is_empty())
    }

    async fn resume_tour(&mut self, place: TourPlace) -> bool {
        let Some(run) = self.run.clone() else { return false };
        self.interrupted.clear();
        self.toasts.clear();
        self.is_unsaid = true;
        let change = run.resume_tour(place, self.ui.lang).await;
        let drawn = self.follow(change).await;
        self.keep_moving();
        drawn
    }

    pub(super) fn write_tour_query(&self) {
        let tour = self.shot.annotations.tour.as_ref().filter(|_| self.tour.is_some());
        let what_if = tour.and_then(|tour| tour.strip.as_ref()?.marker).map(|cell| cell + 1);
        let fork =
            tour.and_then(|tour| tour.fork.as_ref()).filter(|_| what_if.is_none()).map(|fork| fork.step);
        let stop = tour.filter(|tour| tour.stop > 0).map(|tour| tour.stop + 1);
        tours::write_query(self.tour.as_deref(), UrlPlace { stop, fork, what_if });
    }
}
