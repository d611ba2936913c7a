//! An experiment with one fault as a form of text fields. The page runs the same file that it offers for download.

use std::fmt::Write;

use lamplight_scenario::experiment::{ExperimentFile, KINDS};
use serde_json::{Map, Value, json};

use super::{Experiment, ExperimentError};
use crate::lang::Lang;
use crate::scene::word;

/// Steady states to start from. The first one that a protocol can parse suits it best; the last one suits all.
pub const SUGGESTED_CONDITIONS: &[&str] =
    &["cluster.success_percent >= 90", "any node leads", "a majority is up"];

const CONDITION: &str = "steady_state.condition";
const DURATION: &str = "faults[0].duration";
const WHERE: &str = "blast_radius.where";

/// The path, initial value, English label and Chinese label of each field.
const FIELDS: [(&str, &str, &str, &str); 17] = [
    (DURATION, "1s", "Duration of a fault", "故障持续时间"),
    ("faults[0].loss", "30%", "Loss rate", "丢包率"),
    ("faults[0].latency", "100ms", "Added latency", "增加的延迟"),
    ("faults[0].do", "slow 400", "Command", "命令"),
    ("faults[0].undo", "slow 100", "Undo command (optional)", "撤销命令（可选）"),
    ("faults[0].day", "500ms", "Length of a day", "一天的时长"),
    ("faults[0].days", "19", "Days", "天数"),
    ("faults[0].mean_days", "2", "Mean working days between crashes", "平均崩溃间隔（工作日）"),
    ("blast_radius.nodes", "", "Nodes (empty: all)", "节点（留空表示全部）"),
    (WHERE, "", "Only nodes where (optional)", "节点须满足的条件（可选）"),
    ("blast_radius.max_at_once", "1", "Max nodes at once", "同时受影响的节点上限"),
    (CONDITION, "", "Steady state", "稳态"),
    ("steady_state.warmup", "1s", "Warm-up", "预热时长"),
    ("steady_state.tolerance", "500ms", "Tolerated outage (empty: any)", "容忍的中断时长（留空表示不限）"),
    ("steady_state.recovery", "2s", "Recovery period", "恢复期"),
    ("abort", "", "Abort condition (optional)", "中止条件（可选）"),
    ("seeds", "20", "Seeds", "种子数"),
];

/// The fault's kind, its duration, the filter of its targets, and the English and Chinese name of each preset.
const PRESETS: [(&str, &str, &str, &str, &str); 8] = [
    ("crash", "1s", "", "Crash random nodes", "让随机节点崩溃"),
    ("crash", "1s", "cluster.leader = this node", "Crash the leader", "让领导者崩溃"),
    ("pause", "1s", "", "Pause", "暂停"),
    ("partition", "1s", "", "Partition", "分区"),
    ("loss", "1s", "", "Packet loss", "丢包"),
    ("latency", "1s", "", "Latency", "延迟"),
    ("command", "1s", "", "Operator command", "运维命令"),
    ("chaos_monkey", "350ms", "", "Chaos Monkey", "Chaos Monkey"),
];

/// One text field of a [`Form`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Field<'a> {
    /// Its path in the file, which [`ExperimentError::field`] also uses.
    pub path: &'static str,
    /// Its label.
    pub label: &'static str,
    /// What was typed.
    pub value: &'a str,
    /// Whether it takes a condition or a command, and so needs a whole line.
    pub is_code: bool,
}

/// A preset and the text of each field.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Form {
    preset: usize,
    values: Vec<String>,
}

impl Form {
    /// The first preset, with this steady state.
    pub fn new(steady_state: &str) -> Form {
        let mut form = Form { preset: 0, values: FIELDS.iter().map(|field| field.1.to_owned()).collect() };
        form.set(CONDITION, steady_state);
        if SUGGESTED_CONDITIONS.first() == Some(&steady_state) {
            // A success rate covers the last seconds and waits for timeouts, so it settles much later than an election.
            form.set("steady_state.warmup", "3s");
            form.set("steady_state.tolerance", "5s");
            form.set("steady_state.recovery", "8s");
        }
        form
    }

    /// The names of the presets.
    pub fn presets(lang: Lang) -> impl Iterator<Item = &'static str> {
        PRESETS.iter().map(move |(.., en, zh)| if is_english(lang) { *en } else { *zh })
    }

    /// The index of the chosen preset.
    pub fn preset(&self) -> usize {
        self.preset
    }

    /// Chooses a preset. The hypothesis stays as it was typed.
    pub fn choose(&mut self, preset: usize) {
        let Some((_, duration, filter, ..)) = PRESETS.get(preset) else { return };
        self.preset = preset;
        self.set(DURATION, duration);
        self.set(WHERE, filter);
    }

    /// Sets the text of a field.
    pub fn set(&mut self, path: &str, text: &str) {
        if let Some((_, value)) = FIELDS.iter().zip(&mut self.values).find(|(field, _)| field.0 == path) {
            text.clone_into(value);
        }
    }

    fn kind(&self) -> &'static str {
        PRESETS.get(self.preset).map_or("", |preset| preset.0)
    }

    /// The fields of the chosen preset, in four titled groups: fault, blast radius, hypothesis and runs.
    pub fn groups(&self, lang: Lang) -> [(&'static str, Vec<Field<'_>>); 4] {
        let mut groups = [
            word!(lang, "Fault", "故障"),
            word!(lang, "Blast radius", "爆炸半径"),
            word!(lang, "Hypothesis", "假设"),
            word!(lang, "Runs", "运行"),
        ]
        .map(|title| (title, Vec::new()));
        for (&(path, _, en, zh), value) in FIELDS.iter().zip(&self.values) {
            let (section, key) = path.split_once('.').unwrap_or(("", path));
            let is_code = matches!(key, "do" | "undo" | "where" | "condition" | "abort");
            let field = Field { path, label: if is_english(lang) { en } else { zh }, value, is_code };
            let [fault, radius, hypothesis, runs] = &mut groups;
            match section {
                _ if KINDS.iter().any(|(kind, own)| own.contains(&key) && *kind != self.kind()) => {}
                "faults[0]" => fault.1.push(field),
                "blast_radius" => radius.1.push(field),
                "steady_state" => hypothesis.1.push(field),
                _ => runs.1.push(field),
            }
        }
        groups
    }

    /// The experiment file for a built-in scenario's name or the text of a scenario file or a script.
    pub fn file(&self, scenario: &str) -> String {
        let scenario =
            if scenario.starts_with('{') { scenario.to_owned() } else { Value::from(scenario).to_string() };
        let [fault, radius, hypothesis, runs] = self.groups(Lang::En).map(|(_, fields)| {
            let mut members = String::new();
            for Field { path, value, .. } in fields {
                let key = path.rsplit('.').next().unwrap_or(path);
                let _ = write!(members, r#", "{key}": {}"#, Value::from(value));
            }
            members.trim_start_matches(", ").to_owned()
        });
        format!(
            r#"{{
  "format": 1,
  "faults": [{{ "kind": "{}", {fault} }}],
  "blast_radius": {{ {radius} }},
  "steady_state": {{ {hypothesis} }},
  {runs},
  "scenario": {scenario}
}}
"#,
            self.kind()
        )
    }

    /// The experiment in [`Form::file`].
    ///
    /// # Errors
    /// The first invalid field.
    pub fn experiment(&self, scenario: &str, lang: Lang) -> Result<Experiment, ExperimentError> {
        let [mut fault, radius, hypothesis, mut file] = self.groups(lang).map(|(_, fields)| {
            let member = |Field { path, value, .. }: Field| {
                (path.rsplit('.').next().unwrap_or(path).to_owned(), Value::from(value))
            };
            fields.into_iter().map(member).collect::<Map<_, _>>()
        });
        fault.insert("kind".to_owned(), self.kind().into());
        // As in a file, the scenario is an object or a name.
        let scenario = scenario.parse().ok().filter(Value::is_object).unwrap_or_else(|| scenario.into());
        let sections = [
            ("scenario", scenario),
            ("faults", json!([fault])),
            ("blast_radius", radius.into()),
            ("steady_state", hypothesis.into()),
        ];
        file.extend(sections.map(|(name, value)| (name.to_owned(), value)));
        ExperimentFile::from_value(&file.into(), lang).map(Experiment::of)
    }
}

fn is_english(lang: Lang) -> bool {
    lang.language == Lang::En.language
}
