//! Commands beyond the steady workload.
//!
//! Saved runs depend on [`crate::protocol::Commands::random_command`], so it cannot change. The commands of
//! [`Checkable::draw_command`] are issued as interventions instead, and a failure's link contains them.

use super::{Bench, Finding};
use crate::check::Checkable;
use crate::protocol::ClientId;
use crate::sim::Intervention;
use crate::sim::random::Stream;

/// The most drawn commands in one run. It keeps a failure's link within the limits on size and interventions.
const COMMANDS_MAX: u32 = 500;
/// The share of commands that are drawn, in parts per million; each run picks one. A drawn command is issued without
/// think time, so a high share also makes the clients busier.
const SHARES_PPM: [u32; 4] = [0, 150_000, 400_000, 700_000];

/// The source of a run's drawn commands.
pub(super) struct WideCommands {
    stream: Stream,
    share_ppm: u32,
    left: u32,
}

impl WideCommands {
    pub(super) fn new(mut stream: Stream, enabled: bool) -> WideCommands {
        let at = stream.between(0, SHARES_PPM.len() as u64 - 1) as usize;
        let share_ppm = SHARES_PPM.get(at).copied().filter(|_| enabled).unwrap_or(0);
        WideCommands { stream, share_ppm, left: COMMANDS_MAX }
    }
}

impl<P: Checkable> Bench<P> {
    /// May give each client its first command. In a single-decree protocol, only the first commands can be chosen.
    pub(super) fn issue_first_commands(&mut self) -> Result<(), Finding<P>> {
        if self.cluster.workload().is_none_or(|workload| workload.begins_at_us > 0) {
            return Ok(());
        }
        (0..self.cluster.setup().clients).try_for_each(|client| self.issue_command(ClientId(client)))
    }

    /// May give the next command to a client that has just received its final reply.
    pub(super) fn issue_next_command(&mut self) -> Result<(), Finding<P>> {
        self.log.finished.take().map_or(Ok(()), |client| self.issue_command(client))
    }

    fn issue_command(&mut self, client: ClientId) -> Result<(), Finding<P>> {
        let wide = &mut self.wide;
        if wide.left == 0 || !wide.stream.chance(wide.share_ppm) {
            return Ok(());
        }
        let history = self.log.examiner.clients().operations();
        if let Some(command) = P::draw_command(&self.cluster, client, history, &mut wide.stream) {
            wide.left -= 1;
            self.act(Intervention::Command { client, command })?;
        }
        Ok(())
    }
}
