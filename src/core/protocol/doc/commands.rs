// The impl of `commands.md`, for the other examples to include.

use lamplight_protocol::*;

impl Commands for Max {
    fn random_command(_: ClientId, _nodes: u16, _keys: u16, random: &mut dyn rand::Rng) -> u32 {
        1 + random.next_u32() % 100
    }
}
