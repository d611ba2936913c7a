//! Which contract each node of a volume gets.

use lamplight_check::require;
use lamplight_protocol::NodeId;
use lamplight_protocol::wal::{Recovered, Tail};

use super::brick::BrickContract;
use super::clients::{HealerContract, MountContract};
use crate::check::roles::{Contract, Contracted, Turn, Verdict};
use crate::protocol::gluster::{Gluster, Message, Record, Role, Timer};

impl Contracted for Gluster {
    fn contract(turn: &Turn<'_, Self>, disk: Recovered<Record>) -> Verdict<Option<Box<dyn Contract<Self>>>> {
        if turn.id.0 < turn.options.mounts {
            return Ok(Some(Box::new(MountContract::new())));
        }
        if turn.id.0 == turn.options.mounts {
            turn.starts_timer(Timer::Crawl, Some(turn.options.heal_us))?;
            return Ok(Some(Box::<HealerContract>::default()));
        }
        let is_out = turn.node.0 == Role::Lost;
        if disk.records.is_empty() || matches!(disk.tail, Tail::Damaged { .. }) {
            require!(
                is_out,
                "joins the volume, although its disk is lost or damaged",
                "的磁盘已丢失或损坏，却加入了卷"
            );
            return Ok(None);
        }
        require!(!is_out, "stays out of the volume, although its disk is intact", "的磁盘完好，却没有加入卷");
        Ok(Some(Box::new(BrickContract::start(turn, &disk.records)?)))
    }

    fn waiting(&self, skipped: usize) -> Vec<(NodeId, Message)> {
        self.held(skipped)
    }

    fn needs_sync(message: &Message) -> bool {
        matches!(message, Message::Reply(..))
    }
}
