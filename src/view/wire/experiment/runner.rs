//! Runs an experiment: for each seed a warm-up, the faults, their rollback and the recovery.

use lamplight_scenario::experiment::{
    self as schedule, Effect, Injection, LinkChange, Strike, THIS_NODE, Topology,
};

use super::observation::Observation;
use super::probe::{Halt, Pace, Probe, Stop};
use super::report::{Outcome, Report, Run};
use super::{Experiment, ExperimentError};
use crate::Remote;
use crate::experiment_calls::{Safety, ScriptEnd, VariedScript};
use crate::lang::Lang;
use crate::protocol::{ClientId, NodeId};
use crate::scene::{Command, say, word};
use crate::sim::{Address, Intervention, limits};

/// The scenario that every run starts from.
struct Template {
    /// Its scenario file.
    file: String,
    /// Its script, if it is one. A file holds only what a script did under one seed.
    script: Option<VariedScript>,
    /// Whether the steady state or the abort condition measures requests.
    is_about_requests: bool,
    /// About the saved interventions that no run repeats.
    warning: Option<String>,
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
        report.warnings.extend(template.warning.clone());
        let mut has_refusal = false;
        for seed in self.seeds.clone() {
            let mut refusal = None;
            let run = self.run_seed(&probe, &template, seed, &mut refusal).await?;
            if let Some((step, why)) = refusal.filter(|_| !has_refusal) {
                has_refusal = true;
                report.warnings.push(say!(
                    probe.lang,
                    "Seed {seed}, step {step}: A node refused an operation. {why}",
                    "种子 {seed}，第 {step} 步：有节点拒绝了运维命令。{why}"
                ));
            }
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
        let script = self.open_scenario(probe).await?;
        if let Some(script) = &script
            && let Some(failure) = engine.false_claim(script.clone(), lang).await
        {
            return Err(probe.error("scenario", &failure));
        }
        probe.apply("", Command::First).await?;
        let facts = engine.facts();
        let nodes = facts.nodes;
        let mut parties: Vec<Address> = (0..nodes).map(|node| Address::Node(NodeId(node))).collect();
        parties.extend((0..facts.clients).map(|client| Address::Client(ClientId(client))));
        let topology = Topology { parties, network: engine.conditions().await.network };
        let listed = self.listed_nodes(probe).await?;
        let mut is_about_requests = false;
        for condition in self.definition.abort.iter().chain([&self.definition.steady_state]) {
            is_about_requests |= engine.is_about_requests(condition).await;
        }
        let saved = engine.for_other_seeds().await;
        let warning = saved.warning(lang).filter(|_| script.is_none());
        let template = Template { file: saved.file, script, is_about_requests, warning, topology, listed };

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

    /// Opens the scenario without faults, and returns it if it is a script.
    async fn open_scenario(&self, probe: &Probe<'_>) -> Result<Option<VariedScript>, Halt> {
        if self.script_settings.is_empty() {
            probe.open("scenario", self.scenario.clone()).await?;
            return Ok(probe.engine.script().await.map(|text| VariedScript { text, settings: Vec::new() }));
        }
        let script = VariedScript { text: self.scenario.clone(), settings: self.script_settings.clone() };
        let opened = probe.engine.open_script(script.clone(), Vec::new(), self.seeds.start, 0, probe.lang);
        opened.await.map_err(|text| probe.error("scenario", &text))?;
        Ok(Some(script))
    }

    /// The nodes that the blast radius lists, by address or by role.
    async fn listed_nodes(&self, probe: &Probe<'_>) -> Result<Vec<NodeId>, Halt> {
        let (lang, roles) = (probe.lang, probe.engine.naming().await);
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

    /// Opens the scenario with these strikes at a step. `changes` are the scenario's own.
    async fn open(
        &self,
        probe: &Probe<'_>,
        template: &Template,
        (strikes, changes): (&[Strike], &[(u64, LinkChange)]),
        seed: u64,
        cursor: u32,
    ) -> Result<ScriptEnd, Halt> {
        let plan = template.topology.plan(&self.definition.faults, strikes, changes).ok_or_else(|| {
            let most = limits::INTERVENTIONS_MAX;
            let text = say!(
                probe.lang,
                "The faults need more than {most} actions in one run.",
                "这些故障在一次运行中需要超过 {most} 个操作。"
            );
            probe.error("faults", &text)
        })?;
        let Some(script) = &template.script else {
            probe.open_planned("faults", &template.file, plan, seed, cursor).await?;
            return Ok(ScriptEnd::default());
        };
        let opened = probe.engine.open_script(script.clone(), plan.timed, seed, cursor, probe.lang).await;
        opened.map_err(|text| probe.error("scenario", &text))
    }

    /// Runs one seed. `refusal` gets the first operation that a node refused, unless that is the run's own reason.
    async fn run_seed(
        &self,
        probe: &Probe<'_>,
        template: &Template,
        seed: u64,
        refusal: &mut Option<(u32, String)>,
    ) -> Result<Run, Halt> {
        let (engine, definition) = (probe.engine, &self.definition);
        let mut run = Run::new(seed);
        let mut strikes = Vec::new();
        let mut script = self.open(probe, template, (&[], &[]), seed, 0).await?;
        run.outcome = match probe.watch("violated", definition.warmup_us - 1).await? {
            Stop::Violation => Outcome::Violation,
            Stop::Limit => Outcome::Limit,
            _ if !probe.holds("", &definition.steady_state).await? => Outcome::NoSteadyState,
            _ => {
                let (targets, most) =
                    (self.targets(probe, &template.listed).await?, definition.radius.max_at_once);
                (strikes, run.faults_skipped) =
                    schedule::draw(&definition.faults, &targets, most, definition.warmup_us, seed);
                Outcome::NoFault
            }
        };
        let mut end = engine.state();
        let mut faults_refused = 0;
        if let Some(rollback_us) = strikes.iter().map(|strike| strike.end_us).max() {
            // The faults begin after the warm-up, so every version of this run shares the steps up to here.
            let warm = end.cursor;
            let heals_own_cut = self.heals_own_cut(probe, &strikes).await?;
            let changes = self.link_changes(probe, rollback_us).await?;
            script = self.open(probe, template, (&strikes, &changes), seed, warm).await?;
            let mut observation = Observation::new(probe, definition);
            run.outcome = observation.steady_at(rollback_us + definition.recovery_us).await?;
            if run.outcome == Outcome::Passed {
                let faults = strikes.iter().map(|strike| Injection::of(strike, &definition.faults)).collect();
                let exposure = engine.exposure(faults, probe.lang).await;
                faults_refused = exposure.faults_refused;
                *refusal = exposure.refusal.filter(|_| faults_refused == 0);
                if exposure.ineffective.is_some() {
                    (run.outcome, run.reason) = (Outcome::NoFault, exposure.ineffective);
                } else if template.is_about_requests && !exposure.has_traffic {
                    run.outcome = Outcome::NoTraffic;
                } else {
                    run.outcome = observation.drain(rollback_us, template.is_about_requests).await?;
                }
            }
            if run.outcome == Outcome::Passed {
                run.outcome = observation.steady_at(script.time_us).await?;
            }
            if run.outcome == Outcome::Passed && heals_own_cut {
                run.outcome = Outcome::Undecided;
                run.reason = Some(say!(
                    probe.lang,
                    "The scenario cuts links itself, and the rollback of a partition restores those too.",
                    "场景本身也切断了链路，而回滚分区故障会把这些链路一并恢复。"
                ));
            }
            if run.outcome == Outcome::Passed {
                self.confirm_pass(probe, &strikes, &mut run).await?;
            }
            (end, run.longest_outage_us) = (engine.state(), observation.longest_outage_us);
            if matches!(run.outcome, Outcome::Outage | Outcome::NoRecovery | Outcome::Aborted) {
                // The control run: the faults are to blame only if the same seed passes without them.
                let control_script = self.open(probe, template, (&[], &[]), seed, warm).await?;
                let control = Observation::new(probe, definition).repeat(&observation.marks).await?;
                if run.outcome == Outcome::Aborted {
                    strikes.retain(|strike| strike.begin_us <= end.now_us);
                    strikes.iter_mut().for_each(|strike| strike.end_us = strike.end_us.min(end.now_us + 1));
                }
                if matches!(control, Outcome::Passed | Outcome::Limit) {
                    self.open(probe, template, (&strikes, &changes), seed, end.cursor).await?;
                } else {
                    run.outcome =
                        if control == Outcome::Violation { control } else { Outcome::ControlFailed };
                    (end, run.longest_outage_us, script) = (engine.state(), 0, control_script);
                    strikes.clear();
                }
            }
        }
        // What was decided before the script stopped still stands, and so does a violation.
        if let Some(halt) = script.halt
            && run.outcome != Outcome::Violation
            && (run.outcome == Outcome::Passed || script.step < end.cursor)
        {
            run.outcome = Outcome::ScriptStopped;
            run.reason = Some(say!(probe.lang, "{} {halt}", "{}{halt}", run.outcome.text(probe.lang)));
        }
        let begun = strikes.iter().filter(|strike| strike.begin_us <= end.now_us).count() as u32;
        run.faults = begun.saturating_sub(faults_refused);
        (run.step, run.time_us) = (end.cursor, end.now_us);
        if run.outcome != Outcome::Passed {
            run.link = Some(engine.link().await);
        }
        if run.outcome == Outcome::Violation && run.violation.is_none() {
            run.violation = engine.stage(probe.lang).await.map(|stage| stage.headline);
        }
        Ok(run)
    }

    /// A pass needs every listed fault, and a clean review: so far, the steps were watched only for invariants.
    async fn confirm_pass(&self, probe: &Probe<'_>, strikes: &[Strike], run: &mut Run) -> Result<(), Halt> {
        let untried =
            (0..self.definition.faults.len()).find(|fault| strikes.iter().all(|it| it.fault != *fault));
        match (probe.engine.safety(probe.lang).await, untried) {
            (Safety::Violated { step, sentence }, _) => {
                probe.apply("", Command::SeekTo(step)).await?;
                run.outcome = Outcome::Violation;
                run.violation = Some(sentence);
            }
            (_, Some(index)) => {
                run.outcome = Outcome::NoFault;
                run.reason = Some(say!(
                    probe.lang,
                    "faults[{index}] was never injected: the blast radius had no room for it, or its schedule drew nothing.",
                    "faults[{index}] 从未注入：爆炸半径内没有可用的节点，或者随机调度没有触发它。"
                ));
            }
            (Safety::Undecided { sentence }, None) => {
                run.outcome = Outcome::Undecided;
                run.reason = Some(sentence);
            }
            (Safety::Holds, None) => {}
        }
        Ok(())
    }

    /// Whether the open run, which has no faults, has a cut link when a partition is rolled back.
    async fn heals_own_cut(&self, probe: &Probe<'_>, strikes: &[Strike]) -> Result<bool, Halt> {
        let faults = &self.definition.faults;
        let is_partition = |strike: &&Strike| {
            faults.get(strike.fault).is_some_and(|it| matches!(it.effect, Effect::Partition))
        };
        let mut rollbacks = Vec::from_iter(strikes.iter().filter(is_partition).map(|strike| strike.end_us));
        rollbacks.sort_unstable();
        for rollback_us in rollbacks {
            probe.watch("violated", rollback_us).await?;
            if probe.holds("", "cluster.split").await? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// How the open run, which has no faults, sets its links until the last rollback. Only network faults need to know.
    async fn link_changes(
        &self,
        probe: &Probe<'_>,
        rollback_us: u64,
    ) -> Result<Vec<(u64, LinkChange)>, Halt> {
        if !self.definition.faults.iter().any(|fault| matches!(fault.effect, Effect::Network { .. })) {
            return Ok(Vec::new());
        }
        probe.watch("violated", rollback_us).await?;
        Ok(probe.engine.link_changes().await)
    }

    /// The running nodes that the blast radius allows at the cursor.
    async fn targets(&self, probe: &Probe<'_>, listed: &[NodeId]) -> Result<Vec<NodeId>, Halt> {
        let mut targets = Vec::new();
        let Some(stage) = probe.engine.stage(probe.lang).await else { return Ok(targets) };
        for party in &stage.parties {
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
}

/// The filter for one node. The name is padded, so that an error's position fits the text as it was typed.
fn about(node: NodeId, filter: &str) -> String {
    filter.replace(THIS_NODE, &format!("{:>1$}", node.to_string(), THIS_NODE.len()))
}
