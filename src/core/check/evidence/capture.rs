//! Reads a [`Value`] from anything that implements `Serialize`.
//!
//! Serde shows a `NodeId` as a bare number and offers no downcast. So the reader also keeps the Postcard encoding of what it
//! has seen, from which a [`Notation`] restores a value of its own type.

use std::any::type_name;
use std::fmt::{Display, Error};

use serde::de::DeserializeOwned;
use serde::ser::{self, Serialize};

use super::value::{Shape, Value, list};
use super::{Lang, language};
use crate::protocol::{ClientId, NodeId, NodeSet};

type Decoder = dyn Fn(&[u8]) -> Option<String>;

/// How one type is written wherever it occurs in a value, such as `3.n1` for a ballot.
pub struct Notation {
    /// `TypeId` would require `'static`, which Serde does not promise of a field.
    type_name: &'static str,
    text: Box<Decoder>,
}

impl Notation {
    /// Uses a function of the narration.
    pub fn of<T: DeserializeOwned, S: Into<String>>(text: impl Fn(T, Lang) -> S + 'static) -> Self {
        let text = move |bytes: &[u8]| Some(text(postcard::from_bytes(bytes).ok()?, language()).into());
        Notation { type_name: type_name::<T>(), text: Box::new(text) }
    }

    /// Applies it to a type without `Deserialize`, which serializes like the type that it was made for.
    pub fn for_type<T>(self) -> Self {
        Notation { type_name: type_name::<T>(), ..self }
    }

    /// Uses the type's `Display`.
    pub fn display<T: DeserializeOwned + Display>() -> Self {
        Notation::of(|value: T, _| value.to_string())
    }
}

pub(super) fn capture<T: Serialize + ?Sized>(value: &T, notations: Vec<Notation>) -> Value {
    let mut reader = Reader::new(notations);
    reader.part("", value);
    reader.current.parts.pop().unwrap_or_default().headed()
}

/// Its generic methods only delegate, because they are compiled for each type in each engine.
struct Reader {
    notations: Vec<Notation>,
    encoded: Vec<u8>,
    current: Value,
    /// The values that contain the current one, each with the offset in `encoded` of its unfinished part.
    outer: Vec<(Value, usize)>,
}

impl Reader {
    fn new(mut notations: Vec<Notation>) -> Self {
        notations.extend([
            Notation::display::<NodeId>(),
            Notation::display::<ClientId>(),
            Notation::of(|nodes: NodeSet, _| list(nodes.iter())),
        ]);
        Reader { notations, encoded: Vec::new(), current: Value::default(), outer: Vec::new() }
    }

    fn part<T: Serialize + ?Sized>(&mut self, field: &'static str, value: &T) {
        self.enter();
        // After an error, the finding shows as much as was read.
        let _ = value.serialize(&mut *self);
        self.leave(field, type_name::<T>());
    }

    fn enter(&mut self) {
        self.outer.push((std::mem::take(&mut self.current), self.encoded.len()));
    }

    fn leave(&mut self, field: &'static str, type_name: &str) {
        let (outer, start) = self.outer.pop().unwrap_or_default();
        let mut part = std::mem::replace(&mut self.current, outer);
        let notation = self.notations.iter().find(|it| it.type_name == type_name.trim_start_matches('&'));
        part.notation = notation.and_then(|it| (it.text)(self.encoded.get(start..)?)).or(part.notation);
        part.field = field;
        self.current.parts.push(part);
    }

    /// Replaces a `Some` or a newtype by its content.
    fn unwrap_part(&mut self) -> Result<(), Error> {
        self.current = self.current.parts.pop().ok_or(Error)?;
        Ok(())
    }

    /// `prefix` is what Postcard writes before the parts.
    fn begin(&mut self, shape: Shape, prefix: impl Serialize) -> Result<&mut Self, Error> {
        self.current.shape = shape;
        self.encoded.extend(postcard::to_allocvec(&prefix).map_err(|_| Error)?);
        Ok(self)
    }
}

macro_rules! scalars {
    ($shape:ident: $($method:ident($type:ty)),+) => {$(
        fn $method(self, value: $type) -> Result<(), Error> {
            self.begin(Shape::$shape(value.to_string()), value).map(drop)
        }
    )+};
}

type Name = &'static str;

impl ser::Serializer for &mut Reader {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    scalars!(Number: serialize_u8(u8), serialize_u16(u16), serialize_u32(u32), serialize_u64(u64));
    scalars!(Number: serialize_i8(i8), serialize_i16(i16), serialize_i32(i32), serialize_i64(i64));
    scalars!(Number: serialize_u128(u128), serialize_i128(i128), serialize_f32(f32), serialize_f64(f64));
    scalars!(Text: serialize_char(char), serialize_str(&str));

    fn serialize_bool(self, value: bool) -> Result<(), Error> {
        self.begin(Shape::Flag(value), value).map(drop)
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Result<(), Error> {
        self.collect_seq(bytes)
    }

    fn serialize_none(self) -> Result<(), Error> {
        self.begin(Shape::None, false).map(drop)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), Error> {
        self.begin(Shape::None, true)?.serialize_newtype_struct("", value)
    }

    fn serialize_unit(self) -> Result<(), Error> {
        Ok(())
    }

    fn serialize_unit_struct(self, name: Name) -> Result<(), Error> {
        self.begin(Shape::Variant(name), ()).map(drop)
    }

    fn serialize_unit_variant(self, _: Name, index: u32, name: Name) -> Result<(), Error> {
        self.begin(Shape::Variant(name), index).map(drop)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: Name, value: &T) -> Result<(), Error> {
        self.part("", value);
        self.unwrap_part()
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        of: Name,
        index: u32,
        name: Name,
        value: &T,
    ) -> Result<(), Error> {
        self.begin(Shape::Variant(name), index)?.part("", value);
        if of == "Result" { self.unwrap_part() } else { Ok(()) }
    }

    fn serialize_seq(self, length: Option<usize>) -> Result<Self, Error> {
        self.begin(Shape::List, length.unwrap_or_default())
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Error> {
        self.begin(Shape::Struct(""), ())
    }

    fn serialize_tuple_struct(self, name: Name, _: usize) -> Result<Self, Error> {
        self.begin(Shape::Struct(name), ())
    }

    fn serialize_tuple_variant(self, _: Name, index: u32, name: Name, _: usize) -> Result<Self, Error> {
        self.begin(Shape::Variant(name), index)
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Self, Error> {
        self.serialize_seq(length)
    }

    fn serialize_struct(self, name: Name, _: usize) -> Result<Self, Error> {
        self.begin(Shape::Struct(name), ())
    }

    fn serialize_struct_variant(self, _: Name, index: u32, name: Name, _: usize) -> Result<Self, Error> {
        self.begin(Shape::Variant(name), index)
    }

    /// As for Postcard.
    fn is_human_readable(&self) -> bool {
        false
    }
}

macro_rules! compound {
    ($trait:ident, $method:ident($($parameter:ident)?), $field:expr) => {
        impl ser::$trait for &mut Reader {
            type Ok = ();
            type Error = Error;

            fn $method<T: Serialize + ?Sized>(&mut self, $($parameter: Name,)? value: &T) -> Result<(), Error> {
                self.part($field, value);
                Ok(())
            }

            fn end(self) -> Result<(), Error> {
                Ok(())
            }
        }
    };
}

compound!(SerializeSeq, serialize_element(), "");
compound!(SerializeTuple, serialize_element(), "");
compound!(SerializeTupleStruct, serialize_field(), "");
compound!(SerializeTupleVariant, serialize_field(), "");
compound!(SerializeStruct, serialize_field(field), field);
compound!(SerializeStructVariant, serialize_field(field), field);

/// A map is a list of pairs.
impl ser::SerializeMap for &mut Reader {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), Error> {
        self.enter();
        self.begin(Shape::Struct(""), ())?.part("", key);
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        self.part("", value);
        self.leave("", "");
        Ok(())
    }

    fn end(self) -> Result<(), Error> {
        Ok(())
    }
}
