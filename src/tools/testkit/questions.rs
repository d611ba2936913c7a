//! Follows each question's *Try it yourself*, and checks what it promises.

use std::fs;
use std::path::Path;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::registry::Protocol;
use lamplight_scene::{Action, Command, Lang};
use lamplight_sim::Unsynced;

use crate::moves::play_to_verdict;
use crate::tours::{self, Script};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/questions");

/// Some moves, a part of the last one's verdict, and a condition that holds there.
pub type Promise = (Vec<Action>, &'static str, &'static str);

/// The stop at which a task starts, counted from 1 or else the last one, and what it promises from there.
pub type Task = (Option<usize>, Vec<Promise>);

/// Crashes a node, counted from 1 as in its name.
pub fn crash(number: u16) -> Action {
    Action::Crash { node: NodeId(number - 1), unsynced: Unsynced::Torn, unsent: 0 }
}

/// Restarts a node, counted from 1.
pub fn restart(number: u16) -> Action {
    Action::Restart { node: NodeId(number - 1) }
}

/// Sends the first client's command.
pub fn send(command: &str) -> Action {
    Action::Command { client: ClientId(0), command: command.to_owned() }
}

/// Checks every question about one of these protocols, and returns how many there are. `task_of` gets the English text, so a
/// changed text needs a new look. A patient reader waits for each verdict, and an impatient one only for the promised ones.
pub fn check(protocols: &'static [Protocol], tours: &str, task_of: fn(&str) -> Option<Task>) -> usize {
    let pages = fs::read_dir(FOLDER).unwrap().map(|entry| fs::read_to_string(entry.unwrap().path()).unwrap());
    let questions = pages.filter_map(|page| Some((script_of(&page, protocols, tours)?, page)));
    let mut faults = Vec::new();
    let mut count = 0;
    for (script, page) in questions {
        let text = page.lines().find_map(|line| line.strip_prefix("> ")).unwrap();
        let task = task_of(text).unwrap_or_else(|| panic!("no moves are listed for “{text}”"));
        let script = Script { protocols, text: script.leak() };
        let fault = [true, false].into_iter().find_map(|is_patient| follow(script, &task, is_patient).err());
        faults.extend(fault.map(|fault| format!("{text}\n  {fault}")));
        count += 1;
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    count
}

fn follow(script: Script, (stop, promises): &Task, is_patient: bool) -> Result<(), String> {
    let stop = stop.unwrap_or_else(|| tours::place(&script.player_at(0)).stops);
    let mut player = script.player_at(stop - 1);
    for (moves, verdict, condition) in promises {
        let mut said = String::new();
        for (at, action) in moves.iter().enumerate() {
            player.apply(Command::Act(action.clone()), Lang::En).map_err(|refusal| format!("{refusal:?}"))?;
            if is_patient || at + 1 == moves.len() {
                said = play_to_verdict(&mut player, verdict).text();
            }
        }
        let bench = player.bench_mut();
        let parsed = bench.condition(condition).map_err(|error| format!("{error:?}"))?;
        let holds = bench.holds_at(&parsed, bench.cursor());
        if !(holds && said.contains(verdict)) {
            return Err(format!("{moves:?}, patient: {is_patient}, `{condition}`: {holds}, verdict: {said}"));
        }
    }
    Ok(())
}

/// A question's own script, or that of its story.
fn script_of(page: &str, protocols: &[Protocol], tours: &str) -> Option<String> {
    if let Some(story) = page.lines().find_map(|line| line.strip_prefix("story: ")) {
        return fs::read_to_string(Path::new(tours).join(format!("{story}.lamp"))).ok();
    }
    let (script, _) = page.split_once("```lamplight\n")?.1.split_once("```")?;
    let header =
        script.lines().find(|line| line.starts_with("protocol ") || line.starts_with("scenario "))?;
    let protocol = header.split([' ', '/']).nth(1)?;
    protocols.iter().any(|it| it.name == protocol).then(|| script.to_owned())
}
