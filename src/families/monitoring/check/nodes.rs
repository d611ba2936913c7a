//! Gives each incarnation of a node the checkers of its role, and shows them its steps and its disk.

use lamplight_check::Replacement;
use lamplight_check::audit::Audit;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{evidence_word, require};
use lamplight_protocol::wal::{self, Recovered};
use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::cases::Cases;
use super::turn::{Checked, Durable, Incarnation, Turn, same};
use super::{index, log, pager, prometheus, server, shipper, source};
use crate::protocol::{Answer, Command, INDEX, Monitoring, PAGER, PROMETHEUS, Record, SOURCE};

#[derive(Default)]
struct Node {
    /// Empty after a finding until the node restarts, because later findings would only follow from the first.
    checkers: Vec<Box<dyn Incarnation>>,
    durable: Durable,
}

pub(super) struct Nodes {
    nodes: Vec<Node>,
    cases: Cases,
}

impl Nodes {
    pub(super) fn new(count: u16) -> Nodes {
        Nodes { nodes: (0..count).map(|_| Node::default()).collect(), cases: Cases::default() }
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

impl StepChecker<Monitoring> for Nodes {
    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record) {
        let Some(Node { durable, .. }) = self.nodes.get_mut(node.index()) else { return };
        match record {
            Record::Round(round) => durable.newest_round_ms = Some(round.at_ms),
            Record::Segment(first, lines) => durable.documents = first + lines.len() as u64,
            _ => {}
        }
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        if let Some(node) = self.nodes.get_mut(node.index()) {
            node.durable = Durable::default();
        }
    }

    fn step(&mut self, cluster: &Cluster<Monitoring>, step: &Step<'_, Monitoring>) -> Option<String> {
        let id = step.party?.node()?;
        let (host, watched, cases) = (cluster.host(id)?, self.nodes.get_mut(id.index())?, &mut self.cases);
        let turn = Turn {
            id,
            nodes: cluster.setup().nodes,
            options: &cluster.setup().options,
            node: cluster.node(id)?,
            effects: step.effects,
            wall_us: host.clock.reading_us(step.time_us),
            process_us: host.process_us(step.time_us),
            durable: watched.durable,
        };
        let checked = match step.happening {
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => {
                // The step's own writes have not reached the disk yet. After a kill, this includes unsynced records.
                let disk = wal::recover(&host.disk.bytes());
                start(&turn, &disk, cases).map(|checkers| watched.checkers = checkers)
            }
            Happening::Input { input: Some(input), .. } => check_reply(&turn, input).and_then(|()| {
                watched.checkers.iter_mut().try_for_each(|checker| checker.input(&turn, input, cases))
            }),
            _ => Ok(()),
        };
        let finding = checked.err()?;
        watched.checkers.clear();
        Some(format!("{id} {finding}"))
    }

    fn audit(&self, audit: &mut Audit) {
        self.cases.audit(audit);
    }
}
