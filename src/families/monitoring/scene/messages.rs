//! Messages, timers, records and responses as text.

use lamplight_scene::lang::{plural, time};
use lamplight_scene::model::{Field, Tone};
use lamplight_scene::names::{Names, given_or};
use lamplight_scene::portray::Face;
use lamplight_scene::{Lang, say, word};

use super::{commands, names, seconds};
use crate::protocol::metrics::{COUNT, Labels, QUEUE, REJECTED, SERVED, SUM};
use crate::protocol::{Answer, Line, Message, Record};

pub(super) fn face(kind: u8) -> Face {
    let (letter, tone) = match kind {
        0 | 1 => ('R', Tone::Member),
        2 | 3 => ('S', Tone::Contender),
        4 => ('A', Tone::Leader),
        _ => ('L', Tone::Good),
    };
    Face { letter, tone, answer: matches!(kind, 1 | 3 | 6) }
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Request(_) => String::new(),
        Message::Response(_, status) => say!(lang, "status {status}", "状态码 {status}"),
        Message::Scrape(_) => say!(lang, "get metrics", "读取指标"),
        Message::BulkAck(_) => say!(lang, "lines stored", "日志已存储"),
        Message::Metrics(_, metrics) => say!(lang, "counter {}", "计数 {}", metrics.requests()),
        Message::Alerts(_, firing) => say!(lang, "{} firing", "{} 个触发中", firing.len()),
        Message::Bulk(lines) => {
            say!(lang, "{} line{}", "{} 行{:.0}", lines.len(), plural(lines.len() as u64))
        }
    }
}

pub(super) fn text(message: &Message, lang: Lang) -> String {
    match message {
        Message::Request(request) => say!(lang, "Request {request}", "Request {request}"),
        Message::Response(request, status) => {
            say!(lang, "Response {status} to request {request}", "Response：请求 {request}，状态码 {status}")
        }
        Message::Scrape(at_ms) => {
            say!(lang, "Scrape for the timestamp {}", "Scrape，时间戳 {}", seconds(*at_ms))
        }
        Message::Metrics(_, metrics) => {
            say!(lang, "Metrics with a request count of {}", "Metrics，请求数 {}", metrics.requests())
        }
        Message::Alerts(_, firing) if firing.is_empty() => {
            say!(lang, "Alerts: none firing", "Alerts：没有触发的告警")
        }
        Message::Alerts(_, firing) => say!(lang, "Alerts: {}", "Alerts：{}", names(firing)),
        Message::Bulk(lines) => {
            say!(lang, "Bulk with {} log line{}", "Bulk，含 {} 行日志{:.0}", lines.len(), plural(lines.len()))
        }
        Message::BulkAck(_) => say!(lang, "BulkAck for a batch of log lines", "BulkAck，确认一批日志"),
    }
}

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let request = |number: &u64| Field::shown(word!(lang, "request", "请求"), number.to_string());
    let timestamp = |at_ms: &u64| Field::shown(word!(lang, "timestamp", "时间戳"), seconds(*at_ms));
    match message {
        Message::Request(number) => vec![request(number)],
        Message::Response(number, status) => {
            vec![request(number), Field::shown(word!(lang, "status", "状态码"), status.to_string())]
        }
        Message::Scrape(at_ms) => vec![timestamp(at_ms)],
        Message::Metrics(at_ms, metrics) => {
            let count = |name: &str, column| Field::shown(name, metrics.get(column).to_string());
            vec![
                timestamp(at_ms),
                count("http_requests_total, 200", SERVED),
                count("http_requests_total, 503", REJECTED),
                count("http_request_duration_seconds_count", COUNT),
                Field::shown("http_request_duration_seconds_sum", time(metrics.get(SUM), lang)),
                count("http_queue_length", QUEUE),
            ]
        }
        Message::Alerts(at_ms, firing) => {
            vec![timestamp(at_ms), Field::shown(word!(lang, "firing", "触发中"), names(firing))]
        }
        Message::Bulk(lines) => {
            lines.iter().map(|line| Field::shown(id_text(line.id), line_text(line, &lang))).collect()
        }
        Message::BulkAck(last) => vec![Field::shown(word!(lang, "last line", "最后一行"), id_text(*last))],
    }
}

/// The first digits of a line's ID.
pub(super) fn id_text(id: u64) -> String {
    format!("{:06x}", id >> 40)
}

/// A line in the syntax of a search.
fn line_text(line: &Line, names: &dyn Names) -> String {
    let host = given_or(line.host, names, &line.host.to_string());
    format!("host:{host} request:{} status:{} level:{}", line.request, line.status, line.level())
}

fn labels_text(labels: &Labels, names: &dyn Names) -> String {
    let pair = |(label, value): (&str, String)| {
        let target = labels.target().filter(|_| label == "instance");
        let value = target.map(|node| given_or(node, names, &value)).unwrap_or(value);
        format!("{label}=\"{value}\"")
    };
    labels.pairs().into_iter().map(pair).collect::<Vec<_>>().join(",")
}

pub(super) fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::Header => say!(lang, "header", "文件头"),
        Record::Setting(operation) => commands::operation_text(*operation),
        Record::Line(line) => say!(lang, "log line {}", "日志行 {}", id_text(line.id)),
        Record::Shipped(last) => say!(lang, "shipped through {}", "已发送至 {}", id_text(*last)),
        Record::Round(round) => say!(lang, "samples of {}", "{} 的样本", seconds(round.at_ms)),
        Record::Segment(first, lines) => {
            say!(lang, "documents {} to {}", "文档 {} 到 {}", first + 1, first + lines.len() as u64)
        }
    }
}

pub(super) fn answer_text(answer: &Answer, names: &dyn Names) -> String {
    let lang = names.lang();
    match answer {
        Answer::Vector(vector) if vector.is_empty() => say!(lang, "no data", "没有数据"),
        Answer::Vector(vector) => {
            let elements = vector.iter().map(|(labels, value)| {
                format!("{} {value}", labels_text(labels, names)).trim_start().to_owned()
            });
            elements.collect::<Vec<_>>().join("; ")
        }
        Answer::Hits(hits, lines) => {
            let mut newest: String =
                lines.iter().map(|line| format!(" [{}]", line_text(line, names))).collect();
            if *hits > lines.len() as u64 {
                newest.push_str(" …");
            }
            say!(lang, "{hits} hit{}{newest}", "{hits} 条结果{:.0}{newest}", plural(*hits))
        }
        Answer::Invalid => say!(lang, "syntax error", "语法错误"),
        Answer::Redirect(node) => say!(lang, "redirect to {}", "重定向到 {}", names.of(*node)),
        Answer::Unavailable => say!(lang, "unavailable", "不可用"),
    }
}
