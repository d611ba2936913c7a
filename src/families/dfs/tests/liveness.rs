//! HDFS recovers every file after faults end. Unlike in `lamplight check`, no client deletes a file that is stuck.

use std::sync::Arc;

use lamplight_check::Checkable;
use lamplight_dfs::Hdfs;
use lamplight_dfs::protocol::hdfs::{Answer, Command, Error};
use lamplight_protocol::{ClientId, Commands, NodeId};
use lamplight_sim::random::Stream;
use lamplight_sim::{Chaos, Cluster, Doer, Happening, Intervention, InterventionOf, Scratch, Step, Watcher};

struct LastAnswer(Option<Answer>);

impl Watcher<Hdfs> for LastAnswer {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Hdfs>, step: &Step<'_, Hdfs>) {
        assert_eq!(step.violation, None, "seed {}", cluster.seed());
        if let Happening::Answered { answer, .. } = step.happening {
            self.0 = Some(answer.clone());
        }
    }
}

struct Run {
    cluster: Cluster<Hdfs>,
    scratch: Scratch<Hdfs>,
    answer: LastAnswer,
}

impl Run {
    fn step(&mut self) {
        self.cluster.step(&mut self.scratch, &mut self.answer).unwrap();
    }

    fn act(&mut self, act: &InterventionOf<Hdfs>) -> bool {
        self.cluster.intervene(act, Doer::Person, &mut self.scratch, &mut self.answer).is_ok()
    }

    fn is_idle(&self, client: usize) -> bool {
        let client = &self.cluster.clients()[client];
        client.outstanding.is_none() && client.waiting.is_empty()
    }

    fn settle(&mut self) {
        let deadline_us = self.cluster.now_us() + 30_000_000;
        while !(0..3).all(|client| self.is_idle(client)) || Hdfs::unsettled(&self.cluster).is_some() {
            let cluster = &self.cluster;
            assert!(
                cluster.now_us() < deadline_us,
                "seed {}: {:?}",
                cluster.seed(),
                Hdfs::unsettled(cluster)
            );
            self.step();
        }
    }

    /// Whether one of three attempts at the command gets such an answer.
    fn gets(&mut self, command: &Command, is_expected: fn(&Answer) -> bool) -> bool {
        (0..3).any(|_| {
            assert!(self.act(&Intervention::Command { client: ClientId(0), command: command.clone() }));
            self.settle();
            self.answer.0.take().as_ref().is_some_and(is_expected)
        })
    }
}

#[test]
fn every_file_is_closed_and_readable_once_all_nodes_are_up() {
    sweep(100);
}

#[test]
#[ignore = "a long seed run"]
fn every_file_is_closed_and_readable_in_five_thousand_seeds() {
    sweep(5_000);
}

fn sweep(seeds: u64) {
    let mut checked = 0;
    for seed in 0..seeds {
        let mut random = Stream::new(seed, 0);
        let mut setup = Hdfs::draw_setup(3 + seed as u16 % 3, &mut random);
        // Otherwise, a crash can lose a closed file.
        setup.options.close_without_sync = false;
        setup.options.replace_datanode = seed % 2 == 1;
        let (nodes, network, disk) = (setup.nodes, setup.network, setup.disk);
        let chaos = Hdfs::fault_model(&setup).chaos;
        setup.chaos = Some(Chaos { corrupt_tail: 0, lose_disk: 0, disks_lost_max: 0, ..chaos });
        setup.workload = None;
        let cluster = Cluster::new(Arc::new(setup), seed);
        let mut run = Run { cluster, scratch: Scratch::default(), answer: LastAnswer(None) };
        let mut written = Vec::new();
        for client in (0..3).cycle().take(1_500) {
            let command = Hdfs::random_command(ClientId(client), 3, 3, random.source());
            if run.is_idle(client.into()) && !matches!(command, Command::Delete { .. }) {
                if let Command::Hflush { file, .. } | Command::Hsync { file, .. } = &command
                    && !written.contains(file)
                {
                    written.push(file.clone());
                }
                assert!(run.act(&Intervention::Command { client: ClientId(client), command }));
            }
            run.step();
        }
        assert!(run.act(&Intervention::Chaos { chaos: None }));
        assert!(run.act(&Intervention::Network { options: network }));
        assert!(run.act(&Intervention::Disk { node: None, options: disk }));
        // These are refused where there is nothing to repair.
        run.act(&Intervention::Heal);
        for node in (0..nodes).map(NodeId) {
            run.act(&Intervention::Restart { node });
            run.act(&Intervention::Resume { node });
        }
        run.settle();
        for file in written {
            let is_missing = |answer: &Answer| *answer == Answer::Failed(Error::NotFound);
            let (recover, read) = (Command::Recover { file: file.clone() }, Command::Read { file });
            if run.gets(&recover, |answer| *answer == Answer::Done) {
                assert!(
                    run.gets(&read, |answer| matches!(answer, Answer::Data(..))),
                    "seed {seed}: {read:?}"
                );
                checked += 1;
            } else {
                assert!(run.gets(&read, is_missing), "seed {seed}: {recover:?}");
            }
        }
    }
    assert!(checked >= 2 * seeds, "only {checked} files were created");
}
