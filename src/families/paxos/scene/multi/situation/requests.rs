//! What became of the reader's read or write.

use lamplight_protocol::NodeId;
use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_scene::key_value::{self, Unanswered};
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, State, Words};
use lamplight_scene::{say, word};

use super::{Now, chosen};
use crate::protocol::multi::{Answer, MultiPaxos, Reason, Slot, Value};
use crate::scene::picture::quorum_word;

#[derive(PartialEq, Debug)]
pub struct Served {
    pub command: Command,
    pub outcome: Outcome,
    pub server: NodeId,
    /// The slot of a write, with the number of its votes.
    pub slot: Option<(Slot, u16)>,
    pub acceptors: u16,
    pub needed: u16,
}

/// Returns whether the request has its response.
pub(super) fn find(made: &Move<'_, MultiPaxos>, now: &Now<'_>, facts: &mut Facts<MultiPaxos>) -> bool {
    let Some(request) = &made.request else { return false };
    let (Some(Answer::Done(outcome)), Some(client)) =
        (request.response, now.cluster.clients().get(request.client.index()))
    else {
        if request.is_waiting {
            facts.add(Kind::Outcome(State::Stuck), Unanswered { is_read: request.command.is_read() });
        }
        return false;
    };
    let is_own = |value: &Value| matches!(value, Value::Command(own) if own.client == client.id && own.command == *request.command);
    let votes = |slot| {
        now.cluster.monitor().votes(slot).filter(|(it, _)| is_own(&it.value)).map(|(_, by)| by.len()).max()
    };
    let is_written = matches!(outcome, Outcome::Applied | Outcome::Swapped(true));
    let slot = chosen(now)
        .find(|(_, value)| is_written && is_own(value))
        .and_then(|(slot, _)| Some((slot, votes(slot)?)));
    let (command, acceptors, needed) = (request.command.clone(), now.acceptors.len(), now.quorums.phase_2);
    let served = Served { command, outcome: outcome.clone(), server: client.target, slot, acceptors, needed };
    facts.add(Kind::Outcome(key_value::state_of(outcome)), served);
    true
}

impl Served {
    fn votes(&self, count: u16, names: &dyn Names) -> String {
        let acceptors = self.acceptors;
        say!(
            names.lang(),
            "{count} of {acceptors} acceptors accepted it",
            "{acceptors} 个接受者中有 {count} 个接受了它"
        )
    }
}

impl Fact<MultiPaxos> for Served {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, needed) = (names.lang(), self.needed);
        let Some((slot, count)) = self.slot else {
            return key_value::served(&self.command, &self.outcome, lang).about([self.server]);
        };
        Words::new(word!(lang, "done", "完成"), say!(lang, "Your write is chosen for slot {slot}", "你的写入在槽位 {slot} 被选定"))
            .detail(self.votes(count, names))
            .about([self.server])
            .explained(say!(
                lang,
                "Each slot is one instance of Paxos, and is chosen once {needed} acceptors accept it. Any later leader hears from one of them in phase 1, and must keep the write.",
                "每个槽位都是一个 Paxos 实例，有 {needed} 个接受者接受即被选定。之后的领导者在第一阶段总会问到其中一个，因而必须保留这次写入。"
            ))
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        let lang = names.lang();
        match (*reason, self.slot) {
            (Reason::Chosen { slot, .. }, Some((own, count))) if slot == own => {
                Some(Cause::new(self.votes(count, names)))
            }
            (Reason::ReadConfirmed { count, .. }, _)
                if self.command.is_read() && node == self.server && count >= self.needed =>
            {
                let (id, quorum) = (names.of(node), quorum_word(self.needed, self.acceptors, lang));
                Some(Cause::new(say!(lang, "a {quorum} confirmed that {id} leads", "{quorum}确认了 {id} 是领导者")).explained(say!(
                    lang,
                    "A leader can be replaced without knowing it, and its data would then be stale. So it answers a read only once enough acceptors confirm that they have promised no higher ballot.",
                    "领导者可能已被取代而不自知，那样它的数据就过期了。所以只有足够多的接受者确认没有承诺过更大的编号，它才答复读请求。"
                )))
            }
            _ => None,
        }
    }
}
