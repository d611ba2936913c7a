//! Every move of a reader ends in a true verdict. The checks send their own reads to copies of the run.

use lamplight_hashing::PROTOCOLS;
use lamplight_hashing::protocol::store::{Options, Place, Ring};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::{Action, Lang, Workbench};
use lamplight_sim::random::Stream;
use lamplight_testkit::moves::{Claim, Monkey, Seen};

/// A larger store is checked with a sample of this many keys.
const KEYS_READ_MAX: usize = 12;

fn command(stream: &mut Stream) -> String {
    let key = ["melon", "pepper", "cart", "user:2"][stream.between(0, 3) as usize];
    match stream.between(0, 7) {
        0..=3 => format!("get {key}"),
        4 | 5 => format!("update {key} {}", stream.between(2, 9)),
        6 => format!("put {key} {}", stream.between(2, 9)),
        _ => format!("delete {key}"),
    }
}

fn options(seen: &Seen) -> Options {
    let file: serde_json::Value = serde_json::from_str(&seen.now.json()).unwrap();
    serde_json::from_value(file["setup"]["options"].clone()).unwrap()
}

fn nodes(text: &str) -> Vec<NodeId> {
    let names = text.split(|it: char| !it.is_alphanumeric()).filter_map(|name| name.strip_prefix('n'));
    names.filter_map(|number| Some(NodeId(number.parse::<u16>().ok()? - 1))).collect()
}

fn is(number: impl ToString, text: &str) -> bool {
    number.to_string() == text
}

fn result(seen: &mut Seen) -> Option<String> {
    let client = seen.client().filter(|_| seen.is_answered())?;
    Some(seen.fact(&client, "result"))
}

/// A scenario's own commands may follow the reader's.
fn result_fits(seen: &mut Seen, fits: impl Fn(&str) -> bool) -> bool {
    result(seen).is_some_and(|result| fits(&result) || seen.has_timed_actions())
}

fn keys(run: &dyn Workbench) -> Vec<String> {
    run.circle().iter().flat_map(|circle| &circle.placed.keys).map(|key| key.name.to_string()).collect()
}

fn members(run: &dyn Workbench) -> Vec<NodeId> {
    run.circle().unwrap().placed.members.now.clone()
}

fn ring(members: &[NodeId], seen: &Seen) -> Ring {
    let file: serde_json::Value = serde_json::from_str(&seen.now.json()).unwrap();
    Ring::new(members, serde_json::from_value(file["setup"]["nodes"].clone()).unwrap(), &options(seen))
}

fn belongs(seen: &mut Seen, texts: &[&str]) -> bool {
    let ring = ring(&members(seen.now.as_ref()), seen);
    ring.owners(&Place::of(&texts[0].into()), &options(seen)) == nodes(texts[1])
}

fn comes_true(run: &mut dyn Workbench, condition: &str, steps: u32) -> bool {
    let condition = run.condition(condition).unwrap();
    run.until(&condition, run.cursor() + 1, steps).map(|step| run.seek(step)).is_some()
}

/// How many of a sample of the keys a read finds, and how many it has tried. `None` if the scenario would interfere.
fn readable(seen: &mut Seen) -> Option<(usize, usize)> {
    if seen.has_timed_actions() || seen.now.clients() == 0 || seen.now.conditions().workload.is_some() {
        return None;
    }
    let all = keys(seen.now.as_ref());
    let sample = Vec::from_iter(all.iter().step_by(all.len().div_ceil(KEYS_READ_MAX).max(1)));
    let answered = seen.fact("c1", "answered");
    let is_found = |key: &&&String| {
        let mut run = seen.now.copy().unwrap();
        run.act(Action::Command { client: ClientId(0), command: format!("get {key}") }, Lang::En)
            .ok()
            .unwrap();
        comes_true(run.as_mut(), &format!("c1.answered > {answered}"), 1_000)
    };
    Some((sample.iter().filter(is_found).count(), sample.len()))
}

fn is_all_readable(seen: &mut Seen, _: &[&str]) -> bool {
    readable(seen).is_none_or(|(found, tried)| found == tried)
}

fn are_unavailable(seen: &mut Seen, texts: &[&str]) -> bool {
    let (count, all): (usize, usize) = (texts[0].parse().unwrap(), keys(seen.now.as_ref()).len());
    // A key that only a removed server has is answered with “not found”.
    let is_exact = !seen.now.json().contains("remove");
    (1..=all).contains(&count)
        && readable(seen).is_none_or(|(found, tried)| {
            !is_exact || if tried == all { all - found == count } else { tried - found <= count }
        })
}

/// Once every node has restarted, the monitor knows each lost disk.
fn lost_writes(seen: &Seen) -> usize {
    let mut run = seen.now.copy().unwrap();
    (0..run.nodes()).for_each(|node| drop(run.act(Action::Restart { node: NodeId(node) }, Lang::En)));
    let lost = run.cluster_facts().into_iter().find(|fact| fact.key == "lost").unwrap();
    lost.value.to_string().parse().unwrap()
}

/// A key may have lost several siblings.
fn has_lost(seen: &mut Seen, texts: &[&str]) -> bool {
    (1..=lost_writes(seen)).contains(&texts.first().map_or(1, |count| count.parse().unwrap()))
}

/// Checks the end of a clause, such as `n2 and n3` with `are down`.
fn are_out(seen: &mut Seen, listed: &str, state: &str) -> bool {
    let stage = seen.now.stage(Lang::En);
    let is_out = |node: &NodeId| {
        let party = &stage.parties[node.index()];
        let is_cut = stage.cuts.iter().any(|cut| [cut.from, cut.to].contains(&party.address));
        let is_behind = || {
            let json = seen.now.json();
            ["lose_disk", "remove", "join", "leave"].iter().any(|change| json.contains(change))
        };
        match state.split_once(' ').unwrap().1 {
            "down" => !party.up,
            "paused" => party.paused,
            "cut off" => party.up && is_cut,
            "not caught up" => party.up && is_behind(),
            "answer" => !party.up || party.paused || is_cut || is_behind(),
            _ => false,
        }
    };
    !nodes(listed).is_empty() && nodes(listed).iter().all(is_out)
}

fn ends_with_out(seen: &mut Seen, texts: &[&str]) -> bool {
    let [.., listed, state] = texts else { return false };
    are_out(seen, listed, state)
}

/// The same for `n2 and n3 are down`.
fn is_clause_out(seen: &mut Seen, clause: &str) -> bool {
    let at =
        [" is ", " are ", " has ", " have ", " cannot "].iter().find_map(|verb| clause.find(verb)).unwrap();
    are_out(seen, &clause[..at], &clause[at + 1..])
}

fn lacks_quorum(seen: &mut Seen, texts: &[&str]) -> bool {
    let options = options(seen);
    let needed = if texts[0] == "read" { options.read_quorum } else { options.write_quorum };
    let left = usize::from(options.replicas).saturating_sub(nodes(texts[3]).len());
    is(needed, texts[1])
        && is(options.replicas, texts[2])
        && left < needed.into()
        && is_clause_out(seen, texts[3])
}

fn have_moved(seen: &mut Seen, texts: &[&str]) -> bool {
    let [.., moved, all] = texts else { return false };
    let (options, before, now) = (options(seen), members(seen.before.as_ref()), members(seen.now.as_ref()));
    let rings = [&before, &now].map(|members| ring(members, seen));
    let lists = keys(seen.now.as_ref())
        .into_iter()
        .map(|key| rings.each_ref().map(|ring| ring.owners(&Place::of(&key.as_str().into()), &options)));
    let (gained, copies) = lists.fold((0, 0), |(gained, copies), [old, new]| {
        (gained + new.iter().filter(|node| !old.contains(node)).count(), copies + new.len())
    });
    has_happened(seen, texts[0]) && is(gained, moved) && is(copies, all)
}

/// Checks a change of the members, such as `n4 has left`.
fn has_happened(seen: &Seen, event: &str) -> bool {
    let (before, now) = (members(seen.before.as_ref()), members(seen.now.as_ref()));
    let is_named = nodes(event).iter().all(|node| {
        now.contains(node) == event.ends_with("has joined") && before.contains(node) != now.contains(node)
    });
    before != now && is_named
}

fn is_blocked(seen: &mut Seen, node: &str, status: &str) -> bool {
    let goes_on = format!("{node} is up and not {node} {status}");
    (seen.holds(&format!("{node} is down or {node} {status}")))
        && (seen.has_timed_actions() || !seen.comes_true(&goes_on))
}

fn cannot(seen: &mut Seen, texts: &[&str]) -> bool {
    match texts[1] {
        "finish joining" => is_blocked(seen, texts[0], "joins"),
        "finish leaving" => is_blocked(seen, texts[0], "leaves"),
        "refill its disk" => is_blocked(seen, texts[0], "refills"),
        "take over its new keys" => {
            seen.holds(&format!("{0} is a member and {0}.ring_version > 0", texts[0]))
        }
        _ => false,
    }
}

fn was_wiped(seen: &Seen) -> bool {
    seen.now.json().contains("lose_disk")
}

const CLAIMS: &[Claim] = &[
    ("Your write is stored", |seen, _| result_fits(seen, |result| result == "written")),
    ("Your delete is stored", |seen, _| result_fits(seen, |result| result == "written")),
    ("Your write is refused", |seen, _| result_fits(seen, |result| result == "too many siblings")),
    ("the key has too many concurrent versions", |seen, _| seen.count("{}.conflicts > 0") > 0),
    ("Your read returns “{}”", |seen, texts| {
        result_fits(seen, |result| result.split(" | ").any(|it| it == texts[0]))
    }),
    ("Your read returns a value", |seen, _| {
        result_fits(seen, |result| !["not found", "deleted"].contains(&result))
    }),
    ("Your read returns {} values", |seen, texts| {
        result_fits(seen, |result| is(result.split(" | ").filter(|it| *it != "†").count(), texts[0]))
    }),
    ("none of those writes saw the others", |seen, _| result_fits(seen, |result| result.contains(" | "))),
    ("Your read finds no value", |seen, _| {
        result_fits(seen, |result| ["not found", "deleted"].contains(&result))
    }),
    ("a write of “{}” was lost with a disk", |seen, _| has_lost(seen, &[])),
    ("Your read of {} is stale", |seen, _| seen.is_answered()),
    ("the servers that answered lack an acknowledged write", |seen, _| {
        options(seen).sloppy_quorum
            || seen.holds("cluster.overlap = 0")
            || was_wiped(seen)
            || seen.now.json().contains("remove")
    }),
    ("That has reached {} since", |seen, texts| {
        nodes(texts[0]).iter().all(|node| seen.fact(&node.to_string(), "keys") != "0")
    }),
    ("That is only on {}, which {} down", |seen, texts| {
        nodes(texts[0]).iter().all(|node| seen.holds(&format!("{node} is down")))
    }),
    ("That is only on {}", |seen, texts| !nodes(texts[0]).is_empty() && !keys(seen.now.as_ref()).is_empty()),
    ("“{}” belongs to {}, which has none", belongs),
    ("“{}” belongs to {}, which have none", belongs),
    ("“{}” belongs to {}, which has it on disk", |seen, texts| {
        belongs(seen, texts) && seen.fact(texts[1], "keys") != "0"
    }),
    ("“{}” belongs to {}, and a read needs {} of them", |seen, texts| {
        belongs(seen, texts) && is(options(seen).read_quorum, texts[2])
    }),
    ("“{}” belongs to {}, and a write needs {} on disk", |seen, texts| {
        belongs(seen, texts) && is(options(seen).write_quorum, texts[2])
    }),
    ("{} keeps a copy for {}", |seen, texts| {
        seen.holds(&format!("{}.hints > 0 and ({1} is down or {1}.paused)", texts[0], texts[1]))
    }),
    ("{}, and missed it", |seen, texts| is_clause_out(seen, texts[0])),
    ("Your {} gets no answer", |seen, _| seen.is_waiting()),
    ("“{}” belongs to {}, which {}", |seen, texts| belongs(seen, texts) && ends_with_out(seen, texts)),
    ("“{}” is moving to {}, which {}", |seen, texts| {
        !members(seen.now.as_ref()).contains(&nodes(texts[1])[0]) && ends_with_out(seen, texts)
    }),
    ("your client still waits for “{}”, and {}", |seen, texts| {
        seen.held("any client waits") && is_clause_out(seen, texts[1])
    }),
    ("a read needs only {} of {} copies", |seen, texts| {
        is(options(seen).read_quorum, texts[0]) && is(options(seen).replicas, texts[1])
    }),
    ("a {} needs {} of {} replicas, and {}", lacks_quorum),
    ("it must first {} {} of {} replicas, and {}", lacks_quorum),
    ("your client reaches no working server", |seen, _| {
        seen.count("{} is up and not {}.paused and not {} refills and not {} is outside") == 0
            || seen.holds("cluster.split")
    }),
    ("{} of {} key{} unavailable", |seen, texts| {
        is(keys(seen.now.as_ref()).len(), texts[1]) && are_unavailable(seen, texts)
    }),
    ("{} key{} unavailable", are_unavailable),
    ("they belong to {}, which {}", ends_with_out),
    ("it belongs to {}, which {}", ends_with_out),
    ("they are only on {}, which {}", ends_with_out),
    ("it is only on {}, which {}", ends_with_out),
    ("Every key can be read", is_all_readable),
    ("Every remaining key can be read", is_all_readable),
    ("all members are up and connected", |seen, _| {
        members(seen.now.as_ref())
            .iter()
            .all(|node| seen.holds(&format!("{node} is up and not {node}.paused")))
    }),
    ("your client still reaches the servers that have keys", |seen, _| {
        seen.now.stage(Lang::En).cuts.iter().all(|cut| cut.from.node().and(cut.to.node()).is_some())
    }),
    ("{}, and {} of {} keys changed servers", have_moved),
    ("{}, and {} of {} copies changed servers", have_moved),
    ("the divisor went from {} to {}", |seen, texts| {
        is(members(seen.before.as_ref()).len(), texts[0]) && is(members(seen.now.as_ref()).len(), texts[1])
    }),
    ("only keys in its {} ranges move", |seen, texts| {
        let has_grown = members(seen.now.as_ref()).len() > members(seen.before.as_ref()).len();
        has_grown == (texts[0] == "new") && seen.now.json().contains("\"algorithm\": \"ring\"")
    }),
    ("only its own copies move", |seen, _| {
        let difference = members(seen.now.as_ref()).len().abs_diff(members(seen.before.as_ref()).len());
        difference == 1 && options(seen).replicas > 1 && seen.now.json().contains("\"algorithm\": \"ring\"")
    }),
    ("Your {} still waits, but nothing is lost", |seen, _| seen.is_waiting() && lost_writes(seen) == 0),
    ("it waits for {}, which {}", ends_with_out),
    ("it is down", |seen, _| seen.count("{} is down") > 0),
    ("it is paused", |seen, _| seen.count("{}.paused") > 0),
    ("it reaches no server that knows the members", |seen, _| was_wiped(seen)),
    ("no member stays to take its keys", |seen, _| seen.count("{} is a member") == 0),
    ("{} serves its keys again", |seen, texts| {
        seen.held(&format!("{} is down", texts[0])) && seen.holds(&format!("{} is up", texts[0]))
    }),
    ("its disk survived the crash", is_all_readable),
    ("{} is back with an empty disk", |seen, texts| {
        seen.holds(&format!("{0} is up and {0}.keys = 0", texts[0]))
    }),
    ("no other server had keys for it", |seen, _| was_wiped(seen)),
    ("{} has refilled its disk", |seen, texts| {
        seen.holds(&format!("{0}.keys > 0 and not {0} refills", texts[0]))
    }),
    ("other servers had copies of its keys", |seen, _| was_wiped(seen)),
    ("Nothing is lost", |seen, _| lost_writes(seen) == 0),
    ("{}, but {} cannot {}", |seen, texts| has_happened(seen, texts[0]) && cannot(seen, &texts[1..])),
    ("{} cannot finish {}", |seen, texts| cannot(seen, &[texts[0], &format!("finish {}", texts[1])])),
    ("{} cannot refill its disk", |seen, texts| cannot(seen, &[texts[0], "refill its disk"])),
    ("{} cannot take over its new keys", |seen, texts| cannot(seen, &[texts[0], "take over its new keys"])),
    ("1 key is lost", has_lost),
    ("1 key remains lost", has_lost),
    ("{} keys are lost", has_lost),
    ("{} keys remain lost", has_lost),
    ("{} only copy was on the disk of {}", |seen, texts| {
        seen.actions == [Action::LoseDisk { node: nodes(texts[1])[0] }]
    }),
];

#[test]
fn every_move_gets_a_true_verdict_within_six_seconds() {
    let tours = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");
    let monkey =
        Monkey { protocols: PROTOCOLS, protocol: "consistent-hashing", tours, command, claims: CLAIMS };
    let tally = monkey.run(250);
    tally.assert_specific();
    assert!(tally.repairs > 20, "{tally:?}");
}
