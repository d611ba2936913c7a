//! Steps a cluster of live processes. For an unchanged program, virtual time never runs ahead of the wall clock.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use std::time::{Duration, Instant};
use std::{io, thread};

use lamplight_protocol::NodeId;
use lamplight_sim::step::Event;
use lamplight_sim::{
    Address, Cluster, ClusterSetup, Happening, Intervention, Problem, Scratch, Step, Watcher,
};

use super::recorder::{Recorder, Running, Track};
use super::{Heartbeat, Settings};
use crate::guest::output::OUTPUT_BYTES_MAX;
use crate::maelstrom;
use crate::node::Foreign;
use crate::tape::{FRAMES_BYTES_MAX, Frames, RECORDER, Service, Tape, WAKE};

/// A reaction within this time belongs to the step that delivered the message, which gives a story its causes.
const PATIENCE: Duration = Duration::from_millis(5);
/// With more lag behind the wall clock, a step waits for no reaction.
const LAG_US_MAX: u64 = 20_000;
/// Further lag is never made up, or a client could time out before the program has had the time to respond.
const CATCH_UP_US_MAX: u64 = 100_000;
/// How soon an exit or Ctrl-C is noticed in an idle cluster.
const IDLE_US: u64 = 20_000;

/// What a live run leaves.
pub(super) struct Take {
    live: Arc<ClusterSetup<Foreign>>,
    services: Vec<Service>,
    types: Vec<String>,
    tracks: Vec<Track>,
    pub end_us: u64,
    pub limit: Option<String>,
    pub stderr: Option<(NodeId, String)>,
}

impl Take {
    /// The setup that replays the run up to a time, without the services that the program never called.
    pub(super) fn setup(&self, end_us: u64) -> ClusterSetup<Foreign> {
        let mut setup = (*self.live).clone();
        let header = setup.options.tape.take().map(Arc::unwrap_or_clone).unwrap_or_default();
        let nodes = header.nodes + self.services.len() as u16;
        let frames = |track: &Track| {
            let early =
                track.frames.iter().take_while(|(at_us, _)| track.started_us.unwrap_or(0) + at_us <= end_us);
            early.map(|(_, frame)| frame.clone()).collect()
        };
        let processes = self.tracks.iter().filter(|it| it.node.0 < nodes).map(frames).collect();
        let frames = Frames { processes, ..Frames::default() };
        let tape =
            Tape { services: self.services.clone(), types: self.types.clone(), end_us, frames, ..header };
        setup.options.tape = Some(tape.shared());
        setup.script.retain(|it| {
            it.at_us <= end_us
                && !matches!(it.act, Intervention::Mend { to: Address::Node(to), .. } if to.0 >= nodes)
        });
        ClusterSetup { nodes, ..setup }
    }
}

/// Finds the node that violated an invariant.
struct Blame {
    nodes: u16,
    node: Option<NodeId>,
}

impl Watcher<Foreign> for Blame {
    fn step(&mut self, _: &Cluster<Foreign>, step: &Step<'_, Foreign>) {
        self.node = step.violation.and(step.party).and_then(|party| match (party, step.happening) {
            (Address::Client(client), Happening::Answered { command, .. }) => {
                Some(maelstrom::target(self.nodes, client, command))
            }
            _ => party.node(),
        });
    }
}

pub(super) fn record(
    settings: &Settings,
    setup: ClusterSetup<Foreign>,
    seed: u64,
    heartbeat: Heartbeat,
) -> io::Result<Take> {
    let recorder = Rc::new(RefCell::new(Recorder::new(settings, seed)));
    let shared = recorder.clone();
    RECORDER.set(Some(Box::new(move |node, input| shared.borrow_mut().record(node, input))));
    let (mut cluster, mut blame) =
        (Cluster::new(Arc::new(setup), seed), Blame { nodes: settings.nodes, node: None });
    let mut pacer = (!settings.lock_step).then(|| Pacer { origin: Instant::now(), last: NodeId(0) });
    let (mut scratch, mut limit) = (Scratch::default(), None);
    while blame.node.is_none() && limit.is_none() && !is_done(&cluster) && heartbeat(cluster.now_us()) {
        if pacer.as_mut().is_some_and(|pacer| !pacer.prepare(&mut cluster, &mut recorder.borrow_mut())) {
            continue;
        }
        limit = cluster.step(&mut scratch, &mut blame).err();
        let recorder = &mut *recorder.borrow_mut();
        recorder.running.retain(|node, _| cluster.node(*node).is_some());
        if let Some(track) = recorder.tracks.last_mut() {
            track.started_us.get_or_insert(cluster.now_us());
        }
        if recorder.bytes + OUTPUT_BYTES_MAX > FRAMES_BYTES_MAX {
            limit = Some(Problem::Full { what: "bytes of output".into(), limit: FRAMES_BYTES_MAX as u64 });
        }
        if recorder.start_error.is_some() {
            break;
        }
    }
    RECORDER.set(None);
    let mut recorder = recorder.replace(Recorder::new(settings, seed));
    recorder.start_error.take().map_or(Ok(()), Err)?;
    let culprit = blame.node.or_else(|| {
        limit.as_ref().and(recorder.tracks.iter().max_by_key(|it| it.frames.len())).map(|it| it.node)
    });
    Ok(Take {
        stderr: culprit.and_then(|node| Some((node, recorder.final_stderr(node)?))),
        live: cluster.setup().clone(),
        services: recorder.directory.services,
        types: recorder.directory.types,
        tracks: recorder.tracks,
        end_us: cluster.now_us(),
        limit: limit.map(|it| it.to_string()),
    })
}

/// Whether the script has ended, and every request has.
fn is_done(cluster: &Cluster<Foreign>) -> bool {
    cluster.setup().script.last().is_none_or(|last| cluster.now_us() > last.at_us)
        && cluster.clients().iter().all(|it| it.outstanding.is_none() && it.waiting.is_empty())
}

struct Pacer {
    /// When virtual time was 0.
    origin: Instant,
    /// The node that was woken last.
    last: NodeId,
}

impl Pacer {
    /// Returns whether a step is due. If not, it has waited a little.
    fn prepare(&mut self, cluster: &mut Cluster<Foreign>, recorder: &mut Recorder) -> bool {
        if cluster.steps() < cluster.setup().nodes.into() {
            self.origin = Instant::now();
            return true;
        }
        let Some(due_us) = next_step_us(cluster) else { return true };
        let (now_us, wall_us) = (cluster.now_us(), self.origin.elapsed().as_micros() as u64);
        self.origin += Duration::from_micros(wall_us.saturating_sub(due_us + CATCH_UP_US_MAX));
        recorder.patience = if wall_us > due_us + LAG_US_MAX { Duration::ZERO } else { PATIENCE };
        // A wake shares its microsecond with no other step. A replay sets its timer earlier, and would break a tie differently.
        if due_us > now_us + 1
            && let Some(node) = recorder.awake(self.last)
        {
            self.last = node;
            let at_us = match recorder.running.get(&node) {
                // It prints faster than we read, so our own slowness must not hide a flood.
                Some(Running::Paced(paced)) if paced.has_backlog() => now_us + 1,
                _ if wall_us < due_us => wall_us.max(now_us + 1),
                _ => now_us.midpoint(due_us),
            };
            // If the queue is full, the next step says so.
            drop(cluster.set_timer(node, WAKE, at_us - now_us, 0));
            return true;
        }
        if wall_us < due_us {
            thread::park_timeout(Duration::from_micros(IDLE_US.min(due_us - wall_us)));
        }
        wall_us >= due_us
    }
}

/// The time of the next step. `Cluster::step` skips lost messages and obsolete timeouts, however far that takes it.
fn next_step_us(cluster: &Cluster<Foreign>) -> Option<u64> {
    let steps = cluster.queue().iter().filter(|entry| match &entry.event {
        Event::Message(envelope) => !cluster.would_lose(entry.id, envelope),
        Event::Wake { client, .. } => cluster.clients().get(client.index()).is_some_and(|it| {
            it.wakes_by(entry.id)
                && (it.outstanding.is_some() || !it.waiting.is_empty() || cluster.workload().is_some())
        }),
        _ => true,
    });
    steps.map(|entry| entry.due_us).min()
}
