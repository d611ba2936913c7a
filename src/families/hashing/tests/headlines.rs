//! An independent reading of a run, against which the conformance suite checks each headline.

use lamplight_hashing::protocol::store::{Server, Status};
use lamplight_hashing::scene as consistent_hashing;
use lamplight_protocol::{NodeId, Participant};
use lamplight_scene::Portray;
use lamplight_sim::Cluster;
use lamplight_testkit::headlines::{Reading, unless};

#[derive(Default)]
pub(crate) struct StoreHeard;

impl Reading<Server> for StoreHeard {
    const SHOWN_FACTS: &'static [&'static str] = &["keys", "hints", "conflicts", "members"];

    fn hear(_: &mut Self, _: NodeId, _: NodeId, _: &<Server as Participant>::Message) {}

    fn fault(
        headline: &<Server as Portray>::Headline,
        cluster: &Cluster<Server>,
        _: &Self,
    ) -> Option<&'static str> {
        use consistent_hashing::headline::Headline as H;
        let up = || cluster.nodes().iter().flatten();
        let changes = |node: &Server| {
            matches!(node.entry().status, Status::Joining | Status::Leaving) || node.entry().refilling
        };
        match headline {
            H::NoneRuns => unless(up().next().is_none(), "somebody runs"),
            H::Changes { node, keys, .. } => {
                let node = cluster.node(*node)?;
                unless(changes(node) && node.data().count() == *keys, "it does not")
            }
            H::Serves { members, .. } | H::Calm { members, .. } => {
                let counts = |node: &Server| node.ring().members().len() == *members;
                // Who has a request under way has coordinated at least that one.
                let is_told = |node: &Server| match headline {
                    H::Serves { requests, others, .. } => {
                        *others > 0 || requests.iter().any(|(id, count)| *id == node.id() && *count > 0)
                    }
                    _ => node.requests().count() < 3,
                };
                unless(!up().any(changes), "somebody changes")
                    .or(unless(up().any(counts), "no node sees so many"))
                    .or(unless(
                        up().all(|node| node.requests().next().is_none() || is_told(node)),
                        "somebody else serves",
                    ))
            }
        }
    }
}
