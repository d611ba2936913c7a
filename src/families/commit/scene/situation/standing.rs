//! What is in order: the nodes that work, and the money.

use lamplight_protocol::NodeId;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, Words};
use lamplight_scene::{say, word};
use lamplight_sim::Intervention;

use super::requests::owner;
use super::{Obstacle, banks, faults, has_lost_disk, obstacles};
use crate::protocol::{COORDINATOR, Node, Reading, Reason, TransactionId};
use crate::scenario::{BANK, MONEY};
use crate::scene::{Drawn, roles};

/// How things stand, or a reassurance.
#[expect(missing_docs, reason = "each variant's sentence says what its fields are")]
#[derive(PartialEq, Debug)]
pub enum Standing {
    /// The coordinator works, and reaches every bank that has its disk.
    Available { are_all_intact: bool },
    /// The move has restarted this node.
    Recovered(NodeId),
    /// No money is lost.
    NothingLost,
    /// The same, while banks are blocked.
    LocksStay,
    /// The same, while a stopped bank has a commit to apply.
    LogKeeps,
    /// An abort has moved no money. It has `made_way` if it broke a deadlock.
    NothingMoved { made_way: bool },
    /// What the reader's transaction has left or found in one or two accounts.
    Balances { readings: Vec<Reading>, has_written: bool },
}

impl Standing {
    pub(super) fn balances(t: TransactionId, readings: &[Reading]) -> Option<Standing> {
        let told = match readings {
            [first, second] if first.at != second.at => readings.to_vec(),
            [only] | [_, only] => vec![only.clone()],
            _ => return None,
        };
        let has_written = readings.iter().any(|reading| reading.written_by == Some(t));
        told.iter()
            .all(|it| owner(&it.at).is_some())
            .then_some(Standing::Balances { readings: told, has_written })
    }
}

pub(super) fn find<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    obstacle: Option<&Obstacle>,
    facts: &mut Facts<Node<V>>,
) {
    if obstacle.is_none() {
        facts.add(
            Kind::Standing,
            Standing::Available { are_all_intact: !banks(now).any(|it| has_lost_disk(now, it)) },
        );
    }
    facts.add(
        Kind::Intact,
        match obstacle {
            Some(Obstacle::InDoubt { .. }) => Standing::LocksStay,
            Some(Obstacle::Unapplied { .. }) => Standing::LogKeeps,
            _ => Standing::NothingLost,
        },
    );
}

pub(super) fn find_since<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    if let [Intervention::Restart { node }] = *made.actions
        && faults(now, node, [node]).is_empty()
    {
        // After an obstacle, the reader would otherwise hear nothing of their restart.
        let kind = if obstacles::all(now).is_empty() { Kind::Standing } else { Kind::Noted };
        facts.add(kind, Standing::Recovered(node));
    }
}

impl<V: Drawn> Fact<Node<V>> for Standing {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, bank, money) = (names.lang(), BANK.one(names), MONEY.one(names));
        Words::note(match self {
            Standing::Available { are_all_intact } => {
                let (coordinator, intact) = (
                    roles::coordinator(names),
                    if *are_all_intact { "" } else { word!(lang, "intact ", "完好的") },
                );
                return Words::new(word!(lang, "available", "可用"), say!(lang, "Transactions can commit", "事务可以正常提交"))
                    .detail(say!(lang, "{coordinator} reaches every {intact}{bank}", "{coordinator}能联系到所有{intact}{bank}"))
                    .about([COORDINATOR])
                    .explained(say!(
                        lang,
                        "A commit needs the coordinator and every {bank} that takes part. The coordinator resends a message until it gets a reply or times out.",
                        "提交需要协调者和所有参与的{bank}。协调者会重发消息，直到收到回复或超时。"
                    ));
            }
            Standing::Recovered(node) => {
                return Words::new(word!(lang, "recovered", "已恢复"), say!(lang, "{} has recovered", "{}已恢复", names.of(*node)))
                    .about([*node])
                    .explained(say!(
                        lang,
                        "A node writes each yes vote and each commit to its log before it acts on it. So a crash erases only what it has not promised.",
                        "节点先把赞成票和提交记录写入日志，然后才据此行动。所以崩溃只会抹掉它还没有承诺的内容。"
                    ));
            }
            Standing::NothingLost => say!(lang, "No {money} is lost", "{money}没有丢"),
            Standing::LocksStay => {
                say!(lang, "The locks stay, but no {money} is lost", "锁不会释放，但{money}没有丢")
            }
            Standing::LogKeeps => say!(
                lang,
                "Its log keeps the change, so no {money} is lost",
                "改动保存在它的日志里，{money}不会丢"
            ),
            Standing::NothingMoved { made_way: false } => {
                say!(lang, "It moved no {money}", "它没有转走任何{money}")
            }
            Standing::NothingMoved { made_way: true } => {
                say!(
                    lang,
                    "It moved no {money}, and made way for the other",
                    "它没有转走任何{money}，并给对方让了路"
                )
            }
            Standing::Balances { readings, has_written } => {
                let part = |it: &Reading| {
                    say!(lang, "{} with {}", "{} 有 {}", owner(&it.at).unwrap_or_default(), it.value)
                };
                let list = Vec::from_iter(readings.iter().map(part)).join(word!(lang, " and ", "，"));
                if *has_written {
                    say!(lang, "It leaves {list}", "提交后 {list}")
                } else {
                    say!(lang, "It finds {list}", "读到 {list}")
                }
            }
        })
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        (*self == Standing::Recovered(node) && matches!(reason, Reason::TakesPart { .. }))
            .then(|| Cause::new(say!(names.lang(), "it replayed its log", "它重放了自己的日志")))
    }
}
