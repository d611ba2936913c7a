//! What an experiment consists of, and the validation of each field.

use std::ops::Range;

use serde_json::Value;

use crate::lang::{Lang, time};
use crate::protocol::NodeId;
use crate::sim::limits::NODES_MAX;
use crate::sim::network::{LATENCY_US_MAX, MILLION};
use crate::spelling::{duration_us, same_name, scaled, unquote, whole_number};
use crate::{say, word};

/// The most seeds in one experiment.
pub const SEEDS_MAX: u64 = 10_000;
const FAULTS_MAX: usize = 32;
const DAYS_MAX: u64 = 365;
const MS: u64 = 1_000;
const DURATION_US_MAX: u64 = 600_000_000;
const DAY_US_MAX: u64 = 60_000_000;
/// The longest condition or command. Two conditions are joined in one search, which must stay within the parser's limit.
const TEXT_BYTES_MAX: usize = 500;

/// Stands for each candidate node in `blast_radius.where`.
pub const THIS_NODE: &str = "this node";

/// The kinds of fault, each with the fields that only it has.
pub const KINDS: [(&str, &[&str]); 7] = [
    ("crash", &[]),
    ("pause", &[]),
    ("partition", &[]),
    ("loss", &["loss"]),
    ("latency", &["latency"]),
    ("command", &["do", "undo"]),
    ("chaos_monkey", &["day", "days", "mean_days", "min_days"]),
];

/// Why an experiment cannot run.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{field}{}{text}", if field.is_empty() { "" } else { ": " })]
#[non_exhaustive]
pub struct ExperimentError {
    /// The path of the field, such as `faults[0].duration`. Empty if no single field is the cause.
    pub field: String,
    /// What is wrong.
    pub text: String,
}

impl ExperimentError {
    pub fn new(field: &str, text: impl Into<String>) -> Self {
        ExperimentError { field: field.to_owned(), text: text.into() }
    }
}

type Checked<T> = Result<T, ExperimentError>;

/// Everything that an experiment file says.
#[derive(Clone, PartialEq, Debug)]
pub struct ExperimentFile {
    /// A built-in scenario's name, a link, or the text of a scenario file.
    pub scenario: String,
    pub seeds: Range<u64>,
    pub definition: Definition,
}

/// The hypothesis and the faults of an experiment, which hold for any scenario and seed.
#[derive(Clone, PartialEq, Debug)]
pub struct Definition {
    pub steady_state: String,
    pub warmup_us: u64,
    pub tolerance_us: Option<u64>,
    pub recovery_us: u64,
    pub radius: BlastRadius,
    pub faults: Vec<Fault>,
    pub abort: Option<String>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct BlastRadius {
    /// The nodes that are listed by address. If this and `roles` are empty, all nodes.
    pub nodes: Vec<NodeId>,
    /// The nodes that are listed by role. Only the scenario can tell which they are.
    pub roles: Vec<String>,
    /// A condition about [`THIS_NODE`].
    pub filter: Option<String>,
    pub max_at_once: usize,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Fault {
    pub effect: Effect,
    /// Counted from the end of the warm-up.
    pub at_us: u64,
    pub duration_us: u64,
    /// How many nodes it hits, if the blast radius has room.
    pub count: usize,
    /// Repeats the fault on Chaos Monkey's schedule, whose first day starts at `at_us`.
    pub monkey: Option<Monkey>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Effect {
    Crash,
    Pause,
    Partition,
    /// Added to every link from and to the node.
    Network {
        loss_ppm: u64,
        latency_us: u64,
    },
    /// An operator command and its undo, as typed.
    Command([Option<String>; 2]),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Monkey {
    pub day_us: u64,
    pub days: u64,
    pub mean_days: u64,
    pub min_days: u64,
}

impl ExperimentFile {
    /// Reads a file whose field names are already known to be valid and canonical.
    pub fn from_value(file: &Value, lang: Lang) -> Checked<ExperimentFile> {
        let section = |path: &str, value| Section { path: path.to_owned(), value, lang };
        let top = section("", Some(file));
        let steady = section("steady_state.", file.get("steady_state"));
        let radius = section("blast_radius.", file.get("blast_radius")).radius()?;
        let listed = file.get("faults").and_then(Value::as_array);
        let Some(listed) = listed.filter(|faults| (1..=FAULTS_MAX).contains(&faults.len())) else {
            let text = say!(lang, "List 1 to {FAULTS_MAX} faults.", "请列出 1 到 {FAULTS_MAX} 个故障。");
            return Err(top.error("faults", text));
        };
        let mut faults = Vec::new();
        for (index, fault) in listed.iter().enumerate() {
            faults.push(section(&format!("faults[{index}]."), Some(fault)).fault(radius.max_at_once)?);
        }
        let scenario = top.get("scenario").ok_or_else(|| top.missing("scenario"))?;
        let seeds = top.seeds()?;
        let definition = Definition {
            steady_state: steady.text("condition")?.ok_or_else(|| steady.missing("condition"))?,
            warmup_us: steady.duration("warmup", MS, DURATION_US_MAX, Some(1_000 * MS))?,
            tolerance_us: match steady.get("tolerance") {
                Some(_) => Some(steady.duration("tolerance", 0, DURATION_US_MAX, None)?),
                None => None,
            },
            recovery_us: steady.duration("recovery", 0, DURATION_US_MAX, Some(2_000 * MS))?,
            radius,
            faults,
            abort: top.text("abort")?,
        };
        Ok(ExperimentFile { scenario, seeds, definition })
    }
}

/// One object of the file.
struct Section<'a> {
    /// The prefix of its fields' paths.
    path: String,
    value: Option<&'a Value>,
    lang: Lang,
}

impl Section<'_> {
    fn error(&self, key: &str, text: impl Into<String>) -> ExperimentError {
        ExperimentError::new(&[&self.path, key].concat(), text)
    }

    fn missing(&self, key: &str) -> ExperimentError {
        self.error(key, word!(self.lang, "This field is required.", "此项为必填项。"))
    }

    /// A string's content, or any other value as JSON. `null` and a blank string count as absent.
    fn get(&self, key: &str) -> Option<String> {
        match self.value?.get(key)? {
            Value::Null => None,
            Value::String(text) => Some(text.trim().to_owned()).filter(|text| !text.is_empty()),
            other => Some(other.to_string()),
        }
    }

    fn text(&self, key: &str) -> Checked<Option<String>> {
        match self.get(key) {
            Some(text) if text.len() > TEXT_BYTES_MAX => Err(self.error(
                key,
                say!(self.lang, "Enter at most {TEXT_BYTES_MAX} bytes.", "最多输入 {TEXT_BYTES_MAX} 字节。"),
            )),
            // A condition in quotes is valid alone, but not as a part of a longer one.
            Some(text) if !unquote(&text).contains(['"', '\'', '“', '‘']) => {
                Ok(Some(unquote(&text).to_owned()))
            }
            text => Ok(text),
        }
    }

    fn number(&self, key: &str, high: u64, default: Option<u64>) -> Checked<u64> {
        let Some(text) = self.get(key) else { return default.ok_or_else(|| self.missing(key)) };
        whole_number(&text).filter(|number| (1..=high).contains(number)).ok_or_else(|| {
            self.error(
                key,
                say!(self.lang, "Enter a whole number from 1 to {high}.", "请输入 1 到 {high} 之间的整数。"),
            )
        })
    }

    fn duration(&self, key: &str, low: u64, high: u64, default: Option<u64>) -> Checked<u64> {
        let Some(text) = self.get(key) else { return default.ok_or_else(|| self.missing(key)) };
        // Zero is the same in every unit.
        let us = if text == "0" { Some(0) } else { duration_us(&text) };
        us.filter(|us| (low..=high).contains(us)).ok_or_else(|| {
            let (low, high) = (time(low, self.lang), high / 1_000_000);
            let text = say!(
                self.lang,
                "Enter a duration with a unit, such as 500ms, from {low} to {high} s.",
                "请输入带单位的时长（如 500ms），范围为 {low} 到 {high} s。"
            );
            self.error(key, text)
        })
    }

    /// A number of seeds counted from 0, or a range.
    fn seeds(&self) -> Checked<Range<u64>> {
        let Some(text) = self.get("seeds") else { return Ok(0..100) };
        let (start, end) = text.split_once("..").unwrap_or(("0", &text));
        match (whole_number(start), whole_number(end)) {
            (Some(start), Some(end)) if start < end && end - start <= SEEDS_MAX => Ok(start..end),
            _ => Err(self.error(
                "seeds",
                say!(
                    self.lang,
                    "Enter 1 to {SEEDS_MAX} seeds, as a count or as a range such as 100..200.",
                    "请输入 1 到 {SEEDS_MAX} 个种子：可以是个数，也可以是 100..200 这样的范围。"
                ),
            )),
        }
    }

    fn radius(&self) -> Checked<BlastRadius> {
        let lang = self.lang;
        let (mut nodes, mut roles) = (Vec::new(), Vec::new());
        // A list and a string are read alike: `["n1", "n2"]` and `"n1, n2"`.
        if let Some(list) = self.get("nodes") {
            let wrong = || {
                let text =
                    word!(lang, "List nodes by name, such as n1, n2.", "请按名称列出节点，如 n1, n2。");
                self.error("nodes", text)
            };
            let address = |name: &str| {
                let number = whole_number(name.strip_prefix(['n', 'N'])?)?;
                u16::try_from(number.checked_sub(1)?).ok().map(NodeId)
            };
            for item in list.split(['[', ']', '"', ',', '，', '、']).map(str::trim) {
                match item.split_whitespace().map(address).collect::<Option<Vec<_>>>() {
                    Some(listed) => nodes.extend(listed),
                    None if item.starts_with(char::is_alphabetic) => roles.push(item.to_owned()),
                    None => return Err(wrong()),
                }
            }
            if nodes.is_empty() && roles.is_empty() {
                return Err(wrong());
            }
        }
        let filter = self.text("where")?;
        if filter.as_ref().is_some_and(|filter| !filter.contains(THIS_NODE)) {
            let text = word!(
                lang,
                "Write a condition about “this node”, such as: this node leads",
                "请写出关于“this node”的条件，如：this node leads"
            );
            return Err(self.error("where", text));
        }
        let max_at_once = self.number("max_at_once", NODES_MAX.into(), Some(1))? as usize;
        Ok(BlastRadius { nodes, roles, filter, max_at_once })
    }

    fn fault(&self, max_at_once: usize) -> Checked<Fault> {
        let name = self.get("kind").unwrap_or_default();
        let kind = KINDS.iter().map(|(kind, _)| *kind).find(|kind| same_name(kind, &name));
        let mut monkey = None;
        let effect = match kind.ok_or_else(|| self.missing("kind"))? {
            "crash" => Effect::Crash,
            "pause" => Effect::Pause,
            "partition" => Effect::Partition,
            "loss" => Effect::Network { loss_ppm: self.loss_ppm()?, latency_us: 0 },
            "latency" => Effect::Network {
                loss_ppm: 0,
                latency_us: self.duration("latency", MS, LATENCY_US_MAX, None)?,
            },
            "command" => Effect::Command([
                Some(self.text("do")?.ok_or_else(|| self.missing("do"))?),
                self.text("undo")?,
            ]),
            _ => {
                monkey = Some(Monkey {
                    day_us: self.duration("day", MS, DAY_US_MAX, None)?,
                    days: self.number("days", DAYS_MAX, None)?,
                    mean_days: self.number("mean_days", DAYS_MAX, None)?,
                    min_days: self.number("min_days", DAYS_MAX, Some(1))?,
                });
                Effect::Crash
            }
        };
        let most = max_at_once as u64;
        Ok(Fault {
            effect,
            at_us: self.duration("at", 0, DURATION_US_MAX, Some(0))?,
            duration_us: self.duration("duration", MS, DURATION_US_MAX, None)?,
            count: self.number("count", most, Some(if monkey.is_some() { 1 } else { most }))? as usize,
            monkey,
        })
    }

    fn loss_ppm(&self) -> Checked<u64> {
        let ppm = self.get("loss").and_then(|text| scaled(text.strip_suffix('%')?.trim(), 10_000));
        ppm.filter(|ppm| (1..=MILLION.into()).contains(ppm)).ok_or_else(|| {
            let text = word!(
                self.lang,
                "Enter a percentage above 0% and up to 100%, such as 30%.",
                "请输入大于 0% 且不超过 100% 的百分比，如 30%。"
            );
            self.error("loss", text)
        })
    }
}
