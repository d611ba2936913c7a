//! The commands of a workload for Multi-Paxos.

use lamplight_protocol::{ClientId, Commands};

use super::{Command, MultiPaxos};

impl Commands for MultiPaxos {
    fn random_command(client: ClientId, _: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        Command::random(client, keys, random)
    }
}
