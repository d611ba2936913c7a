//! A second value, and a chosen value that is gone.

use std::any::Any;

use lamplight_protocol::NodeId;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Words};
use lamplight_scene::{say, word};

use super::{Now, holders};
use crate::protocol::synod::{Proposal, Reason, Synod, Value};
use crate::scene::picture::cited;
use crate::scene::situation::erased;
use crate::scene::synod::held_by_quorum;

#[derive(PartialEq, Debug)]
pub enum Loss {
    /// `first` is chosen, and `second` has another value. `reporter` told its proposer of the first.
    SecondValue { first: Proposal, second: Proposal, is_chosen: bool, reporter: Option<NodeId> },
    /// No acceptor has the chosen value.
    Erased(Value),
}

pub(super) fn of(now: &Now<'_>) -> Option<Loss> {
    let (first, monitor) = (held_by_quorum(now.cluster)?, now.cluster.monitor());
    let chosen = monitor.accepted_by_quorum().find(|it| it.value != first.value);
    let mut proposals = monitor.votes().map(|(proposal, _)| proposal);
    let Some(second) =
        chosen.or_else(|| proposals.find(|it| it.ballot > first.ballot && it.value != first.value))
    else {
        return holders(now, &first.value).next().is_none().then(|| Loss::Erased(first.value.clone()));
    };
    let tally = now.cluster.node(second.ballot.node).and_then(|node| node.proposer().tally.as_ref());
    let report = tally.filter(|it| it.ballot == second.ballot).and_then(|it| it.report.as_ref());
    let reporter = report.filter(|(_, report)| report.value == first.value).map(|(id, _)| *id);
    Some(Loss::SecondValue {
        first: first.clone(),
        second: second.clone(),
        is_chosen: chosen.is_some(),
        reporter,
    })
}

pub(super) fn find(now: &Now<'_>, facts: &mut Facts<Synod>) {
    match of(now) {
        Some(loss @ Loss::Erased(_)) => facts.blame(Kind::Lost, loss, Fault::lost_disks(now.cluster)),
        Some(loss @ Loss::SecondValue { is_chosen: true, .. }) => facts.add(Kind::Lost, loss),
        Some(loss) => facts.add(Kind::Endangered, loss),
        None => {}
    }
}

impl Fact<Synod> for Loss {
    fn words(&self, is_new: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match self {
            Loss::Erased(value) => {
                erased(say!(lang, "{} is on no disk any more", "已经没有磁盘存着{}了", cited(value)), lang)
            }
            Loss::SecondValue { first, second, is_chosen, .. } => {
                let (id, value, own) =
                    (names.of(second.ballot.node), cited(&first.value), cited(&second.value));
                let proposes = if is_new { "proposes" } else { "has proposed" };
                let words = match is_chosen {
                    true => Words::new(
                        word!(lang, "two values", "两个值"),
                        say!(lang, "Both {value} and {own} are chosen", "{value}和{own}都被选定了"),
                    ),
                    false => Words::new(
                        word!(lang, "second value", "第二个值"),
                        say!(
                            lang,
                            "{id} {proposes} {own} although {value} is chosen",
                            "{value}已被选定，{id} 却提议了{own}"
                        ),
                    ),
                };
                words.about([second.ballot.node]).explained(say!(
                    lang,
                    "Once a value is chosen, every higher ballot must propose it. This run breaks a rule that ensures that, so the nodes can disagree about the result.",
                    "一个值一旦被选定，编号更大的提案就都必须提议它。这次运行破坏了保证这一点的规则，所以各节点得到的结果可能不一致。"
                ))
            }
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let Loss::SecondValue { first, second, reporter, .. } = self else { return None };
        let (lang, id, value) = (names.lang(), names.of(node), cited(&first.value));
        Some(Cause::new(match *reason {
            Reason::OwnValueProposed { ballot } if ballot == second.ballot && first.ballot < ballot => {
                say!(lang, "no promise told {id} of {value}", "没有哪个承诺向 {id} 报告{value}")
            }
            Reason::AcceptedValueIgnored { ballot, .. } if ballot == second.ballot => {
                let reporter = names.of((*reporter)?);
                say!(
                    lang,
                    "{id} ignored that {reporter} had accepted {value}",
                    "{id} 不理会 {reporter} 已接受{value}"
                )
            }
            _ => return None,
        }))
    }

    fn repeats(&self, earlier: &dyn Any) -> bool {
        match (self, earlier.downcast_ref()) {
            (Loss::SecondValue { is_chosen, .. }, Some(Loss::SecondValue { is_chosen: was_chosen, .. })) => {
                is_chosen <= was_chosen
            }
            (_, earlier) => earlier == Some(self),
        }
    }
}
