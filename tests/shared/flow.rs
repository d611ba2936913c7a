//! Tests of the message flow in the space-time diagram.

use lamplight_scene::Workbench;
use lamplight_scene::draw::diagram::{Extent, Filter, Flow, FlowQuery};
use lamplight_scene::model::Arrow;

use crate::support::open;

fn recorded(scenario: &str, steps: u32) -> Box<dyn Workbench> {
    let mut bench = open(scenario).ok().unwrap();
    bench.seek(steps);
    bench
}

fn whole(bench: &dyn Workbench, filter: Filter) -> Flow {
    let extent = Extent::Between { from_us: 0, to_us: bench.recorded_us(), rows: 60.0 };
    bench.flow(&FlowQuery::new(extent, filter, bench.now_us()))
}

fn count(flow: &Flow, name: &str) -> usize {
    let is_named = |arrow: &&Arrow| flow.names.get(usize::from(arrow.kind)).is_some_and(|it| it == name);
    flow.data.arrows.iter().filter(is_named).count()
}

#[test]
fn hiding_heartbeats_hides_their_responses_and_keeps_replication() {
    let bench = recorded("raft/calm", 400);
    let all = whole(&*bench, Filter::default());
    let rest = whole(&*bench, Filter { hides_heartbeats: true, request_at: None });
    assert!(count(&all, "Heartbeat") > 0 && count(&rest, "Heartbeat") == 0);
    assert_eq!(count(&rest, "AppendEntries"), count(&all, "AppendEntries"));
    assert!((1..count(&all, "AppendEntriesResponse")).contains(&count(&rest, "AppendEntriesResponse")));
}

#[test]
fn a_request_leads_from_its_client_through_another_node_and_back() {
    let bench = recorded("raft/calm", 400);
    let at = |step| whole(&*bench, Filter { hides_heartbeats: false, request_at: Some(step) });
    let flow = at(0);
    let request = flow.request.as_ref().unwrap();
    let path: Vec<_> = flow.data.arrows.iter().filter(|arrow| request.includes(arrow)).collect();
    let (first, last) = (path[0], path[path.len() - 1]);
    assert_eq!((first.from, first.sent_us), (request.client, request.sent_us));
    assert_eq!((last.to, Some(last.end_us)), (request.client, request.answered_us));
    assert!(path.iter().any(|arrow| arrow.from.node().is_some() && arrow.to.node().is_some()));
    assert!(path.len() < flow.data.arrows.len() / 4);
    assert_eq!(at(last.sent_step).request.as_ref(), Some(request));
    assert_eq!(at(request.next.unwrap()).request.unwrap().previous, Some(first.sent_step));
}

#[test]
fn the_pace_does_not_depend_on_how_much_is_recorded() {
    let extent = Extent::Around { time_us: 0, rows_before: 0.0, rows_after: 20.0 };
    let query = FlowQuery::new(extent, Filter::default(), 0);
    let [early, late] = [0, 600].map(|steps| recorded("raft/calm", steps).flow(&query).scale.row_us());
    assert_eq!(early.to_bits(), late.to_bits());
}
