//! The sentences that say which node gets a client's request.

use lamplight_protocol::{Input, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::telling::leading_effect;
use lamplight_scene::{Lang, say};
use lamplight_sim::Happening;

use super::location::Locator;
use crate::protocol::store::{Message, Place, Reason, Server, Timer};

/// The sentence of such a step. Unlike the reason alone, the step tells the key's name and position.
pub(super) fn step_text(detail: &Detail<Server>, lang: Lang) -> Option<String> {
    let node = detail.before.as_ref()?;
    let Happening::Input { input: Some(input), .. } = &detail.happening else { return None };
    let command = match input {
        Input::Request { command, .. } | Input::Message { message: Message::Forward { command, .. }, .. } => {
            command
        }
        Input::Timer(Timer::Request(number)) => node.forwarded(*number)?,
        _ => return None,
    };
    let key = command.key();
    let at = Locator::new(node.ring().options()).text(&Place::of(key), lang);
    let for_key = say!(lang, " for “{key}” at {at}", "（键“{key}”，位置：{at}）");
    text(&leading_effect(&detail.effects)?.why, node.id(), &for_key, lang)
}

/// `for_key` follows the word "request", and may be empty. Returns `None` for a reason that routes no request.
pub(super) fn text(why: &Reason, node: NodeId, for_key: &str, lang: Lang) -> Option<String> {
    Some(match *why {
        Reason::PassesOn { to, owners, .. } => say!(
            lang,
            "{node} forwards the request{for_key} to {to} (N = {owners}).",
            "{node} 把请求{for_key}转发给 {to}（N = {owners}）。"
        ),
        Reason::ReadSpread { to, load, bound, under_way, .. } => say!(
            lang,
            "{node} assigns the read request{for_key} to {to}, which will have {load} of {under_way} in-flight reads. Its bound is {bound}.",
            "{node} 把读请求{for_key}分配给 {to}。{under_way} 个在途读请求中它将占 {load} 个，上限为 {bound}。"
        ),
        Reason::Coordinates { client, .. } => {
            say!(
                lang,
                "{node} coordinates {client}'s request{for_key}.",
                "{node} 协调 {client} 的请求{for_key}。"
            )
        }
        _ => return None,
    })
}
