//! Checks the picture at every stop of what the project ships, and at a reader's verdicts.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use lamplight_protocol::NodeId;
use lamplight_scene::draw::defect::Defect;

use lamplight_scene::draw::{DisplayList, Item, Shape, StageLayout, View, svg};
use lamplight_scene::picture::Subject;
use lamplight_scene::registry::Protocol;
use lamplight_scene::script::protocol_of;
use lamplight_scene::stills::{STAGES, Still, figure_view};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Lang, Player, Selection, word};

use crate::tours::Script;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");
/// Watch's stage on a phone, which has the headline above it.
const PHONE: (f64, f64) = (371.0, 401.0);

fn phone(lang: Lang) -> View {
    let mut view = figure_view(PHONE, lang);
    (view.draws_headline, view.can_grow) = (false, false);
    view
}

fn views(lang: Lang) -> impl Iterator<Item = View> {
    STAGES.into_iter().map(move |size| figure_view(size, lang)).chain([phone(lang)])
}

/// Writes a picture to the folder that `LAMPLIGHT_GALLERY` names, so that a person can look at it.
fn save(name: &str, Still { frame, view, layout }: &Still) {
    if let Some(folder) = std::env::var_os("LAMPLIGHT_GALLERY") {
        let file = format!("{name}-{}-{}.svg", view.width, word!(view.lang, "en", "zh"));
        let picture = svg::document(&layout.draw(frame, view), svg::Theme::Light);
        fs::write(Path::new(&folder).join(file), picture).unwrap();
    }
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let paths = paths.filter(|path| !path.ends_with("node_modules"));
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// A script file, or the figures in a Markdown page.
fn scripts_in(path: &Path) -> Vec<String> {
    match path.extension().and_then(|it| it.to_str()) {
        Some("lamp") => vec![fs::read_to_string(path).unwrap()],
        Some("md") => {
            let page = fs::read_to_string(path).unwrap();
            let fences = page.split("```lamplight").skip(1);
            fences
                .filter_map(|fence| Some(fence.split_once('\n')?.1.split_once("```")?.0.to_owned()))
                .collect()
        }
        _ => Vec::new(),
    }
}

/// Checks the family's tours and stories, and every question and figure about one of its protocols. Returns the number of stops.
pub fn check_shipped(protocols: &'static [Protocol], family: &str) -> usize {
    let root = Path::new(ROOT);
    let folders = [Path::new(family).join("tours"), root.join("static"), root.join("docs")];
    let mut paths = Vec::from_iter(folders.iter().flat_map(|folder| files(folder)));
    paths.extend(["README.md", "README.zh.md"].map(|name| root.join(name)));
    paths.sort();
    let (mut found, mut count) = (BTreeMap::new(), 0);
    for path in paths {
        let is_own =
            |text: &String| protocols.iter().any(|it| protocol_of(text).is_some_and(|name| name == it.name));
        for text in scripts_in(&path).into_iter().filter(is_own).filter(|text| text.contains("say ")) {
            let player = Script { protocols, text: text.leak() }.player_at(0);
            let (mut runs, tour) = player.runs();
            for (number, stop) in (1..).zip(&tour.unwrap().guide().stops) {
                count += 1;
                for view in [Lang::En, Lang::Zh].into_iter().flat_map(views) {
                    let still = Still::of(&mut runs, stop, &view).unwrap();
                    let name = path.file_name().unwrap().display();
                    save(&format!("{name}-{number}"), &still);
                    for defect in still.defects() {
                        let places: &mut Vec<_> = found.entry(format!("{name}: {defect:?}")).or_default();
                        places.push((number, view.width as u32));
                        places.dedup();
                    }
                }
            }
        }
    }
    let lines = Vec::from_iter(found.iter().map(|(defect, places)| format!("{defect} at {places:?}")));
    assert!(lines.is_empty(), "defects, with their stops and widths:\n{}", lines.join("\n"));
    count
}

/// What a player shows now, as a test can query it.
pub struct Drawing {
    still: Still,
    list: DisplayList,
}

impl Drawing {
    /// On Watch's stage, on a phone.
    pub fn on_phone(player: &Player, lang: Lang) -> Drawing {
        Drawing::with(player, &phone(lang))
    }

    /// In a figure of each width.
    pub fn in_figures(player: &Player, lang: Lang) -> [Drawing; 3] {
        STAGES.map(|size| Drawing::with(player, &figure_view(size, lang)))
    }

    fn with(player: &Player, view: &View) -> Drawing {
        let still = shown(player, view);
        Drawing { list: still.layout.draw(&still.frame, &still.view), still }
    }

    /// Whether it shows an entry, a term, a ballot, a key or a machine.
    pub fn draws(&self, subject: Subject) -> bool {
        self.still.layout.draws(&subject)
    }

    /// What the audit finds in it.
    pub fn defects(&self) -> Vec<Defect> {
        self.still.defects()
    }

    /// Whether the host lays a command box over it.
    pub fn has_command_box(&self) -> bool {
        !self.list.controls.is_empty()
    }

    /// The shapes of one class, at any depth.
    pub fn shapes(&self, class: &str) -> Vec<&Item> {
        let mut shapes = Vec::from_iter(self.list.items().flat_map(descendants));
        shapes.retain(|item| item.class.split(' ').any(|own| own == class));
        shapes
    }

    /// Every text.
    pub fn texts(&self) -> Vec<&str> {
        texts(self.list.items())
    }

    /// Whether one of the texts is exactly this.
    pub fn says(&self, text: &str) -> bool {
        self.texts().contains(&text)
    }

    /// The texts on a node's disc or card.
    pub fn texts_on(&self, node: NodeId) -> Vec<&str> {
        let own = Some(Selection::Party(node.into()));
        texts(self.list.items().filter(|item| item.target.as_ref().map(|it| it.selection) == own))
    }
}

fn descendants(item: &Item) -> Vec<&Item> {
    [item].into_iter().chain(item.children().iter().flat_map(descendants)).collect()
}

fn texts<'a>(items: impl Iterator<Item = &'a Item>) -> Vec<&'a str> {
    let text =
        |item: &'a Item| if let Shape::Text { text, .. } = &item.shape { Some(text.as_str()) } else { None };
    items.flat_map(descendants).filter_map(text).collect()
}

fn shown(player: &Player, view: &View) -> Still {
    let (frame, mut view) = (player.frame(Layouts::Picture, view.lang), view.clone());
    view.keeps_machines_clear = true;
    view.highlighted = player.commentary(view.lang).map(|it| it.highlighted).unwrap_or_default();
    let mut layout = StageLayout::default();
    layout.update_for(&frame, &view);
    Still { frame, view, layout }
}

/// The defects of what a player shows now, each with its width.
pub fn defects(player: &Player, lang: Lang) -> Vec<(u32, Defect)> {
    let at_width = |view: View| {
        let still = shown(player, &view);
        let defects = still.defects();
        if let Some(first) = defects.first() {
            let name = format!("{first:?}").replace(|letter: char| !letter.is_alphanumeric(), "");
            save(&format!("v-{}-{name}", player.bench().protocol()), &still);
        }
        defects.into_iter().map(move |it| (view.width as u32, it))
    };
    views(lang).flat_map(at_width).collect()
}
