//! The steady workload: transfers between the accounts, and reads of all balances.

use std::ops::Range;

use lamplight_protocol::{ClientId, Commands};

use super::{Command, Key, Options, Transactions};

const AMOUNT_MAX: u32 = 30;

fn draw(options: &Options, random: &mut dyn rand::Rng) -> Command {
    let keys: Vec<Key> = options.account_keys().collect();
    let mut below = |bound: usize| random.next_u32() as usize % bound.max(1);
    let (from, distance) = (below(keys.len()), 1 + below(keys.len().saturating_sub(1)));
    match (keys.get(from), keys.get((from + distance) % keys.len().max(1))) {
        (Some(&from), Some(&to)) if below(4) != 0 => {
            Command::Transfer { from, to, amount: 1 + below(AMOUNT_MAX as usize) as u32 }
        }
        _ => Command::Read { keys },
    }
}

impl Commands for Transactions {
    fn random_command(_: ClientId, _: u16, _: u16, random: &mut dyn rand::Rng) -> Command {
        draw(&Options::default(), random)
    }

    fn workload_command(
        options: &Options,
        _: ClientId,
        _: u32,
        _: u16,
        _: u16,
        random: &mut dyn rand::Rng,
    ) -> Option<Command> {
        Some(draw(options, random))
    }

    fn client_targets(_: u16, options: &Options) -> Range<u16> {
        0..options.gateways
    }
}
