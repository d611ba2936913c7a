//! The page as a component.
//!
//! Its state and all that it does stand in [`Page`], whose functions wait for the engine wherever that is: in a worker, or in this
//! thread, where every answer is there at once. Meanwhile the page's state is with the function that waits, and what else happens
//! stands in a line. So nobody ever sees half of a change.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::*;

use super::ask::{Ask, Gesture};
use super::destination::Destination;
use super::session::{Failure, First, Wanted};
use super::shared::Shared;
use super::words;
use crate::scene::{Command, Lang};
use crate::wire::{Remote, at_once};

mod activity;
mod exports;
mod frames;
mod gestures;
mod listeners;
mod page;
mod place;
mod restart;
mod retry;
mod story;
mod tour;
mod view;
mod watch;
mod watch_view;
mod wishes;

use activity::Activity;
use page::Page;

/// How much stands in the line: an engine that answers no more does not make it grow.
const LINE_MAX: usize = 500;

/// After how many ms somebody who waits for the engine hears that it is still at work, and can stop it.
const PATIENCE_MS: u32 = 2_500;

/// Where the browser's history keeps the address of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Entry {
    /// In the present entry, which is overwritten.
    Same,
    /// In a new entry, so that the way back leads to the run before.
    New,
}

/// What happens to the page.
pub enum Msg {
    /// A wish.
    Ask(Ask),
    /// A frame in which something moves began at this time, in ms.
    Frame(f64),
    /// The window has another size.
    Resized,
    /// The address was changed by hand.
    AddressChanged,
    /// Back or Forward has led to an entry of the history with another query.
    QueryChanged,
    /// The system went dark or light, or prefers more or less motion.
    SystemChanged,
    /// It is time to look up why the step happened.
    Explain,
    /// A frame in which the panels and the diagram follow the stage: when it began, and when the page had its turn in it, in ms.
    Paint(f64, f64),
    /// It is time to write the address.
    Save,
    /// What somebody wanted to open needed another engine. It is open there now, or it could not be opened.
    Opened(Opening, Result<Rc<Remote>, Failure>),
    /// The page was drawn anew.
    Drawn,
    /// The page has waited long enough: here it is, whether it is drawn anew, and whether somebody waits to see that.
    Back(Box<Page>, bool, bool),
    /// There is time for what stands in the line.
    GoOn,
    /// The page has been waiting for a while.
    TakesLong,
    /// Somebody does not want to wait any longer.
    GiveUp,
}

impl Msg {
    /// Only the last position of a drag, and the last size, count.
    fn replaces(&self, earlier: &Msg) -> bool {
        let (Msg::Ask(earlier), Msg::Ask(new)) = (earlier, self) else {
            return matches!((earlier, self), (Msg::Resized, Msg::Resized));
        };
        match (earlier, new) {
            (Ask::Player(Command::SeekTo(_)), Ask::Player(Command::SeekTo(_)))
            | (Ask::Player(Command::SeekTime(_)), Ask::Player(Command::SeekTime(_)))
            | (Ask::Player(Command::SeekThousandth(_)), Ask::Player(Command::SeekThousandth(_)))
            | (Ask::DiagramMoved, Ask::DiagramMoved)
            | (Ask::Stage(Gesture::Resize(_)), Ask::Stage(Gesture::Resize(_)))
            | (Ask::Stage(Gesture::Drag { .. }), Ask::Stage(Gesture::Drag { .. }))
            | (Ask::Stage(Gesture::Hover(_)), Ask::Stage(Gesture::Hover(_) | Gesture::Leave))
            | (Ask::Stage(Gesture::Leave), Ask::Stage(Gesture::Leave)) => true,
            (Ask::Adjust(old), Ask::Adjust(new)) => old.setting == new.setting && !old.is_final,
            _ => false,
        }
    }
}

/// What is being opened.
pub struct Opening {
    /// The number of the attempt. Only the latest one counts.
    number: u32,
    /// What.
    wanted: Wanted,
    /// Where its address is kept.
    entry: Entry,
    sequel: Sequel,
}

/// What happens once a run is open.
#[derive(Clone)]
enum Sequel {
    Nothing,
    Place(Box<Destination>),
    /// It plays in Watch, with this remark.
    Play(String),
    /// The Share dialog opens.
    Share,
}

/// Where messages go: to the page, as soon as it is mounted.
#[derive(Clone, Default)]
pub(crate) struct Post(Shared<Option<Scope<App>>>);

impl Post {
    /// Sends it.
    fn send(&self, msg: Msg) {
        // Not while the way is looked up: what is sent may be dealt with at once.
        if let Some(to) = self.0.with(|to| to.clone()).flatten() {
            to.send_message(msg);
        }
    }
}

/// What the page is mounted with.
#[derive(Properties, PartialEq)]
pub struct AppProps {
    page: Shared<Option<Box<Page>>>,
}

impl AppProps {
    /// A page that begins with this run.
    pub async fn of(run: Rc<Remote>) -> AppProps {
        AppProps::with(First { run: Some(run), failure: None }).await
    }

    /// A page that begins with this. It is complete before it is mounted, so that nobody sees an empty one.
    pub(super) async fn with(first: First) -> AppProps {
        AppProps { page: Shared::new(Some(Box::new(Page::begin(first).await))) }
    }
}

/// What the page waits for.
struct Wait {
    run: Rc<Remote>,
    lang: Lang,
    /// Says that it takes long.
    patience: Option<Timeout>,
    /// Whether that was said.
    is_long: bool,
}

/// The whole page.
pub struct App {
    /// Its state, unless that is with a function that waits for the engine.
    page: Option<Box<Page>>,
    /// What that function waits for, unless no run is open.
    wait: Option<Wait>,
    /// What has happened since.
    line: VecDeque<Msg>,
    /// Whether it has changed and is not drawn yet.
    is_due: Cell<bool>,
    /// Whether the line waits until the page is drawn: it has waited for an answer, and somebody wants to see that.
    is_held: bool,
    /// What was drawn last: Yew may ask for it while the state is away.
    shown: RefCell<Html>,
    /// Whether it was drawn since the page was told so.
    is_drawn: Cell<bool>,
    /// The activity that was published last.
    activity: Option<Activity>,
    _listeners: Vec<EventListener>,
}

impl Component for App {
    type Message = Msg;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut page = ctx.props().page.with(Option::take).flatten();
        if let Some(page) = &mut page {
            page.mounted(ctx.link().clone());
        }
        let _listeners = listeners::install(ctx.link());
        App {
            page,
            wait: None,
            line: VecDeque::new(),
            is_due: Cell::new(true),
            is_held: true,
            shown: RefCell::default(),
            is_drawn: Cell::default(),
            activity: None,
            _listeners,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Back(page, is_changed, is_wish) => {
                self.page = Some(page);
                let was_long = self.wait.take().is_some_and(|wait| wait.is_long);
                self.has_changed(is_changed | was_long);
                // Panels that are late wait for whoever goes on meanwhile, and are drawn together with what that leads to.
                self.is_held = is_wish && self.is_due.get();
            }
            Msg::GoOn => {}
            Msg::TakesLong => {
                // The page may be waiting for the browser rather than the engine.
                let Some(wait) = &mut self.wait else { return false };
                wait.is_long = wait.run.is_asked();
                wait.patience = (!wait.is_long).then(|| be_patient(ctx.link()));
                return wait.is_long;
            }
            Msg::GiveUp => {
                // Whoever waits for an answer hears that there is none, and the page goes on.
                if let Some(wait) = &self.wait {
                    wait.run.give_up();
                }
                return false;
            }
            msg => self.stand_in_line(msg),
        }
        if !self.is_held {
            self.go_on(ctx);
        }
        self.publish_activity();
        self.is_due.get() && self.page.is_some()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if let Some(page) = &self.page {
            *self.shown.borrow_mut() = page.draw();
            self.is_due.set(false);
            self.is_drawn.set(true);
        }
        let long = self.wait.as_ref().filter(|wait| wait.is_long).map(|wait| {
            html! {
                <p class="toast at-work" role="status">
                    <span>{ words::engine_at_work(wait.lang) }</span>
                    <button type="button" class="link-like" onclick={ctx.link().callback(|_: MouseEvent| Msg::GiveUp)}>
                        { words::stop_engine(wait.lang) }
                    </button>
                </p>
            }
        });
        // Always two parts: where one more came into the list, Yew would make the page anew.
        html! { <>{ self.shown.borrow().clone() }{ long.unwrap_or_default() }</> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.is_held = false;
        if self.is_drawn.take() {
            // Before anything else, and before the browser shows what was drawn, if the engine is in this thread.
            self.line.push_front(Msg::Drawn);
        }
        self.go_on(ctx);
        self.publish_activity();
        if self.is_due.get() && self.page.is_some() {
            ctx.link().send_message(Msg::GoOn);
        }
    }
}

fn be_patient(to: &Scope<App>) -> Timeout {
    let to = to.clone();
    Timeout::new(PATIENCE_MS, move || to.send_message(Msg::TakesLong))
}

impl App {
    fn publish_activity(&mut self) {
        let page = self.page.as_ref().filter(|_| self.line.is_empty() && !self.is_due.get());
        let activity = page.map_or(Activity::Busy, |page| page.activity());
        if self.activity.replace(activity) != Some(activity) {
            activity.publish();
        }
    }

    fn has_changed(&self, is_changed: bool) {
        self.is_due.set(self.is_due.get() || is_changed);
    }

    fn stand_in_line(&mut self, msg: Msg) {
        if self.line.back().is_some_and(|earlier| msg.replaces(earlier)) {
            self.line.pop_back();
        } else if self.line.len() >= LINE_MAX && matches!(msg, Msg::Ask(_)) {
            return;
        }
        self.line.push_back(msg);
    }

    /// Deals with what stands in the line, as far as nobody has to wait.
    fn go_on(&mut self, ctx: &Context<Self>) {
        while let Some(page) = self.page.take() {
            let Some(msg) = self.line.pop_front() else {
                self.page = Some(page);
                break;
            };
            let (run, lang) = (page.run.clone(), page.ui.lang);
            let is_wish =
                matches!(msg, Msg::Ask(_) | Msg::AddressChanged | Msg::QueryChanged | Msg::Opened(..));
            let mut work = Box::pin(page.handle(msg));
            match at_once(work.as_mut()) {
                Some((page, is_changed)) => {
                    self.page = Some(page);
                    self.has_changed(is_changed);
                }
                None => {
                    let link = ctx.link().clone();
                    let patience = Some(be_patient(&link));
                    self.wait = run.map(|run| Wait { run, lang, patience, is_long: false });
                    spawn_local(async move {
                        let (page, is_changed) = work.await;
                        link.send_message(Msg::Back(page, is_changed, is_wish));
                    });
                }
            }
        }
    }
}
