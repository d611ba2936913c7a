//! Brokers, producers and consumers keep the newest metadata, send heartbeats on time, and find the active controller.

use std::sync::Arc;

use lamplight_check::node_step::{NodeModel, Stop};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{EffectBody, Input, NodeId, NodeSet};

use super::process::{ProcessStep, Verdict, learn, replicas};
use super::rule_names::HEARTBEATS;
use crate::protocol::{Answer, Message, Metadata, Queue, Role, Timer};

pub(super) struct UplinkChecker {
    metadata: Arc<Metadata>,
    /// The last controller that sent current metadata.
    active: Option<NodeId>,
    /// The periodic requests since then, and the controllers that they went to.
    unanswered: u16,
    tried: NodeSet,
    has_heartbeats: bool,
}

impl NodeModel<Queue> for UplinkChecker {
    type Shared = ();
    const RULE: CheckedRule = HEARTBEATS;
    const CHECKS_DISKS: bool = false;

    fn start(step: &mut ProcessStep, _: Option<Self>, _: &mut ()) -> Result<Option<Self>, Stop> {
        Ok((step.id.0 < step.options.first_controller()).then(|| UplinkChecker {
            metadata: step.node.metadata().clone(),
            active: None,
            unanswered: 0,
            tried: NodeSet::EMPTY,
            has_heartbeats: false,
        }))
    }

    fn step(&mut self, step: &mut ProcessStep, _: &mut ()) -> Result<(), Stop> {
        if step.input.is_none() {
            check_initial(&self.metadata, step)?;
        }
        learn(step, &mut self.metadata);
        let (version, held) = (self.metadata.version, step.node.metadata().version);
        require!(
            held == version,
            "holds metadata version {held}, but the newest it received is {version}",
            "持有版本 {held} 的元数据，但它收到的最新版本是 {version}"
        );
        if let Some((from, Message::Metadata(metadata))) = step.message()
            && metadata.version == version
        {
            (self.active, self.unanswered, self.tried) = (Some(from), 0, NodeSet::EMPTY);
        }
        let polled = self.check_addressees(step)?;

        let is_first = match &step.node.0 {
            Role::Producer(_) => return Ok(()),
            Role::Broker(_) => !self.has_heartbeats && matches!(step.input, Some(Input::Synced(_))),
            _ => step.input.is_none(),
        };
        self.has_heartbeats |= is_first;
        let (is_due, interval_us) = (is_first || step.fired(Timer::Tick), step.options.heartbeat_us);
        require!(is_due || polled.is_empty(), "sends a heartbeat that is not due", "发送了不该发送的心跳");
        require!(
            !is_due || !polled.is_empty(),
            "does not send the heartbeat that is due",
            "没有发送应有的心跳"
        );
        require!(
            step.timer_set(Timer::Tick) == is_due.then_some(interval_us)
                && step.is_running(Timer::Tick) == self.has_heartbeats,
            "does not schedule its next heartbeat {interval_us} µs after its last one",
            "没有把下一次心跳安排在上一次的 {interval_us} µs 之后"
        );
        if let Some(Input::Request { client, .. }) = step.input {
            let refuses = |body: &_| matches!(body, EffectBody::Reply { answer: Answer::Unavailable, .. });
            require!(
                step.effects.iter().any(|effect| refuses(&effect.body)),
                "is not a producer, but does not refuse {client}'s command",
                "不是生产者，却没有拒绝 {client} 的命令"
            );
        }
        Ok(())
    }
}

impl UplinkChecker {
    /// Returns the controllers that get a periodic request in this step.
    fn check_addressees(&mut self, step: &ProcessStep) -> Result<NodeSet, String> {
        let first = step.options.first_controller();
        let mut polled = NodeSet::EMPTY;
        for (to, message) in step.sends() {
            match message {
                Message::BrokerRegistration(_)
                | Message::BrokerHeartbeat(..)
                | Message::GroupHeartbeat(_)
                | Message::MetadataRequest => {
                    polled.insert(to);
                }
                Message::AlterPartition(_) | Message::JoinGroup(..) | Message::OffsetCommit(_) => {
                    require!(
                        self.active.is_none_or(|active| active == to),
                        "sends a request to {to}, which is not the controller that responded last",
                        "把请求发给 {to}，但它不是最近响应的控制器"
                    );
                }
                _ => continue,
            }
            require!(
                (first..step.nodes).contains(&to.0),
                "sends a request to {to}, which is not a controller",
                "把请求发给 {to}，但它不是控制器"
            );
        }
        if polled.is_empty() {
            return Ok(polled);
        }
        if let Some(active) = self.active {
            require!(
                polled.contains(active),
                "leaves out {active}, the controller that responded last",
                "漏掉了最近响应的控制器 {active}"
            );
        }
        (self.unanswered, self.tried) = (self.unanswered + 1, self.tried.union(polled));
        let controllers = step.nodes - first;
        if self.unanswered == controllers {
            require!(
                self.tried.len() == controllers,
                "has not tried every controller in {controllers} requests without a response",
                "连续 {controllers} 次请求没有得到响应，却没有试遍所有控制器"
            );
            (self.unanswered, self.tried) = (0, NodeSet::EMPTY);
        }
        Ok(polled)
    }
}

/// The other checkers start from this version too.
fn check_initial(metadata: &Metadata, step: &ProcessStep) -> Verdict {
    for partition in 0..step.options.partitions {
        let state = metadata.partition(partition);
        require!(
            state.leader == replicas(step.options, partition).next()
                && state.isr == replicas(step.options, partition).collect()
                && metadata.group.offset(partition) == 0,
            "starts with metadata for p{partition} that does not follow from the options",
            "启动时 p{partition} 的元数据与选项不符"
        );
    }
    Ok(())
}
