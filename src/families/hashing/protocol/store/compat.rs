//! Lets the implementation of [`Server`](super::Server) also serve [`Dynamo`](super::Dynamo), with the released [`Options`].

use std::borrow::Cow;

use super::options::Options;
use super::server_options::{ServerOptions, StoreOptions};

impl StoreOptions for Options {
    fn base(&self) -> &Options {
        self
    }

    fn base_mut(&mut self) -> &mut Options {
        self
    }

    fn whole(&self) -> Cow<'_, ServerOptions> {
        Cow::Owned(self.clone().into())
    }
}
