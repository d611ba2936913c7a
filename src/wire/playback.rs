//! Beats for the widget. `src/embed/beats.ts` is the other end.

use serde::{Deserialize, Serialize};

use super::host::Host;
use super::plain::{Why, json};
use super::reply::Wrong;
use crate::scene::Lang;
use crate::scene::playback::{Advance, Manner};

#[derive(Deserialize)]
struct Request {
    manner: Manner,
    /// Whether the run or its cursor may have changed since the last request.
    is_fresh: bool,
    elapsed_us: u32,
}

#[derive(Serialize)]
struct Reply {
    step: u32,
    shot: Option<crate::scene::playback::traffic::Shot>,
}

impl Host {
    /// Lets screen time pass. Returns the cursor and the current shot as JSON. The shot is `null` once playback is over.
    ///
    /// # Errors
    /// If the request is invalid or no run is open.
    #[doc(hidden)]
    pub fn advance_text(&mut self, request: &str, lang: Lang) -> Result<String, Why> {
        let request: Request = serde_json::from_str(request).map_err(|error| error.to_string())?;
        let bench = self.player.as_mut().ok_or_else(|| Wrong::NoRun.to_string())?.bench_mut();
        let manner = Manner { lang, ..request.manner };
        if request.is_fresh {
            self.playback.reset();
            self.playback.interrupt(manner);
        }
        self.playback.set_manner(manner);
        if self.playback.advance(bench, request.elapsed_us.into()) == Advance::Over {
            self.playback.reset();
        }
        json(&Reply { step: bench.cursor(), shot: self.playback.shot() })
    }
}
