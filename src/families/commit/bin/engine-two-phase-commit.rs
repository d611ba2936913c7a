//! The engine of two-phase commit, a WebAssembly module of its own.

lamplight_wire::engine_module!(lamplight_commit::TwoPhaseCommit);
