//! Passes each node's inputs to its process or service, and keeps the outputs.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use lamplight_protocol::NodeId;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::value::{RawValue, to_raw_value};

use super::directory::{Directory, Envelope, json, parse};
use super::lock_step::LockStep;
use super::paced::Paced;
use super::process::Process;
use super::services::Store;
use super::{Settings, Stderr};
use crate::guest::output::{ACTIONS_MAX, Action, ErrorKind, OUTPUT_BYTES_MAX, Output, ProgramError};
use crate::tape::{Frame, WAKE, checksum};

/// The room that a frame needs besides its output: its checksum, and a [`WAKE`] timer.
const FRAME_BYTES: usize = 80;

/// What `Foreign` writes.
#[derive(Deserialize)]
struct Input<'a> {
    now: u64,
    start: Option<IgnoredAny>,
    src: Option<&'a str>,
    #[serde(borrow)]
    body: Option<&'a RawValue>,
}

pub(super) enum Running {
    Paced(Box<Paced>),
    LockStep(Box<LockStep>),
}

/// The frames of one process, each with its time on that process's clock.
pub(super) struct Track {
    pub node: NodeId,
    /// In true time. The driver sets it.
    pub started_us: Option<u64>,
    pub frames: Vec<(u64, Frame)>,
}

pub(super) struct Recorder {
    settings: Settings,
    seed: u64,
    stores: BTreeMap<NodeId, Store>,
    pub directory: Directory,
    pub running: BTreeMap<NodeId, Running>,
    /// The processes whose nodes have yet to boot. All start at once, so that slow starts overlap.
    launched: BTreeMap<NodeId, Running>,
    pub logs: Vec<Stderr>,
    pub tracks: Vec<Track>,
    pub bytes: usize,
    /// How long an unchanged program may take to react to a message within the same step.
    pub patience: Duration,
    pub start_error: Option<io::Error>,
}

impl Recorder {
    pub(super) fn new(settings: &Settings, seed: u64) -> Recorder {
        Recorder {
            settings: settings.clone(),
            seed,
            stores: BTreeMap::new(),
            directory: Directory::new(settings),
            running: BTreeMap::new(),
            launched: BTreeMap::new(),
            logs: settings.node_ids().into_iter().map(Stderr::new).collect(),
            tracks: Vec::new(),
            bytes: 0,
            patience: Duration::ZERO,
            start_error: None,
        }
    }

    pub(super) fn record(&mut self, node: NodeId, text: &str) -> Output {
        let Ok(input) = parse::<Input>(text) else { return Output::failed(ErrorKind::Unreadable) };
        if input.start.is_some() {
            self.tracks.push(Track { node, started_us: None, frames: Vec::new() });
            if node.0 < self.settings.nodes {
                self.start_error = self.start(node).err();
            }
        }
        let output = self
            .run(node, text, &input)
            .unwrap_or_else(|error| Output { error: Some(error), ..Output::default() });
        let fits = |raw: &RawValue| {
            raw.get().len() + FRAME_BYTES <= OUTPUT_BYTES_MAX && output.actions.len() < ACTIONS_MAX
        };
        let raw = to_raw_value(&output).ok().filter(|raw| fits(raw));
        let raw = raw.or_else(|| to_raw_value(&Output::failed(ErrorKind::Output)).ok()).unwrap_or_default();
        self.bytes += raw.get().len() + FRAME_BYTES;
        // The live run gets exactly what a replay will get.
        let output = Output::parse(raw.get());
        if let Some(track) = self.tracks.iter_mut().rfind(|it| it.node == node) {
            if !self.settings.lock_step && input.body.is_none() {
                track.set_wake(input.now);
            }
            track.frames.push((input.now, Frame(checksum(text), raw)));
        }
        output
    }

    fn launch(&self, node: NodeId) -> io::Result<Running> {
        let stderr = self.logs.get(node.index()).ok_or(io::ErrorKind::NotFound)?;
        let process = Process::start(&self.settings, stderr.clone())?;
        Ok(match self.settings.lock_step {
            true => Running::LockStep(Box::new(LockStep { process, node, view: Default::default() })),
            false => Running::Paced(Box::new(Paced::start(process, node, &self.settings, &self.directory))),
        })
    }

    pub(super) fn launch_all(&mut self) -> io::Result<()> {
        for node in (0..self.settings.nodes).map(NodeId) {
            self.launched.insert(node, self.launch(node)?);
        }
        Ok(())
    }

    fn start(&mut self, node: NodeId) -> io::Result<()> {
        let mut running = self.launched.remove(&node).map_or_else(|| self.launch(node), Ok)?;
        if let Running::Paced(paced) = &mut running {
            paced.await_start(&mut self.directory);
        }
        self.running.insert(node, running);
        Ok(())
    }

    fn run(&mut self, node: NodeId, text: &str, input: &Input) -> Result<Output, ProgramError> {
        let directory = &mut self.directory;
        let message = input.src.zip(input.body).map(|(src, body)| directory.incoming(src, node, body));
        match self.running.get_mut(&node) {
            Some(Running::Paced(paced)) => {
                message.iter().for_each(|message| paced.deliver(message));
                paced.poll(if message.is_some() { self.patience } else { self.patience / 10 }, directory);
                Ok(paced.take())
            }
            Some(Running::LockStep(program)) => {
                let line = message.map(|it| {
                    format!(r#"{{"now":{},"src":{},"body":{}}}"#, input.now, json(&it.src), json(&it.body))
                });
                program.step(line.as_deref().unwrap_or(text), directory)
            }
            None => {
                let service =
                    node.index().checked_sub(directory.nodes.len()).and_then(|it| directory.services.get(it));
                let Some((service, request)) = service.zip(message) else { return Ok(Output::default()) };
                let body = self
                    .stores
                    .entry(node)
                    .or_insert_with(|| Store::new(*service, self.seed))
                    .respond(&request);
                let response = Envelope { src: request.dest, dest: request.src, body: parse(&body)? };
                Ok(Output { actions: vec![(0, directory.outgoing(node, response)?)], ..Output::default() })
            }
        }
    }

    /// The first node after `last`, in a circle, whose unchanged program has printed something.
    pub(super) fn awake(&mut self, last: NodeId) -> Option<NodeId> {
        let mut poll = |(node, running): (&NodeId, &mut Running)| match running {
            Running::Paced(paced) => paced.poll(Duration::ZERO, &mut self.directory).then_some(*node),
            Running::LockStep(_) => None,
        };
        let later = self.running.range_mut(NodeId(last.0 + 1)..).find_map(&mut poll);
        later.or_else(|| self.running.range_mut(..=last).find_map(poll))
    }

    /// The unchanged programs that have yet to acknowledge `init` or `topology`.
    pub(super) fn starting(&mut self) -> impl Iterator<Item = &mut Paced> {
        self.running.values_mut().filter_map(|running| match running {
            Running::Paced(paced) if paced.is_starting() => Some(&mut **paced),
            _ => None,
        })
    }
}

impl Track {
    /// Makes the last frame set a timer for this time, so that a replay wakes the node as the driver did.
    fn set_wake(&mut self, now_us: u64) {
        let Some((then_us, Frame(_, raw))) = self.frames.last_mut() else { return };
        let mut output = Output::parse(raw.get());
        output.actions.push((0, Action::Timer { id: WAKE, after_us: now_us - *then_us }));
        *raw = to_raw_value(&output).unwrap_or_default();
    }
}
