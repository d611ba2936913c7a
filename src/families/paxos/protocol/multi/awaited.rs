//! The requests that a leader has yet to answer.

use std::fmt::{self, Debug};

use lamplight_protocol::{ClientId, RequestId};

/// At most one request for each client, indexed by client. The range of [`ClientId`] bounds its length.
#[derive(Clone, Default)]
pub(super) struct Awaited(Vec<Option<RequestId>>);

impl Awaited {
    pub(super) fn get(&self, client: ClientId) -> Option<RequestId> {
        *self.0.get(client.index())?
    }

    pub(super) fn insert(&mut self, client: ClientId, request: RequestId) {
        match self.0.get_mut(client.index()) {
            Some(known) => *known = Some(request),
            None => {
                self.0.resize(client.index(), None);
                self.0.push(Some(request));
            }
        }
    }

    pub(super) fn remove(&mut self, client: ClientId) {
        if let Some(known) = self.0.get_mut(client.index()) {
            *known = None;
        }
    }

    /// Visits the requests in the order of their clients, and removes those for which `keep` returns false.
    pub(super) fn retain(&mut self, mut keep: impl FnMut(ClientId, RequestId) -> bool) {
        for (client, known) in (0..=u16::MAX).zip(&mut self.0) {
            *known = known.filter(|request| keep(ClientId(client), *request));
        }
    }

    /// The requests in the order of their clients.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ClientId, RequestId)> {
        (0..=u16::MAX).zip(&self.0).filter_map(|(client, known)| Some((ClientId(client), (*known)?)))
    }
}

/// Clients that were answered make no difference.
impl PartialEq for Awaited {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Debug for Awaited {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_holds_the_latest_request_of_each_client_in_order_and_forgets_answered_ones() {
        let mut awaited = Awaited::default();
        for (client, request) in [(u16::MAX, 1), (3, 1), (0, 7), (3, 2)] {
            awaited.insert(ClientId(client), RequestId(request));
        }
        let listed: Vec<_> = awaited.iter().map(|(client, request)| (client.0, request.0)).collect();
        assert_eq!(listed, [(0, 7), (3, 2), (u16::MAX, 1)]);
        awaited.retain(|client, _| client == ClientId(3));
        assert_eq!((awaited.get(ClientId(0)), awaited.get(ClientId(3))), (None, Some(RequestId(2))));
        awaited.remove(ClientId(3));
        assert_eq!(awaited, Awaited::default());
    }
}
