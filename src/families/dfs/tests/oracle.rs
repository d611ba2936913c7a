//! Replays the transcripts that `oracle/record` wrote.

use std::sync::Arc;

use lamplight_dfs::Hdfs;
use lamplight_dfs::protocol::gluster::placement_hash;
use lamplight_dfs::protocol::hdfs::{Answer, Chunk, Error, ReplicaState};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::{Cluster, ClusterSetup, Doer, Happening, Intervention, Scratch, Step, Unsynced, Watcher};
use serde_json::{Value, json};

/// The first line has the software's version.
fn lines(transcript: &str) -> impl Iterator<Item = Value> {
    transcript.lines().skip(1).map(|line| serde_json::from_str(line).unwrap())
}

#[test]
fn glusterfs_computes_the_same_hashes() {
    let same = lines(include_str!("../oracle/gluster.ndjson")).map(|line| {
        assert_eq!(json!(placement_hash(line["name"].as_str().unwrap().as_bytes())), line["hash"], "{line}");
    });
    assert_eq!(same.count(), 200);
}

struct LastAnswer(Option<Answer>);

impl Watcher<Hdfs> for LastAnswer {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, _: &Cluster<Hdfs>, step: &Step<'_, Hdfs>) {
        assert_eq!(step.violation, None);
        if let Happening::Answered { answer, .. } = step.happening {
            self.0 = Some(answer.clone());
        }
    }
}

#[test]
fn hdfs_gives_the_same_results_stamps_and_replicas() {
    // The middle of the pipeline n4, n6, n5.
    const MIDDLE: NodeId = NodeId(5);
    let mut setup = ClusterSetup::<Hdfs> { nodes: 6, clients: 2, ..ClusterSetup::default() };
    setup.options.writers = 2;
    // The recorded cluster has the replacement policy NEVER.
    setup.options.replace_datanode = false;
    setup.client.timeout_us = 30_000_000;
    let (mut cluster, mut scratch, mut seen) =
        (Cluster::new(Arc::new(setup), 1), Scratch::default(), LastAnswer(None));
    let (mut disks, mut compared) = (vec![Vec::new(); 6], 0);
    let mut settle = |cluster: &mut Cluster<Hdfs>, act: Option<_>| {
        if let Some(act) = act {
            cluster.intervene(&act, Doer::Person, &mut scratch, &mut seen).unwrap();
        }
        let until_us = cluster.now_us() + 2_000_000;
        while cluster.now_us() < until_us {
            cluster.step(&mut scratch, &mut seen).unwrap();
        }
        seen.0.take()
    };
    settle(&mut cluster, None);
    for line in lines(include_str!("../oracle/hdfs.ndjson")) {
        let (verb, text) = (line["verb"].as_str().unwrap(), line["text"].as_str().unwrap());
        let act = match verb {
            // The real DataNode's process stops, and its machine keeps the page cache.
            "stop-middle" => Intervention::Crash { node: MIDDLE, unsynced: Unsynced::Kept, unsent: 0 },
            "start-middle" => Intervention::Restart { node: MIDDLE },
            _ => Intervention::Command {
                client: ClientId(line["writer"].as_u64().unwrap() as u16),
                command: Hdfs::parse_command(&format!("{verb} log {text}"), Lang::En).unwrap(),
            },
        };
        let result = match settle(&mut cluster, Some(act)) {
            Some(Answer::Data(_, text)) => text,
            Some(Answer::Failed(Error::Busy)) => "busy".to_owned(),
            Some(Answer::Failed(_)) => "failed".to_owned(),
            None if !verb.ends_with("middle") => panic!("no response to {line}"),
            _ => "ok".to_owned(),
        };
        assert_eq!(result, line["result"], "{line}");
        for (disk, node) in disks.iter_mut().zip(cluster.nodes()) {
            let Some(node) = node else { continue };
            *disk = Vec::from_iter(node.replicas().map(|replica| {
                let state = if replica.state == ReplicaState::Finalized { "finalized" } else { "rbw" };
                format!("{} {} {state} {}", replica.id.0, replica.stamp, Chunk::text(&replica.chunks))
            }));
        }
        // The real writer sees its TCP connection close, and recovers at once. This one recovers at its next packet.
        if verb != "stop-middle" {
            let mut replicas = disks.concat();
            replicas.sort();
            assert_eq!(json!(replicas), line["replicas"], "{line}");
            compared += 1;
        }
    }
    assert_eq!(compared, 15);
}
