//! When `paxos-commit/quorums` allows a leader to announce an abort.

use lamplight_check::Checkable;
use lamplight_check::judge::DiskReader;
use lamplight_commit::PaxosCommit;
use lamplight_commit::protocol::Outcome;
use lamplight_commit::protocol::paxos_commit::{Message, Record, Txn};
use lamplight_protocol::{Effect, EffectBody};
use lamplight_sim::{Cluster, Scratch, Step, Watcher};

use super::preset;

/// Picks the transaction to abort from a message.
type Trigger = fn(&Message) -> Option<Txn>;

/// From the first message that triggers it, shows the checker an extra Abort in every step of a node.
struct ExtraAbort {
    checker: DiskReader<<PaxosCommit as Checkable>::Judge, Record>,
    trigger: Trigger,
    abort: Option<Effect<PaxosCommit>>,
    /// The rule that each of these steps violates.
    violated: Vec<Option<&'static str>>,
}

impl Watcher<PaxosCommit> for ExtraAbort {
    fn step(&mut self, cluster: &Cluster<PaxosCommit>, step: &Step<'_, PaxosCommit>) {
        for effect in step.effects {
            if let EffectBody::Send { to, message } = &effect.body
                && let Some(txn) = (self.trigger)(message)
            {
                let message = Message::Decision { txn, outcome: Outcome::Abort };
                let body = EffectBody::Send { to: *to, message };
                self.abort.get_or_insert(Effect { body, ..effect.clone() });
            }
        }
        let effects: Vec<_> = step.effects.iter().chain(&self.abort).cloned().collect();
        let found = self.checker.violation(cluster, &Step { effects: &effects, ..*step });
        if self.abort.is_some() && step.party.is_some_and(|party| party.node().is_some()) {
            self.violated.push(found.map(|found| found.rule.name));
        }
    }
}

fn violated_rules(scenario: &str, trigger: Trigger) -> Vec<Option<&'static str>> {
    let (mut cluster, mut scratch) = (Cluster::new(preset(scenario).into(), 7), Scratch::default());
    let checker = DiskReader::new(&cluster);
    let mut watcher = ExtraAbort { checker, trigger, abort: None, violated: Vec::new() };
    while cluster.steps() < 1_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    watcher.violated.dedup();
    watcher.violated
}

/// Under a steady load, the participants log the commit, finish later transactions, and answer the cleanup.
#[test]
fn a_committed_transaction_can_never_be_aborted() {
    let violated = violated_rules("workload", |message| match message {
        Message::Decision { txn, outcome: Outcome::Commit } => Some(*txn),
        _ => None,
    });
    assert_eq!(violated, [Some("paxos-commit/quorums")]);
}

#[test]
fn an_aborted_vote_allows_an_abort_before_it_is_chosen() {
    let violated = violated_rules("no-vote", |message| match message {
        Message::Phase2a { txn, votes, .. } if !votes[0].vote.is_prepared() => Some(*txn),
        _ => None,
    });
    assert_eq!(violated, [None]);
}
