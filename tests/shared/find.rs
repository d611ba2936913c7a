//! Tests of `scene::find`.

use lamplight_lang::Units;
use lamplight_protocol::NodeId;
use lamplight_scene::{Command, Lang, Player, Selection};
use lamplight_sim::Address;

use crate::support::open;

#[test]
fn the_last_change_of_a_field_is_found_whichever_language_is_spoken() {
    for name in ["raft/leader-crash", "paxos/duel", "two-phase-commit/commit", "consistent-hashing/siblings"]
    {
        let found = [Lang::En, Lang::Zh, Lang::Zh.with_units(Units::Ms)].map(|lang| {
            let mut player = Player::new(open(name).ok().unwrap());
            player.set_glides(false);
            player.apply(Command::SeekTo(300), lang).unwrap();
            let node = NodeId(1);
            let seen = player.bench_mut().inspect(Selection::Party(Address::Node(node)), lang).unwrap();
            let changed = seen.fields.into_iter().map(|field| {
                player.apply(Command::SeekTo(300), lang).unwrap();
                player.apply(Command::LastChange { node, key: field.key.clone() }, lang).unwrap();
                (field.key, player.bench().cursor())
            });
            changed.collect::<Vec<_>>()
        });
        assert!(found[0].iter().any(|(_, cursor)| *cursor < 300), "{name}: {found:?}");
        assert!(found.iter().all(|one| *one == found[0]), "{name}: {found:?}");
    }
}

#[test]
fn what_people_call_a_refusal_finds_what_sentences_call_one() {
    let mut bench = open("raft/split-vote").ok().unwrap();
    bench.seek(200);
    let find = |word: &str| bench.find(word, (1, 200), true, Lang::En);
    let refusal = find("refuse");
    for word in ["reject", "Rejects", "rejected", "deny", "denied"] {
        assert_eq!(find(word), refusal, "{word}");
    }
    assert_eq!(find("efuses"), None);
    let told = bench.sentence(refusal.unwrap(), Lang::En).unwrap().text;
    assert!(told.contains("reject") && !told.contains("refuse"), "{told}");
}
