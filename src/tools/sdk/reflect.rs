//! The names of variants and fields, as the attributes record them.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt::Debug;
use std::marker::PhantomData;

use lamplight_scene::facts::FactKind;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::NodeId;

/// A type that is marked with [`data`](crate::data).
#[diagnostic::on_unimplemented(
    note = "mark `{Self}` with `#[lamplight_sdk::data]`, or use `lamplight_sdk::Never`"
)]
pub trait Data: Clone + PartialEq + Debug + Serialize + DeserializeOwned + 'static {
    /// A struct counts as one variant.
    #[doc(hidden)]
    const VARIANTS: &'static [&'static str];
    /// The fields of a tuple have empty names.
    #[doc(hidden)]
    const VARIANT_FIELDS: &'static [&'static [&'static str]];
    #[doc(hidden)]
    fn variant_index(&self) -> usize;
}

/// A struct that is marked with [`state`](crate::state).
#[diagnostic::on_unimplemented(note = "mark `{Self}` with `#[lamplight_sdk::state]`")]
pub trait State: Clone + PartialEq + Debug + 'static {
    #[doc(hidden)]
    const FIELDS: &'static [StateField];
    #[doc(hidden)]
    fn field_at(&self, index: usize) -> &dyn Debug;
}

/// The timer, record, request or response of a protocol that has none.
#[crate::data]
pub enum Never {}

#[doc(hidden)]
pub struct StateField {
    pub name: &'static str,
    pub kind: FactKind,
}

/// `KindOf::<T>::KIND` is the inherent constant if `T` has one, and otherwise that of [`TextKind`]. Unlike a look at the
/// type's name, this sees through aliases.
pub struct KindOf<T>(PhantomData<T>);

#[doc(hidden)]
pub trait TextKind {
    const KIND: FactKind = FactKind::Text;
}

impl<T> TextKind for KindOf<T> {}

macro_rules! kind {
    ($kind:ident for <$($parameter:ident),*> $type:ty) => {
        #[doc(hidden)]
        impl<$($parameter),*> KindOf<$type> {
            pub const KIND: FactKind = FactKind::$kind;
        }
    };
    ($kind:ident: $($type:ty),+) => {$(
        kind!($kind for <> $type);
        kind!($kind for <> Option<$type>);
    )+};
}

kind!(Flag: bool);
kind!(Node: NodeId);
kind!(Number: u8, u16, u32, u64, usize, i8, i16, i32, i64, isize);
kind!(Names for <T> Vec<T>);
kind!(Names for <T> VecDeque<T>);
kind!(Names for <T> BTreeSet<T>);
kind!(Names for <K, V> BTreeMap<K, V>);

/// `items.get(index)`, for constants.
pub(crate) const fn nth<T>(items: &[T], index: usize) -> Option<&T> {
    if index < items.len() { items.split_at(index).1.first() } else { None }
}

/// `[f::<P, 0>(), …, f::<P, 31>()]`. Facts and presets hold plain function pointers, which cannot capture an index.
macro_rules! for_each_index {
    ($f:ident, $p:ty) => {
        for_each_index!($f, $p, 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31)
    };
    ($f:ident, $p:ty, $($index:literal)+) => { [$($f::<$p, $index>()),+] };
}
pub(crate) use for_each_index;
