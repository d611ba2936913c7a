//! Stories follow a block.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::hdfs::{Answer, Command, Hdfs, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Hdfs>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Receives { block, .. }
            | R::Acknowledged { block, .. }
            | R::UpdatesPipeline(block, _)
            | R::CommitsRecovery(block)
            | R::ChoosesLength(block)
            | R::DeletesReplica(block)
            | R::StoresCopy(block),
        ) => vec![Kind::Block.of(&block.id)],
        Clue::Reason(
            R::Rots(block)
            | R::CannotServe(block)
            | R::DetectsCorruption(block, _)
            | R::HasRead { block, .. },
        ) => vec![Kind::Block.of(&block)],
        Clue::Violation(
            V::PipelineAck { block, .. }
            | V::Durability { block, .. }
            | V::Visibility { block, .. }
            | V::ReplicaAgreement { block, .. }
            | V::MonotonicStamps { block, .. },
        ) => vec![Kind::Block.of(block)],
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Hdfs>, names: &dyn Names) -> Option<String> {
    let Harm::Response(wrong) = harm else { return None };
    let (Command::Read { file }, Answer::Data(read, data)) = (wrong.command, wrong.answer) else {
        return None;
    };
    let sync = wrong
        .last_write(|command, _| matches!(command, Command::Hsync { file: other, .. } if other == file))?;
    let (Command::Hsync { text, .. }, Answer::Written { inode, offset }) = sync else { return None };
    let is_there = data.get(usize::from(*offset)..).is_some_and(|rest| rest.starts_with(text));
    (inode == read && !is_there).then(|| {
        say!(
            names.lang(),
            "Acknowledged data is missing: client {} reads file {file} without the synced “{text}”.",
            "已确认的数据不见了：客户端 {} 读到的文件 {file} 缺少已同步的“{text}”。",
            names.party(wrong.client)
        )
    })
}
