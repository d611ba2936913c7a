//! Names and texts of messages, timers and failures.

use lamplight_scene::model::{Field, Tone};
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

pub(super) use crate::describe::{failure, message, name, outcome, timer_name, verdict};
use crate::protocol::{Message, Outcome};

pub(super) fn face(kind: u8) -> Face {
    let (letter, tone, answer) = match kind {
        0 => ('Q', Tone::Plain, false),
        1 => ('Q', Tone::Good, true),
        2 => ('F', Tone::Bad, true),
        3 => ('A', Tone::Member, false),
        4 => ('R', Tone::Contender, false),
        5 => ('H', Tone::Leader, false),
        6 => ('A', Tone::Good, true),
        7 => ('E', Tone::Bad, true),
        8 => ('X', Tone::Leader, false),
        9 => ('C', Tone::Plain, false),
        _ => ('C', Tone::Plain, true),
    };
    Face { letter, tone, answer }
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match *message {
        Message::Response(_, Outcome::Failed(why)) | Message::Result(_, Outcome::Failed(why)) => {
            failure(why, lang).to_owned()
        }
        Message::Response(..) | Message::Result(..) => say!(lang, "success", "成功"),
        Message::Request(..) | Message::Attempt(..) | Message::Cancel(_) | Message::Check(_) => String::new(),
        Message::Health { is_ready, .. } => {
            if is_ready {
                say!(lang, "check passed", "检查通过")
            } else {
                say!(lang, "check failed", "检查未通过")
            }
        }
    }
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let request = |request| Field::shown(word!(lang, "request", "请求"), name(request));
    let key = |key: u16| Field::shown(word!(lang, "key", "键"), key.to_string());
    let result =
        |result| Field::shown(word!(lang, "outcome", "结果"), outcome(result, &|id| id.to_string(), lang));
    let number = |name, number: u32| Field::shown(name, number.to_string());
    let (attempt, check) = (word!(lang, "attempt ID", "尝试编号"), word!(lang, "round", "轮次"));
    match *message {
        Message::Request(id, asked) => vec![request(id), key(asked)],
        Message::Response(id, outcome) => vec![request(id), result(outcome)],
        Message::Attempt(id, asked, _) => vec![request(id.request), number(attempt, id.number), key(asked)],
        Message::Result(id, outcome) => {
            vec![request(id.request), number(attempt, id.number), result(outcome)]
        }
        Message::Cancel(id) => vec![request(id.request), number(attempt, id.number)],
        Message::Check(round) => vec![number(check, round)],
        Message::Health { round, is_ready, load } => vec![
            number(check, round),
            Field::shown(word!(lang, "outcome", "结果"), verdict(is_ready, lang)),
            number(word!(lang, "load", "负载"), load),
        ],
    }
}
