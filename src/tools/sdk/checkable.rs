//! The setups that the checker draws, and the checks at the end of a run.

use lamplight_check::annotations::Annotations;
use lamplight_check::history::{self, OperationOf};
use lamplight_check::{Checkable, FaultModel, Judgement, Tolerance};
use lamplight_sim::random::Stream;
use lamplight_sim::{ClientOptions, Cluster, ClusterSetup, Workload};

use crate::command::Command;
use crate::linearizability::History;
use crate::monitor::{evidence_of, running};
use crate::node::{Answer, Node};
use crate::property::Test;
use crate::{Operation, Protocol, RequestId, fault};

/// The operations in the user's types. A timeout is not a response, and a request that reached no node had no effect.
fn own_history<P: Protocol>(history: &[OperationOf<Node<P>>]) -> Box<History<P>> {
    let own = |operation: &OperationOf<Node<P>>| {
        let Command::Request(command) = operation.command.clone() else { return None };
        let answered = match &operation.answered {
            Some((step, Answer::Response(response))) => Some((*step, response.clone())),
            _ if operation.reached.is_empty() => return None,
            _ => None,
        };
        let history::Operation { client, request, asked, .. } = *operation;
        Some(history::Operation { client, request, command, asked, reached: Vec::new(), answered })
    };
    history.iter().filter_map(own).collect()
}

fn operations<P: Protocol>(history: &History<P>) -> Vec<Operation<P>> {
    let operations = history.iter().cloned().map(|operation| {
        let id = RequestId { client: operation.client.0, sequence: operation.request.0 };
        let (returned_at, response) = operation.answered.unzip();
        Operation { id, request: operation.command, sent_at: operation.asked, response, returned_at }
    });
    operations.collect()
}

impl<P: Protocol> Checkable for Node<P> {
    type Judge = ();

    /// Short runs, because tests are usually not optimized.
    const STEPS: u32 = 1_500;

    fn draw_setup(nodes: u16, stream: &mut Stream) -> ClusterSetup<Self> {
        let (think_us_mean, keys) = (stream.between(1_000, 40_000), stream.between(1, 3) as u16);
        let workload = Some(Workload { think_us_mean, keys, ..Workload::default() });
        ClusterSetup { nodes: nodes.max(P::MIN_NODES), clients: 3, workload, ..ClusterSetup::default() }
    }

    fn fault_model(setup: &ClusterSetup<Self>) -> FaultModel {
        fault::model(P::FAULTS, setup.nodes)
    }

    fn tolerance(setup: &ClusterSetup<Self>) -> Tolerance {
        Tolerance { down: P::tolerated_crashes(setup.nodes), ..Tolerance::default() }
    }

    /// An impatient client that never retries may give up on every request of a correct protocol.
    fn promises_progress(setup: &ClusterSetup<Self>) -> bool {
        P::CLIENTS_RETRY || setup.client.timeout_us >= ClientOptions::default().timeout_us
    }

    fn serves(answer: &Self::Answer) -> bool {
        *answer != Answer::Timeout
    }

    fn judge(_: &ClusterSetup<Self>, history: &[OperationOf<Self>]) -> Judgement {
        let history = own_history::<P>(history);
        let mut result = Judgement::Kept;
        for property in P::PROPERTIES {
            let judgement = match property.test {
                Test::Linearizable { judge, .. } => judge(&history),
                Test::History(test) => evidence_of(&|| test(&operations(&history)))
                    .map_or(Judgement::Kept, |why| Judgement::Broken(format!("{}: {why}", property.name))),
                _ => continue,
            };
            match judgement {
                Judgement::Broken(_) => return judgement,
                Judgement::Undecided(_) => result = judgement,
                Judgement::Kept => {}
            }
        }
        result
    }

    fn annotate(_: &ClusterSetup<Self>, (): &(), history: &[OperationOf<Self>]) -> Annotations {
        let annotations = P::PROPERTIES.iter().find_map(|property| match property.test {
            Test::Linearizable { annotate, .. } => Some(annotate(&own_history::<P>(history))),
            _ => None,
        });
        annotations.unwrap_or_default()
    }

    fn unsettled(cluster: &Cluster<Self>) -> Option<String> {
        P::PROPERTIES.iter().find_map(|property| match property.test {
            Test::Converges(test) => evidence_of(&|| test(&running(cluster.nodes()))),
            _ => None,
        })
    }
}
