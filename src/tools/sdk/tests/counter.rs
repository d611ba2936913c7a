//! A primary that hands out numbers, with a bug for each kind of property.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use lamplight_scene::{Lang, registry, script};
use lamplight_sdk::private::{Node, describe};
use lamplight_sdk::*;
use serde_json::Value;

const PRIMARY: NodeId = NodeId(0);

thread_local!(static GLOBAL: Cell<u64> = const { Cell::new(0) });

type Number = u64;

#[data]
struct Count(Number);

#[data]
struct Next;

#[data]
enum Timer {
    Gossip,
}

#[state]
struct Counter {
    count: Number,
    primary: Option<NodeId>,
    is_primary: bool,
    role: &'static str,
    latest: BTreeMap<u16, Number>,
}

fn require(holds: bool, evidence: &str) -> Verdict {
    if holds { Ok(()) } else { Err(evidence.to_owned()) }
}

impl Protocol for Counter {
    type Message = Count;
    type Timer = Timer;
    type Record = Count;
    type Request = Next;
    type Response = Count;

    const NAME: &str = "numbers";
    const MIN_NODES: u16 = 2;
    const CLIENTS_RETRY: bool = true;
    const SETTINGS: &[Setting] = &[Setting::new("gossip_ms", 100, 10..=1_000)];
    const BUGS: &[Bug] = &[
        Bug::new("no_sync", "The primary replies before its fsync."),
        Bug::new("overwrite", "A backup accepts an old count."),
        Bug::new("two_primaries", "Every node is a primary."),
        Bug::new("silent", "The primary never replies."),
        Bug::new("panic", "The primary panics."),
        Bug::new("flood", "The primary floods the network."),
        Bug::new("stranger", "The primary sends to a node that does not exist."),
        Bug::new("global", "A timer depends on a global."),
    ];
    const PROPERTIES: &[Property<Self>] = &[
        Property::always("One Primary", "At most one node is the primary.", |nodes| {
            require(nodes.iter().filter(|(_, node)| node.is_primary).count() <= 1, "two primaries")
        }),
        Property::transition("Monotonic", "A count never decreases.", |before, after| {
            require(before.count <= after.count, "the count decreased")
        }),
        Property::history("Uniqueness", "No number is returned twice.", |history| {
            let mut seen = BTreeSet::new();
            require(
                history.iter().flat_map(|it| &it.response).all(|count| seen.insert(count.0)),
                "a duplicate",
            )
        }),
    ];
    const SCENARIOS: &[Scenario] = &[Scenario::new(
        "restart",
        "The primary restarts",
        "nodes 2
         seed 9
         set options.gossip_ms = 20
         c2 next
         at 90ms: crash leader
         expect n1 is down
         at 150ms: restart n1
         c1 next
         expect n2.count = 2",
    )];

    fn start(cx: &mut Context<Self>, records: Vec<Count>) -> Self {
        let is_primary = cx.id() == PRIMARY || cx.has_bug("two_primaries");
        if is_primary {
            cx.set_timer(Timer::Gossip, Duration::ZERO);
        }
        let (count, role) =
            (records.last().map_or(0, |it| it.0), if is_primary { "primary" } else { "backup" });
        Counter { count, primary: None, is_primary, role, latest: BTreeMap::new() }
    }

    fn on_message(&mut self, cx: &mut Context<Self>, from: NodeId, Count(count): Count) {
        self.primary = Some(from);
        if count >= self.count || cx.has_bug("overwrite") {
            self.count = count;
        }
    }

    fn on_timer(&mut self, cx: &mut Context<Self>, timer: Timer) {
        let noise = if cx.has_bug("global") { GLOBAL.replace(GLOBAL.get() + 1) } else { 0 };
        let period = cx.setting("gossip_ms") + noise;
        cx.set_timer(timer, Duration::from_millis(period));
        cx.send_all(cx.peers(), Count(self.count));
        if cx.has_bug("flood") {
            cx.send_all([PRIMARY; 20_000], Count(0));
        } else if cx.has_bug("stranger") {
            cx.send(NodeId(99), Count(0));
        }
    }

    fn on_request(&mut self, cx: &mut Context<Self>, id: RequestId, _: Next) {
        if !self.is_primary {
            return cx.redirect(id, self.primary);
        }
        self.count += 1;
        self.latest.insert(id.client, self.count);
        assert!(self.count < 3 || !cx.has_bug("panic"), "three is too many");
        cx.append(Count(self.count));
        if self.count.is_multiple_of(10) {
            cx.rewrite(vec![Count(self.count)]);
        } else if !cx.has_bug("no_sync") {
            cx.sync();
        }
        if !cx.has_bug("silent") {
            cx.note(format_args!("{id:?} gets number {}.", self.count));
            cx.reply(id, Count(self.count));
        }
    }

    fn workload(_: &mut Random) -> Option<Next> {
        Some(Next)
    }

    fn leads(&self) -> Option<u64> {
        self.is_primary.then_some(1)
    }
}

fn run(text: &str) -> script::Report {
    registry::run_script(&[registry::line::<Node<Counter>>()], text, None, Lang::En)
}

#[test]
fn a_correct_protocol_passes_under_faults() {
    let summary = Check::new().seeds(0..40).run::<Counter>().unwrap();
    assert!(summary.runs == 40 && summary.steps >= 40 * 1_500 && summary.faults > 400, "{summary}");
}

#[test]
fn each_bug_violates_its_property_and_the_link_reproduces_that() {
    for (bug, property, evidence) in [
        ("no_sync", "Uniqueness", "a duplicate"),
        ("overwrite", "Monotonic", "the count decreased"),
        ("two_primaries", "One Primary", "two primaries"),
        ("silent", "Liveness after repair", "completed 0 of 3"),
        ("panic", "No Errors", "three is too many"),
        ("flood", "No Errors", "more than 10000 actions"),
        ("stranger", "No Errors", "the cluster has no n100"),
    ] {
        let shrink_steps = if bug == "flood" { 0 } else { 5_000 };
        let failure = Check::new().bug(bug).shrink_steps(shrink_steps).run::<Counter>().unwrap_err();
        assert_eq!(failure.property.as_deref(), Some(property), "{failure}");
        assert!(failure.story.contains(evidence), "{failure}");
        let link = failure.link.as_ref().unwrap();
        assert!(failure.to_string().ends_with(&format!("http://127.0.0.1:8080/#{link}")));
        let opened = registry::open_among(&[registry::line::<Node<Counter>>()], link, None).ok().unwrap();
        assert_eq!(opened.verdicts(opened.cursor(), Lang::En)[0].property, property);
    }
}

#[test]
fn a_check_that_would_mean_nothing_is_refused() {
    for (check, reason) in [
        (Check::new().bug("global"), "not deterministic"),
        (Check::new().bug("nosync"), "unknown bug `nosync`, expected one of `no_sync`"),
        (Check::new().nodes(1), "2 to 100 nodes"),
        (Check::new().seeds(0..0), "at least one seed"),
    ] {
        let failure = check.run::<Counter>().unwrap_err();
        assert!(failure.property.is_none() && failure.story.contains(reason), "{failure}");
    }
}

#[test]
fn fields_are_facts_and_steps_are_sentences() {
    let report = run(r#"scenario numbers/restart
        expect now n1 leads and n1.is_primary = yes and n2.primary = none and n2.role = "backup"
        expect n2.primary = n1 and n2.count >= 1 and n1.latest = 1 and n1.latest has "1""#);
    assert_eq!(report.error, None);
    assert_eq!(Vec::from_iter(report.expectations.iter().map(|it| it.holds)), [true, true]);
    let run = report.run.unwrap();
    let told = Vec::from_iter(run.sentences(1, run.cursor() + 1, Lang::En).into_iter().map(|it| it.text));
    for sentence in [
        "n1's Gossip timer fires. It sends Count to n2.",
        "c2#1 gets number 1.",
        "n2 receives Count(1) from n1. Now count = 1.",
    ] {
        assert!(told.iter().any(|text| text == sentence), "{told:#?}");
    }
}

#[test]
fn an_invalid_setup_names_the_field() {
    for (script, reason) in [
        ("nodes 1", "nodes"),
        ("set options.gossip_ms = 5", "gossip_ms"),
        ("set options.gosip = 5", "gossip_ms"),
        ("break nosync", "no_sync"),
    ] {
        let error = run(script).error.unwrap().text;
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn the_engine_describes_its_scenarios() {
    let description: Value = describe::<Counter>().unwrap().parse().unwrap();
    let scenarios = description["protocol"]["scenarios"].as_array().unwrap();
    let ids = Vec::from_iter(scenarios.iter().map(|it| &it["id"]));
    assert_eq!(ids, ["numbers/restart", "numbers/calm", "numbers/chaos"]);
    let point = run("scenario numbers/restart\nwait until n2.count = 2").run.unwrap().cursor();
    assert_eq!((&scenarios[0]["seed"], &scenarios[0]["point"]), (&9.into(), &point.into()));
}

#[test]
fn a_liveness_violation_is_recognized_from_its_link() {
    let shrink = |link: &str, steps| {
        let mut job = lamplight_search::Job::shrink::<Node<Counter>>(link, steps, Lang::En).unwrap();
        while !job.advance(50_000) {}
        serde_json::to_value(job.progress(Lang::En)).unwrap()["result"].take()
    };
    let failure = Check::new().bug("silent").shrink_steps(0).run::<Counter>().unwrap_err();
    let result = shrink(failure.link.as_ref().unwrap(), 100_000);
    assert_eq!(result["kind"], "liveness");
    assert_eq!(result["property"], "Liveness after repair");
    let again = shrink(result["link"].as_str().unwrap(), 0);
    assert_eq!((&again["evidence"], &again["link"]), (&result["evidence"], &result["link"]));
}
