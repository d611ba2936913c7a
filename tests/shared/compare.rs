//! Tests of `scene::compare`.

use lamplight_lang::Lang;
use lamplight_protocol::NodeId;
use lamplight_sim::{Intervention, Unsynced};

use crate::support::open;

#[test]
fn branches_differ_in_the_same_rows_whichever_language_is_spoken() {
    for name in ["raft/calm", "multi-paxos/calm", "three-phase-commit/commit", "consistent-hashing/siblings"]
    {
        let mut bench = open(name).ok().unwrap();
        bench.seek(200);
        bench.seek(30);
        let crash = Intervention::Crash { node: NodeId(1), unsynced: Unsynced::Torn, unsent: 0 };
        bench.act(crash, Lang::En).unwrap();
        bench.seek(90);
        let [rows, in_chinese] = Lang::ALL.map(|lang| {
            let differences = bench.compare(0, lang).unwrap().differences;
            differences.into_iter().map(|one| (one.address, one.key)).collect::<Vec<_>>()
        });
        assert!(rows.len() > 2, "{name}: {rows:?}");
        assert_eq!(rows, in_chinese, "{name}");
    }
}
