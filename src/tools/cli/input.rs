//! A scenario argument, and the flags that change it in every command: `--seed`, `--set` and `--break`.

use clap::Args;
use lamplight_scenario::attachment::{Attachment, Place};
use lamplight_scenario::overrides::{Given, Override};
use lamplight_scenario::plan::Edition;
use lamplight_scenario::script::without_comments;
use serde_json::Value;

use super::notices::{warn, warn_about};
use super::{CliError, open_saved, script, seek, source_of, values};
use crate::lang::Lang;
use crate::scene::registry;
use crate::scene::script::Report;
use crate::scene::source::{self, Variation};
use crate::scene::{Workbench, condition};
use lamplight::scene::registry::PROTOCOLS;

#[derive(Args, Clone, Debug, Default)]
pub(super) struct Changes {
    /// Change a setting, such as options.pre_vote=off or 'options.voters=[n1, n2]'; can be repeated. `lamplight options` lists them
    #[arg(long, value_name = "PATH=VALUE", value_parser = values::assignment)]
    pub set: Vec<(String, String)>,
    /// Break a rule of the protocol; can be repeated. `lamplight rules` lists them
    #[arg(long = "break", value_name = "RULE")]
    pub rules: Vec<String>,
}

impl Changes {
    pub(super) fn is_empty(&self) -> bool {
        self.set.is_empty() && self.rules.is_empty()
    }

    /// Each path in the setup, with its value as it was typed.
    pub(super) fn settings(&self) -> impl Iterator<Item = (String, &str)> {
        let set =
            self.set.iter().map(|(path, value)| (path.trim_start_matches("setup.").to_owned(), &**value));
        set.chain(
            self.rules.iter().map(|rule| (format!("options.break_rules.{}", values::rule(rule)), "true")),
        )
    }

    pub(super) fn overrides(&self) -> Vec<Override> {
        self.settings().map(|(path, text)| Override { path, value: Given::Text(text.to_owned()) }).collect()
    }

    /// The cluster that a new script for this protocol starts with, changed.
    pub(super) fn default_cluster(&self, protocol: &str) -> Result<Box<dyn Workbench>, CliError> {
        let header = format!("protocol {protocol}\n");
        Ok(script::run(protocol, &header, None, &self.overrides(), Lang::En)?.0)
    }

    /// Opens a scenario file with these changes. It keeps its interventions and its step, as it does under `--seed`.
    pub(super) fn apply(&self, file: &str) -> Result<Box<dyn Workbench>, CliError> {
        let refused = |why: String| {
            CliError::Input(format!("--set or --break: {why} (see lamplight options and lamplight rules)"))
        };
        let open = |begun| registry::finish(begun).map_err(|rejected| refused(rejected.cause.to_string()));
        let read = |file: &str| file.parse::<Value>().map_err(|error| refused(error.to_string()));
        let changed = open(source::vary(PROTOCOLS, file, Variation::Setup(&self.overrides())))?;
        let (original, mut changed) = (read(file)?, read(&changed.json())?);
        if let Some(fields) = changed.as_object_mut() {
            fields.remove("fingerprint");
            let kept = |name: &str| Some((name.to_owned(), original.get(name)?.clone()));
            fields.extend(["interventions", "cursor"].into_iter().filter_map(kept));
        }
        let bench = open(source::begin(PROTOCOLS, &changed.to_string(), None))?;
        if !bench.deeds(Lang::En).is_empty() {
            warn("the interventions were recorded with other settings, and may not apply with these");
        }
        warn_about(bench.as_ref());
        Ok(bench)
    }
}

#[derive(Args, Clone, Debug)]
pub(super) struct Input {
    /// A built-in scenario, a JSON or script file (- for standard input), or a link
    pub scenario: String,
    /// Use this seed instead of the scenario's
    #[arg(long, value_name = "N", value_parser = values::number::<u64>, allow_negative_numbers = true)]
    pub seed: Option<u64>,
    #[command(flatten)]
    pub changes: Changes,
}

/// A script that has run to its end.
struct Script {
    text: String,
    report: Report,
}

impl Input {
    /// An argument without flags.
    pub(super) fn plain(scenario: &str) -> Input {
        Input { scenario: scenario.to_owned(), seed: None, changes: Changes::default() }
    }

    pub(super) fn is_varied(&self) -> bool {
        self.seed.is_some() || !self.changes.is_empty()
    }

    /// Opens it, with the report of a script. Failed expectations have been printed as warnings.
    pub(super) fn open(&self, lang: Lang) -> Result<(Box<dyn Workbench>, Option<Report>), CliError> {
        self.read(lang).map(|(bench, script)| (bench, script.map(|script| script.report)))
    }

    /// Opens it for a command that runs many seeds. A script with statements also yields its text. In any other run, the
    /// interventions become timed actions.
    pub(super) fn open_for_seeds(&self) -> Result<(Box<dyn Workbench>, Option<String>), CliError> {
        let (bench, script) = self.read(Lang::En)?;
        match script {
            Some(script) => {
                // A header alone takes no step, and its setup says everything.
                let text = (bench.cursor() > 0).then_some(script.text);
                Ok((bench, text))
            }
            None if bench.deeds(Lang::En).is_empty() => Ok((bench, None)),
            None => {
                let template = bench.for_other_seeds();
                template.warning(Lang::En).into_iter().for_each(warn);
                let opened = registry::finish(source::begin(PROTOCOLS, &template.file, None));
                Ok((opened.map_err(|rejected| CliError::Input(rejected.cause.to_string()))?, None))
            }
        }
    }

    /// Its link at a step. As in the workbench, that carries a script's names and stops.
    pub(super) fn link(&self, step: Option<u32>) -> Result<String, CliError> {
        let (mut bench, script) = self.read(Lang::En)?;
        if let Some(step) = step {
            seek(bench.as_mut(), step)?;
        }
        Ok(self.link_with(bench.as_ref(), script))
    }

    /// Opens it, with its [link](Input::link) and whether it is a script.
    pub(super) fn open_linked(&self) -> Result<(Box<dyn Workbench>, String, bool), CliError> {
        let (bench, script) = self.read(Lang::En)?;
        let is_script = script.is_some();
        let link = self.link_with(bench.as_ref(), script);
        Ok((bench, link, is_script))
    }

    fn link_with(&self, bench: &dyn Workbench, script: Option<Script>) -> String {
        let Some(Script { text, report }) = script.filter(|it| it.report.guide.changes_picture()) else {
            return bench.link();
        };
        let stop = report.guide.stops.iter().rposition(|stop| stop.step <= bench.cursor());
        let place = stop.map(|stop| Place { stop, fork: None });
        let attachment = Attachment {
            script: without_comments(&text),
            seed: self.seed,
            settings: self.changes.overrides(),
            slots: Vec::new(),
            place,
            edition: Edition::default(),
        };
        attachment.appended_to(bench.link())
    }

    fn read(&self, lang: Lang) -> Result<(Box<dyn Workbench>, Option<Script>), CliError> {
        let source = source_of(&self.scenario)?;
        let Some(text) = script::text_of(&self.scenario, &source) else {
            let bench = open_saved(&self.scenario, source, self.seed)?;
            return Ok((
                if self.changes.is_empty() { bench } else { self.changes.apply(&bench.json())? },
                None,
            ));
        };
        let (bench, report) = script::run(&self.scenario, &text, self.seed, &self.changes.overrides(), lang)?;
        warn_about(bench.as_ref());
        Ok((bench, Some(Script { text, report })))
    }
}

/// A condition for a command that runs a script's setup without its names and groups.
pub(super) fn with_addresses(condition: &str, bench: &dyn Workbench, lang: Lang) -> Result<String, CliError> {
    let parsed = condition::read(bench, condition, lang).map_err(CliError::Input)?;
    let unnamed = registry::finish(source::begin(PROTOCOLS, &bench.json(), None));
    let has_no_names = unnamed.is_ok_and(|unnamed| unnamed.condition(condition).is_ok_and(|it| it == parsed));
    Ok(if has_no_names { condition.to_owned() } else { parsed.to_string() })
}
