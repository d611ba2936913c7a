//! Which node answered the reader's proposal.

use lamplight_protocol::NodeId;
use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, State, Words};

use super::{Now, obstacles};
use crate::protocol::synod::{Answer, Command, Reason, Synod, Value};
use crate::scene::picture::cited;

#[derive(PartialEq, Debug)]
pub enum Response {
    /// The server had learned the value before the move.
    Known {
        server: NodeId,
        value: Value,
    },
    /// The node that the client asked first is stuck with the request.
    TimedOut {
        server: NodeId,
        value: Value,
    },
    Rerouted {
        first: NodeId,
        server: NodeId,
    },
    /// A client stays with the node that answered it, although its box is on another node's card.
    SameServer(NodeId),
}

/// The reader's proposal, once it has its response.
pub(super) struct Answered<'a> {
    pub wish: &'a Value,
    pub value: &'a Value,
    pub state: State,
    pub server: NodeId,
    first: NodeId,
    has_timed_out: bool,
    was_known: bool,
}

impl<'a> Answered<'a> {
    pub(super) fn of(made: &Move<'a, Synod>, now: &Now<'_>) -> Option<Self> {
        let (request, before) = (made.request.as_ref()?, made.before.cluster);
        let (Command::Propose { value: wish }, Some(Answer::Chosen { value })) =
            (request.command, request.response)
        else {
            return None;
        };
        let [first, server] =
            [before, now.cluster].map(|it| Some(it.clients().get(request.client.index())?.target));
        let (first, server) = first.zip(server)?;
        let [earlier, life] = [before, now.cluster].map(|it| it.host(server).map(|host| host.life));
        Some(Answered {
            wish,
            value,
            state: if made.sends_command() && wish != value { State::Refused } else { State::Done },
            server,
            first,
            has_timed_out: first != server && obstacles::stuck(now).contains(first),
            was_known: made.sends_command()
                && earlier == life
                && before.node(server).is_some_and(|it| it.chosen().is_some()),
        })
    }

    /// Whether a fact of this file says what the answer was.
    pub(super) fn is_told(&self) -> bool {
        self.has_timed_out || self.was_known
    }
}

pub(super) fn find(made: &Move<'_, Synod>, answer: &Answered<'_>, facts: &mut Facts<Synod>) {
    let (first, server, value) = (answer.first, answer.server, answer.value.clone());
    if answer.has_timed_out {
        return facts.add(Kind::Noted, Response::TimedOut { server, value });
    }
    if answer.was_known {
        facts.add(Kind::Outcome(answer.state), Response::Known { server, value });
    }
    let client =
        made.request.as_ref().and_then(|request| made.before.cluster.clients().get(request.client.index()));
    if first != server {
        facts.add(Kind::Noted, Response::Rerouted { first, server });
    } else if client.is_some_and(|it| it.id.0 != server.0 && it.done > 0 && it.outstanding.is_none()) {
        facts.add(Kind::Noted, Response::SameServer(server));
    }
}

impl Fact<Synod> for Response {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let (Response::Known { server, .. }
        | Response::TimedOut { server, .. }
        | Response::Rerouted { server, .. }
        | Response::SameServer(server)) = *self;
        let id = names.of(server);
        Words::note(match self {
            Response::Known { value, .. } => {
                let value = cited(value);
                return Words::new(say!(lang, "still {value}", "仍是{value}"), say!(lang, "The answer is still {value}", "结果仍然是{value}"))
                    .about([server])
                    .explained(say!(
                        lang,
                        "One instance of Paxos chooses one value, once. A node that has learned it answers without a new ballot. Another value needs another instance, as in Multi-Paxos.",
                        "一个 Paxos 实例只选定一个值，而且只选一次。已经得知结果的节点直接答复，不再发起提案。要选另一个值，就需要另一个实例，Multi-Paxos 就是这样做的。"
                    ));
            }
            Response::TimedOut { value, .. } => {
                say!(
                    lang,
                    "The request timed out and went to {id}, which answered {}",
                    "请求超时后自动转给了 {id}，得到{}",
                    cited(value)
                )
            }
            Response::Rerouted { first, .. } => {
                say!(
                    lang,
                    "{} gave no result, so the request went to {id} automatically",
                    "{} 没有给出结果，请求便自动转给了 {id}",
                    names.of(*first)
                )
            }
            Response::SameServer(_) => {
                say!(
                    lang,
                    "The request went to {id}, which answered the last one",
                    "上次是 {id} 答复的，所以请求直接发给了它"
                )
            }
        })
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        matches!((self, reason), (Response::Known { server, .. }, Reason::ClientAnswered) if *server == node)
            .then(|| {
                Cause::new(say!(
                    names.lang(),
                    "{} already knows that it is chosen",
                    "{} 早已知道它被选定了",
                    names.of(node)
                ))
            })
    }
}
