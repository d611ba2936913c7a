//! What nodes are called in text: by role (`broker 2`) if they have one, and otherwise by address (`n2`).

use super::{Lang, Portray};
use crate::protocol::NodeId;

/// The reader's language and the names of the nodes. A [`Lang`] by itself names every node by its address.
pub trait Names {
    /// The reader's language.
    fn lang(&self) -> Lang;

    /// The name of a node.
    fn of(&self, node: NodeId) -> String;
}

impl Names for Lang {
    fn lang(&self) -> Lang {
        *self
    }

    fn of(&self, node: NodeId) -> String {
        node.to_string()
    }
}

/// Names nodes by [`Portray::role_name`].
#[derive(Debug)]
pub struct Roles<'a, P: Portray> {
    options: &'a P::Options,
    lang: Lang,
}

impl<'a, P: Portray> Roles<'a, P> {
    /// The names in a cluster with these options.
    pub fn new(options: &'a P::Options, lang: Lang) -> Self {
        Roles { options, lang }
    }
}

impl<P: Portray> Names for Roles<'_, P> {
    fn lang(&self) -> Lang {
        self.lang
    }

    fn of(&self, node: NodeId) -> String {
        P::role_name(node, self.options, self.lang)
            .unwrap_or_else(|| P::name_of(node, self.options, self.lang))
    }
}
