//! Engines of the page: each is fetched when a run of its protocol is opened, and runs in a worker where there can be one.

use std::rc::Rc;

use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::wire::{Answer, Carrier, Fault, Remote};

#[wasm_bindgen(module = "/static/engines.js")]
extern "C" {
    /// An engine, wherever it runs.
    type Engine;

    async fn load(protocol: &str, afresh: bool) -> JsValue;

    /// The users' protocols that this site has, in the form of the catalogue's.
    #[wasm_bindgen(js_name = addedProtocols, catch)]
    pub(crate) fn added_protocols() -> Result<Array, JsValue>;

    /// Gives the bytes of the answer, or a promise of them.
    #[wasm_bindgen(method, catch)]
    fn ask(this: &Engine, request: &[u8]) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn free(this: &Engine) -> Result<(), JsValue>;
}

/// An engine that is freed with the run that it holds.
struct Held(Engine);

/// The bytes that a call of the engine returned or promised.
fn answer_of(asked: Result<JsValue, JsValue>) -> Answer {
    Box::pin(async move {
        let answer = match asked.map(JsCast::dyn_into::<Promise>) {
            Ok(Ok(promise)) => JsFuture::from(promise).await,
            Ok(Err(answer)) => Ok(answer),
            Err(error) => Err(error),
        };
        answer.map(|bytes| Uint8Array::new(&bytes).to_vec()).map_err(|error| Fault(format!("{error:?}")))
    })
}

impl Carrier for Held {
    fn carry(&self, request: Vec<u8>) -> Answer {
        answer_of(self.0.ask(&request))
    }

    fn stop(&self) {
        // A worker ends wherever it is. An engine in this thread is never at work when somebody asks for this.
        let _ = self.0.free();
    }
}

impl Drop for Held {
    fn drop(&mut self) {
        // One that has stopped cannot be freed any more; the browser does it with its module.
        self.stop();
    }
}

/// Fetches and starts the engine of a protocol; another one than before if that has stopped. Nothing if its file is
/// missing, cut short or refused.
pub(crate) async fn start(protocol: &str, afresh: bool) -> Option<Rc<Remote>> {
    let engine = load(protocol, afresh).await;
    engine.is_object().then(|| Rc::new(Remote::new(Box::new(Held(engine.unchecked_into())))))
}
