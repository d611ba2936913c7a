//! The built-in scenarios of [`Raft`]: the first ones of [`Server`], which have fixed voters and read with ReadIndex.

use lamplight_scene::scenario::FieldKind;
use lamplight_scene::scenario::preset::{Preset, Presets};
use lamplight_sim::ClusterSetup;

use super::Raft;
use super::setup::narrow_or_invalid;
use crate::group::Server;

/// [`Preset::setup`] is a function pointer and cannot capture a position, so each scenario needs a function of its own.
fn setup<const POSITION: usize>() -> ClusterSetup<Raft> {
    narrow_or_invalid(Server::presets().get(POSITION).map(|preset| (preset.setup)()))
}

macro_rules! setups {
    ($($position:literal)*) => { &[$(setup::<$position>),*] };
}

const SETUPS: &[fn() -> ClusterSetup<Raft>] =
    setups!(0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21);

impl Presets for Raft {
    const FIELD_KINDS: &'static [(&'static str, FieldKind)] = Server::FIELD_KINDS;
    const POINTS: &'static [(&'static str, &'static str)] = Server::POINTS.split_at(SETUPS.len()).0;

    fn presets() -> Vec<Preset<Raft>> {
        let presets = Server::presets().into_iter().zip(SETUPS);
        presets
            .map(|(Preset { name, title, look_for, seed, .. }, &setup)| Preset {
                name,
                title,
                look_for,
                seed,
                setup,
            })
            .collect()
    }
}
