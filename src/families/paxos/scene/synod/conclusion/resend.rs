//! What became of a message that the reader has dropped or held.

use lamplight_protocol::EffectBody;
use lamplight_scene::conclusion::Move;
use lamplight_scene::detail::Detail;
use lamplight_scene::moment::Moment;
use lamplight_scene::say;
use lamplight_sim::Intervention;
use lamplight_sim::step::{Body, Event};

use crate::protocol::synod::{Message, Reason, Synod};

/// How many of the proposer's steps after the move are searched.
const STEPS_SEARCHED: usize = 64;

/// Says that the proposer has repeated its request, or has finished without doing so.
pub(super) fn note(made: &Move<'_, Synod>, moment: &Moment<'_, Synod>) -> Option<String> {
    let ([Intervention::Drop { event } | Intervention::Hold { event }], lang) = (made.actions, moment.lang)
    else {
        return None;
    };
    let Event::Message(envelope) = &made.before.queue().get(*event)?.event else { return None };
    let (from, to) = (envelope.from.node()?, envelope.to.node()?);
    let (proposer, acceptor, ballot, is_accept) = match &envelope.body {
        Body::Peer(Message::Prepare { ballot }) => (from, to, *ballot, false),
        Body::Peer(Message::Promise { ballot, .. }) => (to, from, *ballot, false),
        Body::Peer(Message::Accept(proposal)) => (from, to, proposal.ballot, true),
        Body::Peer(Message::Accepted(proposal)) if proposal.ballot.node == to => {
            (to, from, proposal.ballot, true)
        }
        _ => return None,
    };
    let recording = moment.recording?;
    let is_own = |index: &u32| recording.info(*index).is_some_and(|info| info.party == Some(proposer.into()));
    let steps =
        Vec::from_iter((made.before.steps()..moment.cluster.steps()).filter(is_own).take(STEPS_SEARCHED));
    let details = Detail::of_all(recording, &steps);
    let is_resent =
        details.iter().flat_map(|detail| &detail.effects).any(|effect| match (&effect.body, effect.why) {
            (EffectBody::Send { to, message, .. }, Reason::AskedAgain { ballot: again, .. }) => {
                (*to, again) == (acceptor, ballot) && matches!(message, Message::Accept(_)) == is_accept
            }
            _ => false,
        });
    let (id, other) = (made.names.of(proposer), made.names.of(acceptor));
    if is_resent {
        let request = if is_accept { "Accept" } else { "Prepare" };
        return Some(say!(
            lang,
            "{id} timed out and resent its {request} to {other}.",
            "{id} 等待超时，向 {other} 重发了 {request}。"
        ));
    }
    (steps.len() < STEPS_SEARCHED && moment.cluster.node(proposer)?.chosen().is_some())
        .then(|| say!(lang, "{id} did not need that message.", "{id} 并不需要那条消息。"))
}
