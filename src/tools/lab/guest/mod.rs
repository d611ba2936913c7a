//! The interface to the code under test, which takes one JSON input and returns one JSON output.

pub(crate) mod chain;
pub(crate) mod figure;
pub(crate) mod output;
pub(crate) mod view;

/// Runs programs. A *slot* holds one running instance.
pub trait Interpreter {
    /// Replaces the instance in a slot with one that has had no input yet.
    fn load(&mut self, slot: u32, source: &str);

    /// Returns the output for an input, or `None` if the slot's instance was discarded.
    fn call(&mut self, slot: u32, input: &str) -> Option<String>;
}

/// Sets the interpreter of this thread.
pub fn install(interpreter: Box<dyn Interpreter>) {
    chain::install(interpreter);
}
