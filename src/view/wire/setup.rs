//! Starts a run again with other settings or another seed.

use lamplight_scenario::json::FileError;
use lamplight_scenario::problems::{errors_text, problem_text};

use super::host::{Host, begun};
use super::reply::{Opened, Rebuilt, Wrong, WrongSetting};
use crate::protocol::{OptionError, Problem};
use crate::scene::lang::time;
use crate::scene::player::{Player, ScriptSource};
use crate::scene::registry::{OpenCause, finish};
use crate::scene::script::Guide;
use crate::scene::settings::{self, Setting, SettingValue};
use crate::scene::source::{self, Variation};
use crate::scene::{Lang, Workbench, say};

const NODES: &str = "nodes";

impl Host {
    /// Runs the open script again with these settings. `None` if the run is not a script's.
    pub(super) fn rerun_script(
        &mut self,
        changes: &[Setting],
        lang: Lang,
    ) -> Option<Result<Opened, Rebuilt>> {
        let script = self.own_script()?.with_settings(settings::overrides(changes));
        Some(self.open_script(script, None, lang).map_err(|refused| Rebuilt::Other(refused.text)))
    }

    fn own_script(&self) -> Option<ScriptSource> {
        self.player.as_ref().and_then(Player::script_source).cloned()
    }

    /// Applies the seed dialog, as `--seed` does.
    pub(super) fn change_seed(&mut self, seed: u64, lang: Lang) -> Result<Result<Opened, Rebuilt>, Wrong> {
        if let Some(script) = self.own_script() {
            let opened = self.open_script(ScriptSource { seed: Some(seed), ..script }, None, lang);
            return Ok(opened.map_err(|refused| Rebuilt::Other(refused.text)));
        }
        let begun = source::vary(self.protocols, &self.bench()?.json(), Variation::Seed(seed));
        let at_start = |mut bench: Box<dyn Workbench>| {
            bench.seek(0);
            bench
        };
        Ok(self.show_rebuilt(finish(begun).map(at_start).map_err(|rejected| rejected.cause), lang))
    }

    /// Applies the setup dialog. If the scenario's options need more nodes, the error says how many.
    pub(super) fn change_setup(
        &mut self,
        changes: &[Setting],
        lang: Lang,
    ) -> Result<Result<Opened, Rebuilt>, Wrong> {
        let file = self.bench()?.json();
        let adapted = settings::adapt(self.protocols, &file, changes);
        let mut opened = match self.rerun_script(changes, lang) {
            // A script's error names a line, but the dialog can mark the field of an invalid value.
            Some(Err(_)) | None if adapted.is_err() => self.show_rebuilt(adapted, lang),
            Some(rerun) => return Ok(rerun),
            None => self.show_rebuilt(adapted, lang),
        };
        if let Err(Rebuilt::Settings(wrong)) = &mut opened
            && let Some(least) = self.least_nodes(&file, changes)
        {
            // The reader cannot change an option that has no field.
            let form = settings::form(self.bench()?);
            wrong.retain(|it| it.path != NODES && form.iter().any(|field| field.path == it.path));
            let text = match wrong.is_empty() {
                true => say!(
                    lang,
                    "This scenario needs at least {least} nodes.",
                    "此场景至少需要 {least} 个节点。"
                ),
                false => say!(
                    lang,
                    "This scenario needs at least {least} nodes, unless you also change the settings marked below.",
                    "此场景至少需要 {least} 个节点，除非同时修改下方标出的设置。"
                ),
            };
            wrong.push(WrongSetting { path: NODES.to_owned(), text_with_name: text.clone(), text });
        }
        Ok(opened)
    }

    /// The smallest cluster that makes these changes valid, if they have made it smaller.
    fn least_nodes(&self, file: &str, changes: &[Setting]) -> Option<u64> {
        let (nodes, others): (Vec<Setting>, Vec<Setting>) =
            changes.iter().cloned().partition(|it| it.path == NODES);
        // No cluster has 0 nodes, which the range error says better.
        let SettingValue::Figure(wanted @ 1..) = nodes.first()?.value else { return None };
        (wanted.saturating_add(1)..=self.bench().ok()?.nodes().into()).find(|count| {
            let nodes = Setting { path: NODES.to_owned(), value: SettingValue::Figure(*count) };
            settings::adapt(self.protocols, file, &[others.as_slice(), &[nodes]].concat()).is_ok()
        })
    }

    pub(super) fn show_rebuilt(
        &mut self,
        rebuilt: Result<Box<dyn Workbench>, OpenCause>,
        lang: Lang,
    ) -> Result<Opened, Rebuilt> {
        match rebuilt {
            Ok(mut bench) => {
                let mut guide = Guide::default();
                guide.names = std::mem::take(&mut self.guide.names);
                guide.deployment = std::mem::take(&mut self.guide.deployment);
                let script = self.any_script().cloned();
                bench.name_after(&guide);
                let opened = self.show(begun(bench, "custom"), None);
                (self.guide, self.former_script) = (guide, script);
                Ok(opened)
            }
            Err(OpenCause::File(FileError::Invalid(wrong))) => Err(Rebuilt::Settings(
                wrong
                    .iter()
                    .map(|invalid| WrongSetting {
                        path: invalid.field.clone(),
                        text: field_problem(invalid, lang),
                        text_with_name: errors_text(std::slice::from_ref(invalid), lang),
                    })
                    .collect(),
            )),
            Err(cause) => Err(Rebuilt::Other(cause.text(lang))),
        }
    }
}

/// The dialog takes times in milliseconds, and the options hold microseconds, so a time in an error needs its unit.
fn field_problem(invalid: &OptionError, lang: Lang) -> String {
    let text = problem_text(&invalid.problem, lang);
    match invalid.problem {
        _ if !settings::is_duration(&invalid.field) => text,
        Problem::OutOfRange { low, high, .. } => {
            let [low, high] = [low, high].map(|us| time(us, lang));
            say!(lang, "must be between {low} and {high}", "必须在 {low} 到 {high} 之间")
        }
        _ if text.contains(|letter: char| letter.is_ascii_digit()) => {
            say!(lang, "{text} (in µs)", "{text}（单位为 µs）")
        }
        _ => text,
    }
}
