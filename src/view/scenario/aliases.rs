//! Other names that people use for a protocol. Lamplight reads them, and writes only the protocol's own name.

use crate::spelling::same_name;

/// Each alias with its protocol. `src/web/embed/protocol-aliases.json` has the same list, because the element chooses an
/// engine before any Rust code runs.
pub const ALIASES: [(&str, &str); 7] = [
    ("2pc", "two-phase-commit"),
    ("3pc", "three-phase-commit"),
    ("dynamo", "consistent-hashing"),
    ("glusterfs", "gluster"),
    ("kafka", "queue"),
    ("zk", "zab"),
    ("zookeeper", "zab"),
];

/// The protocol that an alias stands for. Any other name is returned as it is.
pub fn resolve(name: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| same_name(alias, name)).map_or(name, |(_, protocol)| protocol)
}

/// Whether `name` is this protocol's name or one of its aliases.
pub fn names(name: &str, protocol: &str) -> bool {
    same_name(name, protocol) || same_name(resolve(name), protocol)
}

/// The entry that `name` refers to. A protocol that is itself called `kafka` takes precedence over the alias.
pub fn find<'a, T>(among: &'a [T], name: &str, name_of: impl Fn(&T) -> &str) -> Option<&'a T> {
    let named = |name: &str| among.iter().find(|entry| same_name(name_of(entry), name));
    named(name).or_else(|| named(resolve(name)))
}

/// A scenario's name or address with the protocol's own name: `queue/kip-279` for `kafka/kip-279`.
pub fn resolve_scenario(id: &str) -> String {
    match id.split_once('/') {
        Some((protocol, rest)) => format!("{}/{rest}", resolve(protocol)),
        None => id.to_owned(),
    }
}
