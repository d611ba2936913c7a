//! Verdicts that say what keeps a proposer from finishing.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::Conclusion;
use lamplight_scene::say;
use lamplight_sim::{Address, Cluster};

use super::Case;
use crate::protocol::synod::Synod;
use crate::scene::conclusion::{self as shared, DUEL_ROUNDS, are_linked, running};

fn highest_round(node: &Synod) -> u32 {
    node.proposer().highest.map_or(0, |ballot| ballot.round)
}

impl Case<'_> {
    /// `None` unless a client waits, or a proposer is at work and will make progress.
    pub(super) fn unfinished(&self) -> Option<Conclusion> {
        let lang = self.lang;
        if self.proposers().any(|(id, node)| node.proposer().is_busy() && self.can_finish(id, node)) {
            return Some(self.duel().unwrap_or_else(Conclusion::undecided));
        }
        let own =
            self.made.request.as_ref().filter(|request| request.is_waiting).map(|request| request.client);
        let client = own.or_else(|| shared::waiting(self.cluster).next())?;
        // A client that times out tries other nodes, until it finds one of these.
        let informed =
            running(self.cluster).filter(|(id, node)| node.chosen().is_some() || self.can_learn(*id));
        let able = self.proposers().filter(|(id, node)| self.can_finish(*id, node));
        let servers = Vec::from_iter(informed.chain(able).map(|(id, _)| Address::Node(id)));
        if servers.iter().any(|server| are_linked(self.cluster, client.into(), *server)) {
            return Some(Conclusion::undecided());
        }
        let unanswered = say!(lang, "The proposal gets no answer", "提议得不到答复");
        let asked = self.made.before.clients().get(client.index()).map(|client| client.target);
        let stuck = match self.proposers().min_by_key(|(id, _)| Some(*id) != asked) {
            _ if !servers.is_empty() => shared::client_cut_off(unanswered, lang),
            Some((id, _)) => return Some(self.stuck(id)),
            None => shared::no_proposer(unanswered, lang),
        };
        Some(stuck.note(self.standing()))
    }

    fn duel(&self) -> Option<Conclusion> {
        let round =
            |cluster: &Cluster<Synod>| cluster.nodes().iter().flatten().map(highest_round).max().unwrap_or(0);
        let latest = round(self.cluster);
        let is_rival =
            |node: &Synod| node.proposer().is_busy() && highest_round(node).saturating_add(1) >= latest;
        let rivals: NodeSet = self.proposers().filter(|(_, node)| is_rival(node)).map(|(id, _)| id).collect();
        let is_lasting =
            !self.moment.options().back_off && latest.saturating_sub(round(self.made.before)) >= DUEL_ROUNDS;
        let outcome = match self.chosen {
            Some(_) => say!(self.lang, "No proposer learns the result", "没有提议者能得知结果"),
            None => say!(self.lang, "Nothing is chosen", "没有值能被选定"),
        };
        (is_lasting && rivals.len() > 1).then(|| shared::livelock(outcome, rivals, self.made))
    }

    /// It starts with what the move has changed for the proposer.
    pub(super) fn stuck(&self, proposer: NodeId) -> Conclusion {
        let (lang, id, needed) = (self.lang, self.name(proposer), self.needed(proposer));
        let (count, out) = (self.reached(proposer).len(), self.linked(self.cluster, proposer, true));
        let cause = match out.is_empty() {
            true => self.reach_clause(proposer, &shared::it(lang)),
            false => say!(
                lang,
                "it needs {needed} acceptors, and reaches only {count} besides {}, whose data is lost",
                "它需要 {needed} 个接受者，而除去丢失数据的 {}，只能联系到 {count} 个",
                shared::listed(out, self.made)
            ),
        };
        let stuck = shared::no_quorum(self.blockage(proposer), cause, lang).about([proposer]);
        match self.quarantined() {
            Some(mut own) => {
                (own.state, own.label) = (stuck.state, stuck.label);
                own.note(self.reach_clause(proposer, &id))
            }
            None => {
                match self.blocked().find(|(other, node)| *other != proposer && node.proposer().is_busy()) {
                    Some((other, _)) if self.chosen.is_none() => {
                        stuck.note(say!(lang, "{} is stuck too.", "{} 也卡住了。", self.name(other)))
                    }
                    _ => stuck.note(self.standing()),
                }
            }
        }
    }

    fn blockage(&self, proposer: NodeId) -> String {
        let (lang, id, before) = (self.lang, self.name(proposer), self.made.before);
        let is_busy = |cluster: &Cluster<Synod>| cluster.node(proposer).map(|node| node.proposer().is_busy());
        let (earlier, now) = (self.linked(before, proposer, false), self.reached(proposer));
        let (lost, gained) = (earlier.without(now), now.without(earlier).without(NodeSet::of(proposer)));
        let is_unchanged =
            earlier == now && is_busy(before) == is_busy(self.cluster) && !self.made.sends_command();
        let state = match (is_busy(self.cluster) == Some(true), is_unchanged) {
            (true, false) => say!(lang, "{id} is stuck", "{id} 卡住了"),
            (true, true) => say!(lang, "{id} is still stuck", "{id} 仍然卡着"),
            (false, false) => say!(lang, "{id} cannot finish a ballot", "{id} 将无法完成提案"),
            (false, true) => say!(lang, "{id} still cannot finish a ballot", "{id} 仍然无法完成提案"),
        };
        if !lost.is_empty() {
            say!(lang, "Without {}, {state}", "少了 {}，{state}", shared::listed(lost, self.made))
        } else if !gained.is_empty() {
            say!(lang, "Even with {}, {state}", "即使加上 {}，{state}", shared::listed(gained, self.made))
        } else {
            state
        }
    }
}
