//! Placeholder.
use super::{Options, Transactions};
use lamplight_protocol::{Monitor, Observation};
/// Placeholder.
#[derive(Clone, PartialEq, Debug)]
pub struct TransactionMonitor;
impl Monitor<Transactions> for TransactionMonitor {
    type Violation = ();
    fn new(_: u16, _: &Options) -> Self {
        TransactionMonitor
    }
    fn observe(&mut self, _: &Observation<'_, Transactions>) -> Option<()> {
        None
    }
}
