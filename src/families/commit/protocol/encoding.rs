//! How a [`Record`] is encoded on disk.
//!
//! The length of a record decides where a crash tears the log, so a saved run replays only if every record keeps its
//! length. Saved runs encode a heuristic decision as a commit or abort record that lists the coordinator among the nodes
//! to be told, which no real decision does. Every other record has its derived encoding.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::message::Record;
use super::transaction::{COORDINATOR, Outcome};

// `Record::serialize` and `Record::deserialize` are the derived functions, because of `#[serde(remote = "Self")]`.
impl Serialize for Record {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Record::Heuristic { transaction, guessed } if !serializer.is_human_readable() => {
                Record::serialize(&Record::of_decision(transaction, guessed, &[COORDINATOR]), serializer)
            }
            _ => Record::serialize(self, serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Record {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Record, D::Error> {
        Ok(match Record::deserialize(deserializer)? {
            Record::Commit { transaction, participants, .. } if *participants == [COORDINATOR] => {
                Record::Heuristic { transaction, guessed: Outcome::Commit }
            }
            Record::Abort { transaction, participants } if *participants == [COORDINATOR] => {
                Record::Heuristic { transaction, guessed: Outcome::Abort }
            }
            record => record,
        })
    }
}

#[cfg(test)]
mod tests {
    use lamplight_protocol::NodeId;

    use super::*;
    use crate::protocol::TransactionId;

    #[test]
    fn decisions_keep_the_bytes_that_saved_runs_depend_on() {
        let transaction = TransactionId { incarnation: 2, number: 7 };
        let cases: [(Record, &[u8]); 6] = [
            (Record::Heuristic { transaction, guessed: Outcome::Commit }, &[4, 2, 7, 1, 0, 0]),
            (Record::Heuristic { transaction, guessed: Outcome::Abort }, &[5, 2, 7, 1, 0]),
            (Record::of_decision(transaction, Outcome::Commit, &[]), &[4, 2, 7, 0, 0]),
            (Record::of_decision(transaction, Outcome::Abort, &[]), &[5, 2, 7, 0]),
            (Record::of_decision(transaction, Outcome::Commit, &[NodeId(1)]), &[4, 2, 7, 1, 1, 0]),
            (Record::of_decision(transaction, Outcome::Abort, &[NodeId(1)]), &[5, 2, 7, 1, 1]),
        ];
        for (record, bytes) in cases {
            assert_eq!(postcard::to_slice(&record, &mut [0; 16]).unwrap(), bytes, "{record:?}");
            assert_eq!(postcard::from_bytes(bytes), Ok(record));
        }
    }
}
