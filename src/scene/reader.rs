//! The reader as a client: a card with a command box, and the response to their last command.

use std::ops::Range;

use crate::model::Tone;
use crate::moment::Moment;
use crate::names::Names;
use crate::picture::{Block, Card, CommandBox, Label, Part};
use crate::protocol::ClientId;
use crate::sim::{Cluster, Intervention, InterventionOf, Recording};
use crate::tour::ForkMark;
use crate::{Portray, names, narration, say, telling, word};

/// The client whose commands the reader types.
pub(crate) const READER: ClientId = ClientId(0);
const MARKS_MAX: usize = 6;

fn command_of<P: Portray>(act: &InterventionOf<P>) -> Option<&P::Command> {
    match act {
        Intervention::Command { client: READER, command } => Some(command),
        _ => None,
    }
}

/// The reader's next command in a recorded run, with the cursor position before it.
pub(crate) fn next_command<P: Portray>(recording: &Recording<P>, cursor: u32) -> Option<(u32, &P::Command)> {
    recording.interventions().range(cursor..).find_map(|(step, act)| Some((*step, command_of::<P>(act)?)))
}

/// The latest interventions among some steps, oldest first.
pub(crate) fn marks<P: Portray>(
    recording: &Recording<P>,
    steps: Range<u32>,
    names: &dyn Names,
) -> Vec<ForkMark> {
    let interventions = recording.interventions().range(steps.start..steps.end.max(steps.start));
    let mark = |(_, act): (_, &InterventionOf<P>)| match act {
        Intervention::Command { command, .. } => {
            ForkMark { text: P::command_text(command), is_command: true }
        }
        _ => ForkMark { text: telling::named_act::<P>(act, names), is_command: false },
    };
    let mut marks: Vec<ForkMark> = interventions.rev().take(MARKS_MAX).map(mark).collect();
    marks.reverse();
    marks
}

pub(crate) fn is_waiting<P: Portray>(cluster: &Cluster<P>) -> bool {
    let client = cluster.clients().get(READER.index());
    client.is_some_and(|client| client.outstanding.is_some() || !client.waiting.is_empty())
}

/// Whether that client sends only what it is told to. A workload uses every client.
fn is_free<P: Portray>(cluster: &Cluster<P>) -> bool {
    let is_scripted = |act: &InterventionOf<P>| {
        command_of::<P>(act).is_some() || matches!(act, Intervention::Workload { workload: Some(_) })
    };
    !cluster.clients().is_empty()
        && cluster.workload().is_none()
        && !cluster.setup().script.iter().any(|line| is_scripted(&line.act))
}

impl<P: Portray> Moment<'_, P> {
    /// The reader's last command up to the cursor, if they have a client of their own.
    #[doc(hidden)]
    pub fn reader_command(&self) -> Option<&P::Command> {
        let earlier =
            self.recording.filter(|_| is_free(self.cluster))?.interventions().range(..self.cluster.steps());
        earlier.rev().find_map(|(_, act)| command_of::<P>(act))
    }

    /// The reader's card, if they have a client of their own. Its box offers the script's next command, or else what
    /// `suggest` makes of the last one. Only a host with controls shows it.
    #[doc(hidden)]
    pub fn reader_card(&self, suggest: impl Fn(Option<&P::Command>) -> String) -> Option<Block> {
        let (cluster, lang) = (self.cluster, self.lang);
        if !is_free(cluster) {
            return None;
        }
        let last = self.reader_command();
        let next = self.recording.and_then(|recording| next_command(recording, cluster.steps()));
        let (response, tone) = match cluster.result(READER) {
            _ if last.is_none() => (String::new(), Tone::Plain),
            Some(answer) if !is_waiting(cluster) => {
                let text = names::phrase(self.names(), &|names| narration::answer::<P>(answer, names));
                (format!("✓ {text}"), Tone::Good)
            }
            _ => (word!(lang, "waiting…", "等待中……").to_owned(), Tone::Plain),
        };
        let part = CommandBox {
            client: READER,
            suggestion: next.map_or_else(|| suggest(last), |(_, command)| P::command_text(command)),
            command: last.map(P::command_text).unwrap_or_default(),
            response,
            tone,
        };
        let title = Label::from(say!(lang, "You ({READER})", "你（{READER}）"));
        Some(Card::new([READER.into()], title).with(Block::from(Part::CommandBox(part))).block())
    }
}
