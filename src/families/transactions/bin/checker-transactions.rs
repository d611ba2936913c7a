//! The checker module of the transactional store.

lamplight_search::checker_module!(lamplight_transactions::Transactions);
