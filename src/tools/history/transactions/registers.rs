//! The order of a register's versions, as far as a [`Basis`] gives it.
//!
//! A write destroys the previous value, so the order is partial. Finding a serializable one is NP-complete
//! (Papadimitriou, JACM 1979).

use std::collections::BTreeMap;

use super::anomaly::{Basis, Reason};
use super::graph::{Graph, LAST_WRITE};
use super::inference::{Accesses, Inference, Read};
use crate::value::Value;

/// Adds the ww and rw edges of one key. Process and real-time order need no ww edges beside their own.
pub(super) fn infer<'a>(
    inference: &mut Inference<'a>,
    key: &'a Value,
    accesses: &Accesses<'a>,
    external: &[&Read<'a>],
) {
    let writers = inference.writers(accesses.writes.values());
    let graph = &mut inference.graph;
    let history = graph.history;
    let process = |index: usize| history.get(index).map(|transaction| transaction.process);
    let mut sessions = BTreeMap::<_, Vec<_>>::new();
    for writer in &writers {
        sessions.entry(process(*writer)).or_default().push(*writer);
    }
    let mut sessions = BTreeMap::from_iter(
        sessions.into_iter().map(|(process, own)| (process, graph.chain(own.into_iter()))),
    );
    let mut all = graph.chain(writers.iter().copied());
    let mut versions = BTreeMap::<_, Vec<&Read>>::new();
    for read in external {
        versions.entry(read.version()).or_default().push(read);
    }

    for (value, reads) in versions {
        let missed = |basis| Reason::Rw { key, value, next: LAST_WRITE, basis };
        let Some(write) = accesses.writes.get(value) else {
            reads.iter().for_each(|read| graph.link_all(read.by, &mut all, None, missed(Basis::Initial)));
            continue;
        };
        let written = graph.end(write.by);
        let known = reads.iter().filter_map(|read| graph.end(read.by)).chain(written).min();
        // A second one is a lost update, which every model with rw edges forbids.
        let update = reads.iter().find(|read| read.is_update);
        for read in &reads {
            graph.link_all(read.by, &mut all, known, missed(Basis::Realtime));
            if let Some(session) = sessions.get_mut(&process(write.by)).filter(|_| written.is_some()) {
                graph.link_all(read.by, session, written, missed(Basis::Process));
            }
            // Writes follow reads. The opposite order would be G1c, and Maelstrom assumes this under any model.
            if let Some(update) = update {
                graph.link(read.by, update.by, missed(Basis::Read));
            }
            if read.is_update {
                graph.link(
                    write.by,
                    read.by,
                    Reason::Ww { key, value, next: LAST_WRITE, basis: Basis::Read },
                );
            }
        }
    }

    let writes = writers.into_iter().map(|writer| Sighting { by: writer, writer, read: None });
    let reads = external.iter().filter_map(|read| {
        let writer = accesses.writes.get(read.version())?.by;
        Some(Sighting { by: read.by, writer, read: Some(read.version()) })
    });
    let mut sightings = Vec::from_iter(writes.chain(reads));
    sightings.sort_by_key(|it| process(it.by));
    for session in sightings.chunk_by(|a, b| process(a.by) == process(b.by)) {
        link_sightings(graph, key, session, Basis::SeenByProcess);
    }
    link_sightings(graph, key, &sightings, Basis::SeenInRealtime);
}

/// A transaction wrote or read the version of `writer`.
struct Sighting<'a> {
    by: usize,
    writer: usize,
    read: Option<&'a Value>,
}

/// A version precedes every other one that is seen after it. Its readers are linked only to the one that was known
/// first, which suffices to find a stale read of one key (the zones of Gibbons and Korach, SIAM J. Comput. 1997).
fn link_sightings<'a>(graph: &mut Graph<'a>, key: &'a Value, sightings: &[Sighting<'a>], basis: Basis) {
    let mut by_writer = BTreeMap::<_, Vec<_>>::new();
    for sighting in sightings {
        by_writer.entry(sighting.writer).or_default().push(sighting);
    }
    let versions = BTreeMap::from_iter(by_writer.into_iter().filter_map(|(writer, seen)| {
        let known = seen.iter().filter_map(|it| graph.end(it.by)).min()?;
        Some(((known, writer), seen))
    }));
    let start = |sighting: &&Sighting| graph.history.get(sighting.by).map(|it| it.start);
    let mut last_starts =
        BTreeMap::from_iter(versions.iter().map(|(id, seen)| (*id, seen.iter().filter_map(start).max())));
    for ((known, writer), seen) in versions {
        while let Some((&other, &last_start)) = last_starts.iter().find(|((_, other), _)| *other != writer) {
            if last_start > Some(known) {
                for (reader, value) in seen.iter().filter_map(|it| Some((it.by, it.read?))) {
                    graph.link(reader, other.1, Reason::Rw { key, value, next: LAST_WRITE, basis });
                }
                break;
            }
            // The remaining versions were known even later.
            last_starts.remove(&other);
        }
    }
}
