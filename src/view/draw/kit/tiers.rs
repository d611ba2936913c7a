//! A stage of tiers with visible queues, as plain data. `Portray::tiers` returns it.

use serde::{Deserialize, Serialize};

use crate::model::Tone;
use crate::protocol::NodeId;
use crate::protocol::load::{Job, Station};

/// The nodes that have one role, such as the servers. Requests flow from the first tier to the last.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Tier {
    /// Its heading: a word or two.
    pub label: String,
    /// Its nodes, each with its queue if it has one. A crashed node keeps an empty queue, so that the layout stays.
    pub nodes: Vec<(NodeId, Option<Queue>)>,
    /// The positions of the tiers that it is wired to. `None` means the previous one.
    pub feeders: Option<Vec<usize>>,
}

impl Tier {
    /// A tier.
    pub fn new(label: &str, nodes: impl IntoIterator<Item = (NodeId, Option<Queue>)>) -> Tier {
        Tier { label: label.to_owned(), nodes: nodes.into_iter().collect(), feeders: None }
    }

    /// The same tier, wired to the tiers at these positions instead of the previous one.
    pub fn fed_by(self, tiers: impl IntoIterator<Item = usize>) -> Tier {
        Tier { feeders: Some(tiers.into_iter().collect()), ..self }
    }
}

/// A node's service slots and the jobs that wait for them.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Queue {
    /// The color of the job in each slot; `None` if the slot is free.
    pub slots: Vec<Option<Tone>>,
    /// The waiting jobs, oldest first, as runs of one color with their lengths.
    pub waiting: Vec<(Tone, u32)>,
    /// The number of jobs that may wait.
    pub capacity: u32,
}

impl Queue {
    /// An empty queue.
    pub fn idle(slots: u16, capacity: u32) -> Queue {
        Queue { slots: vec![None; slots.into()], waiting: Vec::new(), capacity }
    }

    /// The picture of a station. `tone` colors each job, for example by its age.
    pub fn of<J>(station: &Station<J>, tone: impl Fn(&Job<J>) -> Tone) -> Queue {
        let mut waiting: Vec<(Tone, u32)> = Vec::new();
        for tone in station.queue().iter().map(&tone) {
            match waiting.last_mut() {
                Some((last, count)) if *last == tone => *count += 1,
                _ => waiting.push((tone, 1)),
            }
        }
        let slots = station.slots().iter().map(|slot| slot.as_ref().map(&tone)).collect();
        Queue { slots, waiting, capacity: station.capacity() }
    }
}
