//! The HDFS client library: it executes one command at a time, and keeps one output stream open between commands.

use lamplight_protocol::{Input, NodeId};

use super::block::{Block, Chunk};
use super::message::{Caller, Envelope, Replacement};
use super::{
    Answer, Call, Command, Context, ContextExt, Error, Hdfs, Message, NAME_NODE, Obstacle, Reason, Response,
    Stage, Timer,
};
use crate::protocol::Word;
use crate::protocol::requests::{Admission, Requests};

/// A command fails after this many timeouts.
const TIMEOUTS_MAX: u32 = 20;
/// A command fails after this many failed copies to a replacement, as in Hadoop's `DataStreamer`.
const COPIES_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Task {
    Append { text: Word, sync: bool },
    Close,
    Read,
    Recover,
    Delete,
}

fn parse(command: &Command) -> Option<(Word, Task)> {
    let (file, task) = match command {
        Command::Hflush { file, text } => (file, Task::Append { text: Word::new(text)?, sync: false }),
        Command::Hsync { file, text } => (file, Task::Append { text: Word::new(text)?, sync: true }),
        Command::Close { file } => (file, Task::Close),
        Command::Read { file } => (file, Task::Read),
        Command::Recover { file } => (file, Task::Recover),
        Command::Delete { file } => (file, Task::Delete),
    };
    Some((Word::new(file)?, task))
}

/// An open file.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Stream {
    pub(crate) file: Word,
    number: u32,
    grant: u32,
    inode: u32,
    /// The acknowledged length of the file, and its last two blocks.
    length: u16,
    previous: Option<Block>,
    pub(crate) last: Option<Block>,
    /// The latest stamp that it was issued for a pipeline.
    newest_stamp: u32,
    /// Empty if the last block is finalized.
    pub(crate) pipeline: Vec<NodeId>,
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Reading {
    inode: u32,
    /// The blocks that are left, with the DataNodes that have not failed yet.
    blocks: Vec<(Block, Vec<NodeId>, bool)>,
    text: String,
}

/// How far the current command has come.
#[derive(Clone, PartialEq, Debug, Default)]
struct Progress {
    timeouts: u32,
    written: usize,
    /// DataNodes that failed to create a replica.
    excluded: Vec<NodeId>,
    /// DataNodes that cannot be a replacement, because they have failed in this command.
    failed: Vec<NodeId>,
    failed_copies: usize,
    /// Whether the pipeline failed at its last packet, and has not finalized the block since.
    is_closing: bool,
    reading: Reading,
    /// The request in flight, its receiver, and how often it has been sent.
    request: Option<(Message, NodeId, usize)>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Writer {
    requests: Requests<(Word, Task), Answer>,
    pub(crate) stream: Option<Stream>,
    progress: Progress,
    /// The number of the latest request. It starts at random, so that responses to an earlier incarnation do not match.
    number: u32,
}

impl Writer {
    pub(super) fn start(cx: &mut Context) -> Writer {
        cx.effects.note(Reason::WriterStarts);
        Writer { requests: Requests::new(), stream: None, progress: Progress::default(), number: cx.nonce() }
    }

    #[cfg(feature = "scene")]
    pub(crate) fn task(&self) -> Option<(Word, Task)> {
        self.requests.current()
    }

    #[cfg(feature = "scene")]
    pub(crate) fn last_answer(&self) -> Option<&Answer> {
        self.requests.last_answer()
    }

    pub(super) fn handle(&mut self, input: Input<Hdfs>, cx: &mut Context) {
        match input {
            Input::Request { client, request, command } => {
                let Some(task) = parse(&command) else {
                    return cx.effects.reply(
                        client,
                        request,
                        Answer::Failed(Error::Invalid),
                        Reason::Fails(Error::Invalid),
                    );
                };
                match self.requests.admit(client, request, task) {
                    Admission::First => self.advance(cx),
                    Admission::Queued => cx.effects.note(Reason::Queues(client)),
                    Admission::Duplicate => {}
                    Admission::Answered(answer) => {
                        cx.effects.reply(client, request, answer, Reason::RepeatsAnswer(client))
                    }
                }
            }
            Input::Message { from, message } => match (message, self.progress.request.clone()) {
                (Message::Response(number, response), Some((Message::Call(caller, call), ..)))
                    if number == self.number =>
                {
                    self.on_response(caller, call, response, cx);
                }
                (Message::Ack(_, number, failed), Some((Message::Downstream(envelope, stage), ..)))
                    if number == self.number =>
                {
                    match failed {
                        Some(node) => self.on_failure(node, &stage, cx),
                        None => self.on_ack(envelope.block, &stage, cx),
                    }
                }
                (Message::Ack(_, number, failed), Some((Message::CopyReplica(request), ..)))
                    if number == self.number =>
                {
                    self.on_copy(request.target, failed.is_none(), cx);
                }
                (Message::BlockData(number, chunks), Some((Message::ReadBlock(..), ..)))
                    if number == self.number =>
                {
                    self.on_data(from, chunks, cx);
                }
                _ => {}
            },
            Input::Timer(Timer::Renewal) => {
                if let Some(stream) = &self.stream {
                    cx.effects.send(NAME_NODE, Message::RenewLease(stream.number), Reason::Renews);
                    cx.effects.set_timer(Timer::Renewal, cx.options.lease_us / 3, Reason::Renews);
                }
            }
            Input::Timer(_) => self.on_timeout(cx),
            Input::Synced(_) | Input::Operation(_) => {}
        }
    }

    /// Sends the next request of the current command, or ends the command.
    fn advance(&mut self, cx: &mut Context) {
        let Some((file, task)) = self.requests.current() else { return };
        let (text, sync) = match task {
            Task::Read => return self.call(file, Call::GetLocations, Reason::StartsRead(file), cx),
            Task::Delete => return self.call(file, Call::Delete, Reason::RequestsDeletion(file), cx),
            Task::Recover => return self.call(file, Call::RecoverLease, Reason::RequestsRecovery(file), cx),
            Task::Close if self.stream.as_ref().is_some_and(|stream| stream.file == file) => {
                return self.close(cx);
            }
            Task::Close => return self.finish(Answer::Failed(Error::NotOpen), cx),
            Task::Append { text, sync } => (text, sync),
        };
        let Some(stream) = &self.stream else { return self.call(file, Call::Open, Reason::Opens(file), cx) };
        if stream.file != file {
            return self.close(cx);
        }
        let rest = text.bytes().get(self.progress.written..).unwrap_or_default();
        match stream.last.filter(|_| !stream.pipeline.is_empty()) {
            Some(block) if block.length >= cx.options.block_size => {
                self.stream_request(block, Stage::Finalize, Reason::SendsLastPacket(block.id), cx);
            }
            _ if rest.is_empty() => {
                let offset = stream.length - self.progress.written as u16;
                self.finish(Answer::Written { inode: stream.inode, offset }, cx);
            }
            Some(block) => {
                let room = usize::from(cx.options.block_size - block.length);
                let chunks = rest.iter().take(room).map(|byte| Chunk::new(*byte)).collect();
                self.stream_request(
                    block,
                    Stage::Packet { chunks, sync },
                    Reason::SendsPacket { block: block.id, sync },
                    cx,
                );
            }
            None => self.call(
                file,
                Call::AddBlock(stream.last, self.progress.excluded.clone()),
                Reason::RequestsBlock,
                cx,
            ),
        }
    }

    fn close(&mut self, cx: &mut Context) {
        let Some(stream) = &self.stream else { return };
        match stream.last.filter(|_| !stream.pipeline.is_empty()) {
            Some(block) => self.stream_request(block, Stage::Finalize, Reason::SendsLastPacket(block.id), cx),
            None => self.call(stream.file, Call::Complete(stream.last), Reason::Completes(stream.file), cx),
        }
    }

    #[track_caller]
    fn request(&mut self, to: NodeId, message: Message, sent: usize, why: Reason, cx: &mut Context) {
        cx.effects.send(to, message.clone(), why);
        cx.effects.set_timer(Timer::Retry, cx.options.timeout_us, why);
        self.progress.request = Some((message, to, sent + 1));
    }

    #[track_caller]
    fn call(&mut self, file: Word, call: Call, why: Reason, cx: &mut Context) {
        self.number += 1;
        // A new stream is named after the call that opens it.
        let (stream, grant) =
            self.stream.as_ref().map_or((self.number, 0), |stream| (stream.number, stream.grant));
        self.request(
            NAME_NODE,
            Message::Call(Caller { number: self.number, file, stream, grant }, call),
            0,
            why,
            cx,
        );
    }

    #[track_caller]
    fn stream_request(&mut self, block: Block, stage: Stage, why: Reason, cx: &mut Context) {
        let Some(pipeline @ [first, ..]) = self.stream.as_ref().map(|stream| stream.pipeline.as_slice())
        else {
            return;
        };
        self.number += 1;
        let envelope = Envelope { block, sequence: self.number, route: [&[cx.id], pipeline].concat() };
        self.request(*first, Message::Downstream(envelope, stage), 0, why, cx);
    }

    #[track_caller]
    fn finish(&mut self, answer: Answer, cx: &mut Context) {
        let why = if let Answer::Failed(error) = answer { Reason::Fails(error) } else { Reason::Succeeds };
        if let Some((client, request)) = self.requests.finish(&answer) {
            cx.effects.reply(client, request, answer, why);
        }
        cx.effects.cancel_timer(Timer::Retry, why);
        self.progress = Progress::default();
        self.advance(cx);
    }

    /// A failure in the output stream abandons it. Lease recovery will close the file.
    #[track_caller]
    fn fail(&mut self, error: Error, cx: &mut Context) {
        if let Some((file, task @ (Task::Append { .. } | Task::Close))) = self.requests.current()
            && let Some(stream) = self.stream.take()
            && stream.file != file
            && task != Task::Close
            && error != Error::TimedOut
        {
            // It was only closing its previous file.
            return self.advance(cx);
        }
        self.finish(Answer::Failed(error), cx);
    }

    fn on_timeout(&mut self, cx: &mut Context) {
        let Some((message, to, sent)) = self.progress.request.clone() else { return };
        self.progress.timeouts += 1;
        match message {
            _ if self.progress.timeouts >= TIMEOUTS_MAX => self.fail(Error::TimedOut, cx),
            Message::Downstream(envelope, stage) if sent >= envelope.route.len() => {
                self.on_failure(to, &stage, cx)
            }
            Message::ReadBlock(..) => self.on_data(to, None, cx),
            Message::CopyReplica(request) if sent >= 2 => self.on_copy(request.target, false, cx),
            Message::Call(caller, Call::AddBlock(previous, _)) => {
                let call = Call::AddBlock(previous, self.progress.excluded.clone());
                self.request(to, Message::Call(caller, call), sent, Reason::Retries, cx);
            }
            message => self.request(to, message, sent, Reason::Retries, cx),
        }
    }

    fn on_response(&mut self, caller: Caller, call: Call, response: Response, cx: &mut Context) {
        let file = caller.file;
        match (response, call, &mut self.stream) {
            (Response::Later(Obstacle::Recovering), Call::RecoverLease, _) => {
                self.progress.request = Some((Message::Call(caller, Call::AwaitRecovery), NAME_NODE, 0));
                cx.effects.note(Reason::Waits);
            }
            (Response::Later(_), ..) => {
                self.progress.excluded.clear();
                cx.effects.note(Reason::Waits);
            }
            (Response::Refused(error), ..) => self.fail(error, cx),
            (Response::Opened(inode), ..) => {
                let appends = !inode.pipeline.is_empty();
                self.stream = Some(Stream {
                    file,
                    number: caller.stream,
                    grant: inode.grant,
                    inode: inode.id,
                    length: inode.blocks.iter().map(|block| u16::from(block.length)).sum(),
                    previous: None,
                    newest_stamp: 0,
                    last: inode.blocks.last().copied(),
                    pipeline: inode.pipeline,
                });
                if appends {
                    self.reopen(None, cx);
                } else {
                    self.advance(cx);
                }
                cx.effects.set_timer(Timer::Renewal, cx.options.lease_us / 3, Reason::Renews);
            }
            (Response::Allocated(block, nodes), _, Some(stream)) => {
                stream.previous = stream.last.replace(block);
                stream.pipeline = nodes.iter().map(|(node, _)| *node).collect();
                self.stream_request(block, Stage::Create(nodes), Reason::SetsUpPipeline(block), cx);
            }
            (Response::Stamp(stamp), _, Some(Stream { last: Some(last), newest_stamp, .. })) => {
                *newest_stamp = stamp;
                let (block, oldest) = (Block { stamp, ..*last }, last.stamp);
                self.stream_request(block, Stage::Reopen(oldest), Reason::SetsUpPipeline(block), cx);
            }
            (Response::DataNode(target), ..) => self.request_copy(target, cx),
            (Response::Locations(inode, blocks), ..) => {
                self.progress.reading = Reading { inode, blocks, text: String::new() };
                self.read_next(cx);
            }
            (_, Call::Complete(_) | Call::Delete | Call::RecoverLease | Call::AwaitRecovery, _) => {
                self.stream.take_if(|stream| stream.file == file);
                match self.requests.current() {
                    Some((_, Task::Append { .. })) => self.advance(cx),
                    _ => self.finish(Answer::Done, cx),
                }
            }
            _ => self.advance(cx),
        }
    }

    fn on_ack(&mut self, mut block: Block, stage: &Stage, cx: &mut Context) {
        let Some(stream) = &mut self.stream else { return };
        let pipeline = stream.pipeline.iter().copied().collect();
        match stage {
            Stage::Create(_) => {}
            Stage::Reopen(_) => {
                stream.last = Some(block);
                let (file, call) = (stream.file, Call::UpdatePipeline(block, stream.pipeline.clone()));
                return self.call(file, call, Reason::AnnouncesPipeline, cx);
            }
            Stage::Packet { chunks, sync } => {
                block.length += chunks.len() as u8;
                stream.length += chunks.len() as u16;
                stream.last = Some(block);
                self.progress.written += chunks.len();
                cx.effects.note(Reason::Acknowledged { block, synced: *sync, pipeline });
            }
            Stage::Finalize => {
                stream.pipeline.clear();
                self.progress.is_closing = false;
                cx.effects.note(Reason::Acknowledged {
                    block,
                    synced: !cx.options.close_without_sync,
                    pipeline,
                });
            }
        }
        self.advance(cx);
    }

    /// Pipeline recovery. Unless the failed DataNode is replaced, re-replication restores the count once the block is complete.
    fn on_failure(&mut self, node: NodeId, stage: &Stage, cx: &mut Context) {
        let Some(stream) = &mut self.stream else { return };
        let file = stream.file;
        stream.pipeline.retain(|other| *other != node);
        if let (Stage::Create(_), Some(block)) = (stage, stream.last) {
            stream.pipeline.clear();
            stream.last = stream.previous;
            self.progress.excluded.retain(|other| *other != node);
            self.progress.excluded.push(node);
            self.call(file, Call::AbandonBlock(block.id), Reason::AbandonsBlock(node), cx);
        } else if stream.pipeline.len() < cx.options.min_replication.into() {
            self.fail(Error::PipelineFailed, cx);
        } else {
            self.progress.is_closing |= *stage == Stage::Finalize;
            self.reopen(Some(node), cx);
        }
    }

    /// Starts to set up the pipeline again, for an append or after a failure.
    ///
    /// Hadoop's default policy adds a DataNode to a short pipeline if the replication is at least 3 and the block is flushed,
    /// as all are here (`ReplaceDatanodeOnFailure`). It leaves a closing block to re-replication (`DataStreamer`).
    fn reopen(&mut self, failed: Option<NodeId>, cx: &mut Context) {
        let Some(stream) = &self.stream else { return };
        let (file, replication) = (stream.file, usize::from(cx.options.replication));
        let is_short = replication >= 3 && stream.pipeline.len() < replication;
        if cx.options.replace_datanode && is_short && !self.progress.is_closing {
            self.progress.failed.extend(failed);
            self.request_replacement(failed.map_or(Reason::RequestsReplacement, Reason::Replaces), cx);
        } else {
            let why = failed.map_or(Reason::RequestsStamp, Reason::DropsNode);
            self.call(file, Call::NewStamp { after_failure: failed.is_some() }, why, cx);
        }
    }

    fn request_replacement(&mut self, why: Reason, cx: &mut Context) {
        let Some(stream) = &self.stream else { return };
        let call =
            Call::AddDataNode { pipeline: stream.pipeline.clone(), excluded: self.progress.failed.clone() };
        self.call(stream.file, call, why, cx);
    }

    /// Each attempt copies from another DataNode, because the last one may have failed too.
    fn request_copy(&mut self, target: NodeId, cx: &mut Context) {
        let Some(Stream { last: Some(block), newest_stamp, pipeline, .. }) = &self.stream else { return };
        let Some(&from) = pipeline.iter().cycle().nth(self.progress.failed_copies) else { return };
        self.number += 1;
        let (block, newest_stamp) = (*block, block.stamp.max(*newest_stamp));
        let request = Replacement { block, newest_stamp, sequence: self.number, writer: cx.id, target };
        let why = Reason::RequestsCopy { block: block.id, from, to: target };
        self.request(from, Message::CopyReplica(request), 0, why, cx);
    }

    fn on_copy(&mut self, target: NodeId, is_stored: bool, cx: &mut Context) {
        let Some(stream) = &mut self.stream else { return };
        if is_stored {
            stream.pipeline.push(target);
            let file = stream.file;
            return self.call(file, Call::NewStamp { after_failure: true }, Reason::AddsNode(target), cx);
        }
        self.progress.failed.push(target);
        self.progress.failed_copies += 1;
        if self.progress.failed_copies >= COPIES_MAX {
            self.fail(Error::PipelineFailed, cx);
        } else {
            self.request_replacement(Reason::RequestsReplacement, cx);
        }
    }

    fn read_next(&mut self, cx: &mut Context) {
        let reading = &mut self.progress.reading;
        let Some((block, nodes, _)) = reading.blocks.first() else {
            let answer = Answer::Data(reading.inode, std::mem::take(&mut reading.text));
            return self.finish(answer, cx);
        };
        let (block, node) = (*block, nodes.first().copied());
        self.number += 1;
        if let Some(node) = node {
            self.request(
                node,
                Message::ReadBlock(self.number, block),
                0,
                Reason::ReadsBlock(block.id, node),
                cx,
            );
        } else if let Some((file, _)) = self.requests.current() {
            // No replica was readable. It asks for the locations again when the timer fires.
            let call =
                Message::Call(Caller { number: self.number, file, stream: 0, grant: 0 }, Call::GetLocations);
            self.progress.request = Some((call, NAME_NODE, 0));
            cx.effects.set_timer(Timer::Retry, cx.options.timeout_us, Reason::Waits);
        }
    }

    fn on_data(&mut self, from: NodeId, chunks: Option<Vec<Chunk>>, cx: &mut Context) {
        let reading = &mut self.progress.reading;
        let Some((block, nodes, is_complete)) = reading.blocks.first_mut() else { return };
        nodes.retain(|node| *node != from);
        if let Some(mut chunks) = chunks {
            // An append may have extended the block since the NameNode listed it.
            if *is_complete {
                chunks.truncate(block.length.into());
            }
            if cx.rejects_checksums(&chunks) {
                cx.effects.send(
                    NAME_NODE,
                    Message::BadBlock(*block, from),
                    Reason::DetectsCorruption(block.id, from),
                );
            } else {
                cx.effects.note(Reason::HasRead { block: block.id, length: chunks.len() as u8, from });
                reading.text += &Chunk::text(&chunks);
                reading.blocks.remove(0);
            }
        }
        self.read_next(cx);
    }
}
