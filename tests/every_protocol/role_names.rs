//! Role names in text and in typed input, and the faults that a picture lists.

use std::cell::RefCell;
use std::future::ready;

use lamplight::scene::registry::PROTOCOLS;
use lamplight_protocol::NodeId;
use lamplight_scene::registry::run_script;
use lamplight_scene::script::Report;
use lamplight_scene::{Action, Lang, Selection, Workbench, condition};
use lamplight_sim::Address;
use lamplight_wire::experiment::Experiment;
use lamplight_wire::{Host, Remote, at_once};
use serde_json::json;

/// n1 and n2 are brokers, n3 is the producer, n4 the consumer and n5 the controller.
const QUEUE: &str = "protocol queue\nnodes 5\nwait 10ms\n";
/// n1 and n2 are application servers, n3 is the cache and n4 the database.
const CACHE: &str = "protocol cache\nnodes 4\nwait 10ms\n";

fn report(header: &str, body: &str) -> Report {
    run_script(PROTOCOLS, &[header, body].concat(), None, Lang::En)
}

fn run(header: &str, body: &str) -> Box<dyn Workbench> {
    let report = report(header, body);
    assert_eq!(report.error, None, "{body}");
    report.run.unwrap()
}

fn faults(run: &dyn Workbench, lang: Lang) -> Vec<String> {
    let picture = run.frame(lang).annotations.picture.unwrap();
    picture.faults.iter().map(|label| label.text.clone()).collect()
}

#[test]
fn a_script_with_role_names_is_the_same_run_as_with_addresses() {
    let by_role = "crash broker 2 unsynced=lost\nwhen Broker2 is down: restart BROKER-2\n\
        partition broker 1 producer | controller\ndrop any from broker 1, broker 2 to consumer\nwait 20ms";
    let by_address = "crash n2 unsynced=lost\nwhen n2 is down: restart n2\n\
        partition n1 n3 | n5\ndrop any from n1, n2 to n4\nwait 20ms";
    assert_eq!(run(QUEUE, by_role).json(), run(QUEUE, by_address).json());
}

#[test]
fn a_condition_accepts_a_role_name_wherever_it_accepts_a_node() {
    let queue = run(QUEUE, "");
    for (by_role, by_address) in [
        ("broker 2 is down or the producer.paused", "n2 is down or n3.paused"),
        ("broker 1.role = leader and \"broker 2\" is up", "n1.role = leader and n2 is up"),
        ("cluster.leader = broker 2 or controller is down", "cluster.leader = n2 or n5 is down"),
        ("sends Fetch from broker 2 to broker-1", "sends Fetch from n2 to n1"),
    ] {
        assert_eq!(queue.condition(by_role), Ok(queue.condition(by_address).unwrap()), "{by_role}");
    }
}

#[test]
fn an_unknown_name_is_refused_with_the_role_names() {
    let names = "Role names: `broker 1`, `broker 2`, `producer`, `consumer`, `controller`.";
    for body in ["crash broker 3", "cut n1 and zookeeper", "expect broker 3 is down", "broker 3 stop"] {
        let error = report(QUEUE, body).error.unwrap().text;
        assert!(error.ends_with(names), "{error}");
    }
    let error = condition::read(&*run(QUEUE, ""), "producer 2 is down", Lang::En).unwrap_err();
    assert!(error.ends_with(names), "{error}");
}

#[test]
fn a_reader_sees_role_names_and_a_program_sees_addresses() {
    let mut cache = run(CACHE, "crash database");
    let (step, database) = (cache.cursor(), Address::Node(NodeId(3)));
    assert!(cache.sentence(step, Lang::En).unwrap().text.starts_with("Database crashes."));
    assert!(cache.sentence(step, Lang::Zh).unwrap().text.starts_with("数据库崩溃。"));
    let inspection = cache.inspect(Selection::Party(database), Lang::En).unwrap();
    assert_eq!(inspection.title, "database · n4 · crashed");
    for query in ["database crashes", "n4 crashes"] {
        assert_eq!(cache.find(query, (1, step), true, Lang::En), Some(step), "{query}");
    }
    assert_eq!(cache.stage(Lang::En).parties[3].name, "n4");
    let refusal = report(CACHE, "crash database\npause database").error.unwrap().text;
    assert!(refusal.contains("Database is not running."), "{refusal}");
}

#[test]
fn a_blast_radius_lists_nodes_by_role() {
    let outcome = |nodes: &str| {
        let file = json!({
            "format": 1, "scenario": "protocol queue\nnodes 5", "seeds": 1, "blast_radius": {"nodes": nodes},
            "steady_state": {"condition": "broker 1 is up", "warmup": "10ms", "recovery": "10ms"},
            "faults": [{"kind": "crash", "duration": "10ms"}], "abort": "n2 is down",
        });
        let experiment = Experiment::read(file.to_string().as_bytes()).unwrap();
        let engine = Remote::new(Box::new(RefCell::new(Host::new(PROTOCOLS, || 0.0))));
        let report = at_once(experiment.run(&engine, Lang::En, &|_| Box::pin(ready(true)))).unwrap();
        report.map(|report| report.runs[0].outcome).map_err(|error| error.text)
    };
    assert_eq!(outcome("broker 2"), outcome("n2"));
    assert_ne!(outcome("broker 2"), outcome("consumer"));
    assert!(outcome("broker 3").unwrap_err().contains("`broker 2`"));
}

#[test]
fn a_picture_lists_the_faults_before_the_cursor_in_its_own_branch() {
    let body = "at 100ms: crash broker 1\ncrash broker 2\nat 200ms: partition producer\nat 300ms: heal";
    let mut queue = run(QUEUE, body);
    let all = ["broker 1 and 2 crashed at 100 ms", "producer isolated at 200 ms", "network healed at 300 ms"];
    assert_eq!(faults(&*queue, Lang::En), all);
    assert_eq!(faults(&*queue, Lang::Zh)[1], "生产者被隔离（200 ms）");
    queue.seek(queue.cursor_at(100_000));
    assert_eq!(faults(&*queue, Lang::En), all[..1]);
    queue.act(Action::Restart { node: NodeId(0) }, Lang::En).unwrap();
    queue.seek(queue.cursor() + 200);
    assert_eq!(faults(&*queue, Lang::En), [all[0], "broker 1 restarted at 100 ms"]);
}

#[test]
fn the_list_of_faults_names_every_side_and_shows_where_it_is_cut() {
    let sides = run(CACHE, "at 20ms: partition app 1 | app 2");
    assert_eq!(faults(&*sides, Lang::En), ["partition: app 1 | app 2 | cache and database at 20 ms"]);
    let many = faults(&*run(CACHE, &"wait 1ms\npause n1\nwait 1ms\nresume n1\n".repeat(3)), Lang::En);
    assert_eq!((many.len(), many[0].as_str()), (6, "…"), "{many:?}");
}

#[test]
fn scripted_steps_that_are_not_faults_do_not_displace_a_fault() {
    let crash = json!({"at_us": 10_000, "act": {"crash": {"node": 0}}});
    let others = (2..14).map(|at| json!({"at_us": at * 10_000, "act": {"workload": {"workload": null}}}));
    let script: Vec<_> = [crash].into_iter().chain(others).collect();
    let file = json!({"format": 1, "protocol": "raft", "setup": {"script": script}}).to_string();
    let mut raft = lamplight::scene::open(&file).map_err(|error| error.cause).unwrap();
    raft.seek(100);
    assert!(raft.now_us() > 140_000);
    assert_eq!(faults(&*raft, Lang::En), ["n1 crashed at 10 ms"]);
}
