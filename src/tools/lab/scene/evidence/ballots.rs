//! Steps in which a node went back on a ballot, a term or a vote.

use std::collections::BTreeMap;

use lamplight_scene::say;

use super::Clue;
use super::trace::Trace;
use crate::text::plain;

/// The usual names of a number that orders rounds.
const ROUND_FIELDS: [&str; 6] = ["term", "ballot", "round", "proposal", "n", "b"];

/// The last request that changed a node's state after one of a later round had.
pub(super) fn outdated(trace: &Trace) -> Option<Clue<'_>> {
    let mut highest = BTreeMap::new();
    let mut last = None;
    for step in trace.steps.iter().filter(|it| it.changes_view()) {
        let Some(body) = step.call() else { continue };
        let fields = body.fields();
        let Some((name, round)) = ROUND_FIELDS.iter().find_map(|it| Some((it, fields.get(*it)?.as_u64()?)))
        else {
            continue;
        };
        let key = (step.node(), name);
        if let Some((_, number, earlier)) = highest.get(&key).filter(|(known, _, _)| *known > round) {
            let remark = say!(
                trace.lang,
                "It had already acted on “{earlier}” in step {number}.",
                "它在第 {number} 步已处理过“{earlier}”。"
            );
            last = Some(Clue { remark, ..Clue::of(step) });
        } else {
            highest.insert(key, (round, step.number(), body.summary()));
        }
    }
    last
}

/// The last step that replaced or cleared a vote without a higher term.
pub(super) fn changed_vote(trace: &Trace) -> Option<Clue<'_>> {
    trace.steps.iter().rev().filter(|it| it.changes("votedFor")).find_map(|step| {
        let (before, after) = step.views()?;
        let vote = plain(before.value("votedFor").filter(|it| !it.is_null())?);
        let term = before.number("term").filter(|it| after.number("term") <= Some(*it))?;
        let remark =
            say!(trace.lang, "It had voted for {vote} in term {term}.", "它在任期 {term} 已投票给 {vote}。");
        Some(Clue { step, line: trace.line_with(step, "votedFor"), remark })
    })
}
