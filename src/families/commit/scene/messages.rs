//! The messages of atomic commit in words.

use lamplight_protocol::NodeId;
use lamplight_scene::Lang;
use lamplight_scene::lang::plural;
use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::{say, word};

use super::beats::transaction_text;
use super::{causes, commands};
use crate::protocol::{Message, TransactionId, Vote};

/// How a kind of message looks; the position is that of its kind.
pub(super) fn face(kind: u8) -> Face {
    let (letter, tone, answer) = match kind {
        0 => ('W', Tone::Member, false),
        1 => ('W', Tone::Member, true),
        2 => ('L', Tone::Contender, true),
        3 => ('G', Tone::Contender, true),
        4 => ('K', Tone::Good, true),
        5 => ('P', Tone::Contender, false),
        6 => ('1', Tone::Contender, false),
        7 => ('V', Tone::Contender, true),
        8 => ('D', Tone::Good, false),
        9 => ('A', Tone::Good, true),
        10 => ('Q', Tone::Contender, false),
        11 => ('Q', Tone::Contender, true),
        12 => ('C', Tone::Leader, false),
        13 => ('C', Tone::Leader, true),
        14 => ('E', Tone::Leader, false),
        15 => ('S', Tone::Leader, false),
        _ => ('S', Tone::Leader, true),
    };
    Face { letter, tone, answer }
}

fn vote_text(vote: Vote, names: &dyn Names) -> String {
    let lang = names.lang();
    match vote {
        Vote::Yes | Vote::ReadOnly => causes::vote_text(vote, lang).to_owned(),
        Vote::No(why) => {
            let why = causes::no_vote_text(why, names);
            say!(lang, "no, {why}", "反对，{why}")
        }
    }
}

fn transactions_text(transactions: &[TransactionId], names: &dyn Names) -> String {
    transactions.iter().map(|t| transaction_text(*t, names)).collect::<Vec<_>>().join(" ")
}

fn nodes_text(nodes: &[NodeId]) -> String {
    nodes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}

/// A message in one sentence.
pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    let (lang, t) = (names.lang(), transaction_text(message.transaction(), names));
    match message {
        Message::Work { operations, .. } => {
            let (count, s) = (operations.len(), plural(operations.len()));
            say!(lang, "work for {t}: {count} operation{s}", "执行 {t}：{count} 个操作")
        }
        Message::Worked { .. } => say!(lang, "work done for {t}", "{t} 执行完毕"),
        Message::Waiting { holders, .. } => {
            let holders = transactions_text(holders, names);
            say!(lang, "{t} is waiting for a lock behind {holders}", "{t} 在等待 {holders} 的锁")
        }
        Message::GaveUp { why, .. } => {
            let why = causes::gave_up_text(*why, lang);
            say!(lang, "aborted {t}: {why}", "已中止 {t}：{why}")
        }
        Message::CommittedEarlier { earlier, .. } => {
            let earlier = transaction_text(*earlier, names);
            say!(lang, "{t} already committed as {earlier}", "{t} 的请求此前已提交（{earlier}）")
        }
        Message::Prepare { .. } => say!(lang, "prepare {t}: vote request", "准备 {t}：请求投票"),
        Message::CommitOnePhase { .. } => {
            say!(lang, "one-phase commit of {t}", "一阶段提交 {t}")
        }
        Message::Vote { vote, .. } => {
            let vote = vote_text(*vote, names);
            say!(lang, "vote on {t}: {vote}", "对 {t} 投票：{vote}")
        }
        Message::Decision { outcome, .. } => {
            let outcome = causes::outcome_text(*outcome, lang);
            say!(lang, "decision on {t}: {outcome}", "{t} 的决定：{outcome}")
        }
        Message::HeuristicDamage { guessed, .. } => {
            let guess = causes::guess_text(*guessed, lang);
            say!(lang, "damage to {t}: {guess}", "{t} 的数据不一致：{guess}")
        }
        Message::Acknowledge { .. } => say!(lang, "acknowledge the decision on {t}", "确认 {t} 的决定"),
        Message::Inquire { .. } => say!(lang, "inquire about the outcome of {t}", "查询 {t} 的结果"),
        Message::InDoubt { .. } => say!(lang, "also in doubt about {t}", "同样对 {t} 存疑"),
        Message::PreCommit { .. } => say!(lang, "pre-commit {t}: all voted yes", "预提交 {t}：全票赞成"),
        Message::PreCommitted { .. } => say!(lang, "pre-committed {t}", "已预提交 {t}"),
        Message::Elect { .. } => say!(lang, "elect as backup coordinator for {t}", "推选为 {t} 的备份协调者"),
        Message::AskState { .. } => say!(lang, "state request for {t}", "查询 {t} 的状态"),
        Message::State { state, .. } => {
            let state = causes::state_text(*state, lang);
            say!(lang, "state of {t}: {state}", "{t} 的状态：{state}")
        }
    }
}

/// The key field of a message.
pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Vote { vote, .. } => causes::vote_text(*vote, lang).to_owned(),
        Message::Waiting { transaction, .. } => {
            say!(lang, "{transaction} needs a lock", "{transaction} 等待锁")
        }
        Message::Prepare { transaction, .. } => {
            say!(lang, "vote on {transaction}", "请对 {transaction} 投票")
        }
        Message::Inquire { transaction } => say!(lang, "outcome of {transaction}?", "{transaction} 的结果？"),
        Message::PreCommit { .. } => say!(lang, "all voted yes", "全票赞成"),
        Message::Elect { .. } => say!(lang, "as backup", "为备份协调者"),
        Message::Decision { outcome, .. } => {
            format!("{} {}", causes::outcome_text(*outcome, lang), message.transaction())
        }
        Message::HeuristicDamage { transaction, .. } => {
            say!(lang, "damage to {transaction}", "{transaction} 不一致")
        }
        Message::State { state, .. } => causes::state_text(*state, lang).to_owned(),
        _ => message.transaction().to_string(),
    }
}

/// A message's fields.
pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let mut fields = Vec::new();
    let mut put = |name: &str, value: String| fields.push(Field::shown(name, value));
    put(word!(lang, "transaction", "事务"), message.transaction().to_string());
    match message {
        Message::Work { client, request, operations, .. } => {
            put(word!(lang, "client", "客户端"), client.to_string());
            put(word!(lang, "request", "请求"), request.0.to_string());
            for (at, operation) in operations.iter().enumerate() {
                let command = crate::protocol::Command::Transaction { operations: vec![operation.clone()] };
                put(&say!(lang, "operation {}", "操作 {}", at + 1), command.to_string());
            }
        }
        Message::Worked { incarnation, readings, .. } => {
            put(word!(lang, "values", "数值"), commands::readings_text(readings, &lang));
            put(word!(lang, "incarnation", "启动次数"), incarnation.to_string());
        }
        Message::Waiting { holders, .. } => {
            put(word!(lang, "waiting for", "等待"), transactions_text(holders, &lang))
        }
        Message::GaveUp { why, .. } => {
            put(word!(lang, "reason", "原因"), causes::gave_up_text(*why, lang).to_owned())
        }
        Message::CommittedEarlier { earlier, readings, .. } => {
            put(word!(lang, "committed as", "此前的事务"), earlier.to_string());
            put(word!(lang, "values", "数值"), commands::readings_text(readings, &lang));
        }
        Message::Prepare { incarnation, participants, .. } => {
            put(word!(lang, "participants", "参与者"), nodes_text(participants));
            put(word!(lang, "incarnation", "启动次数"), incarnation.to_string());
        }
        Message::CommitOnePhase { incarnation, .. } => {
            put(word!(lang, "incarnation", "启动次数"), incarnation.to_string());
        }
        Message::Vote { vote, .. } => put(word!(lang, "vote", "投票"), vote_text(*vote, &lang)),
        Message::Decision { outcome, acknowledge, .. } => {
            put(word!(lang, "decision", "决定"), causes::outcome_text(*outcome, lang).to_owned());
            let acknowledge = if *acknowledge { word!(lang, "yes", "是") } else { word!(lang, "no", "否") };
            put(word!(lang, "needs acknowledgment", "需要确认"), acknowledge.to_owned());
        }
        Message::State { state, .. } => {
            put(word!(lang, "state", "状态"), causes::state_text(*state, lang).to_owned());
        }
        Message::HeuristicDamage { guessed, .. } => {
            put(
                word!(lang, "heuristic decision", "启发式决定"),
                causes::outcome_text(*guessed, lang).to_owned(),
            );
        }
        Message::Acknowledge { .. }
        | Message::Inquire { .. }
        | Message::InDoubt { .. }
        | Message::PreCommit { .. }
        | Message::PreCommitted { .. }
        | Message::Elect { .. }
        | Message::AskState { .. } => {}
    }
    fields
}
