//! The calls that only a chaos experiment makes, at both ends of the wire.

use lamplight_scenario::experiment::{Exposure, Injection, LinkChange};
use lamplight_scenario::overrides::{Given, Override};
use lamplight_scenario::script::Variation;
use serde::{Deserialize, Serialize};

use super::host::Host;
use super::remote::Remote;
use super::reply::{Opened, Wrong};
use super::request::Request;
use crate::scene::verdict::VerdictKind;
use crate::scene::{Action, Lang, registry};
use crate::sim::Scripted;

/// Each is answered like the method of [`Remote`] that sends it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the methods of `Remote` explain the calls")]
pub enum ExperimentCall {
    Script,
    OpenScript {
        script: VariedScript,
        #[serde(with = "crate::scene::as_json")]
        timed: Vec<Scripted<Action>>,
        seed: u64,
        cursor: u32,
        lang: Lang,
    },
    IsAboutRequests(String),
    ForOtherSeeds,
    FalseClaim(VariedScript, Lang),
    LinkChanges,
    Safety(Lang),
    Exposure(Vec<Injection>, Lang),
    OpenRequests {
        sent_before_us: u64,
        at_us: u64,
    },
}

/// A script, and settings that replace those of its header.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct VariedScript {
    /// The script.
    pub text: String,
    /// Each path in the setup, with its value as it was typed.
    pub settings: Vec<(String, String)>,
}

impl VariedScript {
    fn changes(&self) -> Vec<Override> {
        let typed = |(path, text)| Override { path, value: Given::Text(text) };
        self.settings.iter().cloned().map(typed).collect()
    }
}

/// Where a script ended.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ScriptEnd {
    pub step: u32,
    pub time_us: u64,
    /// Why it stopped before its last line.
    pub halt: Option<String>,
}

/// What the checkers say about the safety of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Safety {
    Holds,
    Violated { step: u32, sentence: String },
    Undecided { sentence: String },
}

impl Host {
    pub(super) fn serve_experiment(&mut self, call: ExperimentCall) -> Result<Vec<u8>, Wrong> {
        let log = || self.bench()?.log().ok_or(Wrong::NoRun);
        Ok(match call {
            ExperimentCall::Script => {
                let script = self.script().filter(|script| script.settings.is_empty());
                self.reply(&script.map(|script| &*script.text))
            }
            ExperimentCall::OpenScript { script, timed, seed, cursor, lang } => {
                let changes = script.changes();
                let variation =
                    Variation { seed: Some(seed), changes: &changes, timed: &timed, ..Variation::default() };
                let opened = self.open_varied(&script.text, variation, cursor, lang);
                self.reply(&opened)
            }
            ExperimentCall::IsAboutRequests(text) => {
                let log = log()?;
                self.reply(&self.bench()?.condition(&text).is_ok_and(|read| log.is_about_requests(&read)))
            }
            ExperimentCall::ForOtherSeeds => self.reply(&self.bench()?.for_other_seeds()),
            ExperimentCall::FalseClaim(script, lang) => {
                let variation = Variation { changes: &script.changes(), ..Variation::default() };
                let report = registry::run_script_with(self.protocols, &script.text, variation, lang);
                self.reply(&report.expectations.into_iter().find(|it| !it.holds).map(|it| it.message))
            }
            ExperimentCall::LinkChanges => self.reply(&log()?.link_changes()),
            ExperimentCall::Safety(lang) => {
                let bench = self.bench()?;
                let review = bench.review(bench.cursor(), lang);
                let violation = review.verdicts.into_iter().find(|it| it.kind != VerdictKind::Liveness);
                self.reply(&match (violation, review.undecided.into_iter().next()) {
                    (Some(it), _) => Safety::Violated { step: it.step, sentence: it.explanation },
                    (None, Some(sentence)) => Safety::Undecided { sentence },
                    (None, None) => Safety::Holds,
                })
            }
            ExperimentCall::Exposure(faults, lang) => self.reply(&log()?.exposure(&faults, lang)),
            ExperimentCall::OpenRequests { sent_before_us, at_us } => {
                self.reply(&log()?.open_requests(sent_before_us, at_us))
            }
        })
    }

    fn open_varied(
        &mut self,
        text: &str,
        variation: Variation<'_>,
        cursor: u32,
        lang: Lang,
    ) -> Result<(Opened, ScriptEnd), String> {
        self.forget_opening();
        let report = registry::run_script_with(self.protocols, text, variation, lang);
        let halt = report.error.map(|error| error.text);
        let Some(mut bench) = report.run else { return Err(halt.unwrap_or_default()) };
        let end = ScriptEnd { step: bench.cursor(), time_us: bench.now_us(), halt };
        bench.seek(cursor);
        Ok((self.show(bench, None), end))
    }
}

impl Remote {
    /// The script that the run was opened from. `None` also if its settings were changed, which its text does not say.
    pub async fn script(&self) -> Option<String> {
        self.ask::<Option<String>>(Request::Experiment(ExperimentCall::Script)).await.flatten()
    }

    pub(crate) async fn for_other_seeds(&self) -> crate::scene::template::Template {
        self.ask(Request::Experiment(ExperimentCall::ForOtherSeeds)).await.unwrap_or_default()
    }

    /// The first expectation that fails when a script runs as it is written.
    pub(crate) async fn false_claim(&self, script: VariedScript, lang: Lang) -> Option<String> {
        self.ask::<Option<String>>(Request::Experiment(ExperimentCall::FalseClaim(script, lang)))
            .await
            .flatten()
    }

    /// Runs a script together with timed actions, and opens the run at `cursor`, even if the script stops early.
    pub(crate) async fn open_script(
        &self,
        script: VariedScript,
        timed: Vec<Scripted<Action>>,
        seed: u64,
        cursor: u32,
        lang: Lang,
    ) -> Result<ScriptEnd, String> {
        let call = Request::Experiment(ExperimentCall::OpenScript { script, timed, seed, cursor, lang });
        let reply: Option<Result<(Opened, ScriptEnd), String>> = self.ask(call).await;
        let (opened, end) = reply.unwrap_or_else(|| Err(say_stopped(lang)))?;
        self.opened(opened);
        Ok(end)
    }

    pub(crate) async fn is_about_requests(&self, condition: &str) -> bool {
        let call = ExperimentCall::IsAboutRequests(condition.to_owned());
        self.ask(Request::Experiment(call)).await.unwrap_or_default()
    }

    pub(crate) async fn link_changes(&self) -> Vec<(u64, LinkChange)> {
        self.ask(Request::Experiment(ExperimentCall::LinkChanges)).await.unwrap_or_default()
    }

    pub(crate) async fn safety(&self, lang: Lang) -> Safety {
        let reply = self.ask(Request::Experiment(ExperimentCall::Safety(lang))).await;
        reply.unwrap_or_else(|| Safety::Undecided { sentence: say_stopped(lang) })
    }

    pub(crate) async fn exposure(&self, faults: Vec<Injection>, lang: Lang) -> Exposure {
        self.ask(Request::Experiment(ExperimentCall::Exposure(faults, lang))).await.unwrap_or_default()
    }

    pub(crate) async fn open_requests(&self, sent_before_us: u64, at_us: u64) -> u32 {
        let call = ExperimentCall::OpenRequests { sent_before_us, at_us };
        self.ask(Request::Experiment(call)).await.unwrap_or_default()
    }
}

fn say_stopped(lang: Lang) -> String {
    crate::scene::word!(lang, "The experiment's engine stopped.", "实验所用的引擎已停止。").to_owned()
}
