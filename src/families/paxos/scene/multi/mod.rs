//! Multi-Paxos, drawn and told.

mod beats;
mod because;
mod broken_reasons;
mod facts;
pub mod headline;
mod messages;
mod option_labels;
mod picture;
mod reasons;
#[allow(missing_docs, reason = "internal, and most names explain themselves")]
pub mod situation;
mod slots;
mod story;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, NodeSet, Participant, RuleSet};
use lamplight_scene::detail::Detail;
use lamplight_scene::facts::{FactOf, Verb};
use lamplight_scene::model::Prompt;
use lamplight_scene::model::{Field, Quorum, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::option_group::SetupForm;
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Because, Cue, Decision, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray, ViolationOf};
use lamplight_scene::property::Property;
use lamplight_scene::situation::{Facts, Move};
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, key_value, trace};
use lamplight_scene::{meaning, say, word};
use lamplight_sim::step::Body;
use lamplight_sim::{Cluster, ClusterSetup, Happening, InputKind};
use serde_json::{Value as Json, json};

use self::headline::Headline;
use super::released_reply::ReleasedReply;
use super::{ballot_json, ballot_text, promised_field, quorum, set_text, tone_of};
use crate::describe::multi as describe;
use crate::protocol::multi::{
    Answer, Leading, Message, MultiPaxos, Operation, Options, Preparing, Reason, Record, Role, Slot,
    SlotState, Timer, Value, Waiting,
};

/// How many slots are drawn beside a node.
const TAIL_CELLS: u64 = 7;

fn value_text(value: &Value, names: &dyn Names) -> String {
    match value {
        Value::NoOp => word!(names.lang(), "no-op", "空操作").to_owned(),
        Value::Command(command) => {
            format!(
                "{}: {}",
                names.party(command.client.into()),
                key_value::named_command(&command.command, names)
            )
        }
    }
}

fn node_text(node: Option<NodeId>, names: &dyn Names) -> String {
    node.map_or_else(|| "–".to_owned(), |node| names.of(node))
}

/// Those whose accepted ballot for this slot is the one under which the leader has it.
fn acceptors_of(nodes: &[Option<MultiPaxos>], leader: &MultiPaxos, slot: Slot) -> NodeSet {
    let Some(ballot) = leader.slots().accepted(slot).map(|accepted| accepted.ballot) else {
        return NodeSet::EMPTY;
    };
    let accepted = |node: &MultiPaxos| node.slots().accepted(slot).is_some_and(|held| held.ballot == ballot);
    (0..)
        .map(NodeId)
        .zip(nodes)
        .filter(|(_, node)| node.as_ref().is_some_and(accepted))
        .map(|(id, _)| id)
        .collect()
}

impl Portray for MultiPaxos {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const VERBS: &'static [Verb] = facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };

    fn title(_: Lang) -> &'static str {
        "Multi-Paxos"
    }

    fn topic() -> Topic {
        Topic::Consensus
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "The nodes agree on one command for each slot of a log. A command is chosen once a quorum accepts it in the same ballot. A new leader first asks a quorum what it has accepted, and keeps those commands.",
            "各节点为日志的每个槽位商定一条命令。在同一提案编号下接受某条命令的节点达到法定人数，该命令即被选定。新领导者先查明各接受者已接受的命令，并沿用它们。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(lang, "Builds a replicated log from Paxos instances.", "用多个 Paxos 实例构建复制日志。")
    }

    fn elects_leaders() -> bool {
        true
    }

    fn setup_form(lang: Lang) -> SetupForm {
        SetupForm::with_basics(
            "election_timeout_us_min election_timeout_us_max heartbeat_interval_us",
            "ignore_accepted_value accept_below_promise choose_before_quorum leave_gaps forget_promise_at_restart",
            lang,
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        option_labels::label(field, lang)
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn situation(now: &Moment<'_, Self>, facts: &mut Facts<Self>) {
        situation::of(now, facts);
    }

    fn consequences(made: &Move<'_, Self>, now: &Moment<'_, Self>, facts: &mut Facts<Self>) {
        situation::consequences(made, now, facts);
    }

    fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, to, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn because(decision: &Decision<'_, Self>) -> Option<Because> {
        because::of(decision)
    }

    fn client_cue(body: &Body<Self>, from: &Parties, to: &Parties, lang: Lang) -> Option<String> {
        match body {
            Body::Request { command, .. } => key_value::request_cue(command, from, to, lang),
            Body::Answer { answer: Answer::Done(outcome), .. } => {
                key_value::response_cue(outcome, from, to, lang)
            }
            _ => None,
        }
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        picture::gist(message, lang)
    }

    fn face(kind: u8) -> Face {
        let (letter, tone, answer) = match kind {
            0 => ('P', Tone::Contender, false),
            1 => ('P', Tone::Contender, true),
            2 => ('A', Tone::Member, false),
            3 => ('A', Tone::Good, true),
            4 => ('R', Tone::Bad, true),
            5 => ('D', Tone::Good, false),
            6 => ('H', Tone::Member, false),
            7 => ('H', Tone::Good, true),
            8 => ('U', Tone::Plain, false),
            9 => ('D', Tone::Good, true),
            11 => ('S', Tone::Plain, false),
            12 => ('V', Tone::Contender, false),
            13 => ('V', Tone::Good, true),
            _ => ('S', Tone::Good, true),
        };
        Face { letter, tone, answer }
    }

    fn portrait(&self, _: NodeId, options: &Options, lang: Lang) -> Portrait {
        let (role, tone) = match self.role() {
            _ if self.is_out() => (word!(lang, "quarantined", "已停用").to_owned(), Tone::Bad),
            Role::Follower if options.acceptors.is_some() => {
                (word!(lang, "replica", "副本").to_owned(), Tone::Member)
            }
            Role::Follower => (word!(lang, "acceptor", "接受者").to_owned(), Tone::Member),
            Role::Recording { .. } => (word!(lang, "new ballot", "新编号").to_owned(), Tone::Contender),
            Role::Preparing(_) => (word!(lang, "phase 1", "第一阶段").to_owned(), Tone::Contender),
            Role::Leading(_) => (word!(lang, "leader", "领导者").to_owned(), Tone::Leader),
        };
        let figure = match self.promised() {
            Some(promised) => format!("≥ {promised}"),
            None => String::new(),
        };
        let first = self.slots().last().saturating_sub(TAIL_CELLS - 1).max(1);
        let tail = (first..=self.slots().last()).map(|slot| slots::cell(self, slot, &lang)).collect();
        Portrait { role, figure, tone, tail }
    }

    fn quorums(nodes: &[Option<MultiPaxos>], options: &Options) -> Vec<Quorum> {
        let needed = options.quorums(nodes.len() as u16);
        let mut found = Vec::new();
        for (id, node) in (0..).map(NodeId).zip(nodes) {
            let Some(node) = node else { continue };
            match node.role() {
                Role::Preparing(Preparing { promised_by, .. }) => {
                    found.push(quorum(id, *promised_by, needed.phase_1, Tone::Contender));
                }
                Role::Leading(Leading { in_flight, .. }) => match in_flight.values().next() {
                    Some(first) => found.push(quorum(id, first.accepted_by, needed.phase_2, Tone::Leader)),
                    // Nothing is under way: those who have chosen the last slot.
                    None => {
                        let members = acceptors_of(nodes, node, node.applied());
                        if !members.is_empty() {
                            found.push(quorum(id, members, needed.phase_2, Tone::Good));
                        }
                    }
                },
                Role::Follower | Role::Recording { .. } => {}
            }
        }
        found
    }

    fn headline(cluster: &Cluster<MultiPaxos>) -> Headline {
        headline::of(cluster)
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        headline::text(headline, names.lang())
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        Some(timer as u8)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        describe::timer_name(timer, lang).to_owned()
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        let lang = names.lang();
        describe::message_text(message, |value| value_text(value, &lang), lang)
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        messages::fields(message, lang)
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        let lang = names.lang();
        broken_reasons::text(why, node, names.broken_rules(), lang)
            .unwrap_or_else(|| reasons::text(why, node, lang))
    }

    fn step_text(detail: &Detail<Self>, names: &dyn Names) -> Option<String> {
        let Some(reply) = ReleasedReply::of(detail) else {
            return super::refusals::of_multi_paxos(detail, names.lang());
        };
        match reply.why {
            Reason::Promised { ballot, .. } => Some(reply.promise(ballot, names.lang())),
            Reason::Accepted { slot, ballot } => Some(reply.accepted(ballot, Some(slot), names.lang())),
            _ => None,
        }
    }

    fn reason_in_step(why: &Reason, step: &Detail<Self>, names: &dyn Names) -> Option<String> {
        let is_timeout = matches!(step.happening, Happening::Input { kind: InputKind::Timer(_), .. });
        let is_only_effect = matches!(why, Reason::AwaitLeader { .. }) && step.effects.len() == 1;
        let node = step
            .party
            .filter(|_| is_timeout && is_only_effect && step.after.as_ref().is_some_and(Self::awaits_sync))?;
        Some(say!(
            names.lang(),
            "{node} sets its election timer again instead of starting a ballot, because an fsync is still pending.",
            "还有 fsync 尚未完成，因此 {node} 不发起新的提案编号，只是重新设置选举定时器。"
        ))
    }

    fn deferred_timer(&self) -> Option<Timer> {
        self.awaits_first_sync().then_some(Timer::Election)
    }

    fn broken_rules(options: &Options) -> RuleSet {
        options.broken_rules()
    }

    fn reason_source(why: &Reason) -> &'static str {
        why.section()
    }

    fn reason_weight(why: &Reason) -> u8 {
        reasons::weight(why)
    }

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        let lang = names.lang();
        let mut fields = vec![
            promised_field(self.promised(), lang),
            Field::new("leader", word!(lang, "leader", "领导者"), node_text(self.leader(), names))
                .hint(meaning!(lang, "leader")),
            Field::new("applied", word!(lang, "applied", "已应用"), self.applied().to_string()).hint(word!(
                lang,
                "the last slot applied to the state machine; all slots up to it are chosen",
                "已应用到状态机的最后一个槽位；它及之前的槽位均已选定"
            )),
            Field::new("last_slot", word!(lang, "last slot", "最后槽位"), self.slots().last().to_string())
                .hint(word!(lang, "the highest slot it knows about", "它所知的最大槽位")),
        ];
        if self.slots().trimmed() > 0 {
            fields.push(
                Field::new(
                    "trimmed",
                    word!(lang, "compacted", "已压缩"),
                    say!(lang, "up to slot {}", "至槽位 {}", self.slots().trimmed()),
                )
                .hint(word!(
                    lang,
                    "these slots now exist only in the snapshot",
                    "这些槽位只存在于快照中"
                )),
            );
        }
        if let Some(incoming) = self.incoming() {
            let (through, from) = (incoming.through, incoming.from);
            let (received, total) = (incoming.received(), incoming.total);
            fields.push(
                Field::new(
                    "incoming_snapshot",
                    word!(lang, "incoming snapshot", "正在接收快照"),
                    say!(lang, "{received} of {total} bytes", "{received} / {total} 字节"),
                )
                .hint(say!(
                    lang,
                    "snapshot up to slot {through}, from {from}",
                    "截至槽位 {through} 的快照，来自 {from}"
                )),
            );
        }
        if let Some(canvass) = self.canvass() {
            fields.push(
                Field::new(
                    format!("would_promise {}", canvass.ballot),
                    say!(lang, "would promise {}", "愿意承诺 {}", canvass.ballot),
                    set_text(canvass.would_promise, names),
                )
                .hint(word!(
                    lang,
                    "the node starts this ballot once a quorum agrees",
                    "达到法定人数后，该节点才使用这个提案编号"
                )),
            );
        }
        match self.role() {
            Role::Preparing(preparing) => {
                fields.push(
                    Field::new("ballot", word!(lang, "ballot", "提案编号"), preparing.ballot.to_string())
                        .hint(meaning!(lang, "ballot")),
                );
                fields.push(Field::new(
                    "promised_by",
                    word!(lang, "promised by", "承诺者"),
                    set_text(preparing.promised_by, names),
                ));
            }
            Role::Leading(leading) => {
                fields.push(
                    Field::new("ballot", word!(lang, "ballot", "提案编号"), leading.ballot.to_string())
                        .hint(meaning!(lang, "ballot")),
                );
                fields.push(Field::new(
                    "next_slot",
                    word!(lang, "next slot", "下一槽位"),
                    leading.next.to_string(),
                ));
                fields.push(Field::new(
                    "waiting_commands",
                    word!(lang, "queued commands", "排队的命令"),
                    leading.queue.len().to_string(),
                ));
                fields.push(Field::new(
                    "waiting_reads",
                    word!(lang, "pending reads", "待处理的读请求"),
                    leading.reads.waiting().len().to_string(),
                ));
                for (slot, in_flight) in &leading.in_flight {
                    fields.push(
                        Field::new(
                            format!("accepted_by {slot}"),
                            say!(lang, "slot {slot} accepted by", "已接受槽位 {slot}"),
                            set_text(in_flight.accepted_by, names),
                        )
                        .hint(value_text(&in_flight.value, &lang)),
                    );
                }
            }
            Role::Recording { ballot } => {
                fields.push(Field::new("ballot", word!(lang, "ballot", "提案编号"), ballot.to_string()));
            }
            Role::Follower => {}
        }
        fields
    }

    fn tables(nodes: &[Option<MultiPaxos>], _: &Options, lang: Lang) -> Vec<Table> {
        let stores: Vec<_> = nodes.iter().map(|node| node.as_ref().map(MultiPaxos::store)).collect();
        vec![slots::table(nodes, lang), key_value::store_table(&stores, lang)]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        match record {
            Record::Formatted { node } => say!(lang, "{node}'s disk", "{node} 的磁盘"),
            Record::Promised { ballot } => say!(lang, "promised {ballot}", "承诺 {ballot}"),
            Record::Accepted { slot, ballot, value } => {
                let value = value_text(value, &lang);
                say!(lang, "{slot}: accepted {ballot} {value}", "{slot}：接受 {ballot} {value}")
            }
            Record::Chosen { slot } => say!(lang, "{slot}: chosen", "{slot}：选定"),
            Record::Learned { slot, value } => {
                let value = value_text(value, &lang);
                say!(lang, "{slot}: chosen {value}", "{slot}：选定 {value}")
            }
            Record::Snapshot { through, .. } => say!(lang, "snapshot to {through}", "快照至 {through}"),
        }
    }

    fn command_text(command: &Self::Command) -> String {
        key_value::command_text(command)
    }

    fn command_in_sentence(command: &Self::Command, names: &dyn Names) -> String {
        key_value::named_command(command, names)
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Self::Command, String> {
        key_value::parse_command(text, lang)
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        key_value::prompts(lang)
    }

    fn is_success(answer: &Answer) -> bool {
        matches!(answer, Answer::Done(outcome) if outcome.is_success())
    }

    fn answer_outcome(answer: &Answer, names: &dyn Names) -> Option<String> {
        let Answer::Done(outcome) = answer else { return None };
        key_value::short_outcome_text(outcome, names.lang())
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        let lang = names.lang();
        match answer {
            Answer::Done(outcome) => key_value::named_outcome(outcome, names),
            Answer::NotLeader { hint: Some(leader) } => {
                say!(lang, "not the leader; try {leader}", "不是领导者；请改试 {leader}")
            }
            Answer::NotLeader { hint: None } => {
                word!(lang, "not the leader; leader unknown", "不是领导者；领导者未知").to_owned()
            }
            Answer::Overloaded => word!(lang, "overloaded", "过载").to_owned(),
        }
    }

    fn operation_text(_: &Operation) -> String {
        "lead".to_owned()
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        match text.trim() {
            "lead" => Ok(Operation::TryToLead),
            _ => Err(word!(lang, "Enter “lead”.", "请输入“lead”。").to_owned()),
        }
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        if self.is_out() || matches!(self.role(), Role::Leading(_)) {
            return Vec::new();
        }
        let label = word!(lang, "run for leader now", "立即竞选领导者").to_owned();
        vec![Prompt { label, example: MultiPaxos::operation_text(&Operation::TryToLead) }]
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        super::properties::of_multi_paxos(lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        super::properties::multi_paxos_rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        super::properties::multi_paxos_examples(lang)
    }

    fn violation_text(violation: &ViolationOf<MultiPaxos>, names: &dyn Names) -> (String, String) {
        (super::named_invariant(violation.invariant(), names), reasons::violation(violation, names.lang()).1)
    }

    /// Role, ballot, promise, leader, how far all is applied and trimmed, and each slot that the step changed.
    fn trace_state(&self, before: Option<&MultiPaxos>) -> Json {
        // A process that has just started tells all that it has read: nobody else can know.
        let mut changed = Vec::new();
        for (slot, state) in self.slots().iter_from(1) {
            let old = before.and_then(|before| before.slots().get(slot));
            if old != Some(state) && (old.is_some() || *state != SlotState::default()) {
                let accepted = state.accepted.as_ref().map_or(
                    Json::Null,
                    |accepted| json!({ "ballot": ballot_json(Some(accepted.ballot)), "value": accepted.value }),
                );
                changed.push(json!({ "slot": slot, "accepted": accepted, "chosen": state.chosen }));
            }
        }
        let held = self.waiting_for_disk().map(|waiting| match waiting {
            Waiting::Prepare(ballot) => json!({ "prepare": ballot_json(Some(*ballot)) }),
            Waiting::Answer { to, message, .. } => trace::held::<MultiPaxos>(*to, message),
        });
        json!({
            "role": match self.role() {
                Role::Follower => "follower",
                Role::Recording { .. } => "recording",
                Role::Preparing(_) => "preparing",
                Role::Leading(_) => "leading",
            },
            "member": !self.is_out(),
            "ballot": ballot_json(self.role().ballot()),
            "promised": ballot_json(self.promised()),
            "leader": self.leader(),
            "applied": self.applied(),
            "trimmed": self.slots().trimmed(),
            "last_slot": self.slots().last(),
            "saved": self.saved(),
            "waits_for_disk": self.waiting_for_disk().len(),
            "held_for_disk": held.collect::<Vec<_>>(),
            "slots_changed": changed,
        })
    }

    fn era_text(era: u64, lang: Lang) -> String {
        super::round_text(era, lang)
    }
}

const _: () = assert!(MultiPaxos::MESSAGE_KINDS.len() == 14, "every kind of message has a face");
