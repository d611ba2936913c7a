//! What may be expected of a run, derived from what it starts from, in one place.
//!
//! A scenario can force what would be a fault of the protocol in another one: its script loses a disk, so chance must
//! lose one less; its workload ends, so somebody has to ask on before anybody can be served; its clients are patient, so
//! whoever waits for them has to be more so; what it does late is part of it, so nothing is judged before. A verdict on
//! a scenario holds only if none of that counts against the protocol.

use super::Checkable;
use super::faults::FaultModel;
use crate::protocol::Participant;
use crate::sim::{ClusterSetup, Intervention, Workload};

/// How long a client with a request under way may take for one command, as a multiple of its own time-out: some nodes
/// that it asks are down or do not lead.
const ATTEMPTS: u64 = 12;

/// Where more than this is lost, what takes several messages in a row hardly ever succeeds.
const LOSS_PPM_MAX: u32 = 300_000;

/// How long it takes on average until another node has written down what it is sent, and has said so, in µs.
pub fn round_trip_us<P: Participant>(setup: &ClusterSetup<P>) -> u64 {
    let message_us = setup.network.latency_us_min.saturating_add(setup.network.jitter_us_mean);
    message_us.saturating_mul(2).saturating_add(setup.disk.sync_us_min.midpoint(setup.disk.sync_us_max))
}

/// What may be expected of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Expectations {
    /// When the script has done the last of what it does, in µs. Nothing is repaired before.
    pub script_ends_us: u64,
    /// Whether clients must be served once all is repaired, and the cluster come to rest. They need not be where the
    /// script itself takes more disks than the protocol survives, and where options rule progress out.
    pub progress: bool,
    /// Whether replicas must hold the same once the cluster has come to rest. They need not where options switch off
    /// what would find out that they differ.
    pub agreement: bool,
    /// How long that may take at least, in µs of virtual time.
    pub patience_us: u64,
}

impl Expectations {
    /// What may be expected of runs that start from this setup. Takes out of the faults and of the setup what would ask
    /// for more than the protocol promises; `commands` is how many commands of each client must be answered.
    pub fn settle<P: Checkable>(
        setup: &mut ClusterSetup<P>,
        faults: &mut FaultModel,
        commands: u64,
    ) -> Expectations {
        Self::settle_and_explain(setup, faults, commands).0
    }

    /// Like [`Expectations::settle`], and also returns the reason if progress is not expected.
    pub(crate) fn settle_and_explain<P: Checkable>(
        setup: &mut ClusterSetup<P>,
        faults: &mut FaultModel,
        commands: u64,
    ) -> (Expectations, Option<&'static str>) {
        // Chance is the check's own part: whatever chaos a script begins would go beyond what was drawn.
        setup.script.retain(|scripted| !matches!(scripted.act, Intervention::Chaos { .. }));
        let loses = |act: &_| matches!(act, Intervention::LoseDisk { .. } | Intervention::CorruptTail { .. });
        let lost = setup.script.iter().filter(|scripted| loses(&scripted.act)).count();
        let lost = u16::try_from(lost).unwrap_or(u16::MAX);
        let chaos = &mut faults.chaos;
        let most = if chaos.disks_out_max == 0 { chaos.disks_lost_max } else { chaos.disks_out_max };
        let left = most.saturating_sub(lost);
        if lost > 0 {
            // What is out of the script's making is out for as long as the faults last.
            (chaos.disks_lost_max, chaos.disks_out_max) = match chaos.disks_out_max {
                0 => (left, 0),
                _ if left == 0 => (0, 0),
                _ => (chaos.disks_lost_max, left),
            };
        }
        let client = setup.client;
        let think_us = setup.workload.map_or(0, |workload| workload.think_us_mean.saturating_mul(2));
        let command_us =
            (ATTEMPTS * client.timeout_us.saturating_add(client.backoff_us)).saturating_add(think_us);
        let no_progress = if lost > most {
            Some("the script loses more disks than the protocol tolerates")
        } else if setup.network.loss_ppm > LOSS_PPM_MAX {
            Some("the network loses more than 30% of all messages")
        } else if !P::promises_progress(setup) {
            Some("the protocol does not guarantee progress with these options, latencies and disks")
        } else {
            None
        };
        let expected = Expectations {
            script_ends_us: setup.script.iter().map(|scripted| scripted.at_us).max().unwrap_or(0),
            progress: no_progress.is_none(),
            agreement: P::promises_agreement(setup),
            patience_us: command_us.saturating_mul(commands),
        };
        (expected, no_progress)
    }
}

/// A workload that does not end before clients were served often enough: that of the run without its end, or an
/// ordinary one where there is none.
pub fn endless(workload: Option<Workload>) -> Option<Workload> {
    match workload {
        Some(Workload { commands_per_client: 0, .. }) => None,
        Some(ends) => Some(Workload { commands_per_client: 0, ..ends }),
        None => Some(Workload::default()),
    }
}
