//! Describes the bounds of an exhaustive exploration, and turns its counterexample into a run of the simulator.

use crate::lang::{Lang, plural};
use crate::meter::Meter;
use crate::narration::number;
use crate::protocol::NodeId;
use crate::scene::names::{Names, around, phrase, sentence};
use crate::scene::telling::listed;
use crate::sim::cluster::kind_code;
use crate::sim::network::LATENCY_US_MAX;
use crate::sim::{Address, Unsynced};
use crate::subject::{Act, Bounds, Explored, Move, Subject, Watching};
use crate::trial::{Found, Trial};
use crate::{say, word};

/// The seeds that are tried for a crash that keeps only some unsynced writes.
const TORN_SEEDS: u64 = 32;

fn list(nodes: &[NodeId], names: &dyn Names) -> String {
    listed(&nodes.iter().map(|node| names.of(*node)).collect::<Vec<_>>(), names.lang())
}

/// What sets a model apart from the others of its protocol.
pub(crate) fn title(bounds: &Bounds, lang: Lang) -> String {
    let names = bounds.roles.names(lang);
    let (nodes, crashing) = (bounds.nodes, list(&bounds.may_crash, &names));
    let mut parts = vec![say!(lang, "{nodes} nodes", "{nodes} 个节点")];
    parts.push(match bounds.crashes {
        0 => say!(lang, "no crash", "不崩溃"),
        _ => around(&crashing, lang, &|crashing| say!(lang, "{crashing} may crash", "{crashing} 可能崩溃")),
    });
    parts.extend((!bounds.slow_disks.is_empty()).then(|| say!(lang, "slow fsync", "fsync 较慢")));
    parts.extend(bounds.timer.map(|(node, _)| {
        phrase(&names, &|names| say!(lang, "{} may time out", "{} 可能超时", names.of(node)))
    }));
    parts.join(word!(lang, ", ", "，"))
}

pub(crate) fn sentences(bounds: &Bounds, lang: Lang) -> Vec<String> {
    let Bounds { nodes, crashes, .. } = bounds;
    let names = bounds.roles.names(lang);
    let mut all = vec![say!(lang, "The cluster has {nodes} nodes.", "集群有 {nodes} 个节点。")];
    all.extend(bounds.requests.iter().map(|(node, command)| {
        around(&names.of(*node), lang, &|node| {
            say!(lang, "A client may send “{command}” to {node}.", "客户端可以向 {node} 发送“{command}”。")
        })
    }));
    all.push(say!(
        lang,
        "Any message may be lost, duplicated, or delivered in any order.",
        "任何消息都可能丢失、重复或以任意顺序送达。"
    ));
    all.push(match bounds.timer {
        None => say!(lang, "No timer fires.", "所有定时器都不会到期。"),
        Some((node, timer)) => sentence(&names, &|names| {
            let node = names.of(node);
            say!(
                lang,
                "{node}'s {timer} timer fires at most once. No other timer fires.",
                "{node} 的 {timer} 定时器最多到期一次，其他定时器都不会到期。"
            )
        }),
    });
    let (crashing, s) = (list(&bounds.may_crash, &names), plural(*crashes));
    all.push(match crashes {
        0 => say!(lang, "No node crashes.", "没有节点崩溃。"),
        _ => around(&crashing, lang, &|crashing| {
            say!(
                lang,
                "Only {crashing} may crash and restart, at most {crashes} time{s}.",
                "只有 {crashing} 可能崩溃并重启，最多 {crashes} 次。"
            )
        }),
    });
    let slow = list(&bounds.slow_disks, &names);
    all.push(match bounds.slow_disks.is_empty() {
        true => say!(lang, "Every fsync completes at once.", "每次 fsync 都立即完成。"),
        false => around(&slow, lang, &|slow| {
            say!(lang, "An fsync may take any time on {slow}.", "{slow} 的 fsync 耗时没有上限。")
        }),
    });
    let states = number(bounds.states_max);
    all.push(say!(
        lang,
        "Only invariants are checked, in up to {states} states.",
        "只检查不变式，最多检查 {states} 个状态。"
    ));
    all
}

/// Schedules each step of the counterexample explicitly. `None` if the simulator does not reach a violation that way.
pub(crate) fn replay(
    subject: &dyn Subject,
    meter: &Meter,
    bounds: &Bounds,
    explored: &Explored,
) -> Option<Found> {
    let (moves, _) = explored.counterexample.as_ref()?;
    (1..=TORN_SEEDS).find_map(|seed| {
        let mut trial = Trial::start(subject, meter, &explored.setup, seed, Watching::Invariants)?;
        // On a fast disk, an fsync is part of the step that starts it.
        let finish_syncs = |trial: &mut Trial| {
            let is_fast =
                |party: Address| party.node().is_some_and(|node| !bounds.slow_disks.contains(&node));
            while deliver(trial, &|kind, party| kind == kind_code::SYNCED && is_fast(party)) {}
        };
        for _ in trial.node_ids() {
            trial.step();
        }
        finish_syncs(&mut trial);
        for command in &explored.commands {
            trial.act(command.clone());
            deliver(&mut trial, &|kind, party| kind == kind_code::ASK && Some(party) == command.subject());
        }
        for (node, action) in moves {
            play(&mut trial, *node, action, if seed == 1 { Unsynced::Kept } else { Unsynced::Torn });
            finish_syncs(&mut trial);
        }
        trial.found()
    })
}

/// Delivers the earliest event whose kind and receiver pass the test. Returns whether there was one.
fn deliver(trial: &mut Trial, test: &dyn Fn(u8, Address) -> bool) -> bool {
    let event = trial.sim.pending().into_iter().find(|event| test(event.label.kind, event.label.to));
    event.is_some_and(|event| trial.act(Act::DeliverNow { event: event.id }))
}

fn play(trial: &mut Trial, node: NodeId, action: &Move, kept: Unsynced) {
    match action {
        Move::Crash { keeps_writes } => {
            trial.act(Act::Crash {
                node,
                unsynced: if *keeps_writes { kept } else { Unsynced::Lost },
                unsent: 0,
            });
            trial.act(Act::Restart { node });
        }
        Move::Input { input, repeats } => {
            let Some(event) = trial.sim.event_for(node, input) else { return };
            if *repeats {
                trial.act(Act::Duplicate { event, after_us: LATENCY_US_MAX });
            }
            trial.act(Act::DeliverNow { event });
        }
    }
}
