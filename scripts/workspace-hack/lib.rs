//! Makes any selection of packages resolve the same features as the whole workspace.
//!
//! Cargo unifies features over the selected packages, so testing one family would compile every shared crate again.
//! `scripts/light` also selects this package. It has no tests, so its dependencies are resolved and not compiled.
