//! A protocol's names for its nodes: by role (`broker 2`) if they have one, and otherwise by address (`n2`).

use lamplight_draw::renaming::{Alias, Renaming};
pub use lamplight_scenario::names::{
    Form, Names, WithArticles, around, around_both, as_name, phrase, sentence, with_article,
};
pub use lamplight_scenario::role_names::RoleNames;
use lamplight_scenario::script::{Guide, MachineName};

use super::model::{SpaceTime, Stage, Table};
use super::{Lang, Portray};
use crate::protocol::{NodeId, RuleSet};
use crate::sim::{Address, ClusterSetup};

/// Names nodes by [`Portray::role_name`].
#[derive(Debug)]
pub struct Roles<'a, P: Portray> {
    options: &'a P::Options,
    /// The size of the cluster, if it is known.
    nodes: Option<u16>,
    lang: Lang,
}

impl<'a, P: Portray> Roles<'a, P> {
    /// The names that follow from these options alone.
    pub fn new(options: &'a P::Options, lang: Lang) -> Self {
        Roles { options, nodes: None, lang }
    }

    /// The names in a cluster with this setup.
    pub fn in_cluster(setup: &'a ClusterSetup<P>, lang: Lang) -> Self {
        Roles { options: &setup.options, nodes: Some(setup.nodes), lang }
    }
}

impl<P: Portray> Names for Roles<'_, P> {
    fn lang(&self) -> Lang {
        self.lang
    }

    fn of(&self, node: NodeId) -> String {
        self.role(node).unwrap_or_else(|| P::name_of(node, self.options, self.lang))
    }

    fn role(&self, node: NodeId) -> Option<String> {
        match self.nodes {
            Some(nodes) => P::role_name_among(node, nodes, self.options, self.lang),
            None => P::role_name(node, self.options, self.lang),
        }
    }

    fn form(&self, node: NodeId) -> Form {
        let form = |_| P::role_form(node, self.nodes.unwrap_or_default(), self.options, self.lang);
        self.role(node).map_or(Form::Proper, form)
    }

    fn broken_rules(&self) -> RuleSet {
        P::broken_rules(self.options)
    }
}

/// The role names of a cluster of `nodes` nodes. A [`Portray::name_of`] that is not the address counts as one.
pub fn role_names<P: Portray>(nodes: u16, options: &P::Options) -> RoleNames {
    let own_name =
        |node, lang| Some(P::name_of(node, options, lang)).filter(|name| *name != node.to_string());
    RoleNames::new(nodes, &|node, lang| {
        P::role_name_among(node, nodes, options, lang).or_else(|| own_name(node, lang))
    })
    .with_groups(RoleNames::new(nodes, &|node, lang| P::group_name(node, nodes, options, lang)))
    .with_forms(&|node| P::role_form(node, nodes, options, Lang::En))
}

/// The names that a script gives to machines.
#[doc(hidden)]
pub fn renaming(guide: &Guide, roles: &dyn Fn() -> RoleNames, lang: Lang) -> Renaming {
    let roles = std::cell::LazyCell::new(roles);
    let alias = |MachineName { address, name }: &MachineName| {
        let role = address.node().and_then(|node| roles.get(node, lang)).map(str::to_owned);
        Alias {
            address: *address,
            usual: role.into_iter().chain([address.to_string()]).collect(),
            name: name.clone(),
        }
    };
    Renaming(guide.names.iter().map(alias).collect())
}

/// The stage with role names for its parties, for a reader. Programs look parties up by the name that they had.
pub fn named_stage(mut stage: Stage, roles: &RoleNames, lang: Lang) -> Stage {
    for party in &mut stage.parties {
        if let Some(name) = party.address.node().and_then(|node| roles.get(node, lang)) {
            name.clone_into(&mut party.name);
        }
    }
    stage
}

/// The tables with role names for the rows that are named after a node, for a reader. Programs look rows up by address.
pub fn named_tables(mut tables: Vec<Table>, roles: &RoleNames, lang: Lang) -> Vec<Table> {
    for row in tables.iter_mut().flat_map(|table| &mut table.rows) {
        let node = row.address.and_then(Address::node).filter(|node| row.name == node.to_string());
        if let Some(name) = node.and_then(|node| roles.get(node, lang)) {
            name.clone_into(&mut row.name);
        }
    }
    tables
}

/// Gives each lane of a diagram the role name of its node, or else its party's name on the stage.
pub fn name_lanes(data: &mut SpaceTime, stage: &Stage, roles: &RoleNames, lang: Lang) {
    lamplight_draw::diagram::name_lanes(data, stage);
    for lane in &mut data.lanes {
        if let Some(name) = lane.address.node().and_then(|node| roles.get(node, lang)) {
            name.clone_into(&mut lane.name);
        }
    }
}
