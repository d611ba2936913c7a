//! Saved data of every release opens, and the commands of the manual keep their output.

mod cli;
mod pins;
mod setups;
mod stored;
mod stored_cli;
mod tours;
