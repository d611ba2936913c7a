//! The engine of the store on consistent hashing, a WebAssembly module of its own.

lamplight_wire::engine_module!(lamplight_hashing::Server);
