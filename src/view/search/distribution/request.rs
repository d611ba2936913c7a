//! Reads what to measure, and offers the settings that can be varied.

use lamplight_scenario::overrides::Override;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::lang::Lang;
use crate::scene::Portray;
use crate::scene::load::load;
use crate::scene::scenario::json;
use crate::scene::settings::{self, Setting, SettingValue};
use crate::sim::{ClusterSetup, Intervention, limits};
use crate::{say, word};

const SEEDS_MAX: u32 = 100_000;
/// The chart has this many line styles.
const SIDES_MAX: usize = 4;
const CHANGES_MAX: usize = 32;
/// The longest path of a setting, and the longest label, in bytes.
const NAME_BYTES_MAX: usize = 200;

/// `DistributionRequest` in `api/properties.d.ts`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Request {
    pub(super) source: String,
    lang: Option<String>,
    pub(super) until: String,
    pub(super) from: Option<String>,
    pub(super) sides: Vec<SideRequest>,
    #[serde(default = "default_seeds")]
    pub(super) seeds: u32,
    #[serde(default = "default_limit_us")]
    pub(super) limit_us: u64,
}

fn default_seeds() -> u32 {
    1_000
}

fn default_limit_us() -> u64 {
    10_000_000
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SideRequest {
    label: Option<String>,
    changes: Map<String, Value>,
}

impl Request {
    pub(super) fn read(text: &str) -> Result<Request, String> {
        let mut request: Request =
            serde_json::from_str(text).map_err(|error| format!("Invalid request: {error}."))?;
        request.from.take_if(|from| from.trim().is_empty());
        let lang = request.lang();
        let is_too_long = |side: &SideRequest| {
            side.changes.len() > CHANGES_MAX
                || side.changes.keys().chain(&side.label).any(|name| name.len() > NAME_BYTES_MAX)
        };
        if !(1..=SEEDS_MAX).contains(&request.seeds) {
            Err(say!(
                lang,
                "The number of seeds must be from 1 to {SEEDS_MAX}.",
                "种子数必须在 1 到 {SEEDS_MAX} 之间。"
            ))
        } else if !(1..=limits::TIME_US_MAX).contains(&request.limit_us) {
            Err(say!(
                lang,
                "The time limit must be from 1 µs to 24 hours.",
                "时间上限必须在 1 µs 到 24 小时之间。"
            ))
        } else if !(1..=SIDES_MAX).contains(&request.sides.len()) {
            Err(say!(
                lang,
                "A distribution compares 1 to {SIDES_MAX} settings.",
                "一次可以比较 1 到 {SIDES_MAX} 组设置。"
            ))
        } else if request.sides.iter().any(is_too_long) {
            Err(say!(
                lang,
                "A side can change at most {CHANGES_MAX} settings, and a name or label can have at most {NAME_BYTES_MAX} bytes.",
                "每组最多修改 {CHANGES_MAX} 项设置，名称或标签最长 {NAME_BYTES_MAX} 字节。"
            ))
        } else {
            Ok(request)
        }
    }

    pub(super) fn lang(&self) -> Lang {
        Lang::from_tag(self.lang.as_deref().unwrap_or_default())
    }
}

impl SideRequest {
    pub(super) fn label(&self, lang: Lang) -> String {
        let change = |(path, value): (&String, &Value)| {
            let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            format!("{} = {value}", path.strip_prefix("options.").unwrap_or(path))
        };
        match &self.label {
            Some(label) => label.clone(),
            None if self.changes.is_empty() => say!(lang, "Current settings", "当前设置"),
            None => self.changes.iter().map(change).collect::<Vec<_>>().join(", "),
        }
    }

    pub(super) fn setup<P: Portray>(&self, file: &str, lang: Lang) -> Result<ClusterSetup<P>, String> {
        settings::changed_setup(file, &self.settings(lang)?).map_err(|error| error.text(lang))
    }

    pub(super) fn overrides(&self, lang: Lang) -> Result<Vec<Override>, String> {
        Ok(settings::overrides(&self.settings(lang)?))
    }

    fn settings(&self, lang: Lang) -> Result<Vec<Setting>, String> {
        let setting = |(path, value): (&String, &Value)| {
            // A field reads a list from its text, as it does in the header of a script.
            let list = value.is_array().then(|| Value::from(value.to_string()));
            settings::setting(path.clone(), list.as_ref().unwrap_or(value)).ok_or_else(|| {
                say!(
                    lang,
                    "{path} must be a whole number of at least 0, true, false, a word or a list.",
                    "{path} 必须是不小于 0 的整数、true、false、一个词或一个列表。"
                )
            })
        };
        self.changes.iter().map(setting).collect()
    }
}

pub(super) fn scenario_file<P: Portray>(source: &str, lang: Lang) -> Result<String, String> {
    load::<P>(source).map(|(scenario, _)| json::write(&scenario)).map_err(|cause| cause.text(lang))
}

/// `DistributionForm` in `api/properties.d.ts`.
pub(crate) fn form<P: Portray>(source: &str, lang: Lang) -> Result<Value, String> {
    let (scenario, _) = load::<P>(source).map_err(|cause| cause.text(lang))?;
    let setup = &scenario.setup;
    let has = |is_meant: fn(&Intervention<_, _>) -> bool| {
        setup.script.iter().any(|scripted| is_meant(&scripted.act))
    };
    let has_commands = setup.workload.is_some() || has(|act| matches!(act, Intervention::Command { .. }));
    let has_crash = has(|act| matches!(act, Intervention::Crash { .. }));
    let (from, until) = if P::elects_leaders() {
        (has_crash.then_some("any node is down"), "cluster.leader != none".to_owned())
    } else {
        let example = P::example_conditions(lang).into_iter().next().filter(|_| !has_commands);
        (None, example.map_or_else(|| "answers >= 1".to_owned(), |prompt| prompt.example))
    };
    Ok(form_of(&json::write(&scenario), (from, &until), P::option_label, lang))
}

fn form_of(
    file: &str,
    (from, until): (Option<&str>, &str),
    option_label: fn(&str, Lang) -> Option<&'static str>,
    lang: Lang,
) -> Value {
    let entry = |Setting { path, value }| {
        let label = match path.strip_prefix("options.") {
            Some(field) => option_label(field, lang).unwrap_or(field),
            None if path == "nodes" => word!(lang, "Nodes", "节点数"),
            None => word!(lang, "Clients", "客户端数"),
        };
        let is_duration = settings::is_duration(&path);
        let label = if is_duration {
            crate::say!(lang, "{label}, µs", "{label}（µs）")
        } else {
            label.to_owned()
        };
        let value = match value {
            SettingValue::Figure(number) => json!(number),
            SettingValue::Switch(is_on) => json!(is_on),
            SettingValue::Word(word) => json!(word),
        };
        json!({ "path": path, "label": label, "value": value })
    };
    let settings: Vec<Value> = settings::settings(file).into_iter().map(entry).collect();
    json!({ "settings": settings, "until": until, "from": from })
}
