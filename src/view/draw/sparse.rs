//! A display list has two forms. JSON, for the widget and its recordings, leaves out the fields that have their default.
//! The workbench's binary form has no field names, and so needs every field.

/// Implements `Serialize` for a struct. The fields must be in the order of their declaration, which `Deserialize` reads.
macro_rules! serialize_sparsely {
    ($type:ident { $($field:ident $(unless $is_omitted:path)?),* $(,)? }) => {
        impl serde::Serialize for $type {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                use serde::ser::SerializeStruct;
                let $type { $($field),* } = self;
                let is_sparse = serializer.is_human_readable();
                let mut fields = serializer.serialize_struct(stringify!($type), [$(stringify!($field)),*].len())?;
                $(if true $(&& !(is_sparse && $is_omitted($field)))? {
                    fields.serialize_field(stringify!($field), $field)?;
                })*
                fields.end()
            }
        }
    };
}

pub(crate) use serialize_sparsely;

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
