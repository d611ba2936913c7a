//! What a node lost in a crash.

use lamplight_protocol::Input;
use lamplight_scene::say;
use lamplight_sim::Happening;

use super::Clue;
use super::trace::{Step, Trace};
use crate::body::Body;
use crate::guest::output::Action;
use crate::guest::view::Shown;
use crate::scene::NAME_CHARS_MAX;
use crate::scene::sentence::ITEMS_MAX;
use crate::text::{clipped, record};

const CRASHES_MAX: usize = 8;
/// Raft rebuilds the rest of its state.
const RAFT_PERSISTENT: [&str; 4] = ["term", "votedFor", "log", "snapshot"];

pub(super) fn clues(trace: &Trace) -> impl Iterator<Item = Clue<'_>> {
    let crashes = || trace.steps.iter().rev().filter(|it| it.survivors.is_some()).take(CRASHES_MAX);
    let unsynced = crashes().find_map(|crash| unsynced(trace, crash));
    unsynced.into_iter().chain(crashes().find_map(|crash| forgotten(trace, crash)).into_iter().flatten())
}

/// The first of the last appended records that the crash lost, with its step.
fn first_lost<'a>(trace: &'a Trace, crash: &Step) -> Option<(&'a Step, &'a str)> {
    let survivors = crash.survivors.as_ref()?;
    let mut lost = None;
    for step in trace.own_until(crash).skip(1).take_while(|it| it.view().is_some()) {
        for (_, action) in step.actions().iter().rev() {
            match action {
                Action::Append { record } if !survivors.contains(record) => lost = Some((step, &**record)),
                Action::Append { .. } | Action::Rewrite { .. } => return lost,
                _ => {}
            }
        }
    }
    lost
}

/// A message that left the node after a record that the crash lost.
fn unsynced<'a>(trace: &'a Trace, crash: &Step) -> Option<Clue<'a>> {
    let (write, text) = first_lost(trace, crash)?;
    let since = trace.own_until(crash).take_while(|it| it.number() >= write.number());
    // What follows a sync depends on an earlier record.
    let since =
        since.filter(|it| it.number() == write.number() || !matches!(it.input(), Some(Input::Synced(_))));
    let first = |is_wanted: &dyn Fn(&Action) -> bool| {
        since.clone().filter_map(|it| Some((it, it.line_of(is_wanted)?))).last()
    };
    let is_response = |action: &Action| match action {
        Action::Send { body, .. } => Body(body.clone()).in_reply_to().is_some(),
        _ => matches!(action, Action::Reply { .. }),
    };
    // A Raft leader may replicate an entry while it syncs.
    let may_send = write.view()?.role() == Some("leader");
    let (step, line) =
        first(&is_response).or_else(|| first(&|it| !may_send && matches!(it, Action::Send { .. })))?;
    let crash = crash.number();
    let remark = match step.number() == write.number() {
        true => say!(
            trace.lang,
            "The record is not durable yet, and the crash in step {crash} loses it.",
            "此时记录尚未落盘，随后在第 {crash} 步的崩溃中丢失。"
        ),
        false => say!(
            trace.lang,
            "The record {} from step {} is not durable yet, and the crash in step {crash} loses it.",
            "此时记录 {}（第 {} 步追加）尚未落盘，随后在第 {crash} 步的崩溃中丢失。",
            record(text),
            write.number()
        ),
    };
    Some(Clue { step, line, remark })
}

/// The step that set a shown field which differs after the restart, and that restart.
fn forgotten<'a>(trace: &'a Trace, crash: &Step) -> Option<[Clue<'a>; 2]> {
    let start = trace.after(crash).iter().find(|it| it.node() == crash.node() && it.is_start())?;
    let lost_from = first_lost(trace, crash).map_or(u32::MAX, |(step, _)| step.number());
    let fields = crash.detail.before.as_ref()?.view().0.iter();
    let may_persist =
        |name: &str| if trace.workload.is_raft() { RAFT_PERSISTENT.contains(&name) } else { name != "role" };
    fields.filter(|(name, _)| may_persist(name)).find_map(|(name, before)| {
        let after = start.view()?.get(name).filter(|it| *it != before)?;
        // A counter may skip ahead at a restart.
        if let (Shown::Value(old), Shown::Value(new)) = (before, after)
            && old.is_u64()
            && old.as_u64() < new.as_u64()
        {
            return None;
        }
        let mut incarnation = trace.own_until(crash).take_while(|it| !it.is_start());
        let step = incarnation.find(|it| it.changes(name)).filter(|it| it.number() < lost_from)?;
        let remark = say!(
            trace.lang,
            "After the crash in step {}, it restarts with {} = {}.",
            "在第 {} 步崩溃并重启后，{} = {}。",
            crash.number(),
            clipped(name, NAME_CHARS_MAX),
            after.text(ITEMS_MAX)
        );
        Some([Clue { step, line: trace.line_with(step, name), remark }, restart(trace, start)?])
    })
}

/// The last restart of a step's node, with what the crash had left on its disk.
pub(super) fn restart<'a>(trace: &'a Trace, later: &Step) -> Option<Clue<'a>> {
    let step =
        trace.own_until(later).find(|it| it.is_start() && !matches!(it.detail.happening, Happening::Boot))?;
    let remark = match trace.own_until(step).find_map(|it| it.survivors.as_ref())?.last() {
        Some(last) => say!(
            trace.lang,
            "The last record that survived the crash is {}.",
            "崩溃后磁盘上的最后一条记录是 {}。",
            record(last)
        ),
        None => {
            say!(trace.lang, "No record was on its disk after the crash.", "崩溃后它的磁盘上没有任何记录。")
        }
    };
    Some(Clue { step, line: trace.line_with(step, "records"), remark })
}
