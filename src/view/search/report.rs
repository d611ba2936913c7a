//! What a job reports. `api/search.d.ts` describes the same types as JSON.

use serde::Serialize;

use crate::check::replay::Checker;
use crate::check::rule::CheckedRule;
use crate::finder::Goal;
use crate::lang::{Lang, plural, time};
use crate::say;
use crate::scene::telling::listed;
use crate::scene::verdict::wording;
use crate::shrink::changed_options;
use crate::sim::{ClientOptions, DiskOptions, Doer, Jitter, LinkOptions};
use crate::subject::{Kind, Setup, Subject};
use crate::trial::{Found, Trace};

/// What a job is doing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Phase {
    /// It tries random runs, or replays the given one.
    Searching,
    /// It visits every state of a model.
    Exploring,
    /// It reduces the run that it found.
    Shrinking,
    /// It has finished.
    Done,
}

/// The state of a job.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Progress {
    /// What it is doing.
    pub phase: Phase,
    /// The runs of the search.
    pub runs: u64,
    /// The steps of those runs.
    pub steps: u64,
    /// The states that the explorer has visited.
    pub states: u64,
    /// How much of this phase's limit is used, from 0 to 1,000.
    pub permille: u64,
    /// The smallest run so far.
    pub best: Option<Size>,
    /// The same as a sentence.
    pub text: String,
    /// What a finished job found.
    pub result: Option<Counterexample>,
}

/// How large a run is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Size {
    /// Its interventions, including those of chaos and of the scenario's script.
    pub interventions: usize,
    /// Its steps.
    pub steps: u32,
    /// Its nodes.
    pub nodes: u16,
    /// Its clients.
    pub clients: u16,
}

impl Size {
    pub(crate) fn of(trace: &Trace) -> Size {
        let Setup { nodes, clients, .. } = trace.setup;
        Size { interventions: trace.acts.len(), steps: trace.steps, nodes, clients }
    }

    /// Such as "3 interventions in 120 steps".
    pub fn text(&self, lang: Lang) -> String {
        let (count, steps) = (self.interventions, crate::narration::number(self.steps.into()));
        let (s, more) = (plural(count), plural(self.steps));
        say!(lang, "{count} intervention{s} in {steps} step{more}", "{count} 项干预、{steps} 步")
    }
}

/// An intervention as a sentence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Line {
    /// Its step, counted from 1.
    pub step: u32,
    /// The sentence.
    pub text: String,
}

/// A shrunk run that was replayed from its link.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Counterexample {
    /// `invariant`, `durability`, `history`, `liveness` or `condition`.
    pub kind: &'static str,
    /// For the kind `durability`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<CheckedRule>,
    /// The name of the violated property, or the condition.
    pub property: String,
    /// What happens at the last step.
    pub explanation: String,
    /// What the disk, history or liveness checker found.
    pub evidence: Option<String>,
    /// The link, without `#`.
    pub link: String,
    /// The interventions, except those of chaos.
    pub interventions: Vec<Line>,
    /// The setup, and any random faults that remain.
    pub background: Vec<String>,
    /// Whether chaos or the network injects faults that `interventions` does not list.
    pub random_faults: bool,
    /// The run that was found or given.
    pub before: Size,
    /// This run.
    pub after: Size,
    /// This run as a script.
    pub script: String,
}

/// A counterexample before a language is chosen.
pub(crate) struct Verified {
    pub found: Found,
    pub before: Size,
    pub link: String,
    pub script: String,
    /// Whether rules are broken, but a similar run has the same violation without that.
    pub fails_intact: bool,
}

impl Verified {
    pub(crate) fn report(&self, subject: &dyn Subject, goal: Option<&Goal>, lang: Lang) -> Counterexample {
        let Found { trace, finding, lines } = &self.found;
        let (kind, property, explanation) = describe(&self.found, subject, goal, lang);
        let last_line = match finding.kind {
            Kind::Invariant => "expect violated".to_owned(),
            Kind::Condition => format!("expect {property}"),
            _ => format!("expect violation \"{property}\""),
        };
        let mut background = background(trace, subject, lang);
        if self.fails_intact {
            background.push(say!(
                lang,
                "A similar run violates the same property with all rules intact, so the broken rules may not be the cause.",
                "不破坏任何规则时，类似的运行也会违反同一性质，因此原因未必是被破坏的规则。"
            ));
        }
        // The search collects evidence in English and without role names, so a replay words it for the reader.
        let worded = finding.evidence.as_ref().and_then(|_| subject.evidence(&self.link, &property, lang));
        Counterexample {
            rule: finding.rule,
            kind,
            property,
            explanation,
            evidence: worded.or_else(|| finding.evidence.clone()),
            link: self.link.clone(),
            interventions: lines
                .iter()
                .map(|(step, text)| Line { step: *step, text: text.get(lang).into() })
                .collect(),
            background,
            random_faults: trace.has_random_faults(),
            before: self.before,
            after: Size::of(trace),
            script: format!("{}{last_line}\n", self.script),
        }
    }
}

/// The finding's kind, the property's name, and the explanation.
fn describe(
    found: &Found,
    subject: &dyn Subject,
    goal: Option<&Goal>,
    lang: Lang,
) -> (&'static str, String, String) {
    if let Some((name, sentence)) = &found.finding.invariant {
        return ("invariant", name.get(lang).into(), sentence.get(lang).into());
    }
    let (kind, checker) = match found.finding.kind {
        Kind::Invariant | Kind::Condition => {
            let text = goal.map(|goal| goal.text.clone()).unwrap_or_default();
            let explanation = say!(lang, "The condition “{text}” holds.", "条件“{text}”成立。");
            return ("condition", text, explanation);
        }
        Kind::Durability => ("durability", Checker::Steps),
        Kind::History => ("history", Checker::History),
        Kind::Liveness(property) => ("liveness", Checker::Liveness(property)),
    };
    let name = wording::property_name(checker, subject.history_name(&found.trace.setup, lang), lang);
    (kind, name.into(), wording::explanation(checker, found.finding.rule, name, lang))
}

/// Everything besides the listed interventions that shapes the run.
fn background(trace: &Trace, subject: &dyn Subject, lang: Lang) -> Vec<String> {
    let setup = &trace.setup;
    let Setup { nodes, clients, network, disk, client, .. } = *setup;
    let (s, more) = (plural(nodes), plural(clients));
    let mut all = vec![say!(
        lang,
        "The cluster has {nodes} node{s} and {clients} client{more}.",
        "集群有 {nodes} 个节点和 {clients} 个客户端。"
    )];
    let broken = setup.broken(subject.rules());
    for rule in subject.rules().iter().filter(|rule| broken.iter().any(|index| index == rule.index)) {
        let (name, text) = (rule.name, subject.rule_text(rule, lang));
        all.push(say!(lang, "Broken rule {name}: {text}", "被破坏的规则 {name}：{text}"));
    }
    let option =
        |(path, value): (String, _)| format!("{} = {value}", path.trim_start_matches('/').replace('/', "."));
    let options: Vec<String> =
        changed_options(setup, &subject.default_options()).into_iter().map(option).collect();
    if !options.is_empty() {
        all.push(say!(
            lang,
            "Changed options (a node number counts from 0): {}.",
            "改动的选项（节点编号从 0 开始）：{}。",
            listed(&options, lang)
        ));
    }
    if setup.workload.is_some() && clients > 0 {
        all.push(say!(lang, "The workload sends random commands.", "负载持续发送随机命令。"));
    }
    if (LinkOptions { loss_ppm: 0, duplication_ppm: 0, ..network }) != LinkOptions::default() {
        let least = time(network.latency_us_min, lang);
        let most = time(network.latency_us_min + 2 * network.jitter_us_mean, lang);
        all.push(match network.jitter {
            Jitter::Uniform => {
                say!(lang, "A message takes {least} to {most}.", "消息延迟为 {least} 到 {most}。")
            }
            Jitter::LongTail => say!(lang, "A message takes {least} or more.", "消息延迟至少为 {least}。"),
        });
    }
    if disk != DiskOptions::default() {
        let (least, most) = (time(disk.sync_us_min, lang), time(disk.sync_us_max, lang));
        all.push(say!(lang, "An fsync takes {least} to {most}.", "每次 fsync 需要 {least} 到 {most}。"));
    }
    if client != ClientOptions::default() && clients > 0 {
        let (timeout, backoff) = (time(client.timeout_us, lang), time(client.backoff_us, lang));
        all.push(say!(
            lang,
            "A client times out after {timeout} and backs off for {backoff}.",
            "客户端的超时时间为 {timeout}，退避时间为 {backoff}。"
        ));
    }
    if trace.has_lossy_network() {
        all.push(say!(
            lang,
            "The network still loses or duplicates messages at random.",
            "网络仍会随机丢失或重复消息。"
        ));
    }
    if trace.has_chaos() {
        let count = trace.acts.iter().filter(|applied| applied.by == Doer::Chaos).count();
        all.push(say!(
            lang,
            "Chaos is still on, and may lose or duplicate messages. Its faults and repairs ({count}) are not listed.",
            "混沌测试仍然开启，可能丢失或重复消息。它注入的故障和修复（{count} 项）未列出。"
        ));
    }
    all
}
