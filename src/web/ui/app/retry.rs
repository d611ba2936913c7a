//! Failures to open a run. *Try again* repeats the whole request, so it leads to the same place.

use super::bookmark::requested_place;
use super::page::Page;
use super::story::requested_story;
use super::tour::{TourRequest, requested_tour};
use super::{Entry, Sequel};
use crate::ui::session::{Failure, Wanted};

/// What *Try again* opens.
pub(super) enum Retry {
    /// Its script is fetched again.
    Tour(TourRequest, Entry),
    Run(Wanted, Entry, Sequel),
}

/// The place that the URL's query names in the run of its fragment.
pub(super) fn requested_sequel() -> Sequel {
    requested_story().map(Sequel::Story).or(requested_place().map(Sequel::Place)).unwrap_or(Sequel::Nothing)
}

impl Page {
    /// Shows why a request has failed.
    pub(super) fn fail(&mut self, mut failure: Failure, entry: Entry, sequel: Sequel) {
        // Remarks could cover what is said about it.
        self.toasts.clear();
        self.retry = match sequel {
            Sequel::Tour(request) => Some(Retry::Tour(request.afresh(), entry)),
            sequel => failure.again.take().map(|wanted| Retry::Run(wanted, entry, sequel)),
        };
        self.failure = Some(failure);
    }

    /// The same for the run that the URL names, and the reader's place in it.
    pub(super) fn fail_at_address(&mut self, failure: Failure) {
        self.fail(failure, Entry::Same, requested_tour().map_or_else(requested_sequel, Sequel::Tour));
    }

    pub(super) async fn try_again(&mut self) -> bool {
        // While the failure is shown, the page leaves the URL alone. A new entry needs the present run saved first.
        if let Some(Retry::Tour(_, Entry::New) | Retry::Run(_, Entry::New, _)) = self.retry {
            self.failure = None;
        }
        match self.retry.take() {
            Some(Retry::Tour(request, entry)) => self.open_tour(request, entry).await,
            Some(Retry::Run(wanted, entry, sequel)) => self.open_with(wanted, entry, sequel).await,
            None => false,
        }
    }
}
