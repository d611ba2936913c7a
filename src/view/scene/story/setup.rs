//! What a story says about a run's setup: its broken rules, its options and its faults.

use serde_json::Value;

use super::log::{Fault, Log, Trigger};
use crate::broken_rules::{BREAK_RULES, broken_rules};
use crate::lang::plural;
use crate::protocol::{RuleName, RuleSet};
use crate::scenario::json::value_of;
use crate::sim::ClusterSetup;
use crate::{Lang, Portray, say, word};

/// The summary only counts more changed options than this.
const OPTIONS_MAX: usize = 3;

pub(super) struct Setup {
    nodes: u16,
    pub broken: Vec<&'static RuleName>,
    /// The options that differ from their defaults, in words.
    changed: Vec<String>,
}

impl Setup {
    pub(super) fn of<P: Portray>(setup: &ClusterSetup<P>, lang: Lang) -> Setup {
        let (options, defaults) = (value_of(&setup.options), value_of(&P::Options::default()));
        // A program is an option, but not one that a summary can show.
        let fields = options.as_object().filter(|_| P::PROGRAM.is_none()).into_iter().flatten();
        let changed =
            fields.filter(|(name, value)| *name != BREAK_RULES && defaults.get(name) != Some(value));
        let changed = changed.map(|(name, value)| option(name, P::option_label(name, lang), value, lang));
        Setup { nodes: setup.nodes, broken: broken_rules(P::RULES, &options), changed: changed.collect() }
    }

    pub(super) fn broken_set(&self) -> RuleSet {
        let mut set = RuleSet::default();
        self.broken.iter().for_each(|rule| set.insert(rule.index));
        set
    }

    /// The changed options as a sentence, if the summary only counts them.
    pub(super) fn many_options(&self, lang: Lang) -> String {
        if self.changed.len() <= OPTIONS_MAX {
            return String::new();
        }
        say!(lang, "Changed options: {}.", "改动的选项：{}。", self.changed.join(word!(lang, "; ", "；")))
    }

    /// Such as "3 nodes; 1 crash, 1 lost message."
    pub(super) fn summary(&self, log: &Log, lang: Lang) -> String {
        let (nodes, s) = (self.nodes, plural(self.nodes));
        let comma = word!(lang, ", ", "，");
        let options = match self.changed.len() {
            0 => String::new(),
            1..=OPTIONS_MAX => self.changed.join(comma) + word!(lang, "; ", "；"),
            count => say!(lang, "{count} changed options; ", "改动了 {count} 个选项；"),
        };
        let faults = match faults(log, lang).join(comma) {
            faults if faults.is_empty() => word!(lang, "no injected faults", "未注入故障").to_owned(),
            faults => faults,
        };
        say!(lang, "{nodes} node{s}; {options}{faults}.", "{nodes} 个节点；{options}{faults}。")
    }

    /// The end of the footer, with the names that scripts use for the broken rules.
    pub(super) fn rule_names(&self, lang: Lang) -> String {
        match Vec::from_iter(self.broken.iter().map(|rule| rule.name)).join(word!(lang, ", ", "，")) {
            rules if rules.is_empty() => rules,
            rules => say!(lang, " · Broken on purpose: {rules}", " · 故意破坏的规则：{rules}"),
        }
    }
}

fn option(name: &str, label: Option<&str>, value: &Value, lang: Lang) -> String {
    let value = match value {
        Value::Bool(true) => word!(lang, "on", "开").to_owned(),
        Value::Bool(false) => word!(lang, "off", "关").to_owned(),
        Value::Null => word!(lang, "none", "无").to_owned(),
        Value::String(choice) => choice.replace('_', " "),
        Value::Number(number) => match number.as_u64().filter(|_| crate::settings::is_duration(name)) {
            Some(us) => crate::lang::time(us, lang),
            None => number.to_string(),
        },
        _ => word!(lang, "custom", "自定义").to_owned(),
    };
    let label = label.unwrap_or(name);
    say!(lang, "{label} = {value}", "{label} = {value}")
}

/// How many faults there are of each kind. Repairs are not counted.
fn faults(log: &Log, lang: Lang) -> Vec<String> {
    let count = |is_kind: fn(Fault) -> bool| {
        log.records
            .iter()
            .filter(|record| matches!(record.trigger, Trigger::Fault(it) if is_kind(it)))
            .count()
    };
    let mut all = Vec::new();
    let mut add = |count: usize, [one, several]: [&str; 2]| {
        all.extend((count > 0).then(|| format!("{count} {}", if count == 1 { one } else { several })));
    };
    add(count(|it| it == Fault::Crash), [word!(lang, "crash", "次崩溃"), word!(lang, "crashes", "次崩溃")]);
    add(count(|it| it == Fault::Pause), [word!(lang, "pause", "次暂停"), word!(lang, "pauses", "次暂停")]);
    add(
        count(|it| it == Fault::Partition),
        [word!(lang, "network partition", "次网络分区"), word!(lang, "network partitions", "次网络分区")],
    );
    add(
        count(|it| it == Fault::Cut),
        [word!(lang, "cut link", "条链路被切断"), word!(lang, "cut links", "条链路被切断")],
    );
    add(
        count(|it| matches!(it, Fault::Drop(_))),
        [word!(lang, "dropped message", "条消息被丢弃"), word!(lang, "dropped messages", "条消息被丢弃")],
    );
    add(
        count(|it| matches!(it, Fault::Disturb(_))),
        [
            word!(lang, "delay or duplicate", "次延迟或重复"),
            word!(lang, "delays or duplicates", "次延迟或重复"),
        ],
    );
    add(
        count(|it| it == Fault::Other) + log.records.iter().filter(|record| record.is_forced).count(),
        [word!(lang, "other fault", "个其他故障"), word!(lang, "other faults", "个其他故障")],
    );
    all
}
