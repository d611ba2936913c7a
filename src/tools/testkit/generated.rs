//! Compares committed files with what the code generates.

use std::fs;
use std::path::Path;

/// Whether `LAMPLIGHT_WRITE` is set.
pub fn is_writing() -> bool {
    std::env::var_os("LAMPLIGHT_WRITE").is_some()
}

/// Asserts that the file holds `expected`, or rewrites it if `LAMPLIGHT_WRITE` is set. The path is relative to the package.
pub fn assert_current(path: &str, expected: &str) {
    let committed = fs::read_to_string(path).unwrap_or_default();
    if committed == expected {
        return;
    }
    if is_writing() {
        fs::create_dir_all(Path::new(path).parent().unwrap()).unwrap();
        return fs::write(path, expected).unwrap();
    }
    let same = committed.lines().zip(expected.lines()).take_while(|(old, new)| old == new).count();
    let [old, new] = [&committed, expected].map(|text| text.lines().nth(same).unwrap_or("(end of file)"));
    panic!(
        "{path}:{} differs.\ncommitted: {old}\ngenerated: {new}\nIf that is intended, rerun this test with LAMPLIGHT_WRITE=1.",
        same + 1
    );
}
