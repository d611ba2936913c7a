//! How findings name the votes and messages of Paxos Commit.

use lamplight_check::evidence;
use lamplight_check::evidence::language;

use crate::check::words::detailed;
pub(super) use crate::check::words::{list, outcome};
use crate::describe::paxos_commit::{message_text, vote_name};
use crate::protocol::paxos_commit::{Accepted, Message, Vote};

pub(super) fn vote(vote: &Vote) -> &'static str {
    vote_name(vote.is_prepared())
}

pub(super) fn accepted(accepted: &Accepted) -> String {
    let (site, ballot, vote) = (accepted.site, accepted.ballot, vote(&accepted.vote));
    evidence!("{vote} for {site} in ballot {ballot}", "提案 {ballot} 中 {site} 的投票 {vote}")
}

pub(super) fn message(message: &Message) -> String {
    let text = message_text(message, &|site| site.to_string(), language());
    match message {
        Message::BeginCommit { vote, .. } => detailed(text, accepted(vote)),
        _ => text,
    }
}
