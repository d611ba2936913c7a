//! What a family composes its picture from.

use std::cell::OnceCell;
use std::rc::Rc;

use super::circle::Circle;
use super::names::{Roles, phrase};
use super::picture::Picture;
use super::recovered::RecoveryCache;
use super::{Lang, Portray};
use crate::protocol::NodeId;
use crate::sim::Cluster;
use crate::sim::step::{Body, Event};

/// With more messages in flight than this, none has a pill with a key field.
const GISTS_MAX: usize = 60;

/// A cluster at the cursor.
#[derive(Debug)]
#[non_exhaustive]
pub struct Moment<'a, P: Portray> {
    /// The cluster.
    pub cluster: &'a Cluster<P>,
    /// The result of `Portray::circle`.
    pub circle: Option<&'a Circle>,
    /// The reader's language.
    pub lang: Lang,
    /// Replaying a disk is expensive, so it happens only for nodes that the picture asks for.
    recovered: Vec<OnceCell<Option<Rc<P>>>>,
    cache: &'a RecoveryCache<P>,
}

impl<P: Portray> Moment<'_, P> {
    /// The protocol's options.
    pub fn options(&self) -> &P::Options {
        &self.cluster.setup().options
    }

    /// All nodes, whether they are up or not.
    pub fn node_ids(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<P> {
        (0..self.cluster.setup().nodes).map(NodeId)
    }

    /// A node's process, or while it is down, the process that would start from its disk.
    pub fn state(&self, node: NodeId) -> Option<&P> {
        self.cluster.node(node).or_else(|| {
            self.recovered
                .get(node.index())?
                .get_or_init(|| self.cache.process(self.cluster, node))
                .as_deref()
        })
    }

    /// The messages in flight between nodes, each with its sender and receiver.
    pub fn in_flight(&self) -> impl Iterator<Item = (NodeId, NodeId, &P::Message)> {
        self.cluster.queue().iter().filter_map(|entry| {
            let Event::Message(envelope) = &entry.event else { return None };
            let Body::Peer(message) = &envelope.body else { return None };
            Some((envelope.from.node()?, envelope.to.node()?, message))
        })
    }
}

/// The family's picture, with the key fields of the messages in flight.
pub(crate) fn picture<P: Portray>(
    cluster: &Cluster<P>,
    circle: Option<&Circle>,
    cache: &RecoveryCache<P>,
    lang: Lang,
) -> Option<Picture> {
    let recovered = (0..cluster.setup().nodes).map(|_| OnceCell::new()).collect();
    let mut picture = P::picture(&Moment { cluster, circle, lang, recovered, cache })?;
    let bodies = || {
        cluster.queue().iter().filter_map(|entry| match &entry.event {
            Event::Message(envelope) => Some((entry.id, &envelope.body)),
            _ => None,
        })
    };
    if bodies().nth(GISTS_MAX).is_none() {
        let names = Roles::in_cluster(cluster.setup(), lang);
        let gist = |body: &Body<P>| match body {
            Body::Peer(message) => P::message_gist(message, lang),
            Body::Request { command, .. } => P::command_text(command),
            Body::Answer { answer, .. } => phrase(&names, &|names| P::named_answer(answer, names)),
        };
        picture.gists = bodies().map(|(id, body)| (id, gist(body))).collect();
    }
    Some(picture)
}
