//! What the page does in a frame: it asks the run for what has changed, and draws what moves without Yew. When each
//! part has its turn is decided in [`crate::support::pacing`].

use std::rc::Rc;

use super::Msg;
use super::page::{Layout, Page};
use crate::scene::Command;
use crate::scene::names::name_lanes;
use crate::scene::player::{Change, Notice};
use crate::support::pacing::{Columns, PanelsDue, Part};
use crate::ui::ask::{Ask, Panel};
use crate::ui::dom;
use crate::ui::prefs::Mode;
use crate::ui::snapshot::InView;
use crate::ui::words;
use crate::wire::Remote;
use crate::{say, word};

/// How long after the last change the address is written, in ms.
const SAVE_MS: u32 = 250;

/// How long after the last change the page looks up why it happened and what code ran, in ms, unless it did so together with
/// the panels. It may take a while, and nobody who drags the needle should wait for it.
const EXPLAIN_MS: u32 = 80;

/// An answer can move the diagram's window, which then needs another: it brings the pace, the breaks or a request to show.
const DIAGRAM_QUERIES_MAX: usize = 8;

/// With more parties and messages than this, Watch draws several steps at once.
const WATCH_CROWD: usize = 60;

impl Page {
    /// A frame begins in which something moves. Returns whether the page is drawn anew.
    pub(super) async fn on_frame(&mut self, now_ms: f64) -> bool {
        self.frame = None;
        let elapsed_us = self.pacing.begin_frame(now_ms);
        let were_panels_old = self.pacing.are_panels_old();
        let Some(run) = &self.run else { return false };
        let was_playing = run.is_playing();
        let change = run.tick(elapsed_us).await;
        let moved = change.cursor;
        let drawn = change.is_any() && self.follow(change).await;
        let drawn = drawn | (was_playing && self.draw_part(now_ms).await);
        let drawn = drawn | (was_playing && !drawn && self.ask_on(now_ms).await);
        self.repaint_crowd(now_ms).await;
        // The run began to move before the panels had a frame of their own.
        if were_panels_old {
            self.refresh_columns(Columns::All).await;
            self.refresh_diagram().await;
        }
        let drawn = drawn | were_panels_old;
        if moved && !was_playing {
            self.announce();
        }
        if !drawn {
            self.paint().await;
        }
        self.pacing.end_frame(drawn);
        self.keep_moving();
        drawn
    }

    /// Asks for the next frame, if anything moves.
    pub(super) fn keep_moving(&mut self) {
        if !self.run.as_ref().is_some_and(|run| run.is_moving()) {
            self.pacing.rest();
        } else if self.frame.is_none() {
            self.frame = Some(self.send_in_frame(Msg::Frame));
        }
    }

    /// Something has changed: asks the run for what the page shows of it. Returns whether the page is drawn anew.
    pub(super) async fn follow(&mut self, change: Change) -> bool {
        let lang = self.ui.lang;
        let Some(run) = &self.run else { return false };
        self.are_panels_ready = false;
        let is_playing = run.is_playing();
        let shown_us = self.shown_us(run);
        self.motion.with(|motion| motion.set_time(shown_us, run.screen_us()));
        if change.branches {
            self.shot.refresh_branches(run).await;
            self.shot.forget_story();
        }
        let crowd = self.shot.shown.stage.parties.len() + self.shot.shown.stage.messages.len();
        // Watch has no panels to take turns with, and a state must change as its token lands.
        let may_wait = self.mode != Mode::Watch || crowd > WATCH_CROWD;
        if change.cursor && is_playing && may_wait && self.pacing.defer_stage(crowd) {
            if change == (Change { cursor: true, recorded: change.recorded, ..Change::default() }) {
                return false;
            }
        } else if change.cursor || self.pacing.is_stage_old() {
            self.shot.refresh_stage(run, lang).await;
            self.pacing.stage_drawn();
        }
        self.shot.refresh_figures(run);
        if let Some(notice) = &change.notice {
            // The list of interventions is still that of the branch that was left.
            let removed = self.shot.deeds.iter().find(|deed| deed.step == run.state().cursor + 1);
            let text = match (notice, removed) {
                (Notice::Undone { not_repeated: 0 }, Some(deed)) => {
                    say!(lang, "Undone: {}", "已撤销：{}", deed.text)
                }
                _ => words::notice(notice, &self.shot.branches, lang),
            };
            if matches!(notice, Notice::Branched { .. }) {
                self.shot.forget_story();
            }
            let offers = match notice {
                Notice::Deleted { branch, .. } => {
                    vec![(word!(lang, "Undo", "撤销"), Ask::Player(Command::Restore(*branch)))]
                }
                Notice::GaveValue { left } if *left != run.state().cursor => {
                    let back = word!(lang, "Back to where you were", "回到刚才的位置");
                    vec![(back, Ask::Player(Command::SeekTo(*left)))]
                }
                Notice::NothingMore => {
                    let again = (word!(lang, "Replay", "重放"), Ask::Again);
                    let next = self
                        .next_scenario()
                        .map(|id| (word!(lang, "Next scenario", "下一个场景"), Ask::Open(id)));
                    [again].into_iter().chain(next).collect()
                }
                _ => Vec::new(),
            };
            self.toast_with(text, offers);
        }
        if change.branches {
            self.choose_other();
        }
        if !is_playing {
            if let Some(run) = &self.run {
                self.shot.refresh_sentence(run, lang).await;
            }
            self.pacing.changed(dom::now_ms(), change.cursor);
            self.explaining = Some(self.send_after(EXPLAIN_MS, Msg::Explain));
            self.save_soon();
        }
        true
    }

    pub(super) fn save_soon(&mut self) {
        self.saving = Some(self.send_after(SAVE_MS, Msg::Save));
    }

    /// Paints the messages of a stage that waits for its turn, as they are now.
    async fn repaint_crowd(&mut self, now_ms: f64) {
        let Some(run) = &self.run else { return };
        if self.mode != Mode::Watch
            && !self.shot.shown.is_picture
            && self.pacing.next_crowd(now_ms)
            && let Some(messages) = run.traffic().await
        {
            self.motion.with(|motion| motion.set_messages(messages));
        }
    }

    /// Goes on with the search for causes, in a frame in which nothing else is drawn. Returns whether it has found them.
    async fn ask_on(&mut self, now_ms: f64) -> bool {
        let (view, lang) = (self.in_view(), self.ui.lang);
        if !self.pacing.may_ask(now_ms) {
            return false;
        }
        let Some(run) = self.run.as_ref().filter(|_| self.shot.is_asking()) else { return false };
        let started_ms = dom::now_ms();
        let drawn = self.shot.ask_on(run, lang, view).await;
        self.pacing.asked(now_ms, dom::now_ms() - started_ms);
        drawn
    }

    /// Draws the part of the page whose turn it is while a run plays. Returns whether the page is drawn anew.
    async fn draw_part(&mut self, now_ms: f64) -> bool {
        let Some(part) = self.pacing.next_part(now_ms, self.shot.is_asking()) else { return false };
        let (view, lang) = (self.in_view(), self.ui.lang);
        let Some(run) = &self.run else { return false };
        self.shot.refresh_figures(run);
        match part {
            Part::Stage => self.shot.refresh_stage(run, lang).await,
            Part::Sentence => {
                self.shot.refresh_sentence(run, lang).await;
                self.refresh_diagram().await;
            }
            Part::Table => self.shot.refresh_panels(run, lang, view.only_table(), self.story_steps).await,
            Part::Side => {
                self.shot.refresh_panels(run, lang, view.without_table(), self.story_steps).await;
                if view.compare {
                    self.shot.refresh_comparison(run, self.other, lang).await;
                }
            }
            Part::Causes => {
                if view.metrics {
                    self.shot.refresh_metrics(run).await;
                }
                return self.shot.ask_on(run, lang, view).await || view.metrics;
            }
        }
        true
    }

    /// Everything that people read.
    pub(super) async fn refresh_reading(&mut self) {
        let lang = self.ui.lang;
        let Some(run) = &self.run else { return };
        self.shot.refresh_sentence(run, lang).await;
        self.refresh_columns(Columns::All).await;
        self.explain().await;
    }

    /// The panels in these columns, without the diagram. The circle on the stage comes with the table, which is about
    /// the same keys.
    async fn refresh_columns(&mut self, columns: Columns) {
        self.columns_drawn(columns);
        self.fetch_columns(columns).await;
    }

    fn columns_drawn(&mut self, columns: Columns) {
        self.are_panels_ready = false;
        self.pacing.panels_drawn(columns, dom::now_ms());
        if std::mem::take(&mut self.is_unsaid) {
            self.announce();
        }
    }

    async fn fetch_columns(&mut self, columns: Columns) {
        let (view, lang) = (self.in_view(), self.ui.lang);
        let view = match columns {
            Columns::Middle => view.only_table(),
            Columns::Side => view.without_table(),
            Columns::All => view,
        };
        let Some(run) = &self.run else { return };
        self.shot.refresh_panels(run, lang, view, self.story_steps).await;
        if view.compare {
            self.shot.refresh_comparison(run, self.other, lang).await;
        }
    }

    /// Why the step happened and what code ran. Panels that still show an earlier moment follow first.
    pub(super) async fn explain(&mut self) {
        if self.pacing.are_panels_old() {
            self.refresh_columns(Columns::All).await;
        }
        self.fetch_why().await;
    }

    async fn fetch_why(&mut self) {
        let (view, lang) = (self.in_view(), self.ui.lang);
        let Some(run) = &self.run else { return };
        self.explaining = None;
        let started_ms = dom::now_ms();
        self.shot.refresh_causes(run, lang, view).await;
        self.pacing.explained(dom::now_ms() - started_ms);
        self.refresh_diagram().await;
    }

    async fn refresh_diagram(&mut self) {
        let Some(run) = &self.run else { return };
        let (shot, selection, lang) = (&self.shot, run.selection(), self.ui.lang);
        let shown_us = self.shown_us(run);
        self.diagram.with(|diagram| {
            // First, because it may move the window for which something is fetched.
            diagram.present(shown_us);
            diagram.causes = Rc::clone(&shot.causes);
            diagram.cone = Rc::clone(&shot.cone);
            diagram.cursor = run.state().cursor;
            diagram.here = shot.here();
            diagram.choose(selection, &shot.shown.stage.messages);
        });
        self.fetch_diagram().await;
        self.diagram.with(|diagram| diagram.write_range(lang));
    }

    /// Asks the run for what lies in the diagram's window.
    async fn fetch_diagram(&self) {
        let Some(run) = &self.run else { return };
        for _ in 0..DIAGRAM_QUERIES_MAX {
            let Some(query) = self.diagram.with(|diagram| diagram.wanted()).flatten() else { return };
            let Some(mut flow) = run.flow(query).await else { return };
            name_lanes(&mut flow.data, &self.shot.shown.stage, &self.shot.roles, self.ui.lang);
            self.diagram.with(|diagram| diagram.take(&query, flow));
            if self.diagram.with(|diagram| diagram.is_stale()) != Some(true) {
                return;
            }
        }
    }

    /// Branches came or went. If the one to compare with is gone, or is shown now, another one takes its place.
    pub(super) fn choose_other(&mut self) {
        let others = self.shot.branches.iter().filter(|branch| !branch.current);
        let ids: Vec<u32> = others.map(|branch| branch.id).collect();
        if !ids.contains(&self.other) {
            self.other = ids.first().copied().unwrap_or(0);
        }
    }

    pub(super) fn in_view(&self) -> InView {
        let stage = InView { circle: true, ..InView::default() };
        match self.layout {
            _ if self.mode == Mode::Watch => self.in_watch_view(),
            _ if self.presents => stage,
            Layout::Wide => stage.with(Panel::Diagram).with(Panel::Table(self.table)).with(self.side),
            _ => stage.with(self.only),
        }
    }

    /// The moment that is shown.
    fn shown_us(&self, run: &Remote) -> u64 {
        let state = run.state();
        if self.reduced_motion && state.is_moving { state.now_us } else { state.time_us }
    }

    /// Asks for a frame in which the panels and the diagram follow the stage.
    pub(super) fn ask_for_panels(&mut self) {
        self.painting = Some(self.send_in_frame(|began_ms| Msg::Paint(began_ms, dom::now_ms())));
    }

    /// The stage was drawn, and the panels follow in the next frame: asks already now for what they will show, unless somebody
    /// drags the needle.
    pub(super) async fn prepare_panels(&mut self) {
        if !self.are_panels_ready && self.pacing.are_panels_old() && self.pacing.explains_at_once() {
            self.fetch_columns(Columns::All).await;
            self.fetch_why().await;
            self.are_panels_ready = true;
            self.is_diagram_old = false;
        }
    }

    /// That frame begins. Returns whether panels are drawn in it.
    pub(super) async fn on_paint(&mut self, began_ms: f64, turn_ms: f64) -> bool {
        self.painting = None;
        self.pacing.has_time(began_ms);
        if std::mem::take(&mut self.is_diagram_old) {
            self.refresh_diagram().await;
            self.paint().await;
            return false;
        }
        // Panels that are ready are drawn after this frame, and do not delay a stage that was drawn just before the page's turn.
        let now_ms = if self.are_panels_ready { turn_ms } else { began_ms };
        match self.pacing.panels_due(now_ms, self.layout == Layout::Wide && self.mode == Mode::Inspect) {
            PanelsDue::None => self.paint().await,
            PanelsDue::Later => {}
            PanelsDue::NextFrame => self.ask_for_panels(),
            PanelsDue::Now(columns) if self.are_panels_ready => {
                // This frame shows the stage.
                dom::next_task().await;
                self.columns_drawn(columns);
                self.paint().await;
                // The next one only tells how long the browser took to show that.
                self.ask_for_panels();
                return true;
            }
            PanelsDue::Now(columns) => {
                self.refresh_columns(columns).await;
                if columns == Columns::Side {
                    self.write_motion();
                } else {
                    // It has a frame of its own, so that whoever drags the needle waits for one of the two at most.
                    self.is_diagram_old = true;
                    self.ask_for_panels();
                }
                return true;
            }
        }
        false
    }

    /// Writes what moves on the stage and the scrubber.
    pub(super) fn write_motion(&mut self) {
        let Some(run) = &self.run else { return };
        let shown_us = self.shown_us(run);
        self.motion.with(|motion| motion.write(shown_us, run.screen_us()));
    }

    /// Writes what moves, and paints the diagram.
    pub(super) async fn paint(&mut self) {
        self.write_motion();
        let Some(run) = &self.run else { return };
        let (shown_us, lang) = (self.shown_us(run), self.ui.lang);
        let has_left = self.diagram.with(|diagram| diagram.present(shown_us) || !diagram.has_data());
        if has_left == Some(true) {
            self.fetch_diagram().await;
        }
        self.diagram.with(|diagram| {
            diagram.paint(lang);
            if !run.is_playing() {
                diagram.write_range(lang);
            }
        });
    }
}
