//! Chosen slots that get a second value, or are gone.

use std::any::Any;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Words};
use lamplight_scene::{say, word};

use super::{Now, chosen};
use crate::protocol::Ballot;
use crate::protocol::multi::{MultiPaxos, Reason, Slot, Value};
use crate::scene::multi::picture::{also_chosen, latest_leader, missed, overwriting};
use crate::scene::situation::erased;

#[derive(PartialEq, Debug)]
pub enum Loss {
    /// A ballot has proposed another value for a chosen slot. `is_chosen` says whether a quorum has accepted that too.
    SecondValue { slot: Slot, ballot: Ballot, is_chosen: bool },
    /// The leader believes a chosen slot to be free.
    Missed { slot: Slot, leader: NodeId },
    /// No node has this chosen slot.
    Erased(Slot),
}

pub(super) fn find(now: &Now<'_>, facts: &mut Facts<MultiPaxos>) {
    let cluster = now.cluster;
    if let Some((slot, ballot)) = chosen(now).find_map(|(slot, _)| Some((slot, overwriting(cluster, slot)?)))
    {
        facts.add(
            Kind::Lost,
            Loss::SecondValue { slot, ballot, is_chosen: also_chosen(cluster, slot).is_some() },
        );
    }
    if let Some((slot, leader)) =
        latest_leader(cluster).and_then(|it| Some((missed(cluster, it)?, it.ballot.node)))
    {
        facts.add(Kind::Endangered, Loss::Missed { slot, leader });
    }
    let is_stored = |slot: Slot, value: &Value| {
        now.moment.node_ids().filter_map(|id| now.moment.state(id)).map(MultiPaxos::slots).any(|slots| {
            slot <= slots.trimmed()
                || slots.chosen(slot).or(slots.accepted(slot).map(|it| &it.value)) == Some(value)
        })
    };
    if let Some((slot, _)) =
        chosen(now).find(|(slot, value)| !is_stored(*slot, value) && overwriting(cluster, *slot).is_none())
    {
        facts.blame(Kind::Lost, Loss::Erased(slot), Fault::lost_disks(cluster));
    }
}

impl Fact<MultiPaxos> for Loss {
    fn words(&self, is_new: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let rule = word!(
            lang,
            "Once a slot is chosen, every later leader must keep its value. This run breaks a rule that ensures that, so the nodes can apply different commands.",
            "槽位一旦选定，之后的领导者就都必须保留它的值。这次运行破坏了保证这一点的规则，所以各节点可能应用不同的命令。"
        );
        match *self {
            Loss::SecondValue { slot, ballot, is_chosen } => {
                let (id, proposes) =
                    (names.of(ballot.node), if is_new { "proposes" } else { "has proposed" });
                let headline = match is_chosen {
                    true => say!(lang, "Slot {slot} has two chosen values.", "槽位 {slot} 选定了两个值。"),
                    false => say!(
                        lang,
                        "{id} proposed replacing slot {slot}'s chosen value.",
                        "{id} 提议覆盖槽位 {slot} 已选定的值。"
                    ),
                };
                let text = say!(
                    lang,
                    "{id} {proposes} a second value for slot {slot}",
                    "{id} 为槽位 {slot} 提议了第二个值"
                );
                Words::new(word!(lang, "second value", "第二个值"), text)
                    .detail(say!(lang, "that slot is chosen already", "该槽位已经选定"))
                    .headline(headline, Tone::Bad)
                    .about([ballot.node])
                    .explained(rule)
            }
            Loss::Missed { slot, leader } => {
                let id = names.of(leader);
                let text = say!(
                    lang,
                    "{id} leads, unaware that slot {slot} is chosen",
                    "领导者 {id} 不知道槽位 {slot} 已选定"
                );
                Words::new(word!(lang, "slot missed", "漏掉槽位"), text).about([leader]).explained(rule)
            }
            Loss::Erased(slot) => {
                erased(say!(lang, "The chosen slot {slot} is lost", "已选定的槽位 {slot} 丢失了"), lang)
            }
        }
    }

    fn cause(&self, _: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let (&Loss::SecondValue { slot: own, ballot: by, .. }, lang) = (self, names.lang()) else {
            return None;
        };
        Some(Cause::new(match *reason {
            Reason::Proposed { slot, ballot } | Reason::GapFilled { slot, ballot }
                if (slot, ballot) == (own, by) =>
            {
                say!(lang, "it took that chosen slot for a free one", "它把这个已选定的槽位当成了空槽位")
            }
            Reason::AcceptedValueIgnored { slot, ballot, .. } if (slot, ballot) == (own, by) => {
                say!(lang, "it ignored the value that a promise reported", "它不理会承诺报告的值")
            }
            _ => return None,
        }))
    }

    fn repeats(&self, earlier: &dyn Any) -> bool {
        match (self, earlier.downcast_ref()) {
            // Under a workload, one such leader overwrites slot after slot.
            (Loss::SecondValue { ballot, .. }, Some(Loss::SecondValue { ballot: earlier, .. })) => {
                ballot == earlier
            }
            (_, earlier) => earlier == Some(self),
        }
    }
}
