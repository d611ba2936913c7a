//! The request that a writer must send next, and the result that it must give its client, given the responses so far.

use lamplight_check::evidence_word;
use lamplight_protocol::{Input, NodeId};

use super::due::{Due, chunk, is_corrupt};
use crate::check::roles::{Contract, TimerChange, Turn, Verdict};
use crate::check::sessions::{Sessions, is_word};
use crate::protocol::Word;
use crate::protocol::hdfs::message::{Caller, Envelope, Replacement};
use crate::protocol::hdfs::{
    Answer, Block, Call, Chunk, Command, Error, Hdfs, Message, NAME_NODE, Obstacle, Response, Stage, Timer,
};

const TIMEOUTS_MAX: u32 = 20;
const COPIES_MAX: usize = 3;

/// The open file, as the responses describe it.
#[derive(Default)]
struct Output {
    file: Word,
    stream: u32,
    grant: u32,
    inode: u32,
    /// With their acknowledged lengths.
    blocks: Vec<Block>,
    pipeline: Vec<NodeId>,
    newest_stamp: u32,
}

/// What has happened in the current command.
#[derive(Default)]
struct History {
    /// The request in flight, and how often it has been sent.
    request: Option<(NodeId, Message)>,
    sends: usize,
    timeouts: u32,
    acknowledged: usize,
    /// The DataNodes that failed at a new block, and those that failed later.
    excluded: Vec<NodeId>,
    failed: Vec<NodeId>,
    failed_copies: usize,
    is_closing: bool,
    inode: u32,
    unread: Vec<(Block, Vec<NodeId>, bool)>,
    text: String,
}

/// What a writer must do next.
enum Duty {
    Wait,
    /// Go on with the command, as its kind and the open file require.
    Continue,
    Call(Call, &'static str),
    Stream(Block, Stage, &'static str),
    Copy(NodeId),
    Read,
    /// Send the request in flight again.
    Repeat,
    Fail(Error),
    Respond(Answer),
}

pub(super) struct WriterContract {
    sessions: Sessions<Hdfs>,
    output: Option<Output>,
    history: History,
    /// The numbers of its first request and of its latest.
    first: Option<u32>,
    number: u32,
    due: Due,
}

/// The file, and the text to append.
fn operands(command: &Command) -> (&str, Option<&str>) {
    match command {
        Command::Hflush { file, text } | Command::Hsync { file, text } => (file, Some(text)),
        Command::Close { file }
        | Command::Read { file }
        | Command::Recover { file }
        | Command::Delete { file } => (file, None),
    }
}

impl WriterContract {
    pub(super) fn new() -> Self {
        let (sessions, history) = (Sessions::new(), History::default());
        WriterContract { sessions, output: None, history, first: None, number: 0, due: Due::default() }
    }

    fn file(&self) -> Word {
        self.sessions.current().and_then(|command| Word::new(operands(command).0)).unwrap_or_default()
    }

    fn next(&self, turn: &Turn<'_, Hdfs>) -> Duty {
        let Some(command) = self.sessions.current() else { return Duty::Wait };
        let is_open = self.output.as_ref().is_some_and(|output| output.file == self.file());
        let output = match (command, &self.output) {
            (Command::Read { .. }, _) => {
                return Duty::Call(
                    Call::GetLocations,
                    evidence_word!("a read begins at the NameNode", "读取应从 NameNode 开始"),
                );
            }
            (Command::Delete { .. }, _) => {
                return Duty::Call(
                    Call::Delete,
                    evidence_word!("its client deletes the file", "它的客户端要删除该文件"),
                );
            }
            (Command::Recover { .. }, _) => {
                return Duty::Call(
                    Call::RecoverLease,
                    evidence_word!("its client recovers the lease", "它的客户端要恢复租约"),
                );
            }
            (Command::Close { .. }, _) if !is_open => return Duty::Respond(Answer::Failed(Error::NotOpen)),
            (_, None) => {
                return Duty::Call(Call::Open, evidence_word!("an append needs the lease", "追加需要租约"));
            }
            (_, Some(output)) => output,
        };
        let (last, room) = (output.blocks.last().copied(), |block: Block| {
            turn.options.block_size.saturating_sub(block.length)
        });
        let text = operands(command).1.filter(|_| is_open);
        let rest = text.map(|text| text.get(self.history.acknowledged..).unwrap_or_default());
        match (last.filter(|_| !output.pipeline.is_empty()), rest) {
            (Some(block), rest) if rest.is_none() || room(block) == 0 => Duty::Stream(
                block,
                Stage::Finalize,
                evidence_word!(
                    "a block is finalized when it is full or its file is being closed",
                    "块应在写满或其文件关闭时定稿"
                ),
            ),
            (_, None) => Duty::Call(
                Call::Complete(last),
                evidence_word!(
                    "a file is closed with its finalized last block",
                    "关闭文件时应给出已定稿的最后一个块"
                ),
            ),
            (_, Some("")) => {
                let length: u16 = output.blocks.iter().map(|block| u16::from(block.length)).sum();
                let offset = length.saturating_sub(self.history.acknowledged as u16);
                Duty::Respond(Answer::Written { inode: output.inode, offset })
            }
            (Some(block), Some(rest)) => {
                let chunks = rest.bytes().take(room(block).into()).map(chunk).collect();
                let packet = Stage::Packet { chunks, sync: matches!(command, Command::Hsync { .. }) };
                Duty::Stream(
                    block,
                    packet,
                    evidence_word!(
                        "a packet carries the unacknowledged bytes that fit into the block",
                        "数据包应携带该块容得下的未确认字节"
                    ),
                )
            }
            (None, Some(_)) => Duty::Call(
                Call::AddBlock(last, self.history.excluded.clone()),
                evidence_word!("the text needs a new block", "该文本需要一个新块"),
            ),
        }
    }

    fn transmit(&mut self, rule: &'static str, turn: &Turn<'_, Hdfs>) {
        self.due.messages.extend(self.history.request.clone());
        self.history.sends += 1;
        (self.due.rule, self.due.timer) = (rule, TimerChange::Set(turn.options.timeout_us));
    }

    /// Performs a duty, and returns the one that follows within the step.
    fn perform(&mut self, duty: Duty, turn: &Turn<'_, Hdfs>) -> Duty {
        let (file, number) = (self.file(), self.number + 1);
        let (to, request, rule) = match (duty, &self.output) {
            (Duty::Continue, _) => return self.next(turn),
            (Duty::Repeat, _) => {
                self.transmit(
                    evidence_word!(
                        "a request is repeated until it gets a response or times out",
                        "请求应持续重发，直到得到响应或超时"
                    ),
                    turn,
                );
                return Duty::Wait;
            }
            (Duty::Respond(answer), _) => {
                self.sessions.finish(answer);
                (self.history, self.due.timer) = (History::default(), TimerChange::Canceled);
                return Duty::Continue;
            }
            (Duty::Fail(error), _) => {
                let writes = matches!(
                    self.sessions.current(),
                    Some(Command::Hflush { .. } | Command::Hsync { .. } | Command::Close { .. })
                );
                let was_other_file =
                    self.output.take_if(|_| writes).is_some_and(|output| output.file != file);
                return if was_other_file && error != Error::TimedOut {
                    Duty::Continue
                } else {
                    Duty::Respond(Answer::Failed(error))
                };
            }
            (Duty::Call(call, rule), output) => {
                let (stream, grant) =
                    output.as_ref().map_or((number, 0), |output| (output.stream, output.grant));
                let is_by_name = matches!(call, Call::GetLocations | Call::Delete | Call::RecoverLease);
                let file = output.as_ref().filter(|_| !is_by_name).map_or(file, |output| output.file);
                (Some(NAME_NODE), Message::Call(Caller { number, file, stream, grant }, call), rule)
            }
            (Duty::Stream(block, stage, rule), Some(Output { pipeline, .. })) => {
                let route = [turn.id].iter().chain(pipeline).copied().collect();
                (
                    pipeline.first().copied(),
                    Message::Downstream(Envelope { block, sequence: number, route }, stage),
                    rule,
                )
            }
            (Duty::Copy(target), Some(Output { pipeline, blocks, newest_stamp, .. })) => {
                let block = blocks.last().copied().unwrap_or_default();
                let request = Replacement {
                    block,
                    newest_stamp: block.stamp.max(*newest_stamp),
                    sequence: number,
                    writer: turn.id,
                    target,
                };
                let source = pipeline.get(self.history.failed_copies % pipeline.len().max(1)).copied();
                (
                    source,
                    Message::CopyReplica(request),
                    evidence_word!(
                        "a replacement needs the acknowledged bytes, from each survivor in turn",
                        "替补节点需要已确认的字节，应轮流向各个幸存节点索取"
                    ),
                )
            }
            (Duty::Read, _) => {
                match self.history.unread.first().map(|(block, nodes, _)| (*block, nodes.first())) {
                    None => {
                        return Duty::Respond(Answer::Data(self.history.inode, self.history.text.clone()));
                    }
                    Some((block, Some(node))) => (
                        Some(*node),
                        Message::ReadBlock(number, block),
                        evidence_word!(
                            "a reader tries each block's DataNodes in order",
                            "读取者应按顺序尝试每个块的 DataNode"
                        ),
                    ),
                    Some((_, None)) => {
                        let call =
                            Message::Call(Caller { number, file, stream: 0, grant: 0 }, Call::GetLocations);
                        (self.number, self.history.request) = (number, Some((NAME_NODE, call)));
                        self.due.timer = TimerChange::Set(turn.options.timeout_us);
                        self.due.rule = evidence_word!(
                            "a reader without a readable replica waits before it starts again",
                            "没有可读副本的读取者应先等待再重新开始"
                        );
                        return Duty::Wait;
                    }
                }
            }
            _ => return Duty::Wait,
        };
        (self.number, self.history.request, self.history.sends) = (number, to.map(|to| (to, request)), 0);
        self.transmit(rule, turn);
        Duty::Wait
    }

    /// A pipeline is set up again, for an append or after a failure.
    fn reopen(&mut self, failed: Option<NodeId>, turn: &Turn<'_, Hdfs>) -> Duty {
        let length = self.output.as_ref().map_or(0, |output| output.pipeline.len());
        let replaces =
            turn.options.replace_datanode && turn.options.replication > 2 && !self.history.is_closing;
        if replaces && length < turn.options.replication.into() {
            self.history.failed.extend(failed);
            return self.replace();
        }
        Duty::Call(
            Call::NewStamp { after_failure: failed.is_some() },
            evidence_word!("a pipeline is set up again under a new stamp", "流水线应以新的世代戳重新建立"),
        )
    }

    fn replace(&self) -> Duty {
        let pipeline = self.output.as_ref().map(|output| output.pipeline.clone()).unwrap_or_default();
        let call = Call::AddDataNode { pipeline, excluded: self.history.failed.clone() };
        Duty::Call(
            call,
            evidence_word!(
                "a short pipeline gets a DataNode that has not failed",
                "长度不足的流水线应补入一个没有失败过的 DataNode"
            ),
        )
    }

    fn on_response(
        &mut self,
        caller: Caller,
        call: &Call,
        response: &Response,
        turn: &Turn<'_, Hdfs>,
    ) -> Duty {
        match (response, &mut self.output) {
            (Response::Later(Obstacle::Recovering), _) if *call == Call::RecoverLease => {
                self.history.request = Some((NAME_NODE, Message::Call(caller, Call::AwaitRecovery)));
                Duty::Wait
            }
            (Response::Later(_), _) => {
                self.history.excluded.clear();
                Duty::Wait
            }
            (Response::Refused(error), _) => Duty::Fail(*error),
            (Response::Opened(inode), output) => {
                let (Caller { file, stream, .. }, blocks, pipeline) =
                    (caller, inode.blocks.clone(), inode.pipeline.clone());
                *output = Some(Output {
                    file,
                    stream,
                    grant: inode.grant,
                    inode: inode.id,
                    blocks,
                    pipeline,
                    newest_stamp: 0,
                });
                if inode.pipeline.is_empty() { Duty::Continue } else { self.reopen(None, turn) }
            }
            (Response::Allocated(block, nodes), Some(output)) => {
                output.blocks.push(*block);
                output.pipeline = nodes.iter().map(|(node, _)| *node).collect();
                Duty::Stream(
                    *block,
                    Stage::Create(nodes.clone()),
                    evidence_word!(
                        "a new block is created on the DataNodes that the NameNode chose",
                        "新块应创建在 NameNode 选定的 DataNode 上"
                    ),
                )
            }
            (Response::Stamp(stamp), Some(output)) => {
                let last = output.blocks.last().copied().unwrap_or_default();
                output.newest_stamp = *stamp;
                Duty::Stream(
                    Block { stamp: *stamp, ..last },
                    Stage::Reopen(last.stamp),
                    evidence_word!("current replicas move to the new stamp", "最新的副本应改用新的世代戳"),
                )
            }
            (Response::DataNode(target), _) => Duty::Copy(*target),
            (Response::Locations(inode, blocks), _) => {
                (self.history.inode, self.history.unread, self.history.text) =
                    (*inode, blocks.clone(), String::new());
                Duty::Read
            }
            _ if matches!(call, Call::AbandonBlock(_) | Call::UpdatePipeline(..)) => Duty::Continue,
            (_, output) => {
                output.take_if(|output| output.file == caller.file);
                let appends = self.sessions.current().is_some_and(|command| operands(command).1.is_some());
                if appends { Duty::Continue } else { Duty::Respond(Answer::Done) }
            }
        }
    }

    /// The pipeline has acknowledged a request, or failed at a DataNode.
    fn on_result(&mut self, request: &Message, failed: Option<NodeId>, turn: &Turn<'_, Hdfs>) -> Duty {
        let (Some(Output { blocks, pipeline, .. }), history) = (&mut self.output, &mut self.history) else {
            return Duty::Wait;
        };
        match (request, failed) {
            (Message::CopyReplica(copy), None) => {
                pipeline.push(copy.target);
                Duty::Call(
                    Call::NewStamp { after_failure: true },
                    evidence_word!("the replacement has the acknowledged bytes", "替补节点已有已确认的字节"),
                )
            }
            (Message::CopyReplica(copy), Some(_)) => {
                history.failed.push(copy.target);
                history.failed_copies += 1;
                if history.failed_copies < COPIES_MAX {
                    self.replace()
                } else {
                    Duty::Fail(Error::PipelineFailed)
                }
            }
            (Message::Downstream(envelope, Stage::Create(_)), Some(node)) => {
                blocks.pop();
                pipeline.clear();
                history.excluded.retain(|other| *other != node);
                history.excluded.push(node);
                Duty::Call(
                    Call::AbandonBlock(envelope.block.id),
                    evidence_word!(
                        "a block whose pipeline cannot be created is abandoned",
                        "无法建立流水线的块应被放弃"
                    ),
                )
            }
            (Message::Downstream(_, stage), Some(node)) => {
                pipeline.retain(|other| *other != node);
                if pipeline.len() < turn.options.min_replication.into() {
                    return Duty::Fail(Error::PipelineFailed);
                }
                history.is_closing |= *stage == Stage::Finalize;
                self.reopen(failed, turn)
            }
            (Message::Downstream(Envelope { block, .. }, stage), None) => {
                let added = if let Stage::Packet { chunks, .. } = stage { chunks.len() } else { 0 };
                history.acknowledged += added;
                blocks.pop();
                blocks.push(Block { length: block.length + added as u8, ..*block });
                if *stage == Stage::Finalize {
                    (*pipeline, history.is_closing) = (Vec::new(), false);
                }
                if let Stage::Reopen(_) = stage {
                    let rule = evidence_word!(
                        "the NameNode logs a new stamp before any byte is sent under it",
                        "以新的世代戳发送任何字节之前，NameNode 应先把它记入日志"
                    );
                    return Duty::Call(Call::UpdatePipeline(*block, pipeline.clone()), rule);
                }
                Duty::Continue
            }
            _ => Duty::Wait,
        }
    }

    fn on_data(&mut self, from: NodeId, chunks: Option<&[Chunk]>) -> Duty {
        let Some((block, nodes, is_complete)) = self.history.unread.first_mut() else { return Duty::Wait };
        let listed = if *is_complete { block.length.into() } else { usize::MAX };
        nodes.retain(|node| *node != from);
        match chunks.map(|chunks| chunks.get(..listed).unwrap_or(chunks)) {
            Some(chunks) if is_corrupt(chunks) => {
                self.due.messages.push((NAME_NODE, Message::BadBlock(*block, from)))
            }
            Some(chunks) => {
                self.history.text.extend(chunks.iter().map(|chunk| char::from(chunk.byte)));
                self.history.unread.remove(0);
            }
            None => {}
        }
        Duty::Read
    }

    fn on_timeout(&mut self, to: NodeId, request: &Message, turn: &Turn<'_, Hdfs>) -> Duty {
        self.history.timeouts += 1;
        match request {
            _ if self.history.timeouts == TIMEOUTS_MAX => Duty::Fail(Error::TimedOut),
            // It waits one timeout longer than the first DataNode, which may report a failure further down.
            Message::Downstream(envelope, _) if self.history.sends == envelope.route.len() => {
                self.on_result(request, Some(to), turn)
            }
            Message::CopyReplica(_) if self.history.sends == 2 => self.on_result(request, Some(to), turn),
            Message::ReadBlock(..) => self.on_data(to, None),
            Message::Call(caller, Call::AddBlock(last, _)) => {
                self.history.request =
                    Some((to, Message::Call(*caller, Call::AddBlock(*last, self.history.excluded.clone()))));
                Duty::Repeat
            }
            _ => Duty::Repeat,
        }
    }

    fn on_input(&mut self, input: &Input<Hdfs>, turn: &Turn<'_, Hdfs>) -> Duty {
        match (input, self.history.request.clone()) {
            (Input::Request { client, request, command }, in_flight) => {
                let (file, text) = operands(command);
                if is_word(file) && text.is_none_or(is_word) {
                    self.sessions.receive(*client, *request, command);
                } else {
                    self.sessions.refuse(*client, *request, Answer::Failed(Error::Invalid));
                }
                if in_flight.is_none() { Duty::Continue } else { Duty::Wait }
            }
            (Input::Timer(Timer::Retry), Some((to, request))) => self.on_timeout(to, &request, turn),
            (Input::Message { from, message }, Some((_, request))) => match (message, &request) {
                (Message::Response(number, response), Message::Call(caller, call))
                    if *number == self.number =>
                {
                    self.on_response(*caller, call, response, turn)
                }
                (Message::Ack(_, number, failed), _) if *number == self.number => {
                    self.on_result(&request, *failed, turn)
                }
                (Message::BlockData(number, chunks), Message::ReadBlock(..)) if *number == self.number => {
                    self.on_data(*from, chunks.as_deref())
                }
                _ => Duty::Wait,
            },
            _ => Duty::Wait,
        }
    }
}

impl Contract<Hdfs> for WriterContract {
    fn step(&mut self, turn: &Turn<'_, Hdfs>, input: &Input<Hdfs>) -> Verdict {
        if let (None, Some((_, Message::Call(caller, _)))) = (self.first, turn.sent.first()) {
            (self.first, self.number) = (Some(caller.number), caller.number.saturating_sub(1));
        }
        let had_output = self.output.is_some();
        let mut duty = self.on_input(input, turn);
        let mut renews = !had_output && self.output.is_some();
        while !matches!(duty, Duty::Wait) {
            duty = self.perform(duty, turn);
        }
        if let (Input::Timer(Timer::Renewal), Some(output)) = (input, &self.output) {
            self.due.send(
                NAME_NODE,
                Message::RenewLease(output.stream),
                evidence_word!("a writer renews the lease of its open file", "写入者应为打开的文件续租"),
            );
            renews = true;
        }
        self.sessions.settle(turn)?;
        std::mem::take(&mut self.due).settle(Timer::Retry, turn)?;
        turn.starts_timer(Timer::Renewal, renews.then_some(turn.options.lease_us / 3))
    }

    fn nonce(&self) -> Option<u32> {
        self.first
    }
}
