//! The released form of the options' errors.

use super::options::Options;

impl Options {
    /// Checks the options for a cluster of this many nodes.
    ///
    /// # Errors
    /// Every invalid option, with the reason.
    pub fn validate(&self, nodes: u16) -> Result<(), Vec<lamplight_protocol::Invalid>> {
        lamplight_protocol::compat::validated(self.errors(nodes))
    }
}
