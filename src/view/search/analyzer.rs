//! The property and distribution methods of a checker module, with JSON text in and out (`api/properties.d.ts`).

use serde::Deserialize;

use crate::check::Checkable;
use crate::distribution::{self, Distribution};
use crate::lang::Lang;
use crate::properties::CheckedRun;
use crate::scene::Portray;
use crate::scene::scenario::json::text_of;

const NOT_STARTED: &str = "No distribution has been started.";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RunRequest {
    source: String,
    lang: Option<String>,
    cursor: Option<u32>,
}

fn read(request: &str) -> Result<(RunRequest, Lang), String> {
    let request: RunRequest =
        serde_json::from_str(request).map_err(|error| format!("Invalid request: {error}."))?;
    let lang = Lang::from_tag(request.lang.as_deref().unwrap_or_default());
    Ok((request, lang))
}

/// Reports the properties of a run, and measures one distribution at a time.
pub struct Analyzer<P: Checkable> {
    /// The last source, so that following a run's playback does not replay it from the start.
    run: Option<(String, CheckedRun<P>)>,
    distribution: Option<Distribution>,
}

impl<P: Checkable> Default for Analyzer<P> {
    fn default() -> Self {
        Analyzer { run: None, distribution: None }
    }
}

impl<P: Checkable + Portray> Analyzer<P> {
    /// The `Properties` for a `PropertiesRequest`.
    ///
    /// # Errors
    /// Why the request or its source cannot be read.
    pub fn properties(&mut self, request: &str) -> Result<String, String> {
        let (RunRequest { source, cursor, .. }, lang) = read(request)?;
        let run = match self.run.take() {
            Some((known, run)) if known == source => run,
            _ => CheckedRun::open(&source, lang)?,
        };
        Ok(text_of(&self.run.insert((source, run)).1.at(cursor, lang)))
    }

    /// The `DistributionForm` for a `RunRequest`.
    ///
    /// # Errors
    /// Why the request or its source cannot be read.
    pub fn distribution_form(&self, request: &str) -> Result<String, String> {
        let (request, lang) = read(request)?;
        distribution::form::<P>(&request.source, lang).map(|form| form.to_string())
    }

    /// Replaces the distribution with one for a `DistributionRequest`.
    ///
    /// # Errors
    /// What is wrong with the request.
    pub fn start_distribution(&mut self, request: &str) -> Result<(), String> {
        self.distribution = Some(Distribution::start::<P>(request)?);
        Ok(())
    }

    /// Simulates about this many steps, and returns the `DistributionProgress`.
    ///
    /// # Errors
    /// No distribution has been started.
    pub fn advance_distribution(&mut self, steps: u32) -> Result<String, String> {
        Ok(text_of(&self.distribution.as_mut().ok_or(NOT_STARTED)?.advance(steps)))
    }

    /// The `Distribution` of the runs that have finished.
    ///
    /// # Errors
    /// No distribution has been started.
    pub fn distribution(&self) -> Result<String, String> {
        Ok(text_of(&self.distribution.as_ref().ok_or(NOT_STARTED)?.report()))
    }
}
