//! Validates files against a JSON Schema, with an implementation that is not ours.

use boon::{Compiler, SchemaIndex, Schemas};
use serde_json::Value;

/// A compiled schema.
pub struct Validator {
    schemas: Schemas,
    root: SchemaIndex,
}

impl Validator {
    /// Compiles a schema, which must itself be valid.
    pub fn new(schema: &Value) -> Validator {
        const URL: &str = "urn:lamplight:schema";
        let (mut schemas, mut compiler) = (Schemas::new(), Compiler::new());
        compiler.add_resource(URL, schema.clone()).unwrap();
        let root = compiler.compile(URL, &mut schemas).unwrap_or_else(|error| panic!("{error:#}"));
        Validator { schemas, root }
    }

    /// What is wrong with a value.
    pub fn faults(&self, value: &Value) -> Vec<String> {
        self.schemas.validate(value, self.root).err().iter().map(|error| format!("{error:#}")).collect()
    }
}
