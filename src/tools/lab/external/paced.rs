//! An unchanged Maelstrom program (its `doc/protocol.md`), which may print a message at any time.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use lamplight_protocol::NodeId;
use serde_json::{Value, json};

use super::Settings;
use super::directory::{Directory, Envelope, json, parse};
use super::process::Process;
use crate::guest::output::{ACTIONS_MAX, Action, ErrorKind, OUTPUT_BYTES_MAX, Output, ProgramError};
use crate::maelstrom::Workload;
use crate::node::flood;
use crate::tape::MESSAGES_PER_SECOND_MAX;

/// The sender of `init` and `topology`. The workload's clients count from c1.
const SETUP_CLIENT: &str = "c0";
/// Lines that follow each other within this time belong to one step.
const BURST: Duration = Duration::from_micros(500);
const LOG_LINES_MAX: usize = 3;

pub(super) struct Paced {
    process: Process,
    node: NodeId,
    /// The unanswered setup requests. The first has been sent.
    setup: VecDeque<Value>,
    /// When they are overdue.
    pub deadline: Instant,
    /// What the node's next step emits.
    pending: Output,
    pending_bytes: usize,
    logs_stderr: bool,
    delivered: u64,
}

impl Paced {
    pub(super) fn start(process: Process, node: NodeId, settings: &Settings, directory: &Directory) -> Paced {
        let mut setup = VecDeque::from([
            json!({ "type": "init", "msg_id": 1, "node_id": directory.name(node), "node_ids": directory.nodes }),
        ]);
        if settings.workload == Workload::Broadcast {
            let all = || (0..).zip(&directory.nodes);
            let neighbors = |a| {
                Vec::from_iter(
                    all()
                        .filter(|(b, _)| settings.topology.links(a, *b, settings.nodes))
                        .map(|(_, name)| name),
                )
            };
            let topology = BTreeMap::from_iter(all().map(|(a, name)| (name, neighbors(a))));
            setup.push_back(json!({ "type": "topology", "msg_id": 2, "topology": topology }));
        }
        let deadline = Instant::now() + settings.response_timeout;
        let mut paced = Paced {
            process,
            node,
            setup,
            deadline,
            pending: Output::default(),
            pending_bytes: 0,
            logs_stderr: settings.logs_stderr,
            delivered: 0,
        };
        paced.send_setup(directory);
        paced
    }

    /// Returns when the program is ready, or needs the network to become so.
    pub(super) fn await_start(&mut self, directory: &mut Directory) {
        self.deadline = Instant::now() + self.process.timeout;
        while self.is_starting() && !self.poll(Duration::from_millis(50), directory) {}
    }

    pub(super) fn is_starting(&self) -> bool {
        !self.setup.is_empty()
    }

    fn send_setup(&mut self, directory: &Directory) {
        if let Some(body) = self.setup.front().map(Value::to_string) {
            let body = serde_json::from_str(&body).unwrap_or_default();
            let message = Envelope { src: SETUP_CLIENT.to_owned(), dest: directory.name(self.node), body };
            directory.log_both(&message);
            self.deliver(&message);
        }
    }

    pub(super) fn deliver(&mut self, Envelope { src, dest, body }: &Envelope) {
        self.delivered += 1;
        let line = format!(
            r#"{{"id":{},"src":{},"dest":{},"body":{}}}"#,
            self.delivered,
            json(src),
            json(dest),
            json(body)
        );
        self.pending.error = self.pending.error.take().or(self.process.write(line).err());
    }

    /// Collects output, waiting so long for the first line. Returns whether there is something to emit.
    pub(super) fn poll(&mut self, wait: Duration, directory: &mut Directory) -> bool {
        let is_idle = wait.is_zero() && self.process.is_silent() && !self.is_starting();
        if self.pending.error.is_none() && !is_idle {
            self.pending.error = self.collect(wait, directory).err();
        }
        self.pending.error.is_some() || !self.pending.actions.is_empty()
    }

    fn collect(&mut self, mut wait: Duration, directory: &mut Directory) -> Result<(), ProgramError> {
        // The rest of a long burst goes into later steps.
        for _ in self.pending.actions.len()..ACTIONS_MAX / 2 {
            if self.pending_bytes > OUTPUT_BYTES_MAX / 8 {
                break;
            }
            let Some(line) = self.process.read(wait)? else { break };
            wait = wait.min(BURST);
            let message: Envelope = parse(&line)?;
            if self.process.has_flooded() {
                return Err(flood(MESSAGES_PER_SECOND_MAX, 0));
            }
            if message.dest != SETUP_CLIENT {
                self.pending_bytes += line.len();
                self.pending.actions.push((0, directory.outgoing(self.node, message)?));
            } else if let Some((kind, number)) = self.awaited() {
                directory.log_both(&message);
                // Some libraries acknowledge `init` twice.
                if message.field::<u64>("in_reply_to").is_some_and(|it| (1..number).contains(&it)) {
                    continue;
                }
                if (message.field("type"), message.field("in_reply_to"))
                    != (Some(format!("{kind}_ok")), Some(number))
                {
                    let text = format!(
                        "expected {kind}_ok with in_reply_to {number}, but got {}",
                        json(&message.body)
                    );
                    return Err(ProgramError::new(ErrorKind::Protocol, &text));
                }
                self.setup.pop_front();
                self.send_setup(directory);
            }
        }
        let overdue = self.awaited().filter(|_| Instant::now() > self.deadline);
        overdue.map_or(Ok(()), |(kind, _)| Err(ProgramError::new(ErrorKind::Hang, kind)))
    }

    /// The type and the number of the setup request that awaits its response.
    fn awaited(&self) -> Option<(&str, u64)> {
        let body = self.setup.front()?;
        body.get("type")?.as_str().zip(body.get("msg_id")?.as_u64())
    }

    pub(super) fn take(&mut self) -> Output {
        let lines = if self.logs_stderr { self.process.stderr.unread() } else { Vec::new() };
        // Most libraries log every message, which the run shows anyway.
        let own =
            lines.into_iter().filter(|line| !["src", "dest", "body"].iter().all(|word| line.contains(word)));
        self.pending.actions.extend(own.take(LOG_LINES_MAX).map(|text| (0, Action::Log { text })));
        self.pending_bytes = 0;
        std::mem::take(&mut self.pending)
    }
}
