//! The element `<lamplight-cluster>` as it stands in a text: found, read, and tried, so that a misspelt name fails where a
//! book is built and not in its reader's page.

mod attributes;
mod markup;
mod rendered;
mod scripts;

use std::ops::Range;

use lamplight_scenario::aliases;
pub(crate) use markup::find;
pub(super) use markup::find_with;
pub(super) use rendered::MDBOOK_OPTIONS;
pub(super) use scripts::fences;
use serde_json::Value;

use self::rendered::Damage;
use crate::lang::Lang;
use crate::scene::settings::from_json;
use crate::wire::Host;
use lamplight::scene::catalogue;
use lamplight::scene::registry::PROTOCOLS;

/// How far a condition is looked for, in steps, as the element does (`src/web/embed/cluster.js`).
const UNTIL_STEPS_MAX: u32 = 20_000;

/// An element in a text.
#[derive(Debug)]
pub(crate) struct Figure {
    attributes: Vec<(String, String)>,
    /// The text of its `<script type="application/json">` or `<script type="text/lamplight">` child.
    file: Option<String>,
    /// Whether it has a `<script type="text/plain">` child.
    has_program: bool,
    /// Whether it is written as a fenced block.
    is_fence: bool,
    /// What Markdown does to those texts.
    damage: Option<Damage>,
    /// Whether it has an end tag.
    is_closed: bool,
    /// Whether its end tag starts an HTML block, which it does only while it is alone on its line.
    end_starts_block: bool,
    /// The start tag, in the text.
    pub tag: Range<usize>,
    /// Where a picture can be put that is shown until the element runs: nowhere if its author gave one.
    pub room: Option<usize>,
}

/// Where a figure begins, as a picture and in words.
pub(crate) struct Poster {
    /// An SVG that stands alone.
    pub svg: String,
    /// What it shows.
    pub text: String,
    /// The protocol whose engine the figure needs.
    pub protocol: String,
}

/// What trying a figure has found.
pub(super) struct Tried {
    pub(super) poster: Poster,
    /// Those of a script's stops.
    pub(super) captions: Vec<String>,
    /// They say where a saved run replays differently.
    pub(super) notices: Vec<String>,
}

/// `Still` in `src/view/wire/picture.rs`.
#[derive(serde::Deserialize)]
struct Still {
    svg: String,
    caption: String,
}

impl Figure {
    /// The value of an attribute that is there and not empty.
    fn get(&self, wanted: &str) -> Option<&str> {
        let mut all = self.attributes.iter();
        all.find(|(name, _)| name == wanted)
            .map(|(_, value)| value.as_str())
            .filter(|value| !value.is_empty())
    }

    /// The offset in the text at which to report an error.
    pub(super) fn error_offset(&self) -> usize {
        self.damage.map_or(self.tag.start, |damage| damage.at)
    }

    /// What must follow a picture that is put at [`Figure::room`], so that Markdown does not make a paragraph of it.
    pub(super) fn after_poster(&self, markdown: &str) -> String {
        let before = self.room.filter(|_| self.end_starts_block).and_then(|room| markdown.get(..room));
        before
            .and_then(|before| before.rsplit('\n').next())
            .map(|prefix| format!("\n{prefix}"))
            .unwrap_or_default()
    }

    /// Opens the run as the element would, goes to where the figure ends and back to where it begins, and draws that.
    ///
    /// # Errors
    /// What is wrong, and what there is instead.
    pub(super) fn try_out(&self, lang: Lang) -> Result<Tried, String> {
        self.check_markup()?;
        let lang = self.get("lang").map_or(lang, Lang::from_tag);
        let mut host = Host::new(PROTOCOLS, || 0.0);
        let seed = self.get("seed").and_then(|seed| seed.parse().ok());
        // Applied together, because a setting may be valid only for the new number of nodes.
        let mut settings = serde_json::Map::new();
        if let Some(nodes) = self.get("nodes").and_then(|nodes| nodes.parse::<u16>().ok()) {
            settings.insert("nodes".to_owned(), nodes.into());
        }
        if let Some(text) = self.get("settings") {
            settings.append(&mut serde_json::from_str(text).map_err(|why| format!("settings: {why}"))?);
        }
        let changes =
            from_json(&Value::Object(settings).to_string()).map_err(|why| format!("settings: {why}"))?;
        let subject = if changes.is_empty() { "" } else { "with these settings: " };
        let source = self.source()?;
        host.open_with_settings(&source, seed, &changes, Lang::En)
            .map_err(|why| format!("{subject}{why}"))?;
        if let Some(start) = self.get("start") {
            go_to(&mut host, "start", start)?;
        }
        let begun = plain(&host.figure_json(lang)?)?;
        let step =
            begun.pointer("/place/step").and_then(Value::as_u64).and_then(|step| u32::try_from(step).ok());
        for name in ["end", "until"] {
            if let Some(end) = self.get(name) {
                go_to(&mut host, name, end)?;
            }
        }
        if let Some(challenge) = self.get("challenge") {
            host.holds(challenge, Lang::En).map_err(|why| format!("challenge={challenge:?}: {why}"))?;
        }
        host.seek(step.unwrap_or_default())?;
        self.check_points(&begun)?;
        self.check_end_tag()?;
        let texts = ["/stage/headline", "/sentence/text"].map(|at| begun.pointer(at).and_then(Value::as_str));
        let text = texts.into_iter().flatten().collect::<Vec<_>>().join(" ");
        let protocol =
            begun.pointer("/place/protocol").and_then(Value::as_str).unwrap_or_default().to_owned();
        self.check_claims(seed, &changes)?;
        let mut poster = Poster { svg: host.poster_svg(lang)?, text, protocol };
        let notices = host.notices(Lang::En)?;
        let stills = host.draw_text(r#"{"picture": "stills", "width": 680, "height": 360}"#, lang)?;
        let stills: Vec<Still> = serde_json::from_str(&stills).map_err(|why| why.to_string())?;
        if let Some(first) = stills.first().filter(|_| self.get("start").is_none()) {
            poster.svg.clone_from(&first.svg);
            poster.text.clone_from(&first.caption);
        }
        Ok(Tried { poster, captions: stills.into_iter().map(|still| still.caption).collect(), notices })
    }

    /// Whether it runs a lab program. Only its markup can be checked, because the command line has no interpreter.
    pub(super) fn is_lab(&self) -> bool {
        let scenario = self.get("scenario").filter(|scenario| scenario.contains('/'));
        match scenario.or(self.get("link")).or(self.file.as_deref()).or(self.get("protocol")) {
            Some(source) => crate::scene::registry::protocol_of(source).as_deref() == Some("lab"),
            None => self.has_program,
        }
    }

    /// Whether it runs a user's engine, which the command line cannot load either.
    pub(super) fn has_engine(&self) -> bool {
        self.get("engine").is_some()
    }

    pub(super) fn check_markup(&self) -> Result<(), String> {
        if let Some(damage) = self.damage {
            return Err(damage.cause.to_string());
        }
        self.attributes.iter().try_for_each(|(name, value)| attributes::check(name, value))
    }

    pub(super) fn check_end_tag(&self) -> Result<(), String> {
        self.is_closed.then_some(()).ok_or_else(|| {
            "the end tag </lamplight-cluster> is missing. HTML has no self-closing tags, so the figure \
             would hide the rest of the chapter"
                .to_owned()
        })
    }

    /// What is opened, as the element chooses it.
    fn source(&self) -> Result<String, String> {
        if let Some(scenario) = self.get("scenario") {
            let scenario = &*match self.get("protocol") {
                Some(protocol) if !scenario.contains('/') => {
                    format!("{}/{scenario}", aliases::resolve(protocol))
                }
                _ => aliases::resolve_scenario(scenario),
            };
            let all: Vec<String> = catalogue(Lang::En).into_iter().map(|card| card.id).collect();
            let protocol = scenario.split('/').next().unwrap_or_default();
            let near = || {
                all.iter().filter(|id| id.split('/').next() == Some(protocol)).cloned().collect::<Vec<_>>()
            };
            return match (all.iter().any(|id| id == scenario), near()) {
                (true, _) => Ok(scenario.to_owned()),
                (false, near) if near.is_empty() => {
                    Err(format!("unknown scenario {scenario:?}; run `lamplight list` to see them all"))
                }
                (false, near) => {
                    Err(format!("unknown scenario {scenario:?}; expected one of {}", near.join(", ")))
                }
            };
        }
        if let Some(source) = self.get("link").or(self.file.as_deref()) {
            return Ok(source.to_owned());
        }
        let protocol = self.get("protocol").unwrap_or("raft");
        // The element does the same (`sourceText` in `arguments.ts`).
        if aliases::names(protocol, "paxos") && self.get("nodes").or(self.get("settings")).is_some() {
            return Ok("paxos/calm".to_owned());
        }
        let first = catalogue(Lang::En).into_iter().find(|card| aliases::names(protocol, card.protocol));
        first.map(|card| card.id).ok_or_else(|| {
            let all: Vec<_> = PROTOCOLS.iter().map(|protocol| protocol.name).collect();
            format!("unknown protocol {protocol:?}; expected one of {}", all.join(", "))
        })
    }

    /// Whether who is pointed at is there.
    fn check_points(&self, figure: &Value) -> Result<(), String> {
        let parties = figure.pointer("/stage/parties").and_then(Value::as_array);
        let names: Vec<&str> =
            parties.into_iter().flatten().filter_map(|party| party.get("name")?.as_str()).collect();
        match attributes::list(self.get("point").unwrap_or_default()).find(|name| !names.contains(name)) {
            Some(name) => {
                Err(format!("point: unknown node or client {name}; expected one of {}", names.join(", ")))
            }
            None => Ok(()),
        }
    }
}

fn plain(text: &str) -> Result<Value, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}

/// Goes to a step, or to the first one from here at which a condition holds.
fn go_to(host: &mut Host, name: &str, place: &str) -> Result<(), String> {
    if place.bytes().all(|byte| byte.is_ascii_digit()) {
        let step = place.parse::<u32>().map_err(|_| format!("{name}={place:?} is not a valid step"))?;
        let reached = host.seek(step)?;
        return if reached == step {
            Ok(())
        } else {
            Err(format!("{name}={place:?}: the run ends at step {reached}"))
        };
    }
    let condition = place.strip_prefix("until ").unwrap_or(place).trim();
    let wrong = |why: String| format!("{name}={place:?}: {why}");
    if host.holds(condition, Lang::En).map_err(wrong)?
        || host.until(condition, UNTIL_STEPS_MAX, Lang::En).map_err(wrong)?.is_some()
    {
        return Ok(());
    }
    Err(format!("{name}={place:?} does not hold within {UNTIL_STEPS_MAX} steps"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What is wrong with the one figure of a text.
    fn wrong(markdown: &str) -> String {
        let figures = find(markdown);
        assert_eq!(figures.len(), 1, "{markdown}");
        figures[0].try_out(Lang::En).err().unwrap_or_default()
    }

    #[test]
    fn a_lab_program_must_reach_the_page_unchanged() {
        let checked = |gap: &str| {
            let script = "<script type=\"text/plain\">\nlet a;\n\nlet b = a < 1;\n</script>";
            let figures =
                find(&format!("<lamplight-cluster editable>\n{gap}{script}\n</lamplight-cluster>\n"));
            assert!(figures[0].is_lab());
            figures[0].check_markup()
        };
        assert_eq!(checked("\n"), Ok(()));
        assert!(checked("").is_err());
        assert!(!find("<lamplight-cluster scenario=raft/calm></lamplight-cluster>")[0].is_lab());
    }

    #[test]
    fn a_figure_can_name_an_engine() {
        let figures = find("<lamplight-cluster engine=own/ scenario=own/calm></lamplight-cluster>");
        assert!(figures[0].has_engine() && !figures[0].is_lab());
        assert_eq!(figures[0].check_markup(), Ok(()));
    }

    #[test]
    fn figures_are_found_where_html_stands_and_nowhere_else() {
        let text = "# A\n\n<lamplight-cluster scenario=raft/calm\n  until='any node leads'></lamplight-cluster>\n\n\
            `<lamplight-cluster>` and\n\n```html\n<lamplight-cluster a></lamplight-cluster>\n```\n\n    <lamplight-cluster b>\n\n\
            <!-- <lamplight-cluster c> -->\n\n<lamplight-clusters>\n\n> in a quote <lamplight-cluster d></lamplight-cluster>\n";
        let figures = find(text);
        let tags: Vec<&str> = figures.iter().map(|figure| &text[figure.tag.clone()]).collect();
        assert_eq!(
            tags,
            ["<lamplight-cluster scenario=raft/calm\n  until='any node leads'>", "<lamplight-cluster d>"]
        );
        assert_eq!(figures[0].get("until"), Some("any node leads"));
        assert!(
            figures.iter().all(|figure| text[figure.room.unwrap()..].starts_with("</lamplight-cluster>"))
        );
    }

    #[test]
    fn what_is_misspelt_is_said_with_what_there_is() {
        let figure =
            |attributes: &str| wrong(&format!("<lamplight-cluster {attributes}></lamplight-cluster>"));
        assert_eq!(figure(r#"scenario="raft/calm" until="any node leads" point="n1 c1" class="wide""#), "");
        assert_eq!(figure(r#"protocol="paxos" nodes="3" start="12" end="25" views="stage, table""#), "");
        assert_eq!(figure(r#"views="table:4 inspector:n1/term""#), "");
        for (attributes, said) in [
            (r#"scenario="raft/clam""#, "raft/clam"),
            (r#"scenaro="raft/calm""#, r#"unknown attribute "scenaro""#),
            (r#"protocol="raff""#, "expected one of raft, paxos"),
            (r#"until="any node leeds""#, "leeds"),
            (r#"until="6 nodes lead""#, "6"),
            (r#"scenario="paxos/calm" end="900000""#, "the run ends at step"),
            (r#"start="n1 is down""#, "does not hold within"),
            (r#"challenge="n3 shines""#, "shines"),
            (r#"point="n9""#, "unknown node or client n9"),
            (r#"controls="all""#, "none, transport, faults"),
            (r#"nodes="many""#, "whole number"),
            (r#"speed="100""#, "from 0.1 to 20"),
            (r##"link="#run=1.x""##, "link"),
        ] {
            let told = figure(attributes);
            assert!(told.contains(said), "{attributes}: {told}");
        }
    }

    #[test]
    fn a_scenario_file_inside_is_opened_and_leaves_room_for_a_poster() {
        let text = "<lamplight-cluster>\n<script type=\"application/json\">{ \"format\": 1, \"protocol\": \"raft\", \
            \"seed\": 7, \"setup\": { \"nodes\": 3 } }</script>\n</lamplight-cluster>\n";
        let figures = find(text);
        assert!(figures[0].room.is_some());
        let poster = figures[0].try_out(Lang::En).unwrap().poster;
        assert!(poster.svg.starts_with("<svg") && !poster.text.is_empty());
        assert!(wrong(&text.replace("nodes", "knots")).contains("knots"));
    }

    #[test]
    fn a_script_inside_is_run_and_its_mistakes_are_reported() {
        let text = "<lamplight-cluster until=\"n1 is down\">\n<script type=\"text/lamplight\">\nprotocol raft\n\
            at 300ms: crash n1\n</script>\n</lamplight-cluster>\n";
        assert_eq!(wrong(text), "");
        assert!(wrong(&text.replace("crash", "crsh")).starts_with("Line 2, column 11: "));
    }

    #[test]
    fn every_figure_of_the_guide_runs() {
        let guide = include_str!("../../../docs/guides/EMBEDDING.md");
        let lines = guide.lines().filter(|line| line.contains("<lamplight-cluster ") && line.contains('='));
        let figures: Vec<String> = lines
            .filter_map(|line| line.split_once("<lamplight-cluster")?.1.split_once('>'))
            .map(|(attributes, _)| format!("<lamplight-cluster{attributes}></lamplight-cluster>"))
            .collect();
        assert!(figures.len() >= 12, "{figures:?}");
        for figure in figures {
            assert_eq!(wrong(&figure), "", "{figure}");
        }
    }

    #[test]
    fn markup_is_read_as_a_browser_reads_it() {
        assert_eq!(wrong(include_str!("../../../tests/field/mdbook/short-name.md")), "");
        assert!(find(include_str!("../../../tests/field/mdbook/commented-out.md")).is_empty());
        for (text, said) in [
            (
                include_str!("../../../tests/field/mdbook/self-closing.md"),
                "end tag </lamplight-cluster> is missing",
            ),
            (include_str!("../../../tests/field/mdbook/misspelt-setting.md"), "write_qourum"),
            (
                include_str!("../../../tests/field/mdbook/script-other-quotes.md"),
                "Cannot read the scenario file",
            ),
        ] {
            assert!(wrong(text).contains(said), "{text}: {}", wrong(text));
        }
        assert_eq!(wrong("<LAMPLIGHT-CLUSTER Until='n1.term &#x3e;= 1'></Lamplight-Cluster >"), "");
        assert!(find("<script>\nlet tag = '<lamplight-cluster>';\n</script>\n").is_empty());
        assert!(find("<div title='<lamplight-cluster>'></div>").is_empty());
        assert_eq!(find("<lamplight-cluster>\n\nA sentence.\n\n</lamplight-cluster>")[0].room, None);
    }
}
