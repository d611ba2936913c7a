//! The store's messages in words.

use lamplight_protocol::Participant;
use lamplight_scene::Lang;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Field;
use lamplight_scene::{say, word};

use super::siblings_text;
use crate::protocol::store::{Message, Place, Server};

/// A larger chunk's token counts its keys instead of naming them.
const NAMED_KEYS_MAX: usize = 3;

fn kind(message: &Message) -> &'static str {
    Server::MESSAGE_KINDS.get(usize::from(Server::message_kind(message))).copied().unwrap_or_default()
}

pub(super) fn text(message: &Message, lang: Lang) -> String {
    let kind = kind(message);
    match message {
        Message::Forward { command, .. } => format!("{kind} {}", super::command_text(command)),
        Message::ForwardAnswer { answer, .. } => format!("{kind}: {}", super::answer_text(answer, lang)),
        Message::Read { place, .. } => format!("{kind} {}", place.key),
        Message::ReadAnswer { siblings, .. } => format!("{kind}: {}", siblings_text(siblings)),
        Message::Write { place, siblings, hint: None, .. } => {
            format!("{kind} {} = {}", place.key, siblings_text(siblings))
        }
        Message::Write { place, siblings, hint: Some(owner), .. } => say!(
            lang,
            "{kind} {} = {}, hint for {owner}",
            "{kind} {} = {}，替 {owner} 暂存",
            place.key,
            siblings_text(siblings)
        ),
        Message::WriteAnswer { .. } | Message::HandoffAnswer { .. } => {
            say!(lang, "{kind}: durable", "{kind}：已持久化")
        }
        Message::Offer { keys, .. } => keys_text(kind, keys.len(), lang),
        Message::OfferAnswer { wanted, .. } if wanted.is_empty() => {
            say!(lang, "{kind}: up to date", "{kind}：已是最新")
        }
        Message::OfferAnswer { wanted, .. } => {
            let (keys, s) = (wanted.len(), plural(wanted.len()));
            say!(lang, "{kind}: needs {keys} key{s}", "{kind}：需要 {keys} 个键")
        }
        Message::Handoff { items, .. } => keys_text(kind, items.len(), lang),
        Message::Fetch { after, .. } => {
            let Some(after) = after else { return kind.to_owned() };
            say!(lang, "{kind} keys after {}", "{kind}：{} 之后的键", after.key)
        }
        Message::Range { items, is_last: false, .. } => keys_text(kind, items.len(), lang),
        Message::Range { items, is_last: true, .. } => {
            let (keys, s) = (items.len(), plural(items.len()));
            say!(lang, "{kind}: last {keys} key{s}", "{kind}：最后 {keys} 个键")
        }
        Message::Tree { level, nodes, .. } => {
            let (hashes, es) = (nodes.len(), if nodes.len() == 1 { "" } else { "es" });
            say!(
                lang,
                "{kind}: {hashes} hash{es} at level {level}",
                "{kind}：第 {level} 层的 {hashes} 个哈希值"
            )
        }
        Message::Leaves { leaves, items, .. } => {
            let (keys, s, leaves) = (items.len(), plural(items.len()), leaves.len());
            let of = if leaves == 1 { "leaf" } else { "leaves" };
            say!(lang, "{kind}: {keys} key{s} in {leaves} {of}", "{kind}：{leaves} 个叶节点中的 {keys} 个键")
        }
        Message::Gossip { rumours, .. } => {
            let (nodes, s) = (rumours.len(), plural(rumours.len()));
            say!(lang, "{kind}: {nodes} node{s}", "{kind}：{nodes} 个节点")
        }
    }
}

/// The one field that a message's pill shows.
pub(super) fn gist(message: &Message, lang: Lang) -> String {
    let keys = |keys: usize| say!(lang, "{keys} key{}", "{keys} 个键{:.0}", plural(keys));
    match message {
        Message::Forward { command, .. } => command.key().to_string(),
        Message::ForwardAnswer { answer, .. } => super::answer_text(answer, lang),
        Message::Read { place, .. } => place.key.to_string(),
        Message::Write { place, siblings, hint: None, .. } => {
            format!("{} = {}", place.key, siblings_text(siblings))
        }
        Message::Write { hint: Some(owner), .. } => say!(lang, "hint for {owner}", "替 {owner} 暂存"),
        Message::ReadAnswer { siblings, .. } => siblings_text(siblings),
        Message::Offer { keys: offered, .. } => keys(offered.len()),
        Message::OfferAnswer { wanted, .. } => say!(lang, "needs {}", "需要 {} 个", wanted.len()),
        Message::Range { items, .. } if items.is_empty() => keys(0),
        Message::Range { items, .. } | Message::Handoff { items, .. } if items.len() <= NAMED_KEYS_MAX => {
            Vec::from_iter(items.iter().map(|(place, _)| &*place.key)).join(", ")
        }
        Message::Range { items, .. } | Message::Handoff { items, .. } => keys(items.len()),
        Message::Fetch { .. } => say!(lang, "copies", "副本"),
        Message::Leaves { items, .. } => keys(items.len()),
        Message::WriteAnswer { .. } | Message::HandoffAnswer { .. } => say!(lang, "stored", "已保存"),
        Message::Tree { level: 0, .. } => say!(lang, "root", "根"),
        Message::Tree { level, .. } => say!(lang, "level {level}", "第 {level} 层"),
        Message::Gossip { .. } => say!(lang, "member list", "成员列表"),
    }
}

fn keys_text(kind: &str, keys: usize, lang: Lang) -> String {
    let s = plural(keys);
    say!(lang, "{kind}: {keys} key{s}", "{kind}：{keys} 个键")
}

fn place_fields(place: &Place, lang: Lang) -> Vec<Field> {
    vec![Field::shown(word!(lang, "key", "键"), &*place.key)]
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let count = |name: &str, count: usize| vec![Field::shown(name, count.to_string())];
    match message {
        Message::Forward { command, client, .. } => vec![
            Field::shown(word!(lang, "client", "客户端"), client.to_string()),
            Field::shown(word!(lang, "command", "命令"), super::command_text(command)),
        ],
        Message::ForwardAnswer { answer, .. } => {
            vec![Field::shown(word!(lang, "response", "响应"), super::answer_text(answer, lang))]
        }
        Message::Read { place, .. } => place_fields(place, lang),
        Message::ReadAnswer { siblings, .. } => {
            vec![Field::shown(word!(lang, "versions", "版本"), siblings_text(siblings))]
        }
        Message::Write { place, siblings, hint, .. } => {
            let mut fields = place_fields(place, lang);
            fields.push(Field::shown(word!(lang, "versions", "版本"), siblings_text(siblings)));
            fields.extend(hint.map(|owner| {
                Field::shown(word!(lang, "hint", "提示"), owner.to_string()).hint(word!(
                    lang,
                    "the replica this write is intended for",
                    "该写入原定的副本"
                ))
            }));
            fields
        }
        Message::Offer { keys, .. } => count(word!(lang, "keys", "键"), keys.len()),
        Message::OfferAnswer { wanted, .. } => count(word!(lang, "missing", "缺少"), wanted.len()),
        Message::Handoff { items, .. } | Message::Range { items, .. } | Message::Leaves { items, .. } => {
            count(word!(lang, "keys", "键"), items.len())
        }
        Message::Tree { nodes, .. } => count(word!(lang, "hashes", "哈希数"), nodes.len()),
        Message::Gossip { rumours, .. } => count(word!(lang, "nodes", "节点"), rumours.len()),
        Message::WriteAnswer { .. } | Message::HandoffAnswer { .. } | Message::Fetch { .. } => Vec::new(),
    }
}
