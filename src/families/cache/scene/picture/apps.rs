//! The application servers: what each is doing, and how its last request ended.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Label, Text};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, groups, name};
use crate::protocol::Role;
use crate::protocol::history::Outcome;
use crate::scene::messages::row_text;

/// One small card for all clients, which only pass requests in.
pub(super) fn clients(moment: &Moment) -> Option<Block> {
    let (clients, lang) = (moment.cluster.clients(), moment.lang);
    let title = if clients.len() == 1 {
        say!(lang, "client", "客户端")
    } else {
        say!(lang, "clients", "客户端")
    };
    let card = Card::new(clients.iter().map(|client| Address::Client(client.id)), title);
    let card = card.status(word!(lang, "read and write", "发起读写"), Tone::Plain);
    (!clients.is_empty()).then(|| card.style(CardStyle::Supporting).block())
}

pub(super) fn cards(moment: &Moment, is_loaded: bool) -> Vec<Block> {
    groups(0..moment.options().apps, 2).map(|group| card(moment, group, is_loaded)).collect()
}

fn card(moment: &Moment, group: Range<u16>, is_loaded: bool) -> Block {
    let (lang, first, last) = (moment.lang, group.start + 1, group.end);
    let title = if first == last {
        name(moment, NodeId(group.start))
    } else {
        say!(lang, "apps {first}–{last}", "应用 {first}–{last}")
    };
    let card = Card::new(group.clone().map(|node| Address::Node(NodeId(node))), title);
    let running = group.clone().filter_map(|node| match &moment.cluster.node(NodeId(node))?.role {
        Role::App(app) => Some(app),
        _ => None,
    });
    if is_loaded {
        let rate: u32 = running.map(|app| u32::from(app.settings.rate)).sum();
        let status = label!(
            lang,
            "{rate} requests/s on average",
            "平均每秒 {rate} 个请求",
            "~{rate} requests/s",
            "约 {rate} 请求/秒"
        );
        return card.status(status, Tone::Plain).block();
    }
    let (status, tone) = match running.clone().find_map(|app| app.any_request()) {
        Some((key, Some(value))) => {
            (say!(lang, "writing {key} = {value}", "正在写入 {key} = {value}"), Tone::Member)
        }
        Some((key, None)) => (say!(lang, "reading {key}", "正在读取 {key}"), Tone::Member),
        None => (word!(lang, "idle", "空闲").to_owned(), Tone::Plain),
    };
    let result = group
        .map(|node| result(moment, NodeId(node)))
        .max_by_key(|text| (text.tone == Tone::Bad, !text.label.is_empty()));
    card.status(status, tone).with(result.unwrap_or_else(|| Text::new("")).bold()).block()
}

fn result(moment: &Moment, node: NodeId) -> Text {
    let lang = moment.lang;
    let Some(&(key, outcome)) = moment.cluster.monitor().history.outcomes.get(&node) else {
        return Text::new("");
    };
    let (label, tone): (Label, _) = match outcome {
        Outcome::Read { row, is_stale, .. } => {
            let text = row_text(row, lang);
            if is_stale {
                (
                    label!(
                        lang,
                        "last read: {key} = {text}, stale",
                        "上次读到 {key} = {text}，陈旧",
                        "read stale {row}",
                        "读到陈旧的 {row}"
                    ),
                    Tone::Bad,
                )
            } else {
                (
                    label!(
                        lang,
                        "last read: {key} = {text}",
                        "上次读到 {key} = {text}",
                        "read {text}",
                        "读到 {text}"
                    ),
                    Tone::Plain,
                )
            }
        }
        Outcome::Wrote(row) => {
            let text = row_text(row, lang);
            (
                label!(
                    lang,
                    "write acknowledged: {key} = {text}",
                    "写入已确认：{key} = {text}",
                    "wrote {text}",
                    "写入了 {text}"
                ),
                Tone::Plain,
            )
        }
        Outcome::Failed => (
            label!(
                lang,
                "its last request for {key} failed",
                "对 {key} 的上个请求失败",
                "request failed",
                "请求失败"
            ),
            Tone::Bad,
        ),
    };
    Text::new(label).tone(tone)
}
