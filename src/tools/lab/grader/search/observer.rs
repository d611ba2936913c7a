//! What the adversary sees of a program's steps.

use lamplight_check::adversary::Adversary;
use lamplight_check::history::OperationLog;
use lamplight_protocol::{EffectBody, NodeId, Participant};
use lamplight_sim::{Address, Cluster, EventId, Happening, Step, Watcher};
use serde::{Deserialize, Serialize};

use super::filters::{Sent, bit_of};
use super::plan::{Activity, OPENING_KIND};
use super::tally::Tally;
use crate::node::{Answer, Foreign, Message};
use crate::request::Request;

/// Later kinds of message, or of response, count as one.
const KINDS_MAX: usize = 32;

/// Something that leaves a node, by the number of its kind.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Output {
    Message(u8),
    Response(u8),
}

/// Numbers types in the order of their first use, so that no name matters.
#[derive(Default)]
struct Kinds(Vec<String>);

impl Kinds {
    fn number(&mut self, name: &str) -> u8 {
        let position = self.0.iter().position(|known| known == name).unwrap_or(self.0.len());
        if position == self.0.len() && position < KINDS_MAX {
            self.0.push(name.to_owned());
        }
        position as u8
    }

    fn of_message(&mut self, message: &Message) -> u8 {
        // Only the types that the source spells out have a name.
        let parsed = (Foreign::message_kind(message) == 0).then(|| message.body.kind());
        self.number(parsed.as_deref().unwrap_or(Foreign::message_kind_name(message)))
    }
}

#[derive(Default)]
pub(super) struct Observer {
    /// The node of the last step, and what it did.
    pub node: Option<NodeId>,
    pub activities: Vec<Activity>,
    pub outputs: Vec<Output>,
    /// The messages between nodes that the filters have not seen yet.
    pub sent: Vec<Sent>,
    pub messages: u32,
    pub tally: Tally,
    pub history: OperationLog<Foreign>,
    pub tactics: Option<Adversary<Foreign>>,
    /// For each effect of the last step, the receiver and the kind of its message.
    sends: Vec<Option<(NodeId, u8)>>,
    message_kinds: Kinds,
    response_kinds: Kinds,
}

impl Observer {
    pub(super) fn forget_kinds(&mut self) {
        self.message_kinds = Kinds::default();
    }
}

impl Watcher<Foreign> for Observer {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Foreign>, step: &Step<'_, Foreign>) {
        self.history.step(cluster, step);
        if let Some(tactics) = &mut self.tactics {
            tactics.observe(cluster, step);
        }
        self.node = step.party.and_then(Address::node);
        self.activities.clear();
        self.outputs.clear();
        self.sends.clear();
        for effect in step.effects {
            let mut send = None;
            match &effect.body {
                EffectBody::Send { to, message } => {
                    let kind = self.message_kinds.of_message(message);
                    send = Some((*to, kind));
                    self.activities.push(Activity::Sends);
                    if Some(*to) != self.node {
                        let is_opening = bit_of(kind) == OPENING_KIND;
                        self.activities.push(if is_opening { Activity::Opens } else { Activity::Proceeds });
                        self.outputs.push(Output::Message(kind));
                    }
                }
                EffectBody::Reply { answer, .. } => {
                    self.activities.extend([Activity::Responds, Activity::Opens, Activity::Proceeds]);
                    if let Answer::Response(body) = answer {
                        self.outputs.push(Output::Response(self.response_kinds.number(&body.kind())));
                    }
                }
                EffectBody::Append { .. } | EffectBody::Rewrite { .. } => {
                    self.activities.push(Activity::Appends)
                }
                _ => {}
            }
            self.sends.push(send);
        }
        let has_unsynced = self.activities.contains(&Activity::Appends)
            || self.node.and_then(|node| cluster.host(node)).is_some_and(|host| host.disk.has_unsynced());
        if has_unsynced && self.activities.iter().any(|it| *it != Activity::Appends) {
            self.activities.push(Activity::SendsUnsynced);
        }
        if let Happening::Answered { command, answer, .. } = step.happening {
            let workload = cluster.setup().options.workload;
            let is_served = matches!((Request::of(command, workload), answer),
                (Some(request), Answer::Response(body)) if request.read_response(body, workload).is_ok());
            self.tally.counts.operations += u32::from(is_served);
            *self.tally.served.entry(command.kind()).or_default() |= is_served;
        }
    }

    fn sent(&mut self, effect: usize, event: EventId) {
        if let (Some(from), Some(&Some((to, kind)))) = (self.node, self.sends.get(effect)) {
            self.messages += u32::from(from != to);
            self.sent.push(Sent { event, from, to, kind });
        }
    }
}
