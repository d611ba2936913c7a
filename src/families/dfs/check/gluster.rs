//! What `lamplight check gluster` draws and verifies.

use lamplight_check::audit::Audit;
use lamplight_check::history::OperationOf;
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance};
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Workload};

use super::audit_convergence;
use crate::protocol::Word;
use crate::protocol::gluster::{Answer, Command, Gluster, Operation, Options, Role};

const MOUNTS: u16 = 2;

/// The bricks of a set that stay out because of an injected disk fault.
fn lost_bricks(cluster: &Cluster<Gluster>, set: NodeSet) -> NodeSet {
    let is_lost = |brick: &NodeId| {
        cluster.node(*brick).is_some_and(|node| node.0 == Role::Lost)
            && cluster.host(*brick).is_some_and(|host| host.disk.harms() > 0)
    };
    set.iter().filter(is_lost).collect()
}

/// The files that have a pending changelog or differing copies, with a brick that shows it.
fn unhealed(cluster: &Cluster<Gluster>) -> impl Iterator<Item = (Word, NodeId)> {
    let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
    let copies = (0..).map(NodeId).zip(cluster.nodes()).flat_map(|(id, node)| {
        node.iter().flat_map(Gluster::files).map(move |(file, copy)| (id, file, copy))
    });
    copies.filter_map(move |(id, file, copy)| {
        let others = options.set_of(file, nodes).iter().filter(|other| !options.is_arbiter(*other));
        let mut others = others.filter_map(|other| cluster.node(other)?.copy(file));
        let differs = !options.is_arbiter(id) && others.any(|other| other.content != copy.content);
        (copy.needs_heal() || differs).then_some((file, id))
    })
}

/// Why the self-heal daemon cannot heal this file.
fn exemption(cluster: &Cluster<Gluster>, file: Word) -> Option<&'static str> {
    let setup = cluster.setup();
    if lost_bricks(cluster, setup.options.set_of(file, setup.nodes)).is_empty() {
        cluster.monitor().split.contains(&file).then_some("a file is in split brain without quorum")
    } else {
        Some("a heal needs every brick of its set, and one lost its disk")
    }
}

impl Checkable for Gluster {
    type Judge = ();

    const STEPS: u32 = 2_000;
    const OPERATION_KINDS: &'static [&'static str] = &["resolve split brain"];

    /// There is one replica set for every three `bricks`, rounded up. Two mounts and the self-heal daemon are added.
    fn draw_setup(bricks: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let kind = stream.between(0, 7);
        let options = Options {
            mounts: MOUNTS,
            replica: if kind < 2 { 2 } else { 3 },
            quorum: kind > 0,
            arbiter: kind > 4,
            heal_us: stream.between(200_000, 2_000_000),
            ..Options::default()
        };
        let keys = stream.between(1, 4) as u16;
        let workload = Workload { think_us_mean: stream.between(1_000, 60_000), keys, ..Workload::default() };
        let nodes = (bricks.div_ceil(3).saturating_mul(options.replica)).saturating_add(MOUNTS + 1);
        ClusterSetup { nodes, clients: 3, options, workload: Some(workload), ..ClusterSetup::default() }
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        let mut model = FaultModel::asynchronous(setup.nodes);
        model.chaos.disks_lost_max = u16::from(setup.options.replica == 3 && !setup.options.arbiter);
        model
    }

    fn draw_operation(&self, setup: &ClusterSetup<Self>, stream: &mut Stream) -> Option<Operation> {
        let bricks = setup.options.bricks(setup.nodes);
        let node = NodeId(stream.between(bricks.start.into(), u64::from(bricks.end) - 1) as u16);
        matches!(self.0, Role::Healer(_)).then_some(Operation::Resolve { node })
    }

    fn operation_kind(_: &Operation) -> &'static str {
        "resolve split brain"
    }

    /// One brick may fail while no file needs a heal. Otherwise it could be a file's only source.
    fn tolerance(_: &ClusterSetup<Self>) -> Tolerance {
        Tolerance { down: 1, ..Tolerance::default() }
    }

    fn is_out(&self) -> bool {
        self.0 == Role::Lost || self.files().any(|(_, copy)| copy.needs_heal())
    }

    /// With quorum, a pair needs its first brick.
    fn may_impair(node: NodeId, setup: &ClusterSetup<Self>) -> bool {
        let options = &setup.options;
        options.bricks(setup.nodes).contains(&node.0)
            && !(options.quorum && options.replica == 2 && options.place(node) == 0)
    }

    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        lamplight_check::expectations::round_trip_us(setup) < setup.options.timeout_us
    }

    /// Without quorum, refusing a file in split brain is the correct response.
    fn serves(answer: &Answer) -> bool {
        !matches!(answer, Answer::Failed(error) if *error != crate::protocol::gluster::Error::SplitBrain)
    }

    /// Locks are not granted in order.
    fn may_pass_over(_: &ClusterSetup<Self>) -> bool {
        true
    }

    /// Three data bricks survive the loss of one, unless one survivor blames the other: the lost brick may then have been
    /// the only source.
    fn is_crippled(cluster: &Cluster<Self>) -> bool {
        let options = &cluster.setup().options;
        (0..options.sets(cluster.setup().nodes)).map(|number| options.set(number)).any(|set| {
            let left = set.without(lost_bricks(cluster, set));
            let mut copies = left.iter().filter_map(|brick| cluster.node(brick)).flat_map(Gluster::files);
            left != set
                && (left.len() < 2
                    || options.arbiter
                    || copies.any(|(_, copy)| left.iter().any(|brick| copy.blames(brick, options))))
        })
    }

    /// A read returns text that a client had begun to write to that file. With quorum, it finds every acknowledged file.
    fn judge(setup: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        for read in history {
            let (Command::Read { file }, Some((ended, Answer::Data(data)))) = (&read.command, read.answered)
            else {
                continue;
            };
            let mut writes = history.iter().filter_map(|write| match &write.command {
                Command::Write { file: same, text } if same == file => Some((write, text)),
                _ => None,
            });
            let is_wrong = if data.bytes().is_empty() {
                setup.options.quorum
                    && writes.any(
                        |(write, _)| matches!(write.answered, Some((at, Answer::Written)) if at < read.asked),
                    )
            } else {
                !writes.any(|(write, text)| write.asked < ended && text.as_bytes() == data.bytes())
            };
            if is_wrong {
                return Judgement::Broken(format!(
                    "{} read \"{data}\" from {file}, which its writes rule out",
                    read.client
                ));
            }
        }
        Judgement::Kept
    }

    /// All changelogs return to zero and all data bricks of a set have the same contents, except for files in split brain
    /// or in a set that lost a disk.
    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        let mut bricks = cluster.setup().options.bricks(cluster.setup().nodes).map(NodeId);
        if let Some(brick) = bricks.find(|brick| {
            cluster.node(*brick).is_some_and(|node| node.0 == Role::Lost)
                && lost_bricks(cluster, NodeSet::of(*brick)).is_empty()
        }) {
            return Some(format!("{brick} has not started, although its disk is intact"));
        }
        let (file, brick) = unhealed(cluster).find(|(file, _)| exemption(cluster, *file).is_none())?;
        Some(format!("{file} on {brick} has not been healed"))
    }

    fn audit(cluster: &Cluster<Self>, _: &(), _: &[OperationOf<Self>], audit: &mut Audit) {
        let exempt = unhealed(cluster).find_map(|(file, _)| exemption(cluster, file));
        audit_convergence("healing of every file", exempt, audit);
        let (monitor, options) = (cluster.monitor(), &cluster.setup().options);
        audit.hazard("split brain without quorum", monitor.split_brains);
        audit.hazard("stale read without quorum", monitor.stale_reads);
        audit.count("files healed", monitor.heals);
        audit.count("runs with an arbiter", u64::from(options.arbiter));
    }
}
