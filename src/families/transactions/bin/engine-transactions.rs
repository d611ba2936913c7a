//! The WebAssembly module of the transactional store.

lamplight_wire::engine_module!(lamplight_transactions::Transactions);
