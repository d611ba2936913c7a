//! The WebAssembly module of the counter.

lamplight_wire::engine_module!(lamplight_counter::Counter);
