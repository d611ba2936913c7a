//! Names every machine of every scenario, and checks that a reader sees only those names.

use std::collections::BTreeMap;

use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::draw::{Item, Point, Shape, StageLayout, View};
use lamplight_scene::names::{Form, MachineName, Names};
use lamplight_scene::playback::{Advance, Goal, Manner, Playback};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Lang, Portray, Workbench};
use lamplight_sim::Address;
use lamplight_sim::random::Stream;

use crate::open;
use crate::pictures::random_action;

/// A phone and a laptop.
const STAGES: [Point; 2] = [(340.0, 470.0), (1_340.0, 440.0)];
const STEPS_MAX: u32 = 6_000;
const INTERVENTIONS: u32 = 3;
/// Every name starts with it.
const PREFIX: &str = "zone";

/// Plays each scenario to its point and through some interventions.
pub fn check<P: Portray>() {
    let mut reader = Reader::default();
    for (seed, (id, point)) in (0..).zip(P::POINTS) {
        let bench = &mut *open::<P>(id);
        let point = bench.until(&bench.condition(point).unwrap(), 1, STEPS_MAX).unwrap();
        reader.name_all(bench, id);
        // To save time, the scenarios take turns with the languages.
        let lang = if seed % 3 == 2 { Lang::Zh } else { Lang::En };
        reader.watch(bench, 0, point, lang);
        let stream = &mut Stream::new(seed, 87);
        for _ in 0..INTERVENTIONS {
            let from = bench.cursor();
            let action = random_action(bench, stream);
            // Monitoring's queries take an address as text, which a caption quotes as it was typed.
            let is_query = matches!(&action, Action::Command { command, .. } if command.contains("host:"));
            // An action can be refused, such as the restart of a node that is up.
            if !is_query && bench.act(action, lang).is_ok() {
                reader.watch(bench, from, from + stream.between(2, 60) as u32, lang);
            }
        }
    }
    let found = Vec::from_iter(reader.found.into_values());
    assert!(found.is_empty(), "{} texts do not use the script's names:\n{}", found.len(), found.join("\n"));
}

#[derive(Default)]
struct Reader {
    scenario: String,
    /// The role names that identify one machine of several, such as `broker 2`, in lower case.
    replaced: Vec<String>,
    layouts: [StageLayout; STAGES.len()],
    /// One example of each wording, whatever its numbers.
    found: BTreeMap<String, String>,
}

impl Reader {
    fn name_all(&mut self, bench: &mut dyn Workbench, id: &str) {
        let nodes = || (0..bench.nodes()).map(NodeId);
        let roles = Lang::ALL.map(|lang| bench.naming().names(lang));
        let members = roles.iter().flat_map(|names| {
            nodes().filter(|node| matches!(names.form(*node), Form::Member { .. })).map(|node| names.of(node))
        });
        self.replaced = members.map(|name| name.to_lowercase()).collect();
        self.scenario = id.to_owned();
        let machines = nodes().map(Address::from).chain((0..bench.clients()).map(|it| ClientId(it).into()));
        let name =
            |(address, number)| MachineName { address, name: format!("{PREFIX}{number}-a"), short: None };
        let mut guide = lamplight_scene::script::Guide::default();
        guide.names.extend(machines.zip(1..).map(name));
        bench.name_after(&guide);
    }

    /// Reads every caption, and the picture after each outcome and at the end.
    fn watch(&mut self, bench: &mut dyn Workbench, from: u32, to: u32, lang: Lang) {
        bench.seek(from);
        let mut playback = Playback::default();
        playback.set_manner(Manner {
            goal: Some(Goal::End { from, to }),
            is_still: true,
            lang,
            ..Manner::default()
        });
        while playback.next_beat(bench) != Advance::Over
            && let Some(shot) = playback.shot()
        {
            self.read(&shot.caption.action, "caption");
            self.read(&shot.caption.outcome, "caption");
            self.look(bench, shot.beat as usize % STAGES.len(), lang);
        }
        (0..STAGES.len()).for_each(|stage| self.look(bench, stage, lang));
    }

    fn look(&mut self, bench: &dyn Workbench, stage: usize, lang: Lang) {
        let frame = bench.frame_for(Layouts::Picture, lang);
        let Some(picture) = &frame.annotations.picture else { return };
        self.read(frame.annotations.headline(&frame.stage), "headline");
        for text in picture.headline.iter().flat_map(|it| [&it.label.text, &it.detail]) {
            self.read(text, "headline");
        }
        picture.faults.iter().for_each(|fault| self.read(&fault.text, "fault"));
        let labels = frame.annotations.traffic.tokens.iter().flat_map(|token| &token.label);
        labels.for_each(|label| self.read(&label.text(), "message"));
        let mut view = View::new(STAGES[stage].0, STAGES[stage].1, lang);
        view.composed = true;
        let list = self.layouts[stage].redraw(&frame, &view);
        list.items().for_each(|item| self.read_item(item));
    }

    fn read_item(&mut self, item: &Item) {
        item.children().iter().for_each(|child| self.read_item(child));
        if let Shape::Text { text, .. } = &item.shape {
            self.read(text, "picture");
        }
    }

    fn read(&mut self, text: &str, place: &str) {
        let lower = text.to_lowercase();
        let has_role = self.replaced.iter().any(|role| {
            let is_whole = |rest: &str| !rest.starts_with(|letter: char| letter.is_ascii_alphanumeric());
            lower.split(role).skip(1).any(is_whole)
        });
        let is_mangled = lower.contains(&format!("the {PREFIX}"))
            || text.contains("Zone")
                && text.split("Zone").skip(1).any(|rest| rest.starts_with(char::is_numeric))
            || text.contains(|letter| matches!(letter, '\u{fdd0}'..='\u{fdef}'));
        if has_address(text) || has_role || is_mangled {
            let wording = text.replace(|letter: char| letter.is_ascii_digit(), "");
            self.found.entry(wording).or_insert_with(|| format!("{place} of {}: {text}", self.scenario));
        }
    }
}

/// The ballot `1.n2` has an address, and a workload's value such as `c1.7` does not.
fn has_address(text: &str) -> bool {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '.');
    let mut numbers = words.map(|word| word.trim_end_matches('.')).filter_map(|word| {
        let in_ballot = word.split_once(".n").filter(|(round, _)| round.parse::<u32>().is_ok());
        in_ballot.map(|(_, node)| node).or(word.strip_prefix(['n', 'c']))
    });
    numbers.any(|number| number.parse::<u16>().is_ok())
}
