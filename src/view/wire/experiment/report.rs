//! The result of an experiment, and its wording.

use crate::lang::{Lang, time};
use crate::scene::{say, word};

/// The result of one run or of a whole experiment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Verdict {
    /// The hypothesis was tested and held. This is not a proof.
    Passed,
    /// The hypothesis was refuted, or an invariant was violated.
    Failed,
    /// The hypothesis was not tested.
    Inconclusive,
}

/// How one run ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Outcome {
    /// Every check held.
    Passed,
    /// An outage lasted longer than the tolerance.
    Outage,
    /// The steady state did not hold at the end of the recovery period.
    NoRecovery,
    /// The abort condition held, and any active fault was rolled back early.
    Aborted,
    /// An invariant or another safety property was violated.
    Violation,
    /// The steady state did not hold at the end of the warm-up.
    NoSteadyState,
    /// No node matched the blast radius, the schedule drew no fault, or a fault was skipped or had no effect.
    NoFault,
    /// The same seed also fails without the faults.
    ControlFailed,
    /// The run reached a size limit.
    Limit,
    /// The hypothesis is about requests, and none was sent during the faults.
    NoTraffic,
    /// A request from the fault period never ended.
    Unfinished,
    /// The scenario's script stopped before its last line.
    ScriptStopped,
    /// A checker could not decide whether a property holds.
    Undecided,
}

impl Outcome {
    /// What the outcome says about the hypothesis.
    pub fn verdict(self) -> Verdict {
        match self {
            Outcome::Passed => Verdict::Passed,
            Outcome::Outage | Outcome::NoRecovery | Outcome::Aborted | Outcome::Violation => Verdict::Failed,
            _ => Verdict::Inconclusive,
        }
    }

    /// A stable name for scripts.
    pub fn name(self) -> &'static str {
        match self {
            Outcome::Passed => "passed",
            Outcome::Outage => "outage",
            Outcome::NoRecovery => "no_recovery",
            Outcome::Aborted => "aborted",
            Outcome::Violation => "violation",
            Outcome::NoSteadyState => "no_steady_state",
            Outcome::NoFault => "no_fault",
            Outcome::ControlFailed => "control_failed",
            Outcome::Limit => "limit",
            Outcome::NoTraffic => "no_traffic",
            Outcome::Unfinished => "unfinished",
            Outcome::ScriptStopped => "script_stopped",
            Outcome::Undecided => "undecided",
        }
    }

    pub(super) fn text(self, lang: Lang) -> &'static str {
        match self {
            Outcome::Passed => word!(lang, "The hypothesis held.", "假设成立。"),
            Outcome::Outage => {
                word!(
                    lang,
                    "The steady state is lost and does not return within the tolerance.",
                    "稳态已中断，且未在容忍时长内恢复。"
                )
            }
            Outcome::NoRecovery => word!(
                lang,
                "The steady state did not hold at the end of the recovery period.",
                "恢复期结束时稳态不成立。"
            ),
            Outcome::Aborted => {
                word!(
                    lang,
                    "The abort condition held. Any active fault was rolled back.",
                    "中止条件成立，仍在生效的故障已回滚。"
                )
            }
            Outcome::Violation => word!(lang, "An invariant was violated.", "违反了不变式。"),
            Outcome::NoSteadyState => {
                word!(
                    lang,
                    "The steady state did not hold at the end of the warm-up.",
                    "预热结束时稳态不成立。"
                )
            }
            Outcome::NoFault => word!(
                lang,
                "No node matched the blast radius, or the schedule drew no fault.",
                "爆炸半径内没有符合条件的节点，或者随机调度没有触发故障。"
            ),
            Outcome::ControlFailed => {
                word!(lang, "The hypothesis also fails without the faults.", "即使不注入故障，假设也不成立。")
            }
            Outcome::Undecided => word!(lang, "A check could not be decided.", "有一项检查无法判定。"),
            Outcome::Limit => word!(lang, "The run reached a size limit.", "运行达到了规模上限。"),
            Outcome::NoTraffic => word!(
                lang,
                "The hypothesis is about requests, but none was sent while a fault was active.",
                "假设针对的是请求，但故障生效期间没有发出任何请求。"
            ),
            Outcome::Unfinished => word!(
                lang,
                "A request from the fault period had not ended a minute after the recovery period.",
                "恢复期结束一分钟后，故障期间的请求仍未结束。"
            ),
            Outcome::ScriptStopped => {
                word!(lang, "The script stopped before its last line.", "脚本在最后一行之前就停止了。")
            }
        }
    }
}

/// The run of one seed.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Run {
    /// Its seed.
    pub seed: u64,
    /// How it ended.
    pub outcome: Outcome,
    /// The step that decided it.
    pub step: u32,
    /// The virtual time of that step.
    pub time_us: u64,
    /// How many faults had begun by then, without those that a node refused.
    pub faults: u32,
    /// How many faults found no room in the blast radius.
    pub faults_skipped: u32,
    /// The longest time for which the steady state did not hold, until the run was decided.
    pub longest_outage_us: u64,
    /// The violated property, as a sentence.
    pub violation: Option<String>,
    /// Which fault had no effect, what is undecided, or where the script stopped, in sentences.
    pub reason: Option<String>,
    /// Unless it passed, the fragment of a link that replays it and opens at `step`.
    pub link: Option<String>,
}

impl Run {
    pub(super) fn new(seed: u64) -> Run {
        Run {
            seed,
            outcome: Outcome::Passed,
            step: 0,
            time_us: 0,
            faults: 0,
            faults_skipped: 0,
            longest_outage_us: 0,
            violation: None,
            reason: None,
            link: None,
        }
    }

    /// Where and how it ended.
    pub fn text(&self, lang: Lang) -> String {
        let Run { seed, step, .. } = *self;
        let now = time(self.time_us, lang);
        let cause = self.violation.as_deref().or(self.reason.as_deref()).unwrap_or(self.outcome.text(lang));
        say!(lang, "Seed {seed}, step {step} ({now}): {cause}", "种子 {seed}，第 {step} 步（{now}）：{cause}")
    }
}

/// The runs of an experiment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Report {
    /// How many seeds the experiment has. There are fewer runs if it was canceled.
    pub planned: u64,
    /// The finished runs, in the order of their seeds.
    pub runs: Vec<Run>,
    /// What the scenario asked for and did not get, such as an operation that a node refused.
    pub warnings: Vec<String>,
}

impl Report {
    pub(super) fn new(planned: u64) -> Report {
        Report { planned, runs: Vec::new(), warnings: Vec::new() }
    }

    /// How many runs have this verdict.
    pub fn count(&self, verdict: Verdict) -> u64 {
        self.total(&|run| u64::from(run.outcome.verdict() == verdict))
    }

    fn total(&self, of: &dyn Fn(&Run) -> u64) -> u64 {
        self.runs.iter().map(of).sum()
    }

    /// Failed if any run failed, passed if every planned run passed, and otherwise inconclusive.
    pub fn verdict(&self) -> Verdict {
        if self.count(Verdict::Failed) > 0 {
            Verdict::Failed
        } else if self.count(Verdict::Passed) == self.planned.max(1) {
            Verdict::Passed
        } else {
            Verdict::Inconclusive
        }
    }

    /// The first run that shows why the experiment did not pass.
    pub fn example(&self) -> Option<&Run> {
        let verdict = self.verdict();
        self.runs.iter().find(|run| verdict != Verdict::Passed && run.outcome.verdict() == verdict)
    }

    /// The verdict, followed by how much was run.
    pub fn summary(&self, lang: Lang) -> Vec<String> {
        let verdict = match self.verdict() {
            Verdict::Passed => word!(
                lang,
                "Passed: the hypothesis held in every run. This is evidence, not proof: other seeds or faults may refute it.",
                "通过：假设在每次运行中都成立。但这不等于证明：其他种子或故障仍可能推翻它。"
            ),
            Verdict::Failed => {
                word!(
                    lang,
                    "Failed: at least one run refuted the hypothesis, was aborted or violated an invariant.",
                    "失败：至少有一次运行推翻了假设、被中止或违反了不变式。"
                )
            }
            Verdict::Inconclusive => word!(
                lang,
                "Inconclusive: no run failed, but not every seed tested the hypothesis.",
                "无结论：没有运行失败，但并非每个种子都检验了假设。"
            ),
        };
        let (runs, planned) = (self.runs.len() as u64, self.planned);
        let [passed, failed, inconclusive] =
            [Verdict::Passed, Verdict::Failed, Verdict::Inconclusive].map(|verdict| self.count(verdict));
        let (steps, elapsed) =
            (self.total(&|run| run.step.into()), time(self.total(&|run| run.time_us), lang));
        let (faults, skipped) =
            (self.total(&|run| run.faults.into()), self.total(&|run| run.faults_skipped.into()));
        let mut lines = vec![
            verdict.to_owned(),
            say!(
                lang,
                "Runs: {runs} of {planned} ({passed} passed, {failed} failed, {inconclusive} inconclusive).",
                "运行：{runs}/{planned} 次（通过 {passed}，失败 {failed}，无结论 {inconclusive}）。"
            ),
            say!(
                lang,
                "Faults: {faults} injected, {skipped} skipped by the blast radius. Steps: {steps}, in {elapsed} of virtual time.",
                "故障：注入 {faults} 个，受爆炸半径限制跳过 {skipped} 个。共 {steps} 步，虚拟时间 {elapsed}。"
            ),
        ];
        let passing = self.runs.iter().filter(|run| run.outcome == Outcome::Passed);
        if let Some(longest) = passing.map(|run| run.longest_outage_us).max().map(|us| time(us, lang)) {
            lines.push(say!(
                lang,
                "Longest outage in a passing run: {longest}.",
                "通过的运行中最长的稳态中断：{longest}。"
            ));
        }
        lines
    }
}
