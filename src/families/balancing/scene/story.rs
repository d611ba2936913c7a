//! Stories follow a request, or the health of a server.

use lamplight_scene::names::Names;
use lamplight_scene::say;
use lamplight_scene::story::{Clue, Harm, Kind, Topic};

use crate::protocol::{Balancing, Reason as R, Violation as V};

pub(super) fn topics(clue: Clue<'_, Balancing>) -> Vec<Topic> {
    match clue {
        Clue::Reason(
            R::Generates { request, .. }
            | R::Picks { request, .. }
            | R::Forwards { request, .. }
            | R::BacksOff { request, .. }
            | R::GivesUp { request, .. }
            | R::Fails { request, .. },
        ) => vec![Kind::Request.of(&request)],
        Clue::Reason(
            R::MarksUnhealthy { server, .. }
            | R::MarksHealthy { server, .. }
            | R::Suspends { server, .. }
            | R::Ejects { server, .. }
            | R::EndsEjection(server),
        ) => vec![Kind::Node.of(&server)],
        Clue::Violation(V::SecondResponse { request, .. } | V::WrongResponse { request, .. }) => {
            vec![Kind::Request.of(request)]
        }
        Clue::Violation(V::UnavailablePick { server, .. } | V::PastBreaker { server, .. }) => {
            vec![Kind::Node.of(server)]
        }
        _ => Vec::new(),
    }
}

pub(super) fn harm(harm: Harm<'_, Balancing>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    Some(match harm {
        Harm::Violation(V::WrongResponse { .. }) => {
            say!(lang, "A client receives the response to another request.", "客户端收到了另一个请求的响应。")
        }
        _ => return None,
    })
}
