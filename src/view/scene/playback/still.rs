//! The tokens of one step while no beat plays.

use std::ops::Range;

use lamplight_draw::kit::traffic::{Obstacle, Progress, Token, TokenLabel, TokenState, Traffic, Travel};

use super::Parties;
use crate::model::Tone;
use crate::names::{Names, phrase};
use crate::narration;
use crate::sim::cluster::kind_code;
use crate::sim::queue::Entry;
use crate::sim::step::{Body, Envelope, Event};
use crate::sim::{Address, Cluster, ClusterSetup, Happening, Intervention, Recording};
use crate::stage::face;
use crate::{Portray, say, word};

/// With more messages in flight than this, none has a label.
const LABELS_MAX: usize = 60;
/// How many consecutive drops stay in view. Each costs a replay.
const DROPS_MAX: usize = 4;
const LEG_DROPS_MAX: usize = 8;
/// An earlier loss is marked near its receiver, clear of the messages that are in flight now.
const EARLIER_DROP_AT: Progress = 620;

/// Where a message rests: clear of its sender, and on that side of any wall.
pub(super) fn position(sent_us: u64, due_us: u64, now_us: u64) -> Progress {
    let flight_us = due_us.saturating_sub(sent_us).max(1);
    330 + (160 * now_us.saturating_sub(sent_us).min(flight_us) / flight_us) as Progress
}

/// At a stop, `leg` has the steps that led there.
pub(crate) fn traffic<P: Portray>(
    cluster: &Cluster<P>,
    recording: Option<&Recording<P>>,
    leg: Option<Range<u32>>,
    names: &dyn Names,
) -> Traffic {
    let mut messages = cluster.queue().iter().filter(|entry| matches!(entry.event, Event::Message(_)));
    let has_labels = messages.nth(LABELS_MAX).is_none();
    let token = |entry: &Entry<Event<P>>| {
        let Event::Message(envelope) = &entry.event else { return None };
        Some(Token {
            id: entry.id,
            from: envelope.from,
            to: envelope.to,
            is_response: face(&envelope.body).0.answer,
            label: has_labels.then(|| label(envelope, awaited(cluster, envelope), cluster.setup(), names)),
            travel: Travel::resting(position(envelope.sent_us, entry.due_us, cluster.now_us())),
            state: if entry.held { TokenState::Held } else { TokenState::Flying },
            obstacle: (!entry.held && cluster.would_lose(entry.id, envelope))
                .then(|| obstacle(cluster, envelope)),
            shows_loss_in_advance: true,
        })
    };
    let mut tokens: Vec<Token> = cluster.queue().iter().filter_map(token).collect();
    sort(&mut tokens);
    // They are no longer in flight, but the reader must see which ones they were.
    let cursors = (1..=cluster.steps()).rev().take(DROPS_MAX);
    let mut lost = Vec::from_iter(cursors.map_while(|cursor| token(&dropped(recording?, cursor)?)));
    // A stop's sentence may depend on an earlier loss. One cross for each link is enough.
    let earlier = recording.zip(leg).into_iter().flat_map(|(recording, leg)| {
        let drops = recording.interventions().range(leg).rev();
        let drops = drops.filter(|(_, act)| matches!(act, Intervention::Drop { .. })).take(LEG_DROPS_MAX);
        drops.filter_map(move |(step, _)| dropped(recording, step + 1))
    });
    for token in earlier.filter_map(|entry| token(&entry)) {
        if lost.iter().all(|known| (known.from, known.to) != (token.from, token.to)) {
            lost.push(Token { travel: Travel::resting(EARLIER_DROP_AT), ..token });
        }
    }
    tokens.extend(lost.into_iter().map(|token| Token {
        state: TokenState::Lost,
        obstacle: Some(Obstacle::Network),
        ..token
    }));
    Traffic { tokens, ..Traffic::default() }
}

/// It is not generic, so that it is compiled once.
fn sort(tokens: &mut [Token]) {
    tokens.sort_unstable_by_key(|token| token.id);
}

/// What stops a message, given that it is lost.
pub(super) fn obstacle<P: Portray>(cluster: &Cluster<P>, envelope: &Envelope<P>) -> Obstacle {
    if !cluster.network().is_open(envelope.from, envelope.to) {
        Obstacle::Wall
    } else if envelope.to.node().is_some_and(|node| cluster.node(node).is_none()) {
        Obstacle::CrashedReceiver
    } else {
        Obstacle::Network
    }
}

/// The command that this message's receiver is waiting for, if that is a client.
fn awaited<'a, P: Portray>(cluster: &'a Cluster<P>, envelope: &Envelope<P>) -> Option<&'a P::Command> {
    let Address::Client(client) = envelope.to else { return None };
    Some(&cluster.clients().get(client.index())?.outstanding.as_ref()?.command)
}

/// `command` is the one that the message responds to.
pub(crate) fn label<P: Portray>(
    envelope: &Envelope<P>,
    command: Option<&P::Command>,
    setup: &ClusterSetup<P>,
    names: &dyn Names,
) -> TokenLabel {
    let usual = usual_label(envelope, setup, names);
    let (kind, own_face, has_value) = match &envelope.body {
        Body::Request { command, .. } => {
            ("Request", narration::in_authors_words(names, |it| it.command(&P::command_text(command))), true)
        }
        Body::Answer { answer, .. } => (
            "Answer",
            command.and_then(|it| narration::response::<P>(it, answer, names)),
            P::is_success(answer),
        ),
        Body::Peer(message) => (P::message_kind_name(message), None, false),
    };
    let label = narration::own_labels(names).filter(|_| !has_value).map(|own| own.token(&usual));
    let kind = narration::in_authors_words(names, |deployment| {
        let reply = || {
            let request =
                deployment.message_label(kind.strip_suffix("Response")?).filter(|it| !it.is_empty())?;
            Some(say!(names.lang(), "{request} reply", "{request} 响应"))
        };
        deployment.message_label(kind).map(str::to_owned).or_else(reply)
    });
    match (label, kind) {
        // `vote yes` says more than the name of its kind.
        (Some(label), _) if label.name != usual.name => label,
        (_, Some(name)) => TokenLabel { name, face: String::new(), ..usual },
        (Some(label), None) => label,
        (None, None) => TokenLabel { face: own_face.unwrap_or(usual.face), ..usual },
    }
}

fn usual_label<P: Portray>(envelope: &Envelope<P>, setup: &ClusterSetup<P>, names: &dyn Names) -> TokenLabel {
    let lang = names.lang();
    if let Some(label) = P::pill(&envelope.body, setup, names) {
        return label;
    }
    let plain = |name: &str, face| TokenLabel { name: name.to_owned(), face, tone: Tone::Plain };
    match &envelope.body {
        Body::Request { command, .. } => {
            plain(word!(lang, "Request", "请求"), narration::command::<P>(command, names))
        }
        Body::Answer { answer, .. } => plain(
            word!(lang, "Response", "响应"),
            phrase(names, &|names| narration::answer::<P>(answer, names)),
        ),
        Body::Peer(message) => {
            let [from, to] = [envelope.from, envelope.to].map(|party| Parties::new(vec![party], names));
            // A kind's own color would read as its meaning in the picture, yet a green `Decision` may be an abort.
            let usual = if face(&envelope.body).0.tone == Tone::Bad { Tone::Bad } else { Tone::Member };
            let cue = P::cue(message, &from, &to, lang);
            // Some kinds are identifiers, such as `still_following`.
            let kind = || P::message_kind_name(message).replace('_', " ");
            let gist = || narration::named(P::message_gist(message, lang), names);
            let face = cue.as_ref().and_then(|cue| cue.face.clone()).unwrap_or_else(gist);
            TokenLabel {
                name: cue.as_ref().and_then(|cue| cue.name.clone()).unwrap_or_else(kind),
                tone: cue.as_ref().map_or(usual, |cue| cue.tone),
                face: phrase(names, &|_| face.clone()),
            }
        }
    }
}

/// The message that an intervention drops in the step before this cursor position.
fn dropped<P: Portray>(recording: &Recording<P>, cursor: u32) -> Option<Entry<Event<P>>> {
    // Replaying is slow, so other steps are ruled out first.
    let step = recording.info(cursor.checked_sub(1)?).filter(|step| step.kind == kind_code::INTERVENTION)?;
    recording.losses_from(step.time_us).find(|loss| loss.time_us == step.time_us)?;
    let before = recording.at(step.index);
    match crate::detail::Detail::next(recording, &mut before.clone())?.happening {
        Happening::Intervention { act: Intervention::Drop { event }, .. } => {
            before.queue().get(event).cloned()
        }
        _ => None,
    }
}
