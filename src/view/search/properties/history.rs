//! Client operations as intervals, with linearization points and anomalies.

use serde::Serialize;

use super::Moment;
use super::observer::{Findings, Interval};
use crate::check::annotations::StaleRead;
use crate::check::replay::{Checker, Gap};
use crate::lang::Lang;
use crate::protocol::ClientId;
use crate::scene::property::PropertyKind;
use crate::{say, word};

/// The most operations in a report.
const SHOWN_MAX: usize = 200;

/// `ClientHistory` in `api/properties.d.ts`.
#[derive(Serialize)]
pub(super) struct ClientHistory {
    clients: Vec<String>,
    operations: Vec<ClientOperation>,
    total: usize,
    note: String,
}

#[derive(Serialize)]
struct ClientOperation {
    client: String,
    text: String,
    start: Moment,
    end: Option<Moment>,
    outcome: Option<String>,
    point: Option<Point>,
    anomaly: Option<Anomaly>,
}

#[derive(Serialize)]
struct Point {
    step: u32,
    time_us: u64,
    order: usize,
}

#[derive(Serialize)]
struct Anomaly {
    allowed: bool,
    text: String,
}

/// An operation in one line.
pub(super) fn describe(Interval { client, text, start, response }: &Interval, lang: Lang) -> String {
    match response {
        Some((end, outcome)) => say!(
            lang,
            "{client}, steps {start} to {end}: {text} → {outcome}",
            "{client}，第 {start} 至 {end} 步：{text} → {outcome}"
        ),
        None => say!(
            lang,
            "{client} has waited since step {start}: {text}",
            "{client} 从第 {start} 步起一直在等待：{text}"
        ),
    }
}

pub(super) fn stale_read_text(findings: &Findings, stale: &StaleRead, lang: Lang) -> String {
    let write = findings.operation(stale.write).map(|write| describe(write, lang)).unwrap_or_default();
    say!(
        lang,
        "Stale read: it missed a write that was acknowledged before it began ({write}).",
        "陈旧读：没有读到读取开始前就已确认的写入（{write}）。"
    )
}

/// The step of each linearization point with the start of its operation, in linearization order.
///
/// An order leaves each point a range: not before any earlier operation starts, and not after any later one ends. The
/// point is the middle of that range. `None` if an order contradicts real time.
fn points(findings: &Findings) -> Option<Vec<(u32, u32)>> {
    let mut all = Vec::new();
    for order in &findings.annotations.orders {
        let mut earliest = 0;
        let mut points: Vec<(u32, u32)> = Vec::new();
        for start in order {
            earliest = earliest.max(*start);
            points.push((earliest, *start));
        }
        let mut latest = findings.steps;
        for (step, start) in points.iter_mut().rev() {
            latest =
                findings.operation(*start)?.response.as_ref().map_or(latest, |(end, _)| latest.min(*end));
            *step += latest.checked_sub(*step)? / 2;
        }
        all.extend(points);
    }
    // The sort is stable, so points with the same step keep their order.
    all.sort_by_key(|(step, _)| *step);
    Some(all)
}

fn anomaly(findings: &Findings, operation: &Interval, lang: Lang) -> Option<Anomaly> {
    if let Some(stale) = findings.annotations.stale_reads.iter().find(|stale| stale.read == operation.start) {
        return Some(Anomaly { allowed: stale.is_allowed, text: stale_read_text(findings, stale, lang) });
    }
    let step = &findings.checked.of(Checker::History)?.step;
    let is_last = operation.response.as_ref().is_some_and(|(end, _)| end == step);
    if !is_last && !findings.annotations.contradiction.contains(&operation.start) {
        return None;
    }
    let property = findings.listed.iter().find(|property| property.kind == PropertyKind::ClientHistory)?;
    let name = property.name;
    let text = say!(lang, "This response is part of a violation of “{name}”.", "此响应与违反“{name}”有关。");
    Some(Anomaly { allowed: property.not_guaranteed.is_some(), text })
}

pub(super) fn excerpt(findings: &Findings, moment: &dyn Fn(u32) -> Moment, lang: Lang) -> ClientHistory {
    let wrong_step = findings.checked.of(Checker::History).map(|finding| finding.step);
    let is_undecided = findings.checked.gaps.contains(&Gap::HistoryWork);
    let is_kept = wrong_step.is_none() && !is_undecided;
    let points = points(findings).filter(|_| is_kept).unwrap_or_default();
    let forbidden = findings.annotations.stale_reads.iter().find(|stale| !stale.is_allowed);
    let last_step = forbidden.map_or(findings.steps, |stale| stale.read).min(wrong_step.unwrap_or(u32::MAX));
    let total = findings.operations.len();
    let end = findings
        .operations
        .partition_point(|operation| operation.start <= last_step)
        .max(SHOWN_MAX)
        .min(total);
    let first = end.saturating_sub(SHOWN_MAX);
    let shown = findings.operations.iter().take(end).skip(first).map(|operation| ClientOperation {
        client: operation.client.to_string(),
        text: operation.text.clone(),
        start: moment(operation.start),
        end: operation.response.as_ref().map(|(step, _)| moment(*step)),
        outcome: operation.response.as_ref().map(|(_, outcome)| outcome.clone()),
        point: (1..)
            .zip(&points)
            .find(|(_, (_, start))| *start == operation.start)
            .map(|(order, &(step, _))| Point { step, time_us: moment(step).time_us, order }),
        anomaly: anomaly(findings, operation, lang),
    });
    let mut note = match wrong_step {
        _ if total == 0 => word!(lang, "No client has sent a request yet.", "还没有客户端发出请求。"),
        Some(_) => word!(
            lang,
            "The history is not consistent, so no linearization points are shown.",
            "该历史不满足一致性，因此不显示线性化点。"
        ),
        _ if points.is_empty() => word!(
            lang,
            "Each interval runs from a request to its response. There are no linearization points to show.",
            "每个区间从请求开始，到响应结束。没有可显示的线性化点。"
        ),
        _ => word!(
            lang,
            "The points are one valid linearization of the operations that have one. They need not be the moments at which the nodes applied them.",
            "图中的点给出了相应操作的一种合法线性化顺序，不一定是节点应用这些操作的时刻。"
        ),
    }
    .to_owned();
    if total > SHOWN_MAX {
        let first = first + 1;
        note += &say!(
            lang,
            " Operations {first} to {end} of {total} are shown.",
            "共 {total} 个操作，显示第 {first} 至 {end} 个。"
        );
    }
    let clients = (0..findings.clients).map(|client| ClientId(client).to_string()).collect();
    ClientHistory { clients, operations: shown.collect(), total, note }
}
