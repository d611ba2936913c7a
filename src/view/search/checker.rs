//! The search methods of a checker module, with JSON text in and out (`api/search.d.ts`).

use std::marker::PhantomData;

use serde::Deserialize;

use crate::adapter::subject;
use crate::catalog::catalog;
use crate::check::Checkable;
use crate::job::{Job, SHRINK_STEPS};
use crate::lang::Lang;
use crate::request::SearchRequest;
use crate::say;
use crate::scene::load::load;
use crate::scene::scenario::json::text_of;
use crate::scene::{Portray, script};

/// Runs one search, exploration or shrink at a time. `lang` is always a language tag.
pub struct Checker<P> {
    job: Option<Job>,
    protocol: PhantomData<P>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExplorationRequest {
    model: usize,
    #[serde(default)]
    rules: Vec<String>,
}

impl<P> Default for Checker<P> {
    fn default() -> Self {
        Checker { job: None, protocol: PhantomData }
    }
}

fn invalid(error: &serde_json::Error, lang: Lang) -> String {
    say!(lang, "Invalid request: {error}.", "请求无效：{error}。")
}

impl<P: Checkable + Portray> Checker<P> {
    /// The rules, example conditions, words and models.
    pub fn rules(&self, lang: &str) -> String {
        catalog(subject::<P>(), Lang::from_tag(lang)).to_string()
    }

    /// Replaces the job with a search.
    ///
    /// # Errors
    /// What is wrong with the request.
    pub fn start_search(&mut self, request: &str, lang: &str) -> Result<(), String> {
        let lang = Lang::from_tag(lang);
        let request: SearchRequest = serde_json::from_str(request).map_err(|error| invalid(&error, lang))?;
        self.job = Some(Job::search::<P>(&request, lang)?);
        Ok(())
    }

    /// Replaces the job with an exploration.
    ///
    /// # Errors
    /// What is wrong with the request.
    pub fn start_exploration(&mut self, request: &str, lang: &str) -> Result<(), String> {
        let lang = Lang::from_tag(lang);
        let request: ExplorationRequest =
            serde_json::from_str(request).map_err(|error| invalid(&error, lang))?;
        self.job = Some(Job::explore::<P>(request.model, &request.rules, lang)?);
        Ok(())
    }

    /// Replaces the job with a shrink.
    ///
    /// # Errors
    /// Why the source cannot be read.
    pub fn start_shrink(&mut self, source: &str, lang: &str) -> Result<(), String> {
        self.job = Some(Job::shrink::<P>(source, SHRINK_STEPS, Lang::from_tag(lang))?);
        Ok(())
    }

    /// Does about `steps` steps of work, and returns the progress.
    ///
    /// # Errors
    /// No job was started.
    pub fn advance(&mut self, steps: u32, lang: &str) -> Result<String, String> {
        let lang = Lang::from_tag(lang);
        let job = self.job.as_mut().ok_or_else(|| say!(lang, "No search was started.", "尚未开始搜索。"))?;
        job.advance(steps);
        Ok(text_of(&job.progress(lang)))
    }

    /// See [`Job::stop`].
    pub fn stop(&self) {
        self.job.iter().for_each(Job::stop);
    }

    /// A link, a JSON scenario or a built-in scenario as a script.
    ///
    /// # Errors
    /// Why the source cannot be read.
    pub fn script(&self, source: &str, lang: &str) -> Result<String, String> {
        let (scenario, _) = load::<P>(source).map_err(|cause| cause.text(Lang::from_tag(lang)))?;
        Ok(script::print(&scenario))
    }
}
