//! Compares what clients are told with what the bricks log, without the mounts' own account of either.

use std::collections::{BTreeMap, VecDeque};

use lamplight_check::evidence;
use lamplight_check::node_step::NodeStep;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{ClientId, EffectBody, NodeId, NodeSet};
use lamplight_sim::{Address, Cluster, Happening, Step};

use super::volume::{is_quorum, place, stores_data};
use crate::check::rule_names::ACKNOWLEDGED_WRITE;
use crate::protocol::Word;
use crate::protocol::gluster::{Answer, Command, Fop, Gluster, Message, Record};

/// How many texts of one file are remembered.
const TEXTS_MAX: usize = 256;

/// The bricks' capacity bounds the files.
#[derive(Default)]
pub(super) struct Writes {
    files: BTreeMap<Word, File>,
    commands: BTreeMap<ClientId, InFlight>,
}

#[derive(Default)]
struct File {
    /// Each text that a brick stored for a mount, and the step. The latest comes first.
    texts: VecDeque<(Word, u32)>,
    /// The latest step at which a write began that has been acknowledged.
    replaced_before: u32,
}

/// A client's command, and what the bricks have logged since it began.
#[derive(Default)]
struct InFlight {
    file: Word,
    text: Option<Word>,
    began: u32,
    replaced_before: u32,
    holders: NodeSet,
    /// By the position of the blamed brick.
    accusers: [NodeSet; 3],
}

impl Writes {
    fn follow(&mut self, step: &NodeStep<'_, Gluster>) {
        for effect in step.effects {
            let EffectBody::Append { record: Record::File(name, copy) } = &effect.body else { continue };
            if matches!(step.message(), Some((from, Message::Fop(_, Fop::Write(_)))) if from.0 < step.options.mounts)
            {
                let texts = &mut self.files.entry(*name).or_default().texts;
                texts.push_front((copy.content.text, step.index));
                texts.truncate(TEXTS_MAX);
            }
            for command in self.commands.values_mut().filter(|command| command.file == *name) {
                if command.text == Some(copy.content.text) {
                    command.holders.insert(step.id);
                }
                for (accusers, _) in
                    command.accusers.iter_mut().zip(copy.pending).filter(|(_, count)| *count > 0)
                {
                    accusers.insert(step.id);
                }
            }
        }
    }
}

impl StepChecker<Gluster> for Writes {
    fn rule(&self) -> CheckedRule {
        ACKNOWLEDGED_WRITE
    }

    fn step(&mut self, cluster: &Cluster<Gluster>, step: &Step<'_, Gluster>) -> Option<String> {
        let Address::Client(client) = step.party? else {
            self.follow(&NodeStep::of(cluster, step)?);
            return None;
        };
        let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
        match step.happening {
            Happening::Ask { command, retries: 0, .. } => {
                let (file, text) = match command {
                    Command::Write { file, text } => (Word::new(file)?, Word::new(text)),
                    Command::Read { file } => (Word::new(file)?, None),
                };
                let replaced_before = self.files.get(&file).map_or(0, |file| file.replaced_before);
                self.commands.insert(
                    client,
                    InFlight { file, text, began: step.index, replaced_before, ..InFlight::default() },
                );
                None
            }
            Happening::Answered { answer: Answer::Written, .. } => {
                let InFlight { file, began, holders, accusers, .. } = self.commands.remove(&client)?;
                self.files
                    .entry(file)
                    .and_modify(|file| file.replaced_before = began.max(file.replaced_before));
                let is_blamed = |brick: NodeId| {
                    accusers.get(place(brick, options)).is_some_and(|by| is_quorum(*by, options))
                };
                let missed = options.set_of(file, nodes).without(holders);
                let brick = missed.iter().find(|brick| stores_data(*brick, options) && !is_blamed(*brick))?;
                Some(evidence!(
                    "{client}'s write of {file} was acknowledged, but {brick} missed it and no quorum blames {brick}",
                    "{client} 对 {file} 的写入已确认，但 {brick} 错过了它，而把 {brick} 标记为待修复的 brick 不足法定人数"
                ))
            }
            Happening::Answered { answer: Answer::Data(data), .. } if options.quorum => {
                let InFlight { file, replaced_before, .. } = self.commands.remove(&client)?;
                let (_, stored) = self.files.get(&file)?.texts.iter().find(|(text, _)| text == data)?;
                (*stored < replaced_before).then(|| {
                    evidence!(
                        "{client} read “{data}” from {file}, which an acknowledged write had replaced",
                        "{client} 从 {file} 读到“{data}”，但它早已被一次已确认的写入取代"
                    )
                })
            }
            _ => None,
        }
    }
}
