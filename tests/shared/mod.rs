//! Tests of the shared crates that need real protocols. A shared crate cannot depend on a family.

mod compare;
mod condition;
mod expectations;
mod find;
mod flow;
mod guide;
mod inspect;
mod link;
mod open_run;
mod plan;
mod playback;
mod player;
mod rendering;
mod replay;
mod role_names;
mod saved;
mod script;
mod script_language;
mod settings;
mod stage;
mod typed_input;
mod wire;
