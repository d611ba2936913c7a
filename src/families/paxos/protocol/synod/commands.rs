//! The values that clients of the Synod bring.

use std::sync::Arc;

use lamplight_protocol::{ClientId, Commands};

use super::{Command, Synod};

impl Commands for Synod {
    fn random_command(client: ClientId, _: u16, _: u16, random: &mut dyn rand::Rng) -> Command {
        Command::Propose { value: Arc::from(format!("{client}.{}", random.next_u32() % 10_000)) }
    }
}
