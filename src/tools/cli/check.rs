//! `lamplight check`: random faults of every kind from a range of seeds, then repairs and progress.

mod claims;
pub(super) mod merge;
mod scripted;
mod shard;
mod summary;

use std::io::Write;
use std::ops::Range;
use std::str::FromStr;

use clap::Args;
use lamplight_scenario::overrides::Override;

use self::scripted::Script;
use self::shard::Shard;
use self::summary::{Job, Summary, Totals, ViolatedRule, Violation, counts};
use super::input::{self, Changes};
use super::progress::{Progress, interrupted};
use super::{CliError, Ending, language_of, values};
use crate::check::Checkable;
use crate::check::audit::Audit;
use crate::check::evidence::in_language;
use crate::check::range::{Report, check_each};
use crate::check::rule::CheckedRule;
use crate::check::run::{Failure, Finding, Plan, Scope, Subject, run_audited};
use crate::lang::Lang;
use crate::protocol::NODES_MAX;
use crate::scenario::{About, Scenario, json, link};
use crate::scene::model::MarkKind;
use crate::scene::open_run::OpenRun;
use crate::scene::problems::errors_text;
use crate::scene::verdict::wording::rule_name;
use crate::scene::{Portray, Workbench, say};
use crate::sim::ClusterSetup;
use crate::sim::digest::Digest;
use crate::sim::random::Stream;

/// After how many failures a check stops: by then there is enough to look at.
const FAILURES_MAX: u64 = 100;
/// How far a scenario is run by itself, to see whether it shows a violation without random faults.
const STEPS_BY_ITSELF: u32 = 4_000;
/// The nodes of a cluster where nothing is said.
const NODES_DEFAULT: u16 = 5;

/// Puts a protocol or a scenario through random faults.
#[derive(Args, Clone, Debug)]
pub(crate) struct CheckArgs {
    /// A protocol, a built-in scenario, a JSON file or a script (- for standard input), or a link
    #[arg(value_name = "PROTOCOL|SCENARIO")]
    pub subject: String,
    /// How many seeds to run from 0, or a range that excludes B
    #[arg(long, value_name = "N|A..B", default_value = "100")]
    pub seeds: Seeds,
    /// Number of nodes; a protocol with other roles adds those [default: the scenario's, or 5]
    #[arg(long, value_name = "N", value_parser = values::number::<u16>, allow_negative_numbers = true)]
    pub nodes: Option<u16>,
    /// Number of steps with fault injection in each run [default: depends on the protocol]
    #[arg(long, value_name = "N", value_parser = values::number::<u32>, allow_negative_numbers = true)]
    pub steps: Option<u32>,
    /// Break one rule of the protocol on purpose, to test whether the checker detects it
    #[arg(long = "break", value_name = "RULE")]
    pub broken: Option<String>,
    /// Break each rule in turn and report how many seeds detect it, the first such seed, and the time taken
    #[arg(long, conflicts_with = "broken")]
    pub each_rule: bool,
    /// Run only part I of N equal parts of the seeds, counted from 0; `merge` adds up the reports
    #[arg(long, value_name = "I/N", conflicts_with = "each_rule")]
    shard: Option<Shard>,
    /// Print the report as one line of JSON
    #[arg(long, conflicts_with = "each_rule")]
    json: bool,
    /// Check only what any correct implementation must do, and leave out the rules that describe this one
    #[arg(long)]
    guarantees_only: bool,
    /// Run only this seed
    #[arg(long, value_name = "N", conflicts_with = "seeds", value_parser = Seeds::single, allow_negative_numbers = true)]
    pub(super) seed: Option<Seeds>,
    /// Change a setting, such as options.pre_vote=off; can be repeated. A protocol then keeps its defaults instead of drawing a setup for each seed
    #[arg(long, value_name = "PATH=VALUE", conflicts_with = "each_rule", value_parser = values::assignment)]
    set: Vec<(String, String)>,
    /// Language of the violations and of the shrunk run: en or zh [default: en]
    #[arg(long, value_name = "TAG")]
    lang: Option<String>,
}

impl CheckArgs {
    fn scope(&self) -> Scope {
        if self.guarantees_only { Scope::default().guarantees_only() } else { Scope::default() }
    }
}

/// A range of seeds as it is written on the command line: `0..2000`, or `2000` for the same.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Seeds(pub Range<u64>);

impl FromStr for Seeds {
    type Err = String;

    fn from_str(text: &str) -> Result<Seeds, String> {
        values::seeds(text, 0).map(Seeds)
    }
}

impl Seeds {
    /// For the commands whose counts start at seed 1.
    pub(super) fn from_one(text: &str) -> Result<Seeds, String> {
        values::seeds(text, 1).map(Seeds)
    }

    /// For `--seed N`.
    pub(super) fn single(text: &str) -> Result<Seeds, String> {
        let seed: u64 = values::number(text)?;
        Ok(Seeds(seed..seed.checked_add(1).ok_or("the number is too large")?))
    }
}

/// A protocol that can be checked, with its type forgotten.
struct Line {
    name: &'static str,
    check: Check,
}

type Check = fn(&CheckArgs, Option<Input<'_>>, Lang, &mut dyn Write) -> Result<Ending, CliError>;

/// A scenario to check.
#[derive(Clone, Copy)]
struct Input<'a> {
    file: &'a str,
    /// The script that the file is one run of.
    script: Option<&'a str>,
    /// What `--set` changes in the script. The file has these changes already.
    changes: &'a [Override],
}

const fn line<P: Portray + Checkable>() -> Line
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    Line { name: P::NAME, check: check_one::<P> }
}

/// All protocols that can be checked. A static would be compiled into the unit tests too, with every protocol's checker.
const PROTOCOLS: &[Line] = &crate::families::each_protocol!(line);

/// Checks what the arguments name.
///
/// # Errors
/// It cannot be checked as it was asked for.
pub(crate) fn run(args: &CheckArgs, output: &mut dyn Write) -> Result<Ending, CliError> {
    let lang = args.lang.as_deref().map_or(Lang::En, language_of);
    let changes = Changes { set: args.set.clone(), ..Changes::default() };
    let opened = match PROTOCOLS.iter().find(|line| line.name == args.subject) {
        Some(line) if args.set.is_empty() => return (line.check)(args, None, lang, output),
        Some(line) => changes.default_cluster(line.name).map(|bench| (bench, None)),
        None => input::Input { scenario: args.subject.clone(), seed: None, changes: changes.clone() }
            .open_for_seeds(),
    };
    let (mut scenario, script) = opened.map_err(|error| match error {
        CliError::Unknown(text) => {
            let names: Vec<_> = PROTOCOLS.iter().map(|line| line.name).collect();
            CliError::Unknown(format!("{text}; the protocols are {}", names.join(", ")))
        }
        other => other,
    })?;
    let line = PROTOCOLS.iter().find(|line| line.name == scenario.protocol());
    let line = line.ok_or_else(|| CliError::Input(format!("{} cannot be checked", scenario.protocol())))?;
    let file = scenario.json();
    let input = Input { file: &file, script: script.as_deref(), changes: &changes.overrides() };
    let ending = (line.check)(args, Some(input), lang, output)?;
    if ending == Ending::Violation
        && !args.json
        && let Some(told) = shown_by_itself(scenario.as_mut(), lang)
    {
        writeln!(output, "the scenario also violates an invariant without random faults: {told}")?;
    }
    Ok(ending)
}

/// The first violation that a scenario shows when nothing happens to it but what it does itself.
fn shown_by_itself(scenario: &mut dyn Workbench, lang: Lang) -> Option<String> {
    scenario.seek(scenario.cursor().max(STEPS_BY_ITSELF));
    let marks = scenario.tape(Lang::En).marks;
    let step = marks.iter().find(|mark| mark.kind == MarkKind::Violation)?.step;
    let sentence = scenario.sentence(step, lang)?;
    Some(format!("step {}, {}", sentence.step, sentence.text))
}

fn check_one<P: Portray + Checkable>(
    args: &CheckArgs,
    scenario: Option<Input<'_>>,
    lang: Lang,
    output: &mut dyn Write,
) -> Result<Ending, CliError>
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    if args.each_rule {
        return check_each_rule::<P>(args, scenario.is_some(), output);
    }
    let broken = args.broken.as_deref().map(rule_named::<P>).transpose()?;
    let subject = match scenario {
        None => Subject::<P>::Protocol { nodes: args.nodes.unwrap_or(NODES_DEFAULT), adjust: |_| {}, broken },
        Some(Input { file, .. }) => {
            let (scenario, _) =
                json::read_saved::<P>(file).map_err(|error| CliError::Input(error.to_string()))?;
            let mut setup = (*scenario.setup).clone();
            setup.nodes = args.nodes.unwrap_or(setup.nodes);
            // Progress can only be seen where somebody asks for something.
            setup.clients = setup.clients.max(1);
            setup.workload.get_or_insert_default();
            if let Some(rule) = broken {
                P::break_rule(&mut setup.options, rule);
            }
            Subject::Setup(Box::new(setup))
        }
    };
    let example = valid_setup(&subject)?;
    let script = scenario.and_then(|input| Some(Script::new(input.script?, input.changes, &example)));
    let script = script.transpose().map_err(CliError::Input)?;
    let model = P::fault_model(&example);
    let plan = Plan { steps: args.steps.unwrap_or(P::STEPS), ..Plan::of::<P>() };
    let job = Job {
        version: env!("CARGO_PKG_VERSION").to_owned(),
        subject: args.subject.clone(),
        protocol: P::NAME.to_owned(),
        scenario_digest: scenario.map(|input| digest_of(&input)),
        nodes: example.nodes,
        steps: plan.steps,
        broken_rule: args.broken.clone(),
        guarantees_only: args.guarantees_only,
        seeds: args.seeds.0.clone(),
        fault_kinds: model.kinds().iter().chain(P::OPERATION_KINDS).map(|kind| (*kind).to_owned()).collect(),
        rules: P::RULES.iter().map(|rule| rule.name.to_owned()).collect(),
    };
    let seeds = args.shard.map_or(job.seeds.clone(), |shard| shard.of(&job.seeds));
    let progress = Progress::start(seeds.end.saturating_sub(seeds.start), "seeds");
    let (report, audit) = check_each(seeds.clone(), FAILURES_MAX, &|| proceed(&progress), &|seed| {
        in_language(lang, || match (&script, &subject) {
            (Some(script), Subject::Setup(setup)) => script.check(setup, seed, plan, args.scope()),
            _ => run_audited(&subject, seed, plan, args.scope()),
        })
    });
    drop(progress);
    let covered = std::iter::once(seeds.start..seeds.start + report.runs).collect();
    let totals = Totals { script: script.map(Script::finish), ..totals(&report, &audit, lang) };
    print(
        &Summary { check_report: summary::FORMAT, job, shard: args.shard, covered, totals },
        args.json,
        lang,
        output,
    )
}

/// Counts a seed, and says whether to go on: not after Ctrl-C.
fn proceed(progress: &Progress) -> bool {
    progress.advance(1);
    !interrupted()
}

fn rule_named<P: Checkable>(name: &str) -> Result<u8, CliError> {
    let rule = P::RULES.iter().find(|rule| rule.name == name);
    rule.map(|rule| rule.index).ok_or_else(|| {
        let names: Vec<_> = P::RULES.iter().map(|rule| rule.name).collect();
        CliError::Input(format!("{} has no rule {name:?}; its rules are {}", P::NAME, names.join(", ")))
    })
}

/// Breaks each rule in turn. What is not found is the failure here.
#[expect(clippy::disallowed_types, reason = "how long a check takes is the machine's time")]
fn check_each_rule<P: Portray + Checkable>(
    args: &CheckArgs,
    of_scenario: bool,
    output: &mut dyn Write,
) -> Result<Ending, CliError>
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    if of_scenario {
        return Err(CliError::Input("--each-rule takes a protocol, not a scenario".to_owned()));
    }
    let scope = args.scope();
    let (nodes, Seeds(seeds)) = (args.nodes.unwrap_or(NODES_DEFAULT), &args.seeds);
    let plan = Plan { steps: args.steps.unwrap_or(P::STEPS), ..Plan::of::<P>() };
    valid_setup(&Subject::<P>::Protocol { nodes, adjust: |_| {}, broken: None })?;
    let mut all_found = true;
    writeln!(output, "{} with {nodes} nodes, seeds {}..{}", P::NAME, seeds.start, seeds.end)?;
    writeln!(output, "found by seeds | first seed |     ms | rule")?;
    output.flush()?;
    let runs = seeds.end.saturating_sub(seeds.start);
    let progress = Progress::start(runs.saturating_mul(P::RULES.len() as u64), "runs");
    for rule in P::RULES {
        let subject = Subject::<P>::Protocol { nodes, adjust: |_| {}, broken: Some(rule.index) };
        let started = std::time::Instant::now();
        let (report, _) = check_each(seeds.clone(), u64::MAX, &|| proceed(&progress), &|seed| {
            run_audited(&subject, seed, plan, scope)
        });
        let ms = started.elapsed().as_millis();
        let first = report.failures.first().map_or("-".to_owned(), |(seed, _)| seed.to_string());
        let found = report.failures.len();
        all_found &= found > 0;
        progress.suspend(|| {
            writeln!(output, "{found:14} | {first:>10} | {ms:6} | {}", rule.name)?;
            if interrupted() {
                writeln!(output, "interrupted: the last row covers {} of {runs} seeds", report.runs)?;
            }
            output.flush()
        })?;
        if interrupted() {
            break;
        }
    }
    Ok(if all_found { Ending::Well } else { Ending::Violation })
}

/// One setup of the subject, or why it is invalid.
fn valid_setup<P: Checkable>(subject: &Subject<P>) -> Result<ClusterSetup<P>, CliError> {
    let setup = match subject {
        Subject::Protocol { nodes, .. } => {
            // A protocol may add nodes with other roles, so an error about its setup would name another number.
            let draw = |nodes| P::draw_setup(nodes, &mut Stream::new(0, 0));
            let fits = |nodes: &u16| draw(*nodes).check().is_ok();
            if let (Some(low), Some(high)) = ((1..=NODES_MAX).find(fits), (1..=NODES_MAX).rfind(fits))
                && !(low..=high).contains(nodes)
            {
                return Err(CliError::Input(format!("--nodes: {nodes} is not between {low} and {high}")));
            }
            draw((*nodes).clamp(1, NODES_MAX))
        }
        Subject::Setup(setup) => (**setup).clone(),
    };
    setup.check().map_err(|invalid| CliError::Input(errors_text(&invalid, Lang::En)))?;
    Ok(setup)
}

fn totals<P: Portray + Checkable>(report: &Report<P>, audit: &Audit, lang: Lang) -> Totals {
    let violation = |(seed, failure): &(u64, Failure<P>)| Violation {
        seed: *seed,
        step: failure.steps,
        text: text(&failure.finding, audit.violated_rule(*seed), lang),
        rule: audit
            .violated_rule(*seed)
            .map(|rule| ViolatedRule { name: rule.name.to_owned(), kind: rule.kind }),
        link: format!("#{}", link_of(*seed, failure)),
    };
    Totals {
        runs: report.runs,
        steps: report.steps,
        faults: counts(report.faults.iter()),
        commands_acknowledged: report.acknowledged,
        rules: counts(P::RULES.iter().map(|rule| (rule.name, report.rules.of(rule.index)))),
        histories_undecided: report.undecided() as u64,
        violations: report.failures.iter().map(violation).collect(),
        ..Totals::of(audit)
    }
}

fn print(summary: &Summary, as_json: bool, lang: Lang, output: &mut dyn Write) -> Result<Ending, CliError> {
    let (seeds, Totals { runs, violations, .. }) = (summary.planned(), &summary.totals);
    if as_json {
        summary.print_json(output)?;
    } else {
        summary.print(lang, output)?;
        if interrupted() {
            writeln!(
                output,
                "interrupted: this report covers seeds {}..{}",
                seeds.start,
                seeds.start + runs
            )?;
        } else if *runs < seeds.end - seeds.start {
            writeln!(output, "stopped after {} violations", violations.len())?;
        }
    }
    Ok(if summary.totals.passes() { Ending::Well } else { Ending::Violation })
}

fn digest_of(input: &Input<'_>) -> String {
    let mut digest = Digest::default();
    digest.take(input.script.unwrap_or(input.file));
    // Shards of one script with different settings must not be merged.
    if !input.changes.is_empty() {
        digest.take(input.file);
    }
    format!("{:016x}", digest.finish())
}

fn text<P: Portray + Checkable>(finding: &Finding<P>, rule: Option<CheckedRule>, lang: Lang) -> String {
    match finding {
        Finding::Invariant(violation) => {
            let (name, facts) = P::violation_text(violation, &lang);
            format!("{name}: {facts}")
        }
        Finding::Clients(why) => why.replace('\n', "\n    "),
        Finding::NoProgress { client, answered } => {
            say!(
                lang,
                "no progress: {client} received only {answered} responses after the faults were repaired",
                "没有进展：故障修复后，{client} 只收到 {answered} 个响应"
            )
        }
        Finding::Disk(what) => {
            rule.map_or_else(|| what.clone(), |rule| format!("{}: {what}", rule_name(rule, lang)))
        }
        Finding::Undecided(part) => {
            say!(
                lang,
                "undecided: the history checker reached its work limit on {part}",
                "无法判定：历史检查器在检查 {part} 时达到了计算量上限"
            )
        }
        Finding::Unsettled(what) => say!(lang, "the cluster did not converge: {what}", "集群未收敛：{what}"),
        Finding::Stopped(problem) => {
            say!(lang, "the run stopped early: {problem}", "运行提前终止：{problem}")
        }
    }
}

/// The run up to what was found.
fn link_of<P: Portray + Checkable>(seed: u64, failure: &Failure<P>) -> String {
    let scenario = Scenario {
        preset: None,
        setup: failure.setup.clone(),
        seed,
        interventions: failure.interventions.clone(),
        cursor: failure.steps,
        about: About::default(),
    };
    // The fingerprint and the targets come from a replay, which stops early if the finding is a limit.
    match scenario.record() {
        Ok(recording) => OpenRun::new(&scenario, recording).link(),
        Err(_) => link::write(&scenario),
    }
}
