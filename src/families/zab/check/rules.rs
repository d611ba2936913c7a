//! Checks the protocol's rules at every step, so that a bug is found where it acts and not only when it does damage.

use std::collections::BTreeMap;

use lamplight_check::audit::Audit;
use lamplight_check::judge::Replacement;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::NodeId;
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::client::Client;
use super::disks::{Image, Ledger};
use super::server::Member;
use super::turn::{Checked, Stop, Turn};
use crate::protocol::{Record, Zab};

const PROPERTY: &str = "protocol rules";

#[derive(Default)]
pub(super) struct Rules {
    ledger: Ledger,
    durable: BTreeMap<NodeId, Image>,
    servers: BTreeMap<NodeId, Member>,
    clients: BTreeMap<NodeId, Client>,
    /// After a finding, the nodes' states no longer follow from the rules, so further findings would mislead.
    has_finding: bool,
    undecided: Option<&'static str>,
}

impl Rules {
    fn check(&mut self, cluster: &Cluster<Zab>, step: &Step<'_, Zab>) -> Checked {
        let input = match step.happening {
            Happening::Input { input: Some(input), .. } => Some(input),
            Happening::Input { .. } => return Err(Stop::Undecided("the run was watched without its inputs")),
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => None,
            _ => return Ok(()),
        };
        let Some(node) = step.party.and_then(|party| party.node()) else { return Ok(()) };
        let Some((subject, host)) = cluster.node(node).zip(cluster.host(node)) else { return Ok(()) };
        let (options, clock_us) = (&cluster.setup().options, host.process_us(step.time_us));
        let turn =
            &Turn { cluster, options, node, index: step.index, clock_us, input, effects: step.effects };
        if input.is_none() {
            self.clients.remove(&node);
            self.servers.remove(&node);
        }
        match subject {
            Zab::Application(application) => self.clients.entry(node).or_default().step(turn, application),
            Zab::Server(server) => {
                if input.is_none() {
                    self.servers.extend(Member::start(turn, server)?.map(|member| (node, member)));
                }
                let durable = self.durable.get(&node).copied().unwrap_or_default();
                self.servers
                    .get_mut(&node)
                    .map_or(Ok(()), |member| member.step(turn, server, durable, &mut self.ledger))
            }
        }
    }
}

impl StepChecker<Zab> for Rules {
    fn checks_disks(&self) -> bool {
        true
    }

    fn durable(&mut self, node: NodeId, record: &Record) {
        let image = self.durable.entry(node).or_default();
        // The initial logs were proposed before the run began.
        if let Record::Txn(txn) = record {
            self.ledger.add(image.last, txn);
        }
        image.add(record);
    }

    fn replaced(&mut self, node: NodeId, _: Replacement) {
        self.durable.remove(&node);
    }

    fn step(&mut self, cluster: &Cluster<Zab>, step: &Step<'_, Zab>) -> Option<String> {
        if self.has_finding || self.undecided.is_some() {
            return None;
        }
        match self.check(cluster, step).err()? {
            Stop::Finding(finding) => {
                self.has_finding = true;
                Some(finding)
            }
            Stop::Undecided(reason) => {
                self.undecided = Some(reason);
                None
            }
        }
    }

    fn audit(&self, audit: &mut Audit) {
        match self.undecided {
            Some(reason) => audit.paused(PROPERTY, reason),
            None => audit.checked(PROPERTY),
        }
    }
}
