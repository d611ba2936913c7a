//! Keeps what has been computed about one set of keys with those keys.

use std::any::Any;
use std::cell::OnceCell;

use lamplight_scene::circle::Placed;

#[derive(Clone, Copy)]
pub(super) enum Finding {
    Comparison,
    Assignments,
}

type Findings = [OnceCell<Box<dyn Any>>; 2];

/// Each finding must always be asked for as the same type.
pub(super) fn remembered<T: Default + 'static>(placed: &Placed, finding: Finding) -> Option<&T> {
    let all: &Findings = placed.findings.get_or_init(|| Box::new(Findings::default())).downcast_ref()?;
    all.get(finding as usize)?.get_or_init(|| Box::new(T::default())).downcast_ref()
}
