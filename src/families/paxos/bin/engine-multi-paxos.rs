//! The engine of Multi-Paxos, a WebAssembly module of its own.

lamplight_wire::engine_module!(lamplight_paxos::MultiPaxos);
