//! The group coordinator: membership, rebalances and committed offsets.
//!
//! A rebalance is a barrier. The next generation begins when every member has given up its partitions and joined again,
//! or has been expelled. An expelled member may still be running, so offset commits are fenced by generation.

use lamplight_protocol::NodeId;

use super::Active;
use crate::protocol::metadata::Member;
use crate::protocol::{Context, OffsetCommit, Reason, Rule};

/// Crashed consumers count until their sessions expire. Further consumers retry.
const MEMBERS_MAX: usize = 16;

impl Active {
    pub(super) fn join(&mut self, node: NodeId, id: u64, generation: u32, cx: &mut Context) {
        let group = &mut self.draft.group;
        let has_room = group.members.len() < MEMBERS_MAX;
        match group.members.iter_mut().find(|member| member.id == id) {
            Some(member) if generation == group.generation && !member.has_joined => member.has_joined = true,
            None if has_room => {
                let place = group.members.partition_point(|member| member.node <= node);
                group.members.insert(place, Member { node, id, has_joined: true, partitions: Vec::new() });
                self.members.push((id, cx.now_us()));
            }
            _ => return,
        }
        group.is_rebalancing = true;
        cx.effects.note(Reason::AwaitsMembers(node));
        // The first generation waits for the next tick, so that consumers that start together join it together.
        if group.generation > 0 {
            self.finish_rebalance(cx);
        }
    }

    pub(super) fn on_group_heartbeat(&mut self, id: u64, cx: &Context) {
        if let Some((_, heard_us)) = self.members.iter_mut().find(|(member, _)| *member == id) {
            *heard_us = cx.now_us();
        }
    }

    pub(super) fn expel_silent_members(&mut self, cx: &mut Context) {
        self.members.retain(|(_, heard_us)| cx.now_us().saturating_sub(*heard_us) < cx.options.session_us);
        let group = &mut self.draft.group;
        group.members.retain(|member| {
            let is_alive = self.members.iter().any(|(id, _)| *id == member.id);
            if !is_alive {
                group.is_rebalancing = true;
                cx.effects.note(Reason::Expels(member.node));
            }
            is_alive
        });
        self.finish_rebalance(cx);
    }

    fn finish_rebalance(&mut self, cx: &mut Context) {
        let group = &mut self.draft.group;
        if !group.is_rebalancing || group.members.iter().any(|member| !member.has_joined) {
            return;
        }
        (group.generation, group.is_rebalancing) = (group.generation + 1, false);
        let members = group.members.len();
        for (place, member) in group.members.iter_mut().enumerate() {
            member.has_joined = false;
            member.partitions = cx.options.assignor.assign(place, members, cx.options.partitions);
        }
        cx.effects.note(Reason::Rebalances { generation: group.generation });
    }

    /// Returns whether it stored the offset.
    pub(super) fn commit_offset(&mut self, from: NodeId, commit: OffsetCommit, cx: &mut Context) -> bool {
        let OffsetCommit { member, generation, partition, offset, .. } = commit;
        let group = &mut self.draft.group;
        let is_owner = generation == group.generation
            && group.member(member).is_some_and(|member| member.partitions.contains(&partition));
        if !is_owner && !cx.breaks(Rule::IgnoreGeneration) {
            cx.effects.note(Reason::RefusesOffset { from, generation });
            return false;
        }
        // An owner only moves forward, so an earlier position from it is a delayed request.
        if is_owner && !group.position(partition).is_before(commit.position()) {
            return false;
        }
        group.set_position(partition, commit.position());
        cx.effects.note(Reason::StoresOffset { from, partition, offset });
        true
    }
}
