//! The engine of the Synod of Paxos, a WebAssembly module of its own.

lamplight_wire::engine_module!(lamplight_paxos::Synod);
