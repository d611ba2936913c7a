//! The store's `Server` of release 09c41c5b gets its traits through hidden ones, which rustdoc's record leaves out.
//! This file passes by compiling.

use lamplight_check::Checkable;
use lamplight_hashing::Server;
use lamplight_hashing::protocol::store::ServerOptions;
use lamplight_protocol::{Commands, Participant, Watched};
use lamplight_scene::Portray;
use lamplight_scene::scenario::Presets;

const fn has_its_traits<P>()
where
    P: Participant<Options = ServerOptions> + Commands + Watched + Checkable + Presets + Portray,
{
}

const _: () = has_its_traits::<Server>();
