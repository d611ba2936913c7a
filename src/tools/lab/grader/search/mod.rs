//! Searches for a run in which a program violates a property.

mod dice;
mod filters;
pub(super) mod kept;
mod observer;
mod plan;
mod planner;
mod player;
mod requests;
mod strikes;
pub(super) mod tally;

use lamplight_protocol::ClientId;
use lamplight_scenario::Scenario;
use lamplight_scene::Lang;
use lamplight_sim::step::Event;
use lamplight_sim::{Address, ClusterSetup, Intervention, Scripted, limits};

use self::dice::Dice;
use self::kept::Kept;
use self::plan::{MS, Move, Plan, Style};
use self::player::Player;
use self::strikes::Strike;
use self::tally::Tally;
use super::minimize;
use super::trial::{Outcome, Trial};
use crate::guest::output::ErrorKind;
use crate::history;
use crate::node::Foreign;
use crate::node::monitor::property::Property;
use crate::options::Options;

/// Work is counted in steps, so that a search is the same on every machine. Starting a node costs about this many.
const START_STEPS: u32 = 15;
/// A run that halts may have spent a whole step's budget in a loop.
const HALT_STEPS: u32 = 1_500;
const SHRINK_STEPS_MAX: u32 = 40_000;
/// It takes a program that floods the network to reach this.
const SWEEP_STEPS_MAX: u32 = 60_000;
const PROBE_INTERVAL_US: u64 = 20 * MS;

/// A finished run.
struct Attempt {
    kept: Kept,
    /// The strikes that were possible in it.
    candidates: Vec<Strike>,
    scenario: Scenario<Foreign>,
    suspicion: Option<Suspicion>,
    tally: Tally,
    work: u32,
}

/// Why a run needs a review.
#[derive(Clone, Copy, PartialEq)]
enum Suspicion {
    Violation(Property),
    History,
    /// The run is too long.
    Limit,
    /// A node has too many messages or timers at once.
    Overload,
}

pub(super) fn run(options: Options, seed: u64, kept: Option<Kept>, shrinks: bool, lang: Lang) -> Outcome {
    let next = Some(planner::next(options.workload, seed));
    let passed = |tally, work| Outcome::Passed { tally: Some(Tally { next, ..tally }), work };
    let mut plan = planner::draw(options, seed);
    // One run in full finds the errors in `show`, and the warnings.
    plan.setup.options.is_headless = plan.style != Style::Calm;
    let mut best = kept.map_or_else(|| sweep(&plan), |kept| attempt(&plan, kept));
    match best.suspicion {
        None => return passed(best.tally, best.work),
        // A correct program that retries each message by itself reaches the simulator's limits behind a long backlog.
        Some(Suspicion::Limit | Suspicion::Overload) if plan.style == Style::Long => {
            best.tally.counts.cut_short = 1;
            return passed(best.tally, best.work);
        }
        Some(Suspicion::Violation(_) | Suspicion::History | Suspicion::Overload) if shrinks => {
            shrink(&plan, &mut best)
        }
        Some(_) => {}
    }
    // A view that changes the program's state makes it take other steps, so the verdict comes from a run in full.
    plan.setup.options.is_headless = false;
    let parties = best.scenario.interventions.iter().flat_map(|(_, act)| act.parties());
    let clients =
        parties.filter_map(|party| if let Address::Client(id) = party { Some(id.0 + 1) } else { None });
    // Idle clients would crowd the picture. The tactics choose among all of them.
    if plan.style != Style::Tactics {
        plan.setup.clients = clients.fold(plan.setup.nodes, u16::max);
    }
    let full = attempt(&plan, best.kept);
    match Trial::replay(full.scenario, full.suspicion == Some(Suspicion::Limit), lang)
        .outcome(Some(full.kept))
    {
        Outcome::Passed { .. } => passed(full.tally, best.work + full.work),
        outcome => outcome,
    }
}

/// Plays a plan, and then repeats it with each strike. Returns the first run that needs a review, or else the sum of all.
fn sweep(plan: &Plan) -> Attempt {
    let mut sum = attempt(plan, Kept { moves: (0..plan.moves.len()).collect(), strike: None });
    if sum.suspicion.is_some() {
        return sum;
    }
    for strike in std::mem::take(&mut sum.candidates) {
        if sum.work > SWEEP_STEPS_MAX {
            sum.tally.counts.cut_short = 1;
            return sum;
        }
        let run = attempt(plan, Kept { strike: Some(strike), ..sum.kept.clone() });
        if run.suspicion.is_some() {
            return run;
        }
        sum.work += run.work;
        sum.tally.add(run.tally);
    }
    sum.tally.counts.schedules = (plan.style == Style::Sweep).into();
    sum
}

/// Removes moves. The shrinker of `lamplight search` needs a hundred times more steps, and its result names messages by
/// number, which would not survive an edit of the program.
fn shrink(plan: &Plan, best: &mut Attempt) {
    let mut work = 0;
    minimize(best.kept.moves.clone(), |fewer| {
        let fewer = Kept { moves: fewer.to_vec(), strike: best.kept.strike };
        let smaller = (work < SHRINK_STEPS_MAX).then(|| attempt(plan, fewer))?;
        work += smaller.work;
        let fails = smaller.suspicion == best.suspicion;
        if fails {
            *best = smaller;
        }
        Some(fails)
    });
}

fn attempt(plan: &Plan, kept: Kept) -> Attempt {
    let mut player = play(plan, &kept, limits::TIME_US_MAX / 2);
    // Only a script lets time pass in an idle cluster, and only now is it known when the faults end. The program's
    // outputs are cached, so it does not run again.
    if !player.scenario.setup.script.is_empty() && !player.has_ended() {
        let in_flight = player
            .cluster
            .queue()
            .iter()
            .filter(|it| matches!(it.event, Event::Message(_) | Event::Sync { .. }));
        let calm_us = in_flight.map(|it| it.due_us).fold(player.cluster.now_us(), u64::max);
        let probes_us = calm_us + plan.setup.options.workload.settle_us();
        player = play(plan, &kept, probes_us.next_multiple_of(MS));
        player.run_script();
    }
    let Player { scenario, cluster, observer, striker, is_full, .. } = player;
    let mut errors = cluster.nodes().iter().flatten().filter_map(|node| node.error.as_ref());
    let is_overloaded =
        errors.any(|it| matches!(it.kind, ErrorKind::Flood | ErrorKind::Timers | ErrorKind::Output));
    let suspicion = match cluster.monitor().violated() {
        Some(property) if !is_overloaded => Some(Suspicion::Violation(property)),
        _ if !history::is_clear(&cluster, &observer.history) => Some(Suspicion::History),
        Some(_) => Some(Suspicion::Overload),
        None => is_full.then_some(Suspicion::Limit),
    };
    let mut tally = Tally { runs: 1, ..observer.tally };
    let strike = kept.strike.filter(|_| striker.has_struck);
    tally.counts.crash_points = strike.is_some_and(Strike::is_crash).into();
    tally.counts.late_deliveries = strike.is_some_and(|it| !it.is_crash()).into();
    // If a message to hold was never sent, the run repeats an earlier order.
    let holds = plan.moves.iter().filter(|it| matches!(it, Move::Filter(_))).count();
    tally.counts.orders = (plan.style == Style::Systematic && tally.counts.delayed as usize == holds).into();
    let operations = tally.counts.operations;
    tally.messages_per_operation = (plan.style == Style::Calm && operations > 0)
        .then(|| f64::from(observer.messages) / f64::from(operations));
    let starts = u32::from(plan.setup.nodes) + tally.counts.crashes;
    let has_halted = suspicion == Some(Suspicion::Violation(Property::NoErrors));
    let work = cluster.steps() + starts * START_STEPS + u32::from(has_halted) * HALT_STEPS;
    let scenario = Scenario { cursor: cluster.steps(), ..scenario };
    Attempt { kept, candidates: striker.candidates.into_iter().collect(), scenario, suspicion, tally, work }
}

/// Plays the moves, and repairs the faults if probes follow.
fn play(plan: &Plan, kept: &Kept, probes_us: u64) -> Player {
    let moves = || kept.moves.iter().filter_map(|position| Some((*position, plan.moves.get(*position)?)));
    let probes = moves().filter_map(|(_, it)| match it {
        // Waiting for the deadlines after every strike would take most of a sweep's steps.
        Move::Probe { node, request } if kept.strike.is_none() => {
            Some(Intervention::Command { client: ClientId(node.0), command: request.body() })
        }
        _ => None,
    });
    let scripted = |(turn, act): (u64, _)| Scripted {
        at_us: probes_us + turn * PROBE_INTERVAL_US,
        from_leader: false,
        act,
    };
    let setup = ClusterSetup { script: (1..).zip(probes).map(scripted).collect(), ..plan.setup.clone() };
    let mut player = Player::new(Scenario::of_setup(setup, plan.seed), kept.strike);
    for (position, next) in moves() {
        player.play(next, Dice::new(plan.seed, planner::PLANNER_DICE + position));
    }
    if !player.scenario.setup.script.is_empty() {
        player.repair();
    }
    player
}
