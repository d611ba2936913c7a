//! The elections and commits behind a violation of Raft's invariants, from what the nodes show.

use lamplight_protocol::NodeId;
use lamplight_scene::say;

use super::Clue;
use super::trace::{Step, Trace};
use crate::guest::output::Action;
use crate::guest::view::View;
use crate::node::monitor::property::Property;
use crate::scene::sentence::ITEMS_MAX;

pub(super) fn clues<'a>(trace: &'a Trace, end: &'a Step, property: Property) -> Option<Vec<Clue<'a>>> {
    let view = end.view()?;
    match property {
        Property::ElectionSafety => {
            let leads = |it: &View| it.role() == Some("leader") && it.number("term") == view.number("term");
            let first = trace.steps.iter().find(|it| it.view().is_some_and(leads))?;
            let mut victories = [end, first];
            victories.sort_by_key(|it| !has_stale_vote(trace, it));
            Some(victories.into_iter().flat_map(|it| election(trace, it)).collect())
        }
        Property::MajorityVote => Some(vec![victory(trace, end)]),
        Property::LeaderCompleteness | Property::StateMachineSafety => lost_entry(trace, end, property),
        _ => None,
    }
}

fn victory<'a>(trace: &Trace, step: &'a Step) -> Clue<'a> {
    let term = step.view().and_then(|it| it.number("term")).unwrap_or(0);
    let remark = say!(trace.lang, "It leads term {term}.", "它是任期 {term} 的领导者。");
    Clue { step, line: step.lines().first().copied().unwrap_or(0), remark }
}

/// The last vote and the victory. If their terms differ, the candidate's step says more.
fn election<'a>(trace: &'a Trace, won: &'a Step) -> Vec<Clue<'a>> {
    let mut clues = vec![victory(trace, won)];
    if let Some(reply) = won.message().and(trace.cause(won)) {
        let step = trace.before_sync(reply);
        let line = step.lines().last().copied().unwrap_or(0);
        clues.insert(
            has_stale_vote(trace, won).into(),
            Clue { step, line, remark: state_before(trace, step) },
        );
    }
    clues
}

fn has_stale_vote(trace: &Trace, won: &Step) -> bool {
    let term = |step: &Step| step.view()?.number("term");
    trace.cause(won).and_then(term) != term(won)
}

fn state_before(trace: &Trace, step: &Step) -> String {
    let fields = ["term", "votedFor", "log"].into_iter();
    let fields =
        fields.filter_map(|name| Some(format!("{name} = {}", step.views()?.0.get(name)?.text(ITEMS_MAX))));
    say!(trace.lang, "Before this step, {}.", "这一步之前，{}。", Vec::from_iter(fields).join(", "))
}

/// Follows the first committed entry that the last step's node lacks.
fn lost_entry<'a>(trace: &'a Trace, end: &'a Step, property: Property) -> Option<Vec<Clue<'a>>> {
    let log = end.view()?.log();
    let first_shown = end.view()?.list("log")?.0 + 1;
    let (commit, entry) = trace.steps.iter().filter(|it| it.changes("commit")).find_map(|step| {
        let committed = first_shown..=step.view()?.number("commit")?;
        let entry =
            step.view()?.log().into_iter().find(|it| committed.contains(&it.0) && !log.contains(it))?;
        Some((step, entry))
    })?;
    let (index, term) = entry;
    let holds = |view: &View| view.log().contains(&entry);
    let last_view =
        |node| trace.until(commit).filter(|it| it.node() == Some(NodeId(node))).find_map(Step::view);
    let nodes = trace.nodes;
    let holders = (0..nodes).filter_map(last_view).filter(|it| holds(it)).count();
    let own_term = commit.view()?.number("term")?;
    let committed = Clue {
        step: commit,
        line: trace.first_line_with(commit, "commit"),
        remark: say!(
            trace.lang,
            "In term {own_term}, it commits entry {index} (term {term}), which {holders} of {nodes} nodes show.",
            "它在任期 {own_term} 提交了条目 {index}（任期 {term}），此时 {nodes} 个节点中有 {holders} 个显示该条目。"
        ),
    };
    let is_compacted = |view: &View| view.list("log").is_some_and(|(skipped, _)| index <= skipped);
    let removes =
        |it: &&Step| it.views().is_some_and(|(old, new)| holds(old) && !holds(new) && !is_compacted(new));
    let removal = trace.steps.iter().find(removes).map(|step| Clue {
        step,
        line: trace.line_with(step, "log"),
        remark: say!(
            trace.lang,
            "This removes entry {index} (term {term}) from its log.",
            "这一步从日志中删除了条目 {index}（任期 {term}）。"
        ),
    });
    let mut clues = Vec::from_iter(removal);
    match property {
        Property::LeaderCompleteness => clues.extend(election(trace, end)),
        _ => clues.push(Clue { remark: state_before(trace, end), ..Clue::of(end) }),
    }
    let is_early = 2 * holders <= nodes.into() || own_term != term;
    clues.insert(if is_early { 0 } else { clues.len() }, committed);
    Some(clues)
}

/// The last step in which a node set a timer or changed its role.
pub(super) fn last_timer<'a>(trace: &'a Trace, end: &Step) -> Option<Clue<'a>> {
    trace.own_until(end).find_map(|step| {
        let (line, remark) = match step.line_of(|it| matches!(it, Action::Timer { .. })) {
            Some(line) => (
                step.line(),
                say!(
                    trace.lang,
                    "It sets a timer (line {line}) in term {}.",
                    "它在任期 {} 设置了定时器（第 {line} 行）。",
                    step.view()?.number("term")?
                ),
            ),
            None if step.changes("role") => (
                trace.line_with(step, "role"),
                say!(trace.lang, "It sets no timer from this step on.", "从这一步起，它没有再设置定时器。"),
            ),
            None => return None,
        };
        Some(Clue { step, line, remark })
    })
}

/// The last step in which a node took or installed a snapshot.
pub(super) fn last_snapshot<'a>(trace: &'a Trace, end: &Step) -> Option<Clue<'a>> {
    let step = trace.own_until(end).find(|it| it.changes("snapshot"))?;
    Some(Clue { line: trace.line_with(step, "snapshot"), ..Clue::of(step) })
}

/// The start of the highest term, and the last message that its node had handled before.
pub(super) fn last_election(trace: &Trace) -> Vec<Clue<'_>> {
    let changes = trace.steps.iter().rev().filter(|it| it.changes("term"));
    let start = changes.max_by_key(|it| it.view()?.number("term"));
    let heard = start
        .and_then(|start| trace.own_until(start).find(|it| it.message().is_some() && !it.lines().is_empty()));
    heard.into_iter().chain(start).map(Clue::of).collect()
}
