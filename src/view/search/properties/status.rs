//! The status of each property, in words.

use serde::Serialize;

use super::history::{describe, stale_read_text};
use super::observer::Findings;
use super::{OPERATIONS_MAX, STEPS_MAX};
use crate::check::liveness::Liveness;
use crate::check::replay::{Checker, Finding, Gap};
use crate::lang::Lang;
use crate::scene::property::{Property, PropertyKind};
use crate::scene::verdict::Hazard;
use crate::scene::verdict::wording::{gap_text, property_name, rule_name};
use crate::{say, word};

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Safety,
    Liveness,
}

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
enum Status {
    Holding,
    Violated,
    NotGuaranteed,
    Pending,
    Undecided,
}

/// `PropertyReport` in `api/properties.d.ts`.
#[derive(Serialize)]
pub(super) struct PropertyReport {
    name: String,
    kind: Kind,
    statement: &'static str,
    status: Status,
    status_text: String,
    step: Option<u32>,
    explanation: Option<String>,
    not_guaranteed: Option<&'static str>,
}

/// What a checker has seen of one property.
enum Observed {
    Nothing,
    Violation(u32, String),
    Pending(String),
    WorkLimit,
    /// Nothing, but some steps were not checked, for this reason.
    Unchecked(String),
}

struct Reporter<'a> {
    findings: &'a Findings,
    lang: Lang,
}

/// The listed properties, then those that every protocol has. Safety comes before liveness.
pub(super) fn reports(findings: &Findings, lang: Lang) -> Vec<PropertyReport> {
    let reporter = Reporter { findings, lang };
    let mut all: Vec<_> = findings.listed.iter().map(|property| reporter.listed(property)).collect();
    // A violation is shown even if the protocol does not list its invariant.
    for (step, name, facts) in &findings.violations {
        if !all.iter().any(|report| report.name == *name) {
            all.push(reporter.report(
                Kind::Safety,
                (name, ""),
                None,
                Observed::Violation(*step, facts.clone()),
            ));
        }
    }
    all.extend(findings.checks_disks.then(|| reporter.disks()));
    all.extend([reporter.progress(), reporter.convergence()]);
    all.extend(reporter.under_failures());
    if findings.is_non_blocking
        && !findings.listed.iter().any(|property| property.kind == PropertyKind::NonBlocking)
    {
        all.push(reporter.listed(&Property::non_blocking(
            property_name(Checker::Liveness(Liveness::NonBlocking), None, lang),
            word!(
                lang,
                "Within the tolerated failures, operational nodes finish their work without waiting for crashed nodes to recover.",
                "在可容忍的故障范围内，正常运行的节点无需等待崩溃的节点恢复就能完成工作。"
            ),
        )));
    }
    let (mut safety, liveness): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|report| report.kind == Kind::Safety);
    safety.extend(liveness);
    safety
}

/// What a reader should know about the whole report.
pub(super) fn note(findings: &Findings, lang: Lang) -> Option<String> {
    let (steps, rules) = (findings.steps, findings.broken_rules.join(", "));
    let limit = findings.is_cut_short.then(|| {
        say!(
            lang,
            "Only the first {steps} steps were checked: the limit is {STEPS_MAX} steps or {OPERATIONS_MAX} client operations.",
            "只检查了前 {steps} 步：上限是 {STEPS_MAX} 步或 {OPERATIONS_MAX} 个客户端操作。"
        )
    });
    let broken = (!rules.is_empty()).then(|| {
        say!(
            lang,
            "This run breaks rules on purpose ({rules}), so the protocol's guarantees may not apply.",
            "这次运行故意破坏了规则（{rules}），因此协议的保证可能不再成立。"
        )
    });
    let hazard = findings.hazard.as_ref().map(|Hazard { step, text: hazard, .. }| {
        if !rules.is_empty() {
            return say!(
                lang,
                "A hazard first arose at step {step}: {hazard}.",
                "第 {step} 步首次出现不良后果：{hazard}。"
            );
        }
        say!(
            lang,
            "A hazard, which the protocol allows, first arose at step {step}: {hazard}.",
            "第 {step} 步首次出现协议允许的不良后果：{hazard}。"
        )
    });
    let sentences: Vec<String> = [limit, broken, hazard].into_iter().flatten().collect();
    (!sentences.is_empty()).then(|| sentences.join(word!(lang, " ", "")))
}

impl Reporter<'_> {
    fn report(
        &self,
        kind: Kind,
        (name, statement): (&str, &'static str),
        not_guaranteed: Option<&'static str>,
        observed: Observed,
    ) -> PropertyReport {
        let (lang, steps) = (self.lang, self.findings.steps);
        let (status, status_text) = match (&observed, not_guaranteed, kind) {
            (Observed::Violation(step, _), None, _) => {
                (Status::Violated, say!(lang, "Violated at step {step}", "在第 {step} 步被违反"))
            }
            (Observed::Violation(step, _), Some(_), _) => (
                Status::Violated,
                say!(lang, "Not guaranteed, and violated at step {step}", "不作保证，且在第 {step} 步被违反"),
            ),
            (Observed::WorkLimit, ..) => (
                Status::Undecided,
                say!(lang, "Undecided: the check reached its work limit", "无法判定：检查达到了计算量上限"),
            ),
            (Observed::Unchecked(_), None, _) => (
                Status::Undecided,
                say!(lang, "Undecided: some steps were not checked", "无法判定：部分步骤未经检查"),
            ),
            (_, Some(_), _) => (Status::NotGuaranteed, say!(lang, "Not guaranteed", "不作保证")),
            (Observed::Pending(_), ..) => (
                Status::Pending,
                say!(
                    lang,
                    "Pending at step {steps}; it may still happen",
                    "在第 {steps} 步尚未达成，之后仍可能达成"
                ),
            ),
            (Observed::Nothing, _, Kind::Liveness) => (
                Status::Holding,
                say!(
                    lang,
                    "Nothing is pending at step {steps}; a finite run cannot prove more",
                    "在第 {steps} 步没有未完成的事项；运行长度有限，无法证明今后也如此"
                ),
            ),
            // A monitor reports one violation per step, and its bookkeeping assumes that the earlier steps were correct.
            (Observed::Nothing, ..) if !self.findings.violations.is_empty() => (
                Status::Holding,
                say!(lang, "No violation reported up to step {steps}", "截至第 {steps} 步未报告问题"),
            ),
            (Observed::Nothing, ..) => {
                (Status::Holding, say!(lang, "Holds up to step {steps}", "截至第 {steps} 步成立"))
            }
        };
        let (step, explanation) = match observed {
            Observed::Violation(step, why) => (Some(step), Some(why)),
            Observed::Pending(what) | Observed::Unchecked(what) => (None, Some(what)),
            Observed::Nothing | Observed::WorkLimit => (None, None),
        };
        PropertyReport {
            name: name.to_owned(),
            kind,
            statement,
            status,
            status_text,
            step,
            explanation,
            not_guaranteed,
        }
    }

    fn evidence(&self, text: &str) -> String {
        say!(self.lang, "The checker reports: {text}", "检查器的报告：{text}")
    }

    fn missed(&self, property: Liveness) -> Option<Observed> {
        self.violation(Checker::Liveness(property))
    }

    fn violation(&self, checker: Checker) -> Option<Observed> {
        let Finding { step, evidence, rule, .. } = self.findings.checked.of(checker)?;
        let rule = rule.map(|rule| say!(self.lang, " ({})", "（{}）", rule_name(rule, self.lang)));
        Some(Observed::Violation(*step, self.evidence(evidence) + &rule.unwrap_or_default()))
    }

    fn pending(&self, property: Liveness, what: Option<&str>) -> Observed {
        let pending = what.map(|what| Observed::Pending(self.evidence(what)));
        self.missed(property).or(pending).unwrap_or(Observed::Nothing)
    }

    fn listed(&self, property: &Property) -> PropertyReport {
        let (findings, lang) = (self.findings, self.lang);
        let mut not_guaranteed = property.not_guaranteed;
        let (kind, observed) = match property.kind {
            PropertyKind::ClientHistory => (Kind::Safety, self.client_history()),
            PropertyKind::NonBlocking => {
                (Kind::Liveness, self.pending(Liveness::NonBlocking, findings.unfinished.as_deref()))
            }
            PropertyKind::FreshReads => {
                let ended = findings.annotations.stale_reads.iter().filter_map(|stale| {
                    let read = findings.operation(stale.read)?;
                    Some((stale, read, read.response.as_ref()?.0))
                });
                let first = ended.min_by_key(|(stale, _, step)| (stale.is_allowed, *step));
                if first.is_some_and(|(stale, ..)| stale.is_allowed) {
                    not_guaranteed.get_or_insert(word!(
                        lang,
                        "The guarantee does not cover the faults in this run.",
                        "这项保证不涵盖本次运行中的故障。"
                    ));
                }
                let observed = first.map_or(Observed::Nothing, |(stale, read, step)| {
                    Observed::Violation(
                        step,
                        format!("{}\n{}", describe(read, lang), stale_read_text(findings, stale, lang)),
                    )
                });
                (Kind::Safety, observed)
            }
            _ => {
                let first = findings.violations.iter().find(|(_, name, _)| name == property.name);
                (
                    Kind::Safety,
                    first.map_or(Observed::Nothing, |(step, _, facts)| {
                        Observed::Violation(*step, facts.clone())
                    }),
                )
            }
        };
        self.report(kind, (property.name, property.statement), not_guaranteed, observed)
    }

    fn client_history(&self) -> Observed {
        let (findings, lang) = (self.findings, self.lang);
        let (step, why) = match findings.checked.of(Checker::History) {
            Some(finding) => (finding.step, &finding.evidence),
            None if findings.checked.gaps.contains(&Gap::HistoryWork) => return Observed::WorkLimit,
            None => return Observed::Nothing,
        };
        if findings.annotations.contradiction.is_empty() {
            return Observed::Violation(step, self.evidence(why));
        }
        let mut lines = vec![say!(
            lang,
            "After the operations before them, no sequential order explains these responses:",
            "结合此前的操作，任何串行顺序都无法解释以下响应："
        )];
        let operations =
            findings.annotations.contradiction.iter().filter_map(|start| findings.operation(*start));
        lines.extend(operations.map(|operation| describe(operation, lang)));
        Observed::Violation(step, lines.join("\n"))
    }

    fn disks(&self) -> PropertyReport {
        let lang = self.lang;
        let name = property_name(Checker::Steps, None, lang);
        let statement = word!(
            lang,
            "Durable records back what the nodes say, and their actions follow the protocol's rules, according to a checker that reads the disks.",
            "节点发出的内容都有已持久化的记录为据，行为也符合协议的规则。检查器通过直接读取磁盘来验证。"
        );
        let gap = self
            .findings
            .checked
            .gaps
            .iter()
            .find(|gap| matches!(gap, Gap::ForeignFault(_) | Gap::PausedChecker));
        let unchecked = gap.map(|gap| Observed::Unchecked(gap_text(*gap, lang)));
        let observed = self.violation(Checker::Steps).or(unchecked).unwrap_or(Observed::Nothing);
        // This checker makes the same assumptions as the guarantee to clients.
        let guarantee =
            self.findings.listed.iter().find(|property| property.kind == PropertyKind::ClientHistory);
        self.report(
            Kind::Safety,
            (name, statement),
            guarantee.and_then(|property| property.not_guaranteed),
            observed,
        )
    }

    /// Why no liveness property can be expected, if that is so.
    fn obstacle(&self) -> Option<&'static str> {
        if self.findings.is_crippled {
            return Some(word!(
                self.lang,
                "Lost disks have left too few nodes to serve clients.",
                "磁盘丢失后，剩余的节点不足以为客户端提供服务。"
            ));
        }
        (!self.findings.promises_progress).then_some(word!(
            self.lang,
            "With these options, latencies and disks, attempts may keep failing even without faults.",
            "在这样的选项、延迟和磁盘条件下，即使没有故障，尝试也可能一直失败。"
        ))
    }

    fn progress(&self) -> PropertyReport {
        let lang = self.lang;
        let name = property_name(Checker::Liveness(Liveness::AfterRepair), None, lang);
        let statement = word!(
            lang,
            "Once all faults are repaired, clients are eventually served.",
            "所有故障修复之后，客户端的请求最终都会得到处理。"
        );
        let waiting = self.findings.operations.iter().filter(|operation| operation.response.is_none());
        let lines: Vec<String> = waiting.map(|operation| describe(operation, lang)).collect();
        let observed = if lines.is_empty() { Observed::Nothing } else { Observed::Pending(lines.join("\n")) };
        let observed = self.missed(Liveness::AfterRepair).unwrap_or(observed);
        self.report(Kind::Liveness, (name, statement), self.obstacle(), observed)
    }

    /// Listed only once it is violated, because many protocols tolerate no failure while they serve clients.
    fn under_failures(&self) -> Option<PropertyReport> {
        let (lang, property) = (self.lang, Liveness::UnderFailures);
        let name = property_name(Checker::Liveness(property), None, lang);
        let statement = word!(
            lang,
            "Clients are eventually served while only tolerated failures remain.",
            "只剩下可容忍的故障时，客户端的请求最终都会得到处理。"
        );
        Some(self.report(Kind::Liveness, (name, statement), None, self.missed(property)?))
    }

    fn convergence(&self) -> PropertyReport {
        let lang = self.lang;
        let name = property_name(Checker::Liveness(Liveness::Convergence), None, lang);
        let statement = word!(
            lang,
            "Once all faults are repaired and the clients stop, the nodes eventually finish their work and agree.",
            "所有故障修复且客户端停止之后，各节点最终会完成工作并达成一致。"
        );
        let unrepaired = (!self.findings.promises_agreement).then_some(word!(
            lang,
            "With these options, replicas may never agree.",
            "在这些选项下，副本可能一直不一致。"
        ));
        let observed = self.pending(Liveness::Convergence, self.findings.unsettled.as_deref());
        self.report(Kind::Liveness, (name, statement), unrepaired.or(self.obstacle()), observed)
    }
}
