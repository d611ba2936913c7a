//! `Dynamo` was released as a struct, and the API checker cannot follow an alias with arguments. This file passes by compiling.

use lamplight_check::{Checkable, Judge};
use lamplight_hashing::Dynamo;
use lamplight_hashing::protocol::store::{
    Dot, DynamoMonitor, Entry, Held, Membership, Options, Place, Request, Ring, Siblings,
};
use lamplight_protocol::{Commands, Monitor, NodeId, Participant, Watched};
use lamplight_scene::Portray;
use lamplight_scene::scenario::Presets;

const fn has_its_traits<P, J, M>()
where
    P: Participant<Options = Options> + Commands + Watched + Checkable + Presets + Portray + Unpin,
    J: Judge<P>,
    M: Monitor<P>,
{
}

const _: () = has_its_traits::<Dynamo, <Dynamo as Checkable>::Judge, DynamoMonitor>();

const _: fn(&Dynamo, &Place, &Options, &Dot) = |node, place, options, dot| {
    let _: [&Ring; 3] = [node.ring(), node.coming_ring(), node.staying_ring()];
    let _: [bool; 2] = [node.counts_in_reads(place, options), node.keeps_for_itself(place, options)];
    let _: [bool; 2] = [node.has_on_disk(place, dot), node.knows_the_ring()];
    let _: [Siblings; 2] = [node.on_disk(place), node.siblings_of(place)];
    let _: (NodeId, u64, u32, usize) = (node.id(), node.coordinated(), node.life(), node.syncs_outstanding());
    let _: (Entry, &Membership, &[Place]) = (node.entry(), node.membership(), node.lately_durable());
    let _: (Option<&Held>, Option<(&Place, &Held)>) = (node.held(place), node.data().next());
    let _: (Vec<NodeId>, Vec<(NodeId, u64)>) = (node.suspects(options), node.reads_under_way());
    let _: Option<(&Request, bool)> = node.requests().next();
    let _ = (node.transfer().is_some(), node.held_for_disk().map(serde_json::to_string).count());
};
