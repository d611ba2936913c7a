//! Follows a value that a tape's final read lacks, from the node that acknowledged it.
//!
//! A program's messages have no schema, so the sentences say only which of them contain the number.

use std::collections::BTreeMap;

use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_scene::story::Evidence;
use lamplight_scene::verdict::{Verdict, VerdictKind};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::{Address, Cluster, Happening, Recording, Step, Watcher};
use serde_json::Value;

use crate::body::Body;
use crate::maelstrom::{History, Workload, check};
use crate::node::Foreign;
use crate::tape::Tape;

/// The step in which a message with the value is sent or received.
#[derive(Clone, Copy)]
struct Hop {
    index: u32,
    from: Address,
}

struct Spread {
    digits: String,
    /// The index of the step in which the client sent the value.
    request: u32,
    /// The first arrival at each node.
    arrivals: BTreeMap<NodeId, Hop>,
    /// The last message to each node at which none has arrived.
    attempts: BTreeMap<NodeId, Hop>,
}

/// A set may be a list of numbers, or an object with them as keys.
fn contains(json: &Value, digits: &str) -> bool {
    match json {
        Value::Number(number) => number.to_string() == digits,
        Value::String(text) => text == digits,
        Value::Array(items) => items.iter().any(|it| contains(it, digits)),
        Value::Object(fields) => fields.iter().any(|(name, it)| {
            name == digits || !matches!(name.as_str(), "msg_id" | "in_reply_to") && contains(it, digits)
        }),
        Value::Null | Value::Bool(_) => false,
    }
}

impl Spread {
    fn is_news(&self, from: NodeId, to: NodeId, body: &Body) -> bool {
        self.arrivals.contains_key(&from)
            && !self.arrivals.contains_key(&to)
            && body.0.contains(&self.digits)
            && contains(&body.fields().into(), &self.digits)
    }
}

impl Watcher<Foreign> for Spread {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, _: &Cluster<Foreign>, step: &Step<'_, Foreign>) {
        let Some(node) = step.party.and_then(Address::node) else { return };
        let sender = match step.happening {
            Happening::Input { input: Some(Input::Request { client, .. }), .. } => {
                (step.cause == Some(self.request)).then_some(Address::Client(*client))
            }
            Happening::Input { input: Some(Input::Message { from, message }), .. } => {
                self.is_news(*from, node, &message.body).then_some(Address::Node(*from))
            }
            _ => None,
        };
        if let Some(from) = sender {
            self.arrivals.entry(node).or_insert(Hop { index: step.index, from });
            self.attempts.remove(&node);
        }
        for effect in step.effects {
            if let EffectBody::Send { to, message } = &effect.body
                && self.is_news(node, *to, &message.body)
            {
                self.attempts.insert(*to, Hop { index: step.index, from: Address::Node(node) });
            }
        }
    }
}

/// In the order of the run.
pub(super) fn follow(
    tape: &Tape,
    recording: &Recording<Foreign>,
    verdict: &Verdict,
    lang: Lang,
) -> Option<Vec<Evidence>> {
    // In kafka, the same number is also an offset, and a message of every other log.
    if verdict.kind != VerdictKind::History || !matches!(tape.workload, Workload::Broadcast | Workload::GSet)
    {
        return None;
    }
    let history = History::of(tape, recording, verdict.step);
    let check::Verdict::Violated(found) = check::verdict(tape, &history, lang) else { return None };
    let lost = found.lost?;
    let value = lost.value;
    let reader = NodeId(lost.read.node);
    let request = lost.update.request_step.checked_sub(1)?;
    let mut spread =
        Spread { digits: value.to_string(), request, arrivals: BTreeMap::new(), attempts: BTreeMap::new() };
    recording.run_on(&mut recording.at(request), verdict.step, &mut spread);

    let name = |party: Address| party.node().map_or_else(|| party.to_string(), |it| tape.name(it, lang));
    let mut sentences: BTreeMap<u32, Vec<String>> = BTreeMap::new();
    let mut tell = |hop: &Hop, text| sentences.entry(hop.index + 1).or_default().push(text);
    let origin = NodeId(lost.update.node);
    let first = spread.arrivals.get(&origin)?;
    tell(
        first,
        say!(
            lang,
            "The value {value} arrives at {} from {}.",
            "{} 收到 {} 发来的值 {value}。",
            tape.name(origin, lang),
            name(first.from)
        ),
    );
    let target = tape.name(reader, lang);
    match spread.arrivals.get(&reader) {
        Some(_) if reader == origin => {}
        Some(hop) => tell(
            hop,
            say!(
                lang,
                "A message that contains {value} reaches {target} from {}.",
                "{target} 收到 {} 发来的含有 {value} 的消息。",
                name(hop.from)
            ),
        ),
        None => {
            let reached = spread.arrivals.keys().filter(|it| **it != origin && it.0 < tape.nodes).count();
            let others = tape.nodes.saturating_sub(1);
            tell(
                first,
                say!(
                    lang,
                    "Messages that contain it reach {reached} of {others} other nodes, and never {target}.",
                    "含有该值的消息到达了其余 {others} 个节点中的 {reached} 个，始终没有到达 {target}。"
                ),
            );
            let is_lost = |(to, hop): &(&NodeId, &Hop)| {
                recording.losses().any(|it| it.cause == hop.index && it.to == Address::Node(**to))
            };
            let losses = spread.attempts.iter().filter(is_lost);
            if let Some((to, hop)) = losses.max_by_key(|(to, hop)| (**to == reader, hop.index)) {
                tell(
                    hop,
                    say!(
                        lang,
                        "The message with {value} from {} to {} is lost, and no node sends it there again.",
                        "{} 发往 {} 的含有 {value} 的消息丢失，此后没有节点向它重发。",
                        name(hop.from),
                        tape.name(*to, lang)
                    ),
                );
            }
        }
    }
    let evidence = sentences.into_iter().map(|(step, sentences)| {
        let text = say!(lang, "Step {step}: {}", "第 {step} 步：{}", sentences.join(word!(lang, " ", "")));
        Evidence { step, line: 0, text }
    });
    Some(evidence.collect())
}
