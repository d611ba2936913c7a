//! An independent reading of the headline, from the messages between nodes.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_commit::PaxosCommit;
use lamplight_commit::protocol::paxos_commit::Message;
use lamplight_commit::protocol::{Outcome, TransactionId};
use lamplight_commit::scene::PaxosCommitHeadline as Headline;
use lamplight_protocol::NodeId;
use lamplight_sim::Cluster;
use lamplight_testkit::headlines::{Reading, unless};

#[derive(Default)]
pub(super) struct Heard {
    counted: BTreeMap<TransactionId, u32>,
    announced: BTreeSet<(TransactionId, Outcome)>,
}

impl Reading<PaxosCommit> for Heard {
    fn hear(heard: &mut Self, _: NodeId, _: NodeId, message: &Message) {
        let Some(txn) = message.txn() else { return };
        *heard.counted.entry(txn.id).or_default() += u32::from(!matches!(message, Message::Execute { .. }));
        if let Message::Decision { outcome, .. } = message {
            heard.announced.insert((txn.id, *outcome));
        }
    }

    fn fault(headline: &Headline, cluster: &Cluster<PaxosCommit>, heard: &Self) -> Option<&'static str> {
        let options = &cluster.setup().options;
        let announced = |t, outcome| heard.announced.contains(&(t, outcome));
        let is_open = |t| !announced(t, Outcome::Commit) && !announced(t, Outcome::Abort);
        let agrees = |t, outcome: Outcome| options.break_rules.any() || !announced(t, outcome.opposite());
        match *headline {
            Headline::Idle { .. } => unless(heard.counted.is_empty(), "a transaction has started"),
            Headline::Undecided { t, .. } => unless(is_open(t), "a decision was announced"),
            Headline::Blocked { t, working, .. } => {
                unless(is_open(t) && working <= options.faults, "it is decided, or has a quorum")
            }
            Headline::Announcing { t, outcome, .. } => {
                unless(agrees(t, outcome), "the opposite was announced")
            }
            Headline::Finished { t, outcome, cost, .. } => unless(
                agrees(t, outcome) && cost.messages == heard.counted.get(&t).copied().unwrap_or(0),
                "the outcome or the number of messages is wrong",
            ),
        }
    }
}
