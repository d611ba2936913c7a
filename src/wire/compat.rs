//! Released items that the product no longer uses.

use std::cell::RefCell;

use super::call::Call;
use super::{Fault, Host, Remote, Request, SearchError, Wrong};
use crate::scene::Lang;

/// Writes a request.
pub fn encode(request: &Request) -> Vec<u8> {
    Call::Request(request.clone()).encode()
}

/// Reads a request.
///
/// # Errors
/// If it is of another version, too long, or no request.
pub fn decode(bytes: &[u8]) -> Result<Request, Wrong> {
    match Call::decode(bytes)? {
        Call::Request(request) => Ok(request),
        _ => Err(Wrong::Malformed),
    }
}

/// The answer of `Carrier::search`.
pub(crate) fn search(
    host: &RefCell<Host>,
    condition: &str,
    steps_max: u32,
    lang: Lang,
) -> Result<Vec<u8>, Fault> {
    let mut host = host.try_borrow_mut().map_err(|_| Fault("it is busy".to_owned()))?;
    Ok(host.find(condition, steps_max, lang).map_or_else(String::into_bytes, |is_met| vec![1; is_met.into()]))
}

impl Remote {
    /// The same as [`Remote::find`].
    ///
    /// # Errors
    /// What is wrong with the condition. No text after a fault.
    #[deprecated(since = "0.2.0", note = "use `Remote::find`")]
    pub async fn search(&self, condition: &str, steps_max: u32, lang: Lang) -> Result<bool, String> {
        self.find(condition, steps_max, lang).await.map_err(|error| match error {
            SearchError::Condition(text) => text,
            SearchError::Stopped => String::new(),
        })
    }
}
