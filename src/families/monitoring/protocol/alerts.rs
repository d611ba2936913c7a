//! The state of the alerting rules: inactive, pending or firing. It exists only in memory.

use std::fmt;
use std::sync::Arc;

use serde::Serialize;

use super::metrics::Labels;
use super::options::{NAME_BYTES_MAX, Options, Rule};
use super::promql::Expr;
use super::tsdb::Tsdb;

/// The name of an alerting rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Name([u8; NAME_BYTES_MAX]);

impl Name {
    pub(crate) fn new(text: &str) -> Name {
        let mut bytes = text.bytes();
        Name(std::array::from_fn(|_| bytes.next().unwrap_or(b' ')))
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(std::str::from_utf8(&self.0).unwrap_or_default().trim_ascii_end())
    }
}

/// An alerting rule, parsed.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Compiled {
    pub(crate) name: Name,
    pub(crate) expr: Expr,
    pub(crate) for_ms: u64,
    pub(crate) keep_firing_for_ms: u64,
}

/// One element of a rule's result.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Alert {
    pub(crate) name: Name,
    pub(crate) labels: Labels,
    pub(crate) is_firing: bool,
    pub(crate) since_ms: u64,
    /// The first of the consecutive evaluations that did not return it.
    missing_since_ms: Option<u64>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) enum State {
    #[default]
    Inactive,
    Pending,
    Firing,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Alerts {
    pub(crate) rules: Arc<Vec<Compiled>>,
    /// At most one for each rule and series.
    pub(crate) active: Vec<Alert>,
    /// What the rules' expressions returned at the last evaluation.
    pub(crate) results: Vec<(Name, Labels)>,
}

impl Alerts {
    pub(crate) fn new(options: &Options) -> Alerts {
        let rules = options.alerts.iter().filter_map(|rule| {
            Some(Compiled {
                name: Name::new(&rule.alert),
                expr: Expr::parse(&rule.expr).ok()?,
                for_ms: rule.for_us / 1_000,
                keep_firing_for_ms: rule.keep_firing_for_us / 1_000,
            })
        });
        Alerts { rules: Arc::new(rules.collect()), active: Vec::new(), results: Vec::new() }
    }

    /// The most advanced state among the alerts of one rule.
    pub(crate) fn state(&self, name: Name) -> State {
        let own = self.active.iter().filter(|alert| alert.name == name);
        own.map(|alert| if alert.is_firing { State::Firing } else { State::Pending })
            .max()
            .unwrap_or_default()
    }

    pub(crate) fn worst(&self) -> State {
        self.rules.iter().map(|rule| self.state(rule.name)).max().unwrap_or_default()
    }

    pub(crate) fn in_state(&self, state: State) -> Vec<Name> {
        self.rules.iter().map(|rule| rule.name).filter(|name| self.state(*name) == state).collect()
    }

    /// Evaluates every rule. `breaks` is asked wherever a breakable rule decides something.
    pub(super) fn evaluate(&mut self, tsdb: &Tsdb, at_ms: u64, breaks: &mut dyn FnMut(Rule) -> bool) {
        self.results.clear();
        for rule in self.rules.iter() {
            let name = rule.name;
            for (labels, _) in rule.expr.evaluate(tsdb, at_ms) {
                self.results.push((name, labels));
                if !self.active.iter().any(|alert| (alert.name, alert.labels) == (name, labels)) {
                    self.active.push(Alert {
                        name,
                        labels,
                        is_firing: false,
                        since_ms: at_ms,
                        missing_since_ms: None,
                    });
                }
            }
            self.active.retain_mut(|alert| {
                if alert.name != name {
                    true
                } else if self.results.contains(&(name, alert.labels)) {
                    alert.missing_since_ms = None;
                    alert.is_firing = alert.is_firing
                        || at_ms.saturating_sub(alert.since_ms) >= rule.for_ms
                        || breaks(Rule::FireWithoutFor);
                    true
                } else if alert.is_firing {
                    at_ms.saturating_sub(*alert.missing_since_ms.get_or_insert(at_ms))
                        < rule.keep_firing_for_ms
                } else {
                    breaks(Rule::StayPendingThroughGaps)
                }
            });
        }
    }
}
