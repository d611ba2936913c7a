//! Lets one implementation serve [`Dynamo`](super::Dynamo), with the released [`Options`], and [`Server`](super::Server).

use std::borrow::Cow;
use std::fmt::Debug;
use std::sync::Arc;

use lamplight_protocol::NodeId;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::options::{BreakRules, Options};
use super::server_options::{KeyValue, ServerOptions};
use super::topology::{KeyToken, Topology};
use crate::protocol::Algorithm;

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

impl StoreOptions for Options {
    fn base(&self) -> &Options {
        self
    }

    fn base_mut(&mut self) -> &mut Options {
        self
    }

    fn whole(&self) -> Cow<'_, ServerOptions> {
        Cow::Owned(self.clone().into())
    }
}

/// Declares the form in which [`ServerOptions`] is read. With `serde(flatten)`, an error would lose its position in the file,
/// and an unknown field its list of the known ones.
macro_rules! flat_options {
    ($([$($field:ident: $type:ty,)*] => $part:ident: $struct:ident,)* $($own:ident: $own_type:ty,)*) => {
        #[derive(Deserialize)]
        #[serde(default, deny_unknown_fields, expecting = "struct Options")]
        pub(super) struct FlatOptions {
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
