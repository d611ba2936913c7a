//! The workbench's stage. The engine lays it out, so the page gets shapes and a few words, and has no layout code.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::scene::commentary::Commentary;
use crate::scene::draw::{DisplayList, Fog, Frame, Layer, Point, StageLayout, View};
use crate::scene::model::{Cut, Stage};
use crate::scene::playback::traffic::Shot;
use crate::scene::slider::Slider;
use crate::scene::tour::TourView;
use crate::scene::workbench::Layouts;
use crate::scene::{Action, Lang, Player, Selection, Workbench, menu, svg};
use crate::sim::Address;

/// The element that the stage is laid out for, and what the pointer does in it.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Viewport {
    /// In CSS pixels. Until the page has measured it, it is empty, and so is the display list.
    pub size: Point,
    /// Whether the stage is one of Inspect's panels. Watch's has the picture's own controls.
    pub is_panel: bool,
    /// The position of the key under the pointer.
    pub hovered_key: Option<u64>,
    /// The ends of a partition line that the reader is dragging.
    pub partition_line: Option<(Point, Point)>,
}

/// The line above a picture.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Heading {
    /// The line itself.
    pub text: String,
    /// Its explanation, which may be empty.
    pub detail: String,
    /// Whether it reports harm.
    pub is_harm: bool,
    /// Whether that harm is a violated invariant.
    pub is_violation: bool,
}

/// One moment of a run, ready to be painted.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Shown {
    /// The parties and messages, for menus and dialogs.
    pub stage: Rc<Stage>,
    /// The shapes.
    pub list: Rc<DisplayList>,
    /// What they were laid out for.
    pub viewport: Viewport,
    /// The selection that they mark.
    pub selection: Option<Selection>,
    /// Whether they were drawn during playback.
    pub is_playing: bool,
    /// Whether they show the system's own picture, and not its network.
    pub is_picture: bool,
    /// The line above them.
    pub heading: Heading,
    /// The machines that the sentence is about, which a picture that scrolls keeps in view.
    pub subjects: Vec<Address>,
    /// The spare machines that the picture leaves out.
    pub spares: Vec<Address>,
    /// The faults so far, oldest first.
    pub faults: Vec<String>,
    /// The names of the rules that the run breaks on purpose.
    pub broken_rules: Vec<String>,
    /// The part of a beat that is playing.
    pub shot: Option<Shot>,
    /// The reader's place in a script with stops.
    pub tour: Option<TourView>,
    /// What replaces or follows the narration.
    pub commentary: Option<Commentary>,
    /// The parameters that the reader can change.
    pub sliders: Vec<Slider>,
    /// Whether the protocol runs under generated load, and so plays faster.
    pub shows_load: bool,
    /// Set if the picture has only what one node knows.
    pub fog: Option<Fog>,
    /// What that node's journal says about its latest step.
    pub journal: String,
}

/// What is at a point of the stage, besides its display list's targets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Hit {
    /// The position of a key on the hash ring.
    pub key: Option<u64>,
    /// A link, or the wall that cuts it.
    pub link: Option<Cut>,
    /// Whether that wall stands for a whole partition.
    pub is_partition: bool,
}

/// One of two branches that are compared.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct BranchPicture {
    /// The line above it.
    pub heading: Heading,
    /// An `<svg>` element in the page's colors. It is empty if the picture has no room yet.
    pub svg: String,
}

/// The stage as it was drawn last. Its layout keeps the messages' routes from one moment to the next.
#[derive(Default)]
pub(super) struct Drawing {
    layout: StageLayout,
    view: View,
    stage: Rc<Stage>,
}

impl Heading {
    fn of(Frame { stage, annotations, .. }: &Frame) -> Heading {
        let own = annotations.picture.as_ref().and_then(|picture| picture.headline.as_ref());
        Heading {
            text: annotations.headline(stage).to_owned(),
            detail: own.map(|own| own.detail.clone()).unwrap_or_default(),
            is_harm: annotations.shows_harm(),
            is_violation: annotations.violated().is_some(),
        }
    }
}

impl BranchPicture {
    pub(super) fn of(frame: &Frame, (width, height): Point, lang: Lang) -> BranchPicture {
        let mut view = View::new(width, height, lang);
        view.composed = true;
        let svg = if width > 0.0 { svg::inline(frame, &view) } else { String::new() };
        BranchPicture { heading: Heading::of(frame), svg }
    }
}

impl Drawing {
    pub(super) fn show(&mut self, player: &Player, viewport: Viewport, lang: Lang) -> Shown {
        let layouts = if viewport.is_panel { Layouts::PictureUnlessLarge } else { Layouts::Picture };
        let frame = player.frame(layouts, lang);
        (self.view, self.stage) = (view(player, &frame, viewport, lang), Rc::clone(&frame.stage));
        let list = (viewport.size.0 > 0.0).then(|| self.layout.redraw(&frame, &self.view));
        let (heading, subjects) = (Heading::of(&frame), subjects(&frame, &self.view));
        let Frame { stage, annotations, .. } = frame;
        let picture = annotations.picture.as_deref();
        Shown {
            stage,
            list: Rc::new(list.unwrap_or_default()),
            viewport,
            selection: player.selection(),
            is_playing: player.is_playing(),
            is_picture: picture.is_some(),
            heading,
            subjects,
            spares: picture.map(|picture| picture.idle.clone()).unwrap_or_default(),
            faults: picture.iter().flat_map(|it| &it.faults).map(|fault| fault.text.clone()).collect(),
            journal: picture.map(|picture| picture.latest_journal_entries()).unwrap_or_default(),
            shot: annotations.traffic.shot.clone(),
            broken_rules: annotations.broken_rules,
            tour: annotations.tour,
            commentary: annotations.commentary,
            sliders: annotations.sliders,
            shows_load: annotations.shows_load,
            fog: annotations.fog,
        }
    }

    /// The present messages among the nodes as they were drawn last.
    pub(super) fn messages(&self, bench: &dyn Workbench) -> Layer {
        self.layout.messages(&bench.traffic(), &self.view)
    }

    pub(super) fn hit(&self, point: Point) -> Hit {
        let layout = &self.layout;
        Hit {
            key: layout.key_at(point),
            link: layout.link_at(&self.stage, point),
            is_partition: layout.is_partition_at(point),
        }
    }

    /// The partition that a line across the stage makes, if it has nodes on both sides.
    pub(super) fn split(&self, line: (Point, Point)) -> Option<Action> {
        let side = Vec::from_iter(self.layout.minority(line).iter().filter_map(|it| it.node()));
        (!side.is_empty()).then(|| menu::split(&self.stage, &side))
    }
}

fn view(player: &Player, frame: &Frame, viewport: Viewport, lang: Lang) -> View {
    let mut view = View::new(viewport.size.0, viewport.size.1, lang);
    view.composed = true;
    view.is_panel = viewport.is_panel;
    view.has_controls = !viewport.is_panel;
    view.moves_messages = viewport.is_panel && player.is_playing();
    view.hovered_key = viewport.hovered_key;
    view.partition_line = viewport.partition_line;
    view.selection = player.selection();
    match frame.annotations.commentary.as_ref().filter(|it| !it.caption.is_empty() || it.why.is_some()) {
        // What the sentence is about must be the only mark.
        Some(said) => {
            view.highlighted.clone_from(&said.highlighted);
            view.keeps_machines_clear = !said.caption.is_empty();
        }
        None if frame.annotations.fog.is_none() => view.acting = player.bench().actor(player.told_step()),
        None => {}
    }
    view
}

/// The ends of a beat's labeled messages and its actor, or else the party that took the step.
fn subjects(frame: &Frame, view: &View) -> Vec<Address> {
    let traffic = &frame.annotations.traffic;
    let Some(shot) = &traffic.shot else { return Vec::from_iter(view.acting) };
    let told = traffic.tokens.iter().filter(|token| token.label.is_some());
    let mut parties: Vec<Address> = told.flat_map(|token| [token.from, token.to]).chain(shot.actor).collect();
    if parties.is_empty() && !shot.is_fast_forward {
        parties.extend(view.acting);
    }
    parties.sort_unstable();
    parties.dedup();
    parties
}
