//! Input that is contradictory or over a limit, but that earlier releases accepted and that therefore still opens.

use serde_json::Value;

use super::Lang;
use super::portray::Portray;
use crate::protocol::NodeId;
use crate::protocol::key_value::TEXT_BYTES_MAX;
use crate::scenario::Scenario;
use crate::scenario::json::value_of;
use crate::sim::{ClusterSetup, Intervention, InterventionOf};
use crate::{say, word};

/// One line for each doubtful part of a scenario, starting with the field's name.
pub fn of_scenario<P: Portray>(scenario: &Scenario<P>, lang: Lang) -> Vec<String> {
    let setup = &*scenario.setup;
    let mut warnings = P::setup_warnings(setup, lang);
    if setup.workload.is_some() && setup.clients == 0 {
        warnings.push(say!(lang, "workload: {}", "workload：{}", no_clients(lang)));
    }
    let script = setup.script.iter().enumerate().map(|(at, line)| ("script", at, &line.act));
    let interventions =
        scenario.interventions.values().enumerate().map(|(at, act)| ("interventions", at, act));
    for (list, at, act) in script.chain(interventions) {
        if let Some(warning) = of_action(act, setup, lang) {
            warnings.push(say!(lang, "{list}[{at}].act: {warning}", "{list}[{at}].act：{warning}"));
        }
    }
    warnings
}

fn no_clients(lang: Lang) -> &'static str {
    word!(lang, "the workload has no effect, because `clients` is 0", "`clients` 为 0，负载不会生效")
}

fn of_action<P: Portray>(act: &InterventionOf<P>, setup: &ClusterSetup<P>, lang: Lang) -> Option<String> {
    use Intervention as I;
    match act {
        I::Partition { groups } => of_partition(groups, setup.nodes, lang),
        I::Cut { from, to, .. } | I::Mend { from, to } | I::Link { from, to, .. } if from == to => {
            Some(say!(lang, "`from` and `to` are both {from}", "`from` 和 `to` 都是 {from}"))
        }
        I::Workload { workload: Some(_) } if setup.clients == 0 => Some(no_clients(lang).to_owned()),
        I::Command { command, .. } => {
            let bytes = longest_text(&value_of(command));
            (bytes > TEXT_BYTES_MAX).then(|| {
                say!(
                    lang,
                    "a key or value has {bytes} bytes, which is over the limit of {TEXT_BYTES_MAX}",
                    "键或值有 {bytes} 字节，超过了 {TEXT_BYTES_MAX} 字节的上限"
                )
            })
        }
        _ => None,
    }
}

fn of_partition(groups: &[Vec<NodeId>], nodes: u16, lang: Lang) -> Option<String> {
    let mut group_of = vec![None; usize::from(nodes)];
    for (group, members) in groups.iter().enumerate() {
        for node in members {
            if *group_of.get_mut(node.index())?.get_or_insert(group) != group {
                return Some(say!(
                    lang,
                    "{node} is in two groups of the partition; it stays in the first",
                    "{node} 出现在分区的两个组中；以第一个组为准"
                ));
            }
        }
    }
    let is_one_group = group_of.iter().all(|group| Some(group) == group_of.first());
    is_one_group.then(|| {
        say!(
            lang,
            "the partition separates no nodes, because all are in one group",
            "所有节点都在同一组中，分区不会隔开任何节点"
        )
    })
}

/// The length in bytes of the longest string in a JSON value.
fn longest_text(value: &Value) -> usize {
    match value {
        Value::String(text) => text.len(),
        Value::Array(items) => items.iter().map(longest_text).max().unwrap_or(0),
        Value::Object(fields) => fields.values().map(longest_text).max().unwrap_or(0),
        _ => 0,
    }
}
