//! The keys that have an acknowledged write on no disk.

use std::any::Any;

use lamplight_protocol::NodeSet;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Fact, Fault, Words, listed};
use lamplight_scene::{say, word};

use super::Reach;
use crate::protocol::store::Server;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Loss {
    pub keys: usize,
    /// The lost disks that had those writes.
    pub disks: NodeSet,
}

impl Loss {
    pub(super) fn of(reach: &Reach<'_>) -> Option<Loss> {
        let mut loss = Loss { keys: 0, disks: NodeSet::EMPTY };
        for (place, versions) in reach.moment.cluster.monitor().keys() {
            let lost = versions
                .filter(|it| it.is_acknowledged && reach.holders(place, &it.dot, it.holders).is_empty());
            if let Some(disks) = lost.map(|it| it.holders.union(it.lost)).reduce(NodeSet::union) {
                loss = Loss { keys: loss.keys + 1, disks: loss.disks.union(disks) };
            }
        }
        (loss.keys > 0).then_some(loss)
    }

    pub(super) fn faults(self) -> Vec<Fault> {
        self.disks.iter().map(Fault::LostDisk).collect()
    }
}

impl Fact<Server> for Loss {
    fn words(&self, is_new: bool, names: &dyn Names) -> Words {
        let (lang, keys, nodes) = (names.lang(), self.keys, listed(self.disks.iter(), names));
        let (are, remain, were, their) = match keys {
            1 => ("key is", "key remains", "key was", "its"),
            _ => ("keys are", "keys remain", "keys were", "their"),
        };
        let sentence = match is_new {
            true => say!(lang, "{keys} {are} lost", "{keys} 个键丢失了"),
            false => say!(lang, "{keys} {remain} lost", "此前丢失的 {keys} 个键无法找回"),
        };
        let copies = if self.disks.len() == 1 { "copy was on the disk" } else { "copies were on the disks" };
        Words::new(word!(lang, "keys lost", "键已丢失"), sentence)
            .detail(say!(lang, "{their} only {copies} of {nodes}", "仅有的副本就在 {nodes} 的磁盘上"))
            .headline(say!(lang, "{keys} {were} lost with a disk.", "{keys} 个键已随磁盘丢失。"), Tone::Bad)
            .about(self.disks.iter())
            .explained(say!(
                lang,
                "Hashing only decides where a key belongs. A key survives the loss of a disk only if another server has a copy, which is what replicas are for.",
                "哈希只决定键放在哪里。只有别的服务器也存有副本，键才能在磁盘丢失后幸存，这正是多副本的用途。"
            ))
    }

    fn repeats(&self, earlier: &dyn Any) -> bool {
        earlier.downcast_ref::<Loss>().is_some_and(|earlier| self.keys <= earlier.keys)
    }
}
