//! What the monitor cannot see: whether writes, disks and messages back what a node says.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::node_step::{NodeModel, Stop, Under};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{ClientId, EffectBody, Input, NodeId, NodeSet, RequestId};
use lamplight_raft::protocol::group;
use lamplight_sim::{Cluster, Step};

use super::disks::stored_logs;
use super::process::{ProcessStep, Verdict};
use super::rule_names::{
    CLEAN_ELECTIONS, CLIENT_RESPONSES, COMMIT_FIRST, DURABLE_METADATA, FENCING, RECOVERY, REPLICATION,
};
use crate::protocol::{
    Acks, Answer, Command, Delivery, Fetch, Item, Message, Metadata, Queue, Reason, Record, Role,
};

/// The most records, and requests to one producer, that are remembered. It exceeds what the partitions can hold.
const TRACKED_MAX: usize = 1 << 20;

#[derive(Default)]
pub(super) struct Disks {
    /// The brokers that have ever written a record, by partition, producer and serial number.
    writers: BTreeMap<(u8, u64, u32), NodeSet>,
    /// The highest metadata version that has ever been durable on each controller.
    versions: BTreeMap<NodeId, u64>,
    /// The highest offset of each partition in any such version.
    offsets: Vec<u64>,
    /// How many truncations are not durable yet, by broker and partition.
    truncations: BTreeMap<(NodeId, u8), u32>,
}

impl Disks {
    fn check_copies(&self, step: &ProcessStep) -> Verdict {
        let min = step.options.min_insync_replicas;
        for effect in step.effects {
            let (partition, item, needed) = match (&effect.body, effect.why) {
                (EffectBody::Send { message: Message::ProduceResponse(produce, Ok(_)), .. }, _) => {
                    (produce.partition, produce.item, if step.options.acks == Acks::All { min } else { 1 })
                }
                (EffectBody::Note, Reason::Processes { partition, item, .. }) => (partition, item, min),
                _ => continue,
            };
            let copies =
                self.writers.get(&(partition, item.producer, item.serial)).map_or(0, |nodes| nodes.len());
            require!(
                copies >= needed,
                "treats {item} of p{partition} as stored, but only {copies} of the required {needed} brokers have written it",
                "把 p{partition} 的 {item} 当作已存储，但需要 {needed} 个 broker 写入它，实际只有 {copies} 个"
            );
        }
        Ok(())
    }

    /// Otherwise a crash can bring back deleted records of a newer epoch, and with them win a recovery election.
    fn check_truncations(&mut self, step: &ProcessStep) -> Verdict {
        for effect in step.effects {
            match effect.body {
                EffectBody::Append { record: Record::Truncate(partition, _) } => {
                    *self.truncations.entry((step.id, partition)).or_default() += 1;
                }
                EffectBody::Send { message: Message::Fetch(Fetch { partition, .. }), .. } => require!(
                    self.truncations.get(&(step.id, partition)).is_none_or(|count| *count == 0),
                    "fetches p{partition} before its truncation is durable",
                    "在截断持久化之前就拉取 p{partition}"
                ),
                _ => {}
            }
        }
        Ok(())
    }

    fn check_commit_first(&self, step: &ProcessStep) -> Verdict {
        for effect in step.effects.iter().filter(|_| step.options.delivery == Delivery::AtMostOnce) {
            let Reason::Processes { partition, offset, .. } = effect.why else { continue };
            require!(
                self.offsets.get(usize::from(partition)) > Some(&offset),
                "processes offset {offset} of p{partition} before its commit is durable, so a crash can repeat it",
                "在位移提交持久化之前就处理了 p{partition} 的位移 {offset}，崩溃后可能重复处理"
            );
        }
        Ok(())
    }

    fn check_metadata(&self, step: &ProcessStep) -> Verdict {
        let controllers = usize::from(step.nodes - step.options.first_controller());
        for (to, message) in step.sends() {
            let Message::Metadata(metadata) = message else { continue };
            let version = metadata.version;
            let copies = self.versions.values().filter(|durable| **durable >= version).count();
            require!(
                version == 0 || 2 * copies > controllers,
                "sends metadata version {version} to {to}, but only {copies} of {controllers} controllers have flushed it",
                "把版本 {version} 的元数据发给 {to}，但 {controllers} 个控制器中只有 {copies} 个已将它刷盘"
            );
        }
        Ok(())
    }
}

/// The monitor excuses what a broker lacks after a power loss. This rule keeps that to what the disk has lost.
fn check_recovery(step: &ProcessStep) -> Verdict {
    let Some(broker) = step.node.broker() else { return Ok(()) };
    for (partition, stored) in (0..).zip(stored_logs(step)) {
        require!(
            broker.replica(partition).is_none_or(|replica| replica.log.iter_from(0).eq(&stored)),
            "recovers a log of p{partition} that differs from the one on its disk",
            "恢复出的 p{partition} 日志与磁盘上的不同"
        );
    }
    Ok(())
}

/// The monitor excuses the loss in an unclean election. This rule keeps that a last resort.
fn check_election(partition: u8, old: &Metadata, new: &Metadata) -> Verdict {
    let eligible = old.partition(partition).isr.union(old.partition(partition).elr);
    let Some(leader) = new.partition(partition).leader else { return Ok(()) };
    let is_available = |id| !new.broker(id).is_fenced && new.broker(id).epoch == old.broker(id).epoch;
    require!(
        eligible.contains(leader) || !eligible.iter().any(is_available),
        "elects {leader} in p{partition}, although a broker of the ISR or ELR is available",
        "在 ISR 或 ELR 中仍有可用 broker 时，选举 {leader} 为 p{partition} 的 Leader"
    );
    Ok(())
}

fn check_isr_change(old: &Metadata, new: &Metadata, step: &ProcessStep) -> Verdict {
    let Some((_, Message::AlterPartition(request))) = step.message() else { return Ok(()) };
    let (partition, before) = (request.partition, old.partition(request.partition));
    let is_same_process = request.joins_in.is_none_or(|epoch| epoch == old.broker(request.follower).epoch);
    let (was_in, is_in) =
        (before.isr.contains(request.follower), new.partition(partition).isr.contains(request.follower));
    // A controller may fence a silent broker in any step.
    let is_applied = was_in != is_in && (is_in || !new.broker(request.follower).is_fenced);
    require!(
        !is_applied || (request.epoch == before.epoch && is_same_process),
        "changes the ISR of p{partition} for a request with a stale partition or broker epoch",
        "按分区纪元或 broker 纪元已过期的请求修改了 p{partition} 的 ISR"
    );
    Ok(())
}

/// A coordinator may store a commit later, as in a batch. The model rule `queue/group` requires it at once.
fn check_offset(partition: u8, old: &Metadata, new: &Metadata, commits: &mut BTreeSet<(u8, u64)>) -> Verdict {
    let owners = new.group.members.iter().filter(|member| member.partitions.contains(&partition));
    require!(
        owners.count() <= 1,
        "assigns p{partition} to two consumers",
        "把 p{partition} 分配给了两个消费者"
    );
    let offset = new.group.offset(partition);
    require!(
        commits.remove(&(partition, offset)) || offset == old.group.offset(partition),
        "stores offset {offset} for p{partition} without a commit from its owner in the current generation",
        "为 p{partition} 保存了位移 {offset}，但它并非来自当前一代中该分区的所有者"
    );
    Ok(())
}

#[derive(Default)]
pub(super) struct Guarantees {
    /// The active controller's decisions up to its last step.
    draft: Option<Metadata>,
    /// The partition and offset of each commit that came from the owner at that time, until it is stored.
    commits: BTreeSet<(u8, u64)>,
    /// A producer's requests: the key, and the number of records that it has not reported as done.
    requests: BTreeMap<(ClientId, RequestId), (u16, u8)>,
    keys: BTreeMap<u16, Tally>,
}

/// One producer's records with one key. The sets hold producer IDs and serial numbers.
#[derive(Default)]
struct Tally {
    requested: usize,
    sent: BTreeSet<(u64, u32)>,
    acknowledged: BTreeSet<(u64, u32)>,
    reported: usize,
}

impl Guarantees {
    fn receive_commit(&mut self, step: &ProcessStep) {
        if let (Some((_, Message::OffsetCommit(commit))), Some(Metadata { group, .. })) =
            (step.message(), &self.draft)
            && commit.generation == group.generation
            && commit.offset != group.offset(commit.partition)
            && group
                .members
                .iter()
                .any(|it| it.id == commit.member && it.partitions.contains(&commit.partition))
        {
            self.commits.insert((commit.partition, commit.offset));
        }
    }

    fn check_client_responses(&mut self, step: &ProcessStep) -> Verdict {
        let id = |item: Item| (item.producer, item.serial);
        match step.input {
            Some(&Input::Request { client, request, command: Command::Send { key, count } }) => {
                self.requests.entry((client, request)).or_insert_with(|| {
                    self.keys.entry(key).or_default().requested += usize::from(count);
                    (key, count)
                });
            }
            Some(Input::Message { message: Message::ProduceResponse(produce, Ok(_)), .. }) => {
                let tally = self.keys.entry(produce.item.key).or_default();
                tally.acknowledged.extend(tally.sent.get(&id(produce.item)));
            }
            _ => {}
        }
        for (_, message) in step.sends() {
            let Message::Produce(produce) = message else { continue };
            let (key, tally) = (produce.item.key, self.keys.entry(produce.item.key).or_default());
            tally.sent.insert(id(produce.item));
            require!(
                tally.sent.len() <= tally.requested,
                "creates more records with key {key} than its clients have sent",
                "为键 {key} 生成的记录多于客户端发送的数量"
            );
        }
        for effect in step.effects {
            if let EffectBody::Reply { client, request, answer: Answer::Stored(_) | Answer::Sent } =
                effect.body
                && let Some((key, count)) = self.requests.get_mut(&(client, request))
            {
                let tally = self.keys.entry(*key).or_default();
                tally.reported += usize::from(std::mem::take(count));
                let done = if step.options.acks == Acks::Zero { &tally.sent } else { &tally.acknowledged };
                require!(
                    tally.reported <= done.len(),
                    "reports success to {client} while a record with key {key} is still pending",
                    "在键 {key} 还有记录未完成时就向 {client} 报告成功"
                );
            }
        }
        Ok(())
    }
}

impl NodeModel<Queue> for Guarantees {
    type Shared = Disks;
    const RULE: CheckedRule = REPLICATION;

    fn start(step: &mut ProcessStep, _: Option<Self>, disks: &mut Disks) -> Result<Option<Self>, Stop> {
        disks.truncations.retain(|(broker, _), _| *broker != step.id);
        step.report(check_recovery(step).under(RECOVERY));
        Ok(Some(Guarantees::default()))
    }

    fn step(&mut self, step: &mut ProcessStep, disks: &mut Disks) -> Result<(), Stop> {
        if disks.writers.len().max(self.requests.len()) >= TRACKED_MAX {
            return Err(Stop::Undecided("the run has too many records"));
        }
        match &step.node.0 {
            Role::Producer(_) => self.check_client_responses(step).under(CLIENT_RESPONSES),
            Role::Controller(controller) => {
                self.receive_commit(step);
                if self.draft.as_ref() != controller.draft()
                    && let Some(old) = std::mem::replace(&mut self.draft, controller.draft().cloned())
                    && let Some(new) = &self.draft
                {
                    for partition in 0..step.options.partitions {
                        check_election(partition, &old, new).under(CLEAN_ELECTIONS)?;
                        check_offset(partition, &old, new, &mut self.commits).under(FENCING)?;
                    }
                    check_isr_change(&old, new, step).under(FENCING)?;
                }
                disks.check_metadata(step).under(DURABLE_METADATA)
            }
            Role::Broker(_) | Role::Consumer(_) => {
                disks.check_truncations(step).under(RECOVERY)?;
                disks.check_commit_first(step).under(COMMIT_FIRST)?;
                Ok(disks.check_copies(step)?)
            }
        }
    }

    fn observe(disks: &mut Disks, _: &Cluster<Queue>, step: &Step<'_, Queue>) {
        for effect in step.effects {
            if let EffectBody::Append { record: Record::Append(partition, entry) } = effect.body
                && let Some(broker) = step.party.and_then(|party| party.node())
                && disks.writers.len() < TRACKED_MAX
            {
                disks
                    .writers
                    .entry((partition, entry.item.producer, entry.item.serial))
                    .or_default()
                    .insert(broker);
            }
        }
    }

    fn durable(disks: &mut Disks, node: NodeId, record: &Record) {
        if let Record::Truncate(partition, _) = *record {
            disks.truncations.entry((node, partition)).and_modify(|count| *count = count.saturating_sub(1));
        }
        let metadata = match record {
            Record::Raft(group::Record::Entry { entry, .. }) => match &entry.payload {
                group::Payload::OwnCommand(metadata) => Some(metadata),
                _ => None,
            },
            Record::Raft(group::Record::Snapshot(snapshot)) => snapshot.machine.store.0.as_ref(),
            _ => None,
        };
        if let Some(metadata) = metadata {
            let version = disks.versions.entry(node).or_default();
            *version = metadata.version.max(*version);
            disks.offsets.resize(metadata.partitions.len(), 0);
            for (partition, offset) in (0..).zip(&mut disks.offsets) {
                *offset = metadata.group.offset(partition).max(*offset);
            }
        }
    }
}
