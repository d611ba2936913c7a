//! Replays the steps before the cursor, and collects their events and messages. The program's outputs are cached.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::spacetime::{Event, Flight, Outcome, Tag};
use lamplight_scene::word;
use lamplight_sim::step::{Body, Event as Pending, Loss};
use lamplight_sim::{Cluster, EventId, Happening, Intervention, Recording, Step, Watcher};

use super::marks::Reader;
use crate::node::{Answer, Foreign};

/// These bound the cost of a frame.
const STEPS_MAX: u32 = 200;
const FLIGHTS_MAX: usize = 400;

struct Trace<'a> {
    reader: &'a Reader<'a>,
    events: Vec<Event>,
    flights: Vec<Flight>,
}

pub(super) fn recent(
    recording: &Recording<Foreign>,
    cursor: u32,
    reader: &Reader<'_>,
) -> (Vec<Event>, Vec<Flight>) {
    let mut trace = Trace { reader, events: Vec::new(), flights: Vec::new() };
    let mut cluster = recording.at(cursor.saturating_sub(STEPS_MAX));
    for step in cluster.steps()..=cursor {
        recording.run_on(&mut cluster, step, &mut trace);
        trace.note_flights(&cluster);
    }
    let Trace { mut events, flights, .. } = trace;
    events.retain(|event| {
        let is_end =
            |it: &Flight| it.sent_step == event.step || it.outcome == Outcome::ReceivedAt(event.step);
        let has_text = [&event.name, &event.note, &event.phase].iter().any(|text| !text.is_empty());
        has_text || !event.tags.is_empty() || event.saved.is_some() || flights.iter().any(is_end)
    });
    (events, flights)
}

impl Trace<'_> {
    fn flight(&mut self, id: EventId) -> Option<&mut Flight> {
        self.flights.iter_mut().rfind(|flight| flight.id == id)
    }

    fn note_flights(&mut self, cluster: &Cluster<Foreign>) {
        for entry in cluster.queue().iter().take(FLIGHTS_MAX) {
            let Pending::Message(envelope) = &entry.event else { continue };
            // A held message is overdue.
            let due_us = entry.due_us.max(cluster.now_us());
            if let Some(flight) = self.flight(entry.id) {
                flight.due_us = due_us;
            } else if self.flights.len() < FLIGHTS_MAX
                && let Some(body) = content(&envelope.body)
            {
                let (text, tone, amount) = self.reader.face(body);
                self.flights.push(Flight {
                    id: entry.id,
                    from: envelope.from,
                    to: envelope.to,
                    sent_step: envelope.cause + 1,
                    sent_us: envelope.sent_us,
                    due_us,
                    outcome: Outcome::InFlight,
                    text,
                    tone,
                    amount,
                });
            }
        }
    }

    fn fault(&self, happening: &Happening<Foreign>) -> Option<Tag> {
        let Happening::Intervention { act, .. } = happening else { return None };
        let lang = self.reader.lang;
        let (text, tone) = match act {
            Intervention::Crash { .. } => (word!(lang, "crashes", "崩溃"), Tone::Bad),
            Intervention::Restart { .. } => (word!(lang, "restarts", "重启"), Tone::Plain),
            Intervention::Pause { .. } => (word!(lang, "pauses", "暂停"), Tone::Plain),
            Intervention::Resume { .. } => (word!(lang, "resumes", "恢复"), Tone::Plain),
            _ => return None,
        };
        Some(Tag { text: text.to_owned(), stamp: Vec::new(), tone, status: None })
    }
}

fn content(body: &Body<Foreign>) -> Option<&crate::body::Body> {
    match body {
        Body::Peer(message) => Some(&message.body),
        Body::Request { command: body, .. } | Body::Answer { answer: Answer::Response(body), .. } => {
            Some(body)
        }
        Body::Answer { .. } => None,
    }
}

impl Watcher<Foreign> for Trace<'_> {
    fn step(&mut self, cluster: &Cluster<Foreign>, step: &Step<'_, Foreign>) {
        let Some(party) = step.party else { return };
        let mut event = Event {
            step: step.index + 1,
            party,
            time_us: step.time_us,
            name: String::new(),
            tags: Vec::from_iter(self.fault(step.happening)),
            note: String::new(),
            phase: String::new(),
            saved: None,
        };
        if !matches!(step.happening, Happening::Intervention { .. } | Happening::NotPossible { .. })
            && let Some(flight) = step.event.and_then(|id| self.flight(id))
        {
            flight.outcome = Outcome::ReceivedAt(event.step);
        }
        // Without effects, the program has not run in this step.
        if let Some(node) =
            party.node().and_then(|node| cluster.node(node)).filter(|_| !step.effects.is_empty())
        {
            self.reader.describe(&mut event, node.entry.previous_view(), node.view());
        }
        self.events.push(event);
    }

    fn lost(&mut self, loss: &Loss) {
        if let Some(flight) = self.flight(loss.event) {
            flight.outcome = Outcome::Lost;
        }
    }
}
