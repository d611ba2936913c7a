//! The reader as a client: a card with a command box, and the response to their last command.

use crate::model::Tone;
use crate::moment::Moment;
use crate::picture::{Card, CommandBox, Label, Part};
use crate::protocol::ClientId;
use crate::sim::{Address, Cluster, Intervention, InterventionOf, Recording};
use crate::workbench::NextScripted;
use crate::{Portray, names, narration, say, word};

fn command_of<P: Portray>(act: &InterventionOf<P>, sender: ClientId) -> Option<&P::Command> {
    match act {
        Intervention::Command { client, command } if *client == sender => Some(command),
        _ => None,
    }
}

/// A client's next command in a recorded run, with the cursor position before it.
pub(crate) fn next_command<P: Portray>(
    recording: &Recording<P>,
    client: ClientId,
    cursor: u32,
) -> Option<(u32, &P::Command)> {
    let mut later = recording.interventions().range(cursor..);
    later.find_map(|(step, act)| Some((*step, command_of::<P>(act, client)?)))
}

/// A recorded run's next command or operation for the same machine as this one.
pub(crate) fn next_scripted<P: Portray>(
    recording: &Recording<P>,
    act: &InterventionOf<P>,
    cursor: u32,
) -> Option<NextScripted> {
    let text = |act: &InterventionOf<P>| match act {
        Intervention::Command { client, command } => {
            Some((Address::Client(*client), P::command_text(command)))
        }
        Intervention::Operation { node, operation } => {
            Some((Address::Node(*node), P::operation_text(operation)))
        }
        _ => None,
    };
    let (machine, typed) = text(act)?;
    let mut later =
        recording.interventions().range(cursor..).filter_map(|(step, act)| Some((*step, text(act)?)));
    let (step, (_, scripted)) = later.find(|(_, (other, _))| *other == machine)?;
    Some(NextScripted { step, scripted, typed })
}

/// The client with the reader's latest command that has no response.
pub(crate) fn waiting_client<P: Portray>(recording: &Recording<P>, cluster: &Cluster<P>) -> Option<ClientId> {
    let mut earlier = recording.interventions().range(..cluster.steps()).rev();
    earlier.find_map(|(_, act)| {
        let Intervention::Command { client, command } = act else { return None };
        let actor = cluster.clients().get(client.index()).filter(|_| cluster.workload().is_none())?;
        // The reader may share a client with the scenario's commands, or with the last requests of a workload.
        let last = actor.waiting.back().or(actor.outstanding.as_ref().map(|it| &it.command))?;
        (P::command_text(last) == P::command_text(command)).then_some(*client)
    })
}

fn is_busy<P: Portray>(cluster: &Cluster<P>, client: ClientId) -> bool {
    let client = cluster.clients().get(client.index());
    client.is_some_and(|client| client.outstanding.is_some() || !client.waiting.is_empty())
}

fn starts_workload<P: Portray>(act: &InterventionOf<P>) -> bool {
    matches!(act, Intervention::Workload { workload: Some(_) })
}

/// A workload uses every client.
fn has_workload<P: Portray>(cluster: &Cluster<P>) -> bool {
    cluster.workload().is_some() || cluster.setup().script.iter().any(|line| starts_workload::<P>(&line.act))
}

/// The clients that send only what they are told to.
fn free_clients<P: Portray>(cluster: &Cluster<P>) -> impl Iterator<Item = ClientId> {
    let count = if has_workload(cluster) { 0 } else { cluster.setup().clients };
    let is_timed =
        |client| cluster.setup().script.iter().any(|line| command_of::<P>(&line.act, client).is_some());
    (0..count).map(ClientId).filter(move |client| !is_timed(*client))
}

impl<P: Portray> Moment<'_, P> {
    /// The client whose commands the reader types, if one has nothing else to send.
    pub fn reader(&self) -> Option<ClientId> {
        free_clients(self.cluster).next()
    }

    /// The reader's own command, if there is one.
    pub fn reader_command(&self) -> Option<&P::Command> {
        self.last_command(self.reader()?)
    }

    /// Whether clients generate commands by themselves.
    pub fn has_workload(&self) -> bool {
        has_workload(self.cluster)
    }

    /// Whether any other client sends a command, now or later.
    pub fn has_other_clients(&self, reader: ClientId) -> bool {
        self.actions().any(|act| matches!(act, Intervention::Command { client, .. } if *client != reader))
    }

    /// The last command that a client was told to send, up to the cursor.
    pub fn last_command(&self, client: ClientId) -> Option<&P::Command> {
        let earlier = self.recording?.interventions().range(..self.cluster.steps());
        earlier.rev().find_map(|(_, act)| command_of::<P>(act, client))
    }

    /// The next command that the script gives to a client.
    pub fn next_command(&self, client: ClientId) -> Option<&P::Command> {
        Some(next_command(self.recording?, client, self.cluster.steps())?.1)
    }

    /// Whether the script gives that in the next step.
    pub fn is_next_command_due(&self, client: ClientId) -> bool {
        let next = self.recording.and_then(|it| next_command(it, client, self.cluster.steps()));
        next.is_some_and(|(step, _)| step == self.cluster.steps())
    }

    /// The response to a client's last command, once it has arrived.
    pub fn response(&self, client: ClientId) -> Option<&P::Answer> {
        self.cluster.result(client).filter(|_| !is_busy(self.cluster, client))
    }

    /// A client's box. It offers the script's next command, or else what `suggest` makes of the last one.
    pub fn command_box(
        &self,
        client: ClientId,
        suggest: impl Fn(Option<&P::Command>) -> String,
    ) -> CommandBox {
        let last = self.last_command(client);
        let (response, tone) = match self.response(client) {
            _ if last.is_none() => (Label::default(), Tone::Plain),
            Some(answer) if P::is_success(answer) => (self.response_label("✓ ", answer), Tone::Good),
            Some(answer) => (self.response_label("", answer), Tone::Plain),
            None => match self.wait_of(client) {
                Some(why) => (Label::or(say!(self.lang, "waiting: {why}", "等待中：{why}"), why), Tone::Bad),
                None => (word!(self.lang, "waiting…", "等待中……").into(), Tone::Plain),
            },
        };
        let planned = self.planned_command(client).filter(|_| last.is_none());
        CommandBox {
            client,
            suggestion: self
                .next_command(client)
                .or(planned.as_ref())
                .map_or_else(|| suggest(last), |it| self.typed_text(it)),
            argument: None,
            live: None,
            shows_response: true,
            stops_load: self.cluster.workload().is_some(),
            command: last.map(|it| self.command_label(client, it)).unwrap_or_default(),
            response,
            tone,
        }
    }

    /// The protocol's example that follows the last command, or else its first.
    pub(crate) fn prompt_after(&self, last: Option<&P::Command>) -> String {
        let prompts = P::commands_for(self.options(), self.lang);
        let last = last.map(P::command_text);
        let later = prompts.iter().skip_while(|prompt| Some(&prompt.example) != last.as_ref()).nth(1);
        let example = later.or(prompts.first()).map_or("", |prompt| &prompt.example);
        P::parse_command(example, self.lang).map_or_else(|_| example.to_owned(), |it| self.typed_text(&it))
    }

    /// A command in the picture's words, if those can be typed.
    fn typed_text(&self, command: &P::Command) -> String {
        let (whole, plain) =
            (P::command_text(command), P::command_in_sentence(command, &self.picture_names()));
        let is_same = P::parse_command(&plain, self.lang).is_ok_and(|it| P::command_text(&it) == whole);
        if is_same { plain } else { whole }
    }

    /// A command as typed, or as the reader's track names it.
    fn command_label(&self, client: ClientId, command: &P::Command) -> Label {
        let action = Intervention::Command { client, command: command.clone() };
        let short = P::move_label(&action, &self.picture_names());
        Label::of_forms([self.typed_text(command)].into_iter().chain(short).collect())
    }

    /// A response, or only its outcome where the details do not fit. The verdict has those too.
    fn response_label(&self, mark: &str, answer: &P::Answer) -> Label {
        let text = format!("{mark}{}", self.response_text(answer));
        let outcome = P::answer_outcome(answer, &self.picture_names()).map(|it| format!("{mark}{it}"));
        Label::of_forms([text].into_iter().chain(outcome).collect())
    }

    /// The box of a picture that has none in a card. Its client may also send the scenario's commands.
    pub fn command_row(&self, suggest: impl Fn(Option<&P::Command>) -> String) -> Option<CommandBox> {
        let client = self.reader().or((self.cluster.setup().clients > 0).then_some(ClientId(0)))?;
        let mut row = Some(self.command_box(client, suggest)).filter(|row| !row.suggestion.is_empty())?;
        let earlier = self.before_reuse(client);
        let cluster = earlier.as_ref().unwrap_or(self.cluster);
        if cluster.workload().is_some() || (earlier.is_some() && is_busy(cluster, client)) {
            (row.command, row.response) = Default::default();
        } else if let Some(answer) =
            cluster.result(client).filter(|_| !row.command.is_empty() && !is_busy(cluster, client))
        {
            // Only a family knows whether a response is good news.
            (row.response, row.tone) = (self.response_label("→ ", answer), Tone::Member);
        }
        if row.stops_load && row.command.is_empty() {
            row.command = word!(self.lang, "Send stops", "发送你的命令后，").into();
            row.response = Label::or(
                word!(self.lang, "the random commands", "随机命令将停止"),
                word!(self.lang, "random load", "随机命令将停止"),
            );
            row.tone = Tone::Plain;
        }
        Some(row)
    }

    /// The cluster before the scenario used a client again after the reader's last command, if it has.
    fn before_reuse(&self, client: ClientId) -> Option<Cluster<P>> {
        let recording = self.recording?;
        let mut earlier = recording.interventions().range(..self.cluster.steps()).rev();
        let (step, _) = earlier.find(|(_, act)| command_of::<P>(act, client).is_some())?;
        let since = recording.time_at(step + 1)..=self.cluster.now_us();
        let uses = self.cluster.setup().script.iter().filter(|line| since.contains(&line.at_us));
        let uses = uses
            .filter(|line| starts_workload::<P>(&line.act) || command_of::<P>(&line.act, client).is_some());
        let at_us = uses.map(|line| line.at_us).min()?;
        Some(recording.at(recording.steps_at(at_us.saturating_sub(1)).max(step + 1)))
    }

    pub(crate) fn response_text(&self, answer: &P::Answer) -> String {
        names::phrase(&self.picture_names(), &|names| narration::answer::<P>(answer, names))
    }

    /// The reader's card. Only a host with controls can show it.
    pub fn reader_card(&self, command_box: CommandBox) -> Card {
        let client = command_box.client;
        let title = Label::from(say!(self.lang, "You ({client})", "你（{client}）"));
        Card::new([Address::Client(client)], title).with(Part::CommandBox(command_box))
    }
}
