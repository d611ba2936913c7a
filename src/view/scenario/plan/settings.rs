//! Actions that carry settings, such as `network` and `disk`. A script's line changes only the fields that it names.

use serde_json::{Map, Value, json};

use super::Action;
use super::round_trips::links;
use crate::json::{set, value_of};
use crate::naming::Deployment;
use crate::protocol::{NodeId, Participant};
use crate::sim::Cluster;
use crate::sim::host::SKEW_US_MAX;

/// The path of the object with an action's settings in a scenario file.
pub(crate) fn path_of(action: &Action) -> Option<&'static str> {
    Some(match action {
        Action::Network { .. } => "network.options",
        Action::Link { options: Some(_), .. } => "link.options",
        Action::Disk { .. } => "disk.options",
        Action::Clock { .. } => "clock",
        Action::Workload { workload: Some(_) } => "workload.workload",
        Action::Chaos { chaos: Some(_) } => "chaos.chaos",
        _ => return None,
    })
}

/// An action's settings by name, including those that a scenario file leaves out while they have their defaults.
pub(crate) fn fields_of(action: &Action) -> Option<Map<String, Value>> {
    let (written, omitted) = match action {
        Action::Network { options } | Action::Link { options: Some(options), .. } => {
            (value_of(options), Vec::new())
        }
        Action::Disk { options, .. } => (value_of(options), Vec::new()),
        Action::Clock { skew_us, drift_ppm, .. } => {
            (json!({ "skew_us": skew_us, "drift_ppm": drift_ppm }), Vec::new())
        }
        Action::Workload { workload: Some(workload) } => {
            (value_of(workload), vec![("begins_at_us", workload.begins_at_us)])
        }
        Action::Chaos { chaos: Some(chaos) } => (
            value_of(chaos),
            vec![
                ("disks_out_max", chaos.disks_out_max.into()),
                ("delay_us_max", chaos.delay_us_max),
                ("release_ppm", chaos.release_ppm.into()),
            ],
        ),
        _ => return None,
    };
    let Value::Object(mut fields) = written else { return None };
    fields.extend(omitted.into_iter().map(|(name, value)| (name.to_owned(), value.into())));
    Some(fields)
}

/// The actions like this one that would keep the settings as they are at this time. There are several if it is about
/// all disks, and those differ.
pub fn unchanged<P: Participant>(cluster: &Cluster<P>, action: &Action, at_us: u64) -> Vec<Action> {
    let network = cluster.network();
    let disk = |node: NodeId| cluster.host(node).map(|host| host.disk.options()).unwrap_or_default();
    let nodes = (0..cluster.setup().nodes).map(NodeId);
    vec![match *action {
        Action::Network { .. } => Action::Network { options: network.options() },
        Action::Link { from, to, .. } => Action::Link { from, to, options: Some(network.link(from, to)) },
        Action::Disk { node: None, .. } if nodes.clone().any(|node| disk(node) != disk(NodeId(0))) => {
            return nodes.map(|node| Action::Disk { node: Some(node), options: disk(node) }).collect();
        }
        Action::Disk { node, .. } => Action::Disk { node, options: disk(node.unwrap_or(NodeId(0))) },
        Action::Clock { node, .. } if let Some(host) = cluster.host(node) => {
            // A clock keeps what it has gained by drifting.
            let skew_us = (host.clock.reading_us(at_us) - at_us as i64).clamp(-SKEW_US_MAX, SKEW_US_MAX);
            Action::Clock { node, skew_us, drift_ppm: host.clock.drift_ppm() }
        }
        Action::Workload { .. } => {
            Action::Workload { workload: Some(cluster.workload().unwrap_or_default()) }
        }
        Action::Chaos { .. } => Action::Chaos { chaos: Some(cluster.chaos().unwrap_or_default()) },
        _ => action.clone(),
    }]
}

/// The actions that change only these fields of an action's settings. `unchanged` is [`unchanged`] for the current run.
pub fn amendments(
    action: &Action,
    fields: &[String],
    deployment: &Deployment,
    unchanged: &dyn Fn(&Action) -> Vec<Action>,
) -> Vec<Action> {
    let amend = |action: &Action, fields: &[String]| {
        Vec::from_iter(unchanged(action).iter().filter_map(|current| amended(current, action, fields)))
    };
    let mut actions = amend(action, fields);
    // Disks that end up alike take one step, as they do in a saved run.
    if let [first @ Action::Disk { options, .. }, _, ..] = actions.as_slice()
        && actions.iter().all(|other| fields_of(other) == fields_of(first))
    {
        actions = vec![Action::Disk { node: None, options: *options }];
    }
    // `rtt` gives links settings of their own, but only their latency differs from the network's.
    let is_latency = |field: &&String| ["latency_us_min", "jitter_us_mean"].contains(&field.as_str());
    let shared = Vec::from_iter(fields.iter().filter(|field| !is_latency(field)).cloned());
    if let Action::Network { options } = action
        && !shared.is_empty()
    {
        actions.extend(links(deployment, *options).iter().flat_map(|link| amend(&link.act, &shared)));
    }
    actions
}

/// `current` with these fields of `given`.
fn amended(current: &Action, given: &Action, fields: &[String]) -> Option<Action> {
    let path = path_of(given)?;
    let mut whole = value_of(current);
    for (name, value) in fields_of(given)?.into_iter().filter(|(name, _)| fields.contains(name)) {
        set(&mut whole, &format!("{path}.{name}"), value);
    }
    serde_json::from_value(whole).ok()
}

/// The fields that a line must name to turn the `current` settings into those of `action`. A line without fields restores
/// the defaults.
pub(super) fn fields_to_name(current: &[Action], action: &Action) -> Vec<String> {
    let is_default = match *action {
        Action::Workload { workload } => workload == Some(Default::default()),
        Action::Chaos { chaos } => chaos == Some(Default::default()),
        _ => false,
    };
    let Some(wanted) = fields_of(action).filter(|_| !is_default) else { return Vec::new() };
    let current = Vec::from_iter(current.iter().filter_map(fields_of));
    let differs = |name: &&String| current.iter().any(|fields| fields.get(*name) != wanted.get(*name));
    let changed = Vec::from_iter(wanted.keys().filter(differs).cloned());
    if changed.is_empty() { wanted.keys().take(1).cloned().collect() } else { changed }
}
