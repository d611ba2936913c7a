//! The replicated state: leases, and the keys that form the queue. It has no clock; expiry is a logged revocation.

use lamplight_protocol::{ClientId, RequestId};
use lamplight_raft::protocol::group::StateMachine;
use serde::{Deserialize, Serialize};

use crate::protocol::Owner;

/// Further grants fail.
const LEASES_MAX: usize = 256;

/// A command in the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Change {
    /// Creates a lease unless it exists.
    Grant(Owner),
    /// Creates the key of a lease, if the lease exists and the key does not.
    Enqueue(Owner),
    /// Deletes a lease and its key.
    Revoke(Owner),
}

/// The state of one lease.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Status {
    /// The store's revision.
    pub revision: u64,
    /// Whether the lease exists.
    pub is_alive: bool,
    /// The create revision of its key.
    pub key: Option<u64>,
    /// The create revision of the key before it.
    pub predecessor: Option<u64>,
    /// The number of keys before it.
    pub ahead: u16,
}

/// The state machine.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Store {
    /// Counts the creations and deletions of keys, starting at 1.
    revision: u64,
    /// The revision of the last deletion.
    deleted: u64,
    leases: Vec<Owner>,
    queue: Vec<(Owner, u64)>,
}

impl Default for Store {
    fn default() -> Self {
        Store { revision: 1, deleted: 0, leases: Vec::new(), queue: Vec::new() }
    }
}

impl Store {
    /// The current revision.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Each key's lease and create revision, oldest first. The first owns the lock.
    pub fn queue(&self) -> &[(Owner, u64)] {
        &self.queue
    }

    pub(crate) fn leases(&self) -> &[Owner] {
        &self.leases
    }

    /// Whether the deletion that a watch waits for has happened.
    pub(super) fn triggers(&self, watch: &super::Watch) -> bool {
        self.deleted > watch.after
            && watch.key.is_none_or(|key| self.queue.iter().all(|(_, created)| *created != key))
    }
}

impl StateMachine for Store {
    type Command = Change;
    type Query = Owner;
    type Output = Status;

    fn apply(&mut self, _: u64, _: Option<(ClientId, RequestId)>, change: &Change) -> Status {
        let (Change::Grant(lease) | Change::Enqueue(lease) | Change::Revoke(lease)) = *change;
        let Status { is_alive, key, .. } = self.query(&lease);
        match change {
            Change::Grant(_) if !is_alive && self.leases.len() < LEASES_MAX => self.leases.push(lease),
            Change::Enqueue(_) if is_alive && key.is_none() => {
                self.revision += 1;
                self.queue.push((lease, self.revision));
            }
            Change::Revoke(_) => {
                self.leases.retain(|other| *other != lease);
                if key.is_some() {
                    self.queue.retain(|(other, _)| *other != lease);
                    self.revision += 1;
                    self.deleted = self.revision;
                }
            }
            _ => {}
        }
        self.query(&lease)
    }

    fn query(&self, lease: &Owner) -> Status {
        let place = self.queue.iter().position(|(other, _)| other == lease);
        let created = |place: Option<usize>| self.queue.get(place?).map(|(_, revision)| *revision);
        Status {
            revision: self.revision,
            is_alive: self.leases.contains(lease),
            key: created(place),
            predecessor: created(place.and_then(|place| place.checked_sub(1))),
            ahead: place.unwrap_or(0) as u16,
        }
    }
}
