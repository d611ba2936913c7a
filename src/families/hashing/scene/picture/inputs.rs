//! What the reader can do in the picture: type a key, add or remove a server, and change the setup.

use lamplight_protocol::NodeId;
use lamplight_scene::control::{Input, InputKind};
use lamplight_scene::picture::key_ring::InputGroup;
use lamplight_scene::picture::{Argument, CommandBox, Live};
use lamplight_scene::{Portray, say, word};
use lamplight_sim::Intervention;

use super::assignment::virtual_nodes;
use super::spread::{Spread, typed_words};
use crate::protocol::Algorithm;
use crate::protocol::store::{Operation, Place, Server};
use crate::scenario::SERVER;
use crate::scene::adjusting::{self, COMPARISON, KEY, KEYS, MANY_KEYS, REPLICAS, SERVERS, VIRTUAL_NODES};
use crate::scene::tables::algorithm_text;

/// The first few virtual nodes change the most, so the slider's steps grow.
const VIRTUAL_NODE_COUNTS: [u32; 22] =
    [1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 25, 30, 40, 50, 60, 80, 100, 125, 150, 175, 200];

/// What the key box suggests until the client has a command: the first of these that is stored, or else the last.
const EXAMPLE_KEYS: [&str; 2] = ["melon", "user:42"];

pub(super) fn example_key(spread: &Spread<'_>) -> &'static str {
    let [first, last] = EXAMPLE_KEYS;
    if spread.placed.find(Place::of(&first.into()).position).is_some() { first } else { last }
}

/// One more than the key's greatest number, so that a read shows whether it has seen the write.
fn next_value(spread: &Spread<'_>, key: &str) -> u64 {
    let (moment, place) = (spread.moment, Place::of(&key.into()));
    let held = moment.node_ids().filter_map(|id| moment.state(id)?.held(&place));
    let numbers = held.flat_map(|it| it.siblings.iter()).filter_map(|it| it.value.parse::<u32>().ok());
    numbers.max().map_or(1, |most| u64::from(most) + 1)
}

/// Its buttons read and write a key. A list of several words replaces the stored keys instead.
pub(super) fn key_box(spread: &Spread<'_>) -> Option<CommandBox> {
    let (moment, lang) = (spread.moment, spread.moment.lang);
    let client = moment.cluster.clients().first()?.id;
    let known = moment.next_command(client).or(moment.last_command(client));
    let offered = known.map_or(example_key(spread), |command| &**command.key());
    let words = typed_words(moment);
    let button = |before: &str, after: String, button: &str| Argument {
        before: before.to_owned(),
        after,
        label: say!(
            lang,
            "A key, or a list of keys or {} names",
            "一个键，或一组键或{}名称",
            SERVER.one(moment.names())
        ),
        button: button.to_owned(),
        is_number: false,
    };
    let (argument, second) = if words.len() > 1 {
        (button("", String::new(), word!(lang, "Use as keys", "用作键")), None)
    } else {
        // Unlike `put`, an update replaces the stored value.
        let value = format!(" {}", next_value(spread, words.first().copied().unwrap_or(offered)));
        let write = button("update ", value, word!(lang, "Write", "写入"));
        (button("get ", String::new(), word!(lang, "Read", "读取")), Some(write))
    };
    let live = Live {
        setting: KEY.to_owned(),
        placeholder: say!(lang, "any key", "键名"),
        is_setting: words.len() > 1,
        has_text: moment.preview(KEY).is_some(),
        second,
    };
    Some(CommandBox {
        suggestion: offered.to_owned(),
        argument: Some(argument),
        live: Some(live),
        shows_response: false,
        ..moment.command_box(client, |_| String::new())
    })
}

/// The button that takes a list in the key box as the servers' names.
pub(super) fn server_names(spread: &Spread<'_>) -> Option<Input> {
    let label = say!(spread.moment.lang, "Use as {}", "用作{}", SERVER.many(spread.moment.names()));
    let kind = InputKind::Choice { setting: SERVERS.to_owned(), value: 0, is_chosen: false };
    (typed_words(spread.moment).len() > 1).then_some(Input { label, kind })
}

/// The button that adds a spare or removes a member, unless that is impossible now.
pub(super) fn membership(spread: &Spread<'_>, node: NodeId) -> Option<Input> {
    let (moment, members) = (spread.moment, spread.own.change.after);
    let is_member = members.contains(node);
    let (receiver, prompt) = Server::operations_on(moment.cluster, node, moment.lang).pop()?;
    let name = moment.name(node).text;
    let label = match is_member {
        true => say!(moment.lang, "Remove {name}", "移除 {name}"),
        false => say!(moment.lang, "Add {name}", "添加 {name}"),
    };
    let kind = InputKind::Operation { node: receiver, operation: prompt.example };
    // The store refuses a leave after which a key could not have all its copies.
    let is_needed = !moment.options().allows_leave(usize::from(members.len()).saturating_sub(1))
        && spread.running.contains(node);
    // A server that crashed while it was leaving can only be removed, which a + must not do.
    let is_possible = if is_member { !is_needed } else { moment.cluster.node(node).is_some() };
    is_possible.then_some(Input { label, kind })
}

pub(super) fn comparison(spread: &Spread<'_>, chosen: Algorithm) -> Input {
    let (lang, algorithms) = (spread.moment.lang, adjusting::compared_with(spread.own.options.algorithm));
    let kind = InputKind::List {
        setting: COMPARISON.to_owned(),
        entries: algorithms.iter().map(|it| algorithm_text(*it, lang).to_owned()).collect(),
        index: algorithms.iter().position(|it| *it == chosen).unwrap_or(0),
    };
    Input { label: say!(lang, "Algorithm to compare with", "用于对比的算法"), kind }
}

pub(super) fn groups(spread: &Spread<'_>) -> Vec<InputGroup> {
    let (lang, options, members) = (spread.moment.lang, &spread.own.options, spread.own.change.after);
    let group = |key: &str, title: &str, value: Option<u32>, inputs| InputGroup {
        key: key.to_owned(),
        title: title.into(),
        value: value.map(|it| it.to_string()).unwrap_or_default(),
        inputs,
        is_optional: false,
    };
    let choices = |setting: &str, title: &str, current: u32, values: [u32; 2]| {
        let choice = |value: u32| {
            let kind = InputKind::Choice { setting: setting.to_owned(), value, is_chosen: value == current };
            (
                value.to_string(),
                Some(Input { label: say!(lang, "{title}: {value}", "{title}：{value}"), kind }),
            )
        };
        group(setting, title, (!values.contains(&current)).then_some(current), values.map(choice).into())
    };
    let step = |face: &str, label: &str, is_member: bool| {
        // A script's own choice comes first, so that the button follows a tour.
        let scripted = spread.moment.actions().filter_map(|action| match action {
            Intervention::Operation { node, operation: Operation::Join } if !is_member => Some(*node),
            _ => None,
        });
        let mut others = Vec::from_iter(spread.moment.node_ids());
        if is_member {
            others.reverse();
        }
        let mut nodes = scripted.chain(others).filter(|node| members.contains(*node) == is_member);
        let input = nodes.find_map(|node| membership(spread, node));
        (face.to_owned(), input.map(|input| Input { label: label.to_owned(), ..input }))
    };
    let names = spread.moment.names();
    let steps = vec![
        step("−", &say!(lang, "Remove {}", "移除一台{}", SERVER.any(names)), true),
        step("+", &say!(lang, "Add {}", "添加一台{}", SERVER.any(names)), false),
    ];
    let servers = group("servers", SERVER.many(names).trim(), Some(members.len().into()), steps);
    let slider = virtual_nodes(options).map(|count| {
        let mut values = VIRTUAL_NODE_COUNTS.to_vec();
        // The run's own number stays on the slider while that is dragged.
        for own in [count, spread.moment.options().virtual_nodes] {
            values.binary_search(&own).err().into_iter().for_each(|at| values.insert(at, own));
        }
        let index = values.partition_point(|value| *value < count);
        let kind = InputKind::Slider { setting: VIRTUAL_NODES.to_owned(), values, index };
        let input = Input {
            label: say!(lang, "Virtual nodes per {}", "每台{}的虚拟节点数", SERVER.one(names)),
            kind,
        };
        group(
            VIRTUAL_NODES,
            word!(lang, "virtual nodes", "虚拟节点"),
            Some(count),
            vec![(String::new(), Some(input))],
        )
    });
    let keys = choices(
        KEYS,
        word!(lang, "keys", "键数"),
        spread.placed.keys.len() as u32,
        [adjusting::few_keys(spread.moment.cluster.setup().nodes).len() as u32, MANY_KEYS],
    );
    let replicas = choices(REPLICAS, word!(lang, "replicas", "副本数"), options.replicas.into(), [1, 3]);
    // On a phone, the ring's own buttons add and remove servers.
    [InputGroup { is_optional: slider.is_some(), ..servers }]
        .into_iter()
        .chain(slider)
        .chain([keys, replicas])
        .collect()
}
