//! Fault plans: scripts, timed faults and saved runs all become one, and it runs under any seed.

use lamplight_lang::Lang;
use lamplight_protocol::NodeId;
use lamplight_raft::Server;
use lamplight_scenario::json;
use lamplight_scenario::plan::{HaltCause, Plan};
use lamplight_scenario::script::lines;
use lamplight_scene::registry::run_script;
use lamplight_scene::script::run_plan;
use lamplight_sim::{ClusterSetup, Intervention, Scripted};

use crate::support::PROTOCOLS;

/// Names the leader in every place where a statement can.
const AROUND_THE_LEADER: &str = "protocol raft
when cluster.leader != none: delay AppendEntries from leader to n1 n2 by 5ms
drop next any to leader
link c1 to leader latency_us_min=5ms
cut leader and c1
partition | leader
heal
disk leader sync_us_max=3ms
clock leader skew_us=5ms
expect never violated within 100ms
at 2s: crash leader unsynced=lost
expect now 1 node is down
wait 1s
expect any node leads";

fn plan_of(script: &str) -> Plan {
    let report = run_script(PROTOCOLS, script, None, Lang::En);
    assert_eq!(report.error, None, "{script}");
    report.plan
}

#[test]
fn a_printed_plan_is_read_back() {
    let labels = "protocol raft\nwhen any node leads: clock leader as old n1 as first\nresume all\ncut c1 and old\n\
        expect old.term = first.term\nexpect violation\nexpect violation \"Log Matching\"";
    for script in [AROUND_THE_LEADER, labels, include_str!("every-statement.lamp")] {
        let report = run_script(PROTOCOLS, script, None, Lang::En);
        let file = json::read::<Server>(&report.run.unwrap().json()).unwrap();
        let (nodes, clients) = (file.setup.nodes, file.setup.clients);
        let header = script.lines().take_while(|line| {
            ["#", "protocol", "scenario", "format", "seed", "nodes", "clients", "set", "break"]
                .iter()
                .any(|word| line.starts_with(word))
                || line.is_empty()
        });
        let printed = format!(
            "{}\nnodes {nodes}\nclients {clients}\n{}",
            header.collect::<Vec<_>>().join("\n"),
            lines(&report.plan.sequence)
        );
        assert_eq!(plan_of(&printed), report.plan, "{printed}");
    }
}

#[test]
fn the_leader_is_resolved_under_each_seed() {
    let plan = plan_of(AROUND_THE_LEADER);
    let mut crashed = Vec::new();
    for seed in 0..6 {
        let (mut run, outcome) = run_plan::<Server>(ClusterSetup::default(), seed, &plan, Lang::En);
        assert_eq!(outcome.halt, None, "seed {seed}");
        assert_eq!(outcome.observations.iter().filter(|seen| seen.is_met).count(), 3, "seed {seed}");
        let mut from_text = run_script(PROTOCOLS, AROUND_THE_LEADER, Some(seed), Lang::En).run.unwrap();
        assert_eq!(run.digest(), from_text.digest(), "seed {seed}");
        crashed
            .extend(run.stage(Lang::En).parties.iter().filter(|party| !party.up).map(|party| party.address));
    }
    assert_eq!(crashed.len(), 6);
    assert!(crashed.iter().any(|node| *node != crashed[0]), "{crashed:?}");
}

#[test]
fn timed_faults_and_a_script_share_one_plan() {
    let mut plan = plan_of("protocol raft\nat 100ms: crash n1\nexpect 2 nodes are down within 1s");
    let is_met =
        |plan: &Plan| run_plan::<Server>(ClusterSetup::default(), 1, plan, Lang::En).1.observations[0].is_met;
    assert!(!is_met(&plan));
    let act = Intervention::Crash { node: NodeId(1), unsynced: Default::default(), unsent: 0 };
    plan.timed.push(Scripted { at_us: 500_000, from_leader: false, act });
    assert!(is_met(&plan));

    plan.timed[0].act = Intervention::Restart { node: NodeId(9) };
    let (_, outcome) = run_plan::<Server>(ClusterSetup::default(), 1, &plan, Lang::En);
    assert!(matches!(outcome.halt.unwrap().cause, HaltCause::Impossible(why) if why.contains("no node 9")));
}

#[test]
fn a_missing_leader_is_reported_at_its_word() {
    let error = run_script(PROTOCOLS, "protocol raft\ncut n1 and leader", None, Lang::En).error.unwrap();
    assert_eq!((error.line, error.column, &*error.message), (2, 12, "There is no leader at this point."));
}
