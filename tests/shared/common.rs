//! Functions that `tests/every_protocol/` includes too. The parent module supplies the list of protocols.

use std::cell::RefCell;

use lamplight_scenario::{Scenario, json};
use lamplight_scene::registry::run_script;
use lamplight_scene::script::{Report, print};
use lamplight_scene::settings::{Setting, SettingValue};
use lamplight_scene::{Lang, Portray, Workbench};
use lamplight_wire::{Host, Remote, Source, at_once};

use super::{PROTOCOLS, open};

pub(super) fn opened(text: &str) -> Box<dyn Workbench> {
    open(text).unwrap_or_else(|error| panic!("{text}: {}", error.cause))
}

pub(super) fn report(text: &str) -> Report {
    run_script(PROTOCOLS, text, None, Lang::En)
}

/// The run of a script that has no error or warning, and meets all of its expectations.
pub(super) fn passed(text: &str) -> Box<dyn Workbench> {
    let report = report(text);
    assert_eq!(report.error, None, "{text}");
    let run = report.run.unwrap();
    assert_eq!(run.notices(Lang::En), [""; 0], "{text}");
    run
}

pub(super) fn error_text(text: &str) -> String {
    report(text).error.unwrap_or_else(|| panic!("no error in {text}")).text
}

/// Prints a scenario, and checks that the script has the same setup, interventions and steps.
pub(super) fn assert_round_trip<P: Portray>(scenario: &Scenario<P>) -> String {
    let text = print(scenario);
    let Report { run, warnings, error, .. } = report(&text);
    assert_eq!(error, None, "{text}");
    let (mut original, mut again) = (opened(&json::write(scenario)), run.unwrap());
    // The checker also makes requests that nodes refuse.
    assert_eq!(again.notices(Lang::En), warnings, "{text}");
    original.seek(original.recorded());
    assert_eq!(again.json(), original.json(), "{text}");
    assert_eq!(again.digest(), original.digest(), "{text}");
    text
}

pub(super) fn figure(path: &str, figure: u64) -> Setting {
    Setting { path: path.to_owned(), value: SettingValue::Figure(figure) }
}

pub(super) fn host() -> Host {
    Host::new(PROTOCOLS, || 0.0)
}

pub(super) fn remote() -> Remote {
    Remote::new(Box::new(RefCell::new(host())))
}

/// What an engine of this thread answers.
pub(super) fn now<T>(answer: impl Future<Output = T>) -> T {
    at_once(answer).unwrap()
}

pub(super) fn open_in(remote: &Remote, source: &str) {
    now(remote.open(Source::Text(source.to_owned()), None, None, Lang::En)).unwrap();
}
