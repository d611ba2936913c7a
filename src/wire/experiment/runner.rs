//! Runs an experiment: for each seed a warm-up, the faults, their rollback and the recovery.

use lamplight_scenario::experiment::{self as schedule, Effect, Strike, THIS_NODE, Topology};

use super::probe::{Halt, Pace, Probe, Stop};
use super::report::{Outcome, Report, Run};
use super::{Experiment, ExperimentError};
use crate::Remote;
use crate::lang::Lang;
use crate::protocol::{ClientId, NodeId};
use crate::scene::{Command, say, word};
use crate::sim::{Address, Intervention, limits};

/// The scenario that every run starts from.
struct Template {
    /// Its scenario file.
    file: String,
    topology: Topology,
    /// The nodes of the blast radius; empty for all.
    listed: Vec<NodeId>,
}

impl Experiment {
    /// Runs every seed in this engine, replacing whatever is open there. If `pace` cancels, the report covers the runs that
    /// have finished.
    ///
    /// # Errors
    /// The scenario cannot be opened, a condition, command or node does not fit it, or the engine stops.
    pub async fn run(&self, engine: &Remote, lang: Lang, pace: Pace<'_>) -> Result<Report, ExperimentError> {
        let mut report = Report::new(self.seeds.end.saturating_sub(self.seeds.start));
        match self.run_all(Probe { engine, lang, pace, finished_runs: 0 }, &mut report).await {
            Ok(()) | Err(Halt::Canceled) => Ok(report),
            Err(Halt::Error(error)) => Err(error),
        }
    }

    async fn run_all(&self, mut probe: Probe<'_>, report: &mut Report) -> Result<(), Halt> {
        let template = self.prepare(&probe).await?;
        for seed in self.seeds.clone() {
            let run = self.run_seed(&probe, &template, seed).await?;
            if probe.engine.fault().is_some() {
                return Err(probe.error("", ""));
            }
            report.runs.push(run);
            probe.finished_runs += 1;
        }
        Ok(())
    }

    /// Checks everything that depends on the scenario, so that an error comes before the first run.
    async fn prepare(&self, probe: &Probe<'_>) -> Result<Template, Halt> {
        let (engine, lang) = (probe.engine, probe.lang);
        probe.open("scenario", self.scenario.clone()).await?;
        probe.apply("", Command::First).await?;
        let facts = engine.facts();
        let nodes = facts.nodes;
        let mut parties: Vec<Address> = (0..nodes).map(|node| Address::Node(NodeId(node))).collect();
        parties.extend((0..facts.clients).map(|client| Address::Client(ClientId(client))));
        let topology = Topology { parties, network: engine.conditions().await.network };
        let listed = self.listed_nodes(probe).await?;
        let template = Template { file: engine.file().await, topology, listed };

        let filter = self.definition.radius.filter.as_ref().map(|filter| about(NodeId(0), filter));
        let conditions = [
            ("steady_state.condition", Some(&self.definition.steady_state)),
            ("blast_radius.where", filter.as_ref()),
            ("abort", self.definition.abort.as_ref()),
        ];
        for (field, condition) in conditions {
            let Some(condition) = condition else { continue };
            probe.holds(field, condition).await?;
        }
        if self.definition.radius.nodes.iter().any(|node| node.0 >= nodes) {
            let text =
                say!(lang, "The scenario's nodes are n1 to n{nodes}.", "此场景的节点是 n1 到 n{nodes}。");
            return Err(probe.error("blast_radius.nodes", &text));
        }

        // Only the protocol can parse a command. Send it to n1, which starts in step 1.
        probe.open_planned("scenario", &template.file, Default::default(), 0, 1).await?;
        let listed = &template.listed;
        let may_hit_all = listed.is_empty() || (0..nodes).all(|node| listed.contains(&NodeId(node)));
        for (index, fault) in self.definition.faults.iter().enumerate() {
            if matches!(fault.effect, Effect::Partition) && may_hit_all && fault.count >= usize::from(nodes) {
                let text = word!(
                    lang,
                    "A partition must leave a node on the other side.",
                    "分区的另一侧至少要有一个节点。"
                );
                return Err(probe.error("blast_radius.max_at_once", text));
            }
            if let Effect::Command(texts) = &fault.effect {
                for (key, text) in ["do", "undo"].into_iter().zip(texts) {
                    let Some(operation) = text.clone() else { continue };
                    let act = Command::Act(Intervention::Operation { node: NodeId(0), operation });
                    probe.apply(&format!("faults[{index}].{key}"), act).await?;
                }
            }
        }
        Ok(template)
    }

    /// The nodes that the blast radius lists, by address or by role.
    async fn listed_nodes(&self, probe: &Probe<'_>) -> Result<Vec<NodeId>, Halt> {
        let (lang, roles) = (probe.lang, probe.engine.role_names().await);
        let mut listed = self.definition.radius.nodes.clone();
        for name in &self.definition.radius.roles {
            listed.push(roles.find(name).ok_or_else(|| {
                let hint = roles.hint(lang).unwrap_or_default();
                let text = say!(
                    lang,
                    "List nodes by name, such as n1, n2. No node is named “{name:.40}”. {hint}",
                    "请按名称列出节点，如 n1, n2。没有名为“{name:.40}”的节点。{hint}"
                );
                probe.error("blast_radius.nodes", text.trim_end())
            })?);
        }
        Ok(listed)
    }

    async fn run_seed(&self, probe: &Probe<'_>, template: &Template, seed: u64) -> Result<Run, Halt> {
        let engine = probe.engine;
        let open = async |strikes: &[Strike], cursor| {
            let plan = template.topology.plan(&self.definition.faults, strikes).ok_or_else(|| {
                let most = limits::INTERVENTIONS_MAX;
                let text = say!(
                    probe.lang,
                    "The faults need more than {most} actions in one run.",
                    "这些故障在一次运行中需要超过 {most} 个操作。"
                );
                probe.error("faults", &text)
            })?;
            probe.open_planned("faults", &template.file, plan, seed, cursor).await
        };
        let mut run = Run::new(seed);
        let mut strikes = Vec::new();
        open(&[], 0).await?;
        run.outcome = match probe.watch("violated", self.definition.warmup_us - 1).await? {
            Stop::Violation => Outcome::Violation,
            Stop::Limit => Outcome::Limit,
            _ if !probe.holds("", &self.definition.steady_state).await? => Outcome::NoSteadyState,
            _ => {
                let (targets, most) =
                    (self.targets(probe, &template.listed).await?, self.definition.radius.max_at_once);
                (strikes, run.faults_skipped) =
                    schedule::draw(&self.definition.faults, &targets, most, self.definition.warmup_us, seed);
                Outcome::NoFault
            }
        };
        let mut end = engine.state();
        if let Some(rollback_us) = strikes.iter().map(|strike| strike.end_us).max() {
            // The faults begin after the warm-up, so every version of this run shares the steps up to here.
            let warm = end.cursor;
            open(&strikes, warm).await?;
            (run.outcome, run.longest_outage_us) = self.observe(probe, rollback_us).await?;
            end = engine.state();
            if matches!(run.outcome, Outcome::Outage | Outcome::NoRecovery | Outcome::Aborted) {
                // The control run: the faults are to blame only if the same seed passes without them.
                open(&[], warm).await?;
                let (control, _) = self.observe(probe, rollback_us).await?;
                if run.outcome == Outcome::Aborted {
                    strikes.retain(|strike| strike.begin_us <= end.now_us);
                    strikes.iter_mut().for_each(|strike| strike.end_us = strike.end_us.min(end.now_us + 1));
                }
                match control {
                    Outcome::Passed | Outcome::Limit => open(&strikes, end.cursor).await?,
                    _ => {
                        run.outcome =
                            if control == Outcome::Violation { control } else { Outcome::ControlFailed };
                        (end, run.longest_outage_us) = (engine.state(), 0);
                        strikes.clear();
                    }
                }
            }
        }
        run.faults = strikes.iter().filter(|strike| strike.begin_us <= end.now_us).count() as u32;
        (run.step, run.time_us) = (end.cursor, end.now_us);
        if run.outcome != Outcome::Passed {
            run.link = Some(engine.link().await);
        }
        if run.outcome == Outcome::Violation {
            run.violation = engine.frame(probe.lang).await.map(|frame| frame.stage.headline.clone());
        }
        Ok(run)
    }

    /// The running nodes that the blast radius allows at the cursor.
    async fn targets(&self, probe: &Probe<'_>, listed: &[NodeId]) -> Result<Vec<NodeId>, Halt> {
        let mut targets = Vec::new();
        let Some(frame) = probe.engine.frame(probe.lang).await else { return Ok(targets) };
        for party in &frame.stage.parties {
            let Some(node) = party.address.node() else { continue };
            if party.up && (listed.is_empty() || listed.contains(&node)) {
                match &self.definition.radius.filter {
                    Some(filter) if !probe.holds("blast_radius.where", &about(node, filter)).await? => {}
                    _ => targets.push(node),
                }
            }
        }
        Ok(targets)
    }

    /// Follows the open run from a steady state until the end of the recovery period, or the step that decides it.
    /// Returns the outcome and the longest outage.
    async fn observe(&self, probe: &Probe<'_>, rollback_us: u64) -> Result<(Outcome, u64), Halt> {
        let end_us = rollback_us + self.definition.recovery_us;
        let abort =
            self.definition.abort.as_ref().map(|abort| format!("({abort}) and time < {rollback_us}us"));
        let (mut outage_since_us, mut longest_us) = (None::<u64>, 0);
        loop {
            let negation = if outage_since_us.is_some() { "" } else { "not " };
            let mut change = format!("{negation}({})", self.definition.steady_state);
            if let Some(abort) = &abort {
                change.extend([" or ", abort]);
            }
            let tolerated_us =
                outage_since_us.zip(self.definition.tolerance_us).map(|(since, most)| since + most);
            let deadline_us = tolerated_us.map_or(end_us, |us| us.min(end_us));
            let stop = probe.watch(&change, deadline_us).await?;
            let now_us = if stop == Stop::Deadline { deadline_us } else { probe.engine.state().now_us };
            longest_us = longest_us.max(outage_since_us.map_or(0, |since| now_us.saturating_sub(since)));
            let outcome = match (stop, &abort) {
                (Stop::Violation, _) => Outcome::Violation,
                (Stop::Limit, _) => Outcome::Limit,
                (Stop::Deadline, _) if outage_since_us.is_none() => Outcome::Passed,
                (Stop::Deadline, _) if deadline_us < end_us => Outcome::Outage,
                (Stop::Deadline, _) => Outcome::NoRecovery,
                (Stop::Condition, Some(abort)) if probe.holds("", abort).await? => Outcome::Aborted,
                (Stop::Condition, _) => {
                    outage_since_us = outage_since_us.xor(Some(now_us));
                    continue;
                }
            };
            return Ok((outcome, longest_us));
        }
    }
}

/// The filter for one node. The name is padded, so that an error's position fits the text as it was typed.
fn about(node: NodeId, filter: &str) -> String {
    filter.replace(THIS_NODE, &format!("{:>1$}", node.to_string(), THIS_NODE.len()))
}
