//! An operator guesses the outcome at a blocked participant.

use lamplight_protocol::NodeId;
use lamplight_scene::scenario::Preset;
use lamplight_scene::word;
use lamplight_sim::{Intervention, Scripted};

use super::{Setup, crash_after, crash_before, preset};
use crate::protocol::{TwoPhaseCommit, TwoPhaseOperation};

const ROLLBACK: (u64, TwoPhaseOperation) =
    (250_000, TwoPhaseOperation::RollbackPrepared { transaction: None });

pub(super) fn presets() -> [Preset<TwoPhaseCommit>; 2] {
    [
        preset(
            "heuristic-decision",
            |l| word!(l, "An operator frees a blocked participant", "运维人员解除参与者的阻塞"),
            |l| {
                word!(
                    l,
                    "The coordinator is down, so an operator rolls the transfer back at bank A to free Alice's account. The coordinator returns without a commit record, so the guess was right.",
                    "协调者宕机，运维人员在银行 A 上回滚转账，以释放 Alice 的账户。协调者恢复后没有提交记录，因此猜对了。"
                )
            },
            || at_bank_a(crash_before(), &[ROLLBACK]),
        ),
        preset(
            "heuristic-damage",
            |l| word!(l, "The operator guesses wrong", "运维人员猜错了"),
            |l| {
                word!(
                    l,
                    "An operator rolls the transfer back at bank A, but the crashed coordinator had logged a commit. Bob receives 30 that Alice never paid, and bank A reports the damage.",
                    "运维人员在银行 A 上回滚转账，而崩溃的协调者已记录了提交。Bob 收到了 Alice 从未付出的 30，银行 A 报告数据不一致。"
                )
            },
            || {
                at_bank_a(
                    crash_after(),
                    &[ROLLBACK, (430_000, TwoPhaseOperation::Forget { transaction: None })],
                )
            },
        ),
    ]
}

fn at_bank_a(mut setup: Setup, operations: &[(u64, TwoPhaseOperation)]) -> Setup {
    for (at_us, operation) in operations.iter().copied() {
        let act = Intervention::Operation { node: NodeId(1), operation };
        setup.script.push(Scripted { at_us, from_leader: false, act });
    }
    setup.script.sort_by_key(|scripted| scripted.at_us);
    setup
}
