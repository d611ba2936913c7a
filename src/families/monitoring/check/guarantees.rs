//! What monitoring reports is true to the requests and the disks, whenever the nodes choose to sync, send or retry.

use std::collections::VecDeque;
use std::sync::Arc;

use lamplight_check::audit::Audit;
use lamplight_check::node_step::{NodeModel, NodeStep, Stop, Under};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{EffectBody, Input, NodeId};

use super::alerts::Rules;
use super::cases::Cases;
use super::index::{Batch, check_search};
use super::pager::Pager;
use super::prometheus::check_query;
use super::reference::Samples;
use super::rule_names::{ALERTS, METRICS, PAGES, QUERIES, ROUNDS, SEARCH, SPOOL};
use super::server::Counts;
use super::turn::{Checked, Turn};
use crate::protocol::options::FIRST_SERVER;
use crate::protocol::tsdb::Scrape;
use crate::protocol::{
    Answer, Command, INDEX, Line, Message, Metrics, Monitoring, PROMETHEUS, Reason, Record, Role, Round,
};

const RESPONSES_MAX: usize = 1_024;

#[derive(Default)]
pub(super) struct Disks {
    rounds: VecDeque<Arc<Round>>,
    batches: Vec<Batch>,
    /// The lines that the index lacks, and whether each has been durable at its server.
    unindexed: Vec<(Line, bool)>,
    cases: Cases,
}

#[derive(Default)]
pub(super) struct Guarantees {
    rules: Rules,
    /// The latest responses to scrapes, newest first.
    responses: VecDeque<(NodeId, u64, Metrics)>,
    pager: Pager,
    counts: Counts,
    harms: u32,
}

fn samples<'a>(
    turn: &Turn<'_>,
    rounds: &'a VecDeque<Arc<Round>>,
    at_ms: Option<u64>,
) -> Checked<Samples<'a>> {
    let visible = rounds.partition_point(|round| Some(round.at_ms) <= at_ms);
    let (is_durable, at_ms) = (at_ms <= rounds.back().map(|round| round.at_ms), at_ms.unwrap_or(0));
    require!(
        is_durable,
        "uses the samples of {at_ms} ms, which are not durable on its disk",
        "使用了 {at_ms} ms 的样本，但它们尚未在磁盘上持久化"
    );
    Ok(Samples { rounds, visible, at_ms, is_version_3: turn.options.prometheus_3 })
}

impl Guarantees {
    fn check_round(&self, Round { at_ms, scrapes }: &Round) -> Checked {
        for (target, scrape) in (FIRST_SERVER..).map(NodeId).zip(scrapes) {
            let Scrape::Up(metrics) = scrape else { continue };
            require!(
                self.responses.contains(&(target, *at_ms, *metrics)),
                "stores samples of {target} at {at_ms} ms that are not its response to that scrape",
                "为 {target} 存储的 {at_ms} ms 的样本并非它对那次抓取的响应"
            );
        }
        Ok(())
    }

    /// The inner result is that of the model rule for notes and notifications.
    fn check_prometheus(&mut self, turn: &Turn<'_>, disks: &mut Disks) -> Result<Checked, Stop> {
        let Some(node) = turn.node.prometheus() else { return Ok(Ok(())) };
        if let Some((from, &Message::Metrics(at_ms, metrics))) = turn.message() {
            self.responses.push_front((from, at_ms, metrics));
            self.responses.truncate(RESPONSES_MAX);
        }
        let (newest_ms, mut conformance) = (node.tsdb.last().map(|round| round.at_ms), None);
        for effect in turn.effects {
            match (&effect.body, effect.why, turn.input) {
                (EffectBody::Note, Reason::Evaluates { at_ms }, _) => {
                    let (samples, is_last) =
                        (samples(turn, &disks.rounds, Some(at_ms))?, newest_ms == Some(at_ms));
                    let checked =
                        self.rules.check_evaluation(turn, &node.alerts, &samples, is_last, &mut disks.cases);
                    conformance = Some(checked.under(ALERTS)?);
                }
                (EffectBody::Append { record: Record::Round(round) }, ..) => {
                    self.check_round(round).under(METRICS)?
                }
                (EffectBody::Send { message: Message::Alerts(_, names), .. }, ..) => {
                    self.rules.check_notification(names).under(ALERTS)?
                }
                (
                    EffectBody::Reply { answer, .. },
                    _,
                    Some(Input::Request { command: Command::Query(text), .. }),
                ) => {
                    let used_ms = newest_ms.filter(|_| matches!(answer, Answer::Vector(_)));
                    check_query(text, answer, &samples(turn, &disks.rounds, used_ms)?, &mut disks.cases)?;
                }
                _ => {}
            }
        }
        Ok(conformance.unwrap_or_else(|| self.rules.check_unchanged(turn, &node.alerts)))
    }
}

impl Disks {
    fn check_spool(&mut self, host: NodeId, buffer: &VecDeque<Line>, is_intact: bool) -> Checked {
        let gone = self.unindexed.extract_if(.., |(line, _)| line.host == host && !buffer.contains(line));
        let lost = gone.filter(|(_, is_durable)| *is_durable && is_intact).count();
        require!(
            lost == 0,
            "restarts without {lost} of the durable lines that the index still lacks",
            "重启后丢失了 {lost} 行已持久化、但尚未进入索引的日志"
        );
        Ok(())
    }
}

impl NodeModel<Monitoring> for Guarantees {
    type Shared = Disks;

    const RULE: CheckedRule = QUERIES;

    fn start(
        step: &mut NodeStep<'_, Monitoring>,
        earlier: Option<Self>,
        disks: &mut Disks,
    ) -> Result<Option<Self>, Stop> {
        let harms = step.host.disk.harms();
        if let Role::Server(server) = &step.node.role {
            let is_intact = earlier.is_some_and(|earlier| earlier.harms == harms);
            disks.check_spool(step.id, &server.shipper.buffer, is_intact).under(SPOOL)?;
        }
        let rules = if step.id == PROMETHEUS { Rules::new(step.options) } else { Rules::default() };
        Ok(Some(Guarantees { rules, harms, ..Guarantees::default() }))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Monitoring>, disks: &mut Disks) -> Result<(), Stop> {
        let turn = &Turn { step };
        let conformance = match &turn.node.role {
            Role::Server(server) => {
                for effect in turn.effects {
                    if let EffectBody::Append { record: Record::Line(line) } = effect.body {
                        disks.unindexed.push((line, false));
                    }
                }
                return self.counts.step(turn, server.station.queue().len()).under(METRICS);
            }
            Role::Index(_) => return check_search(turn, &disks.batches).under(SEARCH),
            Role::Pager(_) => self.pager.step(turn, &mut disks.cases).under(PAGES)?,
            _ => self.check_prometheus(turn, disks)?,
        };
        // This model rule needs the states of the alerts. Its finding comes last, and does not stop the guarantees.
        step.report(conformance.under(ROUNDS));
        Ok(())
    }

    fn durable(disks: &mut Disks, _: NodeId, record: &Record) {
        match record {
            Record::Round(round) => disks.rounds.push_back(round.clone()),
            Record::Segment(first, lines) => {
                disks.unindexed.retain(|(line, _)| !lines.contains(line));
                disks.batches.push(Batch { first: *first, lines: lines.clone() });
            }
            Record::Line(line) => {
                if let Some((_, is_durable)) = disks.unindexed.iter_mut().rfind(|(other, _)| other == line) {
                    *is_durable = true;
                }
            }
            _ => {}
        }
    }

    fn replaced(disks: &mut Disks, node: NodeId) {
        match node {
            PROMETHEUS => disks.rounds.clear(),
            INDEX => disks.batches.clear(),
            _ => {}
        }
    }

    fn audit(disks: &Disks, audit: &mut Audit) {
        disks.cases.audit(audit);
    }
}
