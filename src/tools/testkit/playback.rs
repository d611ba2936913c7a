//! Plays every scenario in beats on a controlled clock, and checks what a reader sees against the run itself.

use std::collections::BTreeMap;
use std::fmt::Write;

use lamplight_scene::draw::{DisplayList, Frame};
use lamplight_scene::playback::traffic::{Caption, Shot, TokenState, Traffic};
use lamplight_scene::playback::{Advance, Goal, Manner, Playback, reading_us};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Lang, Portray, Workbench};
use lamplight_sim::EventId;
use lamplight_sim::random::Stream;

use crate::pictures::random_action;
use crate::{generated, open};

const POINT_US_MAX: u64 = 60_000_000;
const TOLD_HOP_US: std::ops::RangeInclusive<u64> = 1_000_000..=1_500_000;
const STEPS_MAX: u32 = 6_000;
const STILLS_MAX: u32 = 600;
const INTERVENTIONS: u32 = 4;
/// How many steps are played after each intervention, at most.
const AFTERMATH_STEPS: u64 = 80;

/// Also compares each scenario's captions and headlines with the family's `tests/transcripts/`.
pub fn check<P: Portray>() {
    let mut transcript = String::new();
    let mut late = Vec::new();
    for (seed, (id, _)) in (0..).zip(P::POINTS) {
        let (mut viewer, point) = Viewer::open::<P>(id);
        for lang in [Lang::En, Lang::Zh] {
            viewer.watch_from_start(point, lang);
            let seconds = viewer.playback.screen_us() as f64 / 1e6;
            writeln!(transcript, "# {id}\n{}", std::mem::take(&mut viewer.transcript)).unwrap();
            late.extend(
                (viewer.playback.screen_us() > POINT_US_MAX).then(|| format!("{id}: {seconds:.0} s")),
            );
        }
        viewer.intervene_at_random(&mut Stream::new(seed, 70));
    }
    assert!(late.is_empty(), "these reach their points too late: {late:?}");
    generated::assert_current(&format!("tests/transcripts/{}.txt", P::NAME), &transcript);
}

/// After a seek, Watch shows the caption of one step. None up to a scenario's point may have a generated ID.
pub fn stills_have_no_ids<P: Portray>() {
    let id_pattern =
        regex_lite::Regex::new(r"\b[tc]\d+\.\d|@n\d|(Message|Event|消息|事件) \d+ |[Tt]he the ").unwrap();
    let mut found = Vec::new();
    for (id, _) in P::POINTS {
        let (Viewer { mut bench, .. }, point) = Viewer::open::<P>(id);
        for step in 1..=point.min(STILLS_MAX) {
            bench.seek(step);
            let texts = [Lang::En, Lang::Zh].map(|lang| bench.caption(step, lang).unwrap().text);
            let wrong = texts.into_iter().find(|text| id_pattern.is_match(text));
            found.extend(wrong.map(|text| format!("{id}, step {step}: {text}")));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// The English captions of a scenario up to its point.
pub fn captions<P: Portray>(id: &str) -> String {
    let (mut viewer, point) = Viewer::open::<P>(id);
    viewer.watch_from_start(point, Lang::En);
    viewer.transcript
}

/// The messages in flight that a still picture does not draw.
pub(crate) fn undrawn(frame: &Frame, list: &DisplayList) -> Vec<String> {
    let drawn: Vec<_> = list.items().filter_map(|item| Some(item.target.as_ref()?.selection)).collect();
    let missing =
        frame.stage.messages.iter().filter(|it| !drawn.contains(&lamplight_scene::Selection::Message(it.id)));
    missing.map(|message| format!("{} is not drawn", message.kind)).collect()
}

struct Viewer {
    bench: Box<dyn Workbench>,
    playback: Playback,
    lang: Lang,
    place: String,
    transcript: String,
    /// The last one in the transcript.
    headline: String,
}

impl Viewer {
    /// Also returns the step of the scenario's point.
    fn open<P: Portray>(id: &str) -> (Viewer, u32) {
        let mut bench = open::<P>(id);
        let (_, point) = P::POINTS.iter().find(|(name, _)| *name == id).unwrap();
        let condition = bench.condition(point).unwrap();
        let point = bench.until(&condition, 1, STEPS_MAX).unwrap();
        let viewer = Viewer {
            bench,
            playback: Playback::default(),
            lang: Lang::En,
            place: id.to_owned(),
            transcript: String::new(),
            headline: String::new(),
        };
        (viewer, point)
    }

    fn watch_from_start(&mut self, point: u32, lang: Lang) {
        self.bench.seek(0);
        self.playback = Playback::default();
        self.lang = lang;
        self.playback.set_manner(Manner { goal: Some(Goal::Point(point)), lang, ..Manner::default() });
        self.watch_until(point);
    }

    fn intervene_at_random(&mut self, stream: &mut Stream) {
        self.lang = Lang::En;
        for _ in 0..INTERVENTIONS {
            let action = match (self.bench.traffic().last().map(|message| message.id), stream.between(0, 7)) {
                (Some(event), 0) => Action::Drop { event },
                (Some(event), 1) => Action::Duplicate { event, after_us: 3_000 },
                (Some(event), 2) => Action::Hold { event },
                _ => random_action(&*self.bench, stream),
            };
            if self.bench.act(action.clone(), Lang::En).is_ok() {
                write!(self.place, ", {action:?} at {}", self.bench.cursor()).unwrap();
                let to = self.bench.cursor() + stream.between(1, AFTERMATH_STEPS) as u32;
                self.playback.interrupt(Manner {
                    goal: Some(Goal::End { from: 0, to: to + 20 }),
                    ..Manner::default()
                });
                self.watch_until(to);
            }
        }
    }

    fn watch_until(&mut self, last: u32) {
        let mut previous: Option<Shot> = None;
        let mut positions: BTreeMap<EventId, u16> = BTreeMap::new();
        let mut read_us = 0;
        while self.bench.cursor() < last {
            let before = self.bench.cursor();
            let wait_us = self.playback.next_shot_us().saturating_sub(self.playback.screen_us());
            if self.playback.advance(&mut *self.bench, wait_us) == Advance::Over {
                return assert_eq!(self.bench.seek(before + 1), before, "{}: stops early", self.place);
            }
            let traffic = self.playback.traffic().unwrap();
            let shot = traffic.shot.clone().unwrap();
            let cursor = self.bench.cursor();
            let now_us = shot.from.screen_us;
            let place = format!("{}, step {cursor}", self.place);
            assert!(
                cursor >= before && (shot.is_fast_forward || cursor <= before + 1),
                "{place}: after {before}"
            );
            assert!(shot.from.virtual_us >= self.bench.now_us(), "{place}: the state is ahead of the clock");
            self.check_messages(&traffic, &place);

            for token in &traffic.tokens {
                let position = token.travel.at(now_us);
                assert_eq!(
                    *positions.get(&token.id).unwrap_or(&position),
                    position,
                    "{place}: {token:?} jumps"
                );
            }
            positions =
                traffic.tokens.iter().map(|token| (token.id, token.travel.at(shot.to.screen_us))).collect();

            assert_ne!(shot.caption, Caption::default(), "{place}: the caption is empty");
            if let Some(previous) = previous.as_ref().filter(|_| shot.keeps_caption) {
                assert_eq!(shot.caption, previous.caption, "{place}: the caption before does not stay");
            }
            let own =
                |shot: &Shot| if shot.keeps_caption { Caption::default() } else { shot.caption.clone() };
            let known = previous.as_ref().filter(|it| it.beat == shot.beat).map(own);
            assert!(known.is_some() || now_us >= read_us, "{place}: the caption before is cut short");
            let known = known.unwrap_or_default();
            let caption = own(&shot);
            for (old, new) in [(&known.action, &caption.action), (&known.outcome, &caption.outcome)] {
                if old != new {
                    assert_eq!(old, "", "{place}: a caption changes");
                    read_us = read_us.max(now_us) + reading_us(new);
                    writeln!(self.transcript, "{cursor:4} {new}").unwrap();
                    self.check_claims(new, &place);
                }
            }
            if caption.outcome != known.outcome {
                self.write_headline();
            }
            previous = Some(shot);
        }
    }

    fn write_headline(&mut self) {
        let frame = self.bench.frame_for(Layouts::Picture, self.lang);
        let headline = frame.annotations.picture.as_ref().and_then(|picture| picture.headline.as_ref());
        if let Some(text) = headline.map(|it| &it.label.text).filter(|text| **text != self.headline) {
            writeln!(self.transcript, "     [{text}]").unwrap();
            self.headline.clone_from(text);
        }
    }

    /// Checks the wording that all protocols share against the stage.
    fn check_claims(&mut self, text: &str, place: &str) {
        if self.lang != Lang::En {
            return;
        }
        let has_number = |noun| text.split(noun).skip(1).any(|rest: &str| rest.starts_with(char::is_numeric));
        assert!(!has_number("Message ") && !has_number("Event "), "{place}: “{text}” has an event's number");
        assert!(!text.contains(['\u{fdd0}', '\u{fdd1}']), "{place}: “{text}” has a name's delimiters");
        assert!(!text.to_lowercase().contains("the the "), "{place}: “{text}” has two articles");
        if text.ends_with("restarts from its disk.") {
            let cursor = self.bench.cursor();
            let narration = self.bench.sentence(cursor, Lang::En).unwrap().text;
            let is_empty = ["disk is empty", "disk empty"].iter().any(|it| narration.contains(it));
            assert!(!is_empty, "{place}: “{text}”, but “{narration}”");
        }
        for party in self.bench.stage(Lang::En).parties.iter().filter(|it| it.address.node().is_some()) {
            let says_down = text.starts_with(&format!("{} is down and ", party.address));
            assert!(!party.up || !says_down, "{place}: “{text}”, but it is up");
            let sends = text.starts_with(&format!("{} sends ", party.address));
            assert!(party.up || !sends, "{place}: “{text}”, but it has crashed");
        }
    }

    fn check_messages(&self, traffic: &Traffic, place: &str) {
        let in_flight = self.bench.traffic();
        let shot = traffic.shot.as_ref().unwrap();
        for message in &in_flight {
            let ends = (message.from, message.to);
            let is_drawn =
                traffic.tokens.iter().any(|token| token.id == message.id && (token.from, token.to) == ends)
                    || traffic.streams.iter().any(|stream| (stream.from, stream.to) == ends);
            // A message that is lost, or reaches a paused node, ends between two steps.
            let has_ended = || {
                let is_paused =
                    self.bench.stage(Lang::En).parties.iter().any(|it| it.address == message.to && it.paused);
                message.due_us <= shot.from.virtual_us
                    && (is_paused || message.fate == lamplight_scene::model::Fate::Lost)
            };
            assert!(is_drawn || has_ended(), "{place}: {message:?} is not drawn");
        }
        for token in &traffic.tokens {
            let travel = token.travel;
            if token.state == TokenState::Flying {
                assert!(
                    in_flight.iter().any(|message| message.id == token.id),
                    "{place}: {token:?} is not in flight"
                );
            } else {
                assert!(travel.to_us <= shot.from.screen_us, "{place}: {token:?} has ended on its way");
            }
            if token.state == TokenState::Landed {
                assert!(TOLD_HOP_US.contains(&(travel.to_us - travel.from_us)), "{place}: {token:?}");
            }
        }
    }
}
