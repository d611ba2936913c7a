//! What an operator tells the store about its servers: their names, and where they are on the ring.

use std::sync::Arc;

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{Invalid, NodeId, Problem};
use serde::{Deserialize, Serialize};

use super::options::Options;
use crate::protocol::racks::AcrossRacks;
use crate::protocol::tokens::TokenRing;
use crate::protocol::{Algorithm, Node, Placement, PlacementError, RingPoint, Roster};

pub(crate) const NAME_CHARS_MAX: usize = 64;
const TOKENS_MAX: usize = 1_000;
/// That of a 32-bit hash.
const TOKEN_RANGE_MAX: u64 = 1 << 32;

/// The servers' names, tokens and racks. By default, a server's positions are hashes of its address.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default)]
#[non_exhaustive]
pub struct Topology {
    /// The name of each node, in order. The placement algorithm hashes it instead of the address, such as `n1`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub server_names: Vec<Arc<str>>,
    /// The nodes' positions on the ring, as with Cassandra's `initial_token`. The first token is n1's, the second n2's, and so
    /// on. Further tokens are assigned in the same order, starting again at n1. This option overrides `virtual_nodes`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = TOKENS_MAX)))]
    pub tokens: Vec<u64>,
    /// Tokens run from 0 to this number minus 1, and a key's hash is scaled to that range. 0 selects the first power of ten
    /// above all of `tokens` and `key_tokens`.
    #[serde(skip_serializing_if = "is_zero")]
    #[cfg_attr(feature = "schema", schemars(range(max = TOKEN_RANGE_MAX)))]
    pub token_range: u64,
    /// Keys that have a given token instead of their hash, to reproduce an example that uses another hash function.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = TOKENS_MAX)))]
    pub key_tokens: Vec<KeyToken>,
    /// The rack or zone of each node, in order. A key's replicas are then in distinct racks, if there are enough racks.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub racks: Vec<Arc<str>>,
}

/// A key with a given position on the ring.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct KeyToken {
    /// The key.
    pub key: Arc<str>,
    /// Its token.
    pub token: u64,
}

fn is_zero(number: &u64) -> bool {
    *number == 0
}

impl Topology {
    /// The text that is hashed for a node.
    pub fn name(&self, node: NodeId) -> String {
        self.server_names.get(node.index()).map_or_else(|| node.to_string(), |name| name.to_string())
    }

    /// How many tokens go around the ring.
    pub(crate) fn range(&self) -> u64 {
        let of_keys = self.key_tokens.iter().map(|given| given.token);
        let greatest = || self.tokens.iter().copied().chain(of_keys).max().unwrap_or(0);
        match self.token_range {
            0 => 10u64.saturating_pow(greatest().checked_ilog10().unwrap_or(0) + 1),
            range => range,
        }
    }

    /// The hash that a token stands for.
    pub(crate) fn position(&self, token: u64) -> u64 {
        ((u128::from(token) << 64) / u128::from(self.range())) as u64
    }

    /// Each token with its node.
    pub(crate) fn dealt(&self, nodes: u16) -> impl Iterator<Item = (u64, NodeId)> {
        self.tokens.iter().copied().zip((0..nodes).map(NodeId).cycle())
    }

    /// The token that replaces a key's hash.
    #[cfg(feature = "check")]
    pub(crate) fn token_of(&self, key: &str) -> Option<u64> {
        self.key_tokens.iter().find(|given| *given.key == *key).map(|given| given.token)
    }

    pub(crate) fn roster(&self, members: &[NodeId], options: &Options) -> Result<Roster, PlacementError> {
        let named = |node: &NodeId| Node::new(node.0, self.name(*node)).with_weight(options.weight(*node));
        Roster::new(members.iter().map(named))
    }

    /// The placement of these members of a cluster of `nodes`.
    pub(crate) fn place(
        &self,
        members: &[NodeId],
        nodes: u16,
        options: &Options,
    ) -> Result<Box<dyn Placement>, PlacementError> {
        let mut placement = if self.tokens.is_empty() {
            options.algorithm.build(&options.settings())?
        } else {
            let point = |(token, node)| RingPoint { position: self.position(token), node };
            let keys = self.key_tokens.iter().map(|it| (it.key.as_bytes().into(), self.position(it.token)));
            Box::new(TokenRing::new(self.dealt(nodes).map(point).collect(), keys.collect()))
        };
        if !self.racks.is_empty() {
            placement = Box::new(AcrossRacks { inner: placement, racks: self.racks.clone() });
        }
        placement.set_roster(self.roster(members, options)?)?;
        Ok(placement)
    }

    pub(super) fn problems(&self, nodes: u16, options: &Options) -> impl Iterator<Item = Invalid> {
        let problems = [
            ("server_names", self.name_problem(nodes)),
            ("tokens", self.token_problem(nodes, options)),
            ("token_range", Problem::of_range(self.token_range, 0, TOKEN_RANGE_MAX)),
            ("key_tokens", self.key_problem()),
            ("racks", self.rack_problem(nodes)),
        ];
        problems.into_iter().filter_map(|(field, problem)| Some(Invalid::new(field, problem?)))
    }

    fn name_problem(&self, nodes: u16) -> Option<Problem> {
        if self.server_names.len() > nodes.into() {
            return Some(Problem::MoreThanNodes);
        }
        let is_plain = |name: &Arc<str>| {
            (1..=NAME_CHARS_MAX).contains(&name.chars().count())
                && name.len() <= crate::protocol::NAME_BYTES_MAX
                && !name.contains(|it: char| it.is_control() || matches!(it, '\u{fdd0}'..='\u{fdef}'))
        };
        if !self.server_names.iter().all(is_plain) {
            return Some(Problem::custom(
                &format!("must have 1 to {NAME_CHARS_MAX} printable characters each"),
                &format!("中的每个名称必须有 1 到 {NAME_CHARS_MAX} 个可打印字符"),
            ));
        }
        // Scripts and tables still use the addresses, so a name cannot be that of another node.
        let mut taken: SortedSet<String> = (0..nodes).map(|node| NodeId(node).to_string()).collect();
        let mut names = (0..).map(NodeId).zip(&self.server_names);
        let (_, name) =
            names.find(|(node, name)| ***name != node.to_string() && !taken.insert(name.to_string()))?;
        Some(Problem::custom(
            &format!("has “{name}”, which already means another node"),
            &format!("中的“{name}”已经表示另一个节点"),
        ))
    }

    fn token_problem(&self, nodes: u16, options: &Options) -> Option<Problem> {
        let count = self.tokens.len();
        if count == 0 {
            return None;
        }
        if count > TOKENS_MAX {
            return Some(Problem::TooMany { count, most: TOKENS_MAX });
        }
        if count < nodes.into() {
            return Some(Problem::custom(
                &format!("must have a token for each of the {nodes} nodes"),
                &format!("必须为 {nodes} 个节点各提供一个令牌"),
            ));
        }
        if options.algorithm != Algorithm::Ring || options.weights.iter().any(|weight| *weight != 1) {
            return Some(Problem::custom(
                "needs the algorithm `ring`, without weights",
                "只能用于不带权重的 `ring` 算法",
            ));
        }
        let mut seen = SortedSet::new();
        if let Some(token) = self.tokens.iter().find(|token| !seen.insert(**token)) {
            return Some(Problem::custom(&format!("has {token} twice"), &format!("中的 {token} 出现了两次")));
        }
        self.tokens.iter().find_map(|token| self.range_problem(*token))
    }

    fn rack_problem(&self, nodes: u16) -> Option<Problem> {
        let is_complete = self.racks.is_empty() || self.racks.len() == usize::from(nodes);
        let are_short = self.racks.iter().all(|rack| rack.chars().count() <= NAME_CHARS_MAX);
        (!is_complete || !are_short).then(|| {
            Problem::custom(
                &format!(
                    "must have a name of at most {NAME_CHARS_MAX} characters for each of the {nodes} nodes"
                ),
                &format!("必须为 {nodes} 个节点各提供一个不超过 {NAME_CHARS_MAX} 个字符的名称"),
            )
        })
    }

    fn key_problem(&self) -> Option<Problem> {
        let count = self.key_tokens.len();
        if count > TOKENS_MAX {
            return Some(Problem::TooMany { count, most: TOKENS_MAX });
        }
        if count > 0 && self.tokens.is_empty() {
            return Some(Problem::custom("needs `tokens`", "需要同时设置 `tokens`"));
        }
        repeated_key(self.key_tokens.iter().map(|given| &given.key))
            .or_else(|| self.key_tokens.iter().find_map(|given| self.range_problem(given.token)))
    }

    fn range_problem(&self, token: u64) -> Option<Problem> {
        let range = self.token_range;
        if (1..=token).contains(&range) {
            return Some(Problem::custom(
                &format!(
                    "has the token {token}, but every token must be below `token_range`, which is {range}"
                ),
                &format!("中有令牌 {token}，但每个令牌都必须小于 `token_range`（当前为 {range}）"),
            ));
        }
        Problem::of_range(token, 0, TOKEN_RANGE_MAX - 1)
    }
}

pub(super) fn repeated_key<'a>(mut keys: impl Iterator<Item = &'a Arc<str>>) -> Option<Problem> {
    let mut seen = SortedSet::new();
    let key = keys.find(|key| !seen.insert(*key))?;
    Some(Problem::custom(&format!("has the key “{key}” twice"), &format!("中的键“{key}”出现了两次")))
}
