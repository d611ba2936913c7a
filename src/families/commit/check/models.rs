//! Small clusters to explore exhaustively: one two-phase commit over three participants.

use lamplight_check::explore::{Model, Plan};
use lamplight_protocol::{ClientId, NodeId, RequestId};

use crate::protocol::{
    COORDINATOR, Command, Operation, Place, Presumption, ResourceOptions, Timer, TwoPhaseCommit,
    TwoPhaseOptions,
};

/// The participants are interchangeable, so only this one fails.
const PARTICIPANT: NodeId = NodeId(1);

fn plan() -> Plan<TwoPhaseCommit> {
    let add = |site: u16| Operation::Add { at: Place::new(NodeId(site), "account"), amount: 1 };
    let command = Command::Transaction { operations: (1..=3).map(add).collect() };
    Plan {
        nodes: 4,
        options: TwoPhaseOptions {
            presumption: Presumption::Abort,
            resources: ResourceOptions { checkpoint_records: 0, ..ResourceOptions::default() },
            ..TwoPhaseOptions::default()
        },
        requests: vec![(COORDINATOR, ClientId(0), RequestId(1), command)],
        firings: |_, _| 0,
        crashes: 0,
        may_crash: |_| false,
        slow_disk: |_| false,
        states_max: 1_000_000,
    }
}

pub(super) fn all() -> Vec<Model<TwoPhaseCommit>> {
    let firings = |node, timer| u8::from(node == PARTICIPANT && matches!(timer, Timer::Decision(_)));
    let is_participant = |node| node == PARTICIPANT;
    vec![
        Model::new(plan(), None),
        Model::new(Plan { firings, ..plan() }, Some((PARTICIPANT, "decision"))),
        Model::new(Plan { crashes: 1, may_crash: is_participant, slow_disk: is_participant, ..plan() }, None),
    ]
}
