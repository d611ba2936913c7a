//! Verdicts on a move that breaks agreement, or loses the chosen value.

use lamplight_scene::conclusion::{Conclusion, State};
use lamplight_scene::{say, word};

use super::{Case, two_chosen};
use crate::protocol::synod::Proposal;
use crate::scene::conclusion as shared;
use crate::scene::picture::cited;

impl Case<'_> {
    pub(super) fn new_harm(&self) -> Option<Conclusion> {
        let (lang, chosen) = (self.lang, self.chosen?);
        let value = cited(&chosen.value);
        if two_chosen(self.made.before).is_none()
            && let Some(harm) = self.disagreement()
        {
            return Some(harm);
        }
        let is_contrary = |other: &&Proposal| other.ballot > chosen.ballot && other.value != chosen.value;
        let contrary = self.cluster.monitor().votes().map(|(proposal, _)| proposal).find(is_contrary);
        if let Some(other) = contrary.filter(|_| !self.made.follows_violation) {
            let (id, own) = (self.name(other.ballot.node), cited(&other.value));
            let outcome = say!(
                lang,
                "{id} proposes {own} although {value} is chosen",
                "{value}已被选定，{id} 却提议了{own}"
            );
            let mut harm = self.harmed(word!(lang, "second value", "第二个值"), outcome, [chosen, other]);
            harm.may_worsen = true;
            return Some(harm);
        }
        (shared::damaged(self.made).is_some() && self.holders(&chosen.value).is_empty()).then(|| {
            shared::lost(say!(lang, "{value} is on no disk any more", "已经没有磁盘存着{value}了"), lang)
        })
    }

    pub(super) fn disagreement(&self) -> Option<Conclusion> {
        let (lang, both) = (self.lang, two_chosen(self.cluster)?);
        let [first, second] = both.map(|proposal| cited(&proposal.value));
        let outcome = say!(lang, "Both {first} and {second} are chosen", "{first}和{second}都被选定了");
        Some(self.harmed(word!(lang, "two values", "两个值"), outcome, both))
    }

    /// The cause is what the promises told the second proposer, if it came later and still remembers that.
    fn harmed(&self, label: &str, outcome: String, [first, second]: [&Proposal; 2]) -> Conclusion {
        let (lang, proposer) = (self.lang, second.ballot.node);
        let (id, value) = (self.name(proposer), cited(&first.value));
        let tally = self.cluster.node(proposer).and_then(|node| node.proposer().tally.as_ref());
        let cause = tally
            .filter(|tally| tally.ballot == second.ballot && first.ballot < second.ballot)
            .and_then(|tally| match &tally.report {
                None => {
                    Some(say!(lang, "no promise told {id} of {value}", "没有哪个承诺向 {id} 报告{value}"))
                }
                Some((reporter, report)) => (report.value == first.value).then(|| {
                    let reporter = self.name(*reporter);
                    say!(
                        lang,
                        "{id} ignored that {reporter} had accepted {value}",
                        "{id} 不理会 {reporter} 已接受{value}"
                    )
                }),
            });
        Conclusion::new(State::Harmed, label, outcome).because(cause.unwrap_or_default()).about([proposer]).explained(say!(
            lang,
            "Once a value is chosen, every higher ballot must propose it. This run breaks a rule that ensures that, so the nodes can disagree about the result.",
            "一个值一旦被选定，编号更大的提案就都必须提议它。这次运行破坏了保证这一点的规则，所以各节点得到的结果可能不一致。"
        ))
    }
}
