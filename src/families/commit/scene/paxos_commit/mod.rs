//! How Paxos Commit is drawn and narrated.

mod beats;
mod facts;
mod headline;
mod inspector;
mod messages;
mod picture;
mod properties;
mod reasons;
mod roles;
mod story;
mod votes;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, Watched};
use lamplight_scene::detail::Detail;
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::model::{Cell, Field, Outline, Prompt, Table};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::is_for_picture;
use lamplight_scene::names::{Names, Role, naming};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::traffic::TokenLabel;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Layout, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::step::Body;
use lamplight_sim::{Address, Cluster, ClusterSetup, Intervention, InterventionOf};
use serde_json::Value;

pub use self::headline::PaxosCommitHeadline;
use super::{commands, option_labels, refusals};
use crate::describe::paxos_commit as describe;
use crate::protocol::paxos_commit::{
    Message, PaxosCommit, PaxosCommitOptions, Reason, Record, Timer, Violation,
};
use crate::protocol::{Answer, Command, Duty, OperatorRequest, ThreePhaseCommit};

impl Portray for PaxosCommit {
    type Headline = PaxosCommitHeadline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = super::facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: super::story::harm };

    fn title(_: Lang) -> &'static str {
        "Paxos Commit"
    }

    fn move_label(action: &InterventionOf<Self>, names: &dyn Names) -> Option<String> {
        let Intervention::Command { command, .. } = action else { return None };
        Some(super::portray::command_label(command, names.lang()))
    }

    fn topic() -> Topic {
        Topic::Consensus
    }

    fn broken_rules(options: &Self::Options) -> lamplight_protocol::RuleSet {
        options.break_rules.rule_set()
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A transaction commits only if every participant votes Prepared. Each vote goes to the acceptors, which store it and then acknowledge it (Phase2b); a leader that is an acceptor counts its own without a message. After a crash, a leader recovers the outcome from them, and aborts if a vote is missing.",
            "只有所有参与者都投 Prepared，事务才会提交。每张选票都发给接受者，由它们先保存再确认（Phase2b）；兼任接受者的领导者无需消息即可计入自己的确认。崩溃之后，领导者从接受者恢复结果；若缺少选票则中止事务。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Replicates the votes, so that no single crash blocks a commit.",
            "复制每张选票，单个节点崩溃不会阻塞提交。"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "faults" => word!(lang, "Tolerated acceptor failures, F", "可容忍的接受者故障数 F"),
            "prepare_timeout_us" => word!(lang, "Prepare timeout", "等待 Prepare 超时"),
            "retransmit_us" => word!(lang, "Retry interval", "重试间隔"),
            "cleanup_us" => word!(lang, "Cleanup interval", "清理间隔"),
            "checkpoint_records" => word!(lang, "Log records per checkpoint", "触发检查点的日志记录数"),
            "opening_balance" => word!(lang, "Opening balance", "初始余额"),
            _ => return option_labels::label(field, lang),
        })
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        properties::list(lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        properties::rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        properties::example_conditions(lang)
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, to, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn client_cue(body: &Body<Self>, from: &Parties, to: &Parties, lang: Lang) -> Option<String> {
        super::beats::client_cue(body, from, to, lang)
    }

    fn pill(body: &Body<Self>, _: &ClusterSetup<Self>, names: &dyn Names) -> Option<TokenLabel> {
        beats::pill(body, names)
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        messages::gist(message, lang)
    }

    fn layout(_: &PaxosCommitOptions) -> Layout {
        Layout::CoordinatorAbove
    }

    /// The acceptors are in the upper row, and the other nodes below them. Both rows curve, so that messages can pass.
    fn position(party: Address, nodes: u16, options: &PaxosCommitOptions) -> Option<(f32, f32)> {
        let node = match party {
            Address::Node(node) => node,
            Address::Client(client) if client.0 < 2 => return Some((f32::from(client.0), 0.52)),
            Address::Client(_) => return None,
        };
        let acceptors = options.acceptors(nodes);
        let is_acceptor = acceptors.contains(node);
        let in_row = |other: &u16| acceptors.contains(NodeId(*other)) == is_acceptor;
        let (place, places) = ((0..node.0).filter(in_row).count(), (0..nodes).filter(in_row).count());
        let aside = (place as f32 + 0.5) / places.max(1) as f32 - 0.5;
        let bow = 0.9 * aside * aside;
        Some((0.5 + 0.9 * aside, if is_acceptor { 0.18 + bow } else { 0.84 - bow }))
    }

    fn outline() -> Outline {
        Outline::Card
    }

    fn role(node: NodeId, nodes: Option<u16>, options: &PaxosCommitOptions, lang: Lang) -> Option<Role> {
        Some(roles::role(node, nodes?, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, _: NodeId, _: &PaxosCommitOptions, lang: Lang) -> Portrait {
        inspector::portrait(self, lang)
    }

    fn badge(&self, lang: Lang) -> Option<Cell> {
        inspector::badge(self, lang)
    }

    fn is_locked(&self) -> bool {
        self.manager.locks.iter().next().is_some()
    }

    fn headline(cluster: &Cluster<Self>) -> PaxosCommitHeadline {
        headline::of(cluster)
    }

    fn headline_text(headline: &PaxosCommitHeadline, names: &dyn Names) -> String {
        headline::text(headline, &|t| t.to_string(), names.lang())
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        match timer {
            Timer::Decision(_) => Some(0),
            Timer::Ballot(_) => Some(1),
            Timer::Prepare(_) => Some(2),
            Timer::Retransmit(_) | Timer::Cleanup => None,
        }
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        describe::timer_name(timer, lang)
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        let kind = || <Self as lamplight_protocol::Participant>::message_kind_name(message);
        match message.txn().filter(|_| is_for_picture(names)).map(|txn| super::beats::transaction_tag(txn.id))
        {
            Some(t) => say!(names.lang(), "{} for {t}", "{}（{t}）", kind()),
            None => describe::message_text(message, &|site| names.of(site), names.lang()),
        }
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        messages::fields(message, lang)
    }

    fn step_text(detail: &Detail<Self>, names: &dyn Names) -> Option<String> {
        reasons::delayed_report(detail, names)
            .or_else(|| refusals::of_checkpoint(detail, |node| node.duty, names))
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        reasons::text(why, node, names)
    }

    fn reason_source(why: &Reason) -> &'static str {
        reasons::source(why)
    }

    fn reason_weight(why: &Reason) -> u8 {
        match why {
            Reason::Decides { .. } => 9,
            _ if Self::is_milestone(why) => 8,
            Reason::Checkpoints | Reason::SchedulesCleanup => 1,
            Reason::Executes { .. } | Reason::HoldsVote { .. } => 3,
            _ => 5,
        }
    }

    fn fields(&self, _: &PaxosCommitOptions, names: &dyn Names) -> Vec<Field> {
        inspector::fields(self, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &PaxosCommitOptions, lang: Lang) -> Vec<Table> {
        let names = naming::<Self>(nodes.len() as u16, options).names(lang);
        vec![votes::table(nodes, &names), inspector::accounts(nodes, &names)]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        messages::record_text(record, lang)
    }

    fn command_text(command: &Command) -> String {
        command.to_string()
    }

    fn command_in_sentence(command: &Command, names: &dyn Names) -> String {
        super::beats::named_command(command, names)
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        commands::parse(text, lang)
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        commands::prompts(lang)
    }

    fn result_text(answer: &Answer) -> String {
        super::commands::values_read(answer).unwrap_or_else(|| Self::answer_text(answer, &Lang::En))
    }

    fn former_result_text(answer: &Answer) -> Option<String> {
        Some(Self::answer_text(answer, &Lang::En))
    }

    fn is_success(answer: &Answer) -> bool {
        matches!(answer, Answer::Committed { .. })
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        commands::answer_text(answer, names)
    }

    fn answer_outcome(answer: &Answer, names: &dyn Names) -> Option<String> {
        commands::outcome_text(answer, names)
    }

    fn operation_text(operation: &OperatorRequest) -> String {
        ThreePhaseCommit::operation_text(operation)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<OperatorRequest, String> {
        ThreePhaseCommit::parse_operation(text, lang)
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        let label = word!(lang, "write a checkpoint", "写入检查点").to_owned();
        let prompt = Prompt { label, example: "checkpoint".to_owned() };
        (self.duty == Duty::TakesPart).then_some(prompt).into_iter().collect()
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        properties::violation_text(violation, names)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        facts::trace_state(self)
    }

    fn era_text(era: u64, lang: Lang) -> String {
        say!(lang, "round {era}", "第 {era} 轮")
    }
}
