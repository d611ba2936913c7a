//! The facts behind the store's headline and verdicts. Each file finds and words the facts of one topic.

mod availability;
mod changes;
mod losses;
mod reach;
mod requests;

use lamplight_scene::key_value::is_quotable;
use lamplight_scene::moment::Moment;
use lamplight_scene::situation::{Facts, Fault, Kind, Move, NothingLost};
use lamplight_scene::{Lang, say};

pub use self::availability::{Availability, Basis};
pub use self::changes::{Change, Event, Rule, Task, Wait};
pub use self::losses::Loss;
pub use self::reach::Absent;
use self::reach::Reach;
pub use self::requests::{Copies, Need, Response};
use crate::protocol::store::Server;

/// A fact with the faults that it blames.
type Blamed<F> = Option<(F, Vec<Fault>)>;

/// The losses and obstacles of one moment. The picture draws and states the same ones that a verdict tells.
pub(super) struct Situation<'a> {
    pub reach: Reach<'a>,
    pub loss: Option<Loss>,
    pub stalled: Blamed<Change>,
    pub outage: Blamed<Availability>,
    pub stranded: Blamed<Availability>,
    /// The sorted positions of the keys that `outage` counts.
    unavailable: Vec<u64>,
}

impl<'a> Situation<'a> {
    pub(super) fn of(moment: &'a Moment<'a, Server>) -> Self {
        let (reach, mut unavailable) = (Reach::of(moment, moment.reader()), Vec::new());
        let outage = availability::outage(&reach, &mut unavailable);
        let stranded = availability::stranded(&reach, &unavailable);
        Situation {
            loss: Loss::of(&reach),
            stalled: changes::stalled(&reach),
            outage,
            stranded,
            unavailable,
            reach,
        }
    }

    pub(super) fn is_unavailable(&self, position: u64) -> bool {
        self.unavailable.binary_search(&position).is_ok()
    }
}

pub(super) fn of(moment: &Moment<'_, Server>, facts: &mut Facts<Server>) {
    let Situation { loss, stalled, outage, stranded, .. } = Situation::of(moment);
    // A loss without a lost disk is a violation, which the engine tells.
    if let Some(loss) = loss.filter(|loss| !loss.disks.is_empty()) {
        facts.blame(Kind::Lost, loss, loss.faults());
    }
    if let Some((stalled, faults)) = stalled {
        facts.blame(Kind::Blocked, stalled, faults);
    }
    for (obstacle, faults) in [outage, stranded].into_iter().flatten() {
        facts.blame(Kind::Blocked, obstacle, faults);
    }
}

pub(super) fn consequences(made: &Move<'_, Server>, moment: &Moment<'_, Server>, facts: &mut Facts<Server>) {
    let now = &Situation::of(moment);
    requests::find(made, now, facts);
    if made.ends_with_request() {
        return;
    }
    changes::find_since(made, now, facts);
    let is_waiting = made.request.as_ref().is_some_and(|request| request.is_waiting);
    if let Some(available) = availability::available(now).filter(|_| !is_waiting) {
        facts.add(Kind::Standing, available);
    }
    if now.loss.is_none() {
        facts.add(Kind::Intact, NothingLost);
    }
}

fn quoted(key: &str, lang: Lang) -> String {
    if is_quotable(key) { format!("“{key}”") } else { say!(lang, "the key", "这个键") }
}
