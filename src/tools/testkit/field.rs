//! Reported faults, as scripts whose `expect` lines state the right result.

use lamplight_scene::registry::{line, run_script};
use lamplight_scene::{Lang, Portray, Workbench};

/// Runs a script of protocol `P`, and requires that it has expectations and meets them all. Returns the run at its end.
pub fn passes<P: Portray>(script: &str) -> Box<dyn Workbench> {
    let report = run_script(&[line::<P>()], script, None, Lang::En);
    if let Some(error) = report.error {
        panic!("{}", error.text);
    }
    assert!(!report.expectations.is_empty(), "the script expects nothing");
    let failed = report.expectations.iter().filter(|expectation| !expectation.holds);
    let failed: Vec<_> = failed.map(|expectation| &expectation.message).collect();
    assert!(failed.is_empty(), "{failed:#?}");
    report.run.unwrap()
}
