//! Steps a cluster of live processes.

use std::cell::RefCell;
use std::io;
use std::rc::Rc;
use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_sim::{
    Address, Cluster, ClusterSetup, Happening, Intervention, Problem, Scratch, Step, Watcher,
};

use super::pacer::Pacer;
use super::recorder::{Recorder, Track};
use super::{Heartbeat, Lag, Nemesis, Settings, Stderr};
use crate::guest::output::OUTPUT_BYTES_MAX;
use crate::maelstrom;
use crate::node::Foreign;
use crate::tape::{FRAMES_BYTES_MAX, Frames, RECORDER, Service, Tape};

/// What a live run leaves.
pub(super) struct Take {
    live: Arc<ClusterSetup<Foreign>>,
    services: Vec<Service>,
    types: Vec<String>,
    tracks: Vec<Track>,
    pub end_us: u64,
    pub limit: Option<String>,
    pub stderr: Option<(NodeId, String)>,
    pub logs: Vec<Stderr>,
    pub lag: Option<Lag>,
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
        let tape = Tape {
            services: self.services.clone(),
            types: self.types.clone(),
            end_us,
            lag: self.lag,
            frames,
            ..header
        };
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
    recorder.borrow_mut().launch_all()?;
    let shared = recorder.clone();
    RECORDER.set(Some(Box::new(move |node, input| shared.borrow_mut().record(node, input))));
    let mut cluster = Cluster::new(Arc::new(setup), seed);
    let mut blame = Blame { nodes: settings.nodes, node: None };
    let mut pacer = (!settings.lock_step).then(|| Pacer::new(settings));
    let mut scratch = Scratch::default();
    let mut limit = None;
    while blame.node.is_none() && limit.is_none() && !is_done(&cluster) && heartbeat(cluster.now_us()) {
        let deadline_us = match &mut pacer {
            Some(pacer) if pacer.has_given_up() => break,
            Some(pacer) => match pacer.prepare(&mut cluster, &mut recorder.borrow_mut()) {
                None => continue,
                due_us => due_us,
            },
            None => None,
        };
        limit = cluster.step_by(deadline_us, &mut scratch, &mut blame).err();
        let recorder = &mut *recorder.borrow_mut();
        if settings.nemeses.contains(&Nemesis::Kill) {
            recorder.running.retain(|node, _| cluster.node(*node).is_some());
        }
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
    // Their standard error is complete once the processes have ended.
    recorder.running.clear();
    Ok(Take {
        stderr: culprit.and_then(|node| Some((node, recorder.logs.get(node.index())?.tail()))),
        logs: recorder.logs,
        lag: pacer.map(|it| it.lag),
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
