//! Messages and log records as text.

use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::portray::Face;
use lamplight_scene::telling::listed;
use lamplight_scene::{Lang, say, word};

use crate::protocol::paxos_commit::{Accepted, Message, Record, Vote};
use crate::protocol::{Command, TransactionId};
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

/// The paper's name for a vote, in both languages.
pub(super) fn vote_name(prepared: bool) -> &'static str {
    if prepared { "Prepared" } else { "Aborted" }
}

pub(super) fn votes_text(votes: &[Accepted], names: &dyn Names) -> String {
    let lang = names.lang();
    let text = |Accepted { site, ballot, vote }: &Accepted| {
        let (site, vote) = (names.of(*site), vote_name(vote.is_prepared()));
        say!(lang, "{site} {vote} (ballot {ballot})", "{site} {vote}（提案 {ballot}）")
    };
    match votes {
        [] => say!(lang, "no votes", "没有投票"),
        _ => listed(&votes.iter().map(text).collect::<Vec<_>>(), lang),
    }
}

fn ids_text(ids: &[TransactionId], lang: Lang) -> String {
    listed(&ids.iter().map(ToString::to_string).collect::<Vec<_>>(), lang)
}

pub(super) fn text(message: &Message, names: &dyn Names) -> String {
    let lang = names.lang();
    let t = message.txn().map(|txn| txn.id).unwrap_or_default();
    match message {
        Message::Execute { .. } => say!(lang, "Execute for {t}", "{t} 的 Execute"),
        Message::BeginCommit { vote: Accepted { site, .. }, .. } => {
            let site = names.of(*site);
            say!(lang, "BeginCommit for {t}, with {site}'s vote", "{t} 的 BeginCommit，附带 {site} 的投票")
        }
        Message::Prepare { .. } => say!(lang, "Prepare for {t}", "{t} 的 Prepare"),
        Message::Phase1a { ballot, .. } => {
            say!(lang, "Phase1a for {t} in ballot {ballot}", "{t} 的 Phase1a，提案 {ballot}")
        }
        Message::Phase1b { ballot, votes, .. } => {
            let votes = votes_text(votes, names);
            say!(
                lang,
                "Phase1b for {t} in ballot {ballot}, reporting {votes}",
                "{t} 的 Phase1b，提案 {ballot}，报告：{votes}"
            )
        }
        Message::Phase2a { votes, .. } => {
            let votes = votes_text(votes, names);
            say!(lang, "Phase2a for {t}, proposing {votes}", "{t} 的 Phase2a，提议 {votes}")
        }
        Message::Phase2b { votes, .. } => {
            let votes = votes_text(votes, names);
            say!(lang, "Phase2b for {t}, accepting {votes}", "{t} 的 Phase2b，接受 {votes}")
        }
        Message::Decision { outcome, .. } => {
            let outcome = outcome_text(*outcome, lang);
            say!(lang, "Decision to {outcome} {t}", "Decision：{outcome} {t}")
        }
        Message::TakeOver { .. } => say!(lang, "TakeOver for {t}", "{t} 的 TakeOver"),
        Message::Preempted { promised, .. } => {
            say!(lang, "Preempted for {t}, by ballot {promised}", "{t} 的 Preempted，已承诺提案 {promised}")
        }
        Message::Discarded { .. } => say!(lang, "Discarded for {t}", "{t} 的 Discarded"),
        Message::Cleanup { up_to } => {
            let ids = ids_text(up_to, lang);
            say!(lang, "Cleanup for transactions up to {ids}", "Cleanup，截至事务 {ids}")
        }
        Message::Finished { up_to } => {
            let ids = ids_text(up_to, lang);
            say!(lang, "Finished for transactions up to {ids}", "Finished，截至事务 {ids}")
        }
    }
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
        Message::TakeOver { .. } => say!(lang, "please decide", "请做决定"),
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
            format!("{} Prepared: {}", txn.id, commands::readings_text(readings, lang))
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
