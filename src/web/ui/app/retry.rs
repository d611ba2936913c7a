//! Failures to open a run. *Try again* repeats the whole request, so it leads to the same place.

use super::page::Page;
use super::{Entry, Sequel};
use crate::ui::destination::{Destination, requested_tour};
use crate::ui::session::{Failure, Wanted};

/// What *Try again* opens.
pub(super) enum Retry {
    /// Its script is fetched again.
    Tour(Box<Destination>, Entry),
    Run(Wanted, Entry, Sequel),
}

impl Page {
    /// Shows why a request has failed.
    pub(super) fn fail(&mut self, mut failure: Failure, entry: Entry, sequel: Sequel) {
        // Remarks could cover what is said about it.
        self.toasts.clear();
        self.retry = match sequel {
            Sequel::Place(place) if place.tour.is_some() => Some(Retry::Tour(place, entry)),
            sequel => failure.again.take().map(|wanted| Retry::Run(wanted, entry, sequel)),
        };
        self.failure = Some(failure);
    }

    /// The same for the run that the URL names, and the reader's place in it.
    pub(super) fn fail_at_address(&mut self, failure: Failure) {
        self.fail(failure, Entry::Same, Sequel::Place(Box::new(Destination::read(requested_tour()))));
    }

    pub(super) async fn try_again(&mut self) -> bool {
        // While the failure is shown, the page leaves the URL alone. A new entry needs the present run saved first.
        if let Some(Retry::Tour(_, Entry::New) | Retry::Run(_, Entry::New, _)) = self.retry {
            self.failure = None;
        }
        match self.retry.take() {
            Some(Retry::Tour(place, entry)) => self.open_tour(*place, entry, true).await,
            Some(Retry::Run(wanted, entry, sequel)) => self.open_with(wanted, entry, sequel).await,
            None => false,
        }
    }
}
