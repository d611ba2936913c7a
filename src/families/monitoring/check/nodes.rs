//! Gives each incarnation of a node the checkers of its role, and shows them its steps and its disk.

use std::collections::BTreeMap;

use lamplight_check::audit::Audit;
use lamplight_check::node_step::{NodeModel, NodeStep, Stop};
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{evidence_word, require};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_sim::{Cluster, Step};

use super::cases::Cases;
use super::turn::{Checked, Durable, Incarnation, Turn, same};
use super::{index, log, pager, prometheus, server, shipper, source};
use crate::protocol::{Answer, Command, INDEX, Monitoring, PAGER, PROMETHEUS, Record, SOURCE};

pub(super) struct Process(Vec<Box<dyn Incarnation>>);

#[derive(Default)]
pub(super) struct Shared {
    durable: BTreeMap<NodeId, Durable>,
    cases: Cases,
}

impl Shared {
    fn turn<'a>(&self, step: &'a NodeStep<'a, Monitoring>) -> Turn<'a> {
        Turn { step, durable: self.durable.get(&step.id).copied().unwrap_or_default() }
    }
}

fn start(turn: &Turn<'_>, disk: &Recovered<Record>, cases: &mut Cases) -> Checked<Vec<Box<dyn Incarnation>>> {
    turn.must_send(|_| true, &[])?;
    if turn.id == PAGER {
        return Ok(vec![Box::new(pager::Pager::start(turn)?)]);
    }
    let (log, records) = (Box::new(log::Log::start(turn, disk, cases)?), &disk.records);
    Ok(match turn.id {
        SOURCE => vec![log, Box::new(source::Source::start(turn, records)?)],
        PROMETHEUS => vec![log, Box::new(prometheus::Prometheus::start(turn, records)?)],
        INDEX => vec![log, Box::new(index::Index::start(turn, records)?)],
        _ => vec![
            log,
            Box::new(server::Server::start(turn, records)?),
            Box::new(shipper::Shipper::start(turn, records)?),
        ],
    })
}

/// Each command gets one reply, which is a redirect unless this node serves that kind of command.
fn check_reply(turn: &Turn<'_>, input: &Input<Monitoring>) -> Checked {
    let Input::Request { client, request, command } = input else {
        return same(
            evidence_word!("the number of replies in a step without a request", "没有请求的步骤中的响应数"),
            turn.replies().count(),
            0,
        );
    };
    let addressees = turn.effects.iter().filter_map(|effect| match &effect.body {
        EffectBody::Reply { client, request, .. } => Some((client, request)),
        _ => None,
    });
    require!(
        addressees.eq([(client, request)]),
        "must reply exactly once, to request {} of {client}, but the requests that it replies to differ",
        "必须恰好响应 {client} 的请求 {} 一次，但它实际响应的请求与此不符",
        request.0
    );
    let owner = if matches!(command, Command::Query(_)) { PROMETHEUS } else { INDEX };
    if turn.id == owner {
        return Ok(());
    }
    same(
        evidence_word!("its reply to a command for another node", "对属于其他节点的命令的响应"),
        turn.replies().next(),
        Some(&Answer::Redirect(owner)),
    )
}

/// The rule for replies needs no model, so it still applies after a finding has dropped a node's [`Process`].
pub(super) struct Replies;

impl StepChecker<Monitoring> for Replies {
    fn rule(&self) -> lamplight_check::rule::CheckedRule {
        lamplight_check::rule::CheckedRule::model("monitoring/nodes")
    }

    fn step(&mut self, cluster: &Cluster<Monitoring>, step: &Step<'_, Monitoring>) -> Option<String> {
        let step = &NodeStep::of(cluster, step)?;
        let finding = check_reply(&Turn { step, durable: Durable::default() }, step.input?).err()?;
        Some(format!("{} {finding}", step.id))
    }
}

impl NodeModel<Monitoring> for Process {
    type Shared = Shared;

    fn start(
        step: &mut NodeStep<'_, Monitoring>,
        _: Option<Self>,
        shared: &mut Shared,
    ) -> Result<Option<Self>, Stop> {
        // The step's own writes have not reached the disk yet. After a kill, it includes unsynced records.
        Ok(Some(Process(start(&shared.turn(step), &step.disk(), &mut shared.cases)?)))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Monitoring>, shared: &mut Shared) -> Result<(), Stop> {
        let Some(input) = step.input else { return Ok(()) };
        let turn = shared.turn(step);
        check_reply(&turn, input)?;
        Ok(self.0.iter_mut().try_for_each(|checker| checker.input(&turn, input, &mut shared.cases))?)
    }

    fn durable(shared: &mut Shared, node: NodeId, record: &Record) {
        let durable = shared.durable.entry(node).or_default();
        match record {
            Record::Round(round) => durable.newest_round_ms = Some(round.at_ms),
            Record::Segment(first, lines) => durable.documents = first + lines.len() as u64,
            _ => {}
        }
    }

    fn replaced(shared: &mut Shared, node: NodeId) {
        shared.durable.remove(&node);
    }

    fn audit(shared: &Shared, audit: &mut Audit) {
        shared.cases.audit(audit);
    }
}
