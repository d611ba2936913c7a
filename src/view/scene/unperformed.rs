//! What a scenario asked for and the run has not done by the cursor.

use lamplight_draw::sort::CompactSort;

use super::Lang;
use super::detail::Detail;
use super::names::Roles;
use super::portray::Portray;
use super::telling::{named_act, named_sentence};
use crate::lang::time;
use crate::say;
use crate::sim::cluster::kind_code;
use crate::sim::step::Event;
use crate::sim::{Cluster, Recording};

/// How many actions of one kind are listed. The rest are counted.
const LISTED_MAX: usize = 5;

/// One line for each finding. `cluster` is the state of `recording` at the cursor.
pub(crate) fn lines<P: Portray>(recording: &Recording<P>, cluster: &Cluster<P>, lang: Lang) -> Vec<String> {
    let mut lines = impossible_actions(recording, cluster, lang);
    lines.extend(actions_not_reached(cluster, lang));
    let mut later = recording.interventions().range(cluster.steps()..).map(|(index, _)| index + 1);
    if let Some(first) = later.next() {
        let count = later.count() + 1;
        lines.push(say!(
            lang,
            "interventions not reached: {count}, the first at step {first}",
            "尚未执行的干预：{count} 个，第一个位于第 {first} 步"
        ));
    }
    for client in cluster.clients() {
        let id = client.id;
        // A workload always has a request in flight, which is no news.
        if let Some(request) = client.outstanding.as_ref().filter(|_| cluster.workload().is_none()) {
            let command = short(P::command_text(&request.command));
            lines.push(say!(
                lang,
                "{id} has no response yet to “{command}”",
                "{id} 的“{command}”尚未得到响应"
            ));
        }
        if let Some(first) = client.waiting.front() {
            let (count, command) = (client.waiting.len(), short(P::command_text(first)));
            lines.push(say!(
                lang,
                "commands that {id} has queued but not sent: {count}, starting with “{command}”",
                "{id} 已排队但尚未发送的命令：{count} 条，第一条是“{command}”"
            ));
        }
    }
    lines
}

fn impossible_actions<P: Portray>(recording: &Recording<P>, cluster: &Cluster<P>, lang: Lang) -> Vec<String> {
    let steps = recording.infos(0).take_while(|info| info.index < cluster.steps());
    let mut failed = steps.filter(|info| info.kind == kind_code::NOT_POSSIBLE).map(|info| info.index);
    let listed: Vec<u32> = failed.by_ref().take(LISTED_MAX).collect();
    let line = |detail: &Detail<P>| {
        let (step, text) =
            (detail.index + 1, named_sentence(detail, &Roles::in_cluster(cluster.setup(), lang)).text);
        say!(lang, "not performed at step {step}: {text}", "第 {step} 步未执行：{text}")
    };
    let mut lines: Vec<String> = Detail::of_all(recording, &listed).iter().map(line).collect();
    let more = failed.count();
    if more > 0 {
        lines.push(say!(lang, "more actions not performed: {more}", "另有 {more} 个操作未执行"));
    }
    lines
}

fn actions_not_reached<P: Portray>(cluster: &Cluster<P>, lang: Lang) -> Vec<String> {
    let setup = cluster.setup();
    let mut is_pending: Vec<bool> = setup.script.iter().map(|line| line.at_us > cluster.now_us()).collect();
    // An action that is already due may still be waiting for its turn.
    for entry in cluster.queue().iter() {
        if let Event::Script(at) = entry.event
            && let Some(is_pending) = is_pending.get_mut(at as usize)
        {
            *is_pending = true;
        }
    }
    let script = setup.script.iter().enumerate().zip(is_pending);
    let mut pending: Vec<_> = script.filter_map(|(line, is_pending)| is_pending.then_some(line)).collect();
    pending.compact_sort_by_key(|(_, line)| line.at_us);
    let mut lines = Vec::new();
    for (at, line) in pending.iter().take(LISTED_MAX) {
        let due = time(line.at_us, lang);
        // Which nodes such an action names is known only when it is due.
        let action = if line.from_leader {
            let json = short(crate::scenario::json::text_of(&line.act));
            say!(lang, "{json}, counted from the leader", "{json}（从领导者起数）")
        } else {
            short(named_act::<P>(&line.act, &Roles::in_cluster(setup, lang)))
        };
        lines.push(say!(
            lang,
            "not reached: script[{at}], due at {due}: {action}",
            "尚未执行：script[{at}]，预定于 {due}：{action}"
        ));
    }
    if let Some((_, last)) = pending.last().filter(|_| pending.len() > LISTED_MAX) {
        let (more, due) = (pending.len() - LISTED_MAX, time(last.at_us, lang));
        lines.push(say!(
            lang,
            "more scripted actions not reached: {more}, the last due at {due}",
            "另有 {more} 个脚本操作尚未执行，最后一个预定于 {due}"
        ));
    }
    lines
}

/// The start of a text that may hold a long value.
fn short(text: String) -> String {
    const CHARS_MAX: usize = 100;
    if text.chars().count() <= CHARS_MAX {
        text
    } else {
        text.chars().take(CHARS_MAX).chain(['…']).collect()
    }
}
