//! The pager: it pages once when a rule starts firing, and is the watchdog of Prometheus. It keeps nothing on disk.

use lamplight_protocol::Input;

use super::alerts::Name;
use super::{Context, ContextExt, Message, Monitoring, Reason, Timer};

/// After this many scrape intervals without a notification, alerts expire and the watchdog pages.
const SILENT_INTERVALS: u64 = 4;

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Pager {
    pub(crate) firing: Vec<Name>,
    /// Whether the watchdog has paged and Prometheus is still silent.
    pub(crate) misses_prometheus: bool,
    /// The pages since it started.
    pub(crate) pages: u64,
    /// The evaluation of the newest notification.
    newest_ms: Option<u64>,
}

impl Pager {
    pub(super) fn start(cx: &mut Context) -> Pager {
        Pager::await_notification(Reason::PagerStarts, cx);
        Pager::default()
    }

    fn await_notification(why: Reason, cx: &mut Context) {
        cx.effects.set_timer(Timer::Silence, SILENT_INTERVALS * cx.options.scrape_interval_us, why);
    }

    pub(super) fn handle(&mut self, input: Input<Monitoring>, cx: &mut Context) {
        match input {
            Input::Message { message: Message::Alerts(at_ms, firing), .. }
                if self.newest_ms < Some(at_ms) =>
            {
                let mut why = Reason::NoNewAlert;
                for &name in self.firing.iter().filter(|name| !firing.contains(name)) {
                    why = Reason::Clears { name };
                    cx.effects.note(why);
                }
                let mut pages = 0;
                for &name in firing.iter().filter(|name| !self.firing.contains(name)) {
                    pages += 1;
                    why = Reason::Pages { name };
                    cx.effects.note(why);
                }
                *self = Pager {
                    firing,
                    misses_prometheus: false,
                    pages: self.pages + pages,
                    newest_ms: Some(at_ms),
                };
                Pager::await_notification(why, cx);
            }
            Input::Timer(Timer::Silence) => {
                if !self.firing.is_empty() {
                    cx.effects.note(Reason::Expires);
                }
                let misses_prometheus = cx.options.watchdog;
                if misses_prometheus {
                    cx.effects.note(Reason::WatchdogPages);
                }
                *self = Pager {
                    misses_prometheus,
                    pages: self.pages + u64::from(misses_prometheus),
                    ..Pager::default()
                };
            }
            other => cx.decline(other),
        }
    }
}
