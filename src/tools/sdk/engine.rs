//! A user's protocol as one WebAssembly module, with the engine, the checker and a description of itself.

use lamplight_scene::Lang;
use lamplight_scene::script::run_plan;
use lamplight_wire::{Card, ProtocolCard, Words};
use serde_json::json;

use crate::Protocol;
use crate::presets::{Entry, entries};
use crate::validate::validate;

/// Makes this library an engine for `npx lamplight build`: `engine!(MyProtocol);`
///
/// Use it once in a crate, which must also depend on `wasm-bindgen`. Outside WebAssembly, it adds no code.
#[macro_export]
macro_rules! engine {
    ($protocol:ty) => {
        #[allow(dead_code)]
        type LamplightProtocol = $protocol;

        #[cfg(target_arch = "wasm32")]
        #[allow(dead_code, unreachable_pub)]
        mod lamplight_engine {
            use wasm_bindgen::prelude::{JsError, wasm_bindgen};

            type Node = $crate::private::Node<super::LamplightProtocol>;

            // Each of these macros also defines a `main`.
            mod simulation {
                $crate::private::engine_module!(super::super::Node);
            }
            mod analysis {
                $crate::private::checker_module!(super::super::Node);
            }

            #[wasm_bindgen(start)]
            fn start() {
                $crate::private::log_panics();
            }

            #[wasm_bindgen(js_name = describeEngine)]
            pub fn describe_engine() -> Result<String, JsError> {
                $crate::private::describe::<super::LamplightProtocol>().map_err(|why| JsError::new(&why))
            }
        }
    };
}

/// The version and the scenarios as JSON, or the mistake in the protocol's declarations.
pub fn describe<P: Protocol>() -> Result<String, String> {
    validate::<P>()?;
    let card = |entry: Entry| {
        let compiled = entry.compile::<P>()?;
        Ok(Card {
            id: format!("{}/{}", P::NAME, entry.name()),
            title: Words::of(|lang| entry.title(lang).into()),
            look_for: Words::of(|lang| entry.look_for(lang).into()),
            seed: compiled.seed,
            point: run_plan(compiled.setup, compiled.seed, &compiled.rest, Lang::En).0.cursor(),
        })
    };
    let scenarios = entries(P::SCENARIOS).map(card).collect::<Result<_, String>>()?;
    let protocol = ProtocolCard { name: P::NAME.into(), title: Words::of(|_| P::TITLE.into()), scenarios };
    // `src/tools/site/engine-version.mjs` derives the same text for the site and the element.
    let version = format!("{}+wire.{}", env!("CARGO_PKG_VERSION"), lamplight_wire::VERSION);
    Ok(json!({ "lamplight": version, "protocol": protocol }).to_string())
}
