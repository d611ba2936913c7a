//! Why a node does not execute an operator's command.
//!
//! A node ignores a checkpoint without any effect, and one [`Rejection`] covers several causes. Effects are part of a run's
//! digest, so the cause comes from the node's state.

use lamplight_protocol::{Input, NodeId, Participant};
use lamplight_scene::detail::Detail;
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say};
use lamplight_sim::Happening;

use super::beats::transaction_text;
use super::causes::guess_text;
use super::out_text;
use crate::protocol::monitor::Member;
use crate::protocol::server::{Operation, Reason, Rejection, Server};
use crate::protocol::{Duty, TransactionId};

pub(super) fn sentence(node: NodeId, cause: &str, names: &dyn Names) -> String {
    let node = names.of(node);
    say!(
        names.lang(),
        "{node} rejects the operator's command because {cause}.",
        "{node} 拒绝运维命令，因为{cause}。"
    )
}

/// The sentence of a step in which a node ignores a checkpoint.
pub(super) fn of_checkpoint<P: Participant>(
    detail: &Detail<P>,
    duty: fn(&P) -> Duty,
    names: &dyn Names,
) -> Option<String> {
    operation(detail).filter(|_| detail.effects.is_empty())?;
    let lang = names.lang();
    let cause = unavailability(duty(detail.before.as_ref()?), lang).unwrap_or_else(|| {
        say!(lang, "its previous checkpoint is not durable yet", "它的上一个检查点尚未持久化")
    });
    Some(sentence(detail.party?.node()?, &cause, names))
}

/// The sentence of a step in which a node rejects a heuristic command, if its state tells more than the [`Rejection`].
pub(super) fn of_heuristic(detail: &Detail<Server>, names: &dyn Names) -> Option<String> {
    let (server, lang) = (detail.before.as_ref()?, names.lang());
    let Reason::Rejects { why } = detail.effects.first()?.why else { return None };
    let (Operation::CommitPrepared { transaction: wanted }
    | Operation::RollbackPrepared { transaction: wanted }
    | Operation::Forget { transaction: wanted }) = *operation(detail)?
    else {
        return None;
    };
    let is_meant = |transaction: TransactionId| wanted.is_none_or(|wanted| wanted == transaction);
    let guess = server.site().and_then(|site| site.heuristics.iter().find(|(it, _)| is_meant(**it)));
    let guess =
        guess.map(|(it, heuristic)| (transaction_text(*it, names), guess_text(heuristic.guessed, lang)));
    let cause = match (why, guess) {
        (Rejection::NotReady, _) => unavailability(server.duty(), lang)?,
        (Rejection::NotInDoubt, _) if server.coordinator().is_some() => say!(
            lang,
            "only a participant that is in doubt can take a heuristic decision",
            "只有存疑的参与者才能作出启发式决定"
        ),
        (Rejection::NotInDoubt, Some((t, guess))) => {
            say!(lang, "{t} was already {guess}", "{t} {guess}，不能再改")
        }
        (Rejection::NoDamage, Some((t, _))) => say!(
            lang,
            "it has not learned the decision on {t}, so it does not know whether the guess was wrong",
            "它还没有得知 {t} 的决定，不知道猜测是否有误"
        ),
        _ => return None,
    };
    Some(sentence(server.id(), &cause, names))
}

fn operation<P: Participant>(detail: &Detail<P>) -> Option<&P::Operation> {
    match &detail.happening {
        Happening::Input { input: Some(Input::Operation(operation)), .. } => Some(operation),
        _ => None,
    }
}

fn unavailability(duty: Duty, lang: Lang) -> Option<String> {
    match duty {
        Duty::TakesPart => None,
        Duty::Starting => Some(say!(lang, "it is still starting", "它还在启动")),
        Duty::Out(because) => {
            Some(say!(lang, "it is quarantined: {}", "它已停用：{}", out_text(because, lang)))
        }
    }
}
