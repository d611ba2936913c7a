//! The non-blocking phase: nodes crash in the middle of their work and stay down, and the others must finish without them.
//!
//! The other phases restart every node before they expect a decision, so a blocking protocol passes them. Here the
//! network is healthy and crashes are the only faults, as three-phase commit assumes.

use super::{Bench, Finding, PHASE_STEPS_MAX, Plan};
use crate::check::{Checkable, audit};
use crate::protocol::NodeId;
use crate::sim::step::Event;
use crate::sim::{Intervention, Problem, Unsynced};

/// Outages in one run.
const OUTAGES: u32 = 3;
/// The most steps to wait for unfinished work before an outage.
const WAIT_STEPS_MAX: u32 = 1_000;

impl<P: Checkable> Bench<P> {
    pub(super) fn keep_nodes_down(&mut self, plan: Plan) -> Result<(), Finding<P>> {
        let workload = self.cluster.workload();
        let mut outages = 0;
        while outages < OUTAGES {
            let Some(victim) = self.await_first_victim()? else { break };
            if outages == 0 {
                self.audit.checked(audit::NON_BLOCKING);
            }
            outages += 1;
            self.outage(victim, plan)?;
            self.repair()?;
            self.act(Intervention::Workload { workload })?;
        }
        if outages == 0 {
            self.audit.skipped(audit::NON_BLOCKING, "no node had unfinished work to interrupt");
        }
        Ok(())
    }

    /// Runs until a node writes or sends while work is unfinished. In three outages of four, that node is the leader.
    fn await_first_victim(&mut self) -> Result<Option<(NodeId, u16)>, Finding<P>> {
        let leader_only = self.stream.chance(750_000);
        let earliest = self.stream.between(20, 120) as u32;
        for waited in 0..WAIT_STEPS_MAX {
            self.step()?;
            let victim = self.log.eventful.take().filter(|(node, _)| {
                waited >= earliest && (!leader_only || self.cluster.leader() == Some(*node))
            });
            if victim.is_some() && P::unfinished(&self.cluster).is_some() {
                return Ok(victim);
            }
        }
        Ok(None)
    }

    /// Crashes `first`, then up to all but one node as they take over, and waits for the survivors to finish.
    fn outage(&mut self, first: (NodeId, u16), plan: Plan) -> Result<(), Finding<P>> {
        self.crash_while_sending(first)?;
        self.act(Intervention::Workload { workload: None })?;
        let mut crashes_left =
            self.stream.between(0, u64::from(self.cluster.setup().nodes.saturating_sub(2)));
        let crash_ppm = self.stream.between(50_000, 400_000) as u32;
        let deadline_us = self.cluster.now_us() + plan.patience_us;
        let steps_max = self.cluster.steps() + PHASE_STEPS_MAX;
        loop {
            let unfinished = P::unfinished(&self.cluster);
            if unfinished.is_none() && !self.survivors_await_messages() {
                return Ok(());
            }
            let is_over = self.cluster.now_us() > deadline_us
                || self.cluster.steps() > steps_max
                || match self.step() {
                    Err(Finding::Stopped(Problem::AtRest)) => true,
                    other => other.map(|()| false)?,
                };
            if is_over {
                return unfinished.map_or(Ok(()), |what| Err(self.blocked(&what)));
            }
            if let Some(victim) = self.log.eventful.take()
                && crashes_left > 0
                && self.stream.chance(crash_ppm)
            {
                crashes_left -= 1;
                self.crash_while_sending(victim)?;
            }
        }
    }

    /// Crashes a node that has just sent `sends` messages, any number of which never leave.
    fn crash_while_sending(&mut self, (node, sends): (NodeId, u16)) -> Result<(), Finding<P>> {
        let unsent = self.stream.between(0, u64::from(sends)) as u16;
        let unsynced = if self.stream.chance(250_000) { Unsynced::Kept } else { Unsynced::Lost };
        self.crash_between_sends(node, unsynced, unsent)
    }

    /// Whether a message is in flight that could give a running node new work.
    fn survivors_await_messages(&self) -> bool {
        self.cluster.queue().iter().any(|entry| match &entry.event {
            Event::Message(sent) => {
                sent.from.node().is_some() && sent.to.node().is_some_and(|to| self.cluster.node(to).is_some())
            }
            _ => false,
        })
    }

    fn blocked(&self, what: &str) -> Finding<P> {
        let down = self.nodes().filter(|node| self.cluster.node(*node).is_none());
        let down: Vec<String> = down.map(|node| node.to_string()).collect();
        Finding::Unsettled(format!("blocked with {} down: {what}", down.join(", ")))
    }
}
