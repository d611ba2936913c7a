//! How a program's run is drawn and narrated.

mod cards;
pub(crate) mod evidence;
mod fields;
mod picture;
mod sentence;
mod spacetime;

use std::sync::Arc;

use lamplight_check::replay::RunChecker;
use lamplight_protocol::{NodeId, Standing, Watched};
use lamplight_scene::detail::Detail;
use lamplight_scene::facts::{FactKind, FactOf, FactValue, SHOWN_FIELDS, Verb as FactVerb, VerbTest};
use lamplight_scene::model::{Cell, Field, Prompt, SourceSpot, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::traffic::TokenLabel;
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::program::Program;
use lamplight_scene::{Lang, property, say, word};
use lamplight_sim::step;
use lamplight_sim::{Cluster, ClusterSetup};
use serde_json::Value;

use crate::body::Body;
use crate::guest::figure::Figure;
use crate::node::monitor::property::{Property, Violation};
use crate::node::{Answer, Foreign, Message, Reason, Verb, opening};
use crate::options::{Options, Workload};
use crate::text::{clipped, plain};

/// The name of the program in source locations. The page shows the editor in place of a file.
const FILE: &str = "node.js";
const NAME_CHARS_MAX: usize = 24;
const FIELD_CHARS_MAX: usize = 400;
const FIELD_ITEMS_MAX: usize = 24;
const TAIL_CELLS: usize = 4;
/// `runtime/guest/main.ts` numbers its RPCs from a random multiple of this.
const CALLS_PER_START: u64 = 100_000;

#[derive(Clone, PartialEq, Debug)]
pub enum Headline {
    Violated(Property),
    OffTape,
    Leader { node: NodeId, term: u64 },
    Running { up: usize, nodes: u16 },
}

/// What the program has declared, whether or not any node runs.
fn figure(cluster: &Cluster<Foreign>) -> Arc<Figure> {
    opening(cluster.setup(), NodeId(0)).map(|entry| entry.figure.clone()).unwrap_or_default()
}

fn number(number: Option<u64>) -> FactValue {
    number.map_or(FactValue::None, FactValue::number)
}

fn text(value: Option<&Value>) -> FactValue {
    value.map_or(FactValue::None, |value| FactValue::Text(plain(value)))
}

impl Portray for Foreign {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = &[
        FactOf::new(
            "is_leader",
            FactKind::Flag,
            |lang| word!(lang, "whether it shows the role “leader”", "它显示的角色是否为“leader”"),
            |node, _| FactValue::Flag(node.view().role() == Some("leader")),
        ),
        FactOf::new(
            "role",
            FactKind::Text,
            |lang| word!(lang, "the role that it shows", "它显示的角色"),
            |node, _| text(node.view().value("role")),
        ),
        FactOf::new(
            "term",
            FactKind::Number,
            |lang| word!(lang, "the term that it shows", "它显示的任期"),
            |node, _| number(node.view().number("term")),
        ),
        FactOf::new(
            "commit",
            FactKind::Number,
            |lang| word!(lang, "the commit index that it shows", "它显示的提交索引"),
            |node, _| number(node.view().number("commit")),
        ),
        FactOf::new(
            "last_index",
            FactKind::Number,
            |lang| word!(lang, "the length of the log that it shows", "它显示的日志长度"),
            |node, _| number(node.view().last_index()),
        ),
        FactOf::new(
            "value",
            FactKind::Text,
            |lang| word!(lang, "the value that it shows", "它显示的值"),
            |node, _| text(node.view().value("value")),
        ),
        FactOf::new(
            SHOWN_FIELDS,
            FactKind::Names,
            |lang| word!(lang, "the names of the fields that it shows", "它显示的各字段的名称"),
            |node, _| {
                FactValue::Names(
                    node.view().0.iter().map(|(name, _)| clipped(name, NAME_CHARS_MAX)).collect(),
                )
            },
        ),
    ];
    const VERBS: &'static [FactVerb] =
        &[FactVerb { one: "leads", many: "lead", fact: "is_leader", test: VerbTest::Flag(true) }];
    const PROGRAM: Option<Program<Self>> = Some(Program {
        step_source: |detail| {
            let lines = sentence::ran(detail).into_iter().flat_map(|node| &node.entry.output.lines);
            lines.map(|line| SourceSpot { file: FILE.into(), line: *line }).collect()
        },
        read_field: Some(fields::read),
        accesses: Some(crate::timeline::accesses),
        evidence: Some(evidence::find),
    });
    const CHECKER: Option<RunChecker<Self>> =
        Some(|recording, steps, _| match &recording.head().setup().options.tape {
            Some(tape) => crate::maelstrom::check::findings(tape, recording, steps),
            None => crate::history::findings(recording, steps),
        });

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Lab", "实验")
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Every node runs the program. Each client talks to one node.",
            "每个节点都运行该程序。每个客户端只与一个节点通信。"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "workload" => word!(lang, "Workload", "工作负载"),
            "playground" => word!(lang, "Playground", "自由练习"),
            "program" => word!(lang, "Program", "程序"),
            _ => return None,
        })
    }

    fn properties(setup: &ClusterSetup<Self>, lang: Lang) -> Vec<property::Property> {
        if let Some(tape) = &setup.options.tape {
            let invariants = [Property::NoErrors, Property::ValidResponses, Property::Recovery]
                .into_iter()
                .chain((tape.availability_ppm > 0).then_some(Property::Availability));
            let invariants = invariants
                .map(|it| property::Property::invariant(it.name(lang), it.statement(lang)).client_visible());
            return invariants.chain([tape.workload.property(lang)]).collect();
        }
        let invariants = Property::all_of(setup.options.workload).into_iter().map(|it| {
            let invariant = property::Property::invariant(it.name(lang), it.statement(lang));
            if it.is_internal() { invariant } else { invariant.client_visible() }
        });
        let history =
            matches!(setup.options.workload, Workload::Register | Workload::Replication).then(|| {
                property::Property::client_history(
                    word!(lang, "Linearizability", "线性一致性"),
                    word!(
                        lang,
                        "Each operation takes effect at one moment between its request and its response.",
                        "每个操作都在其请求与响应之间的某一时刻生效。"
                    ),
                )
            });
        invariants.chain(history).collect()
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn step_text(detail: &Detail<Self>, names: &dyn Names) -> Option<String> {
        sentence::step(detail, names)
    }

    fn role_name(node: NodeId, options: &Options, lang: Lang) -> Option<String> {
        options.tape.as_ref()?.role(node, lang)
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        sentence::reason(*why, &names.of(node), names.lang())
    }

    fn timer_rank(timer: u32) -> Option<u8> {
        (timer != crate::tape::WAKE).then_some(0)
    }

    fn message_gist(message: &Message, _: Lang) -> String {
        let Message { body, figure, .. } = message;
        // A request and its reply have the same number.
        match body.in_reply_to().or_else(|| body.msg_id()) {
            _ if figure.is_drawn() => body.gist(),
            Some(id) => format!("#{} {}", id % CALLS_PER_START, body.outline()).trim_end().to_owned(),
            None => body.outline(),
        }
    }

    fn pill(body: &step::Body<Self>, setup: &ClusterSetup<Self>, names: &dyn Names) -> Option<TokenLabel> {
        let body = match body {
            step::Body::Peer(Message { body, .. })
            | step::Body::Request { command: body, .. }
            | step::Body::Answer { answer: Answer::Response(body), .. } => body,
            step::Body::Answer { .. } => return None,
        };
        let figure = &opening(setup, NodeId(0))?.figure;
        figure.is_drawn().then(|| cards::values::pill(figure, body, names.lang()))
    }

    fn face(kind: u8) -> Face {
        let tone =
            [Tone::Good, Tone::Member, Tone::Contender, Tone::Leader].get(usize::from(kind / 2 % 4)).copied();
        let letter = char::from_digit((kind / 2).into(), 36).unwrap_or('?').to_ascii_uppercase();
        Face { letter, tone: tone.filter(|_| kind > 1).unwrap_or(Tone::Plain), answer: kind % 2 == 1 }
    }

    fn portrait(&self, _: NodeId, _: &Options, lang: Lang) -> Portrait {
        let view = self.view();
        let role = self.entry.figure.label(view.role().unwrap_or_default(), lang);
        let (role, tone) = match self.lane().standing {
            _ if self.is_off_tape() => (say!(lang, "not recorded", "未录制"), Tone::Plain),
            _ if self.error.is_some() => (say!(lang, "halted", "已停止"), Tone::Bad),
            Standing::Leader => (role, Tone::Leader),
            Standing::Contender => (role, Tone::Contender),
            _ => (role, Tone::Member),
        };
        let log = view.log();
        let tail = log.iter().skip(log.len().saturating_sub(TAIL_CELLS)).map(|&(index, term)| Cell {
            text: term.to_string(),
            tone: Tone::Era(term),
            settled: view.number("commit").is_none_or(|commit| index <= commit),
            changed: false,
            hint: say!(lang, "entry {index}, term {term}", "条目 {index}，任期 {term}"),
        });
        let figure = view.number("term").map(|term| Self::era_text(term, lang)).unwrap_or_default();
        Portrait { role, figure, tone, tail: tail.collect() }
    }

    fn era_text(era: u64, lang: Lang) -> String {
        if era == 0 { String::new() } else { say!(lang, "term {era}", "任期 {era}") }
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let leader =
            cluster.leader().and_then(|node| Some((node, cluster.node(node)?.view().number("term")?)));
        let nodes = cluster.setup().options.tape.as_ref().map_or(cluster.setup().nodes, |tape| tape.nodes);
        match (cluster.monitor().violated(), leader) {
            (Some(property), _) => Headline::Violated(property),
            _ if cluster.nodes().iter().flatten().any(Foreign::is_off_tape) => Headline::OffTape,
            (None, Some((node, term))) => Headline::Leader { node, term },
            (None, None) => {
                Headline::Running { up: cluster.nodes().iter().take(nodes.into()).flatten().count(), nodes }
            }
        }
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        let lang = names.lang();
        match headline {
            Headline::Violated(Property::NoErrors) => say!(lang, "The program has an error.", "程序出错。"),
            Headline::Violated(property) => {
                say!(lang, "The program violates “{}”.", "程序违反了“{}”。", property.name(lang))
            }
            Headline::OffTape => {
                say!(lang, "This part of the run is not on the tape.", "这部分运行不在录制文件中。")
            }
            Headline::Leader { node, term } => {
                say!(lang, "{node} leads term {term}.", "{node} 是任期 {term} 的领导者。")
            }
            Headline::Running { up, nodes } => say!(
                lang,
                "The program runs on {up} of {nodes} nodes.",
                "程序正在 {nodes} 个节点中的 {up} 个上运行。"
            ),
        }
    }

    fn timer_name(_: u32, lang: Lang) -> String {
        say!(lang, "program", "程序")
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        sentence::message(message, names.lang())
    }

    fn message_fields(message: &Message, _: Lang) -> Vec<Field> {
        let fields = message.body.fields().into_iter().take(FIELD_ITEMS_MAX);
        fields
            .map(|(name, value)| {
                Field::shown(clipped(&name, NAME_CHARS_MAX), clipped(&value.to_string(), FIELD_CHARS_MAX))
            })
            .collect()
    }

    fn reason_weight(why: &Reason) -> u8 {
        match why.verb {
            Verb::Halts => 10,
            Verb::ChangesRole => 9,
            Verb::Logs | Verb::ChangesState => 7,
            Verb::Sends | Verb::Replies | Verb::Appends | Verb::Rewrites => 5,
            Verb::Runs | Verb::SetsTimer | Verb::CancelsTimer | Verb::Syncs => 2,
        }
    }

    fn fields(&self, _: &Options, _: &dyn Names) -> Vec<Field> {
        let fields = self.view().0.iter().take(FIELD_ITEMS_MAX);
        fields
            .map(|(name, shown)| {
                Field::new(name.clone(), clipped(name, NAME_CHARS_MAX), shown.text(FIELD_ITEMS_MAX))
            })
            .collect()
    }

    fn record_text(record: &Self::Record, _: Lang) -> String {
        crate::text::record(record)
    }

    fn command_text(command: &Body) -> String {
        command.text()
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Body, String> {
        Body::parse(text).ok_or_else(|| say!(lang, "Type a request's type and its fields, such as “write key=x value=1”, in at most 1,024 bytes.", "请输入请求的类型和字段，例如“write key=x value=1”，长度不超过 1,024 字节。"))
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![Prompt {
            label: say!(lang, "A type and its fields", "类型及其字段"),
            example: "write key=x value=1".to_owned(),
        }]
    }

    fn commands_for(options: &Options, lang: Lang) -> Vec<Prompt> {
        let mut prompts: Vec<Prompt> = Vec::new();
        let requests = (0..16).filter_map(|bits| {
            crate::request::Request::draw(options.workload, NodeId(bits / 8), 3, 42, bits.into())
        });
        for body in requests.map(|request| request.body()) {
            if prompts.iter().all(|known| known.label != body.kind()) {
                prompts.push(Prompt { label: body.kind(), example: body.text() });
            }
        }
        if prompts.is_empty() { Self::commands(lang) } else { prompts }
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        match answer {
            Answer::Response(body) => body.text(),
            Answer::Timeout => say!(names.lang(), "timeout", "超时"),
        }
    }

    fn result_text(answer: &Answer) -> String {
        match answer {
            Answer::Response(body) => body.kind(),
            Answer::Timeout => "timeout".to_owned(),
        }
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        let lang = names.lang();
        (violation.property.name(lang).to_owned(), violation.facts.get(lang).to_owned())
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        self.view()
            .0
            .iter()
            .map(|(name, shown)| (name.clone(), serde_json::to_value(shown).unwrap_or_default()))
            .collect()
    }
}
