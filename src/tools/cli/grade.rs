//! `lamplight grade`: whether a run solves a challenge of a lesson.
//!
//! A reader hands their solution in as a link. A link holds the scenario, the seed and everything that was done, so the
//! run is played again here, and the challenge's own condition decides. What a link cannot do is to change the scenario:
//! a run with another seed or another rule solves another task. Settings that the challenge leaves to the reader are the
//! exception.

pub(super) mod class;
mod controls;
mod sheet;
mod variant;

use std::collections::BTreeMap;
use std::io::Write;

use clap::Args;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

use self::controls::Controls;
use super::input::Input;
use super::listing::print_rows;
use super::{CliError, Ending, Source, open_saved};
use crate::scenario::json::FORMAT;
use crate::scene::{Lang, Workbench};
use crate::wire::Host;
use lamplight::scene::registry::PROTOCOLS;

/// The challenges of all lessons, as the lessons' build writes them (`src/tools/site/lessons/lessons.mjs`).
const CHALLENGES: &str = include_str!("../../../static/challenges.json");

/// How far a run is looked at behind what it shows, in steps: what was done may take effect later.
const STEPS_AFTER: u32 = 20_000;

/// What of a scenario file belongs to the run and not to the task.
const OF_THE_RUN: [&str; 6] = ["$schema", "cursor", "description", "fingerprint", "interventions", "preset"];

/// Grades submitted runs against a lesson's challenge, or lists the challenges.
#[derive(Args, Clone, Debug)]
pub(crate) struct GradeArgs {
    /// The challenge, such as raft/1-an-election#2 for the lesson's challenge 2. Or a lab, such as lab/echo,
    /// followed by source files and optionally --seeds 100..150
    pub challenge: Option<String>,
    /// The submitted runs: links or files (- reads standard input)
    pub runs: Vec<String>,
}

/// A task of a lesson.
#[derive(Deserialize)]
struct Challenge {
    /// The lesson, as in its address.
    id: String,
    /// Which one of the lesson, from 1.
    number: u32,
    /// Whether the lesson no longer shows it.
    #[serde(default)]
    retired: bool,
    /// The lesson's first current challenge, if this one is retired and was named without its number.
    #[serde(skip)]
    successor: Option<Box<Challenge>>,
    /// The built-in scenario.
    scenario: String,
    /// Present if it starts from a script instead. Those run programs, and only the npm package has an interpreter.
    file: Option<IgnoredAny>,
    /// The seed, if it is not the scenario's own.
    seed: Option<u64>,
    /// The condition that solves it.
    goal: String,
    /// The settings that the reader chooses, with what they are at first: `options.write_quorum`.
    #[serde(default)]
    settings: BTreeMap<String, Value>,
    /// The settings in which the challenge differs from its scenario.
    #[serde(default)]
    setup: serde_json::Map<String, Value>,
    /// The step from which a run is judged. Before it the nodes are still starting.
    #[serde(default)]
    start: u32,
    /// The goals, which must come true in this order. Without any, `goal` is the only one.
    #[serde(default)]
    steps: Vec<Clause>,
    /// What must not hold at any step until the last goal is reached.
    #[serde(default)]
    never: Vec<Clause>,
    /// Without them, any intervention is allowed.
    controls: Option<Controls>,
    /// The smallest and largest value of each setting.
    #[serde(default)]
    bounds: BTreeMap<String, (u64, u64)>,
}

/// A condition, and the same in words.
#[derive(Clone, Deserialize)]
struct Clause {
    condition: String,
    text: String,
}

impl Challenge {
    fn all() -> Result<Vec<Challenge>, CliError> {
        serde_json::from_str(CHALLENGES).map_err(|error| CliError::Input(error.to_string()))
    }

    fn named(name: &str) -> Result<Challenge, CliError> {
        let wanted = name.strip_suffix("#1").unwrap_or(name);
        let mut all = Challenge::all()?;
        let Some(at) = all.iter().position(|challenge| challenge.name() == wanted) else {
            let name: String = name.chars().take(80).collect();
            return Err(CliError::Unknown(format!(
                "Unknown challenge {name:?}. Run `lamplight grade` to see them all."
            )));
        };
        let mut found = all.remove(at);
        if found.file.is_some() {
            return Err(CliError::Input(format!(
                "This challenge needs Lamplight's npm package. Run `npx lamplight grade {name} LINK...`."
            )));
        }
        if found.retired && !name.contains('#') {
            found.successor = all.into_iter().find(|it| it.id == found.id && !it.retired).map(Box::new);
        }
        Ok(found)
    }

    /// The run that the challenge starts from, set up as the figure does it.
    fn scenario_file(&self, seed: Option<u64>, format: u32) -> Result<String, String> {
        let mut host = Host::new(PROTOCOLS, || 0.0);
        let mut setup = self.setup.clone();
        setup.extend(self.settings.clone());
        let changes = crate::scene::settings::from_json(&Value::Object(setup).to_string())?;
        let scenario = format!("{}?format={format}", self.scenario);
        host.open_with_settings(&scenario, seed, &changes, Lang::En)?;
        host.file_text()
    }

    fn goals(&self) -> Vec<Clause> {
        if self.steps.is_empty() {
            vec![Clause { condition: self.goal.clone(), text: self.goal.clone() }]
        } else {
            self.steps.clone()
        }
    }

    fn name(&self) -> String {
        if self.number == 1 { self.id.clone() } else { format!("{}#{}", self.id, self.number) }
    }
}

/// How a run did.
enum Grade {
    Solved {
        step: u32,
        time_us: u64,
        acts: usize,
    },
    /// A goal is not reached, or a rule is broken.
    NotSolved {
        why: String,
    },
    /// Nobody did anything in it.
    NothingDone,
    /// It is a run of another task.
    Another {
        what: &'static str,
    },
}

#[derive(Clone, Copy, PartialEq)]
enum Verdict {
    Solved,
    NotSolved,
    ReplaysDifferently,
    Missing,
    Unreadable,
}

impl Verdict {
    fn word(self) -> &'static str {
        match self {
            Verdict::Solved => "solved",
            Verdict::NotSolved => "not solved",
            Verdict::ReplaysDifferently => "replays differently",
            Verdict::Missing => "missing",
            Verdict::Unreadable => "unreadable",
        }
    }
}

/// Grades the runs, a line each, or lists the challenges.
///
/// # Errors
/// There is no such challenge; or, after all other runs were graded, that some could not be read.
fn run(args: &GradeArgs, as_json: bool, output: &mut dyn Write) -> Result<Ending, CliError> {
    let Some(name) = &args.challenge else {
        list(as_json, output)?;
        return Ok(Ending::Well);
    };
    let challenge = Challenge::named(name)?;
    if args.runs.is_empty() {
        return Err(CliError::Input(
            "No run to grade. Give a link or a file after the challenge.".to_owned(),
        ));
    }
    let (mut ending, mut unreadable) = (Ending::Well, Vec::new());
    let mut objects = Vec::new();
    for argument in &args.runs {
        let (verdict, reason) = match Input::plain(argument).open(Lang::En) {
            Ok((mut run, _)) => verdict(&challenge, run.as_mut(), None)?,
            Err(error) => {
                let reason = one_line(&error.to_string());
                unreadable.push(error);
                (Verdict::Unreadable, reason)
            }
        };
        if verdict != Verdict::Solved {
            ending = Ending::Never;
        }
        if as_json {
            objects.push([verdict.word().into(), reason.into()]);
        } else {
            writeln!(output, "{}\t{reason}", verdict.word())?;
        }
    }
    if as_json {
        print_rows(["verdict", "reason"], objects, true, output)?;
    }
    output.flush()?;
    match unreadable.len() {
        0 | 1 => unreadable.pop().map_or(Ok(ending), Err),
        count => Err(CliError::Input(format!("{count} of {} runs could not be read", args.runs.len()))),
    }
}

fn list(as_json: bool, output: &mut dyn Write) -> Result<(), CliError> {
    let all = Challenge::all()?.into_iter();
    if !as_json {
        let rows = all.map(|it| [it.name(), it.scenario, it.goal].map(Value::from));
        return print_rows(["name", "scenario", "goal"], rows.collect(), false, output);
    }
    let rows = all.map(|it| {
        let goals = it.goals().into_iter().map(|goal| goal.text).collect();
        [it.name().into(), it.scenario.into(), it.goal.into(), goals, it.retired.into()]
    });
    print_rows(["name", "scenario", "goal", "goals", "retired"], rows.collect(), true, output)
}

/// Keeps text from a submission inside its own column and line.
fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// The verdict on a run, and its reason. With a `student`, it must be a run of their variant.
fn verdict(
    challenge: &Challenge,
    run: &mut dyn Workbench,
    student: Option<&str>,
) -> Result<(Verdict, String), CliError> {
    let Some(successor) = &challenge.successor else {
        return Ok(verdict_of(grade(challenge, run, student)?, challenge, run));
    };
    // The lesson's name alone has meant challenge 1, but today's students solve its successor.
    let (challenge, grade) = match grade(challenge, run, student)? {
        Grade::Another { .. } => (successor.as_ref(), grade(successor, run, student)?),
        own => (challenge, own),
    };
    let (verdict, reason) = verdict_of(grade, challenge, run);
    let retired = if challenge.retired { ", which is retired" } else { "" };
    Ok((verdict, format!("{reason} (challenge {}{retired})", challenge.number)))
}

fn verdict_of(grade: Grade, challenge: &Challenge, run: &dyn Workbench) -> (Verdict, String) {
    let why = match grade {
        Grade::Solved { step, time_us, acts } => {
            let (whole, part) = (time_us / 1_000_000, time_us % 1_000_000 / 1_000);
            let s = if acts == 1 { "" } else { "s" };
            return (
                Verdict::Solved,
                format!("at step {step}, {whole}.{part:03} s, with {acts} intervention{s}"),
            );
        }
        Grade::NotSolved { why } => why,
        Grade::NothingDone => "the run has no interventions".to_owned(),
        Grade::Another { what } => {
            format!("this is not a run of {}: {what}", challenge.scenario)
        }
    };
    // The student may have seen another run than this one, so the verdict would not be about their work.
    match run.notices(Lang::En).as_slice() {
        [] => (Verdict::NotSolved, why),
        notices => (Verdict::ReplaysDifferently, one_line(&notices.join(" "))),
    }
}

/// Looks for the goal in one run.
fn grade(challenge: &Challenge, run: &mut dyn Workbench, student: Option<&str>) -> Result<Grade, CliError> {
    let seed = student.map(|_| run.seed()).or(challenge.seed);
    let mut grade_in = |format| {
        let file = challenge.scenario_file(seed, format).map_err(CliError::Input)?;
        grade_from(&file, challenge, run, student)
    };
    let today = grade_in(FORMAT)?;
    if matches!(today, Grade::Another { .. }) {
        // A student may have solved the challenge before its built-in scenario changed.
        for format in (1..FORMAT).rev() {
            match grade_in(format)? {
                Grade::Another { .. } => {}
                grade => return Ok(grade),
            }
        }
    }
    Ok(today)
}

fn not_own_variant() -> Grade {
    Grade::NotSolved { why: "this is not the student's own variant".to_owned() }
}

/// [`grade`] for the run that starts from this scenario file.
fn grade_from(
    file: &str,
    challenge: &Challenge,
    run: &mut dyn Workbench,
    student: Option<&str>,
) -> Result<Grade, CliError> {
    if student.is_some_and(|student| !variant::belongs_to(student, run.seed())) {
        return Ok(not_own_variant());
    }
    let (mut task, _) = task_of(file)?;
    let (mut given, acts) = task_of(&run.json())?;
    let mut is_as_at_first = true;
    for path in challenge.settings.keys() {
        let [first, chosen] = [&mut task, &mut given].map(|file| take_setting(file, path));
        if let Some((&(least, most), chosen)) = challenge.bounds.get(path).zip(chosen.as_ref())
            && !chosen.as_u64().is_some_and(|value| (least..=most).contains(&value))
        {
            return Ok(Grade::NotSolved { why: format!("{path} must be from {least} to {most}") });
        }
        is_as_at_first &= chosen == first;
    }
    if task != given {
        let differs = |field: &str| task.get(field) != given.get(field);
        let what = if differs("protocol") {
            "the protocol differs"
        } else if differs("seed") && !differs("setup") {
            "the seed differs"
        } else {
            "the settings differ"
        };
        return Ok(Grade::Another { what });
    }
    if student.is_some() && solves_itself(challenge, file)? {
        return Ok(not_own_variant());
    }
    if acts == 0 && is_as_at_first {
        return Ok(Grade::NothingDone);
    }
    let end = run.cursor().saturating_add(STEPS_AFTER);
    let forbidden = challenge.controls.as_ref().and_then(|controls| controls.first_forbidden(&run.json()));
    Ok(match (reach_goals(challenge, run, end)?, forbidden) {
        (Ok(step), Some(forbidden)) if forbidden <= step.into() => Grade::NotSolved {
            why: format!("step {forbidden} uses a control that this challenge does not allow"),
        },
        (Ok(step), _) => {
            run.seek(step);
            Grade::Solved { step, time_us: run.now_us(), acts }
        }
        (Err(why), _) => Grade::NotSolved { why },
    })
}

/// Removes a setting from a scenario file. A file leaves some out while they have their defaults.
fn take_setting(file: &mut Value, path: &str) -> Option<Value> {
    let pointer = format!("/setup/{}", path.replace('.', "/"));
    let (parent, name) = pointer.rsplit_once('/')?;
    match file.pointer_mut(parent)? {
        Value::Object(fields) => fields.remove(name),
        list => list.get_mut(name.parse::<usize>().ok()?).map(Value::take),
    }
}

/// Under some seeds, a run reaches the goals untouched. The page never assigns such a variant.
fn solves_itself(challenge: &Challenge, file: &str) -> Result<bool, CliError> {
    let mut run = open_saved("-", Source::Text(file.to_owned()), None)?;
    Ok(reach_goals(challenge, run.as_mut(), challenge.start + STEPS_AFTER)?.is_ok())
}

/// The step at which the last goal is reached, or why it is not by step `end`.
fn reach_goals(
    challenge: &Challenge,
    run: &mut dyn Workbench,
    end: u32,
) -> Result<Result<u32, String>, CliError> {
    let mut first = |condition: &str, from: u32, to: u32| {
        let condition = run.condition(condition).map_err(|error| CliError::Input(error.to_string()))?;
        Ok::<_, CliError>(run.until(&condition, from, to.saturating_sub(from)))
    };
    // `src/web/lesson/goals.js` applies the same rule in the browser.
    let mut step = challenge.start;
    for goal in challenge.goals() {
        let either: Vec<_> =
            challenge.never.iter().chain([&goal]).map(|one| format!("({})", one.condition)).collect();
        let Some(found) = first(&either.join(" or "), step, end)? else {
            let why = format!("from step {step} to {end} this goal is not reached: {}", goal.text);
            return Ok(Err(why));
        };
        step = found;
        for rule in &challenge.never {
            if first(&rule.condition, step, step)?.is_some() {
                return Ok(Err(format!("step {step} breaks this rule: {}", rule.text)));
            }
        }
    }
    Ok(Ok(step))
}

/// What a scenario file sets, without what was done in its run; and how many interventions were applied.
fn task_of(json: &str) -> Result<(Value, usize), CliError> {
    let mut file: Value = serde_json::from_str(json).map_err(|error| CliError::Input(error.to_string()))?;
    let interventions = file.get("interventions").and_then(Value::as_array).into_iter().flatten();
    let acts = interventions.filter(|intervention| intervention.get("skipped").is_none()).count();
    if let Some(fields) = file.as_object_mut() {
        fields.retain(|name, _| !OF_THE_RUN.contains(&name.as_str()));
    }
    Ok((file, acts))
}
