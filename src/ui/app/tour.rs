//! Opening a tour and returning to it. The URL's query names the tour and the reader's place, and its fragment has their fork.

use super::page::Page;
use super::{Entry, Sequel};
use crate::scene::control::Adjustment;
use crate::scene::tour::TourView;
use crate::ui::prefs::Mode;
use crate::ui::session::Wanted;
use crate::ui::{dom, tours};
use crate::wire::TourPlace;
use crate::{say, word};

const STOP_PARAMETER: &str = "stop";
const FORK_PARAMETER: &str = "fork";
const WHAT_IF_PARAMETER: &str = "whatif";

/// A tour of the site, and a place in it.
pub(super) struct TourRequest {
    name: String,
    place: TourPlace,
}

/// The tour that the URL asks for.
pub(super) fn requested_tour() -> Option<TourRequest> {
    let name = tours::requested().filter(|name| tours::exists(name))?;
    let number = |name| dom::query_parameter(name)?.parse::<u32>().ok();
    let stop = number(STOP_PARAMETER).unwrap_or(1).saturating_sub(1) as usize;
    let place = match (number(WHAT_IF_PARAMETER), number(FORK_PARAMETER)) {
        (Some(cell), _) => TourPlace::WhatIf { cell: cell.saturating_sub(1) as usize, plays: false },
        (None, Some(step)) => TourPlace::Fork { stop, step, link: dom::fragment() },
        (None, None) => TourPlace::Stop(stop),
    };
    Some(TourRequest { name, place })
}

impl Page {
    /// The reader's place, while Watch shows a script with stops.
    pub(super) fn shown_tour(&self) -> Option<&TourView> {
        self.shot.annotations.tour.as_ref().filter(|_| self.mode == Mode::Watch)
    }

    /// Tells the reader if the URL asks for a tour that the site does not have.
    pub(super) fn report_unknown_tour(&mut self) {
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
        let cell = tour.and_then(|tour| tour.strip.as_ref()?.marker).map(|cell| (cell + 1).to_string());
        let fork = tour
            .and_then(|tour| tour.fork.as_ref())
            .filter(|_| cell.is_none())
            .map(|fork| fork.step.to_string());
        let stop = tour.filter(|tour| tour.stop > 0).map(|tour| (tour.stop + 1).to_string());
        dom::set_query_parameter(tours::PARAMETER, self.tour.as_deref());
        dom::set_query_parameter(STOP_PARAMETER, stop.as_deref());
        dom::set_query_parameter(FORK_PARAMETER, fork.as_deref());
        dom::set_query_parameter(WHAT_IF_PARAMETER, cell.as_deref());
    }
}
