//! Every hit returns the row of a valid fill that has neither expired nor been deleted. This rule uses only messages
//! and clocks, whereas the monitor takes the TTL and the age from the cache node.

use std::collections::{BTreeMap, VecDeque};

use lamplight_check::node_step::{NodeModel, NodeStep, Stop};
use lamplight_check::require;
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::{Input, NodeId};

use super::rule_names::HITS;
use crate::protocol::{Cache, Key, Lookup, Message, Mode, Operation, Row};

const LEASES_MAX: usize = 1_024;

#[derive(Default)]
pub(super) struct Hits {
    /// The rows that each key was filled with since its last delete, and when each expires by the node's clock.
    /// Without a TTL, only the simulator's limit on steps bounds them.
    fills: BTreeMap<Key, Vec<(Row, u64)>>,
    /// Its latest leases, newest first, and whether a delete or a restart has revoked each.
    leases: VecDeque<(Key, u64, bool)>,
    invalidated: u64,
}

impl Hits {
    fn delete(&mut self, key: Key) {
        self.fills.remove(&key);
        self.leases.iter_mut().for_each(|(other, _, is_revoked)| *is_revoked |= *other == key);
    }
}

fn lifetime_us(ttl_us: u64) -> u64 {
    if ttl_us == 0 { u64::MAX } else { ttl_us }
}

impl NodeModel<Cache> for Hits {
    /// The longest lifetime that each node was ever set to give its fills. A fill can arrive after the setting has changed.
    type Shared = BTreeMap<NodeId, u64>;

    const RULE: CheckedRule = HITS;
    const CHECKS_DISKS: bool = false;

    fn start(
        step: &mut NodeStep<'_, Cache>,
        earlier: Option<Self>,
        longest: &mut Self::Shared,
    ) -> Result<Option<Self>, Stop> {
        longest.entry(step.id).or_insert(lifetime_us(step.options.ttl_us));
        let leases =
            earlier.unwrap_or_default().leases.iter().map(|&(key, token, _)| (key, token, true)).collect();
        // Dirty rows do not expire.
        Ok((step.options.mode != Mode::WriteBehind).then(|| Hits { leases, ..Hits::default() }))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Cache>, longest: &mut Self::Shared) -> Result<(), Stop> {
        if let Some(&Input::Operation(Operation::Ttl(ms))) = step.input {
            longest.entry(step.id).and_modify(|us| *us = lifetime_us(u64::from(ms) * 1_000).max(*us));
        }
        let now_us = step.clock_us();
        let longest_us = |filler: NodeId| longest.get(&filler).copied().unwrap_or(u64::MAX);
        let mut fill = |key: Key, row: Row, for_us: u64| {
            let (fills, expires_us) = (self.fills.entry(key).or_default(), now_us.saturating_add(for_us));
            fills.retain(|&(other, until_us)| until_us >= now_us && (other != row || until_us > expires_us));
            fills.push((row, expires_us));
        };
        match step.message() {
            Some((_, &Message::Delete(_, key, None))) => self.delete(key),
            Some((_, Message::Invalidate(position, keys))) if *position > self.invalidated => {
                self.invalidated = *position;
                keys.iter().for_each(|key| self.delete(*key));
            }
            Some((_, &Message::Set(key, _, Some(token), _))) if self.leases.contains(&(key, token, true)) => {
            }
            Some((_, Message::Set(_, _, None, _))) if step.options.leases => {}
            Some((from, &Message::Set(key, row, _, ttl_us))) => {
                fill(key, row, lifetime_us(ttl_us).min(longest_us(from)))
            }
            Some((_, &Message::Row(_, key, row, _))) => fill(key, row, longest_us(step.id)),
            Some((_, Message::Rows(_, rows))) => {
                rows.iter().for_each(|&(key, row)| fill(key, row, longest_us(step.id)))
            }
            _ => {}
        }
        for (_, sent) in step.sends() {
            if let Message::Lookup(_, key, Lookup::Lease(token)) = *sent {
                require!(
                    !self.leases.contains(&(key, token, true)),
                    "grants a revoked token for {key} again, so a delayed fill would be accepted",
                    "再次发放了 {key} 已撤销的令牌，迟到的回填因此会被接受"
                );
                self.leases.push_front((key, token, false));
                self.leases.truncate(LEASES_MAX);
            }
            if let Message::Lookup(_, key, Lookup::Hit(row)) | Message::Row(_, key, row, true) = sent {
                let mut fills = self.fills.get(key).into_iter().flatten();
                require!(
                    fills.any(|(filled, until_us)| filled == row && *until_us >= now_us),
                    "serves {key} {row}, although it has received no valid fill of that row within the TTL and since the key's last delete",
                    "返回了缓存的 {key} {row}，但它在 TTL 之内、上次删除之后没有收到过该行的有效回填"
                );
            }
        }
        Ok(())
    }
}
