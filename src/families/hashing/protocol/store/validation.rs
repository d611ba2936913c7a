//! Which options the store refuses, and why.

use std::sync::Arc;

use lamplight_protocol::key_value::TEXT_BYTES_MAX;
use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{NODES_MAX, NodeId, OptionError, Problem};

use super::options::{
    DURATION_US_MAX, INITIAL_DATA_MAX, INITIAL_KEYS_MAX, NAME_CHARS_MAX, Options, REPLICAS_MAX,
    TOKEN_RANGE_MAX, TOKENS_MAX, VECTOR_ENTRIES_MAX, VIRTUAL_NODES_MAX,
};
use crate::protocol::{Algorithm, NAME_BYTES_MAX, POINTS_MAX, PlacementError, WEIGHT_MAX};

impl Options {
    /// Everything that is wrong with these options in a cluster of `nodes`.
    pub(crate) fn errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut wrong = self.range_errors(nodes);
        let mut weights = self.weights.iter();
        let weight = weights.find_map(|weight| Problem::of_range((*weight).into(), 1, WEIGHT_MAX.into()));
        let problems = [
            ("weights", (self.weights.len() > nodes.into()).then_some(Problem::MoreThanNodes)),
            ("weights", weight),
            ("algorithm", self.algorithm_problem()),
            ("server_names", self.name_problem(nodes)),
            ("tokens", self.token_problem(nodes)),
            ("token_range", Problem::of_range(self.token_range, 0, TOKEN_RANGE_MAX)),
            ("key_tokens", self.key_problem()),
            ("racks", self.rack_problem(nodes)),
            ("spares", self.spare_problem(nodes)),
            ("initial_data", self.data_problem()),
        ];
        wrong.extend(problems.into_iter().filter_map(|(field, cause)| Some(OptionError::new(field, cause?))));
        // Building the placement finds the algorithm's own limits, but needs otherwise valid options.
        if wrong.is_empty() {
            wrong.extend(self.placement_problem(nodes).map(|problem| OptionError::new("algorithm", problem)));
        }
        wrong
    }

    fn range_errors(&self, nodes: u16) -> Vec<OptionError> {
        let mut wrong = Vec::new();
        let mut within = |field: &str, value: u64, low: u64, high: u64| {
            wrong.extend(Problem::of_range(value, low, high).map(|problem| OptionError::new(field, problem)));
        };
        within("nodes", u64::from(nodes), 1, u64::from(NODES_MAX));
        within("replicas", u64::from(self.replicas), 1, u64::from(REPLICAS_MAX));
        within("read_quorum", u64::from(self.read_quorum), 1, u64::from(self.replicas));
        within("write_quorum", u64::from(self.write_quorum), 1, u64::from(self.replicas));
        within("virtual_nodes", u64::from(self.virtual_nodes), 0, u64::from(VIRTUAL_NODES_MAX));
        within("initial_members", u64::from(self.initial_members), 0, u64::from(nodes));
        within("initial_keys", u64::from(self.initial_keys), 0, u64::from(INITIAL_KEYS_MAX));
        within("gossip_interval_us", self.gossip_interval_us, 1_000, DURATION_US_MAX);
        within("suspect_after_us", self.suspect_after_us, 1_000, DURATION_US_MAX);
        within("replica_timeout_us", self.replica_timeout_us, 1_000, DURATION_US_MAX);
        within("handoff_interval_us", self.handoff_interval_us, 1_000, DURATION_US_MAX);
        within("chunk_keys", u64::from(self.chunk_keys), 1, 1_024);
        within("compact_every_records", u64::from(self.compact_every_records), 0, 1_000_000);
        within("hinted_keys_max", u64::from(self.hinted_keys_max), 0, 1_000_000);
        within("vector_entries_max", u64::from(self.vector_entries_max), 0, VECTOR_ENTRIES_MAX);
        if self.tombstone_grace_us != 0 {
            within("tombstone_grace_us", self.tombstone_grace_us, 1_000, DURATION_US_MAX);
        }
        if self.anti_entropy_interval_us != 0 {
            within("anti_entropy_interval_us", self.anti_entropy_interval_us, 1_000, DURATION_US_MAX);
        }
        if self.read_load_factor_thousandths != 0 {
            within(
                "read_load_factor_thousandths",
                self.read_load_factor_thousandths.into(),
                1_001,
                1_000_000,
            );
        }
        wrong
    }

    fn algorithm_problem(&self) -> Option<Problem> {
        let is_weighted = self.weights.iter().any(|weight| *weight != 1);
        match self.algorithm {
            Algorithm::Jump => Some(Problem::OnlyLastLeaves),
            Algorithm::Anchor => Some(Problem::DependsOnOrder),
            Algorithm::BoundedLoads => Some(Problem::NeedsAllKeys),
            _ => (is_weighted && !self.algorithm.has_weights()).then_some(Problem::HasNoWeights),
        }
    }

    fn placement_problem(&self, nodes: u16) -> Option<Problem> {
        let all = Vec::from_iter((0..nodes).map(NodeId));
        Some(match self.placement(&all, nodes).err()? {
            PlacementError::TooManyPoints(points) => Problem::TooManyPoints { points, most: POINTS_MAX },
            _ => Problem::NoPlacement,
        })
    }

    fn name_problem(&self, nodes: u16) -> Option<Problem> {
        if self.server_names.len() > nodes.into() {
            return Some(Problem::MoreThanNodes);
        }
        let is_plain = |name: &Arc<str>| {
            (1..=NAME_CHARS_MAX).contains(&name.chars().count())
                && name.len() <= NAME_BYTES_MAX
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

    fn token_problem(&self, nodes: u16) -> Option<Problem> {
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
        if self.algorithm != Algorithm::Ring || self.weights.iter().any(|weight| *weight != 1) {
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

    fn spare_problem(&self, nodes: u16) -> Option<Problem> {
        if self.spares.len() > nodes.into() {
            return Some(Problem::MoreThanNodes);
        }
        if let Some(node) = self.spares.iter().find(|node| node.0 >= nodes) {
            return Some(Problem::NoSuchNode { node: node.0, nodes });
        }
        let has_no_member = (0..nodes).all(|node| !self.is_initial_member(NodeId(node)));
        (has_no_member && !self.spares.is_empty())
            .then(|| Problem::custom("must leave at least one member", "必须至少留下一个成员"))
    }

    fn data_problem(&self) -> Option<Problem> {
        let count = self.initial_data.len();
        if count > INITIAL_DATA_MAX {
            return Some(Problem::TooMany { count, most: INITIAL_DATA_MAX });
        }
        if self.initial_data.iter().any(|it| it.key.len().max(it.value.len()) > TEXT_BYTES_MAX) {
            return Some(Problem::custom(
                &format!("has a key or value of more than {TEXT_BYTES_MAX} bytes"),
                &format!("中有超过 {TEXT_BYTES_MAX} 字节的键或值"),
            ));
        }
        repeated_key(self.initial_data.iter().map(|entry| &entry.key))
    }
}

fn repeated_key<'a>(mut keys: impl Iterator<Item = &'a Arc<str>>) -> Option<Problem> {
    let mut seen = SortedSet::new();
    let key = keys.find(|key| !seen.insert(*key))?;
    Some(Problem::custom(&format!("has the key “{key}” twice"), &format!("中的键“{key}”出现了两次")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fields(options: &Options, nodes: u16) -> Vec<String> {
        options.errors(nodes).into_iter().map(|error| error.field).collect()
    }

    #[test]
    fn the_defaults_are_valid_for_every_size_that_is_allowed() {
        for nodes in [1, 2, 3, 10, NODES_MAX] {
            assert_eq!(Options::default().errors(nodes), [], "{nodes} nodes");
        }
        assert_eq!(fields(&Options::default(), 0), ["nodes"]);
        assert_eq!(fields(&Options::default(), NODES_MAX + 1), ["nodes"]);
    }

    #[test]
    fn everything_that_is_wrong_is_said_at_once() {
        let options = Options {
            read_quorum: 4,
            chunk_keys: 0,
            weights: vec![1, 0],
            algorithm: Algorithm::Jump,
            ..Options::default()
        };
        assert_eq!(fields(&options, 5), ["read_quorum", "chunk_keys", "weights", "algorithm"]);
    }

    #[test]
    fn a_placement_that_nodes_with_different_histories_would_see_differently_is_refused() {
        for algorithm in Algorithm::ALL {
            let expected: &[&str] = match algorithm {
                Algorithm::Jump | Algorithm::Anchor | Algorithm::BoundedLoads => &["algorithm"],
                _ => &[],
            };
            assert_eq!(fields(&Options { algorithm, ..Options::default() }, 5), expected, "{algorithm:?}");
        }
        let weighted = Options { algorithm: Algorithm::Modulo, weights: vec![2], ..Options::default() };
        assert_eq!(fields(&weighted, 5), ["algorithm"]);
        let points = Options { weights: vec![100_000], ..Options::default() };
        assert_eq!(fields(&points, 5), [] as [&str; 0], "1,600,000 points are allowed");
        let too_many = Options { weights: vec![1_000_000], ..Options::default() };
        assert_eq!(fields(&too_many, 5), ["algorithm"], "16,000,000 points are not");
    }
}
