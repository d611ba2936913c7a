//! Recognizes the periodic messages that a reader can hide.

use crate::model::Arrow;
use crate::portray::Portray;
use crate::sim::Recording;

/// The endings of the usual names for a heartbeat, in lower case.
const ENDINGS: [&str; 3] = ["heartbeat", "ping", "keepalive"];

#[derive(Clone, Copy, PartialEq)]
enum Role {
    /// A heartbeat, whose responses are hidden with it.
    Heartbeat,
    /// One of [`Portray::ROUTINE_KINDS`].
    Routine,
    Response,
    Other,
}

/// The role of each kind of message.
pub(crate) struct Heartbeats(Vec<Role>);

impl Heartbeats {
    pub(crate) fn of<P: Portray>(recording: &Recording<P>) -> Heartbeats {
        let role = |(kind, name): (u8, &&str)| {
            let lower = name.to_ascii_lowercase();
            if ENDINGS.iter().any(|ending| lower.ends_with(ending)) {
                Role::Heartbeat
            } else if P::ROUTINE_KINDS.contains(name) {
                Role::Routine
            } else if P::face(kind).answer {
                Role::Response
            } else {
                Role::Other
            }
        };
        Heartbeats((0..=u8::MAX).zip(P::message_kinds(&recording.head().setup().options)).map(role).collect())
    }

    pub(super) fn exist(&self) -> bool {
        self.0.iter().any(|role| matches!(role, Role::Heartbeat | Role::Routine))
    }

    /// Whether a message is hidden. One that leads to a milestone or a violation never is.
    pub(super) fn includes<P: Portray>(&self, recording: &Recording<P>, arrow: &Arrow) -> bool {
        let info = |step: u32| recording.info(step.checked_sub(1)?);
        let is_periodic = match self.role(arrow.kind) {
            Role::Heartbeat | Role::Routine => true,
            Role::Response => {
                info(arrow.sent_step).is_some_and(|sent| self.role(sent.kind) == Role::Heartbeat)
            }
            Role::Other => false,
        };
        is_periodic && !arrow.received_step.and_then(info).is_some_and(|it| it.flags.is_worth_a_stop())
    }

    /// Whether messages of this kind are sent periodically. Responses to them are not.
    pub(crate) fn is_periodic(&self, kind: u8) -> bool {
        matches!(self.role(kind), Role::Heartbeat | Role::Routine)
    }

    fn role(&self, kind: u8) -> Role {
        self.0.get(usize::from(kind)).copied().unwrap_or(Role::Other)
    }
}
