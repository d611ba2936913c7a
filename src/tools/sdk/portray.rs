//! How a user's protocol is named, drawn and narrated.

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::NodeId;
use lamplight_scene::detail::Detail;
use lamplight_scene::facts::{FactOf, Verb as FactVerb};
use lamplight_scene::model::{Field, Prompt, SourceSpot, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::picture::Picture;
use lamplight_scene::portray::{Face, Portrait};
use lamplight_scene::program::Program;
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::{Cluster, ClusterSetup};
use serde_json::Value;

use crate::command::{self, Command};
use crate::debug_text::{NAME_CHARS_MAX, SENTENCE_CHARS_MAX, clipped, items, plain, shown};
use crate::monitor::Violation;
use crate::node::{Answer, Node, Reason, Verb};
use crate::options::Options;
use crate::property::Test;
use crate::{Data, Protocol, facts, picture, sentence};

/// A message whose name ends like this is drawn as a response.
const RESPONSE_ENDINGS: [&str; 6] = ["Ack", "Nack", "Ok", "Pong", "Reply", "Response"];
const TONES: [Tone; 4] = [Tone::Member, Tone::Good, Tone::Contender, Tone::Leader];
const FIELD_CHARS_MAX: usize = 2_000;

#[derive(Clone, PartialEq, Debug)]
pub enum Headline {
    Violated(Violation),
    Leader(NodeId),
    Running { up: usize, nodes: usize },
}

fn no_errors(lang: Lang) -> &'static str {
    word!(lang, "No Errors", "无错误")
}

/// The checker has one verdict on the client history, so several such properties appear as one.
fn client_property<P: Protocol>(lang: Lang) -> Option<Property> {
    let mut all = P::PROPERTIES.iter().filter(|property| property.is_about_clients());
    let first = all.next()?;
    Some(match first.test {
        _ if all.next().is_some() => Property::client_history(
            word!(lang, "Client Guarantees", "对客户端的保证"),
            word!(
                lang,
                "The clients' history passes all of the protocol's checks.",
                "客户端历史通过协议的全部检查。"
            ),
        ),
        Test::Linearizable { .. } if lang.language == Lang::Zh.language => {
            Property::client_history("线性一致性", "每个操作都在其请求与响应之间的某一时刻生效。")
        }
        _ => Property::client_history(first.name, first.statement),
    })
}

/// The protocol's name keeps the files of several engines apart on one site.
fn step_source<P: Protocol>(detail: &Detail<Node<P>>) -> Vec<SourceSpot> {
    let mut lines = Vec::from_iter(detail.effects.iter().filter_map(|effect| effect.why.source()));
    lines.dedup();
    let path = |file: &str| format!("{}/{}", P::NAME, file.replace('\\', "/"));
    lines.iter().map(|at| SourceSpot { file: path(at.file()).into(), line: at.line() }).collect()
}

impl<P: Protocol> Portray for Node<P> {
    type Headline = Headline;

    const FACTS: &[FactOf<Self>] = Self::OWN_FACTS;
    const VERBS: &[FactVerb] = facts::VERBS;
    const PROGRAM: Option<Program<Self>> =
        Some(Program { step_source, read_field: None, accesses: None, evidence: None });
    const CHECKER: Option<RunChecker<Self>> = Some(findings);

    fn title(_: Lang) -> &'static str {
        P::TITLE
    }

    fn summary(lang: Lang) -> &'static str {
        match P::SUMMARY {
            "" => word!(lang, "Every node runs the protocol.", "每个节点都运行该协议。"),
            own => own,
        }
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        let own = P::PROPERTIES.iter().filter(|property| property.is_invariant());
        let statement = word!(lang, "No node halts with an error.", "没有节点因错误而停止。");
        let invariants = own.map(|it| (it.name, it.statement)).chain([(no_errors(lang), statement)]);
        // Otherwise the search would go on past the user's invariant, looking for harm that may have no property.
        let invariants =
            invariants.map(|(name, statement)| Property::invariant(name, statement).client_visible());
        invariants.chain(client_property::<P>(lang)).collect()
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn step_text(detail: &Detail<Self>, names: &dyn Names) -> Option<String> {
        sentence::step(detail, names.lang())
    }

    fn face(kind: u8) -> Face {
        let name = P::Message::VARIANTS.get(usize::from(kind)).copied().unwrap_or_default();
        Face {
            letter: name.chars().next().unwrap_or('?'),
            tone: TONES.into_iter().cycle().nth(kind.into()).unwrap_or(Tone::Plain),
            answer: RESPONSE_ENDINGS.iter().any(|ending| name.ends_with(ending)),
        }
    }

    fn portrait(&self, _: NodeId, _: &Options<P>, lang: Lang) -> Portrait {
        let own = P::FIELDS.iter().position(|field| field.name == "role").and_then(|at| self.field_text(at));
        let own = own.as_deref().and_then(|text| plain(text).split([' ', '(']).next());
        let (role, tone) = match self.term_led() {
            _ if self.runtime.error.is_some() => (word!(lang, "halted", "已停止"), Tone::Bad),
            Some(_) => (own.unwrap_or(word!(lang, "leader", "领导者")), Tone::Leader),
            None => (own.unwrap_or_default(), Tone::Member),
        };
        Portrait { role: clipped(role, NAME_CHARS_MAX), figure: String::new(), tone, tail: Vec::new() }
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let nodes = cluster.nodes();
        match (&cluster.monitor().first, cluster.leader()) {
            (Some(violation), _) => Headline::Violated(violation.clone()),
            (None, Some(node)) => Headline::Leader(node),
            (None, None) => Headline::Running { up: nodes.iter().flatten().count(), nodes: nodes.len() },
        }
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        let lang = names.lang();
        match headline {
            Headline::Violated(violation) => {
                say!(lang, "“{}” is violated.", "违反了“{}”。", violation.property.unwrap_or(no_errors(lang)))
            }
            Headline::Leader(node) => say!(lang, "{node} is the leader.", "{node} 是领导者。"),
            Headline::Running { up, nodes } => {
                say!(
                    lang,
                    "{} runs on {up} of {nodes} nodes.",
                    "{}：共 {nodes} 个节点，{up} 个正在运行。",
                    P::TITLE
                )
            }
        }
    }

    fn timer_name(timer: P::Timer, _: Lang) -> String {
        shown(&timer)
    }

    fn message_text(message: &P::Message, _: &dyn Names) -> String {
        clipped(&format!("{message:?}"), SENTENCE_CHARS_MAX)
    }

    fn message_gist(message: &P::Message, _: Lang) -> String {
        let text = format!("{message:?}");
        clipped(&Vec::from_iter(items(&text).iter().map(|item| plain(item.value))).join(", "), NAME_CHARS_MAX)
    }

    fn message_fields(message: &P::Message, _: Lang) -> Vec<Field> {
        let text = format!("{message:?}");
        let fields = items(&text).into_iter().enumerate().map(|(index, item)| {
            let name = item.key.map_or_else(|| index.to_string(), |key| clipped(key, NAME_CHARS_MAX));
            Field::shown(name, clipped(item.value, FIELD_CHARS_MAX))
        });
        fields.collect()
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        sentence::reason(why.verb, node, names.lang())
    }

    fn reason_weight(why: &Reason) -> u8 {
        match why.verb {
            Verb::Halts => 10,
            Verb::Leads | Verb::Notes => 8,
            Verb::Replies | Verb::Writes => 7,
            Verb::Sends => 5,
            Verb::Runs | Verb::SetsTimer | Verb::CancelsTimer | Verb::Syncs => 2,
        }
    }

    fn fields(&self, _: &Options<P>, _: &dyn Names) -> Vec<Field> {
        self.field_texts()
            .iter()
            .map(|it| Field::new(it.name, it.name, clipped(&it.text, FIELD_CHARS_MAX)))
            .collect()
    }

    fn record_text(record: &P::Record, _: Lang) -> String {
        shown(record)
    }

    fn command_text(command: &Self::Command) -> String {
        command.text()
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Self::Command, String> {
        Command::parse(text, lang)
    }

    fn commands(_: Lang) -> Vec<Prompt> {
        command::prompts::<P>()
    }

    fn answer_text(answer: &Self::Answer, names: &dyn Names) -> String {
        let lang = names.lang();
        match answer {
            Answer::Response(response) => shown(response),
            Answer::Redirect(Some(node)) => say!(lang, "try {node}", "请转向 {node}"),
            Answer::Redirect(None) => say!(lang, "try later", "请稍后重试"),
            Answer::Pong => "pong".to_owned(),
            Answer::Timeout => say!(lang, "timeout", "超时"),
        }
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        let evidence = violation.evidence.trim_end_matches('.');
        (violation.property.unwrap_or(no_errors(names.lang())).to_owned(), format!("{evidence}."))
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        self.field_texts().into_iter().map(|field| (field.name, field.text)).collect()
    }
}
