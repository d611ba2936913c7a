//! Why a node does not start the ballot that an operator asks for.
//!
//! The node ignores the command without any effect. Effects are part of a run's digest, so the cause comes from its state.

use lamplight_protocol::Participant;
use lamplight_scene::detail::Detail;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::{Happening, InputKind};

use crate::protocol::multi::{MultiPaxos, Role};
use crate::protocol::synod::Synod;

#[derive(Clone, Copy)]
enum Cause {
    UntrustedDisk,
    NotProposer,
    AlreadyChosen,
    AlreadyLeader,
}

pub(super) fn of_synod(detail: &Detail<Synod>, lang: Lang) -> Option<String> {
    text(detail, lang, |node| match node.chosen() {
        _ if node.is_out() => Cause::UntrustedDisk,
        Some(_) => Cause::AlreadyChosen,
        None => Cause::NotProposer,
    })
}

pub(super) fn of_multi_paxos(detail: &Detail<MultiPaxos>, lang: Lang) -> Option<String> {
    text(detail, lang, |node| match node.role() {
        _ if node.is_out() => Cause::UntrustedDisk,
        Role::Leading(_) => Cause::AlreadyLeader,
        _ => Cause::NotProposer,
    })
}

fn text<P: Participant>(detail: &Detail<P>, lang: Lang, cause: fn(&P) -> Cause) -> Option<String> {
    let is_operation = matches!(detail.happening, Happening::Input { kind: InputKind::Operation, .. });
    let node = detail.party?.node().filter(|_| is_operation && detail.effects.is_empty())?;
    let cause = match cause(detail.before.as_ref()?) {
        Cause::UntrustedDisk => {
            word!(
                lang,
                "it cannot trust its disk, and might reuse a ballot",
                "它的磁盘不可信，可能会重用提案编号"
            )
        }
        Cause::NotProposer => word!(lang, "it is not a proposer", "它不是提议者"),
        Cause::AlreadyChosen => word!(lang, "it already knows the chosen value", "它已经知道选定的值"),
        Cause::AlreadyLeader => word!(lang, "it is already the leader", "它已经是领导者"),
    };
    Some(say!(
        lang,
        "{node} does not start the operator's ballot because {cause}.",
        "{node} 没有按运维命令发起提案，因为{cause}。"
    ))
}
