//! The steps of a run up to its failure.

use std::sync::Arc;

use lamplight_protocol::{ClientId, Input, NodeId, RequestId, wal};
use lamplight_scene::Lang;
use lamplight_scene::detail::Detail;
use lamplight_sim::{Happening, Intervention, Recording};

use crate::body::Body;
use crate::guest::output::Action;
use crate::guest::view::View;
use crate::node::Foreign;
use crate::options::Workload;
use crate::scene::sentence::ran;

pub(super) struct Step {
    pub detail: Detail<Foreign>,
    /// The records that remain on disk, if the step is a crash.
    pub survivors: Option<Vec<Arc<str>>>,
}

pub(super) struct Trace {
    pub steps: Vec<Step>,
    pub nodes: u16,
    pub workload: Workload,
    pub lang: Lang,
    source: Vec<String>,
}

impl Step {
    pub(super) fn number(&self) -> u32 {
        self.detail.index + 1
    }

    pub(super) fn node(&self) -> Option<NodeId> {
        self.detail.party?.node()
    }

    pub(super) fn actions(&self) -> &[(u32, Action)] {
        ran(&self.detail).map_or(&[], |it| &it.entry.output.actions)
    }

    pub(super) fn lines(&self) -> &[u32] {
        ran(&self.detail).map_or(&[], |it| &it.entry.output.lines)
    }

    /// The line of its last message or record, or else the last one that it reached.
    pub(super) fn line(&self) -> u32 {
        self.line_of(|it| matches!(it, Action::Send { .. } | Action::Reply { .. } | Action::Append { .. }))
            .or(self.lines().last().copied())
            .unwrap_or(0)
    }

    pub(super) fn line_of(&self, is_wanted: impl Fn(&Action) -> bool) -> Option<u32> {
        self.actions().iter().rfind(|(_, action)| is_wanted(action)).map(|(line, _)| *line)
    }

    /// The line, the receiver and the body of each message to a node.
    pub(super) fn sends(&self) -> impl Iterator<Item = (u32, NodeId, Body)> {
        self.actions().iter().filter_map(|(line, action)| match action {
            Action::Send { node, body, .. } => Some((*line, NodeId(*node), Body(body.clone()))),
            _ => None,
        })
    }

    pub(super) fn input(&self) -> Option<&Input<Foreign>> {
        let Happening::Input { input, .. } = &self.detail.happening else { return None };
        input.as_ref()
    }

    pub(super) fn message(&self) -> Option<(NodeId, &Body)> {
        let Input::Message { from, message } = self.input()? else { return None };
        Some((*from, &message.body))
    }

    /// Its message, unless that is a reply.
    pub(super) fn call(&self) -> Option<&Body> {
        self.message().map(|(_, body)| body).filter(|it| it.in_reply_to().is_none())
    }

    pub(super) fn request(&self) -> Option<(ClientId, RequestId)> {
        let Input::Request { client, request, .. } = self.input()? else { return None };
        Some((*client, *request))
    }

    pub(super) fn view(&self) -> Option<&View> {
        self.detail.after.as_ref().map(Foreign::view)
    }

    /// Before and after.
    pub(super) fn views(&self) -> Option<(&View, &View)> {
        self.detail.before.as_ref().map(Foreign::view).zip(self.view())
    }

    pub(super) fn changes_view(&self) -> bool {
        self.views().is_some_and(|(before, after)| before != after)
    }

    pub(super) fn changes(&self, field: &str) -> bool {
        self.views().is_some_and(|(before, after)| before.get(field) != after.get(field))
    }

    pub(super) fn is_start(&self) -> bool {
        self.detail.before.is_none() && self.detail.after.is_some()
    }
}

impl Trace {
    pub(super) fn of(recording: &Recording<Foreign>, steps: u32, lang: Lang) -> Trace {
        let mut cluster = recording.at(0);
        let steps = (0..steps).map_while(|_| {
            let detail = Detail::next(recording, &mut cluster)?;
            let is_crash =
                matches!(detail.happening, Happening::Intervention { act: Intervention::Crash { .. }, .. });
            let crashed = detail.party.filter(|_| is_crash);
            let host = crashed.and_then(|it| cluster.host(it.node()?));
            Some(Step { detail, survivors: host.map(|it| wal::recover(&it.disk.bytes()).records) })
        });
        let setup = recording.head().setup();
        Trace {
            steps: steps.collect(),
            nodes: setup.nodes,
            workload: setup.options.workload,
            lang,
            source: setup.options.program.source.lines().map(str::to_owned).collect(),
        }
    }

    pub(super) fn cause(&self, step: &Step) -> Option<&Step> {
        self.steps.get(step.detail.cause? as usize)
    }

    pub(super) fn after(&self, step: &Step) -> &[Step] {
        self.steps.get(step.number() as usize..).unwrap_or_default()
    }

    /// A step and those before it, latest first.
    pub(super) fn until(&self, step: &Step) -> impl Iterator<Item = &Step> + Clone + use<'_> {
        self.steps.iter().take(step.number() as usize).rev()
    }

    /// Those of them at the same node.
    pub(super) fn own_until(&self, step: &Step) -> impl Iterator<Item = &Step> + Clone + use<'_> {
        let party = step.detail.party;
        self.until(step).filter(move |it| it.detail.party == party)
    }

    /// The step in which a node took up the work that it finishes after a sync.
    pub(super) fn before_sync<'a>(&'a self, step: &'a Step) -> &'a Step {
        self.cause(step).filter(|_| matches!(step.input(), Some(Input::Synced(_)))).unwrap_or(step)
    }

    /// A line that ran in the step and has this name, preferably one that seems to modify it.
    pub(super) fn line_with(&self, step: &Step, name: &str) -> u32 {
        const WRITES: [&str; 9] =
            [" = ", " += ", " ??= ", "++", ".set(", ".add(", ".push(", ".splice(", ".length = "];
        let writes =
            |text: &str| text.split(name).skip(1).any(|rest| WRITES.iter().any(|it| rest.starts_with(it)));
        let last = self.code(step).rfind(|(_, text)| writes(text));
        last.map_or_else(|| self.first_line_with(step, name), |(line, _)| line)
    }

    pub(super) fn first_line_with(&self, step: &Step, name: &str) -> u32 {
        self.code(step).find(|(_, text)| text.contains(name)).map_or_else(|| step.line(), |(line, _)| line)
    }

    /// The lines that ran in a step, with their text.
    fn code(&self, step: &Step) -> impl DoubleEndedIterator<Item = (u32, &str)> {
        step.lines()
            .iter()
            .filter_map(|line| Some((*line, self.source.get(line.checked_sub(1)? as usize)?.as_str())))
    }
}
