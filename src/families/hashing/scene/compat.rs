//! What a [`Server`] has and a [`Dynamo`] lacks: the picture, its controls, the verdicts, and the scenarios that need the newer options.

use lamplight_scene::adjusting::Adjuster;
use lamplight_scene::conclusion::{Conclusion, Move};
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::Picture;
use lamplight_scene::scenario::FieldKind;
use lamplight_scene::scenario::preset::{Preset, Presets};
use lamplight_scene::settings::SettingValue;
use lamplight_sim::ClusterSetup;

use super::{adjusting, conclusion, picture};
use crate::protocol::store::{Dynamo, Options, Server, ServerOptions, Store, StoreOptions};
use crate::scenario;

/// [`Options`] or [`ServerOptions`].
#[allow(unreachable_pub, reason = "it bounds the implementations of public traits")]
pub trait SceneOptions: StoreOptions {
    const POINTS: &'static [(&'static str, &'static str)];
    const ADJUSTER: Option<Adjuster<Store<Self>>>;
    /// The options that a scenario file leaves out while they have these values.
    const OMITTED: &'static [(&'static str, SettingValue)];

    fn presets() -> Vec<Preset<Store<Self>>>;

    fn picture(moment: &Moment<'_, Store<Self>>) -> Option<Picture>;

    fn conclusion(_made: &Move<'_, Store<Self>>, _now: &Moment<'_, Store<Self>>) -> Option<Conclusion> {
        None
    }
}

impl<O: SceneOptions> Presets for Store<O> {
    const FIELD_KINDS: &'static [(&'static str, FieldKind)] = scenario::FIELD_KINDS;
    const NOUNS: &'static [lamplight_scene::names::Noun] = &[scenario::SERVER];
    const POINTS: &'static [(&'static str, &'static str)] = O::POINTS;

    fn presets() -> Vec<Preset<Self>> {
        O::presets()
    }
}

impl SceneOptions for ServerOptions {
    const POINTS: &'static [(&'static str, &'static str)] = scenario::POINTS;
    const ADJUSTER: Option<Adjuster<Server>> = Some(adjusting::ADJUSTER);
    const OMITTED: &'static [(&'static str, SettingValue)] =
        &[("token_range", SettingValue::Figure(0)), ("clients_ask_members", SettingValue::Switch(false))];

    fn presets() -> Vec<Preset<Server>> {
        scenario::presets()
    }

    fn picture(moment: &Moment<'_, Server>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn conclusion(made: &Move<'_, Server>, now: &Moment<'_, Server>) -> Option<Conclusion> {
        Some(conclusion::of(made, now))
    }
}

/// [`Preset::setup`] is a function pointer and cannot capture a position, so each scenario needs a function of its own.
fn setup<const POSITION: usize>() -> ClusterSetup<Dynamo> {
    let setup = scenario::presets().get(POSITION).map(|preset| (preset.setup)()).unwrap_or_default();
    let ClusterSetup { nodes, clients, options, network, disk, client, workload, chaos, script } = setup;
    ClusterSetup { nodes, clients, options: options.base, network, disk, client, workload, chaos, script }
}

macro_rules! setups {
    ($($position:literal)*) => { &[$(setup::<$position>),*] };
}

const SETUPS: &[fn() -> ClusterSetup<Dynamo>] = setups!(0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19);

impl SceneOptions for Options {
    const POINTS: &'static [(&'static str, &'static str)] = scenario::POINTS.split_at(SETUPS.len()).0;
    const ADJUSTER: Option<Adjuster<Dynamo>> = None;
    const OMITTED: &'static [(&'static str, SettingValue)] = &[];

    fn presets() -> Vec<Preset<Dynamo>> {
        let preset = |(Preset { name, title, look_for, seed, .. }, &setup)| Preset {
            name,
            title,
            look_for,
            seed,
            setup,
        };
        scenario::presets().into_iter().zip(SETUPS).map(preset).collect()
    }

    fn picture(_: &Moment<'_, Dynamo>) -> Option<Picture> {
        None
    }
}
