//! The options of a [`Server`](super::Server). The released [`Options`] is exhaustive, so newer options are added here.

use std::borrow::Cow;
use std::fmt::Debug;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use lamplight_protocol::key_value::TEXT_BYTES_MAX;
use lamplight_protocol::{Invalid, NodeId, Problem};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::options::{BreakRules, Options};
use super::topology::{KeyToken, Topology, repeated_key};
use crate::protocol::Algorithm;

/// The most keys in [`ServerOptions::initial_data`]. Each is a part of a run's link.
pub(crate) const INITIAL_DATA_MAX: usize = 200;

/// Options for the Dynamo-style store. All nodes use the same values.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "StoreOptions"))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ServerOptions {
    /// The options that [`Dynamo`](super::Dynamo) has too.
    #[serde(flatten)]
    pub base: Options,
    /// The servers' names and tokens.
    #[serde(flatten)]
    pub topology: Topology,
    /// Nodes that wait for a `join` operation, although `initial_members` includes them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub spares: Vec<NodeId>,
    /// Keys that the store starts with, in addition to `initial_keys`, such as `[{"key": "a", "value": "1"}]`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = INITIAL_DATA_MAX)))]
    pub initial_data: Vec<KeyValue>,
    /// Whether clients send requests only to the ring's current members, like a client that polls the membership (Dynamo §6.4).
    /// Otherwise they also ask nodes outside the ring, which forward the requests.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub clients_ask_members: bool,
}

/// A key with its value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct KeyValue {
    /// The key.
    pub key: Arc<str>,
    /// Its value.
    pub value: Arc<str>,
}

/// Declares the form in which [`ServerOptions`] is read. With `serde(flatten)`, an error would lose its position in the file,
/// and an unknown field its list of the known ones.
macro_rules! flat_options {
    ($([$($field:ident: $type:ty,)*] => $part:ident: $struct:ident,)* $($own:ident: $own_type:ty,)*) => {
        #[derive(Deserialize)]
        #[serde(default, deny_unknown_fields, expecting = "struct Options")]
        struct FlatOptions {
            $($($field: $type,)*)*
            $($own: $own_type,)*
        }

        impl Default for FlatOptions {
            fn default() -> Self {
                let ServerOptions { $($part: $struct { $($field,)* },)* $($own,)* } = ServerOptions::default();
                FlatOptions { $($($field,)*)* $($own,)* }
            }
        }

        impl From<FlatOptions> for ServerOptions {
            fn from(FlatOptions { $($($field,)*)* $($own,)* }: FlatOptions) -> Self {
                ServerOptions { $($part: $struct { $($field,)* },)* $($own,)* }
            }
        }
    };
}

flat_options! {
    [
        replicas: u16,
        read_quorum: u16,
        write_quorum: u16,
        algorithm: Algorithm,
        virtual_nodes: u32,
        weights: Vec<u32>,
        initial_members: u16,
        initial_keys: u32,
        sloppy_quorum: bool,
        hinted_keys_max: u32,
        read_repair: bool,
        read_load_factor_thousandths: u32,
        gossip_interval_us: u64,
        suspect_after_us: u64,
        replica_timeout_us: u64,
        anti_entropy_interval_us: u64,
        handoff_interval_us: u64,
        chunk_keys: u32,
        compact_every_records: u32,
        vector_entries_max: u32,
        tombstone_grace_us: u64,
        break_rules: BreakRules,
    ] => base: Options,
    [
        server_names: Vec<Arc<str>>,
        tokens: Vec<u64>,
        token_range: u64,
        key_tokens: Vec<KeyToken>,
        racks: Vec<Arc<str>>,
    ] => topology: Topology,
    spares: Vec<NodeId>,
    initial_data: Vec<KeyValue>,
    clients_ask_members: bool,
}

impl<'de> Deserialize<'de> for ServerOptions {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        FlatOptions::deserialize(deserializer).map(Self::from)
    }
}

impl From<Options> for ServerOptions {
    fn from(base: Options) -> Self {
        ServerOptions { base, ..ServerOptions::default() }
    }
}

impl Deref for ServerOptions {
    type Target = Options;

    fn deref(&self) -> &Options {
        &self.base
    }
}

impl DerefMut for ServerOptions {
    fn deref_mut(&mut self) -> &mut Options {
        &mut self.base
    }
}

/// [`Options`] or [`ServerOptions`].
#[doc(hidden)]
pub trait StoreOptions:
    Clone + PartialEq + Debug + Default + Serialize + DeserializeOwned + From<Options> + 'static
{
    /// What both types have.
    fn base(&self) -> &Options;

    /// The same, to be changed.
    fn base_mut(&mut self) -> &mut Options;

    /// These options, with the defaults of those that they lack.
    fn whole(&self) -> Cow<'_, ServerOptions>;

    /// See [`ServerOptions::clients_ask_members`].
    fn clients_ask_members(&self) -> bool {
        false
    }

    /// The topology, if these options have one.
    fn topology_mut(&mut self) -> Option<&mut Topology> {
        None
    }
}

impl StoreOptions for ServerOptions {
    fn topology_mut(&mut self) -> Option<&mut Topology> {
        Some(&mut self.topology)
    }

    fn clients_ask_members(&self) -> bool {
        self.clients_ask_members
    }

    fn base(&self) -> &Options {
        &self.base
    }

    fn base_mut(&mut self) -> &mut Options {
        &mut self.base
    }

    fn whole(&self) -> Cow<'_, ServerOptions> {
        Cow::Borrowed(self)
    }
}

impl ServerOptions {
    /// Whether a node is a member at the start.
    pub fn is_initial_member(&self, node: NodeId) -> bool {
        self.base.is_initial_member(node) && !self.spares.contains(&node)
    }

    /// Whether a cluster of `nodes` can be run with these options.
    ///
    /// # Errors
    /// All that is wrong, one line for each option.
    pub fn validate(&self, nodes: u16) -> Result<(), Vec<Invalid>> {
        let mut wrong = self.base.validate(nodes).err().unwrap_or_default();
        wrong.extend(self.topology.problems(nodes, self));
        wrong.extend(self.spare_problem(nodes).map(|problem| Invalid::new("spares", problem)));
        wrong.extend(self.data_problem().map(|problem| Invalid::new("initial_data", problem)));
        if wrong.is_empty() { Ok(()) } else { Err(wrong) }
    }

    fn spare_problem(&self, nodes: u16) -> Option<Problem> {
        if self.spares.len() > nodes.into() {
            return Some(Problem::MoreThanNodes);
        }
        if let Some(node) = self.spares.iter().find(|node| node.0 >= nodes) {
            return Some(Problem::NoSuchNode { node: node.0, nodes });
        }
        let has_no_member = (0..nodes).all(|node| !self.is_initial_member(NodeId(node)));
        (has_no_member && !self.spares.is_empty())
            .then(|| Problem::custom("must leave at least one member", "必须至少留下一个成员"))
    }

    fn data_problem(&self) -> Option<Problem> {
        let count = self.initial_data.len();
        if count > INITIAL_DATA_MAX {
            return Some(Problem::TooMany { count, most: INITIAL_DATA_MAX });
        }
        if self.initial_data.iter().any(|it| it.key.len().max(it.value.len()) > TEXT_BYTES_MAX) {
            return Some(Problem::custom(
                &format!("has a key or value of more than {TEXT_BYTES_MAX} bytes"),
                &format!("中有超过 {TEXT_BYTES_MAX} 字节的键或值"),
            ));
        }
        repeated_key(self.initial_data.iter().map(|entry| &entry.key))
    }
}
