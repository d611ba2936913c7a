//! `make test` samples the long loops of a test, and `make soak` runs them whole.

/// Whether `SOAK` is set.
pub fn is_on() -> bool {
    std::env::var_os("SOAK").is_some_and(|value| !value.is_empty())
}

/// The count for `make test`, or the one for `make soak`.
pub fn count<T>(sampled: T, whole: T) -> T {
    if is_on() { whole } else { sampled }
}

/// The first of each protocol's scenarios and every fourth after it. `id` gives an item's name, such as `raft/calm`.
pub fn scenarios<T>(items: impl IntoIterator<Item = T>, id: fn(&T) -> &str) -> Vec<T> {
    let (mut protocol, mut position) = (String::new(), 0);
    let is_sampled = |item: &T| {
        let own = id(item).split('/').next().unwrap();
        position = if own == protocol { position + 1 } else { 0 };
        own.clone_into(&mut protocol);
        position % count(4, 1) == 0
    };
    items.into_iter().filter(is_sampled).collect()
}
