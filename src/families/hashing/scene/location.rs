//! Where a key is on the ring.
//!
//! Messages, reasons and violations identify a key by its SipHash, which ketama and `key_tokens` do not use for placement.
//! Text must therefore never show that number without asking this module.

use lamplight_scene::circle::position_text;
use lamplight_scene::{Lang, say, word};

use crate::protocol::store::{Options, Place};
use crate::protocol::{Algorithm, Ketama};

#[derive(Clone, Copy)]
pub(super) struct Locator<'a> {
    options: &'a Options,
}

impl<'a> Locator<'a> {
    pub(super) fn new(options: &'a Options) -> Self {
        Locator { options }
    }

    pub(super) fn position(self, place: &Place) -> u64 {
        match (self.options.algorithm, self.options.token_of(&place.key)) {
            (Algorithm::Ketama | Algorithm::KetamaLibmemcached, _) => {
                u64::from(Ketama::key_point(place.key.as_bytes())) << 32
            }
            (_, Some(token)) => self.options.token_position(token),
            (_, None) => place.position,
        }
    }

    /// The token that the setup gives to the key, or else the hash that places it.
    pub(super) fn text(self, place: &Place, lang: Lang) -> String {
        match self.options.token_of(&place.key) {
            Some(token) => say!(lang, "token {token}", "令牌 {token}"),
            None => position_text(self.position(place)),
        }
    }

    /// The heading of [`Locator::text`] in a table.
    pub(super) fn label(self, lang: Lang) -> &'static str {
        match self.options.key_tokens.is_empty() {
            true => word!(lang, "hash", "哈希"),
            false => word!(lang, "position", "位置"),
        }
    }
}
