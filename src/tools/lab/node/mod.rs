//! The participant that passes its inputs to a program, and emits the program's actions.

pub(crate) mod monitor;

use std::collections::BTreeMap;
use std::sync::Arc;

use lamplight_protocol::wal::{self, Recovered};
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Lane, NodeId, OptionError, Participant, Problem,
    RequestId, Setup, Standing, Surroundings, SyncId, Watched,
};
use lamplight_sim::{Cluster, ClusterSetup};
use serde::{Deserialize, Serialize};
use serde_json::json;

pub(crate) use crate::body::Answer;
use crate::body::Body;
use crate::guest::chain::{self, Entry};
use crate::guest::figure::Figure;
use crate::guest::output::{Action, ErrorKind, ProgramError};
use crate::guest::view::View;
use crate::kinds::BASE_KINDS;
use crate::maelstrom;
use crate::options::{Options, PROGRAM_BYTES_MAX, Workload};
use crate::request::Request;
use crate::tape::{self, Position};

const NODES_MAX: u64 = 9;
const MESSAGES_PER_SECOND_MAX: u32 = 3_000;
/// A branch replays each node's inputs, so its cost grows with the run.
const STEPS_MAX: u32 = 50_000;
/// A crashed node's disk is decoded for every picture.
const PREVIEW_BYTES_MAX: usize = 256 * 1024;
/// The shown fields that the monitors read.
const RAFT_FIELDS: &[&str] = &["role", "term", "log", "commit", "snapshot"];

/// A node that runs the program of its options.
#[derive(Clone, PartialEq, Debug)]
pub struct Foreign {
    pub(crate) entry: Arc<Entry>,
    pub(crate) error: Option<ProgramError>,
    /// The second of its clock in which it last sent, and how many messages it sent in that second.
    traffic: (u64, u32),
    /// Its next frame, if it is played from a tape.
    position: Option<Position>,
}

#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(transparent)]
pub struct Message {
    #[serde(skip)]
    kind: u8,
    #[serde(skip)]
    name: &'static str,
    #[serde(skip)]
    pub(crate) figure: Arc<Figure>,
    pub(crate) body: Body,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum NoOperation {}

/// A run's digest depends on their order, so a new one goes last.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Verb {
    Runs,
    Sends,
    Replies,
    SetsTimer,
    CancelsTimer,
    Appends,
    Syncs,
    Logs,
    ChangesState,
    ChangesRole,
    Halts,
    Rewrites,
}

#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
pub struct Reason {
    pub(crate) verb: Verb,
    /// 0 if there is none. It is not part of a run's digest, so that a comment does not change that.
    #[serde(skip)]
    pub(crate) line: u32,
}

impl Foreign {
    pub(crate) fn view(&self) -> &View {
        &self.entry.view
    }

    pub(crate) fn is_off_tape(&self) -> bool {
        self.error.as_ref().is_some_and(|error| error.kind == ErrorKind::OffTape)
    }

    /// Emits the output of its last entry.
    fn emit(&mut self, options: &Options, now_us: u64, effects: &mut Effects<Self>) {
        let output = &self.entry.output;
        self.error = output.error.clone();
        if self.traffic.0 != now_us / 1_000_000 {
            self.traffic = (now_us / 1_000_000, 0);
        }
        let limit = options.tape.as_ref().map_or(MESSAGES_PER_SECOND_MAX, |it| it.messages_per_second_max());
        for (line, action) in &output.actions {
            self.traffic.1 += u32::from(matches!(action, Action::Send { .. } | Action::Reply { .. }));
            if self.traffic.1 > limit {
                self.error = Some(flood(limit, *line));
                break;
            }
            emit_action(action, *line, options, &self.entry.figure, effects);
        }
        let verb = match self.entry.previous_view().zip(output.view.as_ref()) {
            _ if self.error.is_some() => Verb::Halts,
            Some((before, after)) if before.role() != after.role() => Verb::ChangesRole,
            Some(_) => Verb::ChangesState,
            None => Verb::Runs,
        };
        effects.note(Reason { verb, line: self.error.as_ref().map_or(0, |error| error.line) });
    }
}

pub(crate) fn flood(limit: u32, line: u32) -> ProgramError {
    ProgramError { kind: ErrorKind::Flood, line, text: format!("{},{:03}", limit / 1_000, limit % 1_000) }
}

/// How a program starts on an empty disk, outside of any run. It lets the picture draw a node that is not running.
pub(crate) fn opening(setup: &ClusterSetup<Foreign>, node: NodeId) -> Option<Arc<Entry>> {
    preview(setup, node, &[])
}

/// How it would start from the node's disk.
pub(crate) fn reopening(cluster: &Cluster<Foreign>, node: NodeId) -> Option<Arc<Entry>> {
    let bytes = Some(cluster.host(node)?.disk.bytes()).filter(|it| it.len() <= PREVIEW_BYTES_MAX)?;
    let disk: Recovered<Arc<str>> = wal::recover(&bytes);
    preview(cluster.setup(), node, &disk.records)
}

fn preview(setup: &ClusterSetup<Foreign>, node: NodeId, records: &[Arc<str>]) -> Option<Arc<Entry>> {
    let input = start_input(&setup.options, node, setup.nodes, 0, 0, records);
    setup.options.tape.is_none().then(|| chain::extend(&setup.options.program.source, None, input))
}

fn start_input(
    options: &Options,
    id: NodeId,
    nodes: u16,
    now_us: u64,
    seed: u32,
    records: &[Arc<str>],
) -> String {
    let ids = Vec::from_iter((0..nodes).map(|node| NodeId(node).to_string()));
    let mut start = BTreeMap::from([
        ("id", json!(id.to_string())),
        ("ids", json!(ids)),
        ("seed", json!(seed)),
        ("records", json!(records)),
    ]);
    // As part of the first input, this also keeps the cached outputs of the two modes apart.
    if options.is_headless && options.tape.is_none() {
        start.insert("headless", json!(if options.workload.is_raft() { RAFT_FIELDS } else { &[] }));
    }
    // Elsewhere, a saved program may mean something else by `snapshot`.
    if options.workload == Workload::Kv {
        start.insert("compacts", true.into());
    }
    json!({ "now": now_us, "start": start }).to_string()
}

fn next_entry(
    setup: &Setup<'_, Options>,
    parent: Option<&Arc<Entry>>,
    position: &mut Option<Position>,
    input: String,
) -> Arc<Entry> {
    match &setup.options.tape {
        Some(tape) => {
            Entry::detached(parent.map(|it| &**it), &input, tape.output(setup.id, position, &input))
        }
        None => chain::extend(&setup.options.program.source, parent, input),
    }
}

fn emit_action(
    action: &Action,
    line: u32,
    options: &Options,
    figure: &Arc<Figure>,
    effects: &mut Effects<Foreign>,
) {
    let why = |verb| Reason { verb, line };
    match action {
        Action::Send { node, kind, body } => {
            let mut kinds = (0..).zip(options.kinds().iter().copied());
            let (kind, name) = kinds.find(|(_, name)| name == kind).unwrap_or((0, "other"));
            effects.send(
                NodeId(*node),
                Message { kind, name, figure: figure.clone(), body: Body(body.clone()) },
                why(Verb::Sends),
            );
        }
        Action::Reply { client, request, body } => {
            effects.reply(
                ClientId(*client),
                RequestId(*request),
                Answer::Response(Body(body.clone())),
                why(Verb::Replies),
            );
        }
        Action::Timer { id, after_us } => effects.set_timer(*id, *after_us, why(Verb::SetsTimer)),
        Action::Cancel { id } => effects.cancel_timer(*id, why(Verb::CancelsTimer)),
        Action::Append { record } => effects.append(record.clone(), why(Verb::Appends)),
        Action::Rewrite { records } => effects.rewrite(records.clone(), why(Verb::Rewrites)),
        Action::Sync { id } => effects.sync(SyncId(*id), why(Verb::Syncs)),
        Action::Log { .. } => effects.note(why(Verb::Logs)),
    }
}

impl Participant for Foreign {
    type Options = Options;
    type Message = Message;
    type Timer = u32;
    /// JSON text.
    type Record = Arc<str>;
    type Command = Body;
    type Answer = Answer;
    type Operation = NoOperation;
    type Reason = Reason;
    type Monitor = monitor::Properties;

    const NAME: &'static str = "lab";
    const MESSAGE_KINDS: &'static [&'static str] = BASE_KINDS;
    const TIMERS: &'static [&'static str] = &["program"];
    const PREVIEWS_RECOVERY: bool = false;

    fn option_errors(options: &Options, nodes: u16) -> Vec<OptionError> {
        if let Some(tape) = &options.tape {
            let differs = Problem::custom("differs from the tape's", "与录制文件中的不同");
            return Vec::from_iter((!tape.fits(nodes)).then(|| OptionError::new("nodes", differs)));
        }
        let size =
            Problem::of_range(nodes.into(), 1, NODES_MAX).map(|problem| OptionError::new("nodes", problem));
        let length = (options.program.source.len() > PROGRAM_BYTES_MAX)
            .then(|| OptionError::new("program", Problem::custom("is larger than 64 KB", "超过 64 KB")));
        size.into_iter().chain(length).collect()
    }

    fn format(_: Setup<'_, Options>) -> Vec<Arc<str>> {
        Vec::new()
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<Arc<str>>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let nodes = setup.options.tape.as_ref().map_or(setup.nodes, |tape| tape.nodes);
        let seed = surroundings.random.next_u32();
        let input = start_input(setup.options, setup.id, nodes, surroundings.now_us, seed, &disk.records);
        if disk.tail != wal::Tail::Clean {
            // Later records would be unreadable behind a torn one, and a program has no way to cut it off.
            effects.rewrite(disk.records, Reason { verb: Verb::Runs, line: 0 });
        }
        let mut position = None;
        let entry = next_entry(&setup, None, &mut position, input);
        let mut node = Foreign { entry, error: None, traffic: (0, 0), position };
        node.emit(setup.options, surroundings.now_us, effects);
        node
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        if self.error.is_some() {
            return;
        }
        let now = surroundings.now_us;
        let input = match input {
            Input::Message { from, message } => {
                format!(r#"{{"now":{now},"src":"{from}","body":{}}}"#, message.body.0)
            }
            Input::Request { client, request, command } => {
                let mut body = command.fields();
                body.insert("msg_id".to_owned(), request.0.into());
                json!({ "now": now, "src": client.to_string(), "body": body }).to_string()
            }
            Input::Timer(id) => format!(r#"{{"now":{now},"timer":{id}}}"#),
            Input::Synced(SyncId(id)) => format!(r#"{{"now":{now},"synced":{id}}}"#),
        };
        self.entry = next_entry(&setup, Some(&self.entry), &mut self.position, input);
        self.emit(setup.options, now, effects);
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind
    }

    fn message_kinds(options: &Options) -> &'static [&'static str] {
        options.kinds()
    }

    fn message_kind_name(message: &Message) -> &'static str {
        message.name
    }

    fn run_steps_max(options: &Options) -> u32 {
        if options.tape.is_some() { tape::STEPS_MAX } else { STEPS_MAX }
    }

    fn run_clients_max(options: &Options) -> Option<u16> {
        options.tape.as_ref().map(|_| tape::CLIENTS_MAX)
    }

    fn client_latency_us(options: &Options) -> Option<u64> {
        options.tape.as_ref()?.client_latency_us()
    }

    fn timer_index(_: u32) -> u8 {
        0
    }

    fn disposition(_: &Answer) -> Disposition {
        Disposition::Done
    }

    fn timeout_answer() -> Option<Answer> {
        Some(Answer::Timeout)
    }
}

impl Commands for Foreign {
    fn random_command(_: ClientId, _: u16, _: u16, _: &mut dyn rand::Rng) -> Body {
        Request::Read { key: None }.body()
    }

    fn workload_command(
        options: &Options,
        client: ClientId,
        count: u32,
        nodes: u16,
        keys: u16,
        random: &mut dyn rand::Rng,
    ) -> Option<Body> {
        if let Some(tape) = &options.tape {
            return Some(maelstrom::next_command(tape, client, count, keys, random.next_u32()));
        }
        let serial = count * u32::from(lamplight_sim::limits::CLIENTS_MAX) + u32::from(client.0);
        Request::draw(options.workload, NodeId(client.0 % nodes.max(1)), nodes, serial, random.next_u32())
            .map(|it| it.body())
    }

    // A client's random numbers depend on this, and a tape has fewer services than its live run had.
    fn client_targets(nodes: u16, options: &Options) -> std::ops::Range<u16> {
        0..options.tape.as_ref().map_or(nodes, |tape| tape.nodes)
    }

    fn command_target(options: &Options, client: ClientId, command: &Body) -> Option<NodeId> {
        options.tape.as_ref().map(|tape| maelstrom::target(tape.nodes, client, command))
    }
}

impl Watched for Foreign {
    fn lane(&self) -> Lane {
        let standing = match self.view().role() {
            Some("leader" | "coordinator") => Standing::Leader,
            Some("candidate" | "proposer") => Standing::Contender,
            _ => Standing::Member,
        };
        Lane { standing, era: self.view().number("term").unwrap_or(0) }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(why.verb, Verb::ChangesRole | Verb::Halts)
    }

    fn is_same_milestone(_: &Reason, _: &Reason) -> bool {
        false
    }
}
