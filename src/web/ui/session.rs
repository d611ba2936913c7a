//! Opening runs: from a link, from what was open last, from the catalogue.

use std::rc::Rc;

use super::catalogue::Card;
use super::{destination, dom, engines, prefs, tours, words};
use crate::scenario::slips;
use crate::scene::registry::{protocol_of, text_of_file};
use crate::scene::{Lang, script};
use crate::wire::{Refused, Remote, Source};
use crate::{say, word};

/// How much is repeated of a name that there is not.
const NAME_LETTERS_MAX: usize = 60;

/// What somebody wants to open.
#[derive(Clone, PartialEq, Debug)]
pub struct Wanted {
    /// What.
    pub source: Source,
    /// Another seed than that of a built-in scenario.
    pub seed: Option<u64>,
    /// Whether the engine is to be started anew, because the one that there was has stopped.
    pub afresh: bool,
    /// Whether it is to stand at its start, and not where it was left.
    pub from_start: bool,
}

impl Wanted {
    /// A scenario by name, a link, or the text of a scenario file.
    pub fn text(text: impl Into<String>) -> Wanted {
        Wanted::from(Source::Text(text.into()))
    }

    /// What is found in its text, if it is one.
    fn find(&self, find: impl Fn(&str) -> Option<String>) -> Option<String> {
        match &self.source {
            Source::Text(text) => find(text),
            Source::File(bytes, length) => text_of_file(bytes, *length).and_then(|text| find(&text)),
        }
    }

    /// Why it cannot be opened, if it is a file about a protocol that there is not. An engine knows only its own.
    pub fn unknown_protocol(&self, cards: &[Card], lang: Lang) -> Option<Failure> {
        let is_file = |text: &str| text.trim_start().starts_with('{') || script::protocol_of(text).is_some();
        let name = self.find(|text| protocol_of(text).filter(|_| is_file(text)))?;
        let name: String = name.chars().take(NAME_LETTERS_MAX).collect();
        let mut known: Vec<&str> = cards.iter().map(|card| &*card.protocol).collect();
        known.dedup();
        if known.contains(&name.as_str()) {
            return None;
        }
        let text = match slips::nearest(&name, known.iter().copied()) {
            Some(meant) => say!(
                lang,
                "Unknown protocol “{name}”. Did you mean “{meant}”?",
                "未知协议“{name}”。是否想写“{meant}”？"
            ),
            None => {
                let known = known.join(word!(lang, ", ", "、"));
                say!(
                    lang,
                    "Unknown protocol “{name}”. Available protocols: {known}.",
                    "未知协议“{name}”。可用的协议：{known}。"
                )
            }
        };
        Some(Failure { text, salvaged: None, again: None })
    }

    /// The protocol whose engine can open it, or say what is wrong with it.
    pub fn protocol(&self, cards: &[Card]) -> String {
        let name = self.find(protocol_of);
        let is_known = |name: &String| cards.iter().any(|card| card.protocol == name.as_str());
        // Where it cannot be told, any engine says as well as another what is wrong.
        let any = || cards.first().map(|card| card.protocol.to_string()).unwrap_or_default();
        name.filter(is_known).unwrap_or_else(any)
    }
}

impl From<Source> for Wanted {
    fn from(source: Source) -> Wanted {
        Wanted { source, seed: None, afresh: false, from_start: false }
    }
}

/// Why something could not be opened.
pub struct Failure {
    /// What was wrong, and what to do.
    pub text: String,
    /// The engine that could save some of it.
    pub salvaged: Option<Rc<Remote>>,
    /// What can be tried again.
    pub again: Option<Wanted>,
}

/// What a visit begins with.
#[derive(Default)]
pub struct First {
    /// The run.
    pub run: Option<Rc<Remote>>,
    /// What was wrong with what was asked for.
    pub failure: Option<Failure>,
}

/// Opens it in an engine of its own.
///
/// # Errors
/// What was wrong, and what could be saved.
pub(crate) async fn open(
    wanted: Wanted,
    slowdown: Option<u32>,
    cards: &[Card],
    lang: Lang,
) -> Result<Rc<Remote>, Failure> {
    let Some(engine) = engines::start(&wanted.protocol(cards), wanted.afresh).await else {
        let again = Wanted { afresh: true, ..wanted };
        return Err(Failure { text: words::no_engine(lang).to_owned(), salvaged: None, again: Some(again) });
    };
    match open_in(&engine, &wanted, slowdown, lang).await? {
        Some(number) => open_on(engine, wanted, number, lang).await,
        None => Ok(engine),
    }
}

/// Opens it in this engine, in place of what is open there. Returns nothing if it is open, and else the number for
/// [`open_on`].
///
/// # Errors
/// What was wrong, and what could be saved.
pub(crate) async fn open_in(
    engine: &Rc<Remote>,
    wanted: &Wanted,
    slowdown: Option<u32>,
    lang: Lang,
) -> Result<Option<u32>, Failure> {
    let opened = engine.open(wanted.source.clone(), wanted.seed, slowdown, lang).await;
    opened.map_err(|refused| failure(engine, wanted, refused, lang))
}

/// Waits until a run is there that is opened far from its start. The browser draws and answers meanwhile.
///
/// # Errors
/// What was wrong, and what could be saved.
pub(crate) async fn open_on(
    engine: Rc<Remote>,
    wanted: Wanted,
    number: u32,
    lang: Lang,
) -> Result<Rc<Remote>, Failure> {
    loop {
        dom::next_task().await;
        match engine.open_on(number, lang).await {
            Ok(None) => return Ok(engine),
            Ok(Some(_)) => {}
            Err(refused) => return Err(failure(&engine, &wanted, refused, lang)),
        }
    }
}

fn failure(engine: &Rc<Remote>, wanted: &Wanted, refused: Refused, lang: Lang) -> Failure {
    if engine.fault().is_some() {
        return stopped(Wanted { afresh: true, ..wanted.clone() }, engine.is_given_up(), lang);
    }
    let salvaged = refused.can_be_salvaged.then(|| Rc::clone(engine));
    Failure { text: refused.text, salvaged, again: None }
}

/// The engine has stopped because of a fault of its own, or because somebody did not want to wait for it.
pub(crate) fn stopped(again: Wanted, is_given_up: bool, lang: Lang) -> Failure {
    let text = if is_given_up { words::engine_given_up(lang) } else { words::engine_stopped(lang) };
    Failure { text: text.to_owned(), salvaged: None, again: Some(again) }
}

/// The script of one of the site's tours.
///
/// # Errors
/// It could not be fetched.
pub(crate) async fn tour_script(name: &str, lang: Lang) -> Result<String, Failure> {
    let failure = || Failure { text: words::no_tour(lang).to_owned(), salvaged: None, again: None };
    tours::fetch(name).await.ok_or_else(failure)
}

/// Opens the tour that a visit begins with. While that fails, its recording stays on the screen if it has one.
async fn open_first_tour(name: &str, cards: &[Card], lang: Lang) -> Result<Rc<Remote>, Failure> {
    let mut afresh = false;
    loop {
        let opened = match tour_script(name, lang).await {
            Ok(script) => open(Wanted { afresh, ..Wanted::text(script) }, None, cards, lang).await,
            Err(failure) => Err(failure),
        };
        let Err(failure) = &opened else { return opened };
        if !dom::retry_above_recording(&failure.text, words::try_again(lang)).await {
            return opened;
        }
        afresh = true;
    }
}

/// The first run of a visit: the tour or the link in the URL, else the last one, else the first of the catalogue.
pub(crate) async fn first(cards: &[Card], lang: Lang) -> First {
    let link = Some(dom::saved_link()).filter(|link| !link.is_empty());
    let tour = destination::requested_tour();
    let is_asked_for = tour.is_some() || link.is_some();
    let opened = match (tour, link.or_else(prefs::last_run)) {
        (Some(name), _) => Some(open_first_tour(&name, cards, lang).await),
        (None, Some(link)) => Some(open(Wanted::text(link), None, cards, lang).await),
        (None, None) => None,
    };
    let mut first = First::default();
    match opened {
        Some(Ok(run)) => return First { run: Some(run), failure: None },
        // The next run would overwrite the remembered one, which matters only if that can still be opened.
        Some(Err(failure)) if is_asked_for || failure.again.is_some() => first.failure = Some(failure),
        _ => {}
    }
    // An engine that stopped on the way is not asked again.
    let afresh = first.failure.as_ref().is_some_and(|failure| failure.again.is_some());
    if let Some(card) = cards.first() {
        match open(Wanted { afresh, ..Wanted::text(card.id.to_string()) }, None, cards, lang).await {
            Ok(run) => first.run = Some(run),
            Err(failure) => first.failure = first.failure.or(Some(failure)),
        }
    }
    first
}
