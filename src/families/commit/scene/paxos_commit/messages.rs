//! Messages and log records as text.

use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::telling::listed;
use lamplight_scene::{Lang, say, word};

use crate::describe::paxos_commit::{self as describe, ids_text, vote_name};
use crate::protocol::Command;
use crate::protocol::paxos_commit::{Accepted, Message, Record, Vote};
use crate::scene::causes::outcome_text;
use crate::scene::commands;

/// In the order of the message kinds.
const FACES: [(char, Tone, bool); 13] = [
    ('X', Tone::Plain, false),
    ('B', Tone::Contender, false),
    ('P', Tone::Leader, false),
    ('1', Tone::Leader, false),
    ('1', Tone::Leader, true),
    ('2', Tone::Member, false),
    ('2', Tone::Member, true),
    ('D', Tone::Good, false),
    ('T', Tone::Contender, false),
    ('N', Tone::Bad, true),
    ('G', Tone::Absent, true),
    ('C', Tone::Absent, false),
    ('C', Tone::Absent, true),
];

pub(super) fn face(kind: u8) -> Face {
    let (letter, tone, answer) = FACES.get(usize::from(kind)).copied().unwrap_or(('?', Tone::Plain, false));
    Face { letter, tone, answer }
}

pub(super) fn votes_text(votes: &[Accepted], names: &dyn Names) -> String {
    describe::votes_text(votes, &|site| names.of(site), names.lang())
}

fn votes_gist(votes: &[Accepted], lang: Lang) -> String {
    match votes {
        [only] => vote_name(only.vote.is_prepared()).to_owned(),
        _ => say!(lang, "{} votes", "{} 张票", votes.len()),
    }
}

/// The key field of a message.
pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::BeginCommit { vote, .. } => vote_name(vote.vote.is_prepared()).to_owned(),
        Message::Phase1a { ballot, .. } | Message::Preempted { promised: ballot, .. } => {
            say!(lang, "ballot {ballot}", "提案 {ballot}")
        }
        Message::Phase1b { .. } => say!(lang, "promise", "承诺"),
        Message::Phase2a { votes, .. } => say!(lang, "propose {}", "提议 {}", votes_gist(votes, lang)),
        Message::Phase2b { votes, .. } => say!(lang, "accepted {}", "已接受 {}", votes_gist(votes, lang)),
        Message::TakeOver { .. } => say!(lang, "please decide", "请求决定"),
        Message::Cleanup { .. } | Message::Finished { .. } => say!(lang, "old transactions", "旧事务"),
        Message::Decision { outcome, .. } => outcome_text(*outcome, lang).to_owned(),
        _ => message.txn().map(|txn| txn.id.to_string()).unwrap_or_default(),
    }
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let mut fields = Vec::new();
    if let Some(txn) = message.txn() {
        let sites: Vec<String> = txn.participants.iter().map(|site| site.to_string()).collect();
        fields.push(Field::shown(word!(lang, "transaction", "事务"), txn.id.to_string()));
        fields.push(Field::shown(word!(lang, "participants", "参与者"), listed(&sites, lang)));
    }
    let named = |value: &dyn ToString, name| Field::shown(name, value.to_string());
    let votes_field =
        |votes: &[Accepted]| Field::shown(word!(lang, "votes", "投票"), votes_text(votes, &lang));
    let (ballot_name, leader_name) = (word!(lang, "ballot", "提案编号"), word!(lang, "leader", "领导者"));
    fields.extend(match message {
        Message::Execute { leader, operations, .. } => {
            let operations = Command::Transaction { operations: operations.to_vec() }.to_string();
            vec![named(leader, leader_name), named(&operations, word!(lang, "operations", "操作"))]
        }
        Message::BeginCommit { vote, .. } => vec![votes_field(std::slice::from_ref(vote))],
        Message::Phase1a { ballot, .. } => vec![named(ballot, ballot_name)],
        Message::Phase1b { ballot, votes, .. } => vec![named(ballot, ballot_name), votes_field(votes)],
        Message::Phase2a { leader, votes, .. } => vec![named(leader, leader_name), votes_field(votes)],
        Message::Phase2b { votes, .. } => vec![votes_field(votes)],
        Message::Decision { outcome, .. } => {
            vec![named(&outcome_text(*outcome, lang), word!(lang, "outcome", "结果"))]
        }
        Message::Preempted { promised, .. } => vec![named(promised, word!(lang, "promised", "已承诺"))],
        Message::Cleanup { up_to } | Message::Finished { up_to } => {
            vec![named(&ids_text(up_to, lang), word!(lang, "up to", "截至"))]
        }
        Message::Prepare { .. } | Message::TakeOver { .. } | Message::Discarded { .. } => Vec::new(),
    });
    fields
}

pub(super) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Header => say!(lang, "header", "日志头"),
        Record::Voted { txn, vote: Vote::Prepared(readings) } => {
            format!("{} Prepared: {}", txn.id, commands::readings_text(readings, &lang))
        }
        Record::Voted { txn, .. } => format!("{} Aborted", txn.id),
        Record::Ended { id, outcome } => format!("{id} {}", outcome_text(*outcome, lang)),
        Record::Closed { up_to } => say!(lang, "closed up to {up_to}", "已关闭至 {up_to}"),
        Record::Value { key, version } => format!("{key} {}", version.value),
        Record::Instances { txn, promised, votes } => {
            let (t, votes) = (txn.id, votes_text(votes, &lang));
            say!(lang, "{t}, promised {promised}: {votes}", "{t}，已承诺 {promised}：{votes}")
        }
        Record::Finished { site, up_to } => {
            say!(lang, "{site} finished up to {up_to}", "{site} 已完成至 {up_to}")
        }
    }
}
